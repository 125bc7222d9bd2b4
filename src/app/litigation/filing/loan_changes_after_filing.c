#include "app/litigation/filing/loan_changes_after_filing.h"

#include <stdio.h>

#include "app/form/input_form.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/apply_website_robot_report.h"
#include "app/litigation/history/acts/hand_in.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/evidence/record.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/hand_in_table.h"
#include "store/litigation/newest_loan_record.h"

#define REPORTED_ACTION "suit_change_told"

struct filing_with_loan_change_task {
    /* The filing that opened the suit; its id is 0 if the suit was never submitted. */
    const struct loaded_filing *filing;
    struct changed_loan_task    task;
    struct suit_at_court        at_court;
    /* is_withdrawn: the court has received a request to withdraw the suit. is_amended: the court
     * has received the amendment that reports the loan's changes. */
    bool                        is_withdrawn, is_amended;
};
static enum gz_err load_filing_and_loan_changed_task(struct loaded_suit                  *s,
                                                     struct filing_with_loan_change_task *out)
{
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings_of_kinds(s, 1u << FILING_OF_SUIT | 1u << FILING_OF_WITHDRAWAL,
                                         &filings));
    *out = (struct filing_with_loan_change_task){.filing = filings->first_instance,
                                                 .at_court = out->at_court};
    /* The court's status may be new, but staff's entries cannot be read in a transaction. */
    if (!suit_route_is_told_by_staff(out->at_court.route))
        out->at_court = suit_at_court_by_status(s->row->state, filings);
    if (out->filing == &no_filing) return GZ_OK;
    TRY(changed_loan_task_get(s->db, out->filing->row.id, &out->task));
    POOL_EACH(f, *filings) {
        if (f == out->filing || f->row.context.state != FILING_FILED) continue;
        out->is_amended |= f->row.id == out->task.amendment_id;
        out->is_withdrawn |=
            f->kind == FILING_OF_WITHDRAWAL && f->status.progress.state != COURT_REFUSED;
    }
    return GZ_OK;
}

/* Returns true if the suit is queued, in transit or pending at the court. A filing that the court
 * has definitely rejected does not count: it is checked when it is submitted again. */
static bool is_filing_submitted_or_pending(const struct filing_with_loan_change_task *c)
{
    const struct filing       *f = &c->filing->row;
    const struct court_status *status = &c->filing->status;
    const enum filing_state    state = f->context.state;
    if (f->id == 0 || state == FILING_DROPPED || c->is_withdrawn) return false;
    if (state == FILING_HELD) return f->context.in_flight_until_s != 0;
    return !court_status_is_rejected_or_withdrawn(status) && !suit_at_court_is_over(&c->at_court);
}

/* --- holding back unsent filings -------------------------------------------------------------- */

/* Marks an outdated filing as rejected (error "changed"), so that it is not sent and staff submit
 * newer documents. Does nothing if the filing may ever have reached the court. A filing that the
 * court has lost is resent unchanged instead. Call this in a transaction. */
static enum gz_err stop_filing_from_being_sent(struct db *db, int64_t filing_id, const char *why)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(json_unref) json_t        *defects =
        json_pack("[{s:s, s:s, s:s, s:s}]", "code", "changed", "pointer", "", "detail", why,
                  "hinders", "receipt");
    const struct filing_event_data papers = {.detail = defects};
    enum filing_action_kind        act;
    TRY(filing_get_by_id(db, filing_id, &f));
    if (!filing_is_unsent(&f)) return GZ_OK;
    TRY(website_robot_task_cancel_if_waiting(db, &f, clock_now()));
    if (f.context.state != FILING_READY) return GZ_OK;
    TRY(filing_todo_remove_hold(db, f.id));
    const int64_t sent_s = f.context.sent_s;
    TRY(filing_apply_event(db, &f, (struct filing_event){.kind = FILING_WAIT_OVER}, NULL, &act,
                           NULL));
    f.context.sent_s = sent_s;
    return filing_apply_event(db, &f, (struct filing_event){.kind = FILING_DEFECTS}, &papers, &act,
                              NULL);
}

