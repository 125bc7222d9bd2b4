#include "litigation/case/judgment_drafting_obstacles.h"

#include <stdarg.h>
#include <stdio.h>

#include "base/beijing.h"
#include "base/chinese_date.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/case/jurisdiction_dispute_status.h"
#include "litigation/case/defendant_case_stage.h"
#include "litigation/case/trial_panel.h"
#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"

enum { OBSTACLE_TEXT_SIZE = 4096 };
/* A summons must arrive three days before the hearing. LAW 民事诉讼法#139 */
enum { NOTICE_DAYS = 3 };

const char *judgment_obstacle_name(enum judgment_obstacle_kind kind)
{
    static const char *const names[] = {
        "unserved", "answer_open", "unheard", "summons",          "publication",
        "fee",      "unforwarded", "retrial", "plaintiff_absent", "pending",
        "finding",  "repayment",   "no_sum",  "question",         "records"};
    return names[kind];
}

void judgment_obstacles_fini(struct judgment_obstacles *o)
{
    pool_fini(&o->pool);
}

struct judgment_obstacle_scan_state {
    const struct judgment_obstacle_input *input;
    const struct docket                  *docket;
    const struct docket_entry            *hearing; /* the case's last hearing, or NULL */
    const struct docket_entry            *remand;  /* the newest remand, or NULL */
    bool                                  has_hearing_begun;
    struct date                           today;
    struct judgment_obstacles            *found;
};

/* Adds an obstacle to judgment. Its message is the party's role and name, followed by the formatted
 * text. A failed allocation is recorded in the result's pool, to be checked later. */
[[gnu::format(printf, 4, 5)]] static void add_judgment_obstacle(
    const struct judgment_obstacle_scan_state *s, enum judgment_obstacle_kind kind,
    int party_number, const char *format, ...)
{
    static const char *const roles[] = {[CASE_NO_PARTY] = "",
                                        [CASE_PLAINTIFF] = "原告",
                                        [CASE_DEFENDANT] = "被告",
                                        [CASE_THIRD_PARTY] = "第三人"};
    char                     text[OBSTACLE_TEXT_SIZE] = "";
    va_list                  values;
    if (party_number > 0)
        (void)snprintf(text, sizeof text / 2, "%s%s",
                       roles[s->input->progress->roles[party_number - 1]],
                       s->input->parties[party_number - 1].name);
    va_start(values, format);
    (void)vsnprintf(text + strlen(text), sizeof text / 2, format, values);
    va_end(values);
    const struct judgment_obstacle o = {kind, party_number,
                                        !s->has_hearing_begun && kind <= OBSTACLE_UNFORWARDED,
                                        .text = pool_copy_string(&s->found->pool, bytes_str(text))};
    POOL_APPEND(&s->found->pool, *s->found, &o);
}

/* --- finding obstacles to a judgment that concern one party ----------------------------------- */

static bool party_has_role(const struct judgment_obstacle_scan_state *s, int party_number,
                           enum case_party_role role)
{
    return s->input->progress->roles[party_number - 1] == role;
}

static bool party_missed_hearing(const struct judgment_obstacle_scan_state *s, int party_number)
{
    const struct docket_entry *e =
        s->has_hearing_begun && s->hearing != NULL
            ? hearing_find_attendance_entry(s->docket, s->hearing->occurs_on, party_number)
            : NULL;
    return e != NULL && e->result == RESULT_NOT_PRESENT;
}

/* Returns true, with the defendant's status in *out, if the complaint was served on this defendant
 * and the date of that service is certain. */
static bool was_complaint_provably_served(const struct judgment_obstacle_scan_state *s,
                                          int party_number, struct defendant_case_status *out)
{
    const struct court_case_progress           *c = s->input->progress;
    struct participant_numbers_of_one_defendant places = {
        party_number <= PARTY_PLACE_MAX ? UINT64_C(1) << party_number : 0, 0};
    for (int i = 0; i < c->participants_n; i++)
        places.defendants_n += c->roles[i] == CASE_DEFENDANT;
    return defendant_case_status_on_day(c, places, s->today, out) == GZ_OK &&
           out->is_service_date_certain;
}

static void check_complaint_was_served(const struct judgment_obstacle_scan_state *s,
                                       int                                        party_number)
{
    if (service_find_publication(s->docket, DOCKET_SERVED, party_number) != NULL) return;
    struct defendant_case_status status;
    if (party_has_role(s, party_number, CASE_DEFENDANT) &&
        !was_complaint_provably_served(s, party_number, &status))
        add_judgment_obstacle(s, OBSTACLE_UNSERVED, party_number,
                              "没有起诉状的送达记录：请送达后登记");
}

/* Adds an obstacle to judgment if a defendant has not answered and the answer period was still
 * running on the day of the hearing. A defendant who attended the hearing is no obstacle. Before
 * the hearing, any defendant may turn out to be absent. LAW 民事诉讼法#128 */
