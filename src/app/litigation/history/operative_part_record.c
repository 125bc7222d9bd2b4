#include "app/litigation/history/operative_part_record.h"

#include "app/operative_part_fields.h"
#include "app/operative_part_json.h"
#include "app/paper_outcome_json.h"
#include "host/json_object_builder.h"
#include "litigation/daily_penalty_interest.h"

/* --- decoding a stored operative part --------------------------------------------------------- */

/* Parses the annual rate in the field `name`. Leaves *out unchanged if the field is absent, and
 * returns false if the rate is malformed. */
static bool decode_annual_rate(const json_t *stored, const char *name, int64_t *out)
{
    const struct bytes text = json_member_bytes(stored, name);
    return text.n == 0 || rate_parse_percent(text, out) == GZ_OK;
}

static bool add_contract_rate(const json_t *stored, enum interest_base_kind base_kind,
                              const char *words, struct memory_pool *pool,
                              struct interest_periods *out)
{
    static const char *const fields[] = {"rate", "compound_rate"};
    struct interest_period   row = interest_period_of_contract(base_kind);
    const bool               fits = interest_period_parse_rate(&row, words, 0, pool) &&
                      decode_annual_rate(stored, fields[base_kind], &row.rate.fixed_rate);
    POOL_APPEND(pool, *out, &row);
    return fits;
}

/* Without a list "accrues", a rate applies to the whole principal. */
static bool decode_undated_rates(const json_t *stored, int day_base, struct memory_pool *pool,
                                 struct interest_periods *out)
{
    const enum continuing_interest_rate_kind rule =
        index_in_string_list(later_interest_labels, json_member_str(stored, "runs"));
    const json_t *accrues = json_object_get(stored, "accrues");
    const char   *rate_text = json_member_str(stored, "rate_text");
    int64_t       rate = 0;
    if (accrues != NULL) return interest_periods_decode(accrues, day_base, pool, out);
    if (!decode_annual_rate(stored, "rate", &rate)) return false;
    if (rule != CONTINUING_AT_NAMED_RATE && rate_text[0] == 0) {
        if (rule == CONTINUING_AT_PENALTY_RATE)
            return add_contract_rate(stored, ACCRUES_ON_PRINCIPAL, "合同罚息利率", pool, out);
        return (rule != CONTINUING_AT_CONTRACT_RATE && rate == 0) ||
               (add_contract_rate(stored, ACCRUES_ON_PRINCIPAL, "合同", pool, out) &&
                add_contract_rate(stored, ACCRUES_ON_INTEREST, "合同", pool, out));
    }
    struct interest_period only = interest_period_at_rate(ACCRUES_ON_PRINCIPAL, rate, pool);
    if (rate_text[0] != 0) only.rate_text = rate_text;
    if (rate == 0 && rate_text[0] != 0 &&
        !judgment_rate_decode(bytes_str(rate_text), day_base, &only.rate))
        return false;
    POOL_APPEND(pool, *out, &only);
    return true;
}

static bool decode_interest(const json_t *stored, struct memory_pool *pool,
                            struct operative_part *p)
{
    const json_t           *periods = json_object_get(stored, "periods");
    struct undated_interest undated = {0};
    if (periods != NULL) return interest_periods_decode(periods, p->day_base, pool, &p->periods);
    (void)dated_amounts_decode(json_object_get(stored, "bases"), pool, &undated.bases);
    const bool fits = decode_undated_rates(stored, p->day_base, pool, &undated.rates);
    p->periods = interest_periods_from_undated(undated, p->sums, pool);
    return fits;
}

bool operative_part_record_decode(const json_t *stored, struct memory_pool *pool,
                                  struct operative_part *out)
{
    *out = operative_part_make_empty(
        index_in_string_list(decided_by_labels, json_member_str(stored, "paper")));
    (void)operative_part_fields_decode(stored, OPERATIVE_AS_ANSWERS, pool, out);
    out->is_fee_paid_to_plaintiff = true;
    out->has_damages = json_object_get(stored, "damages") != NULL;
    JSON_EACH(row, json_object_get(stored, "liable")) {
        struct liable_party party = liable_party_decode(row);
        party.key = json_member_str(row, "key");
        POOL_APPEND(pool, out->liable, &party);
    }
    (void)collateral_priorities_decode(json_object_get(stored, "priorities"), pool,
                                       &out->priorities);
    (void)paper_outcome_decode(json_object_get(stored, "check"), pool, &out->outcome);
    return decode_interest(stored, pool, out) && operative_part_has_usable_rates(out);
}

/* --- encoding an operative part for storage --------------------------------------------------- */

/* Sets the JSON field `name` to the text, or removes the field if the text is empty. */
static void set_or_remove_json_text(json_t *stored, const char *name, const char *text)
{
    json_object_del(stored, name);
    json_member_set(stored, name, bytes_str(text));
}

