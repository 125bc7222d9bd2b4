#include "app/loan/loan_claim_calculation.h"

#include <stdlib.h>
#include <string.h>

#include "app/loan/loan_calculation_input.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/claim_input_json.h"
#include "litigation/claim_result_json.h"
#include "litigation/daily_penalty_interest.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan/loan_calculation_json.h"
#include "litigation/json_calculation_in_growing_arena.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_remainder.h"

void loan_claim_fini(struct loan_claim *c)
{
    json_decref(c->input_json);
    json_decref(c->result_json);
    buf_fini(&c->input_memory);
    wiped_buf_fini(&c->result_memory);
    *c = (struct loan_claim){0};
}

/* --- calculating the claim -------------------------------------------------------------------- */

static enum gz_err calculate_loan_claim(const struct loan_facts *f,
                                        struct interest_rules interest_rules, struct date day,
                                        struct loan_claim *out, const char **why)
{
    DEFER(loan_claim_fini) struct loan_claim c = {.rows = f->rows.records, .input.day = day};
    TRY(loan_calc_input_from_records(f, interest_rules, &c.input_memory, &c.input));
    TRY(loan_calculate_claim(&c.input, &c.result_memory, &c.calculation, why));
    c.notes_n = c.calculation.claim.notes_n;
    *out = c;
    c = (struct loan_claim){0};
    return GZ_OK;
}

enum gz_err loan_claim_calculate(const struct loan_facts *f, struct interest_rules interest_rules,
                                 struct date day, struct loan_claim *out)
{
    const char *why = NULL;
    return calculate_loan_claim(f, interest_rules, day, out, &why);
}

enum gz_err loan_claim_classify_records_by_loan_note(const struct loan_facts *f,
                                                     struct loan_claim       *out)
{
    struct loan_facts whole = *f;
    whole.remainder = NULL;
    whole.basis = (struct loan_basis){.rule = LOAN_BASIS_RECORDS};
    return loan_claim_calculate(&whole, (struct interest_rules){0},
                                (struct date){INPUT_YEAR_LAST, 12, 31}, out);
}

void loan_claim_drop_judged_costs(const struct loan_facts *f, json_t *costs)
{
    for (size_t i = json_array_size(costs); f->remainder != NULL && i-- > 0;) {
        const struct date on = json_member_date(json_array_get(costs, i), "date");
        if (on.year == 0 || date_to_days(on) <= f->remainder->decided_on)
            json_array_remove(costs, i);
    }
}

static enum gz_err parse_json_buffer(const struct buf *text, json_t **out)
{
    return json_assign_or_fail_if_null(out, json_parse(buf_bytes(text)));
}

/* Returns the note's rate as a record writes it: "4.80" rather than "4.8". The result is empty if
 * no record has that rate. */
static struct bytes find_interest_rate_as_recorded(const struct loan_calc_result *a,
                                                   const struct loan_note        *n)
{
    const struct loan_entry *const sources[] = {n->drawdown, a->contract};
    for (size_t i = 0; i < COUNT_OF(sources); i++) {
        const struct bytes text = loan_entry_text(sources[i], LOAN_RATE);
        int64_t            rate = 0;
        if (input_rate_decode(text, &rate) && rate == n->claim_input.annual_rate) return text;
    }
    return (struct bytes){0};
}

/* Adds a loan note's interest interval (monthly or quarterly), its rate as recorded and its
 * remaining instalments to the JSON `note`. These fields do not affect the calculated sums, and are
 * there for scripts that read a suit's JSON. */
