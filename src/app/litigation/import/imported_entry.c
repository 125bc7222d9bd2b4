#include "app/litigation/import/imported_entry.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_sheet.h"

struct imported_entry *imported_entry_add(struct imported_entries *list, struct imported_entry e)
{
    struct imported_entry *kept = pool_alloc(&e.item->pool, sizeof *kept);
    if (kept == NULL) return NULL;
    *kept = e;
    POOL_APPEND(&e.item->pool, *list, &kept);
    return kept;
}

struct imported_value *imported_entry_find(const struct imported_entry *e, const char *field)
{
    POOL_EACH(v, e->values)
        if (strcmp(v->field, field) == 0) return v;
    return NULL;
}

const char *imported_entry_text(const struct imported_entry *e, const char *field)
{
    const struct imported_value *v = imported_entry_find(e, field);
    return v == NULL ? "" : v->text;
}

void imported_entry_set(struct imported_entry *e, struct imported_value value)
{
    const struct imported_value *known = imported_entry_find(e, value.field);
    if (value.text[0] == 0) return;
    if (known == NULL) POOL_APPEND(&e->item->pool, e->values, &value);
    else if (import_comparison_of(value.text, (struct import_value){known->text, SET_BY_IMPORT}) !=
             VALUE_EQUAL)
        import_sheet_fault(value.place.sheet, value.place.row, value.column,
                           "与第 %u 行不同，而两行都是%s：请核对", known->place.row->line,
                           e->title);
}

void imported_entry_copy_cells(struct imported_entry *e, struct import_place from,
                               const struct imported_column *table, size_t i)
{
    for (; table->field != NULL; table++)
        imported_entry_set(e, (struct imported_value){table->field,
                                                      import_row_value(from.row, table->column, i),
                                                      from, table->column, VALUE_STATED});
}

const char *imported_entry_format(struct import_item *item, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const int n = vsnprintf(NULL, 0, format, arguments);
    va_end(arguments);
    char *text = n < 0 ? NULL : pool_alloc(&item->pool, (size_t)n + 1);
    if (text == NULL) return "";
    va_start(arguments, format);
    (void)vsnprintf(text, (size_t)n + 1, format, arguments);
    va_end(arguments);
    return text;
}

void imported_entry_notice(struct import_item *item, const char *text)
{
    POOL_EACH(known, item->notices)
        if (strcmp(*known, text) == 0) return;
    POOL_APPEND(&item->pool, item->notices, &text);
}
