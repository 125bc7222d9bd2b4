#include "app/litigation/deadline/validate_manual_event.h"

#include <string.h>

#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/refusal.h"
#include "litigation/property/property_entry.h"
#include "litigation/suit_draft_state.h"

struct entered_event_check_context {
    const struct loan_history *history;
    const struct loan_event   *event; /* the event being entered */
    struct buf                *why;
};

/* Rejects the date in the form field `key`. The error consists of the field's label, `message`, and
 * `day` if that is set. */
static enum gz_err refuse_event_date(const struct entered_event_check_context *x, const char *key,
                                     const char *message, struct date day)
{
    struct bytes rest =
        bytes_str(manual_entry_form_of_event(event_shapes[x->event->kind].name)->field_list);
    struct manual_form_field_spec at = {0};
    while (manual_entry_form_next_field(&rest, &at) && strcmp(at.definition->key, key) != 0) {
    }
    return refuse_all(x->why, GZ_MALFORMED, "“", at.label, "”", message, iso_date_text_of(day).text,
                      "：请对照证明材料核对日期");
}

static enum gz_err check_event_dates(const struct entered_event_check_context *x, struct date today)
{
    const struct loan_event *e = x->event;
    struct date              earliest = e->on;
    const struct loan_event *lent = NULL;
    POOL_EACH(other, x->history->events)
        if (other->kind == EVENT_LENT &&
            (lent == NULL || loan_event_days_since_1970(other) < loan_event_days_since_1970(lent)))
            lent = other;
    if (loan_event_days_since_1970(e) > days_since_1970_or_zero(today))
        return refuse_event_date(x, "on", "晚于今日，只能登记已发生的事项", (struct date){0});
    if (loan_event_days_since_1970(e) < loan_event_days_since_1970(lent))
        return refuse_event_date(x, "on", "早于放款日 ", loan_event_date(lent));
    if (e->until.year == 0) return GZ_OK;
    if (e->until.year > today.year + ENTERED_YEARS_AHEAD_MAX)
        return refuse_event_date(x, "until", "在二十余年之后", (struct date){0});
    /* A court document may arrive after the deadline that it sets, so such a deadline only has to
     * follow the suit's filing date. */
    if (loan_event_kind_is_in(e, ON(SUPPLEMENT_DUE) | ON(FEE_DUE) | ON(PROOF_DUE) | ON(BANKRUPTCY)))
        earliest = loan_event_date(
            suit_last_event_of_kinds(x->history, loan_event_text_as_c_string(e->suit), ON(FILED)));
    return days_since_1970_or_zero(e->until) < days_since_1970_or_zero(earliest)
               ? refuse_event_date(x, "until", "早于 ", earliest)
               : GZ_OK;
}

/* LAW 民事诉讼法#104 保全规定#17 */
static bool may_precede_filing(const struct loan_event *e)
{
    return e->kind == EVENT_PRESERVED;
}

/* Checks a hand-entered "suit was filed" event. It is refused if the suit already has one, or if
 * its date is later than another event of the suit. */
static enum gz_err check_suit_filing_event(const struct entered_event_check_context *x,
                                           const char                               *suit)
{
    if (suit_last_event_of_kinds(x->history, suit, ON(FILED)) != NULL)
        return refuse(x->why, GZ_CONFLICT,
                      "本案已提交法院：补正请登记“已提交补正材料”，另行起诉请选择“另案”");
    POOL_EACH(e, x->history->events)
        if (bytes_equal_c_string(e->suit, suit) && e->on.year != 0 && !may_precede_filing(e) &&
            loan_event_days_since_1970(e) < loan_event_days_since_1970(x->event))
            return refuse_event_date(x, "on", "晚于本案的后续事项 ", e->on);
    return GZ_OK;
}

static enum gz_err check_enforcement_event(const struct entered_event_check_context *x,
                                           const char                               *suit)
{
    /* Another court may sell a thing first. LAW 民诉解释#506 */
    if (x->event->choice >= MEASURE_APPRAISAL && x->event->choice <= MEASURE_IN_KIND) return GZ_OK;
    if (suit_last_event_of_kinds(x->history, suit, ON(ENFORCEMENT)) == NULL)
        return refuse(x->why, GZ_CONFLICT, "本案尚未申请执行：请先登记“已申请执行”");
    if (x->event->kind != EVENT_MEASURE_LIFTED || property_has_measure_kind(x->event->choice))
        return GZ_OK;
    POOL_EACH(taken, x->history->enforcement_steps)
        if (enforcement_measure_is_lifted_by(x->history, taken, x->event)) return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "解除日之前未登记过该项措施：请核对措施、被执行人和财产，或先登记“执行措施”");
}

