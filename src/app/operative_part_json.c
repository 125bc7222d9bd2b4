#include "app/operative_part_json.h"

#include "app/operative_part_fields.h"
#include "app/paper_outcome_json.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/daily_penalty_interest.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_event.h"

enum { LIABLE_MAX = 200 };

static const char *const kind_codes[] = {"", "judgment", "settlement", NULL};
static const char *const accrual_codes[] = {"principal", "interest", NULL};
static const char *const end_codes[] = {"paid", "effective", "pay_by", NULL};
static const char *const piece_codes[] = {"same", "wording", "material", NULL};

#define PUT_FEN(name, fen) PUT(name, money_of_fen(fen))

json_t *dated_amounts_encode(struct dated_sums list)
{
    json_t *rows = json_array();
    POOL_EACH(one, list)
        json_array_append_new(rows, JSON_OBJECT_OF(PUT("on", date_of_days(one->day)),
                                                   PUT_FEN("amount", one->amount)));
    return rows;
}

static json_t *period_json(const struct interest_period *row)
{
    char       text[RATE_TEXT_SIZE];
    const bool is_fixed =
        row->rate.term == LPR_NONE && (row->source == RATE_IS_NAMED || row->rate.fixed_rate > 0);
    const bool is_plain_yearly = is_fixed && row->surcharge_ppm == 0 && row->rate.ceiling == 0 &&
                                 bytes_starts(bytes_str(row->rate_text), BYTES_LIT("年利率"));
    return JSON_OBJECT_OF(
        PUT("on", accrual_codes[row->base_kind]),
        PUT_IF(row->from != 0, "from", date_of_days(row->from)),
        PUT_IF(row->base != INTEREST_BASE_UNPAID, "base", money_of_fen(row->base)),
        PUT_IF(row->balance != 0, "balance", money_of_fen(row->balance)),
        PUT_IF(is_fixed, "rate", rate_format_as_percent(row->rate.fixed_rate, text)),
        PUT_IF(!is_plain_yearly, "rate_text", row->rate_text));
}

json_t *interest_periods_encode(struct interest_periods list)
{
    json_t *rows = json_array();
    POOL_EACH(row, list) json_array_append_new(rows, period_json(row));
    return rows;
}

json_t *liable_party_encode(const struct liable_party *party, json_t *party_json)
{
    const char *limit = party->is_principal_limit ? "max_principal" : "max";
    json_object_update_new(
        party_json, JSON_OBJECT_OF(PUT("part", liability_codes[party->liability]),
                                   PUT_IF(party->limit > 0, limit, money_of_fen(party->limit))));
    return party_json;
}

json_t *liable_parties_encode(struct liable_parties list)
{
    json_t *rows = json_array();
    POOL_EACH(one, list)
        json_array_append_new(
            rows, liable_party_encode(one, json_pack("{s:i}", "party", one->party_number)));
    return rows;
}

json_t *collateral_priorities_encode(struct collateral_priorities list)
{
    json_t *rows = json_array();
    POOL_EACH(one, list)
        json_array_append_new(rows, JSON_OBJECT_OF(PUT("item", json_integer(one->item)),
                                                   PUT("granted", one->is_granted)));
    return rows;
}

json_t *orders_differences_encode(struct orders_differences list)
{
    json_t *rows = json_array();
    POOL_EACH(one, list)
        json_array_append_new(rows,
                              JSON_OBJECT_OF(PUT("kind", piece_codes[one->kind]),
                                             PUT("sentence", json_integer(one->sentence)),
                                             PUT("data", one->data), PUT("paper", one->paper)));
    return rows;
}

/* Only stored files have these types. The first has `accrues` and `bases` in place of `periods`. */
#define OPERATIVE_V1 "guzheng/operative/v1"
#define OPERATIVE_V2 "guzheng/operative/v2"
#define OPERATIVE_V3 "guzheng/operative/v3"

json_t *operative_part_to_json(const struct operative_part *p)
{
    const bool is_agreed = p->document_kind == DECIDED_BY_SETTLEMENT;
    json_t    *json = JSON_OBJECT_OF(
        PUT("type", OPERATIVE_TYPE), PUT_IF(is_agreed, "kind", kind_codes[p->document_kind]),
        PUT("periods", interest_periods_encode(p->periods)),
        PUT_IF(p->interest_end != UNTIL_PAID, "accrues_until",
               p->interest_end == UNTIL_NAMED_DAY ? json_of_date(date_of_days(p->interest_until))
                                                  : json_string(end_codes[p->interest_end])),
        PUT_IF(p->on_default != DEFAULT_UNSTATED, "on_default", on_default_codes[p->on_default]),
        PUT_IF(is_agreed, "delay", (bool)(p->delay != DELAY_INTEREST_REPLACED)),
        PUT("liable", liable_parties_encode(p->liable)),
        PUT_IF(p->priorities.n > 0, "priorities", collateral_priorities_encode(p->priorities)),
        PUT_IF(p->outcome.mark != MARK_UNSTATED, "check", paper_outcome_encode(p->outcome)),
        PUT_IF(p->differences.n > 0, "differences", orders_differences_encode(p->differences)));
    return operative_part_fields_encode(p, OPERATIVE_AS_FILE, json);
}

