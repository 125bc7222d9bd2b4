#include "app/litigation/filing/apply_website_robot_report.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/website_motion_status.h"
#include "base/case_number.h"
#include "base/date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/court_filing_state.h"
#include "robot/duplicate_submission_report.h"
#include "store/litigation/filing_todo.h"

enum { FIRST_POLL_MS = 10 * 60 * 1000 };

/* --- cancelling robots' tasks ----------------------------------------------------------------- */

/* Cancels a robot's task for good. The task gets an end time, so that its documents are eventually
 * deleted. */
static enum gz_err cancel_robot_task_permanently(struct db *db, struct robot_task *t,
                                                 struct time now)
{
    t->state = ROBOT_VOID;
    if (t->ended_ms == 0) t->ended_ms = time_to_ms(now);
    return robot_task_update(db, t);
}

enum gz_err website_robot_task_discard(struct db *db, int64_t filing_id, struct time now)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    struct website_filing_row                s;
    enum gz_err                              e = website_filing_get(db, filing_id, &s);
    if (e == GZ_OK) e = robot_task_get(db, s.task_id, &t);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return t.state == ROBOT_DONE ? GZ_OK : cancel_robot_task_permanently(db, &t, now);
}

enum gz_err website_robot_task_cancel_if_waiting(struct db *db, struct filing *f, struct time now)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    struct website_filing_row                s;
    enum filing_action_kind                  act;
    enum gz_err                              e = website_filing_get(db, f->id, &s);
    if (e == GZ_OK) e = robot_task_get(db, s.task_id, &t);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (t.state != ROBOT_WAITING || t.begun_ms != 0 || s.receipt_number[0] != 0) return GZ_OK;
    TRY(cancel_robot_task_permanently(db, &t, now));
    TRY(filing_apply_event(db, f, (struct filing_event){.kind = FILING_REFUSED}, NULL, &act, NULL));
    f->due_s = 0; /* Clear the due time, so that the filing is not sent through the courts' API. */
    return filing_update(db, f);
}

/* --- converting the text on a court's website to a filing status ------------------------------ */

/* Maps each review state that a court's website shows to the filing state that the courts' API
 * would report. */
static const struct {
    /* The review state as the website words it, the corresponding state of the filing, and the code
     * of the docket entry to add (NULL for none). */
    const char *word, *state, *code;
} review_states[] = {
    {"提交中", "received", NULL},         {"待审核", "received", NULL},
    {"审核通过", "received", "approved"}, {"待补正", "supplement_due", "supplement_due"},
    {"已立案", "accepted", "accepted"},   {"审核不通过", "returned", "returned"},
    {"不予立案", "refused", "refused"},
};

bool find_date_in_clerk_remark(const char *text, char out[DATE_TEXT_SIZE])
{
    for (const char *year = strstr(text, "年"); year != NULL; year = strstr(year + 1, "年")) {
        struct date d = {0};
        const char *c = year;
        for (int unit = 1; unit <= 10000 && c > text && c[-1] >= '0' && c[-1] <= '9'; unit *= 10)
            d.year += unit * (*--c - '0');
        c = year + strlen("年");
        for (; d.month < 100 && *c >= '0' && *c <= '9'; c++) d.month = 10 * d.month + (*c - '0');
        if (strncmp(c, "月", strlen("月")) == 0) c += strlen("月");
        for (; d.day < 100 && *c >= '0' && *c <= '9'; c++) d.day = 10 * d.day + (*c - '0');
        if (d.year < 1990 || d.year > 2099 || !date_is_real(d)) continue;
        (void)date_encode(d, out);
        return true;
    }
    return false;
}

/* Stores in the status that the court requests a supplement. The reason is the clerk's remark,
 * verbatim, and the deadline is the first date in that remark, if any. */
static enum gz_err set_supplement_request_in_status(json_t *status, const char *clerk_remark)
{
    char    day[DATE_TEXT_SIZE];
    json_t *asked = json_pack("{s:[{s:s, s:s, s:s}]}", "reasons", "code", "site", "pointer", "",
                              "detail", clerk_remark);
    if (asked == NULL) return GZ_MEMORY;
    if (find_date_in_clerk_remark(clerk_remark, day))
        json_object_set_new(asked, "due_by", json_string(day));
    return json_put(status, "supplement", asked);
}

