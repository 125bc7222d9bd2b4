#include "app/evidence/batch_reading.h"

#include "host/json_object_builder.h"
#include "host/json_ref.h"

/* Adds a row's amounts to the totals. Each amount is a JSON string, so its quotes are removed
 * before it is decoded. */
enum gz_err batch_reading_add(struct batch_reading *r, const struct intake_item *item)
{
    r->rows++;
    for (size_t i = 0; i < item->values_n; i++) {
        const struct intake_value *v = &item->values[i];
        struct money              *sum = &r->sums[v->field - item->kind->fields];
        struct money               amount;
        if (v->field->type != FIELD_MONEY) continue;
        TRY(money_decode(bytes_slice(v->json, 1, v->json.n - 1), &amount));
        if (money_add(*sum, amount, sum) != GZ_OK) *sum = money_of_fen(INT64_MAX);
    }
    return GZ_OK;
}

static enum gz_err add_column_totals(const struct batch_reading *r, const struct mapping *m,
                                     json_t *sums)
{
    for (size_t i = 0; i < m->columns_n; i++) {
        const struct mapping_column *c = &m->columns[i];
        const struct sheet_unit      unit = {UNIT_YUAN, c->conversion.power};
        char                         sum[MONEY_TEXT_SIZE];
        if (mapping_field(m, i)->type != FIELD_MONEY) continue;
        if (c->is_optional && money_fen(r->sums[c->field]) == 0) continue;
        json_t *one = json_pack("{s:o, s:s, s:s?}", "column", json_of_bytes(c->header), "sum",
                                money_encode(r->sums[c->field], sum), "unit",
                                unit.power == 0 ? NULL : sheet_unit_name(unit));
        TRY(json_append(sums, one));
    }
    return GZ_OK;
}

static enum gz_err add_ignored_columns(const struct saved_head *head, json_t *names)
{
    for (size_t i = 0; head != NULL && i < head->header.passed_n; i++)
        TRY(json_append(names, json_of_bytes(head->names[head->header.passed[i]])));
    return GZ_OK;
}

enum gz_err batch_reading_json(const struct batch_reading *r, const struct batch_text *text,
                               json_t **out)
{
    const struct saved_head  *head = text->head;
    DEFER(json_unref) json_t *sums = json_array(), *names = json_array();
    TRY(add_column_totals(r, &text->mapping, sums));
    TRY(add_ignored_columns(head, names));
    json_t *line = head == NULL ? json_null() : json_integer(head->line);
    *out = json_pack("{s:I, s:s?, s:o, s:O, s:O}", "rows", (json_int_t)r->rows, "sheet",
                     text->sheet.name[0] == 0 ? NULL : text->sheet.name, "header_line", line,
                     "passed_over", names, "sums", sums);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err batch_reading_add_skipped(const struct skipped_data *skipped, json_t *summary)
{
    json_t *parts = json_array();
    char    sentence[SKIPPED_TEXT_SIZE];
    TRY(json_put(summary, "skipped", parts));
    for (size_t i = 0; i < skipped->n; i++) {
        const struct skipped_part *p = &skipped->all[i];
        TRY(json_append(parts, JSON_OBJECT_OF(PUT("lines", p->lines), PUT("refused", p->rows),
                                              PUT("says", skipped_data_describe(p, sentence)))));
    }
    return GZ_OK;
}
