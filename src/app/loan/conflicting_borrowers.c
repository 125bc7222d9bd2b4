#include "app/loan/conflicting_borrowers.h"

#include <strings.h>

#include "app/loan/ledger_conflict.h"

enum id_number_comparison { MATCH_UNKNOWN, MATCH_SAME, MATCH_OTHER };

static enum id_number_comparison compare_id_numbers(struct bytes a, struct bytes b)
{
    if (a.n == 0 || b.n == 0) return MATCH_UNKNOWN;
    const bool is_same = a.n == b.n && strncasecmp((const char *)a.p, (const char *)b.p, a.n) == 0;
    return is_same ? MATCH_SAME : MATCH_OTHER;
}

static bool has_main_borrower_role(const struct loan_facts *f, const struct voucher_record *party)
{
    static const char *const roles[] = {"企业", "小微企业", "个体工商户", "小微企业主"};
    for (size_t i = 0; i < COUNT_OF(roles); i++)
        if (bytes_eq(loan_field_value(f, party, "role"), bytes_str(roles[i]))) return true;
    return false;
}

/* The borrowers count as the same if either the identity number or the credit code matches, because
 * a firm's representative may change. */
static bool differs_from_first_contract(const struct loan_facts *f, const struct voucher_record *r)
{
    const bool is_contract = record_is_current_and_of_kind(f, r, "loan.contract");
    if (!is_contract &&
        !(record_is_current_and_of_kind(f, r, "loan.party") && has_main_borrower_role(f, r)))
        return false;
    const struct voucher_record *first = loan_first_contract(f);
    if (first == NULL || first == r) return false;
    const enum id_number_comparison person = compare_id_numbers(
        loan_field_value(f, first, "borrower.id_number"),
        loan_field_value(f, r, is_contract ? "borrower.id_number" : "id_number"));
    const enum id_number_comparison firm = compare_id_numbers(
        loan_field_value(f, first, "borrower.credit_code"),
        loan_field_value(f, r, is_contract ? "borrower.credit_code" : "credit_code"));
    if (is_contract) return person == MATCH_OTHER || firm == MATCH_OTHER;
    return !bytes_eq(r->source, first->source) && person != MATCH_SAME && firm != MATCH_SAME;
}

bool record_names_conflicting_borrower(const struct loan_facts *f, const struct voucher_record *r)
{
    DEFER(ledger_conflict_fini) struct ledger_conflict c = ledger_conflict_find(f);
    return ledger_conflict_excludes(&c, r) || differs_from_first_contract(f, r);
}

bool loan_has_conflicting_borrowers(const struct loan_facts *f)
{
    DEFER(ledger_conflict_fini) struct ledger_conflict c = ledger_conflict_find(f);
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (differs_from_first_contract(f, &f->rows.records[i])) return true;
    return c.stranger != NULL;
}

struct bytes loan_lender_or_sub_branch_name(const struct loan_facts *f, const char *field)
{
    for (size_t i = f->rows.records_n; i-- > 0;) {
        const struct voucher_record *r = &f->rows.records[i];
        if (record_is_current_and_of_kind(f, r, "loan.contract") &&
            loan_field_value(f, r, field).n > 0 && !record_names_conflicting_borrower(f, r))
            return loan_field_value(f, r, field);
    }
    return loan_field_value(f, loan_contract_or_ledger(f), field);
}