static enum gz_err copy_court_fee_to_status(json_t *status, const json_t *progress)
{
    static const char *const members[][2] = {
        {"amount", "案件受理费"}, {"payment_code", "缴费码"}, {"due_by", "缴费截止日"}};
    if (json_member_str(progress, "案件受理费")[0] == 0) return GZ_OK;
    json_t *fee = json_object_get(status, "fee");
    if (fee == NULL) json_object_set_new(status, "fee", fee = json_object());
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        json_t *text = json_object_get(progress, members[i][1]);
        if (json_string_length(text) > 0) json_object_set(fee, members[i][0], text);
    }
    return GZ_OK;
}

/* Returns the court clerk's newest remark on a filing, which the court's website lists first. */
static const char *newest_clerk_remark(const json_t *result)
{
    return json_member_str(json_array_get(json_object_get(result, "经过"), 0), "审核意见");
}

/* Returns the last docket entry about the suit itself, skipping later entries about its motions. */
static const json_t *last_docket_entry_about_suit(const json_t *status)
{
    const json_t *last = NULL;
    JSON_EACH(entry, json_object_get(status, "docket"))
        if (json_member_is(entry, "by", "clerk") || json_member_is(entry, "by", "platform"))
            last = entry;
    return last;
}

/* Updates a filing's status from the progress page of the court's website, and sets *has_changed if
 * it changed. GZ_MISSING: the review state that the website shows is not recognised. */
static enum gz_err update_status_from_website(json_t *status, const json_t *result, struct time now,
                                              bool *has_changed)
{
    const json_t *progress = json_object_get(result, "进度");
    const char *word = json_member_str(progress, "审核状态"), *remark = newest_clerk_remark(result);
    size_t      i = 0;
    while (i < COUNT_OF(review_states) && strcmp(review_states[i].word, word) != 0) i++;
    if (i == COUNT_OF(review_states)) return GZ_MISSING;
    DEFER(json_unref) json_t *before = json_deep_copy(status);
    /* Record in the docket that the court has received the supplement. Otherwise a second request
     * for a supplement with the same text would be mistaken for the first. */
    if (strcmp(json_member_str(status, "state"), "supplement_due") == 0 &&
        strcmp(review_states[i].state, "received") == 0)
        TRY(website_status_add_docket_entry(status, "platform", "received", "", now));
    json_object_set_new(status, "state", json_string(review_states[i].state));
    json_object_del(status, "supplement");
    if (strcmp(review_states[i].state, "supplement_due") == 0)
        TRY(set_supplement_request_in_status(status, remark));
    const struct bytes number = case_number_find(json_member_bytes(progress, "案号"));
    if (number.n > 0) json_member_set(status, "case_number", number);
    TRY(copy_court_fee_to_status(status, progress));
    const json_t *last = last_docket_entry_about_suit(status);
    const bool is_in_docket = review_states[i].code == NULL ||
                              (strcmp(json_member_str(last, "code"), review_states[i].code) == 0 &&
                               strcmp(json_member_str(last, "text"), remark) == 0);
    if (!is_in_docket)
        TRY(website_status_add_docket_entry(status, "clerk", review_states[i].code, remark, now));
    *has_changed = !json_equal(before, status);
    return GZ_OK;
}

/* --- updating a filing with the outcome of the robot that submits it -------------------------- */

/* Stores the receipt numbers of duplicates of this filing that the robot saw on the website, so
 * that those receipts are never attributed to another suit. */
