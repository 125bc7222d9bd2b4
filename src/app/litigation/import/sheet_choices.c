#include "app/litigation/import/sheet_choices.h"

#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { SHEETS_MAX = 256, COLUMNS_MAX = 1024, WORDS_MAX = 5000, TEXT_MAX = 1024 };

static const struct {
    const char *name, *label;
} units[] = {
#define UNIT_ROW(constant, name, label) {name, label},
    COLUMN_UNIT_TABLE(UNIT_ROW)
#undef UNIT_ROW
};

const char *sheet_choices_unit_name(enum column_unit unit)
{
    return units[unit].name;
}

const char *sheet_choices_unit_label(enum column_unit unit)
{
    return units[unit].label;
}

void sheet_choices_fini(struct sheet_choices *c)
{
    pool_fini(&c->pool);
    *c = (struct sheet_choices){0};
}

/* --- decoding --------------------------------------------------------------------------------- */

struct decoding {
    struct memory_pool *pool;
    bool                is_wrong;
};

static const json_t *take_member(struct decoding *d, const json_t *object, const char *name)
{
    const json_t *value = json_object_get(object, name);
    d->is_wrong |= !json_is_object(object);
    return json_is_null(value) ? NULL : value;
}

static const char *take_text(struct decoding *d, const json_t *object, const char *name)
{
    const json_t *value = take_member(d, object, name);
    if (value == NULL) return "";
    d->is_wrong |= !json_is_string(value) || json_string_length(value) > TEXT_MAX;
    return d->is_wrong ? "" : pool_copy_string(d->pool, json_string_bytes(value));
}

static const json_t *take_list(struct decoding *d, const json_t *object, const char *name,
                               size_t most)
{
    const json_t *list = take_member(d, object, name);
    d->is_wrong |= list != NULL && (!json_is_array(list) || json_array_size(list) > most);
    return d->is_wrong ? NULL : list;
}

static enum column_unit take_unit(struct decoding *d, const json_t *object, const char *name)
{
    const char *text = take_text(d, object, name);
    for (enum column_unit unit = 0; unit < COLUMN_UNITS; unit++)
        if (strcmp(units[unit].name, text) == 0) return unit;
    d->is_wrong = true;
    return IN_NONE;
}

static const char *take_total(struct decoding *d, const json_t *object)
{
    if (object == NULL || take_member(d, object, "total") == NULL) return NULL;
    return take_text(d, object, "total");
}

static struct sheet_choice take_sheet(struct decoding *d, const json_t *json)
{
    struct sheet_choice sheet = {.name = take_text(d, json, "name")};
    const json_t       *columns = take_list(d, json, "columns", COLUMNS_MAX);
    sheet.kind = take_text(d, json, "kind");
    JSON_EACH(one, columns) {
        const json_t        *confirmed = take_member(d, one, "confirmed");
        struct column_choice column = {.is_confirmed = json_is_true(confirmed)};
        column.heading = take_text(d, one, "heading");
        column.use = take_text(d, one, "use");
        column.unit = take_unit(d, one, "unit");
        column.stated = take_unit(d, one, "stated");
        POOL_APPEND(d->pool, sheet.columns, &column);
    }
    const json_t *fields = take_list(d, json, "fields", COLUMNS_MAX);
    JSON_EACH(one, fields) {
        struct field_choice field = {.field = take_text(d, one, "field")};
        field.value = take_text(d, one, "value");
        field.column = take_text(d, one, "column");
        field.is_remembered = json_is_true(take_member(d, one, "remembered"));
        POOL_APPEND(d->pool, sheet.fields, &field);
    }
    sheet.total = take_total(d, take_member(d, json, "debt"));
    sheet.reason = take_text(d, json, "reason");
    sheet.is_untested = json_is_true(take_member(d, json, "untested"));
    return sheet;
}

