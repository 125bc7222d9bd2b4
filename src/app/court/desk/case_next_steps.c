#include "app/court/desk/case_next_steps.h"

#include <stdarg.h>
#include <stdio.h>

#include "app/court/desk/appeal_next_steps.h"
#include "app/court/desk/mainland_domicile_check.h"
#include "app/court/desk/jurisdiction_challenge_tasks.h"
#include "app/court/desk/pretrial_steps.h"
#include "app/court/filing/confirmed_operative_part.h"
#include "app/court/filing/missing_case_documents.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/settlement_request_filing.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/late_filing_warning.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/defence_deadline_extension.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/loan_event.h"
#include "store/court/case_system_sync_state.h"
#include "store/court/case_file_documents.h"
#include "store/court/case_dispatch_row.h"
#include "store/court/skipped_event.h"

enum { NEXT_TEXT_SIZE = 2048 }; /* enough for a party's name of 200 characters */

struct next_steps_builder {
    const struct decoded_suit *suit;
    struct next_steps         *steps;
};

#define NO_DAY ((struct date){0})

void next_steps_add(struct next_steps *s, enum next_step_kind kind, struct date on,
                    const char *format, ...)
{
    char    text[NEXT_TEXT_SIZE];
    va_list values;
    va_start(values, format);
    (void)vsnprintf(text, sizeof text, format, values);
    va_end(values);
    const struct next_step step = {kind, pool_copy_string(&s->pool, bytes_str(text)), .on = on};
    POOL_APPEND(&s->pool, *s, &step);
}

static bool has_deadline_passed(const struct decoded_suit *c, struct date deadline)
{
    return date_to_days(deadline) < date_to_days(c->today);
}

/* --- listing the tasks of judges and clerks --------------------------------------------------- */

/* Adds a task for a pending request of the plaintiff. The court has five days to act on a request
 * for preservation or on an appeal: LAW 最高人民法院关于人民法院办理财产保全案件若干问题的规定#4,
 * LAW 民事诉讼法#174 */
static enum gz_err add_task_for_pending_follow_up(void *ctx, const struct filing_row *f)
{
    static const struct {
        const char *kind, *label;
        int         days;
    } kinds[] = {{"withdrawal", "原告申请撤诉", 0},
                 {"amendment", "原告申请变更诉讼请求", 0},
                 {"preservation", "原告申请财产保全", 5},
                 {"appeal", "原告上诉", 5},
                 {"enforcement", "原告申请执行", 0}};
    const struct next_steps_builder *r = ctx;
    const struct date came = date_in_beijing((struct time){f->received_ms / 1000, 0});
    /* The judge may be about to sell a thing, so he does not wait for the clerk. */
    if (suit_request_is_statement(f) && f->state == COURT_RECEIVED) {
        next_steps_add(r->steps, NEXT_CLERK, NO_DAY, "原告提交履行情况说明，待登记并转交执行人员");
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "原告告知欠款有变动，请核对执行措施");
    }
    for (size_t i = 0; i < COUNT_OF(kinds) && f->state == COURT_RECEIVED; i++) {
        if (strcmp(kinds[i].kind, f->kind) != 0) continue;
        if (strcmp(f->kind, "withdrawal") == 0 && r->suit->suit->state < COURT_ACCEPTED) {
            next_steps_add(r->steps, NEXT_WAITING, NO_DAY, "原告申请撤诉，待办案系统答复");
            continue;
        }
        DEFER(json_unref) json_t *late =
            late_filing_warning_json(&r->suit->status.progress, f, NULL);
        const bool                is_clerks = suit_request_is_for_clerk(f) && late == NULL;
        const enum next_step_kind clerks =
            strcmp(f->kind, "enforcement") == 0 ? NEXT_APPLICATION : NEXT_CLERK;
        const char *how = is_clerks ? "待登记" : late != NULL ? "期限存疑，待裁定" : "待裁定";
        next_steps_add(
            r->steps, is_clerks ? clerks : NEXT_JUDGE,
            kinds[i].days == 0 ? NO_DAY : period_end_moved_to_working_day(came, kinds[i].days).date,
            "%s，%s", kinds[i].label, how);
    }
    return GZ_OK;
}

