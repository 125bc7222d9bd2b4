#include "app/privacy/data_subject.h"

#include <stdio.h>

#include "app/litigation/suit/loan_parties.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/record/lookup_hash.h"
#include "base/text.h"
#include "store/evidence/given_consent.h"
#include "store/evidence/record.h"

enum { KEY_MARK_BYTES = 2 };

void data_subject_fini(struct data_subject *s)
{
    loan_customers_fini(&s->customers);
    pool_fini(&s->pool);
}

bool agreement_concerns_company(enum agreement a)
{
    return a == AGREEMENT_ENTERPRISE_CREDIT || a == AGREEMENT_ENTITY_INFO;
}

/* Returns whether a recorded consent belongs to this person. It does if it has the person's
 * identity number, or the credit code of the firm that the person represents. Both count because
 * incoming records are matched to a consent by either number. */
static bool is_consent_of_subject(const struct data_subject *s, const struct voucher_record *r,
                                  enum agreement a)
{
    const struct bytes number = loan_field_value(s->loan, r, "subject.id_number");
    if (bytes_eq(number, s->party.id_number)) return true;
    return (number.n == 0 || agreement_concerns_company(a)) && s->credit_code.n > 0 &&
           bytes_eq(loan_field_value(s->loan, r, "subject.credit_code"), s->credit_code);
}

static struct date beijing_date_of_unix_ms(int64_t ms)
{
    return date_in_beijing((struct time){.s = ms / 1000});
}

static enum gz_err add_consent_if_given_by_subject(const struct privacy_request_context *x,
                                                   struct data_subject                  *s,
                                                   const struct voucher_record          *r)
{
    DEFER(record_fini) struct record stored = {0};
    struct given_consent             given;
    TRY(record_get(x->db, r->id, &stored));
    const enum gz_err e = given_consent_of_grant(x->db, stored.id, &given);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (!is_consent_of_subject(s, r, given.agreement)) return GZ_OK;
    struct granted_consent g = {r, given.agreement, GRANT_LIVE,
                                .from = beijing_date_of_unix_ms(given.from_ms)};
    if (given.until_ms != CONSENT_NO_END) g.until = beijing_date_of_unix_ms(given.until_ms - 1);
    if (given.until_ms / 1000 <= x->now.s) g.state = GRANT_OVER;
    if (given.withdrawn_ms != CONSENT_NO_END) {
        g.state = GRANT_WITHDRAWN;
        g.withdrawn_on = beijing_date_of_unix_ms(given.withdrawn_ms);
    }
    POOL_APPEND(&s->pool, s->grants, &g);
    return pool_check_for_failed_allocation(&s->pool);
}

/* Finds the firm that the person represents. All of the loan's records about the person are
 * searched, because the person may appear both as a guarantor and as the firm's representative. */
static void find_company_of_data_subject(struct data_subject *s)
{
    POOL_EACH(p, s->customers) {
        if (s->credit_code.n > 0 || !bytes_eq(p->id_number, s->party.id_number)) continue;
        s->credit_code = loan_field_value(s->loan, p->party, "credit_code");
        s->firm = loan_field_value(s->loan, p->party, "enterprise.name");
        if (s->firm.n == 0) s->firm = p->name;
    }
}

enum gz_err data_subject_read(const struct privacy_request_context *x,
                              const struct loan_facts *loan, const uint8_t person[PERSON_HASH_SIZE],
                              struct data_subject *out)
{
    TRY(loan_customers_read(x->bank, x->db, loan, &out->customers));
    const struct person_role_in_loan *party = loan_customers_find(x->bank, &out->customers, person);
    if (party == NULL) return GZ_MISSING;
    out->party = *party;
    out->loan = loan;
    out->has_ambiguous_borrower = loan_has_conflicting_borrowers(loan);
    memcpy(out->person_hash, person, PERSON_HASH_SIZE);
    out->name = out->party.own_name;
    find_company_of_data_subject(out);
    for (size_t i = 0; i < loan->rows.records_n; i++)
        if (bytes_eq(loan->rows.records[i].kind, BYTES_LIT("consent.grant")))
            TRY(add_consent_if_given_by_subject(x, out, &loan->rows.records[i]));
    return GZ_OK;
}

enum gz_err data_subject_read_nth_person_of_loan(const struct privacy_request_context *x,
                                                 const struct loan_facts *loan, uint64_t number,
                                                 struct data_subject *out)
{
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    TRY(loan_customers_read(x->bank, x->db, loan, &customers));
    POOL_EACH(p, customers) {
        uint8_t person[PERSON_HASH_SIZE];
        lookup_hash_person(x->bank, p->id_number, person);
        if (loan_customers_find(x->bank, &customers, person) != p) continue;
        if (number-- == 1) return data_subject_read(x, loan, person, out);
    }
    return GZ_MISSING;
}

const struct granted_consent *data_subject_latest_consent(const struct data_subject *s,
                                                          enum agreement             a)
{
    const struct granted_consent *found = NULL;
    POOL_EACH(g, s->grants)
        if (g->agreement == a &&
            (found == NULL || found->state != GRANT_LIVE || g->state == GRANT_LIVE))
            found = g;
    return found;
}

bool data_subject_may_consent_to(const struct data_subject *s, enum agreement a)
{
    return !agreement_concerns_company(a) || s->credit_code.n > 0 ||
           data_subject_latest_consent(s, a) != NULL;
}

/* One ledger record names several persons, so the end of the hash tells them apart. */
struct data_subject_key data_subject_key_of(const struct data_subject *s)
{
    struct data_subject_key key;
    const struct bytes      id = s->party.party->id;
    char                    mark[2 * KEY_MARK_BYTES + 1] = "";
    if (s->party.has_no_record)
        text_to_hex(
            (struct bytes){s->person_hash + PERSON_HASH_SIZE - KEY_MARK_BYTES, KEY_MARK_BYTES},
            mark);
    (void)snprintf(key.text, sizeof key.text, "%.*s%s", (int)id.n, (const char *)id.p, mark);
    return key;
}

struct bytes data_subject_contract_no(const struct data_subject *s)
{
    return loan_field_value(s->loan, s->party.party, "contract_no");
}
