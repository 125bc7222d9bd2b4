#include "app/loan/loan_access_scope.h"

#include "app/audit_note.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/individual_staff_login_setting.h"
#include "store/db/db_bulk.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"

/* Copies a branch's name. An overlong name is cut at the start, because its end identifies the
 * branch. */
static void copy_branch_name(struct bytes name, char out[LOAN_BRANCH_MAX + 1])
{
    if (name.n > LOAN_BRANCH_MAX) name = bytes_slice(name, name.n - LOAN_BRANCH_MAX, name.n);
    if (name.n > 0) memcpy(out, name.p, name.n);
    out[name.n] = 0;
}

/* Reads the loan's lender and sub-branch from its contract. GZ_MISSING: the loan is missing,
 * destroyed or damaged. Damage is reported when the whole loan is read. */
static enum gz_err read_loan_branch(const struct bank *bank, struct db *db, int64_t matter_id,
                                    struct loan_branch *out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct matter                            m;
    enum gz_err                              e = matter_get_id(db, matter_id, &m);
    if (e == GZ_OK && matter_is_erased(&m)) e = GZ_ERASED;
    if (e == GZ_OK) e = loan_facts_read_contract(bank, db, false, bytes_str(m.handle), &f);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_MISSING;
    copy_branch_name(loan_lender_or_sub_branch_name(&f, "lender"), out->lender);
    copy_branch_name(loan_lender_or_sub_branch_name(&f, "sub_branch"), out->sub_branch);
    return GZ_OK;
}

enum gz_err loan_branch_of(const struct bank *bank, struct db *db, int64_t matter_id,
                           struct loan_branch *out)
{
    int64_t loan_id;
    TRY(joined_matter_loan(db, matter_id, &loan_id));
    const enum gz_err e = loan_branch_get(db, loan_id, out);
    return e == GZ_MISSING ? read_loan_branch(bank, db, loan_id, out) : e;
}

void loan_branch_foresee(struct db *db, int64_t matter_id)
{
    (void)!joined_matter_loan(db, matter_id, &(int64_t){0});
    (void)!loan_branch_get(db, matter_id, &(struct loan_branch){0});
}

bool loan_branch_is_in_user_scope(const struct permission_request *p, const struct loan_branch *b)
{
    const struct permission_target loan = {.head_branch = bytes_str(b->lender),
                                           .unit = bytes_str(b->sub_branch),
                                           .is_of_all_units =
                                               b->sub_branch[0] == 0 && !people_are_named()};
    return permission_target_is_in_scope(p, &loan);
}

enum gz_err loan_check_user_access(const struct bank *bank, struct db *db,
                                   const struct permission_request *p, int64_t matter_id)
{
    struct loan_branch b;
    TRY(loan_branch_of(bank, db, matter_id, &b));
    return loan_branch_is_in_user_scope(p, &b) ? GZ_OK : GZ_MISSING;
}

enum gz_err loan_check_user_access_and_audit(const struct bank *bank, struct db *db,
                                             const struct permission_request *p, int64_t matter_id)
{
    const enum gz_err e = loan_check_user_access(bank, db, p, matter_id);
    audit_note_loan(matter_id);
    if (e == GZ_MISSING) audit_note_mark_last_object_refused("reach");
    return e;
}

/* --- caching each loan's lender and sub-branch ------------------------------------------------ */

struct loan_branch_cache_batch {
    size_t               n;
    struct branch_record records[LOAN_BRANCH_BATCH];
    struct loan_branch   branches[LOAN_BRANCH_BATCH];
    bool                 is_read[LOAN_BRANCH_BATCH];
};

/* Caches the lender and sub-branch of each loan in the batch. Skips any loan that was destroyed
 * after its records were read. */
static enum gz_err store_loan_branch_batch(struct db                            *db,
                                           const struct loan_branch_cache_batch *batch)
{
    /* The commit is not synced at once. If a crash loses it, this batch is simply repeated. */
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    DEFER(db_rollback) struct db *open = db;
    for (size_t i = 0; i < batch->n; i++) {
        struct matter m;
        if (!batch->is_read[i]) continue;
        TRY(matter_get_id(db, batch->records[i].matter_id, &m));
        if (!matter_is_erased(&m)) TRY(loan_branch_put(db, batch->records[i], &batch->branches[i]));
    }
    TRY(loan_branch_cache_set_last_record_id(db, batch->records[batch->n - 1].id));
    return db_commit(db);
}

/* Whether the record at `index` is its loan's last record in the batch. Used to read each loan only
 * once per batch. */
static bool is_last_record_of_loan_in_batch(const struct loan_branch_cache_batch *batch,
                                            size_t                                index)
{
    for (size_t i = index + 1; i < batch->n; i++)
        if (batch->records[i].matter_id == batch->records[index].matter_id) return false;
    return true;
}

enum gz_err loan_branch_cache_update(const struct bank *bank, struct db *db, bool *did_work)
{
    struct loan_branch_cache_batch batch = {0};
    int64_t                        after = 0;
    TRY(loan_branch_cache_get_last_record_id(db, &after));
    TRY(list_contracts_and_corrections_after_id(db, after, batch.records, &batch.n));
    *did_work = batch.n > 0;
    for (size_t i = 0; i < batch.n; i++) {
        if (!is_last_record_of_loan_in_batch(&batch, i)) continue;
        const enum gz_err e =
            read_loan_branch(bank, db, batch.records[i].matter_id, &batch.branches[i]);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        batch.is_read[i] = e == GZ_OK;
    }
    return batch.n == 0 ? GZ_OK : store_loan_branch_batch(db, &batch);
}
