#include "app/people/customer_loans.h"

#include "app/record/lookup_hash.h"
#include "store/evidence/joined_matter.h"
#include "store/people/customer_sign_in_ticket.h"
#include "store/people/loan_index.h"

static bool contains_loan_id(const int64_t *ids, size_t n, int64_t id)
{
    for (size_t i = 0; i < n; i++)
        if (ids[i] == id) return true;
    return false;
}

static void add_loan_id_if_absent(struct customer_loans *l, int64_t id)
{
    if (l->n < COUNT_OF(l->ids) && !contains_loan_id(l->ids, l->n, id)) l->ids[l->n++] = id;
}

static enum gz_err add_customer_loan_to_list(void *list, const struct person_loan *p)
{
    add_loan_id_if_absent(list, p->matter_id);
    return GZ_OK;
}

enum gz_err customer_loans_list(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                struct customer_loans *out)
{
    struct customer_sign_in_data visit;
    struct customer_loans        found = {0};
    out->n = 0;
    TRY(person_list_loan_roles(db, person, add_customer_loan_to_list, out));
    TRY(customer_last_sign_in_get(db, person, &visit));
    for (size_t i = 0; i < visit.firms_n; i++)
        TRY(loan_index_find(db, visit.firm_hashes[i], found.ids, COUNT_OF(found.ids), &found.n));
    for (size_t i = 0; i < found.n; i++) {
        TRY(joined_matter_loan(db, found.ids[i], &found.ids[i]));
        add_loan_id_if_absent(out, found.ids[i]);
    }
    return GZ_OK;
}

enum gz_err customer_check_loan_access(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                       int64_t matter_id)
{
    struct customer_loans all;
    const enum gz_err     e = person_loan_check(db, person, matter_id);
    if (e != GZ_MISSING) return e;
    TRY(customer_loans_list(db, person, &all));
    TRY(joined_matter_loan(db, matter_id, &matter_id));
    return contains_loan_id(all.ids, all.n, matter_id) ? GZ_OK : GZ_MISSING;
}

/* The role applies to anyone who acts for the firm, so out->id_number stays empty. */
static bool acts_for_party(const struct bank *bank, const struct customer_sign_in_data *visit,
                           const struct person_role_in_loan *party, struct person_role_in_loan *out)
{
    if (party->firm_code.n == 0 || !contains_loan_id(visit->firm_hashes, visit->firms_n,
                                                     lookup_hash_sought(bank, party->firm_code)))
        return false;
    *out = *party;
    out->id_number = BYTES_LIT("");
    return true;
}

enum gz_err customer_find_role_in_loan(const struct bank *bank, struct db *db,
                                       const struct loan_customers *customers,
                                       const uint8_t                person[PERSON_HASH_SIZE],
                                       struct person_role_in_loan  *out)
{
    const struct person_role_in_loan *own = loan_customers_find(bank, customers, person);
    struct customer_sign_in_data      visit;
    if (own != NULL) {
        *out = *own;
        return GZ_OK;
    }
    TRY(customer_last_sign_in_get(db, person, &visit));
    POOL_EACH(party, *customers)
        if (acts_for_party(bank, &visit, party, out)) return GZ_OK;
    POOL_EACH(party, customers->unnumbered)
        if (acts_for_party(bank, &visit, party, out)) return GZ_OK;
    return GZ_MISSING;
}
