/* The application to start or resume enforcement (申请执行). LAW 民事诉讼法#247 #250
 * 民诉解释#465 #517 */
#include <string.h>

#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/build/enforcement_news.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/history/settle/unknown_cash.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/state/member_json.h"
#include "app/litigation/motion/kinds/enforcement_claim.h"
#include "app/litigation/deadline/agreement_events.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "app/litigation/judged/outstanding_orders.h"
#include "app/litigation/motion/kinds/enforcement_attachments.h"
#include "app/litigation/motion/kinds/enforcement_calculation_sheet.h"
#include "app/litigation/motion/kinds/enforcement_instalments.h"
#include "app/litigation/motion/kinds/enforcement_property.h"
#include "app/litigation/motion/kinds/enforcement_rates.h"
#include "app/litigation/motion/kinds/enforcement_respondents.h"
#include "app/litigation/motion/kinds/enforcement_securities.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "litigation/case/requested_settlement_plan.h"

#define ACCOUNT_ADVICE                                                                             \
    "未设置收款账户，法院发还执行款前须另行确认：请复核人在“诉讼设置”中填写“收款账户”后，再起草申请。"

/* Returns the event by which the court ended enforcement for lack of assets, or NULL. */
static const struct loan_event *find_enforcement_ended_for_lack_of_assets(
    const struct motion_builder *d)
{
    const struct loan_event *last =
        motion_latest_suit_event(d, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    return loan_event_has_choice_value(last, ENFORCEMENT_END_NO_ASSETS) ? last : NULL;
}

/* Returns the event after which the enforcement is to be resumed: its end for lack of assets, or
 * an 执行和解, whichever is later. The kind is EVENT_UNKNOWN for any other application. */
static struct loan_event find_ground_for_resumption(const struct motion_builder *d)
{
    const struct loan_event *end = find_enforcement_ended_for_lack_of_assets(d);
    const struct loan_event  agreed =
        agreement_events_find_standing(d->context->history, d->context->suit->reference);
    if (date_is_known(agreed.on) && date_to_days(agreed.on) >= loan_event_days_since_1970(end))
        return agreed;
    return end != NULL ? *end : (struct loan_event){.kind = EVENT_UNKNOWN};
}

/* Unlike other stops, this one needs only staff's own answer. But it must not cost the right. */
static enum gz_err check_payments_have_places(const struct motion_builder *d)
{
    enum { URGENT_DAYS = 30 };
    DEFER(pool_fini) struct memory_pool            pool = {0};
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    if (!debt_stop_has_cause(d->debt.suit, STOP_DEDUCTION_UNSTATED) ||
        payment_places_asked(&d->debt.suit->built->places->newest, &pool).n == 0)
        return GZ_OK;
    TRY(deadline_rows_calculate(d->context->history, d->context->today, NULL, &rows));
    POOL_EACH(row, rows)
        if (row->code == LAST_DAY_ENFORCE && strcmp(row->suit, d->context->suit->reference) == 0 &&
            row->last.year != 0 &&
            date_to_days(row->last) <= date_to_days(d->context->today) + URGENT_DAYS)
            return GZ_OK;
    return refuse(d->why, GZ_CONFLICT, "还款是否已扣除不明：请先“确认还款是否已扣除”");
}

static enum gz_err check_not_running(const struct motion_builder *d, const struct loan_event *last)
{
    if (!loan_event_kind_is_in(last, ON(ENFORCEMENT)) ||
        find_ground_for_resumption(d).kind != EVENT_UNKNOWN)
        return GZ_OK;
    return refuse(d->why, GZ_CONFLICT,
                  agreement_events_has_standing(d->context->history, d->context->suit->reference)
                      ? "执行和解的日期不详，而申请书须写明：请先以“执行措施”登记和解"
                      : "已申请执行：如有新的财产线索，请告知执行法官");
}

static enum gz_err check_enforceable(struct motion_builder              *d,
                                     const struct judgment_debt_summary *debt)
{
    const struct loan_event *last =
        motion_latest_suit_event(d, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    if (debt->is_paid && shared_case_of_suit(d->context->history, debt->suit->reference) != NULL)
        return refuse(d->why, GZ_CONFLICT,
                      "本笔贷款已全部履行：同案其他贷款未清偿的，请在其页面申请");
    if (debt->is_paid) return refuse(d->why, GZ_CONFLICT, "已全部履行，无需执行");
    if (debt->calculated.is_enforced_with_shortfall)
        return refuse(d->why, GZ_CONFLICT, "本案已执行完毕：款项未到账的，请向法院领款");
    if (d->context->history->plan.standing.state == INSTALMENT_PLAN_RUNNING)
        return refuse(d->why, GZ_CONFLICT, "和解方案履行中：借款人违约后方可申请执行");
    /* Once the claim is sold, the right to enforce the judgment is the buyer's. LAW 民法典#547 */
    if (debt->calculated.is_sold)
        return refuse(d->why, GZ_CONFLICT,
                      "本案债权已转让：应由受让人申请执行；已转回的，请先补录贷款状态");
    if (d->file.motion_received_on[MOTION_ENFORCEMENT].year != 0 && last == NULL)
        return refuse(d->why, GZ_CONFLICT, "执行申请已提交：请等待法院办理");
    TRY(check_not_running(d, last));
    /* The text can do without the day of effect, if later steps show that the decision is final. */
    const unsigned unknown =
        debt->unknown_days &
        (UNKNOWN_DECISION | UNKNOWN_END | (debt->calculated.is_in_force ? 0 : UNKNOWN_EFFECT));
    if (unknown != 0)
        return refuse_all(d->why, GZ_CONFLICT, unknown_days_label(unknown),
                          "不详，而申请书须写明：请对照文书，登记或更正");
    if (debt_stop_has_cause(debt->suit, STOP_EARLY_SERVICE))
        return refuse(d->why, GZ_CONFLICT,
                      "公告送达的日期或生效日过早，裁判可能尚未生效：请先核对并更正");
    if (!debt->calculated.is_in_force)
        return refuse(d->why, GZ_CONFLICT, "裁判尚未生效：生效且付款期限届满后，方可申请执行");
    if (days_since_1970_or_zero(d->context->today) < days_since_1970_or_zero(debt->enforce_from))
        return refuse_all(d->why, GZ_CONFLICT, "付款期限尚未届满：",
                          format_date_for_display(debt->enforce_from).text, "起可以申请执行");
    if (debt->operative_part == NULL)
        return refuse(d->why, GZ_CONFLICT, "判项尚未登记：请先对照裁判文书登记，或核定余额");
    if (debt->decided_on.year == 0)
        return refuse(d->why, GZ_CONFLICT, "裁判日不详，而申请书须写明：请对照文书“补填裁判日”");
    TRY(check_payments_have_places(d));
    if (judgment_debt_summary_awaits_pay_by(debt))
        return refuse_all(d->why, GZ_CONFLICT, "履行期限不详：",
                          unknown_days_pay_by_advice(d->context->history, debt->suit->reference));
    if (debt->calculated.sums.lacks_late_penalty_figures && debt->owed.overdue == 0)
        return refuse(d->why, GZ_CONFLICT,
                      "调解书的违约责任尚未登记：请先更正判项，填写逾期违约金或逾期利率");
    if (json_array_size(debt->orders) == 0)
        return refuse(d->why, GZ_CONFLICT, "裁判未支持本行任何款项，无需执行");
    return GZ_OK;
}

/* A draft that names the day with which the orders were entered is outdated by another date. */
static void watch_date_of_decision(struct motion_builder *d)
{
    const struct judgment_entry *entry =
        judgment_current_operative_part(d->context->history, d->context->suit->reference);
    if (entry != NULL && date_to_days(d->debt.decided_on) < days_since_1970_or_zero(entry->on))
        motion_watch_fact_for_changes(d, "裁判日", json_of_date(d->debt.decided_on));
}

/* Warns if the deadline for applying is near, past or doubtful. A late application is not
 * blocked, because a court accepts it unless the debtor objects (民诉解释481). */
static enum gz_err warn_of_enforcement_deadline(struct motion_builder *d)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    TRY(deadline_rows_calculate(d->context->history, d->context->today, NULL, &rows));
    POOL_EACH(row, rows)
        if (row->code == LAST_DAY_ENFORCE && strcmp(row->suit, d->context->suit->reference) == 0 &&
            (row->level != DEADLINE_QUIET || row->state == DEADLINE_EXPIRED ||
             row->state == DEADLINE_DOUBTFUL))
            motion_add_reviewer_warning(d, motion_describe_deadline("", row));
    return GZ_OK;
}

static int64_t sum_after(struct dated_sums sums, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, sums)
        if (one->day > day) sum += one->amount < 0 ? -one->amount : one->amount;
    return sum;
}

