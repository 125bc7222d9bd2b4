#include "litigation/debtor_notice_letter.h"

#include "litigation/court_document_generator.h"

static const struct {
    const char *name, *label, *form;
} kinds[NOTICE_KINDS] = {
    [NOTICE_ACCELERATION] = {"call", "提前到期通知", "forms/notice-call"},
    [NOTICE_DEMAND] = {"demand", "催收函", "forms/notice-demand"},
    [NOTICE_GUARANTOR] = {"guarantor", "保证人催告", "forms/notice-guarantor"},
};

const char *debtor_letter_kind_name(enum debtor_letter_kind kind)
{
    return kinds[kind].name;
}

const char *debtor_letter_kind_label(enum debtor_letter_kind kind)
{
    return kinds[kind].label;
}

bool debtor_letter_kind_from_name(struct bytes name, enum debtor_letter_kind *out)
{
    for (enum debtor_letter_kind kind = 0; kind < NOTICE_KINDS; kind++) {
        if (!bytes_eq(name, bytes_str(kinds[kind].name))) continue;
        *out = kind;
        return true;
    }
    return false;
}

#define NOTICE_FACT(type_, name_)                                                                  \
    {.name = #name_, .type = FACT_##type_, .offset = offsetof(struct debtor_letter_values, name_)}

static const struct suit_field_schema notice_fact_list[] = {
    NOTICE_FACT(TEXT, number),         NOTICE_FACT(DATE, on),
    NOTICE_FACT(TEXT, name),           NOTICE_FACT(TEXT, address),
    NOTICE_FACT(TRUTH, is_person),     NOTICE_FACT(TEXT, mode),
    NOTICE_FACT(MONEY, max),           NOTICE_FACT(TRUTH, lacks_max),
    NOTICE_FACT(TEXT, lender),         NOTICE_FACT(TEXT, receiver),
    NOTICE_FACT(TEXT, phone),          NOTICE_FACT(TEXT, borrower),
    NOTICE_FACT(TEXT, contract_no),    NOTICE_FACT(TEXT, clause),
    NOTICE_FACT(TEXT, contract_title), NOTICE_FACT(MONEY, amount),
    NOTICE_FACT(DATE, signed_on),      NOTICE_FACT(DATE, called_on),
    NOTICE_FACT(DATE, overdue_since),  NOTICE_FACT(DATE, last),
    NOTICE_FACT(TEXT, notes),          NOTICE_FACT(MONEY, principal),
    NOTICE_FACT(MONEY, not_due),       NOTICE_FACT(MONEY, interest),
    NOTICE_FACT(MONEY, penalty),       NOTICE_FACT(MONEY, compound),
    NOTICE_FACT(MONEY, total),         NOTICE_FACT(MONEY, costs),
    NOTICE_FACT(MONEY, paid_today),    NOTICE_FACT(TRUTH, is_secured),
    NOTICE_FACT(TEXT, court),          NOTICE_FACT(TEXT, case_no),
    NOTICE_FACT(TRUTH, is_sued),       NOTICE_FACT(TRUTH, is_in_force),
    NOTICE_FACT(TRUTH, is_enforcing),  NOTICE_FACT(TEXT, paper),
    NOTICE_FACT(TEXT, parts),          NOTICE_FACT(MONEY, due),
    NOTICE_FACT(TRUTH, has_undecided), NOTICE_FACT(DATE, stopped_on),
    NOTICE_FACT(TRUTH, is_confirmed),  NOTICE_FACT(DATE, books_on),
    NOTICE_FACT(TRUTH, is_lump),       NOTICE_FACT(TRUTH, reserves_interest),
    NOTICE_FACT(TRUTH, is_estimate),   NOTICE_FACT(TEXT, rates),
    NOTICE_FACT(MONEY, paid),          NOTICE_FACT(MONEY, daily),
    NOTICE_FACT(TEXT, account_name),   NOTICE_FACT(TEXT, account_number),
    NOTICE_FACT(TEXT, account_bank),   NOTICE_FACT(TEXT, own_tail),
    NOTICE_FACT(TRUTH, omits_delay),   NOTICE_FACT(DATE, omitted_until),
    NOTICE_FACT(TRUTH, lacks_rate),
};
static const struct suit_object_schema notice_group = {.size = sizeof(struct debtor_letter_values),
                                                       .facts = notice_fact_list,
                                                       .facts_n = COUNT_OF(notice_fact_list)};

enum gz_err debtor_letter_make(enum debtor_letter_kind            kind,
                               const struct debtor_letter_values *values, struct arena *arena,
                               struct paper *out)
{
    const struct template_scope scope = {NULL, &notice_group, (const uint8_t *)values, 0};
    struct document_template    form = {0};
    struct template_error       fault = {0};
    struct paper                paper = {.kind = PAPER_LETTER};
    TRY(document_template_parse(built_in_template_text("forms/notice-texts"), arena, &form,
                                &fault));
    TRY(document_template_parse(built_in_template_text(kinds[kind].form), arena, &form, &fault));
    TRY(document_make_from_values(&form, &scope, (struct suit_struct_array){0}, arena, &paper,
                                  &fault));
    if (paper.rows_n != NOTICE_ROWS) return GZ_MALFORMED;
    *out = paper;
    return GZ_OK;
}
