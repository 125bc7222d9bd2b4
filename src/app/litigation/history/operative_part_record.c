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
    const bool fits = interest_period_parse_rate(&row, words, 0, pool) &&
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

/* Records of older releases have rates and `bases` in place of `periods`. */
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
    TRY(json_put(answers, "periods", interest_periods_encode(p->periods)));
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
