#include "app/litigation/history/doubts/stop_tasks.h"

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/settle/agreed_repayment_plan.h"
#include "app/litigation/history/settle/open_stops.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/judged/debt_calculation_steps.h"
#include "litigation/suit_draft_state.h"

/* The officer's task rests while a reviewer has the balance. */
static enum gz_err add_task_about_stops(struct loan_history *h, const struct suit_in_history *suit)
{
    DEFER(buf_fini) struct buf   causes = {0};
    const struct judgment_entry *pending = confirmed_balance_pending(suit);
    const struct debt_stop      *first = debt_stop_first(suit, h->day);
    if (pending != NULL)
        discrepancy_add_to_history(
            h,
            (struct discrepancy_to_verify){CHECK_BALANCE, suit->reference, pending->record,
                                           .since = date_in_beijing(pending->entered.at)},
            BYTES_LIT(""));
    if (pending != NULL || first == NULL) return GZ_OK;
    if (suit->judged.stops.n == 1 && first->cause == STOP_OTHER_BORROWER)
        return GZ_OK; /* own task */
    if (suit->judged.stops.n == 1 && first->cause == STOP_NEWER_DATA)
        return GZ_OK; /* The task is to accept those data. */
    /* Imported cases that lack a day have their own list. */
    if (suit->judged.stops.n == 1 && suit_reference_is_imported(suit->reference) &&
        debt_stop_needs_fact(first))
        return GZ_OK;
    for (enum debt_stop_cause cause = 0; cause < STOP_CAUSES; cause++)
        if (debt_stop_has_cause(suit, cause))
            TRY(buf_add_all(&causes, debt_stop_wordings[cause].label, "。"));
    const enum discrepancy_kind kind =
        upgrade_mark_explains_stops(suit) ? CHECK_UPGRADE_STOP : CHECK_SUM_STOPPED;
    discrepancy_add_to_history(
        h, (struct discrepancy_to_verify){kind, suit->reference, "", .since = first->since},
        buf_bytes(&causes));
    return GZ_OK;
}

/* Without an operative part no sum is stopped, so this doubt needs a task of its own. */
static void add_task_about_early_service(struct loan_history *h, const struct suit_in_history *suit)
{
    POOL_EACH(stop, suit->judged.stops) {
        if (suit->part != NULL || stop->cause != STOP_EARLY_SERVICE) continue;
        discrepancy_add_to_history(h,
                                   (struct discrepancy_to_verify){CHECK_EARLY_SERVICE,
                                                                  suit->reference, "",
                                                                  .since = stop->since},
                                   bytes_str(stop->detail));
        return;
    }
}

static enum gz_err add_adjustments(struct loan_history *h, struct suit_in_history *suit)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    const enum gz_err e = loan_debt_list_calculation_steps(h, suit->reference, h->day, &steps);
    POOL_EACH(step, steps) {
        const struct debt_adjustment one = {step->day, step->amount, step->split[OWED_PRINCIPAL]};
        if (suit->part->is_stand_in && step->day == suit->part->deducted_until) continue;
        if (step->kind == DEBT_STEP_RESTART) POOL_APPEND(&h->pool, suit->judged.adjustments, &one);
    }
    return e == GZ_CORRUPT ? GZ_OK : e;
}

/* Nobody can answer this cause, so it comes after the tasks. A sum under the contract has no stop,
 * and is marked as doubtful instead. */
static enum gz_err stop_sums_after_service(struct date closed_on, struct loan_history *h)
{
    h->doubt = debt_stop_wordings[STOP_SERVICE_ENDED].label;
    POOL_EACH(suit, h->suits) {
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_SERVICE_ENDED, closed_on, .detail = "欠款请以核心系统为准。"});
        TRY(keep_open_stops(h, suit));
    }
    return GZ_OK;
}