static enum gz_err check_appeal_withdrawal(const struct entered_event_check_context *x)
{
    POOL_EACH(e, x->history->events)
        if (e->kind == EVENT_APPEALED && bytes_eq(e->suit, x->event->suit) &&
            bytes_eq(e->party, x->event->party) &&
            loan_event_days_since_1970(e) <= loan_event_days_since_1970(x->event))
            return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "该日之前没有此人的上诉：请核对上诉人和日期，或先登记“提起上诉”");
}

static enum gz_err check_appeal_result(const struct entered_event_check_context *x,
                                       const char                               *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(x->history, suit);
    if (suit_last_event_of_kinds(x->history, suit, ON(DECIDED) | ON(DECISION_SERVED)) == NULL)
        return refuse(x->why, GZ_CONFLICT,
                      "本案没有待二审的判决：请先登记“法院作出判决”，或撤销有误的二审结果");
    if (loan_event_days_since_1970(x->event) < days_since_1970_or_zero(j.first_on))
        return refuse_event_date(x, "on", "早于判决日 ", j.first_on);
    if (j.appeal_result <= RESULT_UNKNOWN ||
        (j.appeal_result == RESULT_DATA && x->event->choice >= APPEAL_UPHELD &&
         x->event->choice <= APPEAL_SETTLED) ||
        j.appeal_result == reported_appeal_result_of(x->event))
        return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "二审结果已登记：法院登记有误的，请联系法院更正；本行登记有误的，请撤销原记录");
}

static enum gz_err check_event_fits_suit_stage(const struct entered_event_check_context *x)
{
    const char   *suit = loan_event_text_as_c_string(x->event->suit);
    const int32_t on = loan_event_days_since_1970(x->event);
    if (suit[0] == 0) return GZ_OK;
    if (x->event->kind == EVENT_FILED) return check_suit_filing_event(x, suit);
    const struct loan_event *filed = suit_last_event_of_kinds(x->history, suit, ON(FILED));
    if (filed == NULL)
        return refuse(x->why, GZ_CONFLICT,
                      "该笔贷款下无已提交法院的此案件：请先登记“已在窗口起诉”");
    if (on < days_since_1970_or_zero(filed->on) && !may_precede_filing(x->event))
        return refuse_event_date(x, "on", "早于法院收件日 ", filed->on);
    if (loan_event_kind_is_in(x->event, ON_ENFORCEMENT_STEPS))
        return check_enforcement_event(x, suit);
    if (x->event->kind == EVENT_APPEAL_WITHDRAWN) return check_appeal_withdrawal(x);
    if (x->event->kind == EVENT_APPEAL_DECIDED) return check_appeal_result(x, suit);
    if (x->event->kind == EVENT_ABROAD &&
        suit_party_domicile_event(x->history, x->event->suit, x->event->party) != NULL)
        return refuse(x->why, GZ_CONFLICT,
                      "该被告的住所已登记：法院登记有误的，请联系法院更正；"
                      "本行登记有误的，请撤销原记录");
    const struct date decided =
        loan_event_date(suit_last_event_of_kinds(x->history, suit, ON(DECIDED)));
    if (loan_event_kind_is_in(x->event, ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) |
                                            ON(FINAL_SERVED) | ON(EFFECTIVE)) &&
        on < days_since_1970_or_zero(decided) &&
        suit_last_event_of_kinds(x->history, suit, ON(APPEAL_ACCEPTED)) == NULL)
        return refuse_event_date(x, "on", "早于判决日 ", decided);
    return GZ_OK;
}

enum gz_err entered_event_validate(const struct loan_history *history,
                                   const struct loan_event *event, struct date today,
                                   struct buf *why)
{
    const struct entered_event_check_context x = {history, event, why};
    TRY(check_event_dates(&x, today));
    return check_event_fits_suit_stage(&x);
}
