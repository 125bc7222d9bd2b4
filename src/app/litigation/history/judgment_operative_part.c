#include "app/litigation/history/judgment_operative_part.h"

#include <stdlib.h>

#include "app/operative_part_json.h"
#include "host/json_object_builder.h"
#include "litigation/daily_penalty_interest.h"

const char *const court_instance_labels[] = {"", "一审", "二审", NULL};

/* --- decoding a stored operative part --------------------------------------------------------- */

static struct dated_sums decode_dated_sums(const json_t *rows, struct memory_pool *pool)
{
    struct dated_sums list = {0};
    (void)dated_amounts_decode(rows, pool, &list);
    return list;
}

static struct judgment_debt_terms decode_debt_terms(const json_t              *stored,
                                                    const struct entered_part *p,
                                                    struct memory_pool        *pool)
{
    const struct dated_sums bases = decode_dated_sums(json_object_get(stored, "bases"), pool);
    const int32_t counted = days_since_1970_or_zero(json_member_date(stored, "counted_until"));
    const int32_t made = days_since_1970_or_zero(json_member_date(stored, "day"));
    const bool    has_own_penalty =
        index_in_string_list(delay_labels, p->delay_liability) == DELAY_INTEREST_REPLACED;
    /* Find the last day whose payments the awarded amounts already reflect. That day cannot be
     * after the decision's date, even if a settlement calculates interest up to a future
     * instalment. */
    const int32_t     deducted = counted > made ? made - 1 : counted;
    struct dated_sums plan = {0};
    POOL_EACH(named, p->instalments) {
        const struct dated_sum due = {instalment_due_day(*named), named->amount};
        if (plan.n < OWED_INSTALMENTS_MAX) POOL_APPEND(pool, plan, &due);
    }
    return (struct judgment_debt_terms){
        .awarded = {[OWED_COURT_FEE] = p->sums.fee,
                    [OWED_COSTS] = p->sums.costs,
                    [OWED_INTEREST] = p->sums.interest,
                    [OWED_PENALTY] = p->sums.penalty + p->sums.compound,
                    [OWED_DAMAGES] = p->sums.damages,
                    [OWED_PRINCIPAL] = p->sums.principal},
        .counted_until = counted,
        .deducted_until = p->entered_deducted_until != 0 ? p->entered_deducted_until : deducted,
        .interest_until = days_since_1970_or_zero(json_member_date(stored, "runs_until_day")),
        .bases_n = bases.n,
        .bases = bases.all,
        /* A penalty of 0 for late payment counts as entered: it means that the bank claims no
         * penalty. */
        .late = {.fixed_amount = money_fen(json_member_money(stored, "late_sum")),
                 .from = days_since_1970_or_zero(json_member_date(stored, "late_from")),
                 .lacks_figures = has_own_penalty && !p->has_late_penalty && p->late_rate[0] == 0},
        .day_base = json_member_is(stored, "day_base", "365") ? 365 : 360,
        .has_delay = !has_own_penalty,
        .is_accelerated =
            index_in_string_list(on_default_labels, p->missed_instalment_effect) == DEFAULT_ALL_DUE,
        .instalments_n = plan.n,
        .instalments = plan.all};
}

/* Parses the annual rate in the field `name`. Leaves *out unchanged if the field is absent, and
 * returns false if the rate is malformed. */
static bool decode_annual_rate(const json_t *stored, const char *name, int64_t *out)
{
    const struct bytes text = json_member_bytes(stored, name);
    return text.n == 0 || rate_parse_percent(text, out) == GZ_OK;
}

/* Parses the interest rates stored with a judgment's orders. Returns false if a rate is malformed.
 * If the JSON has no list "accrues", the rate that the court named applies to the whole
 * principal. */
static bool decode_interest_rates(const json_t *stored, struct memory_pool *pool,
                                  struct entered_part *p)
{
    struct judgment_debt_terms *t = &p->terms;
    const json_t               *accrues = json_object_get(stored, "accrues");
    const char                 *rate_text = json_member_str(stored, "rate_text");
    if (p->late_rate[0] != 0 &&
        !judgment_rate_decode(bytes_str(p->late_rate), t->day_base, &t->late.rate))
        return false;
    if (accrues != NULL)
        return continuing_interest_decode(accrues, t->day_base, pool, &p->accruals) &&
               continuing_interest_average_rate(p->accruals, ACCRUES_ON_PRINCIPAL, p->sums,
                                                &t->floating) &&
               continuing_interest_average_rate(p->accruals, ACCRUES_ON_INTEREST, p->sums,
                                                &t->compound_floating);
    if (!decode_annual_rate(stored, "rate", &t->rate) ||
        !decode_annual_rate(stored, "compound_rate", &t->compound_rate) ||
        (t->rate == 0 && rate_text[0] != 0 &&
         !judgment_rate_decode(bytes_str(rate_text), t->day_base, &t->floating)))
        return false;
    if (p->interest_rule != CONTINUING_AT_NAMED_RATE) return true;
    struct continuing_interest only =
        continuing_interest_make_fixed_rate(ACCRUES_ON_PRINCIPAL, p->sums.principal, t->rate, pool);
    if (t->rate == 0) only.rate = t->floating;
    if (rate_text[0] != 0) only.rate_text = rate_text;
    POOL_APPEND(pool, p->accruals, &only);
    return true;
}

