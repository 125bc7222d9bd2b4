#include "litigation/recalculated_claim.h"

#include "litigation/claim_interest_account.h"
#include "litigation/claim_input_json.h"
#include "litigation/json_calculation_in_growing_arena.h"
#include "litigation/unchecked_claim.h"

struct claim_recalculation_state {
    const struct claimed_sums           *claimed;
    const struct judge_findings_of_fact *facts;
    struct recalculated_claim           *out;
    struct claim_input                   in;
    /* The first day for which no interest is calculated: claim_cutoff as in the complaint, and
     * found_cutoff after applying the judge's findings. */
    struct date                          claim_cutoff, found_cutoff;
    bool has_later_term; /* by the judge's findings, some principal is due later than claimed */
    bool is_served;      /* the service of the complaint has made the loan due */
};

void recalculated_claim_fini(struct recalculated_claim *f)
{
    buf_fini(&f->memory);
}

bool recalculated_claim_has_amounts(const struct recalculated_claim *f)
{
    return f->obstacle != OBSTACLE_EARLIER_REPAYMENT &&
           f->obstacle != OBSTACLE_BALANCE_OF_OTHER_DAY &&
           f->obstacle != OBSTACLE_BALANCE_ABOVE_BOOKS;
}

bool recalculated_claim_is_reduced(const struct recalculated_claim *f)
{
    return f->total_as_of_claim < f->claimed.total || f->repaid_later > 0;
}

struct claim_payment_split recalculated_claim_printed_parts(const struct recalculated_claim *f,
                                                            struct claim_payment_split       parts)
{
    if (!f->is_lump) return parts;
    return (struct claim_payment_split){.costs = parts.costs,
                                        .interest = parts.interest + parts.penalty + parts.compound,
                                        .principal = parts.principal};
}

fen claim_payment_split_total(struct claim_payment_split s)
{
    return s.principal + s.interest + s.penalty + s.compound + s.costs;
}

struct claim_payment_split claim_result_amounts_by_component(const struct claim_result *r)
{
    return (struct claim_payment_split){r->costs, r->interest, r->penalty, r->compound,
                                        r->principal};
}

static struct claim_payment_split subtract_claim_amounts(struct claim_payment_split a,
                                                         struct claim_payment_split b)
{
    return (struct claim_payment_split){a.costs - b.costs, a.interest - b.interest,
                                        a.penalty - b.penalty, a.compound - b.compound,
                                        a.principal - b.principal};
}

static fen min_fen_amount(fen a, fen b)
{
    return a < b ? a : b;
}

static bool is_earlier_day(struct date a, struct date b)
{
    return date_to_days(a) < date_to_days(b);
}

/* Returns the later of two dates. An absent date (the year 0) is ignored. */
static struct date later_date(struct date a, struct date b)
{
    return b.year != 0 && (a.year == 0 || is_earlier_day(a, b)) ? b : a;
}

static struct date add_days(struct date day, int days)
{
    return date_of_days(date_to_days(day) + days);
}

/* --- replacing the books' balance with the one that the judge has found ----------------------- */

static enum gz_err apply_found_balance(const struct claim_recalculation_state *r,
                                       struct claim_loan_note *notes, struct arena *arena)
{
    struct recalculated_claim *out = r->out;
    struct opening_balance     found = r->facts->balance;
    out->books = opening_balance_of_notes(notes, r->in.notes_n);
    if (found.on.year == 0) return GZ_OK;
    for (int part = 0; part < BALANCE_PARTS; part++) {
        if (found.parts[part] == BALANCE_AS_BOOKED) found.parts[part] = out->books.parts[part];
        if (found.parts[part] > out->books.parts[part])
            out->obstacle = OBSTACLE_BALANCE_ABOVE_BOOKS;
    }
    if (out->books.on.year == 0 || date_to_days(found.on) != date_to_days(out->books.on))
        out->obstacle = OBSTACLE_BALANCE_OF_OTHER_DAY;
    if (out->obstacle != OBSTACLE_NONE) return GZ_OK;
    TRY(opening_balance_lower_notes(found, notes, r->in.notes_n, arena));
    out->found_balance = found;
    return GZ_OK;
}

