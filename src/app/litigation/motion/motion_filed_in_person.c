#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/filing/task_to_answer_defendant_documents.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/motion/motion_state_transition.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_path.h"
#include "host/json_ref.h"

/* For each kind of motion that has a deadline: the event (manual_event_forms.h) that is recorded to
 * mark the deadline as met. */
static const char *const ending_events[MOTION_KINDS] = {[MOTION_APPEAL] = "appealed",
                                                        [MOTION_ENFORCEMENT] = "enforcement"};

static enum gz_err check_court_receipt_date(const struct motion_action_context *w, struct bytes day)
{
    const struct date drafted = date_in_beijing((struct time){w->motion.row.drafted_ms / 1000, 0});
    struct date       on;
    if (date_decode(day, &on) != GZ_OK)
        return refuse(w->why, GZ_MALFORMED, "“法院收件日”日期格式有误：请按收件凭证填写");
    if (date_to_days(on) > date_to_days(date_in_beijing(clock_now())))
        return refuse(w->why, GZ_MALFORMED, "“法院收件日”晚于今日：请在提交后登记");
    if (date_to_days(on) < date_to_days(drafted))
        return refuse(w->why, GZ_MALFORMED, "“法院收件日”早于本申请的起草日：请核对");
    return GZ_OK;
}

static enum gz_err enter_filing_of_motion_as_loan_event(const struct motion_action_context *w,
                                                        struct deadline_action_request     *x,
                                                        struct bytes                        day)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    DEFER(json_unref) json_t                        *submitted = json_pack(
        "{s:s, s:s%, s:s, s:s*}", "event", ending_events[w->motion.kind], "on", day.p, day.n,
        "suit", w->suit->reference, "party", w->motion.kind == MOTION_APPEAL ? ENTERED_BANK : NULL);
    if (submitted == NULL) return GZ_MEMORY;
    TRY(loan_deadlines_read(w->l, x->context.permit, w->suit->matter_id,
                            date_in_beijing(x->context.now), &loan));
    x->deadlines = &loan;
    x->input = submitted;
    const enum gz_err e = enter_manual_loan_event(x);
    x->deadlines = NULL;
    x->input = NULL;
    return e;
}

/* Stores the court's receipt for a motion as an evidence record (kind case.exhibit). Used only for
 * motions without a filing deadline. The receipt appears in no evidence list. */
static enum gz_err record_court_receipt_as_exhibit(const struct motion_action_context *w,
                                                   struct deadline_action_request     *x,
                                                   struct bytes                        day)
{
    DEFER(json_unref) json_t *fields =
        json_pack("{s:s, s:s, s:o, s:s%}", "claim_no", w->suit->reference, "records_n", "0",
                  "title", json_sprintf("%s的收件凭证", motion_kind_title(w->motion.kind)),
                  "occurred_at", day.p, day.n);
    const struct manual_loan_record a = {.loan_id = w->suit->matter_id,
                                         .kind = "case.exhibit",
                                         .fields = fields,
                                         .files = {x->scan}};
    return fields == NULL ? GZ_MEMORY
                          : enter_loan_record_by_hand(&x->context, &a, x->record, w->why);
}

/* Records the court's receipt for a motion that was filed in person. For an appeal or an
 * application for enforcement, also records the event that marks its deadline as met, unless that
 * event was already entered. */
static enum gz_err record_receipt_of_in_person_filing(const struct motion_action_context *w,
                                                      struct deadline_action_request     *x,
                                                      struct bytes                        day)
{
    if (ending_events[w->motion.kind] == NULL) return record_court_receipt_as_exhibit(w, x, day);
    const enum gz_err e = enter_filing_of_motion_as_loan_event(w, x, day);
    if (e != GZ_CONFLICT) return e;
    w->why->n = 0;
    return record_court_receipt_as_exhibit(w, x, day);
}

/* Stores that the motion was filed in person, and cancels any online filing of it. An online filing
 * that is already in transit is not an error, because the court already has the document. */
static enum gz_err store_in_person_filing(struct motion_action_context       *w,
                                          const struct motion_transition     *transition,
                                          struct changes_covered_by_amendment covered)
{
    bool is_free;
    TRY(motion_transition_prepare(w, transition));
    DB_BEGIN(w->l->db);
    TRY(motion_abandon_filing(w, &is_free));
    w->why->n = 0;
    TRY(motion_transition_store(w, transition));
    TRY(plaintiff_response_task_drop_answered(w->l->db, bytes_str(w->suit->reference),
                                              json_path_get(w->motion.text, "line/responses")));
    if (covered.reasons != 0) TRY(suit_mark_loan_changes_reported(w->l->db, w->suit, covered));
    return db_commit(w->l->db);
}

static enum gz_err find_loan_changes_reported_by_motion(const struct motion_action_context  *w,
                                                        struct changes_covered_by_amendment *out)
{
    const struct motion *m = &w->motion;
    if (m->kind != MOTION_AMENDMENT && m->kind != MOTION_WITHDRAWAL) return GZ_OK;
    *out = m->kind == MOTION_WITHDRAWAL ? ALL_CHANGES : loan_changes_reported_by_amendment(m);
    return suit_check_loan_changes(w->l, w->suit);
}

/* The court already has the document, so the submission is noted even if the motion has become
 * outdated. */
enum gz_err motion_mark_filed_in_person(struct motion_action_context    *w,
                                        const struct permission_request *permit, struct bytes day,
                                        struct bytes receipt_scan)
{
    struct changes_covered_by_amendment                                covered = {0};
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = {w->l->bank, w->l->db, w->by, permit, clock_now()},
        .scan = receipt_scan,
        .why = w->why};
    TRY(motion_check_state_allows_action(w, MOTION_ACTION_FILE_IN_PERSON));
    TRY(check_court_receipt_date(w, day));
    if (receipt_scan.n == 0)
        return refuse(w->why, GZ_MALFORMED, "“收件凭证”未上传：请上传其扫描件");
    TRY(find_loan_changes_reported_by_motion(w, &covered));
    TRY(record_receipt_of_in_person_filing(w, &x, day));
    DEFER(json_unref) json_t *more =
        json_pack("{s:s%, s:s}", "on", day.p, day.n, "record", x.record);
    const struct motion_transition transition = {"at_counter", MOTION_COUNTER,
                                                 .extra_fields = more};
    if (more == NULL) return GZ_MEMORY;
    return store_in_person_filing(w, &transition, covered);
}