static void check_answer_period_expired(const struct judgment_obstacle_scan_state *s,
                                        int                                        party_number)
{
    struct defendant_case_status status;
    if (!party_has_role(s, party_number, CASE_DEFENDANT) ||
        !was_complaint_provably_served(s, party_number, &status))
        return;
    if (s->input->parties[party_number - 1].has_answered ||
        docket_find_last_entry(s->docket, DOCKET_BIT(DEFENCE), party_number) != NULL)
        return;
    const struct date last = status.answer_by.date;
    const struct date day = s->hearing != NULL ? s->hearing->occurs_on : s->today;
    if (days_since_1970_or_zero(last) < days_since_1970_or_zero(day) ||
        (s->has_hearing_begun && !party_missed_hearing(s, party_number)))
        return;
    add_judgment_obstacle(s, OBSTACLE_ANSWER_OPEN, party_number, "%s，答辩期至%s：%s",
                          s->has_hearing_begun ? "未答辩且未到庭" : "尚未答辩",
                          date_in_chinese(last).text,
                          s->has_hearing_begun ? "开庭时答辩期未届满，请在届满后重新开庭"
                                               : "缺席判决须在答辩期届满后开庭，请据此排期");
}

static void check_attendance_is_recorded(const struct judgment_obstacle_scan_state *s,
                                         int                                        party_number)
{
    if (s->has_hearing_begun &&
        hearing_find_attendance_entry(s->docket, s->hearing->occurs_on, party_number) == NULL)
        add_judgment_obstacle(s, OBSTACLE_NO_HEARING, party_number,
                              "%s的出庭情况未登记：请登记到庭或未到庭",
                              date_in_chinese(s->hearing->occurs_on).text);
}

/* Returns the type of procedure (ordinary, summary or small claim) in force at the hearing; the
 * default is ordinary. Later changes are ignored, because they cannot make an invalid summons
 * valid. */
static enum docket_entry_outcome procedure_type_at_hearing(
    const struct judgment_obstacle_scan_state *s)
{
    enum docket_entry_outcome procedure = RESULT_ABSENT;
    DOCKET_EACH(e, s->docket)
        if (e->code == DOCKET_ACCEPTED && e->result >= RESULT_ORDINARY &&
            e->result <= RESULT_SMALL &&
            (procedure == RESULT_ABSENT ||
             days_since_1970_or_zero(e->on) <= days_since_1970_or_zero(s->hearing->occurs_on)))
            procedure = e->result;
    return procedure == RESULT_ABSENT ? RESULT_ORDINARY : procedure;
}

/* Reports a late or unrecorded summons, or service by publication outside the ordinary procedure.
 * Each prevents a default judgment. LAW 民事诉讼法#147,
 * LAW 最高人民法院关于适用民事诉讼法的解释#140 */
static void check_summons_was_valid(const struct judgment_obstacle_scan_state *s, int party_number)
{
    if (s->hearing == NULL || (s->has_hearing_begun && !party_missed_hearing(s, party_number)))
        return;
    const struct summons_service summons =
        hearing_find_summons_service(s->docket, s->hearing, party_number);
    const enum docket_entry_outcome procedure = procedure_type_at_hearing(s);
    const int32_t                   days = days_since_1970_or_zero(s->hearing->occurs_on) -
                                           days_since_1970_or_zero(summons.received_on);
    if (summons.method == SERVICE_PUBLICATION && procedure != RESULT_ORDINARY)
        add_judgment_obstacle(s, OBSTACLE_SUMMONS, party_number,
                              "经公告送达，不能适用%s：请转为普通程序后开庭",
                              docket_outcome_label(procedure));
    if (summons.received_on.year == 0) {
        if (s->has_hearing_begun)
            add_judgment_obstacle(s, OBSTACLE_SUMMONS, party_number,
                                  "的传票送达日期未登记：请补填");
    } else if (s->remand != NULL && days_since_1970_or_zero(summons.received_on) <
                                        days_since_1970_or_zero(s->remand->on)) {
        add_judgment_obstacle(s, OBSTACLE_SUMMONS, party_number,
                              "的传票于%s送达，早于发回重审：请重新传唤并开庭",
                              date_in_chinese(summons.received_on).text);
    } else if (days < 0 || (days < NOTICE_DAYS && procedure == RESULT_ORDINARY)) {
        add_judgment_obstacle(
            s, OBSTACLE_SUMMONS, party_number, "的传票于%s送达，%s：请重新传唤并开庭",
            date_in_chinese(summons.received_on).text, days < 0 ? "晚于开庭日" : "距开庭不足 3 日");
    }
}