static enum gz_err add_loan_note_details(const struct loan_calc_result *a,
                                         const struct loan_note *n, json_t *note)
{
    DEFER(json_unref) json_t *schedule = json_array();
    const struct bytes        rate = find_interest_rate_as_recorded(a, n);
    const bool                is_quarterly = bytes_starts(n->repayment_method, BYTES_LIT("按季"));
    if (rate.n > 0) json_member_set(note, "annual_rate", rate);
    if (n->claim_input.pay_days_n > 0)
        json_object_set_new(note, "posting", json_string(is_quarterly ? "quarterly" : "monthly"));
    for (size_t i = 0; i < n->instalments_n && i < CLAIM_INSTALMENTS_MAX; i++) {
        const struct claim_instalment *row = &n->claim_input.schedule[i];
        json_t *one = json_pack("{s:o, s:o}", "due", json_of_date(row->due), "principal",
                                json_of_money(row->principal));
        TRY(json_append(schedule, one));
    }
    return n->instalments_n == 0 || json_object_set(note, "schedule", schedule) == 0 ? GZ_OK
                                                                                     : GZ_MEMORY;
}

static enum gz_err encode_claim_calculation_input(const struct loan_calc_result *a, json_t *costs,
                                                  json_t **out)
{
    DEFER(buf_fini) struct buf text = {0};
    size_t                     at = 0;
    TRY(claim_input_encode(&a->claim, &text));
    TRY(parse_json_buffer(&text, out));
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (n->is_sued)
            TRY(add_loan_note_details(a, n, json_array_get(json_object_get(*out, "notes"), at++)));
    return json_array_size(costs) == 0 || json_object_set(*out, "costs", costs) == 0 ? GZ_OK
                                                                                     : GZ_MEMORY;
}

/* Calculates the claim from `input`, the very JSON that the suit stores, so that anyone can repeat
 * the calculation. */
static enum gz_err calculate_claim_from_input_json(const json_t *input, json_t **result_json,
                                                   struct buf *why)
{
    DEFER(buf_fini) struct buf memory = {0}, out = {0};
    struct json_input_errors   refusals;
    struct claim_result        result;
    char                      *text = json_dumps(input, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    enum gz_err e = claim_calculate_from_json(bytes_str(text), &memory, &refusals, &result);
    struct claim_json_writer writer = {.steps = {.result = &result}};
    for (bool more = true; e == GZ_OK && more;)
        e = claim_json_write_next_chunk(&writer, &out, &more);
    free(text); /* Freed only now, because the names of the costs in `result` point into `text`. */
    if (e == GZ_MALFORMED) {
        (void)buf_add_all(why, "无法计算欠款：", refusals.first->detail, "（");
        (void)buf_add(why, refusals.first->pointer);
        (void)buf_add_str(why, "）");
    }
    TRY(e);
    return parse_json_buffer(&out, result_json);
}

enum gz_err loan_claim_calculate_and_encode_json(const struct loan_facts *f,
                                                 struct interest_rules    interest_rules,
                                                 struct date day, json_t *costs,
                                                 struct loan_claim *out, struct buf *why)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    const char                              *too_large = "";
    const enum gz_err e = calculate_loan_claim(f, interest_rules, day, &c, &too_large);
    if (e == GZ_LIMIT) (void)buf_add_str(why, too_large);
    TRY(e);
    if (c.notes_n > 0) TRY(encode_claim_calculation_input(&c.calculation, costs, &c.input_json));
    if (c.notes_n > 0) TRY(calculate_claim_from_input_json(c.input_json, &c.result_json, why));
    *out = c;
    c = (struct loan_claim){0};
    return GZ_OK;
}

int64_t loan_claim_total(const struct loan_claim *c)
{
    return money_fen(json_member_money(c->result_json, "total"));
}

enum gz_err loan_claim_encode_for_complaint(const struct loan_claim *c, json_t **input,
                                            json_t **result)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct date          cutoff = loan_basis_complaint_cutoff(&c->calculation);
    if (c->input_json == NULL ||
        date_to_days(cutoff) == date_to_days(c->calculation.claim.cutoff)) {
        *input = json_incref(c->input_json);
        *result = json_incref(c->result_json);
        return GZ_OK;
    }
    *input = json_copy(c->input_json);
    TRY(json_put(*input, "cutoff", json_of_date(cutoff)));
    return calculate_claim_from_input_json(*input, result, &why);
}

