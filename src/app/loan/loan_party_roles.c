#include "app/loan/loan_party_roles.h"

#include <string.h>

#include "app/record/lookup_hash.h"
#include "host/host.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"

static const struct {
    const char                *recorded;
    enum loan_participant_role role;
} person_roles[] = {
    {"企业", PERSON_OWNER},          {"小微企业", PERSON_OWNER},      {"个体工商户", PERSON_OWNER},
    {"小微企业主", PERSON_BORROWER}, {"共同借款人", PERSON_BORROWER}, {"保证人", PERSON_GUARANTOR},
    {"抵押人", PERSON_PLEDGER},      {"出质人", PERSON_PLEDGER},
};

static bool read_person_from_party_record(const struct loan_facts     *f,
                                          const struct voucher_record *r, struct bytes number,
                                          struct person_role_in_loan *out)
{
    const struct bytes role = loan_field_value(f, r, "role");
    if (!bytes_eq(r->kind, BYTES_LIT("loan.party")) || voucher_is_replaced(&f->rows, r))
        return false;
    for (size_t i = 0; i < COUNT_OF(person_roles); i++) {
        if (!bytes_eq(role, bytes_str(person_roles[i].recorded))) continue;
        *out = (struct person_role_in_loan){person_roles[i].role, number, r};
        return true;
    }
    return false;
}

bool loan_read_person_role_from_party_record(const struct loan_facts     *f,
                                             const struct voucher_record *r,
                                             struct person_role_in_loan  *out)
{
    const struct bytes number = loan_field_value(f, r, "id_number");
    return number.n > 0 && read_person_from_party_record(f, r, number, out);
}

/* Reads a party record whose party is a firm. A firm that is merely mentioned in its owner's
 * personal record is not a party. */
bool loan_read_firm_role_from_party_record(const struct loan_facts     *f,
                                           const struct voucher_record *r,
                                           struct person_role_in_loan  *out)
{
    return read_person_from_party_record(f, r, BYTES_LIT(""), out) &&
           (out->role == PERSON_OWNER ||
            bytes_eq(loan_field_value(f, r, "id_type"), BYTES_LIT("营业执照")));
}

bool loan_find_person_by_id_hash(const struct bank *bank, const struct loan_facts *f,
                                 const uint8_t               id_hash[PERSON_HASH_SIZE],
                                 struct person_role_in_loan *out)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        uint8_t                    hash[PERSON_HASH_SIZE];
        struct person_role_in_loan p;
        if (!loan_read_person_role_from_party_record(f, &f->rows.records[i], &p)) continue;
        lookup_hash_person(bank, p.id_number, hash);
        if (memcmp(hash, id_hash, sizeof hash) != 0) continue;
        *out = p;
        return true;
    }
    return false;
}

/* --- indexing loans by the persons involved --------------------------------------------------- */

static enum gz_err index_loan_by_its_persons(const struct bank *bank, struct db *db,
                                             const struct loan_facts *f, int64_t matter_id)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        struct person_loan         row = {.matter_id = matter_id};
        struct person_role_in_loan p;
        if (!loan_read_person_role_from_party_record(f, &f->rows.records[i], &p)) continue;
        row.role = p.role;
        lookup_hash_person(bank, p.id_number, row.person);
        TRY(person_loan_add(db, &row));
    }
    return GZ_OK;
}

/* Replaces the loan's rows in the index from persons to their loans. A loan that was destroyed
 * after its records were read gets no rows. */
static enum gz_err replace_person_index_rows(const struct bank *bank, struct db *db,
                                             const struct loan_facts *f, int64_t matter_id,
                                             int64_t record_id)
{
    DEFER(db_rollback) struct db *open = NULL;
    struct matter                 m;
    /* The commit is not synced at once. If a crash loses it, the loan is simply indexed again. */
    TRY(db_begin_early(db));
    open = db;
    /* The loan may have been merged into another one meanwhile. */
    TRY(joined_matter_loan(db, matter_id, &matter_id));
    TRY(matter_get_id(db, matter_id, &m));
    TRY(person_loan_remove(db, matter_id));
    if (!matter_is_erased(&m)) TRY(index_loan_by_its_persons(bank, db, f, matter_id));
    TRY(person_index_set_last_indexed_record_id(db, record_id));
    open = NULL;
    return db_commit(db);
}

enum gz_err loan_reindex_parties_of_next_changed_loan(const struct bank *bank, struct db *db,
                                                      bool *did_work)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct matter                            m;
    int64_t                                  record_id, matter_id;
    const enum gz_err next = person_index_next_unindexed_record(db, &record_id, &matter_id);
    *did_work = false;
    if (next != GZ_OK) return next == GZ_MISSING ? GZ_OK : next;
    TRY(matter_get_id(db, matter_id, &m));
    const enum gz_err e = loan_facts_read_party_records(bank, db, bytes_str(m.handle), &f);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e == GZ_OK && f.rows.unpublished > 0) return GZ_OK;
    if (e != GZ_OK && e != GZ_ERASED)
        log_line(LOG_ERROR, "people", "loan left out of the index matter=%s error=%s", m.handle,
                 err_name(e));
    *did_work = true;
    return replace_person_index_rows(bank, db, &f, matter_id, record_id);
}
