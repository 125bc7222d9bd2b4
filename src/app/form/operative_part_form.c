#include "app/form/operative_part_form.h"

#include <stdio.h>

#include "app/form/unstated_priority.h"
#include "app/operative_part_fields.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

struct party_form_field_key operative_part_form_key(const char *name, int party_position)
{
    struct party_form_field_key field;
    (void)snprintf(field.key, sizeof field.key, "%s.%d", name, party_position);
    return field;
}

/* --- declaring the form's fields -------------------------------------------------------------- */

/* Writes the field's initial value from `initial_values` as a C string. A value that is an array of
 * rows becomes one line per row, with spaces between the columns. */
static enum gz_err write_field_initial_value(const struct form_field *field,
                                             const json_t *initial_values, struct buf *out)
{
    TRY(buf_add_str(out, json_member_str(initial_values, field->key)));
    JSON_EACH(row, json_object_get(initial_values, field->key))
        for (const struct form_field *c = field->columns; c != NULL && c->key != NULL; c++) {
            const char *before = c == field->columns ? "\n" : " ";
            TRY(buf_add_all(out, out->n == 0 ? "" : before, json_member_str(row, c->key)));
        }
    return buf_add_byte(out, 0);
}

static void declare_prefilled_field(struct form *form, const struct form_field *field,
                                    const json_t *initial_values)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (write_field_initial_value(field, initial_values, &text) != GZ_OK) form->failure = GZ_MEMORY;
    else form_declare_and_read_field(form, field, text.n == 1 ? NULL : (const char *)text.p);
}

/* Adds a choice field whose options are the labels in `labels`, a list that ends with NULL. */
static void declare_choice_field(struct form *form, struct form_field field,
                                 const char *const *labels, const json_t *initial_values)
{
    DEFER(json_unref) json_t *options = json_array();
    for (; *labels != NULL; labels++)
        if (**labels != 0) json_array_append_new(options, json_string(*labels));
    field.type = TYPED_CHOICE;
    field.options = options;
    declare_prefilled_field(form, &field, initial_values);
}

/* Without the complaint the contract's rates are unknown, but a ledger may state its penalty. */
static void declare_interest_without_complaint(struct form *form, struct form_field field,
                                               const struct operative_part_form *f)
{
    const bool        has_rate = f->ledger_rate_advice != NULL;
    const char *const labels[] = {has_rate ? later_interest_labels[CONTINUING_AT_PENALTY_RATE] : "",
                                  later_interest_labels[CONTINUING_AT_NAMED_RATE],
                                  later_interest_labels[CONTINUING_NONE], NULL};
    field.hint = has_rate ? f->ledger_rate_advice : "继续计息的，请选“按另定的年利率”并写明利率。";
    declare_choice_field(form, field, labels, f->initial_values);
}

static void declare_section(struct form *form, const struct operative_part_form *f,
                            enum operative_section section)
{
    POOL_EACH(row, operative_part_fields) {
        if (row->section != section) continue;
        struct form_field  field = row->form;
        const char *const *labels = row->labels;
        /* The page requires a field only while it shows it; the reader checks that itself. */
        field.is_optional |= field.when != NULL && form->body != NULL;
        if (labels == later_interest_labels && !f->has_contract_rates)
            declare_interest_without_complaint(form, field, f);
        else if (labels == NULL) declare_prefilled_field(form, &field, f->initial_values);
        else declare_choice_field(form, field, labels, f->initial_values);
    }
}

static void declare_liability_limit_fields(struct form                                *form,
                                           const struct operative_part_form_defendant *d,
                                           const json_t *initial_values)
{
    static const struct {
        const char *name, *label, *hint;
    } limits[] = {
        {"max", "最高额", "文书未设限额的，请填 0。"},
        {"max_principal", "本金最高额", "最高额仅限本金、利息和费用另计的，请改填此项。"}};
    for (size_t i = 0; i < COUNT_OF(limits); i++) {
        DEFER(json_unref) json_t         *label = json_sprintf("%s的%s", d->name, limits[i].label);
        const struct party_form_field_key field =
            operative_part_form_key(limits[i].name, d->party_position);
        if (d->sued_as == LIABLE_DEBTOR && json_object_get(initial_values, field.key) == NULL)
            continue;
        if (label == NULL) form->failure = GZ_MEMORY;
        else
            declare_prefilled_field(form,
                                    &(struct form_field){field.key, json_string_value(label),
                                                         TYPED_MONEY, .may_be_zero = true,
                                                         .is_optional = true,
                                                         .hint = limits[i].hint},
                                    initial_values);
    }
}

/* Adds the fields for a defendant's liability and its limits. Kinds of liability that do not fit
 * his role in the suit are left out of the choices, unless already selected. */
