#include "litigation/loan/repeated_repayment.h"

#include <string.h>

#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_note.h"
#include "litigation/namesake_party_labels.h"

static bool is_counted_repayment(const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_REPAYMENT &&
           (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE);
}

static int64_t repayment_fen(const struct loan_entry *e)
{
    return loan_sums_total(loan_sums_of_repayment(e));
}

static bool are_both_or_neither_waivers(const struct loan_entry *a, const struct loan_entry *b)
{
    return loan_entry_text_is(a, LOAN_CHANNEL, "减免") ==
           loan_entry_text_is(b, LOAN_CHANNEL, "减免");
}

/* No amount depends on the payer, so an entry does not parse him. */
static struct bytes payer_of(const struct loan_entry *e)
{
    for (size_t i = e->record->fields_n; i-- > 0;)
        if (bytes_eq(e->record->fields[i].name, BYTES_LIT("party.name")))
            return e->record->fields[i].value;
    return (struct bytes){0};
}

static bool has_number(const struct loan_entry *e, enum loan_field field, struct bytes number)
{
    return number.n > 0 && id_numbers_match(loan_entry_text(e, field), number);
}

static bool share_transaction_number(const struct loan_entry *a, const struct loan_entry *b)
{
    return has_number(a, LOAN_TRANSACTION_NO, loan_entry_text(b, LOAN_TRANSACTION_NO));
}

static bool has_systems_number(const struct loan_entry *e)
{
    return !e->record->is_typed && loan_entry_has_field(e, LOAN_TRANSACTION_NO);
}

/* The higher a record's origin, the less it proves. */
enum repayment_origin { FROM_SYSTEM, FROM_SHEET, FROM_STAFF };

static enum repayment_origin origin_of(const struct loan_entry *e)
{
    if (!e->record->is_typed) return FROM_SYSTEM;
    return loan_entry_is_imported(e) ? FROM_SHEET : FROM_STAFF;
}

bool repeated_repayment_reuses_number(const struct loan_entry *a, const struct loan_entry *b)
{
    return share_transaction_number(a, b) &&
           (a->day != b->day ||
            loan_sums_overlap(loan_sums_of_repayment(a), loan_sums_of_repayment(b)));
}

/* With `with_duplicates`, a booking that was dropped in favour of the typed record is included. */
static int64_t fen_booked_under_number(const struct repayment_search *s,
                                       const struct loan_entry *typed, bool with_duplicates)
{
    int64_t sum = 0;
    for (const struct loan_entry *e = s->entries; e < s->entries + s->n; e++) {
        const bool is_booking = is_counted_repayment(e) || e->use == LOAN_USE_REVERSED ||
                                (with_duplicates && e->use == LOAN_USE_DUPLICATE);
        if (e->kind == LOAN_KIND_REPAYMENT && is_booking && origin_of(e) < origin_of(typed) &&
            are_both_or_neither_waivers(e, typed) && share_transaction_number(e, typed))
            sum += repayment_fen(e);
    }
    return sum;
}

bool repeated_repayment_is_booked(const struct repayment_search *s, const struct loan_entry *typed)
{
    return fen_booked_under_number(s, typed, false) == repayment_fen(typed);
}

/* Whether `part` makes up the whole, alone or with other records of its day and origin. */
static bool is_part_of(const struct repayment_search *s, const struct loan_entry *part,
                       const struct loan_entry *whole)
{
    enum { OTHER_PARTS_MAX = 8 };
    const int64_t rest = repayment_fen(whole) - repayment_fen(part);
    int64_t       others[OTHER_PARTS_MAX];
    size_t        n = 0;
    if (rest <= 0) return rest == 0;
    for (const struct loan_entry *e = s->entries; e < s->entries + s->n; e++) {
        if (e == part || e->day != part->day || !is_counted_repayment(e)) continue;
        if (origin_of(e) != origin_of(part) || repayment_fen(e) > rest) continue;
        if (n < OTHER_PARTS_MAX && are_both_or_neither_waivers(e, part))
            others[n++] = repayment_fen(e);
    }
    for (unsigned chosen = 1; chosen < 1u << n; chosen++) {
        int64_t sum = 0;
        for (size_t i = 0; i < n; i++) sum += (chosen >> i & 1) * others[i];
        if (sum == rest) return true;
    }
    return false;
}