enum gz_err sheet_choices_decode(const json_t *json, struct sheet_choices *out, struct buf *why)
{
    struct decoding d = {.pool = &out->pool};
    const json_t   *sheets = take_list(&d, json, "sheets", SHEETS_MAX);
    const json_t   *words = take_list(&d, json, "words", WORDS_MAX);
    const json_t   *debts = take_list(&d, json, "debts", SHEETS_MAX);
    out->is_all_confirmed = json_is_true(take_member(&d, json, "confirmed"));
    out->total = take_total(&d, json);
    out->kind = json == NULL ? "" : take_text(&d, json, "kind");
    JSON_EACH(one, sheets) {
        const struct sheet_choice sheet = take_sheet(&d, one);
        POOL_APPEND(d.pool, out->sheets, &sheet);
    }
    JSON_EACH(one, words) {
        /* A word that is only listed has not been declared empty. */
        if (take_member(&d, one, "means") == NULL) continue;
        struct word_choice word = {.field = take_text(&d, one, "field")};
        word.word = take_text(&d, one, "word");
        word.means = take_text(&d, one, "means");
        POOL_APPEND(d.pool, out->words, &word);
    }
    JSON_EACH(one, debts) {
        struct typed_debt debt = {.loan = take_text(&d, one, "loan")};
        debt.amount = take_text(&d, one, "amount");
        debt.reason = take_text(&d, one, "reason");
        POOL_APPEND(d.pool, out->debts, &debt);
    }
    if (d.is_wrong) return refuse(why, GZ_MALFORMED, "各列的指定无法读取：请刷新页面后重新指定");
    return pool_check_for_failed_allocation(d.pool);
}

/* --- encoding --------------------------------------------------------------------------------- */

static enum gz_err encode_sheet(const struct sheet_choice *sheet, json_t *sheets)
{
    DEFER(json_unref) json_t *columns = json_array(), *fields = json_array();
    POOL_EACH(f, sheet->fields)
        TRY(json_append(fields,
                        JSON_OBJECT_OF(PUT("field", f->field), PUT("value", f->value),
                                       PUT("column", f->column),
                                       PUT_IF(f->is_remembered, "remembered", f->is_remembered))));
    POOL_EACH(c, sheet->columns)
        TRY(json_append(
            columns, JSON_OBJECT_OF(PUT("heading", c->heading), PUT("use", c->use),
                                    PUT_IF(c->unit != IN_NONE, "unit", units[c->unit].name),
                                    PUT_IF(c->stated != IN_NONE, "stated", units[c->stated].name),
                                    PUT_IF(c->unit != IN_NONE || strcmp(c->use, "guarantors") == 0,
                                           "confirmed", c->is_confirmed))));
    return json_append(
        sheets,
        JSON_OBJECT_OF(PUT("name", sheet->name), PUT("kind", sheet->kind),
                       PUT("columns", json_incref(columns)), PUT("fields", json_incref(fields)),
                       PUT_IF_ANY("reason", sheet->reason), PUT("untested", sheet->is_untested),
                       PUT("debt", JSON_OBJECT_OF(PUT_IF_ANY("total", sheet->total)))));
}

enum gz_err sheet_choices_encode(const struct sheet_choices *c, json_t **out)
{
    DEFER(json_unref) json_t *sheets = json_array(), *words = json_array(), *debts = json_array();
    POOL_EACH(sheet, c->sheets) TRY(encode_sheet(sheet, sheets));
    POOL_EACH(w, c->words)
        TRY(json_append(words, JSON_OBJECT_OF(PUT("field", w->field), PUT("word", w->word),
                                              PUT("means", w->means))));
    POOL_EACH(debt, c->debts)
        TRY(json_append(debts, JSON_OBJECT_OF(PUT("loan", debt->loan), PUT("amount", debt->amount),
                                              PUT("reason", debt->reason))));
    return json_assign_or_fail_if_null(out, JSON_OBJECT_OF(PUT("sheets", json_incref(sheets)),
                                                           PUT("words", json_incref(words)),
                                                           PUT("debts", json_incref(debts))));
}