static enum gz_err add_settlement_task_for_judge(const struct next_steps_builder *r)
{
    DEFER(wiped_buf_fini) struct buf task = {0};
    TRY(settlement_filing_describe_judge_task(r->suit, &task));
    if (task.n > 0)
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "%.*s", (int)task.n, (const char *)task.p);
    return GZ_OK;
}

static void add_tasks_for_pending_rulings(const struct next_steps_builder *r)
{
    const struct decoded_suit *c = r->suit;
    const struct charged_fee  *fee = &c->status.fee;
    if (suit_judge_referral_state(c->suit) == REFERRAL_OPEN)
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "立案人员提请法官审查是否应予受理");
    if (fee->due_by.year != 0 && has_deadline_passed(c, fee->due_by) && fee->is_unpaid)
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "未缴纳受理费，待决定是否按撤诉处理");
}

static void add_tasks_to_retry_failed_service(const struct next_steps_builder *r)
{
    const struct decoded_suit *c = r->suit;
    for (int place = 1; place <= c->status.progress.participants_n; place++) {
        const struct docket_entry *last = docket_find_last_entry(
            &c->status.progress.docket,
            DOCKET_BIT(SERVICE_FAILED) | DOCKET_BIT(PUBLISHED) | SERVICE_CODES, place);
        if (docket_entry_has_code(last, DOCKET_BIT(SERVICE_FAILED)) &&
            court_case_has_party(&c->status.progress, place))
            next_steps_add(r->steps, NEXT_CLERK, NO_DAY, "未能送达%s，需再次送达",
                           decoded_suit_party_name(c, place));
    }
}

/* Adds a task for the clerk to check who was served, if parties share a name. The case system
 * identifies a party only by name, so its report is ambiguous. */
static void add_task_to_clarify_who_was_served(const struct next_steps_builder *r,
                                               docket_code_set                  docket_code_bits)
{
    const struct docket *docket = &r->suit->status.progress.docket;
    bool                 is_unclear = false;
    DOCKET_EACH(e, docket)
        is_unclear |=
            docket_entry_has_code(e, docket_code_bits) && e->party == 0 && e->has_unreadable_fields;
    POOL_EACH(party, r->suit->filing.parties)
        if (is_unclear && !party->is_dropped && strcmp(party->label, party->name) != 0 &&
            docket_find_last_entry(docket, docket_code_bits, party->position) == NULL) {
            next_steps_add(r->steps, NEXT_CLERK, NO_DAY,
                           "有多名当事人名为%s，请核对办案系统的送达记录后登记", party->name);
            return;
        }
}

static void add_domicile_check_tasks(const struct next_steps_builder *r)
{
    const struct decoded_suit *c = r->suit;
    for (int place = 1; place <= c->status.progress.participants_n; place++) {
        const char *name = decoded_suit_party_name(c, place);
        if (reason_to_check_domicile(c, place) != NULL)
            next_steps_add(r->steps, NEXT_CLERK, NO_DAY, "%s在内地有无住所，待确认", name);
        if (foreign_domicile_invalidates_final_date(c, place))
            next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "%s在内地没有住所，生效日期待更正", name);
    }
}