struct entered_part entered_part_decode(const json_t *stored, struct memory_pool *pool)
{
    const char         *days = json_member_str(stored, "days");
    struct entered_part p = {
        .document_kind = index_in_string_list(decided_by_labels, json_member_str(stored, "paper")),
        .instance =
            index_in_string_list(court_instance_labels, json_member_str(stored, "instance")),
        .sums = {.principal = money_fen(json_member_money(stored, "principal")),
                 .interest = money_fen(json_member_money(stored, "interest")),
                 .penalty = money_fen(json_member_money(stored, "penalty")),
                 .compound = money_fen(json_member_money(stored, "compound")),
                 .damages = money_fen(json_member_money(stored, "damages")),
                 .costs = money_fen(json_member_money(stored, "costs")),
                 .fee = money_fen(json_member_money(stored, "fee"))},
        .bank_fee_share = json_object_get(stored, "own_fee") == NULL
                              ? -1
                              : money_fen(json_member_money(stored, "own_fee")),
        .has_damages = json_object_get(stored, "damages") != NULL,
        .has_late_penalty = json_object_get(stored, "late_sum") != NULL,
        .entered_deducted_until =
            days_since_1970_or_zero(json_member_date(stored, "deducted_until")),
        .days_to_pay = days[0] == 0 ? -1 : (int)strtol(days, NULL, 10),
        .interest_rule =
            index_in_string_list(later_interest_labels, json_member_str(stored, "runs")),
        .interest_end =
            index_in_string_list(interest_end_labels, json_member_str(stored, "runs_until")),
        .instalments = decode_dated_sums(json_object_get(stored, "instalments"), pool),
        .late_rate = json_member_str(stored, "late_rate"),
        .missed_instalment_effect = json_member_str(stored, "on_default"),
        .delay_liability = json_member_str(stored, "delay"),
        .other_orders = json_member_str(stored, "other"),
        .grounds = json_member_str(stored, "grounds")};
    JSON_EACH(row, json_object_get(stored, "liable")) {
        struct liable_party party = liable_party_decode(row);
        party.key = json_member_str(row, "key");
        POOL_APPEND(pool, p.liable, &party);
    }
    p.terms = decode_debt_terms(stored, &p, pool);
    p.is_unreadable = !decode_interest_rates(stored, pool, &p);
    return p;
}

/* --- encoding an operative part for storage --------------------------------------------------- */

/* Sets the JSON field `name` to the text, or removes the field if the text is empty. */
static void set_or_remove_json_text(json_t *stored, const char *name, const char *text)
{
    json_object_del(stored, name);
    json_member_set(stored, name, bytes_str(text));
}

static void store_weighted_annual_rate(const struct operative_part *p, enum interest_base_kind base,
                                       const char *field, json_t *stored)
{
    struct judgment_rate rate;
    char                 text[RATE_TEXT_SIZE];
    const bool           is_fixed =
        continuing_interest_average_rate(p->continuing_interest, base, p->sums, &rate) &&
        rate.term == LPR_NONE && rate.fixed_rate > 0;
    set_or_remove_json_text(stored, field,
                            is_fixed ? rate_format_as_percent(rate.fixed_rate, text) : "");
}

/* Stores the judgment's interest rates in its JSON. Their weighted averages are stored too, for
 * older releases that cannot read a list of rates. */
static void store_interest_rates(const struct operative_part *p, json_t *stored)
{
    const struct continuing_interest *single = find_sole_interest_accruing_on_whole_award(
        p->continuing_interest, ACCRUES_ON_PRINCIPAL, p->sums);
    store_weighted_annual_rate(p, ACCRUES_ON_PRINCIPAL, "rate", stored);
    store_weighted_annual_rate(p, ACCRUES_ON_INTEREST, "compound_rate", stored);
    set_or_remove_json_text(stored, "rate_text", single == NULL ? "" : single->rate_text);
    if (p->continuing_interest.n > (single != NULL))
        json_object_set_new(stored, "accrues", continuing_interest_encode(p->continuing_interest));
}

enum gz_err entered_part_encode_form_answers(const struct operative_part *p, json_t *answers)
{
    json_t *liable = json_array();
    TRY(json_put(answers, "liable", liable));
    POOL_EACH(one, p->liable)
        TRY(json_append(liable, liable_party_encode(one, json_pack("{s:s}", "key", one->key))));
    store_interest_rates(p, answers);
    set_or_remove_json_text(answers, "paper", decided_by_labels[p->document_kind]);
    set_or_remove_json_text(answers, "runs_until",
                            p->interest_end == UNTIL_PAID ? ""
                                                          : interest_end_labels[p->interest_end]);
    set_or_remove_json_text(answers, "late_rate", p->late_rate);
    set_or_remove_json_text(answers, "other", p->other);
    if (p->days_to_pay < 0) json_object_del(answers, "days");
    return json_put(answers, "day_base", json_sprintf("%d", p->day_base));
}
