#include "app/procedure/claim_payment.h"

#include <strings.h>

#include "app/litigation/suit/loan_parties.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/procedure/compliance_case_text.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"

void customer_claims_fini(struct customer_claims *c)
{
    json_decref(c->numbers);
    buf_fini(&c->description);
}

static enum gz_err add_claim_unless_void(void *claims, const struct compliance_case *f)
{
    struct customer_claims *c = claims;
    const struct procedure *p = &f->state_machine;
    const bool              is_assessed = p->state != COMPENSATION_CLAIMED;
    if (p->state == COMPENSATION_REFUSED || p->state == COMPENSATION_WITHDRAWN) return GZ_OK;
    c->has_award |= is_assessed && p->compensation.amount_fen > 0;
    TRY(buf_add_all(&c->description, c->description.n > 0 ? "、" : "", f->row.number, "（"));
    TRY(append_yuan_amount(is_assessed ? p->compensation.amount_fen : p->compensation.claimed_fen,
                           &c->description));
    TRY(buf_add_all(&c->description, "，", compliance_case_state_info(p)->label, "）"));
    return json_append(c->numbers, json_string(f->row.number));
}

enum gz_err claim_payment_read_others(const struct bank *bank, struct db *db,
                                      const struct procedure_row *row, struct customer_claims *out)
{
    out->numbers = json_array();
    return compliance_cases_visit(&(struct compliance_case_search){
        bank, db, PROCEDURE_COMPENSATION, row, add_claim_unless_void, out});
}

struct voucher_search {
    const char *voucher;
    struct buf *why;
};

static enum gz_err refuse_if_case_used_voucher(void *search, const struct compliance_case *f)
{
    const struct voucher_search *s = search;
    const bool                   is_fund = compliance_case_is_compensation_fund(&f->row);
    JSON_EACH(event, f->events)
        if (strcasecmp(json_member_str(event, "voucher"), s->voucher) == 0)
            return refuse_all(s->why, GZ_CONFLICT, "“凭证号”已用于",
                              is_fund ? "补足准备金" : "补偿 ", is_fund ? "" : f->row.number,
                              "：请核对是否重复登记。确属另一笔的，请在凭证号后加注日期或序号");
    return GZ_OK;
}

enum gz_err claim_payment_check_voucher(const struct bank *bank, struct db *db, const char *voucher,
                                        struct buf *why)
{
    struct voucher_search s = {voucher, why};
    return compliance_cases_visit(&(struct compliance_case_search){
        bank, db, PROCEDURE_COMPENSATION, NULL, refuse_if_case_used_voucher, &s});
}

void claim_payee_fini(struct claim_payee *p)
{
    wiped_buf_fini(&p->customer);
    wiped_buf_fini(&p->name);
}

static enum gz_err note_first_loan(void *loan_id, const struct person_loan *p)
{
    int64_t *id = loan_id;
    if (*id == 0) *id = p->matter_id;
    return GZ_OK;
}

/* The repayment account belongs to the borrower, so a guarantor is never paid into it. */
static struct bytes own_repayment_account(const struct loan_facts          *f,
                                          const struct person_role_in_loan *person)
{
    const bool is_borrower = person->role == PERSON_BORROWER || person->role == PERSON_OWNER;
    if (!is_borrower || person->has_no_record || loan_has_conflicting_borrowers(f))
        return (struct bytes){0};
    return loan_field_value(f, loan_first_contract(f), "repay.account");
}

enum gz_err claim_payment_read_payee(const struct bank *bank, struct db *db,
                                     const struct procedure_row *row, struct claim_payee *out)
{
    DEFER(loan_facts_fini) struct loan_facts         facts = {0};
    uint8_t                                          hash[PERSON_HASH_SIZE];
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    struct matter                                    loan;
    int64_t                                          loan_id = row->matter_id;
    if (row->person[0] == 0) return GZ_OK;
    TRY(text_from_hex(bytes_str(row->person), hash, sizeof hash));
    /* Any of the customer's loans gives his name to a case that names no loan. */
    if (loan_id == 0) TRY(person_list_loan_roles(db, hash, note_first_loan, &loan_id));
    if (loan_id == 0) return GZ_OK;
    TRY(matter_get_id(db, loan_id, &loan));
    TRY(loan_facts_read_party_records(bank, db, bytes_str(loan.handle), &facts));
    TRY(loan_customers_read(bank, db, &facts, &customers));
    const struct person_role_in_loan *person = loan_customers_find(bank, &customers, hash);
    if (person == NULL) return GZ_OK;
    const struct bytes account = own_repayment_account(&facts, person);
    const bool         has_account = row->matter_id != 0 && account.n >= CLAIM_ACCOUNT_DIGITS;
    if (has_account)
        memcpy(out->account, account.p + account.n - CLAIM_ACCOUNT_DIGITS, CLAIM_ACCOUNT_DIGITS);
    TRY(buf_add(&out->customer, person->own_name));
    return buf_add(&out->name, has_account ? person->name : person->own_name);
}
