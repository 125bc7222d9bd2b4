#include "litigation/judged/judgment_heading.h"

#include <string.h>

#include "base/refusal.h"
#include "base/text.h"
#include "base/words.h"

#define GAP_MARK "【请补充】"
enum { HEAD_SIZE = 4096, TITLE_OFFSET_MAX = 300, TITLE_LINES_MAX = 8, ORDER_START_RUNES = 30 };
enum { NUMBER_DISTANCE_MAX = 3 }; /* in lines, between a title and its number */

static bool is_character_in_set(uint32_t rune, const char *characters)
{
    const struct bytes all = bytes_str(characters);
    for (size_t at = 0; at < all.n;)
        if (text_next_rune(all, &at) == rune) return true;
    return false;
}

/* Normalises a character to half width, and any bracket to ( or ). Returns 0 for white space. */
static uint32_t normalise_width_and_brackets(uint32_t rune)
{
    uint8_t one[4];
    if (rune >= 0xff01 && rune <= 0xff5e) rune -= 0xfee0;
    if (is_character_in_set(rune, "[〔【﹙﹝")) return '(';
    if (is_character_in_set(rune, "]〕】﹚﹞")) return ')';
    return text_says_something((struct bytes){one, text_put_rune(rune, one)}) ? rune : 0;
}

/* Copies as much of the text as fits into `out`, in half-width characters and without white
 * space. */
static void copy_normalised_text(struct bytes text, char *out, size_t size)
{
    size_t n = 0;
    text.n = text_utf8_front(text);
    for (size_t at = 0; at < text.n && n + 4 < size;) {
        const uint32_t rune = normalise_width_and_brackets(text_next_rune(text, &at));
        if (rune != 0) n += text_put_rune(rune, (uint8_t *)out + n);
    }
    out[n] = 0;
}

static struct case_number read_first_number(const char *text)
{
    return case_number_read(case_number_find(bytes_str(text)));
}

/* A stamp above the title, such as 送达被告, does not end the heading. Returns the offset of a
 * title's last character if it stands near the top and a case number follows it, and otherwise 0.
 */
static size_t find_numbered_title(const char *text)
{
    const char *end = strstr(text, "书(");
    if (end == NULL || end - text > TITLE_OFFSET_MAX) return 0;
    const struct bytes rest = bytes_str(end + strlen("书"));
    return case_number_find(rest).p == rest.p ? (size_t)(end - text) : 0;
}

const char *judgment_heading_title_label(enum paper_title title)
{
    static const char *const labels[] = {[TITLE_OTHER] = "",
                                         [TITLE_JUDGMENT] = "判决书",
                                         [TITLE_RULING] = "裁定书",
                                         [TITLE_MEDIATION] = "调解书"};
    return labels[title];
}

/* Returns where the first title stands in `text`, or NULL. A ruling may go on to name the judgment
 * that it corrects. */
static const char *find_first_title(const char *text, enum paper_title *out)
{
    const char *first = NULL;
    for (enum paper_title t = TITLE_JUDGMENT; t <= TITLE_MEDIATION; t++) {
        const char *at = strstr(text, judgment_heading_title_label(t));
        if (at == NULL || (first != NULL && first < at)) continue;
        first = at;
        *out = t;
    }
    return first;
}

static bool ends_as_other_title(struct bytes line)
{
    static const char *const endings[] = {
        "通知书", "告知书", "决定书", "申请书", "确认书", "协议书", "证明书", "证明", "起诉状",
        "上诉状", "答辩状", "传票",   "笔录",   "回证",   "公告",   "支付令", "合同", "函"};
    for (size_t i = 0; i < COUNT_OF(endings); i++)
        if (bytes_ends(line, bytes_str(endings[i]))) return true;
    return false;
}

/* Copies the title of a paper that is no decision: a short line near the top, above any line that
 * names a decision. */
static void copy_other_title(struct bytes pages, char out[OTHER_TITLE_SIZE])
{
    for (int lines = 0; pages.n > 0 && lines < TITLE_LINES_MAX;) {
        char             line[2 * OTHER_TITLE_SIZE];
        enum paper_title title;
        const size_t     end = bytes_find(pages, '\n');
        copy_normalised_text(bytes_slice(pages, 0, end), line, sizeof line);
        pages = bytes_slice(pages, end < pages.n ? end + 1 : end, pages.n);
        const size_t n = strlen(line);
        lines += n > 0;
        if (n < OTHER_TITLE_SIZE && ends_as_other_title(bytes_str(line))) {
            memcpy(out, line, n + 1);
            return;
        }
        if (find_first_title(line, &title) != NULL) return;
    }
}

/* --- further papers in the same file ---------------------------------------------------------- */

/* A title may end in a remark such as (存根). A newspaper's page has the 公告 of many cases, and
 * cannot be split. */