/* Each of the following read functions sets *is_valid to false if the JSON member is invalid. */

static bool json_has_member(const json_t *object, const char *name)
{
    return json_object_get(object, name) != NULL;
}

static int64_t read_amount_in_fen(const json_t *object, const char *name, bool *is_valid)
{
    struct money sum = {0};
    *is_valid &= input_money_decode(json_member_bytes(object, name), &sum);
    return money_fen(sum);
}

/* Reads a date as a day number, which is 0 if the JSON member is absent. */
static int32_t read_date_member_as_days(const json_t *object, const char *name, bool *is_valid)
{
    struct date day = {0};
    if (json_has_member(object, name))
        *is_valid &= input_date_decode(json_member_bytes(object, name), &day);
    return days_since_1970_or_zero(day);
}

static int read_enum_code(const json_t *object, const char *name, const char *const *codes,
                          bool *is_valid)
{
    const int place = index_in_string_list(codes, json_member_str(object, name));
    *is_valid &= json_member_is(object, name, codes[place]);
    return place;
}

static int read_bounded_int_member(const json_t *object, const char *name, int max, bool *is_valid)
{
    const json_int_t n = json_member_int(object, name);
    *is_valid &= json_is_integer(json_object_get(object, name)) && n >= 0 && n <= max;
    return *is_valid ? (int)n : 0;
}

static bool is_list_or_absent(const json_t *rows, size_t max)
{
    return rows == NULL || (json_is_array(rows) && json_array_size(rows) <= max);
}

bool dated_amounts_decode(const json_t *rows, struct memory_pool *pool, struct dated_sums *out)
{
    bool fits = is_list_or_absent(rows, OWED_INSTALMENTS_MAX);
    JSON_EACH(row, rows) {
        const struct dated_sum one = {read_date_member_as_days(row, "on", &fits),
                                      read_amount_in_fen(row, "amount", &fits)};
        fits &= one.day != 0;
        POOL_APPEND(pool, *out, &one);
    }
    return fits;
}

bool interest_periods_decode(const json_t *rows, int days_per_year, struct memory_pool *pool,
                             struct interest_periods *out)
{
    bool fits = is_list_or_absent(rows, INTEREST_PERIODS_MAX);
    JSON_EACH(json, rows) {
        int64_t    yearly = 0;
        const bool has_yearly =
            rate_parse_percent(json_member_bytes(json, "rate"), &yearly) == GZ_OK;
        struct interest_period row =
            interest_period_at_rate(read_enum_code(json, "on", accrual_codes, &fits), yearly, pool);
        row.from = read_date_member_as_days(json, "from", &fits);
        if (json_has_member(json, "base")) row.base = read_amount_in_fen(json, "base", &fits);
        if (json_has_member(json, "balance"))
            row.balance = read_amount_in_fen(json, "balance", &fits);
        fits &= json_has_member(json, "rate_text")
                    ? interest_period_parse_rate(&row, json_member_str(json, "rate_text"),
                                                 days_per_year, pool)
                    : has_yearly;
        if (row.source != RATE_IS_NAMED) row.rate.fixed_rate = yearly;
        fits &= !has_yearly || row.rate.fixed_rate == yearly;
        POOL_APPEND(pool, *out, &row);
    }
    interest_periods_sort(*out);
    return fits;
}

struct liable_party liable_party_decode(const json_t *row)
{
    const int64_t principal = money_fen(json_member_money(row, "max_principal"));
    return (struct liable_party){
        "", liability_of_code(json_member_str(row, "part")),
        principal > 0 ? principal : money_fen(json_member_money(row, "max")), principal > 0, 0};
}

static bool decode_liable_parties(const json_t *rows, struct memory_pool *pool,
                                  struct operative_part *p)
{
    bool fits = rows != NULL && is_list_or_absent(rows, LIABLE_MAX);
    JSON_EACH(row, rows) {
        struct liable_party one = liable_party_decode(row);
        one.party_number = read_bounded_int_member(row, "party", INT16_MAX, &fits);
        fits &=
            one.liability != LIABLE_UNNAMED &&
            operative_part_find_liable_party(p, one.party_number) == NULL &&
            json_has_member(row, "max") + json_has_member(row, "max_principal") == (one.limit > 0);
        if (!fits) return false;
        POOL_APPEND(pool, p->liable, &one);
    }
    return fits;
}

