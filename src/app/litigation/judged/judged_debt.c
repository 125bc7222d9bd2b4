#include "app/litigation/judged/judged_debt.h"

#include "app/litigation/history/judgment_entries.h"
#include "app/litigation/history/loan_debt.h"
#include "app/litigation/judged/asked_claim.h"
#include "app/litigation/judged/judged_orders.h"
#include "app/loan/loan_claim.h"
#include "host/json_object_of.h"
#include "host/json_ref.h"

static const char *const judged_sums[] = {"principal", "interest", "penalty",
                                          "compound",  "damages",  "costs"};

int64_t judged_total(const json_t *sums)
{
    int64_t total = 0;
    for (size_t i = 0; i < COUNT_OF(judged_sums); i++) total += judgment_fen(sums, judged_sums[i]);
    return total;
}

static json_t *json_of_fen(int64_t amount)
{
    return json_of_money(money_of_fen(amount));
}

/* --- what was given --------------------------------------------------------------------------- */

static json_t *given_sums(const json_t *part)
{
    json_t *given = json_pack("{s:o, s:s, s:s}", "total", json_of_fen(judged_total(part)), "fee",
                              json_member_str(part, "fee"), "counted_until",
                              json_member_str(part, "counted_until"));
    for (size_t i = 0; i < COUNT_OF(judged_sums); i++)
        json_object_set(given, judged_sums[i], json_object_get(part, judged_sums[i]));
    return given;
}

static bool is_less_liable(const json_t *asked, const json_t *given)
{
    const int64_t max = judgment_fen(given, "max"), asked_max = judgment_fen(asked, "max");
    const bool    is_whole = json_member_is(given, "part", json_member_str(asked, "part")) ||
                          json_member_is(given, "part", "debtor") ||
                          json_member_is(given, "part", "joint");
    const int64_t limit = max > 0 ? max : judgment_fen(given, "max_principal");
    return !is_whole || (limit > 0 && (asked_max == 0 || limit < asked_max));
}

static const json_t *find_by_key(const json_t *list, const json_t *one)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        if (json_member_is(json_array_get(list, i), "key", json_member_str(one, "key")))
            return json_array_get(list, i);
    return NULL;
}

static json_t *named_liable(const struct loan_history *history, const json_t *asked,
                            const json_t *part)
{
    json_t *list = json_deep_copy(json_object_get(part, "liable")), *one;
    size_t  i;
    json_array_foreach(list, i, one) {
        const struct history_party *party =
            loan_history_party_at(history, json_member_str(one, "key"));
        const json_t *sued = find_by_key(json_object_get(asked, "liable"), one);
        json_object_set_new(one, "name", json_string(party->name));
        if (party->gone_on.year != 0)
            json_object_set_new(one, "gone_on", json_of_date(party->gone_on));
        json_object_set_new(one, "is_less", json_boolean(is_less_liable(sued, one)));
    }
    return list != NULL ? list : json_array();
}

/* Courts often give penalty and compound interest in one sum with the interest. */
static bool is_less_given(const json_t *asked, const json_t *part, const json_t *liable)
{
    for (size_t i = 0; i < json_array_size(liable); i++)
        if (json_member_flag(json_array_get(liable, i), "is_less")) return true;
    return judged_total(part) < judgment_fen(asked, "total") ||
           judgment_fen(part, "principal") < judgment_fen(asked, "principal") ||
           judgment_fen(part, "costs") < judgment_fen(asked, "costs") ||
           !json_member_is(part, "runs", RUNS_AS_CONTRACT) ||
           json_object_get(part, "runs_until") != NULL;
}

/* --- what came in, and what is left ----------------------------------------------------------- */

static json_t *money_members(const json_t *judged, struct date day)
{
    json_t *rows = json_array(), *leads = json_array(), *one;
    int64_t sum = 0;
    size_t  i;
    json_array_foreach(json_object_get(judged, "came_in"), i, one) {
        if (judgment_day(one, "on") > date_to_days(day)) continue;
        sum += judgment_fen(one, "amount");
        json_array_append_new(rows, json_deep_copy(one));
    }
    json_array_foreach(json_object_get(judged, "entries"), i, one)
        if (judgment_entry_counts(one, "lead"))
            json_array_append_new(leads, json_pack("{s:s, s:s, s:s}", "party",
                                                   json_member_str(one, "party.name"), "says",
                                                   json_member_str(one, "lead"), "record",
                                                   json_member_str(one, "record")));
    return json_pack("{s:o, s:o, s:O*, s:o}", "came_in", rows, "recovered", json_of_fen(sum),
                     "remitted", json_object_get(judged, "remitted"), "leads", leads);
}