static void add_publication_steps(const struct next_steps_builder *r)
{
    const struct docket       *d = &r->suit->status.progress.docket;
    const struct docket_entry *doubt = service_find_doubt_on_effect(d);
    DOCKET_EACH(e, d) {
        const char *name = e->party > 0 ? decoded_suit_party_name(r->suit, e->party) : "当事人";
        if (service_awaits_correction(d, e))
            next_steps_add(r->steps, NEXT_EARLY_SERVICE, NO_DAY,
                           "%s的“%s”早于公告期满，请重新登记并填写公告刊登日期", name,
                           docket_code_label(service_expected(d, e).code));
        else if (service_is_open_publication(d, e) &&
                 !has_deadline_passed(r->suit, service_end_of_publication(d, e)))
            next_steps_add(r->steps, NEXT_WAITING, service_end_of_publication(d, e),
                           "对%s的公告期满", name);
    }
    if (doubt != NULL && !service_awaits_correction(d, doubt))
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "按公告送达的日期，生效日期过早，待更正");
}

static enum gz_err add_tasks_to_update_case_management_system(const struct next_steps_builder *r)
{
    struct case_system_sync_state update;
    struct unfetched_document     paper = {0};
    enum gz_err                   e;
    bool                          has_unmarked = false, has_doubt = false, has_skipped = false;
    TRY(case_dispatch_row_has_notes(r->suit->desk->db, r->suit->suit->id, &has_doubt));
    if (has_doubt) next_steps_add(r->steps, NEXT_CLERK, NO_DAY, "核对办案系统是否收到申请");
    TRY(skipped_event_has_open(r->suit->desk->db, r->suit->suit->id, &has_skipped));
    if (has_skipped) next_steps_add(r->steps, NEXT_CLERK, NO_DAY, "办案系统的节点未能登记，待核对");
    TRY(case_file_has_pending_access_restriction(r->suit->desk->db, r->suit->suit->id,
                                                 &has_unmarked));
    if (has_unmarked)
        next_steps_add(r->steps, NEXT_CLERK, NO_DAY, "在办案系统中标记不得送达被告的材料");
    TRY(case_system_sync_get_state(r->suit->desk->db, r->suit->suit->id, &update));
    if (update.needs_manual_update)
        next_steps_add(r->steps, NEXT_CLERK, NO_DAY, "在办案系统中更正");
    while ((e = next_missing_case_document(r->suit, &paper)) == GZ_OK)
        next_steps_add(r->steps, NEXT_CLERK, NO_DAY,
                       paper.refusal[0] == 0 ? "办案系统未传回%.*s，待上传"
                                             : "办案系统的%.*s未通过检查，待核对",
                       (int)(strlen(paper.name) - strlen(".pdf")), paper.name);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- listing a case's next steps before the court has decided it ------------------------------ */

static bool is_attendance_entered(const struct court_case_progress *progress,
                                  struct date                       hearing_on)
{
    for (int place = 1; place <= progress->participants_n; place++)
        if (hearing_find_attendance_entry(&progress->docket, hearing_on, place) != NULL)
            return true;
    return false;
}

static bool add_hearing_to_next_steps(const struct next_steps_builder *r)
{
    const struct docket_entry *hearing =
        docket_find_last_entry(&r->suit->status.progress.docket, DOCKET_BIT(HEARING), 0);
    char text[TIME_TEXT_SIZE];
    if (hearing == NULL || !hearing->has_occurs_at) return false;
    struct next_step step = {NEXT_HEARING, hearing->room[0] != 0 ? hearing->room : "开庭",
                             .on = date_in_beijing(hearing->occurs_at)};
    memcpy(step.at, time_encode(hearing->occurs_at, BEIJING_MINUTES, text) + DATE_TEXT_SIZE,
           sizeof step.at - 1);
    const struct answer_periods periods = pretrial_answer_periods(r->suit);
    if (periods.overtakes_hearing)
        next_steps_add(r->steps, NEXT_CLERK, NO_DAY,
                       "答辩期至%d月%d日，%d月%d日开庭不能缺席判决，请改期", periods.last_day.month,
                       periods.last_day.day, step.on.month, step.on.day);
    if (has_deadline_passed(r->suit, step.on) ||
        is_attendance_entered(&r->suit->status.progress, step.on))
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "已开庭，待裁判");
    else POOL_APPEND(&r->steps->pool, *r->steps, &step);
    return true;
}

