#include "compliance/settlement_state_machine.h"

#include "litigation/working_day_calendar.h"

enum {
    WAITING = STEP_BIT(SETTLEMENT_OFFERED) | STEP_BIT(SETTLEMENT_CHANGING),
    HOLDING = STEP_BIT(SETTLEMENT_AGREED) | STEP_BIT(SETTLEMENT_CHANGING),
    UNPAID = STEP_BIT(SETTLEMENT_NONE) | STEP_BIT(SETTLEMENT_REFUSED) |
             STEP_BIT(SETTLEMENT_BROKEN) | WAITING | HOLDING,
    CUSTOMER = STEP_BIT(ROLE_BORROWER),
    OFFICER = STEP_BIT(ROLE_OFFICER),
    APPROVER = STEP_BIT(ROLE_REVIEWER) | STEP_BIT(ROLE_CHIEF),
    TIMER = STEP_BIT(ROLE_TIMER),
};

const struct state_machine_event_rule settlement_rows[] = {
    [SETTLEMENT_PROPOSE] = {"propose", UNPAID, CUSTOMER | OFFICER},
    [SETTLEMENT_AGREE] = {"agree", WAITING, CUSTOMER | APPROVER},
    [SETTLEMENT_REFUSE] = {"refuse", WAITING, CUSTOMER | APPROVER},
    [SETTLEMENT_LAPSE] = {"lapse", WAITING, TIMER},
    [SETTLEMENT_FULFIL] = {"keep", HOLDING, TIMER},
    [SETTLEMENT_BREACH] = {"fail", HOLDING, TIMER},
    {0},
};

static bool is_event_by_customer(const struct settlement_event *e)
{
    return e->by.role == ROLE_BORROWER;
}

static enum event_refusal propose_repayment_plan(struct loan_settlement         *s,
                                                 const struct settlement_event  *e,
                                                 struct settlement_side_effects *effects)
{
    struct money sum = money_of_fen(0);
    int64_t      earliest = event_beijing_day_number(&e->by);
    if (e->plan_n == 0) return STEP_PLAN;
    for (const struct settlement_instalment *i = e->plan; i < e->plan + e->plan_n; i++) {
        if (money_fen(i->amount) <= 0 || date_to_days(i->on) < earliest) return STEP_PLAN;
        if (money_add(sum, i->amount, &sum) != GZ_OK) return STEP_PLAN;
        earliest = date_to_days(i->on) + 1;
    }
    s->newest_offer = (struct settlement_offer){.number = s->newest_offer.number + 1,
                                                .plan = e->plan,
                                                .plan_n = e->plan_n,
                                                .sum = sum,
                                                .owed = e->owed,
                                                .made_on = date_in_beijing(e->by.at),
                                                .has_customer_agreed = is_event_by_customer(e)};
    s->state = s->plan_in_force.number != 0 ? SETTLEMENT_CHANGING : SETTLEMENT_OFFERED;
    EFFECT_ADD(effects, is_event_by_customer(e) ? DO_TELL_REVIEWER_OFFER : DO_TELL_CUSTOMER_OFFER);
    return STEP_ACCEPTED;
}

static enum event_refusal agree_to_offer(struct loan_settlement         *s,
                                         const struct settlement_event  *e,
                                         struct settlement_side_effects *effects)
{
    struct settlement_offer *offer = &s->newest_offer;
    bool                    *own_side =
        is_event_by_customer(e) ? &offer->has_customer_agreed : &offer->has_bank_agreed;
    const bool is_second = offer->has_customer_agreed || offer->has_bank_agreed;
    if (e->offer_number != offer->number) return STEP_CHANGED;
    if (*own_side) return STEP_TWICE;
    if (e->by.role == ROLE_REVIEWER && money_cmp(offer->sum, offer->owed) < 0) return STEP_CHIEF;
    if (is_second && e->suit == SETTLED_BEING_SENT) return STEP_IN_FLIGHT;
    *own_side = true;
    if (!is_second) return STEP_ACCEPTED;
    s->state = SETTLEMENT_AGREED;
    s->plan_in_force = *offer;
    EFFECT_ADD(effects, DO_RECORD_SETTLEMENT);
    EFFECT_ADD(effects, DO_CLOSE_LOAN);
    if (e->suit == SETTLED_DRAFT) EFFECT_ADD(effects, DO_DROP_SUIT);
    if (e->suit == SETTLED_FILED) EFFECT_ADD(effects, DO_ASK_COURT);
    return STEP_ACCEPTED;
}

