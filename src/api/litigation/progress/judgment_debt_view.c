#include "api/litigation/progress/judgment_debt_view.h"

#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "host/json_object_builder.h"

#define PUT_FEN(name, fen)        PUT(name, money_of_fen(fen))
#define PUT_FEN_IF_ANY(name, fen) PUT_IF((fen) > 0, name, money_of_fen(fen))

static json_t *awarded_amounts_json(const struct operative_part *p)
{
    return JSON_OBJECT_OF(
        PUT_FEN("total", awarded_sums_total(p->sums)), PUT_FEN("fee", p->sums.fee),
        PUT_IF(p->counted_until != 0, "counted_until", date_of_days(p->counted_until)),
        PUT_FEN("principal", p->sums.principal), PUT_FEN("interest", p->sums.interest),
        PUT_FEN("penalty", p->sums.penalty), PUT_FEN("compound", p->sums.compound),
        PUT_IF(p->has_damages, "damages", money_of_fen(p->sums.damages)),
        PUT_FEN_IF_ANY("not_due", p->not_due), PUT_FEN("costs", p->sums.costs));
}

static json_t *liable_parties_json(const struct judgment_debt_summary *d)
{
    json_t *list = json_array();
    POOL_EACH(one, d->liable) {
        const struct liable_party *as = &one->judged;
        json_array_append_new(
            list, JSON_OBJECT_OF(
                      PUT("part", liability_codes[as->liability]),
                      PUT_FEN_IF_ANY(as->is_principal_limit ? "max_principal" : "max", as->limit),
                      PUT("name", one->name),
                      PUT_IF_ANY("gone_on", json_of_date_unless_unset(one->ceased_on)),
                      PUT("is_less", one->is_less_than_claimed),
                      PUT_IF(one->has_used_part_of_cap, "max_left", money_of_fen(one->limit_left)),
                      PUT_IF_ANY("bankrupt_on", json_of_date_unless_unset(one->bankrupt_on))));
    }
    return list;
}

static json_t *adjustments_json(const struct suit_in_history *suit)
{
    json_t *list = json_array();
    POOL_EACH(one, suit->judged.adjustments)
        json_array_append_new(list,
                              JSON_OBJECT_OF(PUT("on", date_of_days(one->day)),
                                             PUT_FEN_IF_ANY("raised", one->amount),
                                             PUT_FEN_IF_ANY("lowered", -one->amount),
                                             PUT_FEN_IF_ANY("principal_raised", one->principal),
                                             PUT_FEN_IF_ANY("principal_lowered", -one->principal)));
    return list;
}

/* Returns the JSON fields with the amounts awarded and still owed. They exist only once staff have
 * entered what the judgment orders. */
static json_t *awarded_and_owed_amounts_json(const struct judgment_debt_summary *d)
{
    const struct judgment_debt_amounts *o = &d->owed;

    json_t *owed =
        JSON_OBJECT_OF(PUT_FEN_IF_ANY("damages", o->damages), PUT_FEN("principal", o->principal),
                       PUT_FEN("interest", o->interest), PUT_FEN("delay", o->delay_interest),
                       PUT_FEN("costs", o->costs), PUT_FEN("total", o->total),
                       PUT_FEN("daily", o->daily_increase));
    return JSON_OBJECT_OF(
        PUT_IF(d->is_estimate, "is_estimate", json_true()),
        PUT_IF(d->calculated.sums.lacks_late_penalty_figures, "is_penalty_open", json_true()),
        PUT_IF_ANY("stopped_on", json_of_date_unless_unset(d->interest_stopped_on)),
        PUT(d->calculated.stop == NULL ? "owed" : "provisional", owed),
        PUT_IF(d->calculated.stop == NULL, "due", money_of_fen(o->overdue)),
        PUT_IF_ANY("stopped", debt_stop_json(&d->calculated)),
        PUT_IF(d->suit->judged.adjustments.n > 0, "adjustments", adjustments_json(d->suit)),
        PUT_FEN_IF_ANY("overpaid", o->overpaid),
        PUT_IF(!d->operative_part->is_stand_in, "given", awarded_amounts_json(d->operative_part)),
        PUT("liable", liable_parties_json(d)), PUT("is_less", d->is_less_than_claimed),
        PUT("orders", json_incref(d->orders)));
}

json_t *judgment_debt_view_json(const struct judgment_debt_summary *d)
{
    const struct loan_debt *c = &d->calculated;

    json_t *debt = JSON_OBJECT_OF(
        PUT("paper", d->paper_name), PUT_IF(d->decided_on.year != 0, "decided_on", d->decided_on),
        PUT("is_second", d->is_decided_on_appeal),
        PUT("is_entered", (bool)(d->operative_part != NULL && !d->operative_part->is_stand_in)),
        PUT("asked", filed_claim_encode(&d->claim)), PUT_FEN_IF_ANY("unaccounted", c->shortfall),
        PUT("came_in", received_payment_list_encode(d->received)),
        PUT_FEN("recovered", d->recovered), PUT_FEN_IF_ANY("in_kind", d->in_kind),
        PUT_FEN_IF_ANY("remitted", d->suit->waived_fen),
        PUT_IF_ANY("remainder", debt_remainder_json(&d->suit->remainder)),
        PUT_IF(c->is_in_force && c->effective_on.year != 0, "effective_on", c->effective_on),
        PUT_IF(c->is_in_force && c->pay_by.year != 0, "pay_by", c->pay_by),
        PUT_IF(d->enforce_from.year != 0, "enforce_from", d->enforce_from),
        PUT("is_paid", d->is_paid), PUT_IF(d->is_paid, "paid_on", date_of_days(c->sums.paid_on)),
        PUT_IF(c->is_sold, "is_sold", json_true()));
    if (d->operative_part == NULL ||
        json_object_update_new(debt, awarded_and_owed_amounts_json(d)) == 0)
        return debt;
    json_decref(debt);
    return NULL;
}
