/* The appeal (上诉). LAW 民事诉讼法#157 #171 */
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/motion/kinds/motion_builder.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "litigation/court_fee.h"

/* The decisions that can be appealed. */
static const struct appealable_decision {
    loan_event_set     decision_events; /* the event kinds that report the decision */
    loan_event_set     service_events;  /* the event kinds that start the bank's appeal period */
    enum deadline_code deadline;
    const char        *name, *document_name;
} appealables[] = {
    {ON(DECIDED), ON(DECISION_SERVED), LAST_DAY_APPEAL, "判决", "民事判决"},
    {ON(REFUSED), ON(REFUSED), LAST_DAY_REFUSAL, "不予受理的裁定", "民事裁定"},
    {ON(DISMISSED), ON(DISMISSED), LAST_DAY_REFUSAL, "驳回起诉的裁定", "民事裁定"},
    {ON(JURISDICTION_RULED), ON(JURISDICTION_RULED), LAST_DAY_JURISDICTION_APPEAL, "管辖权的裁定",
     "民事裁定"},
};

static const struct form_field fields[] = {
    {"request", "上诉请求", TYPED_LINES, MOTION_PAGES,
     .hint = "请求二审撤销或改判的事项，每行一项。"},
    {"reason", "事实与理由", TYPED_LINES, MOTION_PAGES,
     .hint = "每行一段，最多 100 段、10000 个字。"},
    {"amount", "上诉金额", TYPED_MONEY, .is_optional = true, .hint = "上诉费按该金额计算。"},
    {"above", "二审法院", TYPED_TEXT, .hint = "上诉状致二审法院，通过原审法院提交。"},
};

/* Returns the suit's latest event whose kind is in the bit mask `kinds`, or NULL. Events that name
 * a party other than the bank are ignored. */
static const struct loan_event *last_event_concerning_bank(const struct motion_builder *d,
                                                           loan_event_set               kinds)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, d->context->history->events)
        if (loan_event_kind_is_in(e, kinds) &&
            bytes_equal_c_string(e->suit, d->context->suit->reference) &&
            (e->party.n == 0 || bytes_equal_c_string(e->party, EVENT_BANK)) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
            last = e;
    return last;
}

/* Returns whether the bank can appeal a ruling on jurisdiction. A ruling that rejects a defendant's
 * challenge is in the bank's favour and does not count, unless staff have also entered a ruling
 * served on the bank. Staff may then know of a later ruling. */
static bool has_appealable_ruling(const struct motion_builder *d)
{
    const struct docket_summary *summary =
        &loan_history_suit_by_reference(d->context->history, d->context->suit->reference)->course;
    if (summary->is_jurisdiction_final) return false;
    if (summary->jurisdiction_outcome == RESULT_REJECTED)
        return last_event_concerning_bank(d, ON(JURISDICTION_RULED)) != NULL;
    return summary->jurisdiction_outcome == RESULT_TRANSFERRED ||
           motion_latest_suit_event(d, ON(JURISDICTION_RULED)) != NULL;
}

/* Returns the kind of decision that can be appealed now, or NULL. A ruling that ended the suit no
 * longer counts once a court has reopened it. */
static const struct appealable_decision *find_appealable_decision(const struct motion_builder *d)
{
    const struct loan_event *end =
        suit_event_ending_without_judgment(d->context->history, d->context->suit->reference);
    if (loan_event_has_choice_value(end, APPEAL_SUIT_DISMISSED)) return NULL;
    if (end != NULL)
        return end->kind == EVENT_REFUSED     ? &appealables[1]
               : end->kind == EVENT_DISMISSED ? &appealables[2]
                                              : NULL;
    if (suit_summarise_decision(d->context->history, d->context->suit->reference).document_kind ==
        DECIDED_BY_JUDGMENT)
        return &appealables[0];
    return has_appealable_ruling(d) && !motion_has_court_decided_suit(d) ? &appealables[3] : NULL;
}

static bool is_event_on_or_after(const struct loan_event *event, const struct loan_event *other)
{
    return event != NULL && loan_event_days_since_1970(event) >= loan_event_days_since_1970(other);
}

static enum gz_err check_appealable(struct motion_builder *d, const struct appealable_decision *a)
{
    if (a == NULL && motion_has_court_decided_suit(d))
        return refuse(d->why, GZ_CONFLICT,
                      "本案无判决：调解书不能上诉；已有判决但未显示的，请先在“登记进展”中登记");
    if (a == NULL)
        return refuse(d->why, GZ_CONFLICT,
                      "无可上诉的裁判：仅判决及不予受理、驳回起诉、移送管辖的一审裁定可以上诉");
    const struct loan_event *made = motion_latest_suit_event(d, a->decision_events);
    if (loan_event_has_choice_value(motion_latest_suit_event(d, ON(ACCEPTED)),
                                    PROCEDURE_TYPE_SMALL_CLAIM))
        return refuse(d->why, GZ_CONFLICT,
                      "小额诉讼一审终审，不能上诉：认为有错误的，可以申请再审");
    if (suit_summarise_decision(d->context->history, d->context->suit->reference)
            .is_decided_on_appeal ||
        is_event_on_or_after(
            motion_latest_suit_event(d, ON(FINAL_SERVED) | ON(EFFECTIVE) | ON(ENFORCEMENT)), made))
        return refuse(d->why, GZ_CONFLICT, "裁判已生效，不能上诉：认为有错误的，可以申请再审");
    if (days_since_1970_or_zero(d->file.motion_received_on[MOTION_APPEAL]) >
            loan_event_days_since_1970(made) ||
        is_event_on_or_after(last_event_concerning_bank(d, ON(APPEALED)), made))
        return refuse(d->why, GZ_CONFLICT, "本行已上诉：请等待二审法院办理");
    return GZ_OK;
}