static enum event_refusal refuse_or_expire_offer(struct loan_settlement         *s,
                                                 const struct settlement_event  *e,
                                                 struct settlement_side_effects *effects)
{
    if (e->kind == SETTLEMENT_REFUSE) {
        if (e->offer_number != s->newest_offer.number) return STEP_CHANGED;
        EFFECT_ADD(effects,
                   is_event_by_customer(e) ? DO_TELL_OFFICER_REFUSED : DO_TELL_CUSTOMER_REFUSED);
    } else {
        if (!e->is_first_instalment_past &&
            event_beijing_day_number(&e->by) <=
                date_to_days(s->newest_offer.made_on) + SETTLEMENT_OFFER_DAYS)
            return STEP_EARLY;
        EFFECT_ADD(effects, DO_TELL_CUSTOMER_LAPSED);
        EFFECT_ADD(effects, DO_TELL_OFFICER_LAPSED);
    }
    s->state = s->plan_in_force.number != 0 ? SETTLEMENT_AGREED : SETTLEMENT_REFUSED;
    return STEP_ACCEPTED;
}

/* Returns true if less has been paid than the instalments due before today. An instalment due on a
 * weekend or holiday may be paid on the next working day. */
static bool is_in_arrears(const struct settlement_offer *offer, struct money paid, int64_t today)
{
    int64_t due_fen = 0;
    for (const struct settlement_instalment *i = offer->plan; i < offer->plan + offer->plan_n; i++)
        if (date_to_days(i->on) < today &&
            date_to_days(first_working_day_on_or_after(i->on).date) < today)
            due_fen += money_fen(i->amount);
    return money_fen(paid) < due_fen;
}

static enum event_refusal mark_plan_as_fulfilled_or_breached(
    struct loan_settlement *s, const struct settlement_event *e,
    struct settlement_side_effects *effects)
{
    if (e->kind == SETTLEMENT_FULFIL) {
        if (money_cmp(e->paid, s->plan_in_force.sum) < 0) return STEP_EARLY;
        s->state = SETTLEMENT_KEPT;
        EFFECT_ADD(effects, DO_TELL_CUSTOMER_KEPT);
    } else {
        if (!is_in_arrears(&s->plan_in_force, e->paid, event_beijing_day_number(&e->by)))
            return STEP_EARLY;
        s->state = s->state == SETTLEMENT_CHANGING ? SETTLEMENT_OFFERED : SETTLEMENT_BROKEN;
        EFFECT_ADD(effects, DO_TELL_OFFICER_BROKEN);
        EFFECT_ADD(effects, DO_OPEN_LOAN);
    }
    s->plan_in_force = (struct settlement_offer){0};
    return STEP_ACCEPTED;
}

enum event_refusal settlement_handle_event(struct loan_settlement         *s,
                                           const struct settlement_event  *e,
                                           struct settlement_side_effects *effects)
{
    enum event_refusal refusal = event_check_time_state_and_role(
        &settlement_rows[e->kind], s->state, s->last_event_at, &e->by);
    if (refusal != STEP_ACCEPTED) return refusal;
    switch (e->kind) {
    case SETTLEMENT_PROPOSE: refusal = propose_repayment_plan(s, e, effects); break;
    case SETTLEMENT_AGREE: refusal = agree_to_offer(s, e, effects); break;
    case SETTLEMENT_REFUSE:
    case SETTLEMENT_LAPSE: refusal = refuse_or_expire_offer(s, e, effects); break;
    case SETTLEMENT_FULFIL:
    case SETTLEMENT_BREACH: refusal = mark_plan_as_fulfilled_or_breached(s, e, effects); break;
    }
    if (refusal == STEP_ACCEPTED) s->last_event_at = e->by.at;
    return refusal;
}