/* A stored draft is checked as of its own day, so its requests show nothing that is dated later. */
static bool has_later_news(const struct motion_builder *d)
{
    const struct judged_debt_inputs *judged = &d->debt.suit->judged;
    const int32_t                    day = days_since_1970_or_zero(d->day);
    if (!date_is_before(d->day, d->context->today)) return false;
    POOL_EACH(e, d->context->history->events)
        if (e->kind == EVENT_BANKRUPTCY && loan_event_days_since_1970(e) > day) return true;
    return sum_after(judged->recoveries, day) + sum_after(judged->terms.fee_changes, day) >
           LOAN_LITTLE_FEN;
}

static enum gz_err watch_requests(struct motion_builder *d)
{
    DEFER(json_unref) json_t *facts = json_copy(d->debt.orders);
    if (facts == NULL) return GZ_MEMORY;
    TRY(enforcement_securities_list_changes(d, facts));
    if (has_later_news(d)) TRY(json_append(facts, json_true()));
    motion_watch_fact_for_changes(d, "判项或者收回的钱", json_incref(facts));
    return GZ_OK;
}

enum gz_err enforcement_application_read_debt(struct motion_builder *d)
{
    const enum gz_err e = judgment_debt_summary_read(d->context->l, d->context->loaded,
                                                     d->context->history, d->day, &d->debt);
    if (e == GZ_MISSING || d->debt.lacks_decision)
        return refuse(d->why, GZ_CONFLICT, "尚无判决书或调解书：文书作出并生效后，方可申请执行");
    TRY(e);
    TRY(check_enforceable(d, &d->debt));
    TRY(enforcement_respondents_check(d));
    watch_date_of_decision(d);
    TRY(motion_watch_repayments_for_changes(d));
    TRY(watch_requests(d));
    /* A refund that leaves the debt as it is still ends what the application reserves. */
    if (d->debt.suit->fees.account.refunded > 0)
        motion_watch_fact_for_changes(d, "收到的退费",
                                      json_integer(d->debt.suit->fees.account.refunded));
    if (d->debt.operative_part->further_orders[0] != 0)
        motion_watch_fact_for_changes(d, "另有判项",
                                      json_string(d->debt.operative_part->further_orders));
    motion_watch_fact_for_changes(d, "裁判生效的日期",
                                  json_of_date_unless_unset(d->debt.calculated.effective_on));
    const struct date corrected_on = correcting_ruling_last_day(d->debt.suit->course.corrections);
    if (corrected_on.year != 0)
        motion_watch_fact_for_changes(d, "补正裁定", json_of_date(corrected_on));
    const struct loan_event *ended = motion_latest_suit_event(d, ON(ENFORCEMENT_ENDED));
    json_t                  *progress = ended == NULL ? NULL : loan_event_encode(ended);
    /* Stored drafts watch an undated event by its place among the others. */
    if (ended != NULL && ended->place.year != 0)
        json_object_set_new(progress, "on", json_of_date(ended->place));
    motion_watch_fact_for_changes(d, "执行的进展", progress);
    const struct loan_event ground = find_ground_for_resumption(d);
    if (ground.kind == EVENT_ENFORCEMENT_AGREED)
        motion_watch_fact_for_changes(d, "执行和解", json_of_date(ground.on));
    return GZ_OK;
}

