#include "intake/table_row.h"

#include <ctype.h>

#include "base/text.h"
#include "base/words.h"
#include "intake/field_value.h"

#define DIGITS "0123456789"

enum { WORD_MAX = 64 /* bytes of a cell that are examined */ };

/* Copies the text without spaces, so that 合 计 becomes 合计. Truncates it to WORD_MAX bytes. */
static struct bytes copy_without_spaces(struct bytes text, uint8_t out[WORD_MAX])
{
    size_t n = 0;
    for (size_t at = 0, from; at < text.n;) {
        from = at;
        if (field_is_blank(text_next_rune(text, &at))) continue;
        if (n + at - from > WORD_MAX) break;
        memcpy(out + n, text.p + from, at - from);
        n += at - from;
    }
    return (struct bytes){out, n};
}

static bool has_colon(struct bytes text)
{
    const struct bytes wide = BYTES_LIT("：");
    return bytes_find(text, ':') < text.n || memmem(text.p, text.n, wide.p, wide.n) != NULL;
}

bool table_row_is_total(struct bytes cell)
{
    static const char *const labels[] = {"合计", "总计", "小计", "共计", "累计"};
    uint8_t                  room[WORD_MAX];
    if (cell.n == 0 || cell.p[0] < 0x80) return false; /* Fast path for the usual ASCII cell. */
    struct bytes text = copy_without_spaces(cell, room);
    for (const char *const *mark = (const char *const[]){"：", ":", NULL}; *mark != NULL; mark++)
        if (bytes_ends(text, bytes_str(*mark))) text.n -= strlen(*mark);
    for (size_t i = 0; i < COUNT_OF(labels); i++)
        if (bytes_starts(text, bytes_str(labels[i])) || bytes_ends(text, bytes_str(labels[i])))
            return true;
    return false;
}

/* Excel labels its own subtotals with their group, as in 青棠支行 汇总. */
static bool is_subtotal_label(struct bytes cell)
{
    return bytes_ends(cell, BYTES_LIT(" 汇总")) || bytes_ends(cell, BYTES_LIT("行汇总")) ||
           bytes_eq(cell, BYTES_LIT("汇总"));
}

/* Returns true for a cell of a sign-off line, such as 制表人：于雅静 ("prepared by"). */
static bool is_signature_line_cell(struct bytes cell)
{
    static const char *const labels[] = {"制表", "复核", "审核", "经办",   "填表",   "填报", "打印",
                                         "主管", "会计", "盖章", "签字",   "签章",   "审批", "报送",
                                         "备注", "注",   "说明", "负责人", "联系人", "日期", "单位",
                                         "机构", "部门", "币种", "报表",   "统计",   "第",   "共"};
    uint8_t                  room[WORD_MAX];
    if (cell.n == 0 || cell.p[0] < 0x80) return false;
    const struct bytes text = copy_without_spaces(cell, room);
    for (size_t i = 0; i < COUNT_OF(labels); i++)
        if (bytes_starts(text, bytes_str(labels[i])) &&
            (has_colon(text) || text.n <= strlen("制表人签字")))
            return true;
    return false;
}

enum cell_defect table_row_is(const struct bytes *cells, size_t n, size_t event)
{
    const struct bytes number = event < n ? cells[event] : (struct bytes){0};
    const bool may_be_data = number.n > 0 && number.p[0] < 0x80 && !field_is_blank_text(number);
    size_t     filled = 0;
    bool       is_total = false, is_signed = false;
    if (bytes_eq(number, BYTES_LIT("Total")) || bytes_eq(number, BYTES_LIT("TOTAL")))
        return CELL_TOTAL;
    if (is_subtotal_label(number)) return CELL_TOTAL;
    if (may_be_data && (event == 0 || cells[0].n == 0 || cells[0].p[0] < 0x80)) return CELL_NONE;
    for (size_t i = 0; i < n; i++) {
        if (field_is_blank_text(cells[i])) continue;
        if (filled == 0 && !may_be_data &&
            (is_subtotal_label(cells[i]) || table_row_is_total(cells[i])))
            return CELL_TOTAL;
        is_total |= filled < 2 && table_row_is_total(cells[i]);
        is_signed |= is_signature_line_cell(cells[i]);
        filled++;
    }
    /* A data row may contain the word 合计 (total) in a name, but has more filled cells than a
     * totals row. */
    const bool is_sparse = 2 * filled < n + 2;
    if (is_total && (is_sparse || (!may_be_data && number.n > 0))) return CELL_TOTAL;
    if (may_be_data) return CELL_NONE;
    if (is_signed && is_sparse) return CELL_SIGNATURE;
    return filled == 1 && n > 2 ? CELL_LONE : CELL_NONE;
}

