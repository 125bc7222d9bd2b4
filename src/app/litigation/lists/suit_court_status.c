#include "app/litigation/lists/suit_court_status.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/filing/staff_task_for_loan_changes.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "host/json_type_conversions.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/hand_in_table.h"
#include "store/litigation/motion_row.h"
#include "store/litigation/stamped_document_pages.h"

struct suit_status_reader {
    struct db                    *db;
    struct suit_status           *out;
    struct filed_suit_stage_input filed;
    int64_t                       supplement_sent_s; /* when the last supplement was sent */
    struct buf                    motions;           /* array of struct motion_head */
    /* A bit mask of the kinds of task to ignore for the filing that is being read. */
    filing_task_set               ignored_tasks;
};
static void suit_status_reader_fini(struct suit_status_reader *r)
{
    buf_fini(&r->motions);
}

/* Tasks that are left out of a suit's status when they belong to a motion. Otherwise users would
 * mistake the motion's defects, fee or outcome for the suit's. */
#define MOTIONS_OWN_TASKS                                                                          \
    (FILING_TASK_BIT(DEFECTS) | FILING_TASK_BIT(FEE) | FILING_TASK_BIT(SUPPLEMENT_DUE) |           \
     FILING_TASK_BIT(RETURNED) | FILING_TASK_BIT(WITHDRAWN) | FILING_TASK_BIT(DEEMED_WITHDRAWN))

static bool is_filing_of_motion(const struct suit_status_reader *r, const struct filing *f)
{
    const struct motion_head *heads;
    for (size_t i = motion_summaries_as_array(&r->motions, &heads); i-- > 0;)
        if (strcmp(heads[i].reference, f->reference) == 0) return true;
    return false;
}

static void set_waiting_start_times_of_motions(const struct suit_status_reader *r)
{
    const struct motion_head *heads;
    for (size_t i = motion_summaries_as_array(&r->motions, &heads); i-- > 0;) {
        const enum motion_state state = heads[i].state;
        if (!motion_state_is_unfiled(state) || state == MOTION_SENDING) continue;
        *(state == MOTION_REVIEW ? &r->out->motion_review_ms : &r->out->motion_work_ms) =
            heads[i].changed_ms;
    }
}

static enum gz_err collect_open_filing_task(void *ctx, const struct filing_todo *t)
{
    const struct suit_status_reader *r = ctx;
    struct suit_status              *s = r->out;
    if ((r->ignored_tasks >> t->task & 1) != 0) return GZ_OK;
    s->open_tasks |= FILING_TASK_BIT_OF(t->task);
    if (s->oldest_task_ms == 0 || t->raised_ms < s->oldest_task_ms)
        s->oldest_task_ms = t->raised_ms;
    if (t->task != FILING_TASK_CHANGED) return GZ_OK;
    const struct changed_loan_task change = changed_loan_task_decode(t);
    s->changes_deadline = change.due;
    s->continue_requested_by = change.reason_by;
    return GZ_OK;
}

static enum gz_err add_filing_to_suit_status(struct suit_status_reader  *r,
                                             const struct loaded_filing *f)
{
    const struct filing_delivery_state *sending = &f->row.context;
    r->ignored_tasks = is_filing_of_motion(r, &f->row) ? MOTIONS_OWN_TASKS : 0;
    TRY(filing_todo_list(r->db, f->row.id, collect_open_filing_task, r));
    if (f->kind == FILING_OF_WITHDRAWAL)
        r->out->is_withdrawing =
            sending->state != FILING_DROPPED && f->status.progress.state != COURT_REFUSED;
    if (!filing_is_suit_or_supplement(&f->row)) return GZ_OK;
    r->out->submitted_version_hash = f->row.approved;
    r->filed.filing = sending->state;
    r->filed.is_supplement = f->kind == FILING_OF_SUPPLEMENT;
    r->supplement_sent_s = r->filed.is_supplement ? sending->sent_s : 0;
    return GZ_OK;
}

/* Whether the bank has delivered supplementary documents since the court last asked for them. The
 * court's status alone cannot tell, because it may still say "supplement_due". */
static bool is_supplement_request_answered(const struct suit_status_reader *r)
{
    const struct docket_entry *asked =
        docket_find_last_entry(&r->out->status->progress.docket, DOCKET_BIT(SUPPLEMENT_DUE), 0);
    return r->filed.filing == FILING_FILED &&
           r->supplement_sent_s > (asked == NULL ? 0 : asked->recorded_at.s);
}