static enum gz_err build_enforcement_form(struct motion_builder *d)
{
    const struct loan_event ground = find_ground_for_resumption(d);
    TRY(enforcement_application_read_debt(d));
    int64_t overdue = d->debt.owed.overdue;
    bool    is_provisional = d->debt.calculated.stop != NULL;
    TRY(enforcement_instalments_ask(d, d));
    TRY(enforcement_securities_ask(d, d));
    TRY(enforcement_property_add_loan(d, d));
    TRY(enforcement_claim_check_other_loans(d, &overdue, &is_provisional));
    const json_int_t licence = enforcement_attachments_licence(d);
    if (licence > 0) motion_watch_fact_for_changes(d, "营业执照", json_integer(licence));
    if (ground.kind != EVENT_UNKNOWN)
        json_object_set_new(d->form, "name", json_string("申请恢复执行"));
    const bool has_account = motion_watch_bank_account_for_changes(d);
    json_object_set_new(d->form, "says",
                        json_sprintf("按%s申请执行，扣除已收回的款项后，%s%s。%s",
                                     d->debt.paper_name,
                                     is_provisional ? "欠款待核定，暂计" : "到期未付",
                                     format_yuan_for_display(money_of_fen(overdue)).text,
                                     has_account ? "" : ACCOUNT_ADVICE));
    return enforcement_property_ask(d, ground.kind == EVENT_ENFORCEMENT_ENDED ? &ground : NULL);
}

