#include "app/court/desk/case_next.h"

#include "app/court/desk/domicile_question.h"
#include "app/court/filing/registration.h"
#include "app/court/filing/suit_request.h"
#include "app/court/request_lateness.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/case/answer_extension.h"

struct next_rows {
    const struct open_case *c;
    json_t                 *list;
};

/* Takes next and on over; on may be NULL. Returns the row, borrowed. */
static json_t *add_row(const struct next_rows *r, const char *group, const char *whose,
                       json_t *next, json_t *on)
{
    json_t *row =
        json_pack("{s:s, s:s*, s:o, s:o*}", "group", group, "whose", whose, "next", next, "on", on);
    return json_array_append_new(r->list, row) == 0 ? row : NULL;
}

static bool is_over(const struct open_case *c, struct date last)
{
    return date_to_days(last) < date_to_days(c->today);
}

/* --- what waits for the court ----------------------------------------------------------------- */

/* LAW 最高人民法院关于人民法院办理财产保全案件若干问题的规定#4, LAW 民事诉讼法#174 */
static enum gz_err add_request(void *ctx, const struct filing_row *f)
{
    static const struct {
        const char *kind, *says;
        int         days;
    } kinds[] = {
        {"withdrawal", "原告申请撤诉", 0},       {"amendment", "原告申请变更诉讼请求", 0},
        {"preservation", "原告申请财产保全", 5}, {"appeal", "原告上诉", 5},
        {"enforcement", "原告申请执行", 0},      {"settlement", "原告申请按和解协议制作调解书", 0}};
    const struct next_rows *r = ctx;
    const struct date       came = date_in_beijing((struct time){f->received_ms / 1000, 0});
    for (size_t i = 0; i < COUNT_OF(kinds) && f->state == COURT_RECEIVED; i++) {
        if (strcmp(kinds[i].kind, f->kind) != 0) continue;
        DEFER(json_unref) json_t *late = request_lateness(&r->c->status.course, f, NULL);
        const bool                is_clerks = suit_request_is_registered(f) && late == NULL;
        const char *how = is_clerks ? "待登记" : late != NULL ? "期限存疑，待裁定" : "待裁定";
        (void)add_row(
            r, "decide", is_clerks ? "clerk" : "judge", json_sprintf("%s，%s", kinds[i].says, how),
            kinds[i].days == 0 ? NULL : json_of_date(working_day_after(came, kinds[i].days).date));
    }
    return GZ_OK;
}

static void add_rulings(const struct next_rows *r)
{
    const struct open_case    *c = r->c;
    const struct docket_entry *objection =
        docket_last(&c->status.course.docket,
                    DOCKET_BIT(JURISDICTION_OBJECTION) | DOCKET_BIT(JURISDICTION_RULED) |
                        DOCKET_BIT(TRANSFERRED),
                    0);
    const struct court_fee *fee = &c->status.fee;
    if (registration_referral(c->suit) == REFERRAL_OPEN)
        (void)add_row(r, "decide", "judge", json_string("立案人员提请法官审查是否应予受理"), NULL);
    if (docket_is(objection, DOCKET_BIT(JURISDICTION_OBJECTION)))
        (void)add_row(r, "decide", "judge", json_string("被告提出管辖权异议，待裁定"), NULL);
    if (fee->due_by.year != 0 && is_over(c, fee->due_by) && money_fen(fee->paid) == 0)
        (void)add_row(r, "decide", "judge", json_string("未缴纳受理费，待决定是否按撤诉处理"),
                      NULL);
}

static void add_failed_services(const struct next_rows *r)
{
    const struct open_case *c = r->c;
    for (int place = 1; place <= c->status.course.places_n; place++) {
        const struct docket_entry *last = docket_last(
            &c->status.course.docket,
            DOCKET_BIT(SERVICE_FAILED) | DOCKET_BIT(SERVED) | DOCKET_BIT(JURISDICTION_RULED) |
                DOCKET_BIT(DECISION_SERVED) | DOCKET_BIT(APPEAL_SERVED) | DOCKET_BIT(FINAL_SERVED),
            place);
        if (docket_is(last, DOCKET_BIT(SERVICE_FAILED)) &&
            case_course_has_party(&c->status.course, place))
            (void)add_row(r, "decide", "clerk",
                          json_sprintf("未能送达%s，需再次送达", open_case_name(c, place)), NULL);
    }
}

static void add_domiciles(const struct next_rows *r)
{
    const struct open_case *c = r->c;
    for (int place = 1; place <= c->status.course.places_n; place++) {
        const char *name = open_case_name(c, place);
        if (domicile_question(c, place) != NULL)
            (void)add_row(r, "decide", "clerk", json_sprintf("%s在内地有无住所，待确认", name),
                          NULL);
        if (domicile_upsets_force(c, place))
            (void)add_row(r, "decide", "judge",
                          json_sprintf("%s在内地没有住所，生效日期待更正", name), NULL);
    }
}