/* A balance that equals the books' cannot allow for a repayment that they are found to lack. */
static bool is_in_found_balance(const struct recalculated_claim *f, struct claim_payment paid)
{
    return f->found_balance.on.year != 0 && !is_earlier_day(f->found_balance.on, paid.date) &&
           memcmp(f->found_balance.parts, f->books.parts, sizeof f->books.parts) != 0;
}

/* --- applying the judge's findings of fact to the input of the claim calculation -------------- */

static void apply_judge_rates_to_note(const struct claim_recalculation_state *r,
                                      struct claim_loan_note                 *note)
{
    if (r->facts->has_rate) {
        note->annual_rate = r->facts->rate;
        note->rate_steps_n = 0;
    }
    if (r->facts->has_penalty_rate) {
        note->penalty_rate = r->facts->penalty_rate;
        note->penalty_surcharge = CLAIM_RATE_NONE;
    }
    if (r->facts->refuses_compound) {
        note->compound_mode = COMPOUND_NONE;
        note->books_compound = (struct money){0};
    }
    r->out->is_penalty_assumed |=
        note->penalty_rate == CLAIM_RATE_NONE && note->penalty_surcharge == CLAIM_RATE_NONE;
}

static void apply_acceleration_ruling(struct claim_recalculation_state *r,
                                      struct claim_loan_note           *note)
{
    const struct date claimed = note->accelerated_on;
    const bool        is_moved = r->facts->acceleration == ACCELERATION_MOVED;
    struct date       due = r->facts->due_on;
    r->out->has_open_term |= claimed.year != 0 || is_earlier_day(r->claim_cutoff, note->maturity);
    if (r->facts->acceleration == ACCELERATION_AS_CLAIMED) return;
    if (is_moved) due = later_date(due, claimed.year != 0 ? claimed : r->claim_cutoff);
    if (due.year != 0 && is_earlier_day(note->maturity, due)) due = note->maturity;
    note->accelerated_on = is_moved && is_earlier_day(due, note->maturity) ? due : (struct date){0};
    r->has_later_term |= claimed.year != 0 && (!is_moved || is_earlier_day(claimed, due));
    r->found_cutoff = later_date(r->found_cutoff, due);
}

static void add_note_days_to_result(const struct claim_loan_note *note,
                                    struct recalculated_claim    *out)
{
    const struct date due = note->accelerated_on.year != 0 ? note->accelerated_on : note->maturity;
    if (out->all_due_on.year == 0 || is_earlier_day(due, out->all_due_on)) out->all_due_on = due;
    if (out->first_unpaid_day.year == 0 ||
        is_earlier_day(note->interest_from, out->first_unpaid_day))
        out->first_unpaid_day = note->interest_from;
    out->accelerated_on = later_date(out->accelerated_on, note->accelerated_on);
    if (!note->from_books) return;
    out->books_on = later_date(out->books_on, add_days(note->interest_from, -1));
    out->is_lump |= note->compound_from.year == 0;
}

static enum gz_err apply_judge_findings_to_loan_notes(struct claim_recalculation_state *r,
                                                      struct arena                     *arena)
{
    struct claim_loan_note *notes = arena_array(arena, r->in.notes_n, sizeof *notes);
    if (notes == NULL) return GZ_MEMORY;
    memcpy(notes, r->in.notes, r->in.notes_n * sizeof *notes);
    TRY(apply_found_balance(r, notes, arena));
    for (size_t i = 0; i < r->in.notes_n; i++) {
        struct claim_loan_note *note = &notes[i];
        note->cutoff = (struct date){0};
        apply_judge_rates_to_note(r, note);
        apply_acceleration_ruling(r, note);
        add_note_days_to_result(note, r->out);
    }
    r->in.notes = notes;
    r->in.is_single = false;
    return GZ_OK;
}

/* Lets the notes that the complaint declares due fall due on the day of its service, and counts
 * interest through that day. The complaint asks for this whatever its own sums are, so they are
 * checked before. LAW 民法典#565 */
static enum gz_err apply_service_of_complaint(struct claim_recalculation_state *r,
                                              struct arena                     *arena)
{
    if (r->facts->served_on.year == 0 || r->facts->acceleration != ACCELERATION_AS_CLAIMED)
        return GZ_OK;
    struct claim_loan_note *notes = arena_array(arena, r->in.notes_n, sizeof *notes);
    if (notes == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < r->in.notes_n; i++) {
        struct claim_loan_note *note = &notes[i];
        *note = r->in.notes[i];
        const struct date due = later_date(r->facts->served_on, note->interest_from);
        if (note->accelerated_on.year == 0 && is_earlier_day(due, note->maturity))
            note->accelerated_on = due;
        add_note_days_to_result(note, r->out);
    }
    r->in.notes = notes;
    r->is_served = true;
    r->found_cutoff = later_date(r->found_cutoff, add_days(r->facts->served_on, 1));
    return GZ_OK;
}