static void show_amount_to_reviewer(struct motion_builder *d, const char *name, int64_t amount_fen)
{
    motion_show_figure_to_reviewer(
        d, name, NULL, json_string(format_yuan_for_display(money_of_fen(amount_fen)).text));
}

static void show_debt_figures_to_reviewer(struct motion_builder *d, int64_t requested_fen)
{
    const struct judgment_debt_amounts *owed = &d->debt.owed;
    show_amount_to_reviewer(d, "申请执行的总额", requested_fen);
    show_amount_to_reviewer(d, "本金", owed->principal);
    show_amount_to_reviewer(d, "利息", owed->interest);
    show_amount_to_reviewer(d, "加倍部分的利息", owed->delay_interest);
    show_amount_to_reviewer(d, "费用", owed->costs);
    if (owed->damages != 0) show_amount_to_reviewer(d, "违约金", owed->damages);
    if (d->debt.calculated.sums.lacks_late_penalty_figures)
        motion_add_reviewer_warning(
            d, json_string("调解书的违约责任尚未登记，未计入申请金额：请先更正判项。"));
    else if (d->debt.is_estimate && !d->debt.calculated.is_delay_deferred)
        motion_add_reviewer_warning(
            d, json_string("利息按系统所载最近一期 LPR 估算：请核对此后的 LPR。"));
    if (owed->overdue < owed->total)
        motion_add_reviewer_warning(
            d, json_string("分期履行的，仅申请已到期的各期；各项数额按全部欠款列示。"));
    if (requested_fen < owed->overdue)
        motion_add_reviewer_warning(d, json_string("被申请人的责任有限额，仅申请限额以内的部分。"));
    if (d->debt.suit->waived_fen > 0)
        motion_add_reviewer_warning(
            d, json_sprintf("本行账面已减免%s：请核对申请金额是否已扣除放弃的部分。",
                            format_yuan_for_display(money_of_fen(d->debt.suit->waived_fen)).text));
    if (suit_settings_repayment_account(d->context->l->settings, d->context->facts).number.n == 0)
        motion_add_reviewer_warning(d, json_string(ACCOUNT_ADVICE));
    if (d->debt.recovered > 0) show_amount_to_reviewer(d, "起诉后已收回", d->debt.recovered);
    if (d->debt.in_kind > 0) show_amount_to_reviewer(d, PAID_IN_KIND, d->debt.in_kind);
    if (debt_stop_has_cause(d->debt.suit, STOP_AGREEMENT_LATE))
        motion_add_reviewer_warning(d, json_string(AGREEMENT_LATE_ADVICE));
}

