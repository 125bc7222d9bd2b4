#include "app/loan/loan_calculation_input.h"

#include <stdlib.h>

#include "app/loan/ledger_conflict.h"
#include "app/record/entered_source.h"

/* The fields whose corrections apply to both the contract and the borrower's party record. */
static const struct {
    const char *kind, *fields[4];
} shared[] = {{"loan.contract", {"borrower.name", "borrower.id_number", "borrower.credit_code"}},
              {"loan.party", {"name", "id_number", "credit_code", "phone"}}};
enum { SHARED_MAX = COUNT_OF(shared[0].fields) };

struct calculation_record_builder {
    const struct loan_facts          *f;
    size_t                            corrections_n;
    /* The loan's corrections, sorted by the record corrected and then by order of arrival. */
    const struct voucher_record     **corrections;
    struct loan_field_name_and_value *next_field;
};

static int compare_corrections_by_target_record(const void *a, const void *b)
{
    const struct voucher_record *x = *(const struct voucher_record *const *)a;
    const struct voucher_record *y = *(const struct voucher_record *const *)b;
    const int                    order = bytes_cmp(x->corrects, y->corrects);
    return order != 0 ? order : (x > y) - (x < y);
}

/* Appends the corrected values of the record `r` to its fields, where they override earlier fields
 * of the same name. Returns false if another record supersedes `r`. */
static bool add_corrected_fields(struct calculation_record_builder *x,
                                 const struct voucher_record       *r)
{
    size_t at = 0;
    for (size_t end = x->corrections_n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (bytes_cmp(x->corrections[middle]->corrects, r->id) < 0) at = middle + 1;
        else end = middle;
    }
    for (; at < x->corrections_n && bytes_eq(x->corrections[at]->corrects, r->id); at++) {
        const struct voucher_record *c = x->corrections[at];
        if (bytes_eq(c->kind, r->kind)) return false;
        *x->next_field++ = (struct loan_field_name_and_value){
            c->corrected_name, voucher_recorded(c, BYTES_LIT("value"))};
    }
    return true;
}

static void add_corrected_borrower_fields(struct calculation_record_builder *x,
                                          const struct voucher_record       *r)
{
    for (size_t i = 0; x->corrections_n > 0 && i < COUNT_OF(shared); i++) {
        const char *const *fields = shared[i].fields;
        if (!bytes_eq(r->kind, bytes_str(shared[i].kind))) continue;
        for (size_t k = 0; k < SHARED_MAX && fields[k] != NULL; k++)
            *x->next_field++ = (struct loan_field_name_and_value){
                bytes_str(fields[k]), loan_field_value(x->f, r, fields[k])};
    }
}

/* The record's own fields follow these, and so override them. */
static void add_fields_of_twin(struct calculation_record_builder *x, const struct voucher_record *r)
{
    struct loan_field_name_and_value *const first = x->next_field;
    for (size_t i = 0; i < r->twin->fields_n; i++)
        *x->next_field++ =
            (struct loan_field_name_and_value){r->twin->fields[i].name, r->twin->fields[i].text};
    (void)add_corrected_fields(x, r->twin);
    const struct loan_field_name_and_value *const end = x->next_field;
    x->next_field = first;
    for (const struct loan_field_name_and_value *field = first; field < end; field++)
        if (voucher_takes_from_twin(field->name)) *x->next_field++ = *field;
}

/* What a source system has reported too is no longer only typed. */
static bool is_only_typed(const struct voucher_record *r)
{
    return bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE)) &&
           (r->twin == NULL || bytes_eq(r->twin->source, BYTES_LIT(ENTERED_SOURCE)));
}

static struct loan_record convert_record_to_calculation_input(struct calculation_record_builder *x,
                                                              const struct voucher_record       *r)
{
    struct loan_record out = {.event_id = r->event.n > 0 ? r->event : r->id,
                              .source = r->source,
                              .fields = x->next_field,
                              .is_typed = is_only_typed(r)};
    if (loan_record_kind_from_name(r->kind) >= LOAN_KIND_CORRECTION || r->is_outranked) return out;
    if (r->twin != NULL) add_fields_of_twin(x, r);
    for (size_t i = 0; i < r->fields_n; i++)
        *x->next_field++ = (struct loan_field_name_and_value){r->fields[i].name, r->fields[i].text};
    if (r->corrected_by.n > 0 && !add_corrected_fields(x, r)) return out;
    add_corrected_borrower_fields(x, r);
    if (r->renumbered_by != NULL)
        *x->next_field++ = (struct loan_field_name_and_value){BYTES_LIT("note_no"),
                                                              loan_field_value(x->f, r, "note_no")};
    out.kind = r->kind;
    out.fields_n = (size_t)(x->next_field - out.fields);
    return out;
}

static void add_interest_rules_to_input(struct calculation_record_builder *x, const json_t *rules)
{
    const char *name;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)rules, name, value)
        if (json_is_string(value))
            *x->next_field++ = (struct loan_field_name_and_value){
                bytes_str(name), bytes_str(json_string_value(value))};
}

enum gz_err loan_calc_input_from_records(const struct loan_facts *f,
                                         struct interest_rules interest_rules, struct buf *memory,
                                         struct loan_calc_input *out)
{
    const struct voucher_record *rows = f->rows.records;
    const size_t                 n = f->rows.records_n;
    size_t                       fields_n =
        json_object_size(interest_rules.of_branch) + json_object_size(interest_rules.of_text);
    for (size_t i = 0; i < n; i++)
        fields_n +=
            rows[i].fields_n + (rows[i].twin == NULL ? 0 : rows[i].twin->fields_n) + SHARED_MAX + 2;
    TRY(buf_reserve(memory, n * (sizeof(struct loan_record) + sizeof(void *)) +
                                fields_n * sizeof(struct loan_field_name_and_value)));
    struct arena                      arena = {memory->p, 0, memory->cap};
    struct loan_record               *records = arena_array(&arena, n, sizeof *records);
    struct calculation_record_builder x = {.f = f,
                                           .corrections = arena_array(&arena, n, sizeof(void *))};
    x.next_field = arena_array(&arena, fields_n, sizeof *x.next_field);
    if (records == NULL || x.corrections == NULL || x.next_field == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++)
        if (rows[i].corrects.n > 0) x.corrections[x.corrections_n++] = &rows[i];
    qsort(x.corrections, x.corrections_n, sizeof(void *), compare_corrections_by_target_record);
    DEFER(ledger_conflict_fini) struct ledger_conflict conflict = ledger_conflict_find(f);
    for (size_t i = 0; i < n; i++) {
        records[i] = convert_record_to_calculation_input(&x, &rows[i]);
        if (ledger_conflict_excludes(&conflict, &rows[i]))
            records[i] = (struct loan_record){.event_id = records[i].event_id,
                                              .source = records[i].source,
                                              .fields = records[i].fields};
    }
    out->records = records;
    out->records_n = n;
    out->remainder = f->remainder;
    out->served_complaints = f->served_complaints;
    out->basis = f->basis;
    out->settings = x.next_field;
    add_interest_rules_to_input(&x, interest_rules.of_branch);
    add_interest_rules_to_input(&x, interest_rules.of_text);
    out->settings_n = (size_t)(x.next_field - out->settings);
    return GZ_OK;
}
