#include "app/litigation/suit/person_index.h"

#include "app/litigation/suit/loan_parties.h"
#include "app/record/lookup_hash.h"
#include "host/host.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"

static enum gz_err add_rows(const struct bank *bank, struct db *db,
                            const struct loan_customers *customers, int64_t matter_id)
{
    POOL_EACH(p, *customers) {
        struct person_loan row = {.matter_id = matter_id, .role = p->role};
        lookup_hash_person(bank, p->id_number, row.person);
        TRY(person_loan_add(db, &row));
    }
    return GZ_OK;
}

/* A loan that was destroyed after its records were read gets no rows. */
static enum gz_err replace_rows(const struct bank *bank, struct db *db,
                                const struct loan_customers *customers, struct party_change change)
{
    DEFER(db_rollback) struct db *open = NULL;
    struct matter                 m;
    int64_t                       matter_id;
    /* The commit is not synced at once. If a crash loses it, the loan is simply indexed again. */
    TRY(db_begin_early(db));
    open = db;
    /* The loan may have been merged into another one meanwhile. */
    TRY(joined_matter_loan(db, change.matter_id, &matter_id));
    TRY(matter_get_id(db, matter_id, &m));
    TRY(person_loan_remove(db, matter_id));
    if (!matter_is_erased(&m)) TRY(add_rows(bank, db, customers, matter_id));
    TRY(person_index_note_change(db, change));
    open = NULL;
    return db_commit(db);
}

enum gz_err person_index_update_next_loan(const struct bank *bank, struct db *db, bool *did_work)
{
    DEFER(loan_facts_fini) struct loan_facts         f = {0};
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    struct matter                                    m;
    struct party_change                              change;
    const enum gz_err                                next = person_index_next_change(db, &change);
    *did_work = false;
    if (next != GZ_OK) return next == GZ_MISSING ? GZ_OK : next;
    TRY(matter_get_id(db, change.matter_id, &m));
    enum gz_err e = loan_facts_read_party_records(bank, db, bytes_str(m.handle), &f);
    if (e == GZ_OK && f.rows.unpublished > 0) return GZ_OK;
    if (e == GZ_OK) e = loan_customers_read(bank, db, &f, &customers);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e != GZ_OK && e != GZ_ERASED)
        log_line(LOG_ERROR, "people", "loan left out of the index matter=%s error=%s", m.handle,
                 err_name(e));
    *did_work = true;
    return replace_rows(bank, db, &customers, change);
}