/* Adds the step for the defendants' time to answer: LAW 民事诉讼法#128 */
static void add_time_to_answer_to_next_steps(const struct next_steps_builder *r)
{
    const struct decoded_suit *c = r->suit;
    int64_t                    last = 0;
    for (int place = 1; place <= c->status.progress.participants_n; place++) {
        const struct docket_entry *served =
            docket_find_last_entry(&c->status.progress.docket, DOCKET_BIT(SERVED), place);
        if (!court_case_has_party(&c->status.progress, place)) continue;
        if (c->status.progress.roles[place - 1] != CASE_DEFENDANT) continue;
        if (served == NULL) {
            next_steps_add(r->steps, NEXT_WAITING, NO_DAY, "起诉状尚未送达%s",
                           decoded_suit_party_name(c, place));
            return;
        }
        const int64_t own =
            date_to_days(defence_deadline_of_party(&c->status.progress.docket, place,
                                                   docket_entry_event_date(served))
                             .date);
        if (own > last) last = own;
    }
    if (has_deadline_passed(c, date_of_days(last)))
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "答辩期已届满，待排期开庭");
    else next_steps_add(r->steps, NEXT_WAITING, date_of_days(last), "答辩期届满");
}

/* --- listing a case's next steps after the court has decided it ------------------------------- */

/* Adds the step that leads to the decision becoming final. Adds none while a party's domicile or a
 * late appeal is undecided, because those are listed as tasks of their own. */
static void add_task_for_decision_to_become_final(const struct next_steps_builder *r)
{
    const struct decoded_suit      *c = r->suit;
    const struct decision_finality *f = &c->case_status.finality;
    const char                     *word = decoded_suit_decision_label(c);
    const struct date               last = date_of_days(date_to_days(f->effective_on) - 1);
    /* If a defendant has refused the settlement, add_settlement_task_for_judge lists the task
     * instead. */
    if (settlement_find_refusal_still_in_effect(&c->status.progress) != NULL) return;
    if (f->stage != FINALITY_UNSERVED && case_decisions_ends_suit(c->status.progress.appeal_result))
        return;
    if (f->stage == FINALITY_UNSERVED)
        next_steps_add(r->steps, NEXT_WAITING, NO_DAY, "%s尚未送达%s", word,
                       decoded_suit_party_name(c, f->unserved_party));
    else if (f->stage == FINALITY_APPEALED)
        next_steps_add(r->steps, NEXT_WAITING, NO_DAY, "当事人已上诉，待二审");
    else if (first_party_with_unchecked_domicile(c) != 0 || c->waiting_appeals != 0) return;
    else if (has_deadline_passed(c, last))
        next_steps_add(r->steps, NEXT_JUDGE, NO_DAY, "%s生效日已到，待确认", word);
    else next_steps_add(r->steps, NEXT_WAITING, last, "上诉期届满");
}

static void add_tasks_for_current_stage_of_case(const struct next_steps_builder *r)
{
    const struct decoded_suit *c = r->suit;
    const struct docket_entry *enforcement = docket_find_last_entry(
        &c->status.progress.docket, DOCKET_BIT(ENFORCEMENT) | DOCKET_BIT(ENFORCEMENT_ENDED), 0);
    const bool is_enforced = enforcement != NULL && enforcement->actor != BY_FILER;
    if (is_enforced && docket_entry_has_code(enforcement, DOCKET_BIT(ENFORCEMENT)))
        next_steps_add(r->steps, NEXT_WAITING, NO_DAY, "执行中");
    if (c->case_status.finality.stage == FINALITY_CONFIRMED || is_enforced) return;
    if (c->case_status.finality.stage == FINALITY_UNDECIDED &&
        c->status.progress.state == COURT_CONCLUDED)
        return;
    add_tasks_to_retry_failed_service(r);
    add_task_to_clarify_who_was_served(r, c->case_status.finality.stage == FINALITY_UNDECIDED
                                              ? DOCKET_BIT(SERVED)
                                              : DOCKET_BIT(DECISION_SERVED));
    if (c->case_status.finality.stage != FINALITY_UNDECIDED) {
        add_task_for_decision_to_become_final(r);
        return;
    }
    add_tasks_for_pending_rulings(r);
    const bool is_held = jurisdiction_challenge_add_tasks(c, r->steps);
    if (!add_hearing_to_next_steps(r) && !is_held) add_time_to_answer_to_next_steps(r);
}

