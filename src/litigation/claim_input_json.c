#include "litigation/claim_input_json.h"

#include "litigation/json_to_struct_reader.h"

#define MEMBER(owner, field)      .name = #field, .at = offsetof(struct owner, field)
#define RATE_MEMBER(owner, field) MEMBER(owner, field), .type = FORM_RATE
#define LIST_MEMBER(owner, field, entry, max)                                                      \
    .name = #field, .type = FORM_LIST, .at = offsetof(struct owner, field),                        \
    .count_at = offsetof(struct owner, field##_n), .of = &(entry), .most = (max)
#define FORM_OF(owner, members) (members), COUNT_OF(members), sizeof(struct owner)

static const struct json_field_schema step_members[] = {
    {MEMBER(claim_rate_change, from), .type = FORM_DATE, .required = true},
    {RATE_MEMBER(claim_rate_change, annual_rate), .required = true},
};
static const struct json_field_schema pay_day_members[] = {
    {MEMBER(interest_posting_date, to), .type = FORM_DATE, .required = true},
    {MEMBER(interest_posting_date, due), .type = FORM_DATE},
};
static const struct json_field_schema instalment_members[] = {
    {MEMBER(claim_instalment, due), .type = FORM_DATE, .required = true},
    {MEMBER(claim_instalment, principal), .type = FORM_MONEY, .required = true},
};
static const struct json_field_schema payment_members[] = {
    {MEMBER(claim_payment, date), .type = FORM_DATE, .required = true},
    {MEMBER(claim_payment, amount), .type = FORM_MONEY, .required = true},
};
static const struct json_field_schema split_payment_members[] = {
    {MEMBER(claim_split_payment, date), .type = FORM_DATE, .required = true},
    {MEMBER(claim_split_payment, principal), .type = FORM_MONEY},
    {MEMBER(claim_split_payment, interest), .type = FORM_MONEY},
    {MEMBER(claim_split_payment, penalty), .type = FORM_MONEY},
    {MEMBER(claim_split_payment, compound), .type = FORM_MONEY},
};
static const struct json_field_schema cost_members[] = {
    {MEMBER(claim_recovery_cost, name), .type = FORM_TEXT, .required = true},
    {MEMBER(claim_recovery_cost, amount), .type = FORM_MONEY, .required = true},
    {MEMBER(claim_recovery_cost, date), .type = FORM_DATE},
};
static const struct json_struct_schema step_form = {FORM_OF(claim_rate_change, step_members), NULL};
static const struct json_struct_schema pay_day_form = {
    FORM_OF(interest_posting_date, pay_day_members), NULL};
static const struct json_struct_schema instalment_form = {
    FORM_OF(claim_instalment, instalment_members), NULL};
static const struct json_struct_schema payment_form = {FORM_OF(claim_payment, payment_members),
                                                       NULL};
static const struct json_struct_schema split_payment_form = {
    FORM_OF(claim_split_payment, split_payment_members), NULL};
static const struct json_struct_schema cost_form = {FORM_OF(claim_recovery_cost, cost_members),
                                                    NULL};

static const char *const postings[] = {"monthly", "quarterly", "at_maturity", NULL};
static const char *const modes[] = {"contract_then_penalty", "penalty_always", "none", NULL};
static const char *const allocations[] = {"561", "principal_first", "principal_first_90", NULL};
static const char *const interests[] = {"interest", "penalty", "compound", NULL};

static bool is_valid_days_per_year(int64_t v)
{
    return v == 360 || v == 365;
}

static bool is_valid_posting_day(int64_t v)
{
    return v >= 1 && v <= 31;
}

#define PAYMENTS_HINT "最多 1000 笔：请合并同一天的还款"
#define COSTS_HINT    "最多 100 笔：请合并同类费用"
/* The JSON fields of a loan note. The first entry, "notes", lets a document that consists of a
 * single loan note contain "notes": null. Loan notes inside a list skip that entry. */
static const struct json_field_schema note_members[] = {
    {.name = "notes", .type = FORM_LIST},
    {MEMBER(claim_loan_note, principal), .type = FORM_MONEY, .required = true},
    {RATE_MEMBER(claim_loan_note, annual_rate), .required = true},
    {MEMBER(claim_loan_note, interest_from), .type = FORM_DATE, .required = true},
    {MEMBER(claim_loan_note, maturity), .type = FORM_DATE, .required = true},
    /* A loan note may omit its cutoff date only if the claim has one. */
    {MEMBER(claim_loan_note, cutoff), .type = FORM_DATE},
    {RATE_MEMBER(claim_loan_note, penalty_surcharge)},
    {RATE_MEMBER(claim_loan_note, penalty_rate)},
    {MEMBER(claim_loan_note, contract_date), .type = FORM_DATE},
    {MEMBER(claim_loan_note, day_base), .type = FORM_NUMBER, .fits = is_valid_days_per_year,
     .is_always_written = true, .hint = "请写 360 或 365"},
    {MEMBER(claim_loan_note, posting), .type = FORM_CHOICE, .choices = postings,
     .hint = "请写 monthly（按月）、quarterly（按季）或 at_maturity（利随本清）"},
    {MEMBER(claim_loan_note, posting_day), .type = FORM_NUMBER, .fits = is_valid_posting_day,
     .hint = "请写 1 至 31"},
    {LIST_MEMBER(claim_loan_note, pay_days, pay_day_form, CLAIM_PAY_DAYS_MAX),
     .hint = "最多 400 个付息日：请从利息已经付清的那一期以后写起"},
    {MEMBER(claim_loan_note, months), .type = FORM_TRUTH},
    {LIST_MEMBER(claim_loan_note, rate_steps, step_form, CLAIM_RATE_STEPS_MAX),
     .hint = "最多 400 次调整：请去掉利率没有变化的几次"},
    {LIST_MEMBER(claim_loan_note, schedule, instalment_form, CLAIM_INSTALMENTS_MAX),
     .hint = "最多 400 期：请合并已经还清的几期"},
    {MEMBER(claim_loan_note, accelerated_on), .type = FORM_DATE},
    {MEMBER(claim_loan_note, bankruptcy_on), .type = FORM_DATE},
    {MEMBER(claim_loan_note, compound_mode), .type = FORM_CHOICE, .choices = modes,
     .hint = "请写 contract_then_penalty、penalty_always 或 none"},
    {MEMBER(claim_loan_note, allocation), .type = FORM_CHOICE, .choices = allocations,
     .hint = "请写 561、principal_first 或 principal_first_90"},
    {MEMBER(claim_loan_note, interest_order), .type = FORM_ORDER, .choices = interests,
     .hint = "请把 interest、penalty、compound 各写一次"},
    {LIST_MEMBER(claim_loan_note, payments, payment_form, CLAIM_PAYMENTS_MAX),
     .hint = PAYMENTS_HINT},
    {LIST_MEMBER(claim_loan_note, costs, cost_form, CLAIM_COSTS_MAX), .hint = COSTS_HINT},
    {MEMBER(claim_loan_note, from_books), .type = FORM_TRUTH},
    {MEMBER(claim_loan_note, books_interest), .type = FORM_MONEY},
    {MEMBER(claim_loan_note, books_penalty), .type = FORM_MONEY},
    {MEMBER(claim_loan_note, books_compound), .type = FORM_MONEY},
    {MEMBER(claim_loan_note, compound_from), .type = FORM_DATE},
    {MEMBER(claim_loan_note, overdue_since), .type = FORM_DATE},
    {LIST_MEMBER(claim_loan_note, split_payments, split_payment_form, CLAIM_PAYMENTS_MAX),
     .hint = PAYMENTS_HINT},
};

#define NOTE_FORM_FROM(first)                                                                      \
    {note_members + (first), COUNT_OF(note_members) - (first), sizeof(struct claim_loan_note),     \
     &claim_note_defaults}
static const struct json_struct_schema single_form = NOTE_FORM_FROM(0),
                                       note_form = NOTE_FORM_FROM(1);

static const struct json_field_schema input_members[] = {
    {LIST_MEMBER(claim_input, notes, note_form, CLAIM_NOTES_MAX), .min_items = 1,
     .hint = "请写 1 至 100 笔借据"},
    {LIST_MEMBER(claim_input, payments, payment_form, CLAIM_PAYMENTS_MAX), .hint = PAYMENTS_HINT},
    {LIST_MEMBER(claim_input, costs, cost_form, CLAIM_COSTS_MAX), .hint = COSTS_HINT},
    {MEMBER(claim_input, cutoff), .type = FORM_DATE},
    {MEMBER(claim_input, bankruptcy_on), .type = FORM_DATE},
};
static const struct json_struct_schema input_form = {FORM_OF(claim_input, input_members), NULL};

static enum gz_err require_cutoff_date_field(const struct json_node     *note,
                                             const struct json_location *at,
                                             struct json_input_errors   *refusals)
{
    const struct json_location here = {.parent = at, .name = BYTES_LIT("cutoff")};
    if (note->kind != JSON_OBJECT || json_field_is_present(note, "cutoff")) return GZ_OK;
    return json_input_errors_add(refusals, &here, REFUSAL_REQUIRED, NULL);
}

static enum gz_err decode_claim_with_one_loan_note(const struct json_node   *root,
                                                   struct json_input_errors *refusals,
                                                   struct claim_input       *in)
{
    struct claim_loan_note *note = arena_alloc(refusals->arena, sizeof *note);
    if (note == NULL) return GZ_MEMORY;
    *in = (struct claim_input){.is_single = true, .notes_n = 1, .notes = note};
    TRY(json_schema_read_struct(&single_form, root, NULL, refusals, note));
    return require_cutoff_date_field(root, NULL, refusals);
}

static enum gz_err decode_claim_with_several_loan_notes(const struct json_node   *root,
                                                        struct json_input_errors *refusals,
                                                        struct claim_input       *in)
{
    const struct json_node    *notes = json_tree_get(root, BYTES_LIT("notes"));
    const struct json_location list = {.name = BYTES_LIT("notes")};
    struct json_location       at = {.parent = &list};
    *in = (struct claim_input){0};
    TRY(json_schema_read_struct(&input_form, root, NULL, refusals, in));
    if (in->notes == NULL || json_field_is_present(root, "cutoff")) return GZ_OK;
    for (const struct json_node *n = notes->first; n != NULL; n = n->next, at.index++)
        TRY(require_cutoff_date_field(n, &at, refusals));
    return GZ_OK;
}

enum gz_err claim_input_decode(struct bytes text, struct json_input_errors *refusals,
                               struct claim_input *in)
{
    const struct json_node *root;
    TRY(json_input_parse_tree(text, refusals, &root));
    TRY(json_field_is_present(root, "notes")
            ? decode_claim_with_several_loan_notes(root, refusals, in)
            : decode_claim_with_one_loan_note(root, refusals, in));
    return refusals->n > 0 ? GZ_MALFORMED : GZ_OK;
}

enum gz_err claim_input_encode(const struct claim_input *in, struct buf *out)
{
    return json_schema_write_struct(&input_form, in, out);
}

enum gz_err claim_input_check_bounds(const struct claim_input *in,
                                     struct json_input_errors *refusals)
{
    TRY(in->is_single ? json_schema_check_struct(&note_form, in->notes, NULL, refusals)
                      : json_schema_check_struct(&input_form, in, NULL, refusals));
    for (size_t i = 0; i < in->notes_n && refusals->n == 0; i++)
        if (claim_cutoff_date(in, &in->notes[i]).year == 0) {
            const struct json_location here = {.name = BYTES_LIT("cutoff")};
            return json_input_errors_add(refusals, &here, REFUSAL_REQUIRED, NULL);
        }
    return GZ_OK;
}
