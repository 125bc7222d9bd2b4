#include "api/litigation/case_prefetch.h"

#include "store/db/db_bulk.h"
#include "store/evidence/audit.h"
#include "store/evidence/identity.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "store/litigation/filing.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/kept_status.h"
#include "store/litigation/loan_memo_table.h"
#include "store/litigation/loan_settlement_row.h"
#include "store/litigation/manual_suit_edit.h"
#include "store/litigation/motion_row.h"
#include "store/litigation/loan_history_cache.h"
#include "store/litigation/progress_of_sending_records_to_court.h"
#include "store/litigation/staff_answers_to_suit_draft_problems.h"
#include "store/litigation/suit_handover.h"
#include "store/litigation/suit_table.h"
#include "store/people/loan_branch.h"
#include "store/people/user_account.h"
#include "store/robot/robot_collected_loan_data.h"

/* Each query whose result is ignored is asked only once in the dry run, so it fails there before it
 * calls a visitor or fills a buffer. */

struct coming_case {
    struct db         *db;
    const struct suit *suit;
};
enum { BY_IDS, BY_HANDLE, BY_FILING, STEPS };

static enum gz_err foresee_by_ids(struct db *db, const struct suit *s)
{
    const int64_t loan = s->matter_id;
    int64_t       id;
    (void)!joined_matter_loan(db, loan, &id);
    (void)!loan_branch_get(db, loan, &(struct loan_branch){0});
    (void)!identity_rehearse_key(db, loan);
    (void)!manual_suit_edit_newest_id(db, loan, &id);
    (void)!manual_suit_edit_list(db, loan, NULL, NULL);
    (void)!loan_memo_row_list(db, loan, NULL, NULL);
    (void)!settlement_row_get_state(db, loan, &(enum settlement_state){0});
    (void)!settlement_row_read_encrypted(db, loan, &(struct buf){0});
    (void)!loan_data_collected_by_robots_get(db, loan, &(struct loan_data_collected_by_robots){0});
    (void)!visit_stored_answers_to_suit_draft_problems(db, loan, NULL, NULL);
    (void)!cached_history_get_before_upgrade(db, loan, &(uint64_t){0}, &(struct buf){0});
    (void)!suit_get_newest_of_loan(db, loan, &(struct suit){0});
    (void)!suit_list_of_loan(db, loan, NULL, NULL);
    (void)!motion_heads_of_suit(db, s->id, &(struct buf){0});
    (void)!suit_officer_get(db, s->id, &id);
    (void)!suit_handovers_list_of_suit(db, s->id, NULL, NULL);
    (void)!account_get_by_id(db, s->drafted_by, &(struct account){0});
    (void)!account_get_by_id(db, s->approved_by, &(struct account){0});
    (void)!court_sync_state_get(db, &(struct court_sync_state){0});
    return GZ_OK;
}

static enum gz_err foresee_by_filing(void *db, const struct filing *f)
{
    (void)!filing_todo_list(db, f->id, NULL, NULL);
    (void)!kept_status_get(db, f->id, &(struct kept_status){0});
    (void)!get_progress_of_sending_records_to_court(
        db, f->id, &(struct progress_of_sending_records_to_court){0});
    return GZ_OK;
}

static enum gz_err foresee_case(void *ctx, size_t step)
{
    const struct coming_case *c = ctx;
    struct matter             m;
    if (step == BY_IDS) return foresee_by_ids(c->db, c->suit);
    if (step == BY_FILING) return filing_list_of_suit(c->db, c->suit->id, foresee_by_filing, c->db);
    TRY(matter_get_id(c->db, c->suit->matter_id, &m));
    (void)!search_matter(c->db, bytes_str(m.handle), &m.id);
    (void)!audit_list_matter(c->db, bytes_str(m.handle), NULL, NULL);
    return GZ_OK;
}

enum gz_err case_prefetch_acquire(struct litigation_pool *pool, struct page_call *call,
                                  struct litigation_context **out)
{
    DEFER(suit_fini) struct suit suit = {0};
    TRY(litigation_context_acquire(pool, out, &call->why));
    if (strcmp(call->request->method, "GET") != 0 || !litigation_context_keep_reads(*out))
        return GZ_OK;
    struct coming_case c = {(*out)->db, &suit};
    const enum gz_err  e = suit_get(c.db, call->path_values[0], &suit);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return db_read_many(c.db, STEPS, foresee_case, NULL, &c);
}
