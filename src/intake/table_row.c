#include "intake/table_row.h"

#include "base/text.h"
#include "intake/field_value.h"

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