static void check_publication_has_ended(const struct judgment_obstacle_scan_state *s,
                                        int                                        party_number)
{
    const struct docket_entry *e = service_find_publication(s->docket, DOCKET_SERVED, party_number);
    if (e == NULL && s->hearing != NULL)
        e = hearing_find_summons_service(s->docket, s->hearing, party_number).entry;
    if (e == NULL || (e->code != DOCKET_PUBLISHED && !e->is_too_early)) return;
    const struct date end = service_end_of_publication(s->docket, e);
    if (service_awaits_correction(s->docket, e))
        add_judgment_obstacle(s, OBSTACLE_PUBLICATION, party_number,
                              "的公告送达日期过早，最早为%s：请改登公告刊登日期",
                              date_in_chinese(end).text);
    else
        add_judgment_obstacle(s, OBSTACLE_PUBLICATION, party_number, "的公告于%s期满，期满视为送达",
                              date_in_chinese(end).text);
}

/* LAW 民事诉讼法#128, #71 */
static void check_papers_were_forwarded(const struct judgment_obstacle_scan_state *s,
                                        int                                        party_number)
{
    if (s->input->parties[party_number - 1].has_unforwarded_paper)
        add_judgment_obstacle(s, OBSTACLE_UNFORWARDED, party_number,
                              "的答辩状、证据或质证意见尚未转送原告：请转送并听取原告的意见");
}

/* Reports a plaintiff who missed the hearing, because the suit may then be deemed withdrawn.
 * LAW 民事诉讼法#146 */
static void check_plaintiff_attended(const struct judgment_obstacle_scan_state *s, int party_number)
{
    if (party_has_role(s, party_number, CASE_PLAINTIFF) && party_missed_hearing(s, party_number))
        add_judgment_obstacle(s, OBSTACLE_PLAINTIFF_ABSENT, party_number,
                              "未到庭：无正当理由的可以裁定按撤诉处理，否则请重新开庭");
}

static void run_obstacle_check_for_each_party(
    const struct judgment_obstacle_scan_state *s,
    void (*check)(const struct judgment_obstacle_scan_state *s, int party_number))
{
    for (int place = 1; place <= s->input->progress->participants_n; place++)
        if (court_case_has_party(s->input->progress, place)) check(s, place);
}

/* --- finding obstacles to a judgment that concern the whole case ------------------------------ */

static void check_hearing_was_held(const struct judgment_obstacle_scan_state *s)
{
    if (s->hearing == NULL)
        add_judgment_obstacle(s, OBSTACLE_NO_HEARING, 0, "尚未排期开庭：请排期后登记");
    else if (!s->has_hearing_begun)
        add_judgment_obstacle(s, OBSTACLE_NO_HEARING, 0, "定于%s开庭：请在开庭后登记出庭情况",
                              date_in_chinese(s->hearing->occurs_on).text);
}

/* LAW 最高人民法院关于适用民事诉讼法的解释#213 */
static void check_fee_was_paid(const struct judgment_obstacle_scan_state *s)
{
    if (s->input->progress->is_fee_unpaid)
        add_judgment_obstacle(s, OBSTACLE_FEE, 0,
                              "原告未交清受理费：已交纳的请补录缴费，逾期未交的可以裁定按撤诉处理");
}

static void check_judge_is_new(const struct judgment_obstacle_scan_state *s, struct bytes name)
{
    if (name.n > 0 && trial_panel_had_member_before_remand(s->docket, name))
        add_judgment_obstacle(s, OBSTACLE_RETRIAL, 0, "%.*s参加过原审，不能参加重审：请重新分案",
                              (int)name.n, (const char *)name.p);
}

/* LAW 民事诉讼法#41, LAW 最高人民法院关于适用民事诉讼法的解释#257 */
static void check_retrial_is_lawful(const struct judgment_obstacle_scan_state *s)
{
    const struct docket_entry *assigned =
        docket_find_last_entry(s->docket, DOCKET_BIT(ASSIGNED), 0);
    const struct trial_panel panel = trial_panel_of_case(s->docket);
    bool                     is_simple = false;
    if (remand_case_numbers(s->docket, "").retrial[0] == 0)
        add_judgment_obstacle(s, OBSTACLE_RETRIAL, 0, "重审的案号未登记：请补录“重审立案”");
    if (panel.n == 0)
        add_judgment_obstacle(s, OBSTACLE_RETRIAL, 0,
                              "重审须另行组成合议庭：请补录“分案”，填写承办法官和合议庭");
    if (panel.n == 0 && assigned != NULL) check_judge_is_new(s, bytes_str(assigned->judge));
    for (size_t i = 0; i < panel.n; i++) check_judge_is_new(s, panel.members[i].name);
    if (s->hearing != NULL && !trial_panel_has_member(&panel, bytes_str(s->hearing->judge)) &&
        panel.n > 0)
        check_judge_is_new(s, bytes_str(s->hearing->judge));
    DOCKET_EACH(e, s->docket)
        if (e->code == DOCKET_ACCEPTED && e->result != RESULT_ABSENT)
            is_simple = e->result == RESULT_SIMPLE;
    if (is_simple || (s->hearing != NULL && procedure_type_at_hearing(s) != RESULT_ORDINARY))
        add_judgment_obstacle(s, OBSTACLE_RETRIAL, 0, "重审须适用普通程序：请转为普通程序后开庭");
}