static enum gz_err apply_judge_findings_to_costs(struct claim_recalculation_state *r,
                                                 struct arena                     *arena)
{
    struct claim_recovery_cost *cost = arena_alloc(arena, sizeof *cost);
    if (cost == NULL) return GZ_MEMORY;
    *cost =
        r->in.costs_n > 0
            ? r->in.costs[0]
            : (struct claim_recovery_cost){.amount = money_of_fen((int64_t)r->claimed->parts.costs),
                                           .date = r->claim_cutoff};
    cost->name = BYTES_LIT("实现债权的费用");
    if (r->facts->has_costs) cost->amount = r->facts->costs;
    r->in.costs = cost;
    r->in.costs_n = money_fen(cost->amount) > 0;
    return GZ_OK;
}

static void move_interest_cutoff_past_later_repayments(struct claim_recalculation_state *r)
{
    for (size_t i = 0; i < r->facts->repayments_n; i++) {
        const struct claim_payment paid = r->facts->repayments[i];
        if (is_earlier_day(paid.date, r->out->first_unpaid_day) &&
            !is_in_found_balance(r->out, paid) && r->out->obstacle == OBSTACLE_NONE)
            r->out->obstacle = OBSTACLE_EARLIER_REPAYMENT;
        if (is_earlier_day(paid.date, r->claim_cutoff)) continue;
        r->out->repaid_later += money_fen(paid.amount);
        r->found_cutoff = later_date(r->found_cutoff, add_days(paid.date, 1));
    }
}

/* --- calculating the amount that the court awards to the plaintiff ---------------------------- */

/* Returns a new array with the `n` items of `list`, and `item` after them. */
static const void *copy_with_item(struct arena *arena, const void *list, size_t n, const void *item,
                                  size_t size)
{
    uint8_t *copy = arena_array(arena, n + 1, size);
    if (copy == NULL) return NULL;
    if (n > 0) memcpy(copy, list, n * size);
    memcpy(copy + n * size, item, size);
    return copy;
}

static enum gz_err add_booked_repayment(const struct booked_repayment *b, struct arena *arena,
                                        struct claim_loan_note *note)
{
    const int64_t stated = money_fen(b->stated.principal) + money_fen(b->stated.interest) +
                           money_fen(b->stated.penalty) + money_fen(b->stated.compound);
    const struct claim_payment rest = {b->paid.date,
                                       money_of_fen(money_fen(b->paid.amount) - stated)};
    if (stated > 0) {
        note->split_payments = copy_with_item(arena, note->split_payments, note->split_payments_n++,
                                              &b->stated, sizeof b->stated);
        if (note->split_payments == NULL) return GZ_MEMORY;
    }
    if (money_fen(rest.amount) <= 0) return GZ_OK;
    note->payments = copy_with_item(arena, note->payments, note->payments_n++, &rest, sizeof rest);
    return note->payments == NULL ? GZ_MEMORY : GZ_OK;
}

/* Returns the record of a found repayment, or NULL. No record is returned twice. */
static const struct booked_repayment *take_booked_repayment(struct booked_repayments booked,
                                                            struct claim_payment     paid,
                                                            bool                    *is_taken)
{
    for (size_t i = 0; i < booked.n; i++) {
        const struct claim_payment own = booked.all[i].paid;
        if (is_taken[i] || date_to_days(own.date) != date_to_days(paid.date) ||
            money_cmp(own.amount, paid.amount) != 0)
            continue;
        is_taken[i] = true;
        return &booked.all[i];
    }
    return NULL;
}

/* A found balance may leave a note without principal, which no other input may do. */
static enum gz_err check_input_with_repaid_notes(struct claim_input        in,
                                                 struct json_input_errors *errors)
{
    struct claim_loan_note *notes = arena_array(errors->arena, in.notes_n, sizeof *notes);
    if (notes == NULL) return GZ_MEMORY;
    in.notes = memcpy(notes, in.notes, in.notes_n * sizeof *notes);
    for (size_t i = 0; i < in.notes_n; i++)
        if (money_fen(notes[i].principal) == 0) notes[i].principal = money_of_fen(1);
    return claim_input_check(&in, errors);
}