static enum gz_err store_duplicate_receipt_numbers(json_t *status, const json_t *duplicate_checks)
{
    json_t *site = json_object_get(status, "site"), *others;
    /* If the robot's script did not check the website's list of filings for duplicates, record that
     * fact. */
    if (json_array_size(duplicate_checks) == 0 &&
        json_object_set_new(site, "unseen", json_true()) != 0)
        return GZ_MEMORY;
    JSON_EACH(item, duplicate_checks) {
        others = json_object_get(item, "others");
        if (json_array_size(others) > 0 && json_object_set(site, "others", others) != 0)
            return GZ_MEMORY;
    }
    return GZ_OK;
}

/* Creates a task for staff, unless the robot has confirmed that the court's website lists this
 * filing exactly once. */
static enum gz_err flag_possible_duplicate_filing(struct db                              *db,
                                                  const struct website_robot_task_report *update,
                                                  const struct filing                    *f,
                                                  const json_t *duplicate_checks)
{
    DEFER(buf_fini) struct buf        why = {0};
    enum duplicate_submission_outcome is = FLOW_DUPLICATE_NONE;
    TRY(flow_report_duplicate_submissions(duplicate_checks, &is, &why));
    if (is == FLOW_DUPLICATE_NONE) return GZ_OK;
    DEFER(json_unref) json_t *detail =
        json_pack("[{s:s, s:s, s:s%}]", "code", "site", "pointer", "", "detail", why.p, why.n);
    char *text = detail == NULL ? NULL : json_dumps(detail, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const struct filing_todo todo = {.filing_id = f->id,
                                     .task = is == FLOW_DUPLICATE_FOUND ? FILING_TASK_DOUBLE
                                                                        : FILING_TASK_UNCHECKED,
                                     .raised_ms = time_to_ms(update->now),
                                     .detail = bytes_str(text)};
    const enum gz_err        e = filing_todo_put(db, &todo);
    free(text);
    return e;
}

static enum gz_err apply_website_receipt(struct db                              *db,
                                         const struct website_robot_task_report *update,
                                         struct filing *f, struct website_filing_row *s)
{
    const json_t *result = json_object_get(update->report, "result");
    const json_t *values = json_object_get(result, "values");
    const json_t *once = json_object_get(result, "once");
    const bool    is_followed = strcmp(f->kind, "supplement") != 0;
    /* The serial number that the website assigns to a motion. It is empty for any other filing. */
    const char   *serial = json_member_str(values, "申请流水号");
    char          number[SITE_NAME_MAX + 1], text[SITE_NAME_MAX + 32];
    /* Combine the motion's serial number with the suit's receipt number, because a website may
     * number motions per suit. */
    (void)snprintf(number, sizeof number, "%s%s%s", serial, serial[0] == 0 ? "" : "/",
                   json_member_str(values, "收件编号"));
    /* A supplement has the same receipt number as its suit. Only the suit's own filing stores that
     * number. */
    if (is_followed) memcpy(s->receipt_number, number, sizeof number);
    (void)snprintf(s->login, sizeof s->login, "%s", update->task->external_login);
    s->next_poll_ms = is_followed
                          ? time_to_ms(update->now) + (update->poll_interval_ms < FIRST_POLL_MS
                                                           ? update->poll_interval_ms
                                                           : FIRST_POLL_MS)
                          : 0;
    const enum gz_err e = website_filing_put(db, s);
    if (e == GZ_CONFLICT) { /* The court's website gave two suits the same receipt number. */
        enum filing_action_kind act;
        s->receipt_number[0] = 0;
        s->next_poll_ms = 0;
        TRY(filing_apply_event(db, f, (struct filing_event){.kind = FILING_CONTENT_CONFLICT}, NULL,
                               &act, NULL));
        f->due_s = 0;
        return filing_update(db, f);
    }
    TRY(e);
    DEFER(json_unref) json_t *status = website_filing_status_json(f, s, update->now);
    if (status == NULL) return GZ_CORRUPT;
    (void)snprintf(text, sizeof text, "收件编号 %s", number);
    json_member_set(json_object_get(status, "site"), "serial", bytes_str(serial));
    TRY(website_status_add_docket_entry(status, "platform", "received", text, update->now));
    f->context.sent_s = update->now.s;
    TRY(store_duplicate_receipt_numbers(status, once));
    TRY(website_filing_status_store(db, f, status));
    if (website_filing_is_motion(f)) TRY(website_motion_mark_received(db, f, update->now));
    return flag_possible_duplicate_filing(db, update, f, once);
}

/* The gate has refused the robot's last click. The task waits again as one that no robot has begun,
 * so that staff can still change or drop the filing. */
static enum gz_err requeue_held_task(struct db *db, struct website_filing_row *s)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    TRY(robot_task_get(db, s->task_id, &t));
    s->task_state = t.state = ROBOT_WAITING;
    t.tries = 0;
    t.begun_ms = t.ended_ms = 0;
    return robot_task_update(db, &t);
}

