#include "app/loan/join_matters.h"

#include <stdio.h>

#include "app/record/loan_number.h"
#include "app/record/read_record_field.h"
#include "base/wiped_buf.h"
#include "host/alarm.h"
#include "host/host.h"
#include "store/evidence/audit.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/search.h"
#include "store/litigation/filing.h"
#include "store/litigation/loan_and_suit_list_cache.h"
#include "store/litigation/suit_table.h"
#include "store/people/loan_branch.h"
#include "store/people/person_loan.h"

enum { JOIN_BATCH = 64 };

/* --- merging two loans ------------------------------------------------------------------------ */

/* Decides which of two loans survives a merge: the higher rank wins. Loans with a suit rank
 * highest, because a suit cannot be moved to another loan. */
enum priority_when_merging_loans {
    RANK_RECORDS,
    RANK_CONTRACT,
    RANK_SUIT,
    RANK_APPROVED,
    RANK_FILED
};
struct loan_merge_candidate {
    struct matter                    matter;
    struct suit                      suit; /* The loan's lawsuit; its id is 0 if there is none. */
    enum priority_when_merging_loans rank;
};

static void loan_merge_candidate_fini(struct loan_merge_candidate *l)
{
    suit_fini(&l->suit);
}

static enum gz_err rank_loan_for_merge(struct db *db, int64_t loan_id,
                                       struct loan_merge_candidate *out)
{
    DEFER(filing_fini) struct filing filing = {0};
    int64_t                          contract;
    TRY(matter_get_id(db, loan_id, &out->matter));
    enum gz_err e = search_contract(db, loan_id, &contract);
    if (e == GZ_OK) out->rank = RANK_CONTRACT;
    if (e == GZ_OK || e == GZ_MISSING) e = suit_get_newest_of_loan(db, loan_id, &out->suit);
    if (e == GZ_OK) {
        out->rank = out->suit.state == SUIT_APPROVED ? RANK_APPROVED : RANK_SUIT;
        e = filing_get(db, bytes_str(out->suit.reference), &filing);
    }
    if (e == GZ_OK) out->rank = RANK_FILED;
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err audit_loan_merge(struct db *db, const struct matter *m, const char *action,
                                    const char *detail)
{
    return audit_add(db, &(struct audit){.at_ms = time_to_ms(clock_now()),
                                         .action = bytes_str(action),
                                         .matter = bytes_str(m->handle),
                                         .who = BYTES_LIT("guzheng"),
                                         .detail = bytes_str(detail)});
}

/* Drops the second suit when two loans are merged, because a loan may have only one. If that suit
 * is already filed, raises an alarm instead, because only a person can withdraw it. */
static enum gz_err drop_duplicate_suit(struct db *db, const struct suit *first,
                                       struct loan_merge_candidate *second)
{
    struct suit *s = &second->suit;
    if (second->rank == RANK_FILED) {
        alarm_raise(ALARM_SUIT_TWICE, "", "loans", "同一笔贷款重复起诉，请撤回其中一件：%s、%s",
                    first->reference, s->reference);
        return GZ_OK;
    }
    s->state = SUIT_DROPPED;
    s->approved_by = s->approved_ms = 0;
    (void)snprintf(s->note, sizeof s->note, "与 %s 为同一笔贷款，由该案继续办理", first->reference);
    TRY(suit_update(db, s));
    return audit_loan_merge(db, &second->matter, "suit_dropped", s->reference);
}

/* Merges the loan `other` into `target`. Clears the cached data of both, because it was computed
 * from only part of the merged loan. */
static enum gz_err merge_loan_into(struct db *db, const struct loan_merge_candidate *target,
                                   struct loan_merge_candidate *other)
{
    const int64_t id = target->matter.id, other_id = other->matter.id;
    if (other->suit.id != 0) TRY(drop_duplicate_suit(db, &target->suit, other));
    TRY(merge_duplicate_loans(db, id, other_id));
    TRY(move_participants_to_other_loan(db, other_id, id));
    TRY(loan_branch_remove(db, other_id));
    TRY(loan_branch_remove(db, id));
    TRY(list_cache_put(db, &(struct cached_list_entry){.matter_id = other_id}));
    TRY(list_cache_put(db, &(struct cached_list_entry){.matter_id = id}));
    return audit_loan_merge(db, &other->matter, "matter_joined", target->matter.handle);
}

static enum gz_err merge_loans_unless_already_merged(struct db *db, int64_t matter_id,
                                                     int64_t other_id)
{
    DEFER(loan_merge_candidate_fini) struct loan_merge_candidate a = {0}, b = {0};
    TRY(joined_matter_loan(db, matter_id, &matter_id));
    TRY(joined_matter_loan(db, other_id, &other_id));
    if (matter_id == other_id) return GZ_OK;
    TRY(rank_loan_for_merge(db, matter_id, &a));
    TRY(rank_loan_for_merge(db, other_id, &b));
    const bool is_head = a.rank != b.rank ? a.rank > b.rank : matter_id < other_id;
    return is_head ? merge_loan_into(db, &a, &b) : merge_loan_into(db, &b, &a);
}

/* --- indexing loans by contract number -------------------------------------------------------- */

static enum gz_err index_loan_by_contract_no(const struct bank *bank, struct db *db,
                                             int64_t matter_id, int64_t record_id)
{
    DEFER(wiped_buf_fini) struct buf number = {0};
    struct contract_number_index_row name, known;
    enum gz_err e = record_read_field_value(bank, db, record_id, "contract_no", &number);
    if (e == GZ_ERASED || (e == GZ_OK && number.n == 0)) return GZ_OK;
    if (e == GZ_CORRUPT) { /* Skip the damaged loan; `guzheng fsck` reports it. */
        log_line(LOG_ERROR, "loans", "a matter cannot be read and stays by itself matter_id=%lld",
                 (long long)matter_id);
        return GZ_OK;
    }
    TRY(e);
    TRY(contract_number_compute_hashes(bank, buf_bytes(&number), &name));
    name.matter_id = matter_id;
    e = contract_number_index_get(db, name.normalised_hash, &known);
    if (e == GZ_MISSING) return loan_name_add(db, &name);
    TRY(e);
    return merge_loans_unless_already_merged(db, known.matter_id, matter_id);
}

enum gz_err merge_next_loans_with_same_contract_no(const struct bank *bank, struct db *db,
                                                   bool *did_work)
{
    int64_t     matter_id, record_id;
    enum gz_err e = contract_number_backfill_next_loan(db, &matter_id, &record_id);
    *did_work = e == GZ_OK;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    /* The commit is not synced at once. If a crash loses it, this batch is simply repeated. */
    TRY(db_begin_early(db));
    DEFER(db_rollback) struct db *open = db;
    for (size_t i = 0; i < JOIN_BATCH; i++) {
        e = contract_number_backfill_next_loan(db, &matter_id, &record_id);
        if (e == GZ_MISSING) break;
        TRY(e);
        TRY(index_loan_by_contract_no(bank, db, matter_id, record_id));
        TRY(contract_number_backfill_mark_done_up_to(db, matter_id));
    }
    progress_note();
    return db_commit(db);
}

enum gz_err join_matters_all(const struct bank *bank, struct db *db)
{
    for (bool did_work = true; did_work;)
        TRY(merge_next_loans_with_same_contract_no(bank, db, &did_work));
    return GZ_OK;
}