static void check_jurisdiction_is_settled(const struct judgment_obstacle_scan_state *s)
{
    const struct jurisdiction_dispute_status j =
        jurisdiction_dispute_status_on_day(s->input->progress, s->today);
    if (!jurisdiction_dispute_suspends_trial(&j)) return;
    if (j.stage == JURISDICTION_APPEALED)
        add_judgment_obstacle(s, OBSTACLE_PENDING, 0, "管辖裁定已被上诉：请在二审裁定后登记其结果");
    else if (docket_entry_orders_transfer(j.ruling))
        add_judgment_obstacle(s, OBSTACLE_PENDING, 0, "本案已裁定移送：应由受移送法院审理");
    else if (j.stage == JURISDICTION_UNSERVED)
        add_judgment_obstacle(s, OBSTACLE_PENDING, j.unserved_party,
                              "没有管辖裁定的送达记录：请送达后登记");
    else
        add_judgment_obstacle(s, OBSTACLE_PENDING, 0, "管辖裁定的上诉期至%s：请在裁定生效后判决",
                              date_in_chinese(j.appeal_deadline).text);
}

static void report_undecided_requests(const struct judgment_obstacle_scan_state *s)
{
    POOL_EACH(r, s->input->requests)
        add_judgment_obstacle(s, OBSTACLE_PENDING, r->party_number, "%s%s，尚未决定：请先作出决定",
                              r->party_number == 0 ? "原告" : "", r->description);
    DOCKET_EACH(e, s->docket) {
        if (e->code != DOCKET_JURISDICTION_OBJECTION) continue;
        const struct jurisdiction_challenge challenge = jurisdiction_challenge_from_entry(e);
        const bool                          is_repeated =
            docket_find_last_entry(s->docket, DOCKET_BIT(JURISDICTION_OBJECTION),
                                   challenge.party_number) != e &&
            challenge.party_number != 0;
        if (!is_repeated && jurisdiction_challenge_awaits_ruling(s->input->progress, challenge))
            add_judgment_obstacle(s, OBSTACLE_PENDING, challenge.party_number,
                                  "%s提出管辖权异议，尚未裁定：请先作出裁定",
                                  challenge.party_number == 0 ? "被告" : "");
    }
}

enum gz_err judgment_obstacles_collect(const struct judgment_obstacle_input *f,
                                       struct judgment_obstacles            *out)
{
    const struct docket                      *d = &f->progress->docket;
    const struct judgment_obstacle_scan_state s = {f,
                                                   d,
                                                   docket_find_last_dated_hearing(d),
                                                   remand_find_newest_in_docket(d).remand_entry,
                                                   last_hearing_has_begun(d, f->now),
                                                   date_in_beijing(f->now),
                                                   out};
    run_obstacle_check_for_each_party(&s, check_complaint_was_served);
    run_obstacle_check_for_each_party(&s, check_answer_period_expired);
    check_hearing_was_held(&s);
    run_obstacle_check_for_each_party(&s, check_attendance_is_recorded);
    run_obstacle_check_for_each_party(&s, check_summons_was_valid);
    run_obstacle_check_for_each_party(&s, check_publication_has_ended);
    check_fee_was_paid(&s);
    run_obstacle_check_for_each_party(&s, check_papers_were_forwarded);
    if (s.remand != NULL) check_retrial_is_lawful(&s);
    run_obstacle_check_for_each_party(&s, check_plaintiff_attended);
    report_undecided_requests(&s);
    check_jurisdiction_is_settled(&s);
    for (size_t i = 0; i < f->missing_inputs.undecided_issues_n; i++)
        add_judgment_obstacle(&s, OBSTACLE_FINDING, 0, "“%s”尚未认定：请在“争议焦点”中作出认定",
                              f->missing_inputs.undecided_issues[i]);
    if (f->missing_inputs.undecided_repayments_n > 0)
        add_judgment_obstacle(&s, OBSTACLE_REPAYMENT, 0,
                              "原告的记录中有 %zu 笔还款尚未扣减：请在“争议焦点”中采纳或不予采纳",
                              f->missing_inputs.undecided_repayments_n);
    if (f->missing_inputs.why_no_amount != NULL)
        add_judgment_obstacle(&s, OBSTACLE_NO_AMOUNT, 0, "%s", f->missing_inputs.why_no_amount);
    return pool_check_for_failed_allocation(&out->pool);
}