static bool may_be_booking_of(const struct repayment_search *s, const struct loan_entry *booked,
                              const struct loan_entry *typed)
{
    const int32_t later = booked->day - typed->day;
    if (repeated_repayment_reuses_number(booked, typed)) return true;
    if (later < -s->days_before || later > s->days_after) return false;
    const bool has_other_booking = !share_transaction_number(booked, typed) &&
                                   fen_booked_under_number(s, typed, true) >= repayment_fen(typed);
    return !has_other_booking && (is_part_of(s, booked, typed) || is_part_of(s, typed, booked));
}

/* For two typed records, or two of the bank's systems. One transfer may pay several notes. */
static bool may_be_reported_twice(const struct loan_entry *a, const struct loan_entry *b)
{
    const bool is_equal = repayment_fen(a) == repayment_fen(b);
    const bool is_one_note =
        a->note != NULL || has_number(a, LOAN_NOTE_NO, loan_entry_text(b, LOAN_NOTE_NO));
    if (a->note != b->note || (!is_equal && a->day != b->day)) return false;
    if (share_transaction_number(a, b))
        return repeated_repayment_reuses_number(a, b) && (is_equal || is_one_note);
    return is_equal && a->day == b->day && !(has_systems_number(a) && has_systems_number(b));
}

/* The same money leaves the same balance, unless it was split otherwise. */
static bool leave_different_balances(const struct loan_entry *a, const struct loan_entry *b)
{
    const struct loan_sums one = loan_sums_of_repayment(a), other = loan_sums_of_repayment(b);
    return loan_entry_has_field(a, LOAN_BALANCE) && loan_entry_has_field(b, LOAN_BALANCE) &&
           loan_entry_numeric_value(a, LOAN_BALANCE) != loan_entry_numeric_value(b, LOAN_BALANCE) &&
           memcmp(&one, &other, sizeof one) == 0;
}

static bool precedes_balance(const struct repayment_search *s, const struct loan_entry *paid)
{
    for (const struct loan_entry *e = s->entries; e < s->entries + s->n; e++)
        if (e->kind == LOAN_KIND_BALANCE && e->use == LOAN_USE_COUNTS && e->day >= paid->day &&
            bytes_eq(loan_entry_text(e, LOAN_NOTE_NO), loan_entry_text(paid, LOAN_NOTE_NO)))
            return true;
    return false;
}

/* Two rows of a sheet are two payments if their numbers say so, or a later balance vouches. */
static bool are_two_rows_of_sheet(const struct repayment_search *s, const struct loan_entry *a,
                                  const struct loan_entry *b)
{
    if (origin_of(a) != FROM_SHEET || origin_of(b) != FROM_SHEET) return false;
    const bool have_own_numbers = loan_entry_has_field(a, LOAN_TRANSACTION_NO) &&
                                  loan_entry_has_field(b, LOAN_TRANSACTION_NO) &&
                                  !share_transaction_number(a, b);
    return a->day != b->day || have_own_numbers || precedes_balance(s, a);
}

bool repeated_repayment_is_possible(const struct repayment_search *s, const struct loan_entry *a,
                                    const struct loan_entry *b)
{
    if (a == b || !is_counted_repayment(a) || !is_counted_repayment(b)) return false;
    const enum repayment_origin one = origin_of(a), other = origin_of(b);
    if (are_two_rows_of_sheet(s, a, b)) return false;
    const struct loan_entry *typed = one > other ? a : b, *booked = typed == a ? b : a;
    const bool               is_alike =
        one == other ? may_be_reported_twice(a, b) : may_be_booking_of(s, booked, typed);
    if (!is_alike || !are_both_or_neither_waivers(a, b)) return false;
    if (share_transaction_number(a, b)) return true;
    return !party_labels_differ(payer_of(a), payer_of(b)) && !leave_different_balances(a, b);
}

bool repeated_repayment_may_be_reversed(const struct repayment_search *s,
                                        const struct loan_entry       *reversal)
{
    for (const struct loan_entry *e = s->entries; e < s->entries + s->n; e++) {
        if (!is_counted_repayment(e)) continue;
        if (has_number(e, LOAN_TRANSACTION_NO, loan_entry_text(reversal, LOAN_REVERSES)))
            return true;
        const bool is_known_as_other = has_systems_number(e) && !reversal->record->is_typed;
        if (!is_known_as_other && repayment_fen(e) == repayment_fen(reversal)) return true;
    }
    return false;
}
