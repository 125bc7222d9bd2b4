#include "litigation/trial_court.h"

#include <string.h>

#include "base/text.h"
#include "base/words.h"

enum { COURT_LINE_SIZE = 128, HEADING_LINES_MAX = 12 };

/* Leaves out the province and 人民法院, which people write or omit at will. */
static struct bytes core_of_name(const char *name)
{
    const char *province = strstr(name, "省");
    if (province != NULL) name = province + strlen("省");
    const char *end = strstr(name, "人民法院");
    if (end == NULL) end = strstr(name, "法院");
    if (end == NULL) end = strstr(name, "院");
    return bytes_slice(bytes_str(name), 0, end == NULL ? 0 : (size_t)(end - name));
}

static bool is_abbreviation(struct bytes part, struct bytes whole)
{
    size_t matched = 0;
    for (size_t at = 0; at < whole.n && matched < part.n;) {
        size_t next = matched;
        if (text_next_rune(whole, &at) == text_next_rune(part, &next)) matched = next;
    }
    return matched == part.n;
}

bool trial_court_names_differ(const char *a, const char *b)
{
    const struct bytes one = core_of_name(a), other = core_of_name(b);
    return !is_abbreviation(one, other) && !is_abbreviation(other, one);
}

bool trial_court_numbers_differ(const char *a, const char *b)
{
    const struct case_number one = case_number_read(bytes_str(a)),
                             other = case_number_read(bytes_str(b));
    if (one.type != CASE_TYPE_TRIAL || other.type != CASE_TYPE_TRIAL) return false;
    /* A writer may leave out the province, or the whole code. */
    return !bytes_ends(bytes_str(one.court), bytes_str(other.court)) &&
           !bytes_ends(bytes_str(other.court), bytes_str(one.court));
}

const char *trial_court_of_code(const char *code)
{
    static const char *const courts[][2] = {
#define COURT(its_code, name) {its_code, name},
#include "../../data/legal/courts.tbl"
#undef COURT
    };
    for (size_t i = 0; i < COUNT_OF(courts); i++)
        if (strcmp(courts[i][0], code) == 0) return courts[i][1];
    return "";
}

/* Courts space out their names. A line that is too long for a name gives "". */
static void copy_without_blanks(struct bytes line, char out[COURT_LINE_SIZE])
{
    size_t n = 0;
    for (size_t at = 0, from = 0; at < line.n; from = at) {
        (void)text_next_rune(line, &at);
        if (!text_says_something(bytes_slice(line, from, at))) continue;
        if (n + at - from >= COURT_LINE_SIZE) {
            n = 0;
            break;
        }
        memcpy(out + n, line.p + from, at - from);
        n += at - from;
    }
    out[n] = 0;
}

/* A paper's own court has a line to itself, above the number. A box of contacts may come first. */
static void copy_court_of_paper(struct bytes text, char out[COURT_LINE_SIZE])
{
    text.n = text_utf8_front(text);
    for (int lines = 0; text.n > 0 && lines < HEADING_LINES_MAX; lines += out[0] != 0) {
        const size_t end = bytes_find(text, '\n');
        copy_without_blanks(bytes_slice(text, 0, end), out);
        text = bytes_slice(text, end + (end < text.n), text.n);
        const struct bytes line = bytes_str(out);
        if (words_any_in(line, WORDS("民初"))) break;
        if (bytes_ends(line, BYTES_LIT("人民法院")) &&
            !words_any_in(line, WORDS("：", ":", "，", ",", "、")))
            return;
    }
    out[0] = 0;
}

enum gz_err trial_court_add_doubt(struct trial_court own, struct bytes text,
                                  const struct case_number *number, struct buf *doubts)
{
    char named[COURT_LINE_SIZE] = "";
    if (number->type != CASE_TYPE_TRIAL) return GZ_OK;
    copy_court_of_paper(text, named);
    if (trial_court_names_differ(named, own.name))
        return buf_add_all(doubts, "文书是", named, "的，而本案在", own.name, "；");
    if (core_of_name(named).n == 0 && trial_court_numbers_differ(number->printed, own.case_number))
        return buf_add_str(doubts, "文书的法院代字与本案的不同；");
    return GZ_OK;
}
