#include "app/litigation/draft/passed_screening_rules.h"

#include "app/loan/loan_paper.h"
#include "document/signature/pdf_signature.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/prefiling_screening_rules.h"

static unsigned data_available_for_loan_note_checks(const struct screened_loan *s)
{
    unsigned basis = s->claim.notes_n > 0 ? BASIS_BALANCES : 0;
    for (size_t i = 0; i < s->claim.calculation.notes_n; i++) {
        const struct loan_note *n = &s->claim.calculation.notes[i];
        if (!n->is_sued) continue;
        /* On the books, nothing was compared with them. */
        if (n->books != NULL || !loan_note_has_current_balance(n))
            basis &= ~(unsigned)BASIS_BALANCES;
        if (n->reminder != NULL || n->accelerated_on != LOAN_NEVER) basis |= BASIS_NOTICE;
    }
    return basis;
}

static unsigned data_available_for_screening_rules(const struct screened_loan *s)
{
    const struct voucher_record *contract = loan_paper_of_contract(&s->facts);
    const json_t *clauses = json_object_get(json_object_get(s->suit, "contract"), "clauses");
    unsigned      basis = BASIS_SUIT | data_available_for_loan_note_checks(s);
    if (s->facts.rows.unpublished == 0) basis |= BASIS_RECORDS;
    if (bytes_eq(loan_field_value(&s->facts, contract, "signature.result"),
                 bytes_str(pdf_signature_word(PDF_SIGNATURE_VALID))))
        basis |= BASIS_SIGNATURE;
    const char *forum = json_member_str(json_object_get(clauses, "jurisdiction"), "text");
    if (forum[0] != 0 && strcmp(forum, CLAUSE_TEXT_UNKNOWN) != 0) basis |= BASIS_CLAUSE;
    return basis;
}

static bool suit_has_guarantor(const json_t *suit)
{
    JSON_EACH(defendant, json_object_get(suit, "defendants"))
        if (bytes_eq(json_member_bytes(defendant, "role"), BYTES_LIT("guarantor"))) return true;
    return false;
}

static bool has_rule_reported_problem(const struct screening_rule    *g,
                                      const struct screening_results *f)
{
    POOL_EACH(one, *f) {
        const enum rule_that_raises_screening_finding group =
            screening_finding_definition_of(one->id)->group;
        /* The complaint's rule covers its evidence too. */
        if ((group == GROUP_PROOF ? GROUP_COMPLAINT : group) == g->group) return true;
    }
    return false;
}

enum gz_err list_passed_and_unchecked_rules(const struct screened_loan *s,
                                            enum screening_completeness extent, json_t *to)
{
    DEFER(json_unref) json_t    *passed = json_array(), *unchecked = json_array();
    size_t                       n;
    const struct screening_rule *groups = screening_get_all_rules(&n);
    const unsigned basis = extent == SCREENED_WHOLE ? data_available_for_screening_rules(s) : 0;
    const bool     may_have_guarantor = s->suit == NULL || suit_has_guarantor(s->suit);
    for (const struct screening_rule *g = groups; g < groups + n; g++) {
        if ((g->is_for_guarantors && !may_have_guarantor) ||
            has_rule_reported_problem(g, &s->findings))
            continue;
        const char *lacks = screening_rule_missing_input_message(g, basis);
        json_t     *rule = json_pack("{s:s, s:s}", "name", g->name, "says",
                                     lacks == NULL ? g->passed_message : lacks);
        TRY(json_append(lacks == NULL ? passed : unchecked, rule));
    }
    return json_object_set(to, "passed", passed) == 0 &&
                   json_object_set(to, "unchecked", unchecked) == 0
               ? GZ_OK
               : GZ_MEMORY;
}