enum gz_err suit_status_of(struct db *db, enum suit_draft_state state,
                           const struct suit_filings *filings, struct suit_status *out)
{
    const struct loaded_filing *first = filings->first_instance;
    struct suit_status          s = {.status = &first->status,
                                     .submitted_s = first->row.context.sent_s,
                                     .unpaid_fee = court_status_unpaid_fee(&first->status)};

    DEFER(suit_status_reader_fini) struct suit_status_reader r = {.db = db, .out = &s};
    (void)snprintf(s.batch, sizeof s.batch, "%s", first->row.batch);
    if (filings->suit_id != 0) TRY(motion_heads_of_suit(db, filings->suit_id, &r.motions));
    set_waiting_start_times_of_motions(&r);
    s.motions = newest_motion_state_per_kind(&r.motions);
    POOL_EACH(f, *filings) TRY(add_filing_to_suit_status(&r, f));
    s.route = suit_at_court_route(state, filings);
    s.is_filed = suit_route_is_taken(s.route);
    s.is_version_unknown = hand_in_version_is_unknown(&first->row);
    if (suit_route_is_told_by_staff(s.route)) r.filed.filing = FILING_FILED;
    r.filed.court_state = s.status->progress.state;
    if (r.filed.court_state == COURT_SUPPLEMENT_DUE && is_supplement_request_answered(&r))
        r.filed.court_state = COURT_RECEIVED;
    r.filed.is_fee_unpaid = money_fen(s.unpaid_fee) > 0;
    r.filed.is_dismissed = court_status_is_dismissed(s.status);
    s.progress = filed_suit_progress_of(&r.filed);
    s.progress.is_on_hold = (s.open_tasks & FILING_TASKS_OF_HOLDS) != 0;
    if (suit_needs_corrected_documents(&s))
        TRY(suit_has_unfiled_stamped_documents(db, filings->suit_id, &s.has_new_seal));
    *out = s;
    return GZ_OK;
}

enum gz_err suit_status_read(struct loaded_suit *s, struct suit_status *out)
{
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings_of_kinds(s, SUIT_STATUS_KINDS, &filings));
    return suit_status_of(s->db, s->row->state, filings, out);
}

enum gz_err suit_status_read_with_entries(const struct litigation_context *l, struct loaded_suit *s,
                                          struct suit_status *out)
{
    struct suit_at_court c;
    TRY(suit_status_read(s, out));
    if (out->route != SUIT_ROUTE_BY_HAND) return GZ_OK;
    TRY(suit_at_court_read(l, s, &c));
    out->progress = filed_suit_progress_of(
        &(struct filed_suit_stage_input){.filing = FILING_FILED, .court_state = c.state});
    return GZ_OK;
}

static enum suit_stage stage_after_ruling(enum loan_event_kind ruling)
{
    if (ruling == EVENT_WITHDRAWN || ruling == EVENT_DEEMED_WITHDRAWN) return STAGE_WITHDRAWN;
    return ruling == EVENT_DECIDED || ruling == EVENT_EFFECTIVE ? STAGE_UNRECORDED : STAGE_REJECTED;
}

static void apply_entered_fee_payment(struct suit_status *s, const json_t *overview)
{
    const int64_t covered = money_fen(json_member_money(overview, "fee_covered"));
    const int64_t asked = money_fen(s->status->fee.amount);
    s->unconfirmed_fee_text = json_string_value(json_object_get(overview, "fee_sent"));
    if (covered == 0 || asked - covered >= money_fen(s->unpaid_fee)) return;
    s->unpaid_fee = money_of_fen(asked > covered ? asked - covered : 0);
    if (asked > covered) return;
    s->open_tasks &= ~FILING_TASK_BIT(FEE);
    if (s->progress.stage == STAGE_FEE) s->progress.stage = STAGE_SERVICE;
}

void override_suit_status_with_staff_entries(struct suit_status *s, const json_t *overview)
{
    apply_entered_fee_payment(s, overview);
    const char                     *event = json_member_str(overview, "entered_end");
    const struct manual_entry_form *form = manual_entry_form_of_event(event);
    if (form == NULL || !s->is_filed || s->progress.stage == STAGE_REJECTED ||
        s->progress.stage == STAGE_WITHDRAWN)
        return;
    s->entered_outcome = form->title;
    s->progress = (struct filed_suit_progress){
        .filing_state = FILING_FILED,
        .stage = stage_after_ruling(loan_event_kind_from_name(bytes_str(event)))};
    s->changes_deadline = (struct date){0};
    s->open_tasks &=
        ~(FILING_TASK_BIT(FEE) | FILING_TASK_BIT(SUPPLEMENT_DUE) | FILING_TASK_BIT(CHANGED) |
          FILING_TASK_BIT(RESPONSE_DUE) | FILING_TASK_BIT(SETTLEMENT_DECLINED) |
          FILING_TASK_BIT(ABSENT) | FILING_TASK_BIT(TRANSFER));
}

bool suit_needs_corrected_documents(const struct suit_status *s)
{
    return filed_suit_needs_documents(s->progress);
}

bool suit_documents_changed_since_sent(const struct suit *s, const struct suit_status *status)
{
    return s->state == SUIT_APPROVED &&
           (!hash_eq(s->content_hash, status->submitted_version_hash) || status->has_new_seal);
}

bool suit_has_requested_corrections(const struct suit *s, const struct suit_status *status)
{
    return suit_documents_changed_since_sent(s, status) &&
           (!hash_eq(s->content_hash, status->submitted_version_hash) ||
            status->progress.stage != STAGE_SUPPLEMENT ||
            court_status_asks_only_for_missing_seal(status->status));
}

bool suit_has_unsent_documents(const struct suit *s, const struct suit_status *status)
{
    return s->state != SUIT_DROPPED && (s->state == SUIT_DRAFTED || !status->is_filed ||
                                        suit_needs_corrected_documents(status));
}