static enum gz_err calculate_debt_up_to_cutoff(const struct claim_recalculation_state *r,
                                               struct date cutoff, struct json_input_errors *errors,
                                               struct claim_result *out)
{
    struct claim_input   *in = arena_alloc(errors->arena, sizeof *in);
    struct claim_payment *all =
        arena_array(errors->arena, r->in.payments_n + r->facts->repayments_n + 1, sizeof *all);
    struct claim_loan_note *notes = arena_array(errors->arena, r->in.notes_n, sizeof *notes);
    bool *is_taken = arena_array(errors->arena, r->facts->booked.n + 1, sizeof *is_taken);
    if (in == NULL || all == NULL || notes == NULL || is_taken == NULL) return GZ_MEMORY;
    memset(is_taken, 0, r->facts->booked.n * sizeof *is_taken);
    *in = r->in;
    in->notes = memcpy(notes, r->in.notes, r->in.notes_n * sizeof *notes);
    for (size_t i = 0; i < in->payments_n; i++) all[i] = in->payments[i];
    for (size_t i = 0; i < r->facts->repayments_n; i++) {
        const struct claim_payment paid = r->facts->repayments[i];
        if (!is_earlier_day(paid.date, cutoff) || is_in_found_balance(r->out, paid)) continue;
        const struct booked_repayment *b = take_booked_repayment(r->facts->booked, paid, is_taken);
        if (b == NULL) all[in->payments_n++] = paid;
        else TRY(add_booked_repayment(b, errors->arena, &notes[b->note]));
    }
    in->payments = all;
    in->cutoff = cutoff;
    TRY(check_input_with_repaid_notes(*in, errors));
    return unchecked_claim_calculate(in, errors->arena, out);
}

static struct claim_payment_split sum_amounts_not_yet_due(const struct claim_result *sum)
{
    struct claim_payment_split out = {0};
    for (size_t i = 0; i < sum->notes_n; i++) {
        out.principal += sum->notes[i].principal - sum->notes[i].overdue_principal;
        out.interest += claim_account_interest_not_due(&sum->accounts[i]);
    }
    return out;
}

/* Limits each item of the debt to the amount claimed for it, because a judgment must not exceed the
 * claim. LAW 民事诉讼法#211 */
static struct claim_payment_split limit_amounts_to_those_claimed(
    const struct claim_recalculation_state *r, struct claim_payment_split due)
{
    const struct claim_payment_split limit = r->claimed->parts;
    struct claim_payment_split out = {.principal = min_fen_amount(due.principal, limit.principal),
                                      .costs = min_fen_amount(due.costs, limit.costs)};
    if (r->claimed->interest_includes_penalties) {
        out.interest = min_fen_amount(due.interest, limit.interest);
        out.penalty = min_fen_amount(due.penalty, limit.interest - out.interest);
        out.compound = min_fen_amount(due.compound, limit.interest - out.interest - out.penalty);
        return out;
    }
    out.penalty = min_fen_amount(due.penalty, limit.penalty);
    fen spare = r->has_later_term ? limit.penalty - out.penalty : 0;
    out.interest = min_fen_amount(due.interest, limit.interest + spare);
    if (out.interest > limit.interest) spare -= out.interest - limit.interest;
    out.compound = limit.compound == 0 ? 0 : min_fen_amount(due.compound, limit.compound + spare);
    return out;
}

static void set_award_total_as_of_complaint(struct recalculated_claim *out,
                                            struct claim_payment_split awarded)
{
    const struct claim_payment_split limit = out->claimed.parts;
    out->total_as_of_claim = claim_payment_split_total(awarded);
    if (out->claimed.interest_includes_penalties) return;
    out->converted_penalty = awarded.interest - min_fen_amount(awarded.interest, limit.interest) +
                             awarded.compound - min_fen_amount(awarded.compound, limit.compound);
}