static void store_annual_rate(struct interest_periods rates, struct awarded_sums sums,
                              enum interest_base_kind base_kind, struct memory_pool *pool,
                              json_t *stored)
{
    static const char *const fields[] = {"rate", "compound_rate"};
    struct interest_stages   stages;
    char                     text[RATE_TEXT_SIZE];
    if (!interest_periods_to_stages(rates, base_kind, sums, pool, &stages) || stages.n == 0) return;
    const struct judgment_rate rate = stages.all->rate;
    if (rate.term == LPR_NONE && rate.fixed_rate > 0)
        set_or_remove_json_text(stored, fields[base_kind],
                                rate_format_as_percent(rate.fixed_rate, text));
}

/* Stores the released members. The averages of several rates are for releases without `accrues`.
 * Returns false if these members cannot express the periods. */
static bool store_undated_interest(const struct operative_part *p, struct memory_pool *pool,
                                   json_t *stored)
{
    struct undated_interest undated;
    if (!interest_periods_to_undated(p->periods, p->sums, p->counted_until, pool, &undated))
        return false;
    const struct interest_periods            rates = undated.rates;
    const enum continuing_interest_rate_kind rule = interest_periods_rule(rates);
    POOL_EACH(row, rates)
        if (rule == CONTINUING_AT_NAMED_RATE && row->source != RATE_IS_NAMED) return false;
    set_or_remove_json_text(stored, "runs", later_interest_labels[rule]);
    store_annual_rate(rates, p->sums, ACCRUES_ON_PRINCIPAL, pool, stored);
    store_annual_rate(rates, p->sums, ACCRUES_ON_INTEREST, pool, stored);
    if (undated.bases.n > 0)
        json_object_set_new(stored, "bases", dated_amounts_encode(undated.bases));
    if (rule != CONTINUING_AT_NAMED_RATE) return true;
    const bool is_whole =
        rates.all->base_kind == ACCRUES_ON_PRINCIPAL && rates.all->base == INTEREST_BASE_UNPAID;
    if (is_whole) set_or_remove_json_text(stored, "rate_text", rates.all->rate_text);
    if (rates.n > (size_t)is_whole)
        json_object_set_new(stored, "accrues", undated_rates_encode(rates, p->sums));
    return true;
}

/* The released members do not tell a base that the paper names from the unpaid principal. */
static bool names_awarded_principal_as_only_base(const struct operative_part *p)
{
    const struct interest_period *first = p->periods.all;
    return p->periods.n > 0 && first->base_kind == ACCRUES_ON_PRINCIPAL &&
           first->base == p->sums.principal && interest_period_next_day(p->periods, first) == 0;
}

static enum gz_err store_interest(const struct operative_part *p, json_t *stored)
{
    static const char *const            members[] = {"rate",    "compound_rate", "rate_text",
                                                     "accrues", "bases",         "periods"};
    DEFER(pool_fini) struct memory_pool pool = {0};
    for (size_t i = 0; i < COUNT_OF(members); i++) json_object_del(stored, members[i]);
    const bool is_released = store_undated_interest(p, &pool, stored);
    /* An older release cannot read this rate, and so names no debt instead of a wrong one. */
    if (!is_released) set_or_remove_json_text(stored, "rate_text", "见计息分段");
    if (!is_released || names_awarded_principal_as_only_base(p))
        TRY(json_put(stored, "periods", interest_periods_encode(p->periods)));
    return pool_check_for_failed_allocation(&pool);
}

/* A record's field is short, and the sentences for people can be written again. */
static enum gz_err store_outcome(struct paper_outcome outcome, json_t *stored)
{
    if (outcome.mark == MARK_UNSTATED) return GZ_OK;
    json_t *check = paper_outcome_encode(outcome);
    JSON_EACH(remark, json_object_get(check, "remarks")) json_object_del(remark, "says");
    return json_put(stored, "check", check);
}

enum gz_err operative_part_record_encode(const struct operative_part *p, json_t *answers)
{
    json_t *liable = json_array();
    TRY(json_put(answers, "liable", liable));
    POOL_EACH(one, p->liable)
        TRY(json_append(liable, liable_party_encode(one, json_pack("{s:s}", "key", one->key))));
    if (p->priorities.n > 0)
        TRY(json_put(answers, "priorities", collateral_priorities_encode(p->priorities)));
    TRY(store_interest(p, answers));
    TRY(store_outcome(p->outcome, answers));
    set_or_remove_json_text(answers, "paper", decided_by_labels[p->document_kind]);
    set_or_remove_json_text(answers, "runs_until",
                            p->interest_end == UNTIL_PAID ? ""
                                                          : interest_end_labels[p->interest_end]);
    set_or_remove_json_text(answers, "late_rate", p->late_rate);
    set_or_remove_json_text(answers, "other", p->other);
    if (p->days_to_pay < 0) json_object_del(answers, "days");
    return json_put(answers, "day_base", json_sprintf("%d", p->day_base));
}