/* Adds to each row of `liable` what is left of the party's limit, and the day of his bankruptcy. */
static enum gz_err note_own_debts(const struct loan_history *history, const char *suit,
                                  struct date day, json_t *liable)
{
    JSON_EACH(one, liable) {
        struct loan_debt own;
        TRY(loan_debt_on(history, (struct debt_scope){suit, json_member_str(one, "key")}, day,
                         &own));
        if (own.limit_left < own.limit)
            json_object_set_new(one, "max_left", json_of_fen(own.limit_left));
        if (own.bankrupt_on.year != 0)
            json_object_set_new(one, "bankrupt_on", json_of_date(own.bankrupt_on));
    }
    return GZ_OK;
}

static json_t *owed_members(const struct owed_debt *d)
{
    const int64_t damages = d->left[OWED_DAMAGES] + d->left[OWED_LATE];
    return JSON_OBJECT_OF(
        PUT("owed",
            JSON_OBJECT_OF(
                PUT_IF_ANY("damages", damages == 0 ? NULL : json_of_fen(damages)),
                PUT("principal", json_of_fen(d->left[OWED_PRINCIPAL])),
                PUT("interest", json_of_fen(d->left[OWED_INTEREST] + d->left[OWED_PENALTY])),
                PUT("delay", json_of_fen(d->left[OWED_DELAY])),
                PUT("costs", json_of_fen(d->left[OWED_COSTS] + d->left[OWED_FEE])),
                PUT("total", json_of_fen(d->total)), PUT("daily", json_of_fen(d->daily)))),
        PUT("due", json_of_fen(d->due)),
        PUT_IF_ANY("overpaid", d->overpaid == 0 ? NULL : json_of_fen(d->overpaid)));
}

static json_t *days_members(const struct loan_debt *s)
{
    const bool is_paid = s->sums.paid_on != OWED_NEVER;
    return json_pack("{s:o*, s:o*, s:o*, s:b, s:o*}", "effective_on",
                     s->is_in_force ? json_of_date(s->effective_on) : NULL, "pay_by",
                     s->is_in_force ? json_of_date(s->pay_by) : NULL, "enforce_from",
                     s->pay_by.year == 0 ? NULL
                                         : json_of_date(date_of_days(date_to_days(s->pay_by) + 1)),
                     "is_paid", is_paid, "paid_on",
                     is_paid ? json_of_date(date_of_days(s->sums.paid_on)) : NULL);
}

enum gz_err judged_debt_read(const struct litigation *l, const struct suit *s,
                             const struct loan_history *history, struct date day, json_t **out)
{
    DEFER(json_unref) json_t *asked = NULL;
    const struct judgment     j = judgment_of(history, s->reference);
    const json_t             *part = judgment_part(history, s->reference);
    struct loan_debt          counted;
    if (j.on.year == 0) return GZ_MISSING;
    TRY(asked_claim_read(l, s, history, &asked));
    TRY(loan_debt_on(history, (struct debt_scope){.suit = s->reference}, day, &counted));
    const char *paper = part != NULL ? json_member_str(part, "paper") : j.paper;
    DEFER(json_unref)
    json_t *debt =
        json_pack("{s:s, s:o, s:b, s:b, s:O, s:o*}", "paper",
                  paper != NULL ? paper : JUDGMENT_PAPER, "decided_on", json_of_date(j.on),
                  "is_second", j.is_second, "is_entered", part != NULL, "asked", asked,
                  "unaccounted", counted.unaccounted > 0 ? json_of_fen(counted.unaccounted) : NULL);
    int failed = json_object_update_new(
                     debt, money_members(loan_history_suit(history, s->reference)->judged, day)) |
                 json_object_update_new(debt, days_members(&counted));
    if (counted.is_sold) json_object_set_new(debt, "is_sold", json_true());
    if (part != NULL) {
        if (counted.is_estimate) json_object_set_new(debt, "is_estimate", json_true());
        if (counted.sums.is_penalty_open) json_object_set_new(debt, "is_penalty_open", json_true());
        DEFER(json_unref) json_t *liable = named_liable(history, asked, part);
        TRY(note_own_debts(history, s->reference, day, liable));
        if (counted.bankrupt_on.year != 0)
            json_object_set_new(debt, "stopped_on", json_of_date(counted.bankrupt_on));
        failed |= json_object_update_new(debt, owed_members(&counted.sums));
        failed |= json_object_update_new(
            debt, json_pack("{s:o, s:O, s:b}", "given", given_sums(part), "liable", liable,
                            "is_less", is_less_given(asked, part, liable)));
        TRY(judged_orders_set(part, &counted, day, debt));
    }
    if (failed != 0) return GZ_MEMORY;
    *out = json_incref(debt);
    return GZ_OK;
}