static enum gz_err hold_back_unsent_filing(struct db *db, int64_t suit_id)
{
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    int64_t                                      newest = 0;
    TRY(suit_filings_load_without_statuses(db, suit_id, &filings));
    POOL_EACH(f, filings)
        if (filing_is_suit_or_supplement(&f->row)) newest = f->row.id;
    return stop_filing_from_being_sent(db, newest, FILING_NOT_SENT);
}

enum gz_err filing_send_back_unsent(struct db *db, int64_t filing_id, const char *reason)
{
    DB_BEGIN(db);
    TRY(stop_filing_from_being_sent(db, filing_id, reason));
    return db_commit(db);
}

/* --- raising and ending the staff task about changed records ---------------------------------- */

/* Reads from an audit entry the sequence number of the last changed loan record that staff were
 * told about. Unlike the staff task, the audit entry is permanent. Its detail text is the suit's
 * reference and that number: "S20261221-0001 17". */
static enum gz_err read_last_reported_record_no_from_audit(void               *ctx, int64_t,
                                                           const struct audit *a)
{
    uint64_t    *until = ctx, seq;
    const size_t blank = bytes_find(a->detail, ' ');
    /* What staff were told before a hand-in concerned another version, or a mistaken entry. */
    if (bytes_eq(a->action, BYTES_LIT(HAND_IN_AUDIT_ACTION))) *until = 0;
    if (bytes_eq(a->action, BYTES_LIT(REPORTED_ACTION)) && blank < a->detail.n &&
        text_to_u64(bytes_slice(a->detail, blank + 1, a->detail.n), UINT64_MAX, &seq) == GZ_OK)
        *until = seq;
    return GZ_OK;
}

static enum gz_err find_last_record_seq_reported_to_staff(struct db *db, const struct suit *s,
                                                          uint64_t *out)
{
    struct matter m;
    TRY(matter_get_id(db, s->matter_id, &m));
    return audit_list_matter(db, bytes_str(m.handle), read_last_reported_record_no_from_audit, out);
}

static enum gz_err audit_loan_change_action(struct db *db, const struct filing *f, const char *who,
                                            const char *action, const char *description)
{
    struct matter m;
    char          detail[FILING_REFERENCE_MAX + DECISION_MAX + 2];
    TRY(matter_get_id(db, f->matter_id, &m));
    (void)snprintf(detail, sizeof detail, "%s %s", f->reference, description);
    const struct audit a = {.at_ms = time_to_ms(clock_now()),
                            .action = bytes_str(action),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(who),
                            .detail = bytes_str(detail)};
    return audit_add(db, &a);
}

static enum gz_err audit_loan_changes_reported_to_staff(struct db *db, const struct filing *f,
                                                        uint64_t seq)
{
    char until[TEXT_U64_SIZE];
    (void)snprintf(until, sizeof until, "%llu", (unsigned long long)seq);
    return audit_loan_change_action(db, f, "guzheng", REPORTED_ACTION, until);
}

/* Ends the staff task to tell the court about changed loan records. If newer records have cancelled
 * the change, all records so far are marked as handled, so that no new task is raised for them. */
static enum gz_err end_loan_change_task(struct db *db, const struct filing *f,
                                        const struct suit_changes *changes)
{
    TRY(changed_loan_task_close(db, f->id));
    return changes->rows != NULL || changes->seq == 0
               ? GZ_OK
               : audit_loan_changes_reported_to_staff(db, f, changes->seq);
}

/* Raises or updates the staff's task about changed records. Further changes never postpone the
 * task's deadline, and they cancel any reason given for proceeding unchanged. */