static bool is_title_alone(struct bytes line)
{
    if (line.n >= OTHER_TITLE_SIZE || words_any_in(line, WORDS(",", "。", ":", ";", "号", "公告")))
        return false;
    if (bytes_ends(line, BYTES_LIT(")"))) line.n = bytes_find(line, '(');
    for (enum paper_title t = TITLE_JUDGMENT; t <= TITLE_MEDIATION; t++)
        if (bytes_ends(line, bytes_str(judgment_heading_title_label(t)))) return true;
    return ends_as_other_title(line);
}

/* Unlike a cited number, a paper's own is labelled 案号, or has nothing but a title on its line. */
static struct case_number own_number_in(struct bytes line)
{
    const struct bytes number = case_number_find(line);
    const size_t       from = (size_t)(number.p - line.p);
    const struct bytes before = bytes_slice(line, 0, from);
    if (bytes_eq(before, BYTES_LIT("案号")) || bytes_eq(before, BYTES_LIT("案号:")))
        return case_number_read(number);
    return from == 0 || is_title_alone(before) ? case_number_read(bytes_slice(line, from, line.n))
                                               : (struct case_number){0};
}

/* A court delivers a freeze's papers together with its case's. A form may list a decision of
 * another procedure in its cells, but not at the top of a further page. */
static bool is_of_another_case(const struct case_number *first, const struct case_number *later,
                               bool begins_page)
{
    if (case_number_is_same(first->printed, later->printed)) return false;
    if (strcmp(first->code, later->code) == 0) return true;
    return begins_page && first->type != CASE_TYPE_FREEZE && later->type != CASE_TYPE_FREEZE &&
           later->type != CASE_TYPE_OTHER;
}

/* Looks for a title with a number close below or above it. */
static void find_further_paper(struct bytes page, bool is_first_page, struct case_number *first,
                               char out[CASE_NUMBER_SIZE])
{
    struct case_number number = {0};
    size_t             row = 0, title_row = 0, number_row = 0;
    for (size_t end = 0; page.n > 0 && out[0] == 0;
         page = bytes_slice(page, end + (end < page.n), page.n)) {
        char text[OTHER_TITLE_SIZE + CASE_NUMBER_SIZE];
        end = bytes_find(page, '\n');
        copy_normalised_text(bytes_slice(page, 0, end), text, sizeof text);
        if (text[0] == 0) continue;
        row++;
        const struct bytes       line = bytes_str(text);
        const struct case_number own = own_number_in(line);
        if (own.is_known) {
            number = own;
            number_row = row;
        }
        const size_t title_end =
            own.is_known ? (size_t)(case_number_find(line).p - line.p) : line.n;
        if (is_title_alone(bytes_slice(line, 0, title_end))) title_row = row;
        const size_t upper = title_row < number_row ? title_row : number_row;
        if (upper == 0 || row - upper > NUMBER_DISTANCE_MAX) continue;
        if (!first->is_known) *first = number;
        if (is_of_another_case(first, &number, !is_first_page && upper <= TITLE_LINES_MAX))
            memcpy(out, number.printed, CASE_NUMBER_SIZE);
    }
}

static void copy_further_number(struct bytes pages, struct judgment_heading *head)
{
    struct case_number first = head->number;
    for (size_t from = 0; from < pages.n;) {
        const struct bytes rest = bytes_slice(pages, from, pages.n);
        const struct bytes page = bytes_slice(rest, 0, bytes_find(rest, '\f'));
        find_further_paper(page, from == 0, &first, head->further_number);
        from += page.n + 1;
    }
}

enum gz_err judgment_heading_check_one_case(const struct judgment_heading *head, struct buf *why)
{
    if (head->further_number[0] == 0) return GZ_OK;
    return refuse_all(why, GZ_MALFORMED, "文件中还有", head->further_number,
                      "的文书：请拆分为每案一个文件后上传");
}

/* --- the heading ------------------------------------------------------------------------------ */

/* Reads the title and case number of a court document. A case number below the title is preferred
 * to one above it. */
struct judgment_heading judgment_heading_read(struct bytes pages)
{
    static const char *const body_words[] = {"原告", "被告", "申请人", "上诉人", "本院"};
    struct judgment_heading  head = {0};
    char                     text[HEAD_SIZE];
    copy_normalised_text(pages, text, sizeof text);
    const size_t stamps = find_numbered_title(text);
    for (size_t i = 0; i < COUNT_OF(body_words); i++) {
        char *body = strstr(text + stamps, body_words[i]);
        if (body != NULL) *body = 0;
    }
    copy_normalised_text(pages, head.opening, sizeof head.opening);
    const char *title = find_first_title(text, &head.title);
    const bool  is_numbered = title != NULL && title + strlen("判决") == text + stamps;
    if (!is_numbered) copy_other_title(pages, head.other_title);
    if (head.other_title[0] != 0) head.title = TITLE_OTHER;
    head.is_draft = words_any_in(bytes_str(text), WORDS("草稿", "送审稿", "征求意见稿")) ||
                    (pages.n > 0 && memmem(pages.p, pages.n, GAP_MARK, strlen(GAP_MARK)) != NULL);
    if (title != NULL) head.number = read_first_number(title);
    if (!head.number.is_known) head.number = read_first_number(text);
    copy_further_number(pages, &head);
    return head;
}