static enum gz_err calculate_award_as_of_complaint(const struct claim_recalculation_state *r,
                                                   struct json_input_errors               *errors)
{
    struct recalculated_claim *out = r->out;
    TRY(calculate_debt_up_to_cutoff(r, r->claim_cutoff, errors, &out->calculated));
    out->not_due = sum_amounts_not_yet_due(&out->calculated);
    const struct claim_payment_split due =
        subtract_claim_amounts(claim_result_amounts_by_component(&out->calculated), out->not_due);
    out->awarded = limit_amounts_to_those_claimed(r, due);
    out->excess = subtract_claim_amounts(due, out->awarded);
    out->total = claim_payment_split_total(out->awarded);
    set_award_total_as_of_complaint(out, out->awarded);
    return GZ_OK;
}

/* Recalculates the award when the judge's findings extend interest beyond the complaint's
 * calculation date. The award must not exceed the claim, so the claim is compared with the debt on
 * that date plus any principal that falls due later. One fen per repayment is tolerated for
 * rounding. */
static enum gz_err calculate_award_with_post_claim_interest(
    const struct claim_recalculation_state *r, struct json_input_errors *errors)
{
    struct recalculated_claim *out = r->out;
    struct claim_result        later;
    TRY(calculate_debt_up_to_cutoff(r, r->found_cutoff, errors, &later));
    const struct claim_payment_split not_due = sum_amounts_not_yet_due(&later);
    const struct claim_payment_split not_awarded = {
        .principal = not_due.principal,
        .interest = not_due.principal == 0 ? 0 : out->not_due.interest};
    const struct claim_payment_split due =
        subtract_claim_amounts(claim_result_amounts_by_component(&out->calculated), not_awarded);
    const struct claim_payment_split awarded = limit_amounts_to_those_claimed(r, due);
    if (!r->claimed->claims_interest_until_paid) out->obstacle = OBSTACLE_NO_LATER_INTEREST;
    else if (claim_payment_split_total(due) - claim_payment_split_total(awarded) >
             (fen)r->facts->repayments_n)
        out->obstacle = OBSTACLE_EXCEEDS_CLAIM;
    if (out->obstacle != OBSTACLE_NONE) return GZ_OK;
    out->counted_until = add_days(r->found_cutoff, -1);
    out->calculated = later;
    out->not_due = not_due;
    out->excess = (struct claim_payment_split){0};
    out->awarded = subtract_claim_amounts(claim_result_amounts_by_component(&later), not_due);
    out->total = claim_payment_split_total(out->awarded);
    set_award_total_as_of_complaint(out, awarded);
    return GZ_OK;
}

static enum gz_err recalculate_claim_from_json(struct bytes              claim_json,
                                               struct json_input_errors *errors, void *ctx)
{
    struct claim_recalculation_state r = *(const struct claim_recalculation_state *)ctx;
    *r.out = (struct recalculated_claim){.facts = *r.facts, .claimed = *r.claimed};
    TRY(claim_input_decode(claim_json, errors, &r.in));
    r.claim_cutoff = claim_cutoff_date(&r.in, r.in.notes);
    r.found_cutoff = later_date(r.claim_cutoff, r.facts->cutoff);
    r.out->claimed_until = r.out->counted_until = add_days(r.claim_cutoff, -1);
    TRY(apply_judge_findings_to_loan_notes(&r, errors->arena));
    TRY(apply_judge_findings_to_costs(&r, errors->arena));
    move_interest_cutoff_past_later_repayments(&r);
    if (r.out->obstacle != OBSTACLE_NONE) return GZ_OK;
    TRY(calculate_award_as_of_complaint(&r, errors));
    TRY(apply_service_of_complaint(&r, errors->arena));
    return r.is_served || is_earlier_day(r.claim_cutoff, r.found_cutoff)
               ? calculate_award_with_post_claim_interest(&r, errors)
               : GZ_OK;
}

enum gz_err claim_recalculate_with_findings(struct bytes                         claim_json,
                                            const struct claimed_sums           *claimed,
                                            const struct judge_findings_of_fact *facts,
                                            struct recalculated_claim           *out)
{
    DEFER(buf_fini) struct buf       memory = {0};
    struct json_input_errors         refusals;
    struct recalculated_claim        found;
    struct claim_recalculation_state r = {.claimed = claimed, .facts = facts, .out = &found};
    TRY(json_calculation_run_in_arena(recalculate_claim_from_json, claim_json, &memory, &refusals,
                                      &r));
    *out = found;
    out->memory = memory;
    memory = (struct buf){0};
    return GZ_OK;
}
