/* The motion to withdraw the suit (撤诉). LAW 民事诉讼法#148 */
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "app/litigation/motion/kinds/motion_builder.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_field_schema.h"

static const struct form_choice reasons[] = {
    {"被告已经还清欠款", "paid"}, {"双方已经达成和解", "settled"}, {"其他原因", "other"}, {0}};
static const struct form_field reason_field = {"reason", "撤诉理由", TYPED_CHOICE,
                                               .choices = reasons};
static const struct form_field wording_field = {
    "words", "理由表述", TYPED_LINES, .is_optional = true,
    .hint = "接在“因”字之后，最多 1000 个字。选择“其他原因”时必填。"};

/* Whether every defaulted loan note has since been paid off. This is decided from the loan's
 * events, because the calculated debt does not yet include today's payments. */
static bool are_defaulted_notes_settled(const struct loan_history *history)
{
    DEFER(json_unref) json_t *open = json_object();
    POOL_EACH(e, history->events) {
        if (e->kind == EVENT_MISSED)
            json_object_set_new(open, loan_event_text_as_c_string(e->note), json_true());
        if (e->kind == EVENT_SETTLED) json_object_del(open, loan_event_text_as_c_string(e->note));
    }
    return json_object_size(open) == 0;
}

static const struct suit_in_history *suit_of_motion(const struct motion_builder *d)
{
    return loan_history_suit_by_reference(d->context->history, d->context->suit->reference);
}

/* Returns what the bank has paid of the 受理费, less an overpayment that has come back. */
static struct money net_court_fee_paid(const struct motion_builder *d)
{
    const struct suit_in_history *suit = suit_of_motion(d);
    return money_of_fen(paid_court_fee_of_suit(d->context->history, suit).toward_fee +
                        suit->fees.account.due_early);
}

/* Returns a sentence on what a withdrawal means for the court fee, which is then halved.
 * LAW 诉讼费用交纳办法#15 */
static json_t *describe_fee_refund(const struct motion_builder *d, const struct fee_account *after)
{
    const struct suit_in_history *suit = suit_of_motion(d);
    const struct money            paid = net_court_fee_paid(d);
    if (motion_latest_suit_event(d, ON(ACCEPTED)) == NULL)
        return json_string("尚未立案，无需交纳诉讼费。");
    if (motion_latest_suit_event(d, ON(FEE_PAID)) == NULL && !suit->fee_sent.is_whole &&
        suit->fee_noticed.first_paid_on.year == 0)
        return json_string("诉讼费尚未交纳：撤诉的减半交纳，以法院裁定为准。");
    if (money_fen(paid) == 0 || after->is_due_unknown)
        return json_string("撤诉的诉讼费减半交纳，多交的可以申请退回。");
    if (after->due == 0) return json_string("诉讼费已减半交纳，撤诉不再减半，无可退费用。");
    return json_sprintf("撤诉的诉讼费减半：已交%s，可以申请退回%s。",
                        format_yuan_for_display(paid).text,
                        format_yuan_for_display(money_of_fen(after->due)).text);
}

/* Describes the deadlines and the fee as they would be after a withdrawal today, as a new array of
 * sentences. */
static enum gz_err describe_withdrawal_consequences(const struct motion_builder *d, json_t **out)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};

    const struct loan_event more = {EVENT_WITHDRAWN, d->context->today,
                                    .suit = bytes_str(d->context->suit->reference)};
    TRY(deadline_rows_calculate(d->context->history, d->context->today, &more, &rows));
    *out = json_array();
    POOL_EACH(row, rows)
        if (row->code == LAST_DAY_LIMITATION || row->code == LAST_DAY_MORTGAGE ||
            row->code == LAST_DAY_GUARANTEE || row->code == LAST_DAY_GUARANTOR_LIMITATION)
            json_array_append_new(*out, motion_describe_deadline("撤诉后，", row));
    if (deadline_rows_find(&rows, LAST_DAY_RENEW, NULL) != NULL)
        json_array_append_new(
            *out,
            json_string("撤诉后须及时申请解除保全"
                        "（《最高人民法院关于人民法院办理财产保全案件若干问题的规定》第23条）。"));
    struct fee_account fees;
    TRY(suit_fees_if_withdrawn(d->context->history, suit_of_motion(d), &fees));
    return json_append(*out, describe_fee_refund(d, &fees));
}

/* Returns the parties on whom the complaint was served. Service decides which rights against
 * guarantors survive a withdrawal of the suit (Supreme People's Court interpretation on guarantees,
 * 担保解释31). */
static json_t *list_served_parties(const struct motion_builder *d)
{
    json_t *served = json_array();
    POOL_EACH(e, d->context->history->events)
        if (e->kind == EVENT_SERVED && bytes_equal_c_string(e->suit, d->context->suit->reference))
            json_array_append_new(served, json_string(loan_event_text_as_c_string(e->party)));
    return served;
}