/* Handles a robot's task that stopped before the court's website showed a receipt. If the robot had
 * pressed "submit" and not checked the result, the filing's outcome is unknown; otherwise the
 * filing counts as rejected. */
static enum gz_err update_filing_after_robot_stopped(struct db                              *db,
                                                     const struct website_robot_task_report *update,
                                                     struct filing *f, struct website_filing_row *s)
{
    const json_t *begun = json_object_get(json_object_get(update->report, "saved"), "begun");
    const bool    may_be_there = json_object_size(begun) > 0;
    DEFER(json_unref) json_t *detail = json_pack("[{s:s, s:s, s:s}]", "code", "site", "pointer", "",
                                                 "detail", json_member_str(update->report, "why"));
    const struct filing_event_data p = {.detail = detail};
    enum filing_action_kind        act;
    const struct filing_event      e = {.kind = may_be_there ? FILING_LOST : FILING_DEFECTS};
    struct filing_todo             hold;
    TRY(filing_todo_get_hold(db, f->id, &hold));
    if (hold.task != FILING_TASK_NONE && !may_be_there && s->task_state == ROBOT_STOPPED)
        return requeue_held_task(db, s);
    TRY(filing_todo_remove_hold(db, f->id));
    if (!may_be_there) f->context.in_flight_until_s = 0;
    TRY(filing_apply_event(db, f, e, &p, &act, NULL));
    /* Schedule no status query, because this filing was not made through the API. A robot checks
     * the court's website once staff resume the stopped task. */
    f->due_s = 0;
    TRY(filing_update(db, f));
    const struct filing_todo todo = {
        .filing_id = f->id, .task = FILING_TASK_ROBOT, .raised_ms = time_to_ms(update->now)};
    return may_be_there ? filing_todo_put(db, &todo) : GZ_OK;
}

/* Handles a stopped robot task that a person has resumed. The filing, with unchanged documents,
 * counts as being in transit to the court again. */
static enum gz_err mark_filing_in_transit_on_robot_resume(struct db *db, struct filing *f)
{
    enum filing_action_kind act;
    if (f->context.state != FILING_HELD || f->context.in_flight_until_s != 0) return GZ_OK;
    TRY(filing_apply_event(db, f, (struct filing_event){.kind = FILING_AMEND}, NULL, &act, NULL));
    return filing_apply_event(db, f, (struct filing_event){.kind = FILING_WAIT_OVER}, NULL, &act,
                              NULL);
}

static bool is_suit_withdrawn(const json_t *status)
{
    enum court_filing_state state;
    return court_filing_state_from_name(json_member_str(status, "state"), &state) == GZ_OK &&
           (state == COURT_WITHDRAWN || state == COURT_DEEMED_WITHDRAWN);
}