/* --- writing the text of the application for enforcement -------------------------------------- */

static enum gz_err describe_awarded_sums(struct awarded_sums sums, struct buf *out)
{
    const struct labelled_awarded_sums items = label_awarded_sums(sums);
    for (size_t i = 0; i < COUNT_OF(items.all); i++) {
        if (items.all[i].amount == 0) continue;
        TRY(buf_add_str(out, out->n == 0 ? "" : "、"));
        TRY(append_prefixed_yuan(items.all[i].name, items.all[i].amount, out));
    }
    return append_prefixed_yuan("，共计", items.total, out);
}

static json_t *format_judgment_instalments(const struct operative_part *part)
{
    json_t *lines = json_array();
    POOL_EACH(one, part->instalments) {
        const int32_t due = instalment_due_day(*one);
        const bool    is_moved = due != one->day;
        json_array_append_new(
            lines,
            json_sprintf("%s前支付%s%s%s%s", format_date_for_display(date_of_days(one->day)).text,
                         format_yuan_for_display(money_of_fen(one->amount)).text,
                         is_moved ? "（该日为休息日，顺延至" : "",
                         is_moved ? format_date_for_display(date_of_days(due)).text : "",
                         is_moved ? "）" : ""));
    }
    return lines;
}

/* Describes one payment for the application. Seized money reduces the debt on the day of the
 * court's ruling, which may be before the money arrived. */
static json_t *describe_payment(const struct received_payment *m, const char *payer,
                                struct dated_sum applied)
{
    const bool is_earlier = applied.day != days_since_1970_or_zero(m->on);
    const bool has_parts = m->part_names != NULL;
    return json_sprintf("%s%s%s%s%s%s%s%s%s%s", format_date_for_display(m->on).text, payer,
                        m->is_in_kind   ? PAID_IN_KIND
                        : payer[0] == 0 ? "收到"
                                        : "支付",
                        format_yuan_for_display(money_of_fen(applied.amount)).text,
                        has_parts ? "（其中" : "", has_parts ? m->part_names : "",
                        has_parts ? "）" : "", is_earlier ? "（按" : "",
                        is_earlier ? format_date_for_display(date_of_days(applied.day)).text : "",
                        is_earlier ? "抵充）" : "");
}

/* Adds the payments that the court's decision has not already deducted. */
static enum gz_err add_payments_to_claim(const struct motion_builder *d,
                                         struct enforcement_claim    *claim)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct loan_history          *h = d->context->history;
    const struct received_payment_list  payments =
        whole_payments_join(d->debt.suit->received_payments, &pool);
    claim->payments = json_array();
    POOL_EACH(m, payments) {
        const struct dated_sum one = {judgment_day_of_recovery(m, &d->debt.suit->judged),
                                      m->amount};
        if (one.day == 0 || one.amount == 0 || one.day > date_to_days(d->day)) continue;
        const char *key = loan_history_find_party_key(h, bytes_str(m->payer));
        const char *payer = key == NULL ? "" : loan_history_party_by_key(h, key)->label;
        claim->paid += one.amount;
        TRY(json_append(claim->payments, describe_payment(m, payer, one)));
    }
    return pool_check_for_failed_allocation(&pool);
}

/* Names the payments that the decision has deducted, and those of which that is still unknown. */
static enum gz_err add_deductions_to_claim(const struct motion_builder *d,
                                           struct enforcement_claim    *claim)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(wiped_buf_fini) struct buf    deducted = {0}, asked = {0};
    const struct suit_in_history       *suit = d->debt.suit;
    TRY(payment_places_name_deducted(suit, &deducted));
    if (debt_stop_has_cause(suit, STOP_DEDUCTION_UNSTATED))
        TRY(payment_places_name_bookings(payment_places_asked(&suit->built->places->newest, &pool),
                                         SIZE_MAX, &asked));
    claim->deducted = json_array();
    claim->unplaced = json_array();
    if (deducted.n > 0) TRY(json_append(claim->deducted, json_of_bytes(buf_bytes(&deducted))));
    return asked.n == 0 ? GZ_OK : json_append(claim->unplaced, json_of_bytes(buf_bytes(&asked)));
}

