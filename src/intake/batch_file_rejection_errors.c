#include "intake/batch_file_rejection_errors.h"

#include "intake/batch_head.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum gz_err batch_refuse(struct batch_refusal *why, const struct row_defect *defect)
{
    const size_t n = defect->column.n < sizeof why->column_text ? defect->column.n : 0;
    if (n > 0) memcpy(why->column_text, defect->column.p, n);
    why->line = defect->line > 0 ? defect->line : 1;
    why->column = (struct bytes){(const uint8_t *)why->column_text, n};
    why->code = cell_defect_code(defect->what);
    why->hint = cell_defect_hint(defect->what);
    return GZ_MALFORMED;
}

enum gz_err batch_refuse_with_hint(struct batch_refusal *why, enum cell_defect defect_kind,
                                   const char *format, ...)
{
    va_list args;
    (void)batch_refuse(why, &(struct row_defect){.what = defect_kind});
    va_start(args, format);
    (void)vsnprintf(why->hint_text, sizeof why->hint_text, format, args);
    va_end(args);
    why->hint = why->hint_text;
    return GZ_MALFORMED;
}

/* Returns a delimiter's Chinese name for messages, or the delimiter in quotes, written to
 * `mark`. */
static const char *delimiter_name(struct bytes delimiter, char mark[16])
{
    static const char *const names[][2] = {
        {",", "逗号"}, {"\t", "制表符"}, {";", "分号"}, {"|", "竖线"}};
    for (size_t i = 0; i < COUNT_OF(names); i++)
        if (bytes_eq(delimiter, bytes_str(names[i][0]))) return names[i][1];
    (void)snprintf(mark, 16, "“%.*s”", (int)delimiter.n, (const char *)delimiter.p);
    return mark;
}

static enum gz_err reject_wrong_delimiter(const struct mapping               *m,
                                          const struct batch_header_location *head,
                                          struct batch_refusal               *why)
{
    char        marks[2][16];
    const char *is = delimiter_name(head->delimiter, marks[0]);
    const char *wanted = delimiter_name(m->delimiter, marks[1]);
    return batch_refuse_with_hint(why, CELL_HEADER_FIRST,
                                  "文件以%s分隔各列，映射规定的是%s：请另存为以%s分隔的文本", is,
                                  wanted, wanted);
}

/* Sets *mark if the header is delimited by full-width Chinese punctuation, else to NULL. Such a
 * file is only diagnosed and never read, because CSV quoting would not work in it. */
static enum gz_err find_full_width_delimiter(const struct mapping *m, struct bytes content,
                                             const char **mark)
{
    static const char *const     marks[] = {"，", "；", "｜", "、"};
    struct mapping               typed = *m;
    struct batch_header_location head = {0};
    typed.format = ROWS_DELIMITED;
    *mark = NULL;
    for (size_t i = 0; i < COUNT_OF(marks) && *mark == NULL; i++) {
        typed.delimiter = bytes_str(marks[i]);
        TRY(batch_head_find_using_configured_delimiter(&typed, content, &head));
        if (head.line > 0) *mark = marks[i];
    }
    return GZ_OK;
}

static enum gz_err reject_full_width_delimiter(const struct mapping *m, struct bytes content,
                                               const struct row_defect *defect,
                                               struct batch_refusal    *why)
{
    const char *mark;
    TRY(find_full_width_delimiter(m, content, &mark));
    if (mark == NULL) return batch_refuse(why, defect);
    return batch_refuse_with_hint(
        why, CELL_HEADER_FIRST,
        "各列之间是中文标点“%s”（全角）：请全部替换成半角的逗号，再重新提交", mark);
}

/* Rejects a file that lacks a column, and points out any unknown header that may be that column
 * under another name. */
static enum gz_err reject_missing_column(const struct row_defect            *found,
                                         const struct batch_header_location *head,
                                         struct batch_refusal               *why)
{
    if (head->unknown_column[0] == 0) return batch_refuse(why, found);
    (void)batch_refuse_with_hint(
        why, found->what, "首行缺少此列；该位置的“%s”不在映射中，如即为此列，请改用规定的列名",
        head->unknown_column);
    const char *hint = why->hint;
    (void)batch_refuse(why, found);
    why->hint = hint;
    return GZ_MALFORMED;
}

enum gz_err batch_refuse_header(const struct mapping *m, struct bytes content,
                                const struct row_defect *defect, struct batch_refusal *why)
{
    struct batch_header_location head;
    TRY(batch_head_find_header_row(m, content, &head));
    const struct row_defect found = {head.defect, bytes_str(head.error_column), head.line};
    if (head.line == 0 && defect->what == CELL_HEADER_FIRST) {
        const struct row_defect none = {CELL_HEADER_NONE, m->event_header, 0};
        return reject_full_width_delimiter(m, content, m->spreadsheet ? &none : defect, why);
    }
    if (head.line == 0) return batch_refuse(why, defect);
    if (!m->spreadsheet && !bytes_eq(head.delimiter, m->delimiter))
        return reject_wrong_delimiter(m, &head, why);
    if (!m->spreadsheet && head.line > 1)
        return batch_refuse_with_hint(why, CELL_HEADER_FIRST,
                                      "列名在第 %u 行，须在首行：请删去其上方的标题和空行",
                                      head.line);
    if (!m->spreadsheet && head.format != m->format)
        return batch_refuse_with_hint(
            why, CELL_HEADER_FIRST,
            "单元格加了引号，映射规定的格式没有引号：请不加引号导出，或在映射中写 format: csv");
    if (head.defect == CELL_NONE) return batch_refuse(why, defect);
    if (head.defect == CELL_HEADER_MISSING) return reject_missing_column(&found, &head, why);
    if (head.defect == CELL_HEADER_OTHER)
        (void)batch_refuse_with_hint(why, head.defect,
                                     "映射中无此列（第 %zu 列）：请删去，或在映射中补上",
                                     head.error_cell + 1);
    else if (head.defect == CELL_HEADER_TWICE)
        (void)batch_refuse_with_hint(why, head.defect, "该列重复（第 %zu 列）：请只保留一列",
                                     head.error_cell + 1);
    else return batch_refuse(why, &found);
    const char *hint = why->hint;
    (void)batch_refuse(why, &found);
    why->hint = hint;
    return GZ_MALFORMED;
}