enum gz_err debt_stop_finish_history(const struct loan_sources *s, struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        /* The loop of the stops again: a kept plan may have paid the debt meanwhile. */
        TRY(keep_open_stops(h, suit));
        TRY(add_task_about_stops(h, suit));
        add_task_about_early_service(h, suit);
        if (upgrade_mark_is_paid(&suit->upgrade))
            suit->judged.adjustments = suit->upgrade.adjustments;
        else if (suit->judged.balance != NULL) TRY(add_adjustments(h, suit));
    }
    return s->is_intake_closed ? stop_sums_after_service(s->intake_closed_on, h) : GZ_OK;
}

/* LAW 执行和解规定#15 */
static void stop_for_agreement(struct loan_history *h, struct suit_in_history *suit,
                               const struct enforcement_agreement *a)
{
    const struct instalment_plan_status *s = &h->plan.standing;
    const struct loan_event             *measure = a->is_lifted ? NULL : a->measure;
    if (enforcement_agreement_governs(h, a) || enforcement_agreement_is_offer(h, suit, measure)) {
        if (s->state == INSTALMENT_PLAN_BREACHED && s->next_number == 0)
            debt_stop_add(
                h, suit,
                (struct debt_stop){STOP_AGREEMENT_LATE, date_of_days(s->paid_on),
                                   iso_date_text_of(date_of_days(h->plan.agreed_day)).text,
                                   AGREEMENT_LATE_ADVICE});
    } else if (measure != NULL && a->entry == NULL) {
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_AGREEMENT, measure->on, .source = measure->record});
    } else if (measure != NULL && (a->standing.next_number != 0 ||
                                   strcmp(a->entry->after_instalments, AGREEMENT_ENDS_DEBT) == 0)) {
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_MARKED, measure->on, a->entry->record,
                               .detail = "本笔贷款另有和解方案，本案的执行和解须人工核算。"});
    }
}

/* The settlements' own list has these tasks for a plan that comes from an offer. */
static enum gz_err add_agreement_tasks(struct loan_history *h, const struct suit_in_history *suit,
                                       const struct enforcement_agreement *a)
{
    DEFER(wiped_buf_fini) struct buf     text = {0};
    const struct instalment_plan_status *s = &a->standing;
    const struct loan_event *step = suit_last_event_of_kinds(h, suit->reference, ON(ENFORCEMENT));
    struct discrepancy_to_verify check = {CHECK_SETTLED, suit->reference, a->entry->record,
                                          .since = date_of_days(s->since)};
    if (s->state == INSTALMENT_PLAN_FULFILLED && suit->paid_on.year != 0)
        discrepancy_add_to_history(h, check,
                                   BYTES_LIT("手工登记的执行和解条款已履行，欠款据此结清。"));
    if (h->plan.remainder_to_waive > 0) {
        TRY(buf_add_str(&text, "执行和解已履行完毕：请在核心系统减免余额 "));
        TRY(money_add_grouped(money_of_fen(h->plan.remainder_to_waive), &text));
        TRY(buf_add_str(&text, " 元。"));
    } else if (s->state == INSTALMENT_PLAN_BREACHED && s->next_number != 0 &&
               loan_event_days_since_1970(step) < s->since &&
               suit_enforcement_completed_event(h, suit->reference) == NULL) {
        TRY(buf_add_all(&text, "执行和解中",
                        date_in_chinese(date_of_days(s->first_missed_day)).text,
                        "到期的一期未按期付足：可申请恢复执行，提交后登记“已申请执行”。"));
    }
    check.kind = CHECK_AGREEMENT;
    if (text.n > 0) discrepancy_add_to_history(h, check, buf_bytes(&text));
    return GZ_OK;
}

enum gz_err enforcement_agreement_follow(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        if (suit->part == NULL) continue;
        const struct enforcement_agreement a = enforcement_agreement_of(h, suit);
        if (suit->paid_on.year == 0) stop_for_agreement(h, suit, &a);
        if (enforcement_agreement_governs(h, &a)) TRY(add_agreement_tasks(h, suit, &a));
    }
    return GZ_OK;
}