bool loan_note_is_in_list(const json_t *numbers, struct bytes no)
{
    JSON_EACH(item, numbers) {
        const char *number = json_string_value(item);
        if (number != NULL && id_numbers_match(bytes_str(number), no)) return true;
    }
    return false;
}

enum gz_err loan_claim_restrict_to_notes(struct loan_claim *c, const json_t *numbers, json_t *costs,
                                         struct buf *why)
{
    /* Casting away const is safe, because the claim owns both arrays. */
    struct loan_note       *notes = (struct loan_note *)(uintptr_t)c->calculation.notes;
    struct claim_loan_note *asked = (struct claim_loan_note *)(uintptr_t)c->calculation.claim.notes;
    c->notes_n = 0;
    c->calculation.claimed = (struct loan_sums){0};
    for (struct loan_note *n = notes; n < notes + c->calculation.notes_n; n++) {
        n->is_sued = n->is_sued && loan_note_is_in_list(numbers, n->no);
        if (!n->is_sued) continue;
        asked[c->notes_n++] = n->claim_input;
        c->calculation.claimed = loan_sums_add(c->calculation.claimed, n->claimed);
    }
    c->calculation.claim.notes_n = c->notes_n;
    if (c->notes_n == 0) return GZ_OK;
    TRY(encode_claim_calculation_input(&c->calculation, costs, &c->input_json));
    return calculate_claim_from_input_json(c->input_json, &c->result_json, why);
}

const struct voucher_record *loan_claim_source_record_of_entry(const struct loan_claim *c,
                                                               const struct loan_entry *e)
{
    return &c->rows[e->record_index];
}

static bool is_setting_used(const struct loan_calc_result   *a,
                            struct loan_field_name_and_value setting)
{
    const enum loan_field field = loan_field_from_name(LOAN_KIND_CONTRACT, setting.name);
    if (bytes_eq(setting.name, BYTES_LIT(LOAN_SURCHARGE_SETTING)))
        return loan_find_screening_result(a, SCREENING_LOAN_PENALTY_SET) != NULL;
    return field != LOAN_FIELDS_N && setting.value.n > 0 &&
           !loan_entry_has_field(&a->entries[a->contract->record_index], field);
}

enum gz_err loan_claim_list_fallback_interest_terms(const struct loan_claim *c, struct buf *out)
{
    for (size_t i = 0; c->calculation.contract != NULL && i < c->input.settings_n; i++) {
        const struct loan_field_name_and_value setting = c->input.settings[i];
        if (!is_setting_used(&c->calculation, setting)) continue;
        TRY(buf_addf(out, "%s%.*s=", out->n > 0 ? " " : "", (int)setting.name.n,
                     (const char *)setting.name.p));
        TRY(buf_add(out, setting.value));
    }
    return GZ_OK;
}

/* --- saving the claim with a draft suit, and finding later changes ---------------------------- */

json_t *loan_claim_encode_snapshot(const struct loan_claim *c)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t        *kept = NULL;
    if (loan_result_encode_json(&c->calculation, NULL, &text) != GZ_OK ||
        parse_json_buffer(&text, &kept) != GZ_OK ||
        json_object_set_new(kept, "day", json_of_date(c->calculation.day)) != 0)
        return NULL;
    return json_incref(kept);
}

bool loan_claim_decode_sums(const json_t *suit, struct date *day, struct loan_sums *out)
{
    const json_t *result = json_object_get(suit, "result");
    *day = json_member_date(json_object_get(suit, "claim"), "cutoff");
    *out = (struct loan_sums){money_fen(json_member_money(result, "principal")),
                              money_fen(json_member_money(result, "interest")),
                              money_fen(json_member_money(result, "penalty")),
                              money_fen(json_member_money(result, "compound"))};
    return day->year != 0 && json_is_object(result);
}