/* Sets *last to the last day on which the bank can appeal, even if that day has passed. Leaves
 * *last unchanged if the decision has not been served on the bank. */
static enum gz_err find_appeal_deadline(const struct motion_builder      *d,
                                        const struct appealable_decision *a, struct date *last)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    const struct date served = loan_event_date(last_event_concerning_bank(d, a->service_events));
    if (served.year == 0) return GZ_OK;
    TRY(deadline_rows_calculate(d->context->history, served, NULL, &rows));
    POOL_EACH(row, rows)
        if (last->year == 0 && row->code == a->deadline && row->who == DEADLINE_OF_BANK &&
            strcmp(row->suit, d->context->suit->reference) == 0)
            *last = row->last;
    return GZ_OK;
}

static json_t *describe_appeal_deadline(const struct motion_builder *d, struct date last)
{
    if (last.year == 0)
        return json_string(
            "上诉期尚无法计算：上诉期自本行收到裁判的次日起算，请在“案件动态”中核对收到日期。");
    const struct formatted_amount_or_date day = format_date_for_display(last);
    if (!motion_is_date_before_today(d, last))
        return json_sprintf("上诉状最迟须于%s提交法院。", day.text);
    return json_sprintf("上诉期已于%s届满，法院可以不予受理："
                        "因不可抗拒的事由或者其他正当理由耽误的，"
                        "须在障碍消除后十日内申请顺延"
                        "（《中华人民共和国民事诉讼法》第86条）。",
                        day.text);
}

static enum gz_err build_appeal_form(struct motion_builder *d)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    struct date                                          last = {0};
    const struct appealable_decision                    *a = find_appealable_decision(d);
    char                                                 above[COURT_NAME_MAX + 1];
    TRY(check_appealable(d, a));
    TRY(find_appeal_deadline(d, a, &last));
    TRY(court_sync_state_get(d->context->l->db, &feed));
    court_name_of_appellate_court(&feed, json_member_bytes(d->file.parties, "court"), above);
    motion_watch_fact_for_changes(d, "法院的裁判", json_string(a->name));
    motion_watch_fact_for_changes(d, "上诉期是否届满",
                                  json_boolean(motion_is_date_before_today(d, last)));
    d->kind_data = json_pack("{s:o*, s:o}", "last", json_of_date_unless_unset(last), "time",
                             describe_appeal_deadline(d, last));
    json_object_set_new(
        d->form, "says",
        json_sprintf("对%s提起上诉。%s", a->name, json_member_str(d->kind_data, "time")));
    for (const struct form_field *f = fields; f < fields + COUNT_OF(fields); f++)
        if (f->type != TYPED_MONEY || a == appealables)
            TRY(motion_add_form_field(d, f, f->type == TYPED_TEXT ? above : NULL));
    return GZ_OK;
}

/* Adds the contested amount to the appeal, and tells the reviewer the appeal fee for that amount.
 * LAW 诉讼费用交纳办法#17 */
static void add_contested_amount(struct motion_builder *d, struct money amount)
{
    json_object_set_new(d->text, "amount", json_of_money(amount));
    motion_set_filing_field(d, "amount", json_of_money(amount));
    motion_show_figure_to_reviewer(d, "上诉金额", NULL,
                                   json_string(format_yuan_for_display(amount).text));
    motion_add_reviewer_warning(
        d, json_sprintf(
               "上诉费约%s，以法院通知为准：未按期交纳的，按撤回上诉处理。",
               format_yuan_for_display(
                   money_of_fen((int64_t)court_fee_for_claim_amount(money_fen(amount)).full_fee))
                   .text));
}

static enum gz_err compose_appeal(struct motion_builder *d)
{
    const struct appealable_decision *a = find_appealable_decision(d);
    const struct money                amount = json_member_money(d->values, "amount");
    const struct date                 last = json_member_date(d->kind_data, "last");
    json_t                           *above = json_object_get(d->values, "above");
    if (json_equal(above, json_object_get(d->file.parties, "court")))
        return refuse(d->why, GZ_MALFORMED, "“二审法院”与原审法院相同：请填写其上一级法院");
    json_object_set_new(d->text, "says",
                        json_sprintf("不服%s，向%s上诉", a->name, json_string_value(above)));
    motion_show_figure_to_reviewer(
        d, "上诉请求", NULL, motion_join_texts(json_object_get(d->values, "request"), NULL, "\n"));
    if (last.year != 0)
        motion_show_figure_to_reviewer(d, "上诉期至", NULL,
                                       json_string(format_date_for_display(last).text));
    motion_add_reviewer_warning(d, json_incref(json_object_get(d->kind_data, "time")));
    if (money_fen(amount) > 0) add_contested_amount(d, amount);
    return motion_add_templated_document(
        d, "appeal_petition", "forms/motion-appeal",
        json_pack("{s:s, s:o*, s:o, s:O, s:O, s:O}", "decision", a->document_name, "decided_on",
                  a == appealables ? json_of_date_unless_unset(
                                         loan_event_date(motion_latest_suit_event(d, ON(DECIDED))))
                                   : NULL,
                  "amount", json_of_money(amount), "requests",
                  json_object_get(d->values, "request"), "reasons",
                  json_object_get(d->values, "reason"), "above", above));
}

const struct motion_kind_definition appeal_rules = {"appeal", "民事上诉状", "起草上诉状",
                                                    build_appeal_form, compose_appeal};
