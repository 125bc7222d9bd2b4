#include "app/loan/claim_from_disclosed_records.h"

#include "app/loan/books_claim.h"
#include "app/loan/loan_claim_calculation.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/loan/loan_remainder.h"
#include "litigation/loan_event.h"

const struct voucher_record *claim_from_disclosed_exhibit(const struct voucher *v)
{
    const struct voucher_record *exhibit = NULL;
    for (size_t i = 0; i < v->records_n; i++)
        if (bytes_eq(v->records[i].kind, BYTES_LIT("case.exhibit")) &&
            books_claim_is_calculation_title(voucher_value(v, &v->records[i], "title").text))
            exhibit = &v->records[i];
    return exhibit;
}

struct bytes claim_from_disclosed_exhibit_field(const struct voucher *v, const char *field)
{
    return voucher_value(v, claim_from_disclosed_exhibit(v), field).text;
}

static json_t *interest_settings_from_disclosed_exhibit(const struct voucher *v)
{
    json_t      *terms = json_object();
    struct bytes text = claim_from_disclosed_exhibit_field(v, "terms");
    while (text.n > 0) {
        const size_t end = bytes_find(text, ' '), sign = bytes_find(text, '=');
        if (sign < end)
            json_object_setn_new(terms, (const char *)text.p, sign,
                                 json_stringn((const char *)text.p + sign + 1, end - sign - 1));
        text = bytes_slice(text, end + (end < text.n), text.n);
    }
    return terms;
}

static json_t *day_number_to_json(int32_t day)
{
    return json_of_date(date_of_days(day));
}

/* Adds the loan note's whole repayment plan, with due dates adjusted for holidays, to the input of
 * the claim calculation. A judge can then recalculate the claim for a later date or without the
 * acceleration. The bank's own input stops at its cutoff date, and does not adjust due dates after
 * an acceleration. */
static enum gz_err add_full_repayment_plan(const struct loan_note *n, json_t *note)
{
    DEFER(json_unref) json_t     *pay_days = json_array();
    const struct loan_instalment *row = n->rows;
    for (; row->due < n->maturity && json_array_size(pay_days) < CLAIM_PAY_DAYS_MAX; row++)
        if (row->interest > 0 && row->due > date_to_days(n->claim_input.interest_from))
            TRY(json_append(pay_days,
                            JSON_OBJECT_OF(PUT("to", day_number_to_json(row->due)),
                                           PUT("due", day_number_to_json(row->adjusted_due)))));
    row = n->rows;
    JSON_EACH(instalment, json_object_get(note, "schedule")) {
        const int64_t due = date_to_days(json_member_date(instalment, "due"));
        while (row->adjusted_due < due) row++;
        TRY(json_put(instalment, "due", day_number_to_json(row->adjusted_due)));
    }
    return json_array_size(pay_days) == 0 ? GZ_OK
                                          : json_put(note, "pay_days", json_incref(pay_days));
}

/* Adds the changes of the note's rate after the cutoff, through which a judge may count on. The
 * complaint names the rate at its cutoff, and a judgment must not exceed it. LAW 民事诉讼法#211 */
static enum gz_err add_later_rate_changes(const struct loan_note *n, int32_t cutoff, json_t *note)
{
    const size_t  first = value_timeline_period_index(&n->rates, cutoff) + 1;
    const int64_t claimed = n->rates.periods[first - 1].value;
    int64_t       in_force = claimed;
    for (size_t i = first; i < n->rates.n; i++) {
        const struct value_timeline_period later = n->rates.periods[i];
        const int64_t                      rate = later.value < claimed ? later.value : claimed;
        json_t                            *steps = json_object_get(note, "rate_steps");
        char                               text[RATE_TEXT_SIZE];
        if (rate == in_force || json_array_size(steps) == CLAIM_RATE_STEPS_MAX) continue;
        in_force = rate;
        if (steps == NULL) TRY(json_put(note, "rate_steps", steps = json_array()));
        TRY(json_append(
            steps,
            JSON_OBJECT_OF(PUT("from", day_number_to_json(later.first_day)),
                           PUT("annual_rate", json_string(rate_format_as_percent(rate, text))))));
    }
    return GZ_OK;
}

/* A court starts from a balance only if the exhibit says so. */
static struct loan_basis basis_of_disclosed_exhibit(const struct voucher *records,
                                                    struct date           cutoff)
{
    const struct bytes balances = claim_from_disclosed_exhibit_field(records, "basis");
    return (struct loan_basis){balances.n > 0 ? LOAN_BASIS_OF_EXHIBIT : LOAN_BASIS_RECORDS,
                               balances, days_since_1970_or_zero(cutoff)};
}

static enum gz_err add_books_to_claim(const struct loan_calc_result *a, json_t *claim)
{
    DEFER(json_unref) json_t *notes = json_array();
    int64_t                   unexplained = 0;
    if (books_claim_summarise(a).day.year == 0) return GZ_OK;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->books != NULL) unexplained += n->books->unexplained;
        if (!n->is_sued) continue;
        TRY(json_append(notes,
                        JSON_OBJECT_OF(PUT("no", n->normalised_no),
                                       PUT_IF_ANY("balance", books_claim_encode_balance(a, n)))));
    }
    TRY(json_put(claim, "claimed_notes", json_incref(notes)));
    TRY(json_put(claim, "unexplained", json_of_money(money_of_fen(unexplained))));
    return books_claim_add_basis(a, claim);
}