static enum gz_err find_changes_since_snapshot(const struct loan_claim              *current,
                                               struct bytes                          snapshot,
                                               struct loan_changes_since_suit_draft *out,
                                               bool                                 *is_new)
{
    DEFER(wiped_buf_fini) struct buf        memory = {0};
    struct json_input_errors                refusals;
    struct loan_claim_saved_with_draft_suit suit;
    const char                             *why = NULL;
    const enum gz_err e = json_calculation_run_in_arena(loan_decode_claim_saved_with_draft,
                                                        snapshot, &memory, &refusals, &suit);
    TRY(e == GZ_MALFORMED ? GZ_CORRUPT : e);
    for (size_t i = 0; is_new != NULL && i < current->calculation.findings_n; i++)
        is_new[i] = loan_problem_newly_blocks_filing(&current->calculation.findings[i], &suit);
    return loan_find_changes_since_suit_was_drafted(&current->input, &current->calculation, &suit,
                                                    out, &why);
}

enum gz_err loan_claim_changes_since_snapshot(const struct loan_claim              *current,
                                              const json_t                         *snapshot,
                                              struct loan_changes_since_suit_draft *out,
                                              bool                                 *is_new)
{
    DEFER(free_secret_text) char *text = json_dumps(snapshot, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    return find_changes_since_snapshot(current, bytes_str(text), out, is_new);
}

bool suit_claims_loan_note(const json_t *suit, struct bytes no)
{
    JSON_EACH(note, json_object_get(suit, "notes")) {
        const char *own = json_string_value(json_object_get(note, "no"));
        if (own != NULL && bytes_eq(bytes_str(own), no)) return true;
    }
    return false;
}

/* --- calculating the interest that each further day adds -------------------------------------- */

/* Adds one day's interest for each loan note in the suit's result. amount_member and rate_member
 * name the JSON fields that hold the amount and the rate. */
static enum gz_err add_daily_interest(const json_t *suit, const char *amount_member,
                                      const char                        *rate_member,
                                      struct daily_penalty_interest_sum *sum)
{
    const json_t *asked = json_object_get(json_object_get(suit, "claim"), "notes");
    const json_t *notes = json_object_get(json_object_get(suit, "result"), "notes"), *note;
    size_t        i;
    json_array_foreach(notes, i, note) {
        const json_t *base = json_object_get(json_array_get(asked, i), "day_base");
        const char   *owed = json_string_value(json_object_get(note, amount_member));
        const char   *rate = json_string_value(json_object_get(note, rate_member));
        struct money  amount;
        if (owed == NULL || rate == NULL) return GZ_MALFORMED;
        TRY(money_decode(bytes_str(owed), &amount));
        TRY(daily_interest_add_loan_note(sum, amount, bytes_str(rate),
                                         base == NULL ? 360 : (int)json_integer_value(base)));
    }
    return GZ_OK;
}

enum gz_err claim_calculate_daily_penalty(const json_t *suit, struct money *out)
{
    struct daily_penalty_interest_sum d = {0};
    TRY(add_daily_interest(suit, "overdue", "penalty_rate", &d));
    *out = daily_interest_rounded_total(&d);
    return GZ_OK;
}

enum gz_err claim_calculate_daily_interest(const json_t *suit, struct money *out)
{
    struct daily_penalty_interest_sum d = {0};
    if (json_object_get(json_object_get(suit, "result"), "notes") == NULL) return GZ_MALFORMED;
    /* Principal that the complaint declares due changes its rate on a day that the suit lacks. */
    JSON_EACH(warning, json_object_get(json_object_get(suit, "result"), "warnings"))
        if (json_member_is(warning, "code", "not_due")) return GZ_MALFORMED;
    TRY(add_daily_interest(suit, "overdue", "penalty_rate", &d));
    TRY(add_daily_interest(suit, "interest", "compound_rate", &d));
    *out = daily_interest_rounded_total(&d);
    return GZ_OK;
}