static size_t count_leading(struct bytes text, const char *marks)
{
    size_t n = 0;
    while (n < text.n && text.p[n] != 0 && strchr(marks, text.p[n]) != NULL) n++;
    return n;
}

/* Returns the length of the date that begins `text`, with its time of day, or 0. A title may write
 * it as 2026年, 2026-03-05 09:30, 2026.3, 202603 or 20260305. */
static size_t measure_date(struct bytes text)
{
    const size_t       digits = count_leading(text, DIGITS);
    const struct bytes rest = bytes_slice(text, digits, text.n);
    if (!bytes_starts(text, BYTES_LIT("19")) && !bytes_starts(text, BYTES_LIT("20"))) return 0;
    if (digits == 6 || digits == 8) {
        const int month = 10 * (text.p[4] - '0') + text.p[5] - '0';
        return month >= 1 && month <= 12 && count_leading(rest, ".") == 0 ? digits : 0;
    }
    if (digits != 4) return 0;
    if (bytes_starts(rest, BYTES_LIT("年"))) return digits;
    if (count_leading(rest, "-/.") != 1) return 0;
    const struct bytes month = bytes_slice(rest, 1, rest.n);
    if (count_leading(month, DIGITS) > 2 || bytes_starts(month, BYTES_LIT("00"))) return 0;
    const size_t       day = count_leading(text, DIGITS "-/.");
    const struct bytes clock = bytes_slice(text, day + (day < text.n), text.n);
    const size_t       clock_n = count_leading(clock, DIGITS ":");
    return bytes_find(clock, ':') < clock_n ? day + 1 + clock_n : day;
}

/* Among Chinese words, one or two digits are a day or a page, as in 3月 and 第1页. */
static bool has_number_besides_dates(struct bytes cell)
{
    size_t digits_min = 1;
    for (size_t i = 0; i < cell.n; i++)
        if (cell.p[i] >= 0x80) digits_min = 3;
    for (size_t at = 0; at < cell.n;) {
        const struct bytes rest = bytes_slice(cell, at, cell.n);
        const bool   is_in_code = at > 0 && (isalpha(cell.p[at - 1]) || cell.p[at - 1] == '-');
        const size_t date = is_in_code ? 0 : measure_date(rest);
        const size_t digits = count_leading(rest, DIGITS);
        if (date == 0 && digits >= digits_min) return true;
        at += date > 0 ? date : digits > 0 ? digits : 1;
    }
    return false;
}

/* A remark may state anything, such as a further repayment. */
static bool is_label(struct bytes cell)
{
    return is_signature_line_cell(cell) && !words_any_in(cell, WORDS("注", "说明"));
}

size_t table_row_count_data(const struct bytes *cells, size_t n)
{
    size_t count = 0;
    bool   follows_label = false;
    if (table_row_is(cells, n, n) == CELL_TOTAL) return 0;
    for (const struct bytes *cell = cells; cell < cells + n; cell++) {
        if (field_is_blank_text(*cell)) continue;
        count += !follows_label && !is_label(*cell) && has_number_besides_dates(*cell);
        follows_label =
            is_label(*cell) && (!has_colon(*cell) || bytes_ends(*cell, BYTES_LIT("：")) ||
                                bytes_ends(*cell, BYTES_LIT(":")));
    }
    return count;
}

bool table_cell_is_ditto(struct bytes cell)
{
    static const char *const marks[] = {"同上", "〃", "″", "”", "\"", "同前"};
    uint8_t                  room[WORD_MAX];
    if (cell.n == 0 || cell.n > WORD_MAX ||
        (cell.p[0] < 0x80 && cell.p[0] != '"' && cell.p[0] != ' '))
        return false;
    const struct bytes text = copy_without_spaces(cell, room);
    for (size_t i = 0; i < COUNT_OF(marks); i++)
        if (bytes_eq(text, bytes_str(marks[i]))) return true;
    return false;
}

bool table_cell_is_value(struct bytes cell)
{
    enum { VALUE_DIGITS = 4 };
    size_t run = 0, longest = 0, others = 0;
    while (cell.n > 0 && cell.p[0] <= ' ') cell = bytes_slice(cell, 1, cell.n);
    while (cell.n > 0 && cell.p[cell.n - 1] <= ' ') cell.n--;
    for (size_t i = 0; i < cell.n; i++) {
        const bool is_digit = cell.p[i] >= '0' && cell.p[i] <= '9';
        run = is_digit ? run + 1 : 0;
        longest = run > longest ? run : longest;
        others += !is_digit && cell.p[i] != '.';
    }
    return longest >= VALUE_DIGITS || (longest > 0 && others == 0);
}
