#include "app/loan/loan_party_roles.h"

#include <string.h>

#include "app/record/lookup_hash.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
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

void loan_customers_fini(struct loan_customers *c)
{
    pool_fini(&c->pool);
}

static void add_party(struct loan_customers *c, struct person_role_in_loan p)
{
    if (p.id_number.n > 0) POOL_APPEND(&c->pool, *c, &p);
    else POOL_APPEND(&c->pool, c->unnumbered, &p);
}

static void add_recorded_party(const struct loan_facts *f, const struct voucher_record *r,
                               struct loan_customers *c)
{
    struct person_role_in_loan p = {.id_number = loan_field_value(f, r, "id_number"),
                                    .party = r,
                                    .role_label = loan_field_value(f, r, "role"),
                                    .name = loan_field_value(f, r, "name"),
                                    .own_name = loan_field_value(f, r, "person.name")};
    for (size_t i = 0; i < COUNT_OF(person_roles); i++)
        if (bytes_eq(p.role_label, bytes_str(person_roles[i].recorded)))
            p.role = person_roles[i].role;
    if (p.role == 0) return;
    if (p.own_name.n == 0) p.own_name = p.name;
    /* A firm that is merely mentioned in its owner's personal record is not a party. */
    if (p.role == PERSON_OWNER ||
        bytes_eq(loan_field_value(f, r, "id_type"), BYTES_LIT("营业执照")))
        p.firm_code = loan_field_value(f, r, "credit_code");
    add_party(c, p);
}

/* --- the parties of an imported case ---------------------------------------------------------- */

/* Returns the member's text where it stands in `json`, so that it outlives the parsed value. A text
 * that JSON has escaped is not found, and counts as unknown. */
static struct bytes borrow_member(struct bytes json, const json_t *party, const char *member)
{
    const struct bytes text = json_member_bytes(party, member);
    const uint8_t     *at = text.n == 0 ? NULL : memmem(json.p, json.n, text.p, text.n);
    return (struct bytes){at, at == NULL ? 0 : text.n};
}

static bool is_same_number(const void *number, struct bytes other)
{
    const struct bytes *own = number;
    return own->n > 0 && id_numbers_match(*own, other);
}

/* A party record counts before the ledger, also if it has been corrected to another number. */
static bool has_party_record(const struct loan_facts *f, const struct person_role_in_loan *p)
{
    LOAN_RECORD_EACH(r, f) {
        if (!bytes_eq(r->kind, BYTES_LIT("loan.party"))) continue;
        if (loan_corrected_field_ever_passed_test(f, r, "id_number", is_same_number, &p->id_number))
            return true;
        if (p->id_number.n == 0 && bytes_eq(loan_field_value(f, r, "name"), p->name)) return true;
    }
    return false;
}

/* A loan may have several ledger records with the same parties. */
static bool is_listed(const struct loan_customers *c, const struct person_role_in_loan *p)
{
    POOL_EACH(other, *c)
        if (is_same_number(&p->id_number, other->id_number)) return true;
    POOL_EACH(other, c->unnumbered)
        if (p->id_number.n == 0 && bytes_eq(other->name, p->name)) return true;
    return false;
}

static void add_ledger_parties(const struct loan_facts *f, const struct voucher_record *ledger,
                               struct loan_customers *c)
{
    const struct bytes        json = loan_field_value(f, ledger, "parties");
    DEFER(json_unref) json_t *parties = json_parse(json);
    JSON_EACH(party, parties) {
        const bool                       is_guarantor = json_member_is(party, "role", "guarantor");
        const struct bytes               name = borrow_member(json, party, "name");
        const struct person_role_in_loan p = {
            .role = is_guarantor ? PERSON_GUARANTOR : PERSON_BORROWER,
            .id_number = borrow_member(json, party, "id_number"),
            .party = ledger,
            .role_label = bytes_str(is_guarantor ? "保证人" : "借款人"),
            .name = name,
            .own_name = name,
            .firm_code = borrow_member(json, party, "credit_code"),
            .is_only_in_ledger = true};
        if (!has_party_record(f, &p) && !is_listed(c, &p)) add_party(c, p);
    }
}

/* --- all customers ---------------------------------------------------------------------------- */

enum gz_err loan_customers_read(const struct loan_facts *f, struct loan_customers *out)
{
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, "loan.party")) add_recorded_party(f, r, out);
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, LEDGER_KIND)) add_ledger_parties(f, r, out);
    return pool_check_for_failed_allocation(&out->pool);
}

bool loan_find_person_by_id_hash(const struct bank *bank, const struct loan_facts *f,
                                 const uint8_t               id_hash[PERSON_HASH_SIZE],
                                 struct person_role_in_loan *out)
{
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    if (loan_customers_read(f, &customers) != GZ_OK) return false;
    POOL_EACH(p, customers) {
        uint8_t hash[PERSON_HASH_SIZE];
        lookup_hash_person(bank, p->id_number, hash);
        if (memcmp(hash, id_hash, sizeof hash) != 0) continue;
        *out = *p;
        return true;
    }
    return false;
}

/* --- indexing loans by the persons involved --------------------------------------------------- */

static enum gz_err index_loan_by_its_persons(const struct bank *bank, struct db *db,
                                             const struct loan_facts *f, int64_t matter_id)
{
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    TRY(loan_customers_read(f, &customers));
    POOL_EACH(p, customers) {
        struct person_loan row = {.matter_id = matter_id, .role = p->role};
        lookup_hash_person(bank, p->id_number, row.person);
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