static void declare_defendant_fields(struct form                                *form,
                                     const struct operative_part_form_defendant *d,
                                     const json_t                               *initial_values)
{
    const struct party_form_field_key field = operative_part_form_key("liable", d->party_position);
    const enum liability              unfit =
        d->sued_as == LIABLE_COLLATERAL ? LIABLE_GENERAL : LIABLE_COLLATERAL;
    const char *labels[LIABLE_DEBTOR + 1] = {0};
    size_t      n = 0;
    for (enum liability l = LIABLE_DEBTOR; l > LIABLE_UNNAMED; l--)
        if (l != unfit || d->sued_as == LIABLE_UNNAMED ||
            json_member_is(initial_values, field.key, liability_labels[l]))
            labels[n++] = liability_labels[l];
    declare_choice_field(form, (struct form_field){field.key, .label = d->name}, labels,
                         initial_values);
    declare_liability_limit_fields(form, d, initial_values);
}

static void declare_collateral_fields(struct form *form, const struct operative_part_form *f)
{
    const bool        is_agreed = f->document_kind == DECIDED_BY_SETTLEMENT;
    const char *const labels[] = {priority_labels[false], priority_labels[true],
                                  is_agreed ? PRIORITY_UNSTATED : NULL, NULL};
    const char *const hint = is_agreed ? NULL : "文书未写明的，请选“不予支持”。";
    for (size_t i = 0; i < f->collateral.n; i++) {
        DEFER(json_unref) json_t *label = json_sprintf("%s的优先受偿权", f->collateral.all[i]);
        const struct party_form_field_key field = operative_part_form_key("priority", (int)i + 1);
        if (label == NULL) form->failure = GZ_MEMORY;
        else
            declare_choice_field(
                form, (struct form_field){field.key, json_string_value(label), .hint = hint},
                labels, f->initial_values);
    }
    if (f->collateral.n > 0) declare_section(form, f, SECTION_COLLATERAL);
}

void operative_part_form_declare_fields(struct form *form, const struct operative_part_form *f)
{
    declare_section(form, f, SECTION_SUMS);
    if (f->document_kind == DECIDED_BY_JUDGMENT) declare_section(form, f, SECTION_JUDGMENT);
    for (const struct form_field *fee = f->fee_fields; fee->key != NULL; fee++)
        declare_prefilled_field(form, fee, f->initial_values);
    declare_section(form, f, SECTION_INTEREST);
    if (f->document_kind == DECIDED_BY_SETTLEMENT) declare_section(form, f, SECTION_SETTLEMENT);
    POOL_EACH(d, f->defendants) declare_defendant_fields(form, d, f->initial_values);
    if (f->defendants.n > 1) declare_section(form, f, SECTION_SURETIES);
    declare_collateral_fields(form, f);
    declare_prefilled_field(form,
                            &(struct form_field){"other", "其他判项", TYPED_LONG,
                                                 .is_optional = true, .max = OPERATIVE_OTHER_MAX,
                                                 .hint = f->other_hint},
                            f->initial_values);
    for (const struct form_field *last = f->last_fields; last != NULL && last->key != NULL; last++)
        declare_prefilled_field(form, last, f->initial_values);
}

/* --- converting an operative part to form answers --------------------------------------------- */

void operative_part_form_prefill_party_liability(const struct liable_party *party, json_t *answers)
{
    const char *limit = party->is_principal_limit ? "max_principal" : "max";
    json_object_del(answers, operative_part_form_key("max", party->party_number).key);
    json_object_del(answers, operative_part_form_key("max_principal", party->party_number).key);
    json_object_set_new(answers, operative_part_form_key("liable", party->party_number).key,
                        json_string(liability_labels[party->liability]));
    if (party->limit > 0)
        json_object_set_new(answers, operative_part_form_key(limit, party->party_number).key,
                            json_of_money(money_of_fen(party->limit)));
}

void operative_part_form_prefill_priorities(struct collateral_priorities list, json_t *answers)
{
    POOL_EACH(one, list)
        json_member_set(answers, operative_part_form_key("priority", one->item).key,
                        bytes_str(priority_labels[one->is_granted]));
}

enum gz_err operative_part_form_prefill_ancillary(const struct operative_part *p, json_t *answers)
{
    DEFER(json_unref) json_t *values = JSON_OBJECT_OF(
        PUT_IF(p->preservation_fee > 0, "fee_preservation", money_of_fen(p->preservation_fee)),
        PUT_IF(p->publication_fee > 0, "fee_publication", money_of_fen(p->publication_fee)),
        PUT("recourse", recourse_labels[p->is_collateral_first]),
        PUT_IF(p->terminates_contract, "termination", priority_labels[true]),
        PUT("other_claims", p->dismisses_rest ? REST_DISMISSED : REST_NOT_DISMISSED));
    operative_part_form_prefill_priorities(p->priorities, values);
    return json_object_update_missing(answers, values) == 0 ? GZ_OK : GZ_MEMORY;
}

json_t *operative_part_form_answers(const struct operative_part *p)
{
    json_t *answers =
        JSON_OBJECT_OF(PUT("fee_total", money_of_fen(p->fee_total)),
                       PUT("fee_to_bank", money_of_fen(operative_part_fee_to_plaintiff(p))));
    answers = operative_part_fields_encode(p, OPERATIVE_AS_ANSWERS, answers);
    if (answers == NULL) return NULL;
    operative_part_form_prefill_interest(p->periods, answers);
    POOL_EACH(party, p->liable) operative_part_form_prefill_party_liability(party, answers);
    operative_part_form_prefill_priorities(p->priorities, answers);
    return answers;
}