bool judgment_heading_mentions(const struct judgment_heading *head, const char *words)
{
    char folded[HEAD_SIZE];
    copy_normalised_text(bytes_str(words), folded, sizeof folded);
    return folded[0] != 0 && strstr(head->opening, folded) != NULL;
}

bool judgment_heading_names_party(const struct judgment_heading *head, const char *name)
{
    char folded[HEAD_SIZE];
    copy_normalised_text(bytes_str(name), folded, sizeof folded);
    for (const char *at = head->opening; folded[0] != 0 && (at = strstr(at, folded)) != NULL;) {
        size_t size = 0;
        at += strlen(folded);
        if (*at == 0 ||
            is_character_in_set(text_next_rune(bytes_str(at), &size), ",。、;:(-—与因名的住"))
            return true;
    }
    return false;
}

static bool is_start_of_defendant(struct bytes before)
{
    static const char *const words[] = {"被告", "被执行人", "被申请人", "申请执行", "与", "诉",
                                        "和",   "及",       "对",       "、",       ","};
    if (bytes_ends(before, BYTES_LIT(":"))) before.n--;
    for (size_t i = 0; i < COUNT_OF(words); i++)
        if (bytes_ends(before, bytes_str(words[i]))) return true;
    return false;
}

static bool is_end_of_defendant(struct bytes after)
{
    static const char *const words[] = {",",        "。",   "、",   ";",    "(",      "与",
                                        "及",       "等",   "的",   "之间", "关于",   "一案",
                                        "案由",     "金融", "借款", "小额", "信用卡", "银行卡",
                                        "保证合同", "抵押", "担保", "追偿", "合同"};
    for (size_t i = 0; i < COUNT_OF(words); i++)
        if (bytes_starts(after, bytes_str(words[i]))) return true;
    return after.n == 0;
}

bool judgment_heading_names_defendant(const struct judgment_heading *head, const char *name)
{
    char folded[HEAD_SIZE];
    copy_normalised_text(bytes_str(name), folded, sizeof folded);
    const struct bytes text = bytes_str(head->opening);
    for (const char *at = head->opening; folded[0] != 0 && (at = strstr(at, folded)) != NULL; at++)
        if (is_start_of_defendant(bytes_slice(text, 0, (size_t)(at - head->opening))) &&
            is_end_of_defendant(bytes_str(at + strlen(folded))))
            return true;
    return false;
}

/* Returns an offset inside the judgment's first order, or 0 if none is found. The offset is a few
 * characters past the last `lead_in`, because a page break may follow that phrase. */
static size_t find_offset_of_first_order(struct bytes pdf_text, const uint32_t *lead_in)
{
    size_t found = 0, matched = 0, left = 0;
    for (size_t at = 0; at < pdf_text.n;) {
        const uint32_t rune = text_next_rune(pdf_text, &at);
        if (normalise_width_and_brackets(rune) == 0) continue;
        matched = rune == lead_in[matched] ? matched + 1 : rune == lead_in[0];
        if (lead_in[matched] == 0) {
            matched = 0;
            left = ORDER_START_RUNES;
        }
        if (left == 0) continue;
        left--;
        found = at - 1;
    }
    return found;
}

/* Finds the page of the judgment's first order, and its position on that page as a percentage of
 * the lines. If the previous page has more lines, its line count is used as the page height. */
struct pdf_page_position judgment_first_order_position(struct bytes pages)
{
    pages.n = text_utf8_front(pages);
    const size_t judged = find_offset_of_first_order(pages, U"判决如下");
    const size_t agreed = find_offset_of_first_order(pages, U"如下协议");
    const size_t order = judged > agreed ? judged : agreed;
    size_t       page = 1, above = 0, lines = 0, lines_before = 0;
    if (order == 0) return (struct pdf_page_position){0};
    for (size_t at = 0; at < pages.n && (at < order || pages.p[at] != '\f'); at++) {
        lines += pages.p[at] == '\n';
        if (at == order) above = lines;
        if (pages.p[at] != '\f') continue;
        page++;
        lines_before = lines;
        lines = 0;
    }
    if (lines < lines_before) lines = lines_before;
    return (struct pdf_page_position){page, lines == 0 ? 0 : 100 * above / lines};
}
