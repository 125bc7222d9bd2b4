#include "app/court/desk/hearing_attendance_entry.h"

#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/docket_entry_form.h"
#include "app/court/docket_duplicate_detection.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/loan_event.h"
#include "store/court/status_webhook_queue.h"
#include "app/court/desk/service_entry.h"

/* --- validating and entering one party's attendance at a hearing ------------------------------ */

static enum gz_err check_hearing_day(const struct docket *d, struct date day, struct buf *why)
{
    const struct docket_entry *last = docket_find_last_dated_hearing(d);
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARING &&
            days_since_1970_or_zero(e->occurs_on) == days_since_1970_or_zero(day))
            return GZ_OK;
    return refusef(why, GZ_MALFORMED, "“日期”须为开庭日%s",
                   last == NULL ? "" : date_in_chinese(last->occurs_on).text);
}

static bool is_attendance_already_entered(const struct docket *d, const struct docket_entry *e)
{
    const struct docket_entry *known = hearing_find_attendance_entry(d, e->occurs_on, e->party);
    return known != NULL && known->result == e->result &&
           (e->result == RESULT_PRESENT || (days_since_1970_or_zero(known->received_on) ==
                                                days_since_1970_or_zero(e->received_on) &&
                                            strcmp(known->service_method, e->service_method) == 0));
}

enum gz_err hearing_attendance_validate_and_fill(const struct court_case_progress *c,
                                                 struct docket_entry_draft *entry, json_t *fields,
                                                 struct buf *why)
{
    if (docket_code_from_name(entry->code) != DOCKET_HEARD) return GZ_OK;
    TRY(service_entry_complete_typed(&c->docket, entry, fields, why));
    DEFER(json_unref) json_t *stored = docket_entry_json(entry);
    const struct docket_entry e = docket_entry_decode(stored);
    if (stored == NULL) return GZ_MEMORY;
    TRY(check_hearing_day(&c->docket, e.occurs_on, why));
    if (e.result == RESULT_PRESENT) {
        (void)json_object_del(fields, "came_on");
        (void)json_object_del(fields, "way");
        (void)json_object_del(fields, "published_on");
    } else if (e.received_on.year == 0 || e.service_method[0] == 0) {
        return refuse(why, GZ_MALFORMED,
                      "未到庭的，须填写“传票送达日期”和“送达方式”，公告传唤的填“公告刊登日期”");
    }
    if (is_attendance_already_entered(&c->docket, &e))
        return refuse(why, GZ_CONFLICT, "该出庭情况已登记");
    return GZ_OK;
}

/* --- entering hearing attendance for several cases at once ------------------------------------ */

struct multi_case_attendance_entry_context {
    const struct court_staff_context *desk;
    struct buf                       *why;
    enum gz_err                       refusal; /* the first validation error; GZ_OK: none so far */
};

/* Collects a validation error and returns GZ_OK, so that the errors of all cases are reported
 * together. Any other error is returned and aborts the request. */
static enum gz_err collect_attendance_error(struct multi_case_attendance_entry_context *t,
                                            enum gz_err e, const char *about, const char *party,
                                            const struct buf *why)
{
    if (e != GZ_MISSING && e != GZ_CONFLICT && e != GZ_MALFORMED && e != GZ_DENIED) return e;
    TRY(buf_add_all(t->why, t->refusal == GZ_OK ? "" : "；", about, party[0] != 0 ? " " : "", party,
                    "："));
    if (t->refusal == GZ_OK) t->refusal = e;
    return buf_add(t->why, buf_bytes(why));
}

/* Validates one party's row of the attendance form. Sets *fields to the docket entry's fields, as
 * a new reference. */
static enum gz_err parse_party_attendance(const struct decoded_suit *c, const json_t *case_input,
                                          json_t *row, json_t **fields, struct buf *why)
{
    const struct docket_form_case_context entered = {&c->status.progress,
                                                     c->filing.participants_json, c->today};
    DEFER(json_unref) json_t *input = json_is_object(row) ? json_copy(row) : json_object();
    TRY(json_put(input, "on", json_string(json_member_str(case_input, "hearing_on"))));
    TRY(docket_form_parse_input(docket_form_for_code("heard"), &entered, input, fields, why));
    return json_put(*fields, DOCKET_ENTERED, json_true());
}

/* `seen` lists the positions of the parties already entered for this case, to reject a party who is
 * named twice. */