bool collateral_priorities_decode(const json_t *rows, struct memory_pool *pool,
                                  struct collateral_priorities *out)
{
    bool fits = is_list_or_absent(rows, INT16_MAX);
    JSON_EACH(row, rows) {
        const struct collateral_priority one = {
            read_bounded_int_member(row, "item", INT16_MAX, &fits),
            json_member_bool(row, "granted")};
        POOL_APPEND(pool, *out, &one);
    }
    return fits;
}

static bool decode_differences(const json_t *rows, struct memory_pool *pool,
                               struct operative_part *p)
{
    bool fits = is_list_or_absent(rows, INT16_MAX);
    JSON_EACH(row, rows) {
        const struct orders_piece one = {read_enum_code(row, "kind", piece_codes, &fits),
                                         read_bounded_int_member(row, "sentence", INT16_MAX, &fits),
                                         json_member_str(row, "data"),
                                         json_member_str(row, "paper")};
        POOL_APPEND(pool, p->differences, &one);
    }
    return fits;
}

static bool decode_undated_interest(const json_t *json, struct memory_pool *pool,
                                    struct operative_part *p)
{
    struct undated_interest undated = {0};
    const json_t           *rates = json_object_get(json, "accrues");
    bool fits = rates != NULL && p->counted_until != 0 &&
                interest_periods_decode(rates, p->day_base, pool, &undated.rates) &&
                dated_amounts_decode(json_object_get(json, "bases"), pool, &undated.bases);
    POOL_EACH(row, undated.rates)
        fits &= row->from == 0 && row->base != INTEREST_BASE_UNPAID && row->source == RATE_IS_NAMED;
    p->periods = interest_periods_from_undated(undated, p->sums, pool);
    return fits;
}

static bool decode_interest(const json_t *json, struct memory_pool *pool, struct operative_part *p)
{
    bool fits = true;
    p->interest_end = index_in_string_list(end_codes, json_member_str(json, "accrues_until"));
    if (!json_member_is(json, "accrues_until", end_codes[p->interest_end]))
        p->interest_until = read_date_member_as_days(json, "accrues_until", &fits);
    if (p->interest_until != 0) p->interest_end = UNTIL_NAMED_DAY;
    if (!fits || (p->day_base != 360 && p->day_base != 365)) return false;
    if (json_member_is(json, "type", OPERATIVE_V1)) return decode_undated_interest(json, pool, p);
    const json_t *periods = json_object_get(json, "periods");
    return periods != NULL && interest_periods_decode(periods, p->day_base, pool, &p->periods) &&
           (p->counted_until != 0 || p->document_kind == DECIDED_BY_JUDGMENT);
}

static bool decode_settlement_terms(const json_t *json, struct operative_part *p)
{
    struct judgment_rate rate;
    bool                 fits = true;
    p->on_default = read_enum_code(json, "on_default", on_default_codes, &fits);
    p->delay = json_is_false(json_object_get(json, "delay")) ? DELAY_INTEREST_REPLACED
                                                             : DELAY_INTEREST_APPLIES;
    return fits && (p->late_rate[0] == 0 ||
                    judgment_rate_decode(bytes_str(p->late_rate), p->day_base, &rate));
}

enum gz_err operative_part_from_json(const json_t *json, struct memory_pool *pool,
                                     struct operative_part *out)
{
    bool fits = true;
    if (!json_is_object(json)) return GZ_MALFORMED;
    if (!json_member_is(json, "type", OPERATIVE_TYPE) &&
        !json_member_is(json, "type", OPERATIVE_V3) &&
        !json_member_is(json, "type", OPERATIVE_V2) && !json_member_is(json, "type", OPERATIVE_V1))
        return GZ_MISMATCH;
    const bool is_agreed = read_enum_code(json, "kind", kind_codes, &fits) == DECIDED_BY_SETTLEMENT;
    struct operative_part p =
        operative_part_make_empty(is_agreed ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT);
    fits = fits && operative_part_fields_decode(json, OPERATIVE_AS_FILE, pool, &p) &&
           p.sums.fee <= p.fee_total && p.preservation_fee + p.publication_fee <= p.fee_total &&
           p.fee_part_to_plaintiff <= p.sums.fee && decode_interest(json, pool, &p) &&
           paper_outcome_decode(json_object_get(json, "check"), pool, &p.outcome) &&
           decode_liable_parties(json_object_get(json, "liable"), pool, &p) &&
           collateral_priorities_decode(json_object_get(json, "priorities"), pool, &p.priorities) &&
           decode_differences(json_object_get(json, "differences"), pool, &p) &&
           (!is_agreed || decode_settlement_terms(json, &p));
    TRY(pool_check_for_failed_allocation(pool));
    if (fits) *out = p;
    return fits ? GZ_OK : GZ_MALFORMED;
}