static enum gz_err raise_loan_change_task(struct db                                 *db,
                                          const struct filing_with_loan_change_task *c,
                                          uint64_t from, const struct suit_changes *changes)
{
    struct changed_loan_task t = c->task;
    const struct time        now = clock_now();
    const struct date due = deadline_to_act_on_outdated_suit(changes->reasons, date_in_beijing(now),
                                                             c->at_court.hearing_on);
    if (t.from_seq == from && t.until_seq >= changes->seq) return GZ_OK;
    if (t.from_seq != from || date_to_days(due) < date_to_days(t.due)) t.due = due;
    if (c->is_amended) t.amendment_id = 0;
    t.from_seq = from;
    t.until_seq = changes->seq;
    t.change_reason_bits = changes->reasons;
    t.raised_ms = time_to_ms(now);
    t.reason_by = 0;
    t.reason_to_proceed_unchanged[0] = 0;
    log_line(LOG_WARNING, "filing", "a person is needed reference=%s task=%s",
             c->filing->row.reference, filing_staff_task_name(FILING_TASK_CHANGED));
    TRY(changed_loan_task_store(db, &t));
    return audit_loan_changes_reported_to_staff(db, &c->filing->row, t.until_seq);
}

/* Lowers *seq to what the court is sure to know while its version is unknown. That may be the
 * oldest one that is kept, or a lost one, which cannot be younger than the entry. */
static enum gz_err lower_to_oldest_possible_version(struct loaded_suit *s, uint64_t *seq)
{
    DEFER(suit_versions_fini) struct suit_versions kept = {0};
    DEFER(record_fini) struct record               entry = {0};
    struct hand_in_row                             last;
    uint64_t                                       drafted_seq;
    TRY(hand_in_row_get_newest(s->db, s->row->id, &last));
    TRY(record_get(s->db, bytes_str(last.record), &entry));
    if (entry.seq < *seq) *seq = entry.seq;
    TRY(suit_version_list(s->db, s->row, &kept));
    if (kept.n == 0) return GZ_OK;
    DEFER(loaded_suit_fini) struct loaded_suit oldest =
        loaded_suit_init(s->bank, s->db, &kept.all[0].suit);
    TRY(loaded_suit_get_last_record_seq(&oldest, &drafted_seq));
    if (drafted_seq < *seq) *seq = drafted_seq;
    return GZ_OK;
}

/* Finds the sequence number of the loan's last record that the court knows of or that staff have
 * dealt with. Later records are new changes. */
static enum gz_err find_last_record_known_to_court_or_staff(
    struct loaded_suit *s, const struct filing_with_loan_change_task *c, uint64_t *from)
{
    struct newest_loan_record newest;
    uint64_t                  reported_seq = 0;
    *from = c->is_amended && c->task.amended_seq > c->task.from_seq ? c->task.amended_seq
                                                                    : c->task.from_seq;
    if (*from != 0) return GZ_OK;
    TRY(loaded_suit_get_last_record_seq(s, from));
    if (hand_in_version_is_unknown(&c->filing->row)) TRY(lower_to_oldest_possible_version(s, from));
    TRY(newest_record_that_can_affect_suit(s->db, s->row->matter_id, *from, &newest));
    if (newest.seq != 0) TRY(find_last_record_seq_reported_to_staff(s->db, s->row, &reported_seq));
    if (reported_seq > *from) *from = reported_seq;
    return GZ_OK;
}

/* A corrected rule raises a task without any new record. Its end then shows in no sequence number
 * after the draft's, so the amendment or the audit log must tell. */
static enum gz_err find_whether_draft_was_dealt_with(struct loaded_suit                        *s,
                                                     const struct filing_with_loan_change_task *c,
                                                     uint64_t seen, bool *out)
{
    uint64_t reported_seq = 0;
    if (c->task.from_seq == 0)
        TRY(find_last_record_seq_reported_to_staff(s->db, s->row, &reported_seq));
    *out = reported_seq == seen || (c->is_amended && c->task.amended_seq == seen);
    return GZ_OK;
}

/* Returns true if the court must be told of the changes. Payments after the hearing need no report,
 * because they count in the enforcement. */