static enum gz_err enter_party_attendance(const struct decoded_suit *c, struct filing_row *suit,
                                          json_t *fields, json_t *seen, struct buf *why)
{
    json_t                   *place = json_object_get(fields, "party");
    struct docket_entry_draft entry = {
        .by = account_role_allows(&c->desk->user, ACT_DESK_RULE) ? BY_JUDGE : BY_CLERK,
        .code = docket_code_name(DOCKET_HEARD),
        .at = c->desk->now,
        .extra_fields = fields};
    if (json_array_contains(seen, place))
        return refuse(why, GZ_MALFORMED, "重复填写，请只保留一行");
    TRY(json_append(seen, json_incref(place)));
    const enum gz_err e =
        hearing_attendance_validate_and_fill(&c->status.progress, &entry, fields, why);
    if (e != GZ_OK) return e == GZ_CONFLICT ? GZ_OK : e;
    return filing_status_apply_change(suit, c->status.stored, &entry);
}

static enum gz_err load_case_for_attendance(const struct court_staff_context *d,
                                            const json_t *case_input, struct filing_row *suit,
                                            struct decoded_suit *c, struct buf *why)
{
    DEFER(buf_fini) struct buf name = {0};
    TRY(buf_add_all(&name, json_member_str(case_input, "organisation"), "/",
                    json_member_str(case_input, "reference")));
    TRY(staff_find_accessible_filing(d, buf_bytes(&name), suit, why));
    if (suit->parent_filing_id != 0)
        return refuse(why, GZ_CONFLICT, "该申请属于另一案件：请在原案中办理");
    TRY(decoded_suit_init(c, d, suit));
    const char *obstacle =
        docket_form_blocking_reason(docket_form_for_code("heard"), &c->status.progress);
    if (obstacle != NULL) return refuse(why, GZ_CONFLICT, obstacle);
    const size_t rows_n = json_array_size(json_object_get(case_input, "parties"));
    if (rows_n == 0 || rows_n > c->filing.parties.n)
        return refuse(why, GZ_MALFORMED, "请为每位当事人填写一行出庭情况");
    return json_member_date(case_input, "hearing_on").year != 0
               ? GZ_OK
               : refuse(why, GZ_MALFORMED, "请填写开庭日期，格式如 2027-03-05");
}

static enum gz_err enter_case_attendance(struct multi_case_attendance_entry_context *t,
                                         const json_t                               *case_input)
{
    const struct court_staff_context            *d = t->desk;
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DEFER(buf_fini) struct buf                   why = {0};
    DEFER(json_unref) json_t                    *seen = json_array();
    enum gz_err e = load_case_for_attendance(d, case_input, &suit, &c, &why);
    if (e != GZ_OK)
        return collect_attendance_error(t, e, json_member_str(case_input, "reference"), "", &why);
    const uint64_t version = suit.version;
    JSON_EACH(row, json_object_get(case_input, "parties")) {
        DEFER(json_unref) json_t *members = NULL;
        why.n = 0;
        e = parse_party_attendance(&c, case_input, row, &members, &why);
        if (e == GZ_OK) e = enter_party_attendance(&c, &suit, members, seen, &why);
        if (e != GZ_OK)
            TRY(collect_attendance_error(t, e, c.status.case_number,
                                         decoded_suit_party_name(&c, json_member_int(row, "party")),
                                         &why));
    }
    if (suit.version == version) return GZ_OK;
    TRY(filing_row_update(d->db, &suit));
    TRY(staff_action_write_to_audit_log(d, &suit, docket_code_name(DOCKET_HEARD),
                                        (struct bytes){0}));
    return status_webhook_enqueue_for_filing(d->db, &suit, d->now);
}

enum gz_err hearing_attendance_enter_for_cases(const struct court_staff_context *d,
                                               const json_t *cases, struct buf *why)
{
    struct multi_case_attendance_entry_context t = {d, why, GZ_OK};
    if (json_array_size(cases) == 0 || json_array_size(cases) > ATTENDANCE_CASES_MAX)
        return refusef(why, GZ_MALFORMED, "请选择要登记的案件，一次至多 %d 件",
                       ATTENDANCE_CASES_MAX);
    DB_BEGIN(d->db);
    JSON_EACH(of_case, cases) TRY(enter_case_attendance(&t, of_case));
    return t.refusal != GZ_OK ? t.refusal : db_commit(d->db);
}