/* Whether the paper leaves interest from before its own sums' day, or all interest, to be
 * calculated. */
static bool leaves_interest_to_applicant(const struct operative_part *p)
{
    const int64_t awarded = p->sums.interest + p->sums.penalty + p->sums.compound;
    return !p->is_stand_in && p->periods.n > 0 && (awarded == 0 || p->counted_until == 0);
}

/* Sets the template fields that describe what the court's decision orders, and how far the debtors
 * have complied. */
static enum gz_err set_judgment_template_fields(const struct motion_builder *d, json_t *facts)
{
    DEFER(wiped_buf_fini) struct buf    awarded = {0}, rates = {0};
    const struct judgment_debt_summary *debt = &d->debt;
    const struct operative_part        *part = debt->operative_part;
    const struct docket_summary        *course = &debt->suit->course;
    /* A later paper may have changed what the decision fixes, so the text does not state that. */
    const bool states_award = !part->is_stand_in && !later_papers_are_open(debt->suit);
    if (states_award) TRY(describe_awarded_sums(part->sums, &awarded));
    TRY(enforcement_rates_describe(&d->debt, &rates));
    json_t *grounds = JSON_OBJECT_OF(
        PUT("decision", debt->paper_name), PUT("decided_on", debt->decided_on),
        PUT_IF(debt->calculated.stop != NULL, "stopped_on", debt->calculated.stop->since),
        PUT_IF(debt->is_decided_on_appeal, "instance",
               course->appeal_result == RESULT_UPHELD ? "upheld" : "second"),
        PUT_IF_ANY("above", course->appeal_court),
        PUT_IF_ANY("appeal_number", course->appeal_number),
        PUT_IF_ANY("corrected_on",
                   json_of_date_unless_unset(correcting_ruling_last_day(course->corrections))),
        PUT_IF_ANY("effective_on", json_of_date_unless_unset(debt->calculated.effective_on)),
        PUT_IF_ANY("pay_by", json_of_date_unless_unset(debt->calculated.pay_by)),
        PUT("awarded", buf_bytes(&awarded)), PUT("rates", buf_bytes(&rates)),
        PUT_IF(part->counted_until != 0 && states_award, "counted_until",
               date_of_days(part->counted_until)),
        PUT_IF(leaves_interest_to_applicant(part), "calculated", "是"),
        PUT("instalments", format_judgment_instalments(part)),
        PUT_IF(part->on_default != DEFAULT_UNSTATED, "words",
               settlement_missed_instalment_clause(part)));
    return json_object_update_new(facts, grounds) == 0 ? GZ_OK : GZ_MEMORY;
}

static json_t *list_attachment_titles(const json_t                         *sheet_titles,
                                      const struct enforcement_attachments *copies)
{
    json_t *lines = json_deep_copy(sheet_titles);
    JSON_EACH(paper, copies->documents) json_array_append(lines, json_path_get(paper, "rows/0/0"));
    JSON_EACH(title, copies->missing_titles)
        json_array_append_new(lines, json_sprintf("%s（另行提交）", json_string_value(title)));
    return lines;
}

/* Adds the reservation of unknown delay interest to the requests, and tells the reviewer. */
static enum gz_err reserve_omitted_delay(struct motion_builder *d, json_t *requests)
{
    DEFER(buf_fini) struct buf request = {0}, warning = {0};
    TRY(omitted_delay_reserve(d->debt.suit, &d->debt.calculated, &request));
    if (request.n == 0) return GZ_OK;
    TRY(omitted_delay_describe(d->debt.suit, &d->debt.calculated, &warning));
    TRY(buf_add_str(&warning, "申请书已声明保留；一并申请的，请先重新核定余额。"));
    motion_add_reviewer_warning(d, json_of_bytes(buf_bytes(&warning)));
    return json_append(requests, json_of_bytes(buf_bytes(&request)));
}

/* Many courts do not refund. The defendants pay their share to the bank only if it agrees.
 * LAW 最高人民法院关于适用民事诉讼法的解释#207 */
