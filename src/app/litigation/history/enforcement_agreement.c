#include "app/litigation/history/enforcement_agreement.h"

#include "app/litigation/history/enforcement_measure.h"
#include "app/litigation/history/stopped_debt.h"
#include "app/litigation/history/suit_progress.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

enum {
    PAPER_NUMBERS_FROM = 1 << 20, /* beyond the numbers of a loan's offers */
    SIGNING_DAYS = 30, /* A plan that is signed at court may have been agreed so much earlier. */
};

struct enforcement_agreement enforcement_agreement_of(const struct loan_history    *h,
                                                      const struct suit_in_history *suit)
{
    struct enforcement_agreement a = {.schedule.recoveries = suit->judged.recoveries};
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_MEASURE && e->choice == MEASURE_AGREEMENT && suit->part != NULL &&
            enforcement_measure_concerns_borrower(h, e) &&
            bytes_equal_c_string(e->suit, suit->reference) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(a.measure))
            a.measure = e;
    if (a.measure == NULL) return a;
    const int32_t day = loan_event_days_since_1970(a.measure);
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_AGREEMENT) && date_to_days(e->on) == day)
            a.entry = e;
    if (a.entry != NULL)
        a.schedule.terms = (struct judgment_debt_terms){.deducted_until = day - 1,
                                                        .instalments = a.entry->instalments.all,
                                                        .instalments_n = a.entry->instalments.n};
    struct dated_sums *paid = &a.schedule.recoveries;
    while (paid->n > 0 && paid->all[paid->n - 1].day > date_to_days(h->day)) paid->n--;
    a.standing = judgment_instalment_status(h, &a.schedule, NULL);
    const struct loan_event *end = enforcement_measure_lifting(h, a.measure);
    a.is_lifted = end != NULL && (a.entry == NULL || a.standing.paid_on > date_to_days(end->on));
    return a;
}

bool enforcement_agreement_governs(const struct loan_history          *h,
                                   const struct enforcement_agreement *a)
{
    return a->entry != NULL && bytes_equal_c_string(h->plan.paper_record, a->entry->record);
}

static struct identifier_list notes_of_suit(struct loan_history          *h,
                                            const struct suit_in_history *suit)
{
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
    struct identifier_list   all = {0};
    if (filed != NULL && filed->notes.n > 0) return filed->notes;
    POOL_EACH(note, h->notes) {
        const struct bytes key = bytes_str(note->key);
        POOL_APPEND(&h->pool, all, &key);
    }
    return all;
}

/* A loan has one plan, so a running or kept one is not replaced. */
void enforcement_agreement_adopt(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        const struct enforcement_agreement a = enforcement_agreement_of(h, suit);
        if (a.entry == NULL || a.is_lifted || agreed_plan_is_in_force(&h->plan) ||
            h->plan.agreed_day >= date_to_days(a.entry->on))
            continue;
        const bool is_paid_up = a.standing.next_number == 0;
        if (is_paid_up ? strcmp(a.entry->after_instalments, AGREEMENT_ENDS_DEBT) != 0
                       : suit->paid_on.year != 0)
            continue;
        struct agreed_repayment_plan *offered = pool_alloc(&h->pool, sizeof *offered);
        if (offered == NULL) return;
        *offered = *agreed_plan_from_offers(&h->plan);
        h->plan = (struct agreed_repayment_plan){a.standing,
                                                 PAPER_NUMBERS_FROM + (a.entry - suit->entries.all),
                                                 .notes = notes_of_suit(h, suit),
                                                 .agreed_day = days_since_1970_or_zero(a.entry->on),
                                                 .paper_record = bytes_str(a.entry->record),
                                                 .offered = offered};
    }
}

/* Whether the loan's plan comes from an offer, and is this suit's 执行和解. */
static bool is_offer_agreed_in_enforcement(struct loan_history          *h,
                                           const struct suit_in_history *suit,
                                           const struct loan_event      *measure)
{
    const struct agreed_repayment_plan *p = &h->plan;
    bool                                covers = false;
    if (p->paper_record.n > 0 || p->standing.state == INSTALMENT_PLAN_NONE) return false;
    const struct identifier_list notes = notes_of_suit(h, suit);
    POOL_EACH(note, notes) covers |= identifier_list_contains(p->notes, *note);
    if (measure != NULL)
        return covers && p->agreed_day >= date_to_days(measure->on) - SIGNING_DAYS &&
               (p->standing.state != INSTALMENT_PLAN_BREACHED ||
                p->standing.since > date_to_days(measure->on));
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_ENFORCEMENT && bytes_equal_c_string(e->suit, suit->reference) &&
            loan_event_days_since_1970(e) <= p->agreed_day)
            return covers;
    return false;
}

/* LAW 执行和解规定#15 */
static void stop_for_agreement(struct loan_history *h, struct suit_in_history *suit,
                               const struct enforcement_agreement *a)
{
    const struct instalment_plan_status *s = &h->plan.standing;
    const struct loan_event             *measure = a->is_lifted ? NULL : a->measure;
    if (enforcement_agreement_governs(h, a) || is_offer_agreed_in_enforcement(h, suit, measure)) {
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
                        "到期的一期未按期付足：可请法院恢复执行，恢复后登记“解除执行措施”。"));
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
