#include "app/litigation/import/sheet_title.h"

#include "base/ascii.h"
#include "base/beijing.h"
#include "base/words.h"
#include "intake/cell_split.h"
#include "intake/charset.h"
#include "base/wiped_buf.h"

enum { FIRST_YEAR = 2000, LABEL_BYTES = 21 };

struct title_days {
    struct date last; /* that may be proposed */
    struct date found;
    bool        is_ambiguous;
};

static bool take_any(struct bytes *text, const char *const *words)
{
    for (; *words != NULL; words++) {
        if (!bytes_starts(*text, bytes_str(*words))) continue;
        *text = bytes_slice(*text, strlen(*words), text->n);
        return true;
    }
    return false;
}

static bool follows_first_day_of_period(struct bytes rest)
{
    while (take_any(&rest, WORDS("日", " "))) continue;
    return take_any(&rest, WORDS("至", "到", "起", "以来", "以后", "-", "－", "—", "~", "～"));
}

/* Reads 2026年11月30日, 2026-11-30, 20261130 or 2026年11月末 at the start of the text. */
static bool read_day(struct bytes text, struct date *out)
{
    *out = (struct date){0};
    if (ascii_take_digits(&text, 4, &out->year) != 4 || out->year < FIRST_YEAR) return false;
    const char   mark[] = {(char)(text.n > 0 ? text.p[0] : 0), 0};
    const bool   is_in_words = take_any(&text, WORDS("年"));
    const size_t digits_min = is_in_words || take_any(&text, WORDS("-", "/", ".")) ? 1 : 2;
    if (ascii_take_digits(&text, 2, &out->month) < digits_min) return false;
    if (take_any(&text, WORDS("月末", "月底"))) {
        for (out->day = 31; out->day > 28 && !date_is_real(*out);) out->day--;
        return date_is_real(*out);
    }
    /* 2026年1-11月 and 2026.1-11 are eleven months. */
    if (digits_min == 1 && !take_any(&text, WORDS(is_in_words ? "月" : mark))) return false;
    if (ascii_take_digits(&text, 2, &out->day) < digits_min) return false;
    if (text.n > 0 && ascii_is_digit(text.p[0])) return false;
    return date_is_real(*out) && !follows_first_day_of_period(text);
}

/* The day on which a sheet was made says nothing about its figures. */
static bool labels_day_of_making(struct bytes before)
{
    const size_t from = before.n > LABEL_BYTES ? before.n - LABEL_BYTES : 0;
    return words_any_in(bytes_slice(before, from, before.n),
                        WORDS("制表", "打印", "导出", "填报", "填表", "报送", "生成"));
}

static void note_days(struct bytes text, struct title_days *days)
{
    for (size_t at = 0; at < text.n; at++) {
        struct date day;
        if (at > 0 && ascii_is_digit(text.p[at - 1])) continue;
        if (!read_day(bytes_slice(text, at, text.n), &day)) continue;
        if (labels_day_of_making(bytes_slice(text, 0, at))) continue;
        if (date_to_days(day) > date_to_days(days->last)) continue;
        days->is_ambiguous |=
            days->found.year != 0 && date_to_days(days->found) != date_to_days(day);
        days->found = day;
    }
}

enum gz_err sheet_title_find_day(const struct import_sheet *s, const char **out)
{
    DEFER(charset_close) struct charset_decoder *decoder = NULL;
    DEFER(wiped_buf_fini) struct buf             memory = {0};
    const struct mapping                        *m = &s->layout->text.mapping;
    struct title_days days = {.last = date_in_beijing(s->file->reading->source.now)};
    struct bytes      rest = s->layout->text.rows, row;
    unsigned          lines;
    char              text[DATE_TEXT_SIZE];
    TRY(charset_open(m->charset, &decoder));
    TRY(buf_reserve(&memory, ROW_MEMORY));
    for (size_t i = 0; i < m->titles && cell_take_row(m, ROW_SIZE_MAX, &rest, &row, &lines); i++) {
        struct arena arena = {.p = memory.p, .cap = ROW_MEMORY};
        if (row.n <= ROW_SIZE_MAX && charset_decode(decoder, row, &arena, &row) == GZ_OK)
            note_days(row, &days);
    }
    *out = days.found.year == 0 || days.is_ambiguous
               ? NULL
               : pool_copy_string(s->pool, bytes_str(date_encode(days.found, text)));
    return GZ_OK;
}