static enum gz_err add_requests_on_fees(const struct motion_builder *d, json_t *requests)
{
    const struct fee_account *fees = &d->debt.suit->fees.account;
    if (fees->moved > 0)
        TRY(json_append(requests,
                        json_sprintf("申请人预交而法院未退还的诉讼费%s已计入欠款，"
                                     "申请人同意由被申请人直接向其支付",
                                     format_yuan_for_display(money_of_fen(fees->moved)).text)));
    if (fees->movable == 0) return GZ_OK;
    return json_append(requests,
                       json_sprintf("申请人预交、应由被申请人负担的诉讼费%s未计入申请金额；"
                                    "法院未予退还的，申请人保留向被申请人主张的权利",
                                    format_yuan_for_display(money_of_fen(fees->movable)).text));
}

/* Adds the application for enforcement, its debt calculation and the attached copies to the motion.
 * The calculation is filed under the court's document category "other" to hide it from defendants,
 * who may open documents of the category "interest_table". */
static enum gz_err add_enforcement_documents(struct motion_builder          *d,
                                             const struct enforcement_claim *claim)
{
    DEFER(enforcement_attachments_fini) struct enforcement_attachments copies = {0};
    const struct loan_event ground = find_ground_for_resumption(d);
    TRY(enforcement_attachments_find(d, &ground, &copies));
    DEFER(json_unref) json_t *facts = JSON_OBJECT_OF(
        PUT("respondents", json_incref(claim->respondents)),
        PUT("debtors", motion_join_texts(claim->names, NULL, "、")),
        PUT("amount", money_of_fen(claim->amount)),
        PUT_IF(claim->amount < d->debt.owed.overdue, "reason", "limited"),
        PUT("requests", json_incref(claim->requests)),
        PUT("payments", json_incref(claim->payments)), PUT("paid", money_of_fen(claim->paid)),
        PUT("deducted", json_incref(claim->deducted)),
        PUT("unplaced", json_incref(claim->unplaced)), PUT("things", enforcement_property_lines(d)),
        PUT("attachments", list_attachment_titles(claim->sheet_titles, &copies)),
        PUT_IF(ground.kind == EVENT_ENFORCEMENT_ENDED, "ended_on", ground.on),
        PUT_IF(ground.kind == EVENT_ENFORCEMENT_AGREED, "agreed_on", ground.on));
    TRY(set_judgment_template_fields(d, facts));
    if (claim->case_facts != NULL && json_object_update(facts, claim->case_facts) != 0)
        return GZ_MEMORY;
    TRY(motion_add_templated_document(d, "enforcement_request", "forms/motion-enforcement",
                                      json_incref(facts)));
    JSON_EACH(sheet, claim->sheets) TRY(motion_add_document(d, "other", json_incref(sheet)));
    TRY(motion_add_documents(d, copies.documents));
    if (json_array_size(copies.missing_titles) == 0) return GZ_OK;
    DEFER(json_unref) json_t *lacking = motion_join_texts(copies.missing_titles, NULL, "、");
    motion_add_reviewer_warning(
        d, json_sprintf("系统中没有可随附的%s：请另行提交法院。%s", json_string_value(lacking),
                        enforcement_attachments_licence(d) > 0 ? ""
                                                               : "营业执照可在“诉讼设置”中上传。"));
    return GZ_OK;
}

static void warn_about_title(struct motion_builder *d)
{
    const struct docket_summary *course = &d->debt.suit->course;
    if (d->debt.operative_part->is_stand_in)
        motion_add_reviewer_warning(
            d,
            json_string(
                "判项未登记，金额按核定的余额计算，被申请人按起诉的被告列出：请对照文书核对各人的身份、责任、履行期限和优先受偿权，不符的须先登记判项。"));
    if (d->debt.calculated.pay_by.year == 0)
        motion_add_reviewer_warning(
            d, json_string("履行期限届满日不详：请核对该期限已届满，且未超过申请执行的期间。"));
    if (d->debt.is_decided_on_appeal &&
        (course->appeal_court == NULL || course->appeal_number == NULL))
        motion_add_reviewer_warning(
            d, json_string(
                   "申请书缺少二审法院或二审案号：请在“登记进展”中登记“二审裁判结果”后重新起草。"));
}