/* Whether a motion to withdraw the suit is pending. The court's decision on a motion filed in
 * person is never reported to this system. Such a motion therefore counts as pending until the
 * court continues the suit or a new payment arrives. */
static bool is_withdrawal_pending(const struct motion_builder *d)
{
    const struct date asked_on = d->file.motion_received_on[MOTION_WITHDRAWAL];
    const struct date went_on =
        loan_event_date(motion_latest_suit_event(d, ON(ACCEPTED) | ON(PROOF_DUE) | ON(HEARING)));
    if (d->file.is_motion_pending[MOTION_WITHDRAWAL]) return true;
    JSON_EACH(payment, d->payments)
        if (strcmp(json_string_value(json_array_get(payment, 0)), iso_date_text_of(asked_on).text) >
            0)
            return false;
    return asked_on.year != 0 &&
           days_since_1970_or_zero(went_on) <= days_since_1970_or_zero(asked_on);
}

static enum gz_err build_withdrawal_form(struct motion_builder *d)
{
    TRY(motion_check_suit_not_ended(d));
    if (suit_judgment_is_appealed(d->context->history, d->context->suit->reference))
        return refuse(d->why, GZ_CONFLICT, suit_progress_stop);
    if (motion_has_court_decided_suit(d))
        return refuse(d->why, GZ_CONFLICT, "法院已作出裁判：撤诉只能在宣判前申请");
    TRY(motion_watch_repayments_for_changes(d));
    motion_watch_repayment_plan_for_changes(d);
    if (money_fen(net_court_fee_paid(d)) > 0) (void)motion_watch_bank_account_for_changes(d);
    if (is_withdrawal_pending(d))
        return refuse(d->why, GZ_CONFLICT, "撤诉申请已提交：请等待法院办理");
    motion_watch_fact_for_changes(d, "起诉状的送达", list_served_parties(d));
    TRY(describe_withdrawal_consequences(d, &d->kind_data));
    json_object_set_new(d->form, "says", motion_join_texts(d->kind_data, NULL, ""));
    const bool is_kept = agreed_plan_from_offers(&d->context->history->plan)->standing.state ==
                         INSTALMENT_PLAN_FULFILLED;
    TRY(motion_add_form_field(
        d, &reason_field,
        are_defaulted_notes_settled(d->context->history) ? reasons[is_kept ? 1 : 0].word : NULL));
    return motion_add_form_field(d, &wording_field, NULL);
}

static enum gz_err write_withdrawal_motion(struct motion_builder *d)
{
    DEFER(json_unref) json_t *wording = motion_form_field_as_sentence_fragment(d, "words");
    const char               *reason = json_member_str(d->values, "reason");
    const bool                is_other = strcmp(reason, "other") == 0;
    if (is_other && json_string_length(wording) == 0)
        return refuse(d->why, GZ_MALFORMED, "已选择“其他原因”：请在“理由表述”中写明");
    const struct form_choice *chosen = reasons;
    while (strcmp(chosen->code, reason) != 0) chosen++;
    json_object_set_new(d->text, "says", json_sprintf("撤回起诉：%s", chosen->word));
    motion_show_figure_to_reviewer(d, "撤回的请求", NULL, motion_claimed_amount_text(d));
    motion_show_figure_to_reviewer(d, "理由", NULL,
                                   is_other ? json_incref(wording) : json_string(chosen->word));
    if (strcmp(reason, "paid") == 0 && !are_defaulted_notes_settled(d->context->history))
        motion_add_reviewer_warning(
            d, json_string("记录显示该笔贷款尚未还清，申请书却载明已还清：请先核对还款。"));
    if (strcmp(reason, "settled") == 0 && !are_defaulted_notes_settled(d->context->history))
        motion_add_reviewer_warning(
            d, json_string("和解协议不能申请强制执行：尚未履行的，建议申请法院出具调解书。"));
    if (d->file.motion_received_on[MOTION_WITHDRAWAL].year != 0)
        motion_add_reviewer_warning(
            d, json_sprintf(
                   "%s已提交过撤诉申请：请先向法院确认是否未获准许。",
                   format_date_for_display(d->file.motion_received_on[MOTION_WITHDRAWAL]).text));
    json_array_extend(json_object_get(d->text, "notices"), d->kind_data);
    return motion_add_templated_document(d, "withdrawal_request", "forms/motion-withdrawal",
                                         json_pack("{s:s, s:O, s:o}", "reason", reason, "words",
                                                   wording, "paid",
                                                   json_of_money(net_court_fee_paid(d))));
}

const struct motion_kind_definition withdrawal_rules = {
    "withdrawal", "撤诉申请书", "起草撤诉申请书", build_withdrawal_form, write_withdrawal_motion};