/* --- before the decision ---------------------------------------------------------------------- */

static bool add_hearing(const struct next_rows *r)
{
    const struct docket_entry *hearing =
        docket_last(&r->c->status.course.docket, DOCKET_BIT(HEARING), 0);
    char text[TIME_TEXT_SIZE];
    if (hearing == NULL || !hearing->has_when) return false;
    const char       *room = hearing->room;
    const struct time when = hearing->when;
    json_t           *on = json_of_date(date_in_beijing(when));
    if (is_over(r->c, date_in_beijing(when))) {
        json_decref(on);
        return add_row(r, "decide", "judge", json_string("已开庭，待裁判"), NULL) != NULL;
    }
    json_t *row = add_row(r, "hearing", NULL, json_string(room[0] != 0 ? room : "开庭"), on);
    return json_object_set_new(row, "at",
                               json_stringn(time_encode(when, BEIJING_MINUTES, text) + 11, 5)) == 0;
}

/* LAW 民事诉讼法#128 */
static void add_answer_time(const struct next_rows *r)
{
    const struct open_case *c = r->c;
    int64_t                 last = 0;
    for (int place = 1; place <= c->status.course.places_n; place++) {
        const struct docket_entry *served =
            docket_last(&c->status.course.docket, DOCKET_BIT(SERVED), place);
        if (!case_course_has_party(&c->status.course, place)) continue;
        if (c->status.course.roles[place - 1] != CASE_DEFENDANT) continue;
        if (served == NULL) {
            (void)add_row(r, "others", NULL,
                          json_sprintf("起诉状尚未送达%s", open_case_name(c, place)), NULL);
            return;
        }
        const int64_t own = date_to_days(
            answer_last_day(&c->status.course.docket, place, case_entry_day(served)).date);
        if (own > last) last = own;
    }
    if (is_over(c, date_of_days(last)))
        (void)add_row(r, "decide", "judge", json_string("答辩期已届满，待排期开庭"), NULL);
    else
        (void)add_row(r, "others", NULL, json_string("答辩期届满"),
                      json_of_date(date_of_days(last)));
}

/* --- after it --------------------------------------------------------------------------------- */

static void add_force(const struct next_rows *r)
{
    const struct open_case  *c = r->c;
    const struct case_force *f = &c->standing.force;
    const char              *word = open_case_decision_word(c);
    const struct date        last = date_of_days(date_to_days(f->on) - 1);
    if (f->stage == FORCE_UNSERVED)
        (void)add_row(r, "others", NULL,
                      json_sprintf("%s尚未送达%s", word, open_case_name(c, f->unserved)), NULL);
    else if (f->stage == FORCE_APPEALED)
        (void)add_row(r, "others", NULL, json_string("当事人已上诉，待二审"), NULL);
    else if (domicile_question_first(c) != 0) return; /* add_domiciles names what is missing */
    else if (is_over(c, last))
        (void)add_row(r, "decide", "judge", json_sprintf("%s生效日已到，待确认", word), NULL);
    else (void)add_row(r, "others", NULL, json_string("上诉期届满"), json_of_date(last));
}

static void add_course(const struct next_rows *r)
{
    const struct open_case    *c = r->c;
    const struct docket_entry *enforcement = docket_last(
        &c->status.course.docket, DOCKET_BIT(ENFORCEMENT) | DOCKET_BIT(ENFORCEMENT_ENDED), 0);
    const bool is_enforced = enforcement != NULL && enforcement->by != BY_FILER;
    if (is_enforced && docket_is(enforcement, DOCKET_BIT(ENFORCEMENT)))
        (void)add_row(r, "others", NULL, json_string("执行中"), NULL);
    if (c->standing.force.stage == FORCE_CONFIRMED || is_enforced) return;
    if (c->standing.force.stage == FORCE_UNDECIDED && c->status.course.state == COURT_CONCLUDED)
        return;
    add_failed_services(r);
    if (c->standing.force.stage != FORCE_UNDECIDED) {
        add_force(r);
        return;
    }
    add_rulings(r);
    if (!add_hearing(r)) add_answer_time(r);
}

enum gz_err case_next_rows(const struct open_case *c, json_t **out)
{
    DEFER(json_unref) json_t *list = json_array();
    struct next_rows          r = {c, list};
    if (list == NULL) return GZ_MEMORY;
    TRY(filing_row_about(c->desk->db, c->suit->id, add_request, &r));
    if (c->status.course.state == COURT_ACCEPTED || c->status.course.state == COURT_CONCLUDED)
        add_course(&r);
    add_domiciles(&r);
    *out = json_incref(list);
    return GZ_OK;
}