enum gz_err case_next_steps_list(const struct decoded_suit *c, struct next_steps *out)
{
    struct next_steps_builder     r = {c, out};
    const enum court_filing_state state = c->status.progress.state;
    TRY(filing_row_list_follow_ups(c->desk->db, c->suit->id, add_task_for_pending_follow_up, &r));
    TRY(add_settlement_task_for_judge(&r));
    if (state == COURT_ACCEPTED || state == COURT_CONCLUDED)
        add_tasks_for_current_stage_of_case(&r);
    if (case_operative_part_needs_confirming(c))
        next_steps_add(r.steps, NEXT_JUDGE, NO_DAY, "%s",
                       c->status.progress.appeal_result == RESULT_UNKNOWN ? "二审结果或判项待登记"
                       : court_status_newest_part(&c->status) != NULL     ? "已补正，判项待更正"
                                                                          : "已裁判，判项待确认");
    if (c->status.part_differs_since.year != 0)
        next_steps_add(r.steps, NEXT_CORRECTION, NO_DAY, "判项与文书不一致，待更正");
    appeal_add_next_steps(c, out);
    add_publication_steps(&r);
    add_domicile_check_tasks(&r);
    TRY(add_tasks_to_update_case_management_system(&r));
    return pool_check_for_failed_allocation(&out->pool);
}

/* Lowers *last_day to `day`, unless that day has already passed. */
static void limit_validity_to_day(const struct decoded_suit *c, int64_t day, int64_t *last_day)
{
    if (day >= date_to_days(c->today) && day < *last_day) *last_day = day;
}

/* A deadline has passed on the day after it, but a case counts as heard on the day of its
 * hearing. */
int64_t next_steps_last_valid_day(const struct decoded_suit *c, const struct next_steps *steps)
{
    const struct docket_entry *hearing = docket_find_last_dated_hearing(&c->status.progress.docket);
    int64_t                    last_day = INT64_MAX;
    POOL_EACH(step, *steps) limit_validity_to_day(c, days_since_1970_or_zero(step->on), &last_day);
    limit_validity_to_day(c, days_since_1970_or_zero(c->status.fee.due_by), &last_day);
    if (hearing != NULL)
        limit_validity_to_day(c, days_since_1970_or_zero(hearing->occurs_on) - 1, &last_day);
    return last_day;
}

void next_steps_fini(struct next_steps *s)
{
    pool_fini(&s->pool);
}

json_t *next_step_json(const struct next_step *s)
{
    static const char *const groups[] = {
        [NEXT_JUDGE] = "decide",      [NEXT_CORRECTION] = "differing",
        [NEXT_CLERK] = "decide",      [NEXT_EARLY_SERVICE] = "early_service",
        [NEXT_HEARING] = "hearing",   [NEXT_WAITING] = "others",
        [NEXT_APPLICATION] = "decide"};
    return JSON_OBJECT_OF(
        PUT("group", groups[s->kind]),
        PUT_IF(s->kind < NEXT_HEARING, "whose", s->kind >= NEXT_CLERK ? "clerk" : "judge"),
        PUT("next", s->text), PUT_IF_ANY("on", json_of_date_unless_unset(s->on)),
        PUT_IF(s->at[0] != 0, "at", s->at));
}