static bool must_notify_court(const struct filing_with_loan_change_task *c,
                              const struct suit_changes                 *changes)
{
    const struct date hearing = c->at_court.hearing_on;
    return changes->rows != NULL && is_filing_submitted_or_pending(c) &&
           (changes->reasons != CHANGE_PAID || hearing.year == 0 ||
            date_to_days(changes->first_paid_on) <= date_to_days(hearing));
}

enum gz_err loaded_suit_check_loan_changes(const struct litigation_context *l,
                                           struct loaded_suit *s, const struct suit_changes *found)
{
    struct filing_with_loan_change_task          c = {0};
    DEFER(suit_changes_fini) struct suit_changes own = {0};
    DEFER(suit_fini) struct suit                 now = {0};
    uint64_t                                     from = 0, seen = 0;
    const struct suit_changes                   *changes = &own;
    if (s->row->state == SUIT_ENTERED) return GZ_OK;
    TRY(suit_at_court_read(l, s, &c.at_court));
    TRY(load_filing_and_loan_changed_task(s, &c));
    const struct changed_loan_task before = c.task;
    if (s->row->state != SUIT_DROPPED && is_filing_submitted_or_pending(&c)) {
        TRY(find_last_record_known_to_court_or_staff(s, &c, &from));
        TRY(loaded_suit_get_last_record_seq(s, &seen));
        if (found != NULL && !found->is_corrected && from == seen && found->seq >= before.until_seq)
            changes = found;
        else TRY(suit_changes_find_since_record(l, s, from, &own));
    }
    bool was_dealt_with = false;
    if (changes->rows != NULL && from == seen && !filing_is_unsent(&c.filing->row))
        TRY(find_whether_draft_was_dealt_with(s, &c, seen, &was_dealt_with));
    if (was_dealt_with) {
        suit_changes_fini(&own);
        TRY(suit_changes_find_since_told(l, s, from, &own));
        changes = &own;
    }
    if (changes->rows == NULL && before.from_seq == 0) return GZ_OK;
    DB_BEGIN(l->db);
    TRY(suit_get_by_id(l->db, s->row->id, &now));
    if (!hash_eq(now.content_hash, s->row->content_hash))
        return GZ_OK; /* the suit was redrafted meanwhile; the new draft gets its own check */
    if (changes->rows != NULL) TRY(hold_back_unsent_filing(l->db, now.id));
    loaded_suit_clear_cached_filings(s);
    TRY(load_filing_and_loan_changed_task(s, &c));
    /* The result is stale if, while this thread read the loan, another thread ended the staff task
     * or updated it with later changes. */
    const bool is_late = (before.from_seq != 0 && c.task.from_seq == 0) ||
                         (c.task.until_seq != before.until_seq && c.task.until_seq > changes->seq);
    if (!is_late && must_notify_court(&c, changes))
        TRY(raise_loan_change_task(l->db, &c, from, changes));
    else if (!is_late) TRY(end_loan_change_task(l->db, &c.filing->row, changes));
    return db_commit(l->db);
}

enum gz_err suit_check_loan_changes(const struct litigation_context *l, const struct suit *s)
{
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, s);
    return loaded_suit_check_loan_changes(l, &loaded, NULL);
}

enum gz_err suit_get_loan_change_task(struct db *db, const struct suit *s,
                                      struct changed_loan_task *out)
{
    DEFER(filing_fini) struct filing f = {0};
    const enum gz_err                e = filing_get(db, bytes_str(s->reference), &f);
    *out = (struct changed_loan_task){0};
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return changed_loan_task_get(db, f.id, out);
}

enum gz_err suit_list_loan_changes_since_filing(const struct litigation_context *l,
                                                struct loaded_suit *s, struct suit_changes *out)
{
    struct changed_loan_task   t;
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings_of_kinds(s, 0, &filings));
    if (hand_in_version_is_unknown(&filings->first_instance->row)) return GZ_OK;
    TRY(suit_get_loan_change_task(l->db, s->row, &t));
    return t.from_seq == 0 ? GZ_OK : suit_changes_find_since_record(l, s, t.from_seq, out);
}

