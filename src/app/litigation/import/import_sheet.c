#include "app/litigation/import/import_sheet.h"

#include <stdarg.h>
#include <stdio.h>

#include "app/litigation/import/sheet_layout.h"
#include "base/refusal.h"
#include "base/text.h"

__attribute__((format(printf, 2, 0))) static const char *format_cause(struct memory_pool *pool,
                                                                      const char         *format,
                                                                      va_list             arguments)
{
    char text[2048] = "";
    (void)vsnprintf(text, sizeof text, format, arguments);
    struct bytes cause = bytes_str(text);
    while (!text_is_utf8(cause)) cause.n--; /* It was cut inside a character. */
    return sheet_layout_copy_text(pool, cause);
}

void import_sheet_fault_in(struct import_sheet *s, struct import_row *row, size_t field,
                           const struct file_column *own, const char *cause)
{
    struct import_fault fault = {s, row->line, .heading = "", .cause = cause};
    row->is_wrong = true;
    if (field < s->kind->columns_n) {
        if (row->cells[field].is_wrong) return;
        row->cells[field].is_wrong = true;
        const bool is_first = own == NULL || own == s->layout->of_field[field];
        fault.heading = is_first ? import_sheet_heading(s, field) : own->heading;
    } else if (own != NULL) fault.heading = own->heading;
    if (own != NULL) sheet_layout_letters(own->cell, fault.letters);
    if (row->origin != NULL) {
        fault.sheet = s->origin;
        row = row->origin;
        row->is_wrong = true;
    }
    POOL_APPEND(s->pool, row->faults, &fault);
    POOL_APPEND(s->pool, s->file->faults, &fault);
}

void import_sheet_fault(struct import_sheet *s, struct import_row *row, size_t column,
                        const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *cause = format_cause(s->pool, format, arguments);
    va_end(arguments);
    import_sheet_fault_in(s, row, column,
                          column < s->kind->columns_n ? s->layout->of_field[column] : NULL, cause);
}

void import_sheet_block(struct import_sheet *s, const struct file_column *column,
                        const char *format, ...)
{
    const struct saved_head *head = s->layout->text.head;
    struct import_fault fault = {s, head == NULL ? 1 : head->line, .heading = "", .blocks = true};
    if (column != NULL) {
        fault.heading = column->heading;
        sheet_layout_letters(column->cell, fault.letters);
    }
    va_list arguments;
    va_start(arguments, format);
    fault.cause = format_cause(s->pool, format, arguments);
    va_end(arguments);
    POOL_APPEND(s->pool, s->file->faults, &fault);
    s->file->is_blocked = true;
}

void import_sheet_set_aside(struct import_sheet *s, struct import_row *row, size_t column,
                            const char *cause)
{
    struct money amount, *sum = &s->layout->reading.sums[column];
    if (s->kind->columns[column].type == FIELD_MONEY &&
        money_decode(bytes_str(import_row_text(row, column)), &amount) == GZ_OK)
        *sum = money_of_fen(money_fen(*sum) - money_fen(amount));
    row->cells[column].n = 0;
    row->cells[column].set_aside = cause;
}

bool import_sheet_has_column(const struct import_sheet *s, size_t column)
{
    const struct mapping *m = &s->layout->text.mapping;
    for (size_t i = 0; i < m->constants_n; i++)
        if (m->constants[i].field == column) return true;
    POOL_EACH(a, s->layout->answers)
        if (a->field == column) return a->column != NULL || a->value.n > 0;
    return s->layout->of_field[column] != NULL;
}

const char *import_sheet_heading(const struct import_sheet *s, size_t column)
{
    const struct file_column *own = s->layout->of_field[column];
    const bool                is_mapped = s->file->reading->source.mapping.n > 0;
    if (own == NULL || (!is_mapped && own->use.template_field == column))
        return s->kind->columns[column].heading;
    return own->heading;
}

const char *import_sheet_label(const struct import_sheet *s, size_t column)
{
    const struct file_column *own = s->layout->of_field[column];
    return own == NULL ? s->kind->columns[column].heading : own->label;
}

enum gz_err import_sheet_refuse(struct memory_pool *pool, enum gz_err e,
                                const struct batch_refusal *refusal, struct buf *why)
{
    if (e == GZ_OK || refusal->hint == NULL) return e;
    return refuse_all(why, e, "表格无法读取。", sheet_layout_copy_heading(pool, refusal->column),
                      refusal->column.n > 0 ? "：" : "",
                      sheet_layout_copy_text(pool, bytes_str(refusal->hint)));
}