static enum gz_err apply_website_poll_result(struct db                              *db,
                                             const struct website_robot_task_report *update,
                                             struct filing *f, struct website_filing_row *s)
{
    const json_t *values = json_object_get(json_object_get(update->report, "result"), "values");
    DEFER(json_unref) json_t *status = website_filing_status_json(f, s, update->now);
    bool                      is_new = false;
    if (status == NULL) return GZ_CORRUPT;
    /* Stop polling the court's website for a withdrawn suit, since the website does not show the
     * ruling on the withdrawal. */
    s->next_poll_ms =
        is_suit_withdrawn(status) ? 0 : time_to_ms(update->now) + update->poll_interval_ms;
    if (s->next_poll_ms == 0) return GZ_OK;
    /* If the robot's poll of the website failed, its task records why, and the poll is repeated
     * later. */
    if (update->task->state != ROBOT_DONE) return GZ_OK;
    const enum gz_err e = website_filing_is_motion(f)
                              ? website_motion_apply_court_ruling(
                                    db, f, s, json_object_get(values, "各件申请"), update->now)
                              : update_status_from_website(status, values, update->now, &is_new);
    if (e == GZ_MISSING) {
        const struct filing_todo todo = {.filing_id = f->id,
                                         .task = FILING_TASK_UNKNOWN_STATE,
                                         .raised_ms = time_to_ms(update->now)};
        return filing_todo_put(db, &todo);
    }
    TRY(e);
    const char *state = json_member_str(status, "state");
    const bool  is_numbered =
        json_object_get(status, "case_number") != NULL && json_object_get(status, "fee") != NULL;
    const bool is_over = strcmp(state, "refused") == 0 || strcmp(state, "returned") == 0 ||
                         (strcmp(state, "accepted") == 0 && is_numbered);
    if (is_over) s->next_poll_ms = 0;
    return is_new ? website_filing_status_store(db, f, status) : GZ_OK;
}

enum gz_err website_robot_report_apply(struct db                              *db,
                                       const struct website_robot_task_report *update,
                                       struct website_filing_row              *s)
{
    DEFER(filing_fini) struct filing f = {0};
    const enum robot_task_state      state = update->task->state;
    const bool is_over = state == ROBOT_DONE || state == ROBOT_STOPPED || state == ROBOT_CANCELLED;
    TRY(filing_get_by_id(db, s->filing_id, &f));
    s->task_state = state;
    if (s->receipt_number[0] != 0) {
        if (is_over) TRY(apply_website_poll_result(db, update, &f, s));
    } else if (state == ROBOT_DONE) TRY(apply_website_receipt(db, update, &f, s));
    else if (is_over) TRY(update_filing_after_robot_stopped(db, update, &f, s));
    else if (state != ROBOT_VOID) TRY(mark_filing_in_transit_on_robot_resume(db, &f));
    return website_filing_put(db, s);
}

/* Loads a website filing and its status. *status is NULL if the stored status is unreadable. */
static enum gz_err read_website_filing_and_status(struct db *db, int64_t filing_id, struct time now,
                                                  struct filing *f, struct website_filing_row *s,
                                                  json_t **status)
{
    TRY(website_filing_get(db, filing_id, s));
    TRY(filing_get_by_id(db, filing_id, f));
    *status = website_filing_status_json(f, s, now);
    return GZ_OK;
}

enum gz_err website_filing_mark_fee_paid(struct db *db, int64_t filing_id, struct time now)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(json_unref) json_t        *status = NULL;
    struct website_filing_row        s;
    TRY(read_website_filing_and_status(db, filing_id, now, &f, &s, &status));
    json_t *fee = json_object_get(status, "fee");
    if (fee == NULL) return GZ_MISSING;
    json_object_set(fee, "paid", json_object_get(fee, "amount"));
    TRY(website_status_add_docket_entry(status, "filer", "fee_paid", json_member_str(fee, "amount"),
                                        now));
    return website_filing_status_store(db, &f, status);
}

enum gz_err website_filing_mark_withdrawn(struct db *db, int64_t filing_id, const char *state,
                                          struct time now)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(json_unref) json_t        *status = NULL;
    struct website_filing_row        s;
    TRY(read_website_filing_and_status(db, filing_id, now, &f, &s, &status));
    if (status == NULL) return GZ_CORRUPT;
    if (f.context.state != FILING_FILED || strcmp(json_member_str(status, "state"), state) == 0)
        return GZ_MISSING;
    s.next_poll_ms = 0;
    TRY(website_filing_put(db, &s));
    json_object_set_new(status, "state", json_string(state));
    TRY(website_status_add_docket_entry(status, "filer", state, "", now));
    return website_filing_status_store(db, &f, status);
}