/* --- resolving the staff task about changed records ------------------------------------------- */

static bool amendment_covers_changes(const struct changed_loan_task     *t,
                                     struct changes_covered_by_amendment covered)
{
    const bool is_newer = covered.seq > t->from_seq || covered.seq >= t->until_seq;
    return t->from_seq != 0 && is_newer && (t->change_reason_bits & ~covered.reasons) == 0;
}

enum gz_err attach_amendment_to_loan_change_task(struct db *db, int64_t main_filing_id,
                                                 int64_t                             amendment_id,
                                                 struct changes_covered_by_amendment covered)
{
    struct changed_loan_task t;
    TRY(changed_loan_task_get(db, main_filing_id, &t));
    if (!amendment_covers_changes(&t, covered)) return GZ_OK;
    t.amendment_id = amendment_id;
    t.amended_seq = covered.seq < t.until_seq ? covered.seq : t.until_seq;
    return changed_loan_task_store(db, &t);
}

enum gz_err suit_mark_loan_changes_reported(struct db *db, const struct suit *s,
                                            struct changes_covered_by_amendment covered)
{
    struct changed_loan_task t;
    TRY(suit_get_loan_change_task(db, s, &t));
    if (!amendment_covers_changes(&t, covered)) return GZ_OK;
    if (covered.seq >= t.until_seq) return changed_loan_task_close(db, t.filing_id);
    t.from_seq = covered.seq;
    return changed_loan_task_store(db, &t);
}

static enum gz_err store_reason_for_ignoring_loan_changes(struct db *db, const struct account *by,
                                                          const struct filing      *f,
                                                          struct changed_loan_task *t,
                                                          struct bytes reason, struct buf *why)
{
    if (form_trim_whitespace(reason).n == 0 || reason.n > DECISION_MAX)
        return refuse(why, GZ_MALFORMED,
                      "按原内容继续须写明理由（最多133个汉字），再由另一位复核人确认；"
                      "或向法院申请变更、撤诉");
    t->reason_by = by->id;
    (void)snprintf(t->reason_to_proceed_unchanged, sizeof t->reason_to_proceed_unchanged, "%.*s",
                   (int)reason.n, (const char *)reason.p);
    TRY(changed_loan_task_store(db, t));
    return audit_loan_change_action(db, f, by->name, "suit_change_reasoned",
                                    t->reason_to_proceed_unchanged);
}

static enum gz_err confirm_reason_for_ignoring_loan_changes(struct db *db, const struct account *by,
                                                            const struct filing            *f,
                                                            const struct changed_loan_task *t,
                                                            struct bytes reason, struct buf *why)
{
    if (reason.n > 0 && !bytes_eq(reason, bytes_str(t->reason_to_proceed_unchanged)))
        return refuse(why, GZ_CONFLICT, "待确认的理由已变更：请先查看当前理由");
    TRY(changed_loan_task_close(db, f->id));
    return audit_loan_change_action(db, f, by->name, "suit_change_confirmed",
                                    t->reason_to_proceed_unchanged);
}

enum gz_err suit_proceed_despite_loan_changes(struct db *db, const struct account *by,
                                              struct bytes reference, struct bytes reason,
                                              struct buf *why)
{
    DEFER(filing_fini) struct filing f = {0};
    struct changed_loan_task         t;
    DB_BEGIN(db);
    TRY(filing_get(db, reference, &f));
    TRY(changed_loan_task_get(db, f.id, &t));
    if (t.from_seq == 0) return GZ_MISSING;
    TRY(changed_loan_task_user_may_approve_reason(&t, by)
            ? confirm_reason_for_ignoring_loan_changes(db, by, &f, &t, reason, why)
            : store_reason_for_ignoring_loan_changes(db, by, &f, &t, reason, why));
    return db_commit(db);
}