enum gz_err claim_from_disclosed_records(const struct voucher *records, struct date cutoff,
                                         struct date served_on, json_t *costs, json_t **out)
{
    const struct bytes    stated = claim_from_disclosed_exhibit_field(records, "remainder");
    struct loan_remainder remainder;
    if (stated.n > 0) TRY(loan_remainder_decode(stated, &remainder));
    struct served_complaint   served = {.day = days_since_1970_or_zero(served_on)};
    const struct loan_facts   facts = {.rows = *records,
                                       .remainder = stated.n > 0 ? &remainder : NULL,
                                       .served_complaints = {&served, served_on.year != 0},
                                       .basis = basis_of_disclosed_exhibit(records, cutoff)};
    DEFER(json_unref) json_t *terms = interest_settings_from_disclosed_exhibit(records);
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    DEFER(buf_fini) struct buf               why = {0};
    int64_t                                  drawn = 0;
    TRY(loan_claim_calculate_and_encode_json(&facts, (struct interest_rules){.of_branch = terms},
                                             cutoff, costs, &claim, &why));
    if (claim.result_json == NULL) return GZ_MISSING;
    if (loan_find_screening_result(&claim.calculation, SCREENING_LOAN_RECORD) != NULL)
        return GZ_MALFORMED;
    const json_t *asked = json_object_get(claim.input_json, "notes");
    json_t       *numbers = json_array();
    TRY(json_put(claim.result_json, "note_numbers", numbers));
    for (size_t i = 0, sued_n = 0; i < claim.calculation.notes_n; i++) {
        const struct loan_note *note = &claim.calculation.notes[i];
        if (!note->is_sued) continue;
        drawn += note->drawn;
        TRY(json_append(numbers, json_of_bytes(note->no)));
        json_t *input = json_array_get(asked, sued_n++);
        if (note->books == NULL) TRY(add_full_repayment_plan(note, input));
        TRY(add_later_rate_changes(note, days_since_1970_or_zero(cutoff), input));
    }
    if (json_object_set_new(claim.result_json, "drawn", json_of_money(money_of_fen(drawn))) != 0 ||
        json_object_set(claim.result_json, "question", claim.input_json) != 0)
        return GZ_MEMORY;
    if (loan_find_screening_result(&claim.calculation, SCREENING_LOAN_PENALTY_SET) != NULL)
        TRY(json_put(claim.result_json, "is_surcharge_stated", json_true()));
    if (loan_find_screening_result(&claim.calculation, SCREENING_LOAN_PENALTY_UNKNOWN) != NULL)
        TRY(json_put(claim.result_json, "lacks_penalty_rate", json_true()));
    TRY(add_books_to_claim(&claim.calculation, claim.result_json));
    *out = json_incref(claim.result_json);
    return GZ_OK;
}

struct bytes claim_from_disclosed_note_number(const json_t *claim, size_t index)
{
    return json_string_bytes(json_array_get(json_object_get(claim, "note_numbers"), index));
}

bool claim_from_disclosed_uses_stated_surcharge(const json_t *claim)
{
    return json_is_true(json_object_get(claim, "is_surcharge_stated"));
}

bool claim_from_disclosed_lacks_penalty_rate(const json_t *claim)
{
    return json_is_true(json_object_get(claim, "lacks_penalty_rate"));
}

struct disclosed_books claim_from_disclosed_books(const json_t         *claim,
                                                  const struct voucher *records)
{
    struct disclosed_books out = {
        .balances = claim != NULL ? json_member_bytes(claim, "basis")
                                  : claim_from_disclosed_exhibit_field(records, "basis"),
        .unexplained = json_member_money(claim, "unexplained")};
    for (struct bytes rest = out.balances; rest.n > 0;) {
        const size_t end = bytes_find(rest, ' ');
        struct date  day;
        if (date_decode(bytes_slice(rest, 0, bytes_find(rest, '#')), &day) == GZ_OK &&
            date_to_days(day) > days_since_1970_or_zero(out.day))
            out.day = day;
        rest = bytes_slice(rest, end + (end < rest.n), rest.n);
    }
    JSON_EACH(note, json_object_get(claim, "claimed_notes")) {
        const json_t *balance = json_object_get(note, "balance");
        out.reserves_interest |= balance != NULL && !json_member_bool(balance, "is_complete");
        out.has_current_rate |= json_member_bool(balance, "is_rate_current");
    }
    return out;
}

enum gz_err claim_from_disclosed_find_note(const json_t *claim, struct bytes normalised_no,
                                           size_t *out)
{
    const json_t *notes = json_object_get(claim, "claimed_notes");
    for (size_t i = 0; i < json_array_size(notes); i++) {
        if (!bytes_eq(json_member_bytes(json_array_get(notes, i), "no"), normalised_no)) continue;
        *out = i;
        return GZ_OK;
    }
    return GZ_MISSING;
}
