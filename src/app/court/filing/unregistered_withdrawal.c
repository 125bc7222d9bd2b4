#include "app/court/filing/unregistered_withdrawal.h"

#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "host/json_ref.h"
#include "store/court/case_dispatch_row.h"
#include "store/court/case_event_queue.h"
#include "store/court/case_feed_position.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/status_webhook_queue.h"

static bool is_unregistered(const struct filing_row *suit)
{
    return suit->state == COURT_RECEIVED || suit->state == COURT_SUPPLEMENT_DUE;
}

/* A post counts from before it leaves, whatever its answer was. */
static enum gz_err was_suit_posted(struct db *db, int64_t suit_id, bool *out)
{
    struct case_system_queued_suit link = {0};
    struct case_dispatch_row       post;
    const enum gz_err              e = case_system_queue_get_suit(db, suit_id, &link);
    if (e != GZ_MISSING) TRY(e);
    TRY(case_dispatch_row_get(db, (struct case_dispatch_key){.filed_id = suit_id}, &post));
    *out = link.is_received || link.tries > 0 || post.stage != DISPATCH_UNSENT;
    return GZ_OK;
}

enum gz_err unregistered_withdrawal_must_wait(struct db *db, const struct filing_row *suit,
                                              bool *out)
{
    struct case_feed_position feed;
    bool                      was_posted = false, has_events = false;
    *out = false;
    if (!is_unregistered(suit)) return GZ_OK;
    TRY(was_suit_posted(db, suit->id, &was_posted));
    TRY(case_event_is_queued_for_receipt_id(db, bytes_str(suit->receipt_id), &has_events));
    TRY(case_feed_position_get(db, &feed));
    /* A restore may have lost the approval and the post. */
    *out = was_posted || has_events || feed.hold == FEED_HOLD_RESTORED;
    return GZ_OK;
}

enum gz_err unregistered_withdrawal_hasten(struct db *db, const struct filing_row *suit,
                                           struct time now)
{
    struct case_dispatch_row post;
    TRY(case_dispatch_row_get(db, (struct case_dispatch_key){.filed_id = suit->id}, &post));
    if (!is_unregistered(suit) || !post.has_note || post.stage != DISPATCH_UNSENT) return GZ_OK;
    return case_dispatch_row_make_due(db, suit->id, time_to_ms(now));
}

enum gz_err unregistered_withdrawal_is_waiting(struct db *db, const struct filing_row *suit,
                                               bool *out)
{
    DEFER(filing_row_fini) struct filing_row request = {0};
    *out = false;
    if (!is_unregistered(suit)) return GZ_OK;
    const enum gz_err e =
        filing_row_oldest_pending_follow_up(db, suit->id, BYTES_LIT("withdrawal"), &request);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err unregistered_withdrawal_grant(struct db *db, struct filing_row *suit, struct time now)
{
    DEFER(json_unref) json_t       *status = filing_status_load(suit);
    const struct docket_entry_draft entry = {.by = BY_PLATFORM,
                                             .code = court_filing_state_name(COURT_WITHDRAWN),
                                             .at = now,
                                             .text = "办案系统未收到本案，撤回生效"};
    if (status == NULL) return GZ_CORRUPT;
    TRY(court_filing_state_transition(&suit->state, BY_PLATFORM, COURT_WITHDRAWN));
    TRY(filing_status_apply_change(suit, status, &entry));
    TRY(filing_row_update(db, suit));
    TRY(suit_grant_pending_withdrawal_requests(db, suit, &entry));
    return status_webhook_enqueue_for_filing(db, suit, now);
}

static enum gz_err grant_next_unapproved(struct db *db, struct time now)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    int64_t                                  id = 0;
    TRY(case_system_queue_find_unapproved_withdrawal(db, &id));
    DB_BEGIN(db);
    TRY(case_system_queue_find_unapproved_withdrawal(db, &id)); /* now under the write lock */
    TRY(filing_row_get_by_id(db, id, &suit));
    TRY(unregistered_withdrawal_grant(db, &suit, now));
    return db_commit(db);
}

enum gz_err unregistered_withdrawal_grant_unapproved(const struct court *c, struct db *db,
                                                     struct time now)
{
    enum gz_err e;
    while ((e = grant_next_unapproved(db, now)) == GZ_OK) c->changed(c->ctx);
    return e == GZ_MISSING ? GZ_OK : e;
}
