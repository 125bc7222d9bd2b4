#include "app/litigation/history/operative_part_record.h"

#include "app/operative_part_fields.h"
#include "app/operative_part_json.h"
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

/* Without a list "accrues", a rate that the court named applies to the whole principal. */
static bool decode_interest_rates(const json_t *stored, struct memory_pool *pool,
                                  struct operative_part *p)
{
    const json_t *accrues = json_object_get(stored, "accrues");
    const char   *rate_text = json_member_str(stored, "rate_text");
    int64_t       rate = 0;
    if (accrues != NULL)
        return continuing_interest_decode(accrues, p->day_base, pool, &p->continuing_interest);
    if (p->interest_rule != CONTINUING_AT_NAMED_RATE && rate_text[0] == 0)
        return decode_annual_rate(stored, "rate", &p->contract_rate) &&
               decode_annual_rate(stored, "compound_rate", &p->contract_compound_rate);
    if (!decode_annual_rate(stored, "rate", &rate)) return false;
    struct continuing_interest only =
        continuing_interest_make_fixed_rate(ACCRUES_ON_PRINCIPAL, p->sums.principal, rate, pool);
    if (rate_text[0] != 0) only.rate_text = rate_text;
    if (rate == 0 && rate_text[0] != 0 &&
        !judgment_rate_decode(bytes_str(rate_text), p->day_base, &only.rate))
        return false;
    POOL_APPEND(pool, p->continuing_interest, &only);
    return true;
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
    return decode_interest_rates(stored, pool, out) && operative_part_has_usable_rates(out);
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

enum gz_err operative_part_record_encode(const struct operative_part *p, json_t *answers)
{
    json_t *liable = json_array();
    TRY(json_put(answers, "liable", liable));
    POOL_EACH(one, p->liable)
        TRY(json_append(liable, liable_party_encode(one, json_pack("{s:s}", "key", one->key))));
    if (p->priorities.n > 0)
        TRY(json_put(answers, "priorities", collateral_priorities_encode(p->priorities)));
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