static enum gz_err warn_of_unentered_payments(struct motion_builder *d)
{
    DEFER(buf_fini) struct buf        warning = {0};
    const struct motion_suit_context *m = d->context;
    TRY(unknown_cash_name_unentered(m->facts, m->history, m->suit->reference,
                                    suit_settings_payments_since(m->l->settings), &warning));
    if (warning.n == 0) return GZ_OK;
    TRY(buf_add_str(&warning,
                    "可能未登记齐全，申请金额可能偏高：请对照账务核对，有遗漏的先补登。"));
    motion_add_reviewer_warning(d, json_of_bytes(buf_bytes(&warning)));
    return GZ_OK;
}

static enum gz_err write_requests(const struct judgment_debt_summary *debt, json_t **out)
{
    if (debt->owed.overdue < debt->owed.total)
        return enforcement_requests_for_overdue_instalments(debt, out);
    *out = json_incref(debt->orders);
    return GZ_OK;
}

enum gz_err enforcement_application_make_claim(struct motion_builder    *d,
                                               struct enforcement_claim *out)
{
    DEFER(json_unref) json_t *sheet = NULL, *requests = NULL;
    TRY(enforcement_securities_apply(d));
    out->amount = d->debt.left->overdue;
    if (d->debt.operative_part->further_orders[0] != 0)
        motion_add_reviewer_warning(
            d, json_sprintf("文书另有判项，未写入申请书，请核对金额和被申请人：%s",
                            d->debt.operative_part->further_orders));
    warn_about_title(d);
    TRY(warn_of_unentered_payments(d));
    TRY(warn_of_enforcement_deadline(d));
    TRY(enforcement_respondents_list(d, out));
    show_debt_figures_to_reviewer(d, out->amount);
    TRY(add_payments_to_claim(d, out));
    TRY(add_deductions_to_claim(d, out));
    TRY(write_requests(&d->debt, &requests));
    out->requests = strip_final_punctuation(requests);
    TRY(reserve_omitted_delay(d, out->requests));
    TRY(add_requests_on_fees(d, out->requests));
    TRY(enforcement_sheet_make(d, out->amount, &sheet));
    out->sheet_titles = json_pack("[s]", ENFORCEMENT_SHEET_TITLE);
    return json_assign_or_fail_if_null(&out->sheets, json_pack("[O]", sheet));
}

static enum gz_err write_enforcement_application(struct motion_builder *d)
{
    DEFER(enforcement_claim_fini) struct enforcement_claim claim = {0};
    TRY(enforcement_claim_make(d, &claim));
    enforcement_property_warn(d);
    const struct money amount = money_of_fen(claim.amount);
    json_object_set_new(
        d->text, "says",
        json_sprintf("申请%s执行%s",
                     find_ground_for_resumption(d).kind != EVENT_UNKNOWN ? "恢复" : "",
                     format_yuan_for_display(amount).text));
    json_object_set_new(d->text, "amount", json_of_money(amount));
    motion_set_filing_field(d, "amount", json_of_money(amount));
    motion_show_figure_to_reviewer(d, "被申请人", NULL, motion_join_texts(claim.names, NULL, "、"));
    DEFER(json_unref) json_t *leads = enforcement_property_lines(d);
    if (json_array_size(leads) > 0)
        TRY(json_put(d->text, "asset_leads", motion_join_texts(leads, NULL, "；")));
    else
        motion_add_reviewer_warning(
            d, json_string("没有财产线索：法院未查到财产的，将终结本次执行程序。"));
    TRY(enforcement_news_note_application(d->context->history, d->context->suit->reference,
                                          d->text));
    return add_enforcement_documents(d, &claim);
}

const struct motion_kind_definition enforcement_rules = {"enforcement", "强制执行申请书",
                                                         "申请执行", build_enforcement_form,
                                                         write_enforcement_application};
