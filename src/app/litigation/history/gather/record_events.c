#include "app/litigation/history/gather/record_events.h"

#include "app/litigation/history/gather/liable_parties_and_collateral.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/loan/books_claim.h"
#include "base/folded_number.h"
#include "base/wiped_buf.h"
#include "litigation/json_value_parsers.h"

void add_event_derived_from_records(const struct loan_facts *f, const struct derived_loan_event *t,
                                    struct loan_history *h)
{
    const char *party =
        t->entry == NULL
            ? ""
            : key_of_party_named_in_record(h, f, &f->rows.records[t->entry->record_index]);

    const struct note_asset_or_party_key note = note_asset_or_party_key_from_name(t->note);
    if (party == NULL || !input_date_is_in_accepted_years(date_of_days(t->on))) return;
    struct loan_event e = {.kind = t->kind,
                           .on = date_of_days(t->on),
                           .note = bytes_str(note.text),
                           .party = bytes_str(party),
                           .is_delivered = t->kind == EVENT_DEMAND && t->is_delivered};
    if (t->until != 0) e.until = date_of_days(t->until);
    POOL_EACH(one, h->parties) {
        const struct bytes key = bytes_str(one->key);
        if (t->kind == EVENT_EXTENDED && days_since_1970_or_zero(one->consented_until) >= t->until)
            POOL_APPEND(&h->pool, e.parties, &key);
    }
    loan_event_list_add(&h->events, e);
}

enum gz_err add_events_derived_from_records(const struct loan_sources *s, struct loan_history *h)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct derived_loan_events       derived;
    int64_t                          first = date_to_days(h->day);
    TRY(loan_derive_events_from_records(s->input, bytes_str(h->contract_no), &memory, &derived));
    for (size_t i = 0; i < derived.n; i++)
        if (derived.events[i].kind == EVENT_LENT && derived.events[i].on < first)
            first = derived.events[i].on;
    TRY(loan_history_add_parties_and_assets(s, date_of_days(first), h));
    for (size_t i = 0; i < derived.n; i++)
        add_event_derived_from_records(s->facts, &derived.events[i], h);
    if (derived.recheck_on != LOAN_NEVER) h->look_again = date_of_days(derived.recheck_on);
    return GZ_OK;
}

/* Returns the title of the first blocking screening result that makes the loan's amounts
 * unreliable, or "" if there is none. These block a suit but do not affect the amounts: the choice
 * of the books, a payment's split, a default that is not proved, principal not yet due, a repayment
 * today, and a party's death or bankruptcy. An imported note without a usable balance makes them
 * unreliable too.
 */
static const char *find_reason_loan_amounts_are_unreliable(const struct loan_calc_result *a)
{
    for (const struct loan_screening_result *x = a->findings; x < a->findings + a->findings_n; x++)
        if (screening_finding_definition_of(x->code)->level == SCREENING_STOP &&
            !loan_basis_is_question(x) && x->code != SCREENING_LOAN_BOOKS_ACCRUED &&
            x->code != SCREENING_LOAN_BOOKS_SPLIT && x->code != SCREENING_LOAN_NOT_DUE &&
            x->code != SCREENING_LOAN_PAID_TODAY && x->code != SCREENING_LOAN_PARTY_GONE &&
            x->code != SCREENING_LOAN_PARTY_BANKRUPT)
            return screening_finding_definition_of(x->code)->title;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (books_claim_lacks_balance(n)) return "缺少账面余额";
        if (books_claim_is_only_written_off(n)) return "缺少核销前的余额";
    }
    return "";
}

/* With neither a usable balance nor a repayment, an imported note would claim all that was drawn.
 */
static bool is_repaid_sum_unknown(const struct loan_calc_result *a)
{
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (n->payments_n == 0 &&
            (books_claim_lacks_balance(n) || books_claim_is_only_written_off(n)))
            return true;
    return false;
}

/* Returns the fen repaid on the loan note on the last day that the claim includes, which is the day
 * before the claim's date. */
static int64_t fen_repaid_on_last_day_of_claim(const struct loan_calc_result *a,
                                               const struct loan_note        *n)
{
    int64_t sum = 0;
    if (n->books != NULL && n->books->balance.day == date_to_days(a->day) - 1) return 0;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (e->kind == LOAN_KIND_REPAYMENT && e->use == LOAN_USE_COUNTS && e->note == n &&
            e->day == date_to_days(a->day) - 1)
            sum += loan_sums_total(loan_sums_of_repayment(e));
    return sum;
}

static bool has_entry_after_calculation_date(const struct loan_calc_result *a)
{
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (e->use == LOAN_USE_AFTER_CALCULATION_DATE) return true;
    return false;
}

/* Returns a loan note's debt after today's payments. Those payments first show up in the debt
 * calculated for tomorrow, so this takes tomorrow's debt and subtracts today's interest. */
static struct loan_sums debt_after_todays_payments(struct loan_sums today_debt, int64_t paid_fen,
                                                   struct loan_sums tomorrow_debt)
{
    int64_t *const parts[] = {&tomorrow_debt.penalty, &tomorrow_debt.compound,
                              &tomorrow_debt.interest, &tomorrow_debt.principal};
    int64_t accrued = loan_sums_total(tomorrow_debt) - (loan_sums_total(today_debt) - paid_fen);
    for (size_t i = 0; i < COUNT_OF(parts) && accrued > 0; i++) {
        const int64_t taken = *parts[i] < accrued ? *parts[i] : accrued;
        *parts[i] -= taken;
        accrued -= taken;
    }
    return tomorrow_debt;
}

static bool is_counted_status(const struct loan_entry *e, const char *status)
{
    return e->kind == LOAN_KIND_STATUS && e->use == LOAN_USE_COUNTS &&
           loan_entry_text_is(e, LOAN_STATUS, status);
}

static bool name_same_note(const struct loan_entry *a, const struct loan_entry *b)
{
    DEFER(buf_fini) struct buf one = {0}, other = {0};
    return append_number_for_fuzzy_match(loan_entry_text(a, LOAN_NOTE_NO), &one) == GZ_OK &&
           append_number_for_fuzzy_match(loan_entry_text(b, LOAN_NOTE_NO), &other) == GZ_OK &&
           bytes_eq(buf_bytes(&one), buf_bytes(&other));
}

/* Whether the bank has since bought back the whole loan, or the note that was sold. */
static bool is_sale_undone(const struct loan_calc_result *a, const struct loan_entry *sale)
{
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const bool is_later = e->day > sale->day || (e->day == sale->day && e > sale);
        if (!is_later || !is_counted_status(e, "债权转回")) continue;
        if (!loan_entry_has_field(e, LOAN_NOTE_NO) || name_same_note(e, sale)) return true;
    }
    return false;
}

/* Without the drawdowns, nobody knows whether a note that is sold or bought back was the only one.
 */
static struct loan_note_in_history status_of_loan_without_notes(const struct loan_calc_result *a)
{
    struct loan_note_in_history whole = {.key = ""};
    int32_t                     all_sold_on = INT32_MIN, bought_on = INT32_MIN;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        whole.is_written_off |= is_counted_status(e, "核销");
        if (is_counted_status(e, "债权转回") && e->day > bought_on) bought_on = e->day;
        if (!is_counted_status(e, "债权转让") || is_sale_undone(a, e)) continue;
        whole.is_sold = true;
        if (!loan_entry_has_field(e, LOAN_NOTE_NO) && e->day > all_sold_on) all_sold_on = e->day;
    }
    const bool is_all_sold = all_sold_on != INT32_MIN && all_sold_on >= bought_on;
    whole.is_partly_sold = whole.is_sold && !is_all_sold;
    return whole;
}

enum gz_err add_notes_and_arrears_to_history(const struct loan_calc_input  *q,
                                             const struct loan_calc_result *a,
                                             struct loan_history           *h)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_input           later = *q;
    struct loan_calc_result          next = {0};
    const char                      *why;
    later.day = date_of_days(date_to_days(q->day) + 1);
    if (a->claim.notes_n > 0 && has_entry_after_calculation_date(a) &&
        loan_calculate_claim(&later, &memory, &next, &why) == GZ_MEMORY)
        return GZ_MEMORY;
    if (a->notes_n == 0) h->notes.whole = status_of_loan_without_notes(a);
    h->is_counted =
        a->default_status == LOAN_IN_ORDER || (a->claim.notes_n > 0 && !is_repaid_sum_unknown(a));
    if (a->default_status != LOAN_IN_ORDER) h->doubt = find_reason_loan_amounts_are_unreliable(a);
    for (size_t i = 0; i < a->notes_n; i++) {
        const struct loan_note *n = &a->notes[i];
        const struct loan_note *then = next.notes_n == a->notes_n ? &next.notes[i] : NULL;
        const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(n->no);
        const int64_t paid = then == NULL ? 0 : fen_repaid_on_last_day_of_claim(&next, then);
        if (i == h->notes.n) POOL_APPEND(&h->pool, h->notes, &(struct loan_note_in_history){0});
        TRY(pool_check_for_failed_allocation(&h->pool));
        struct loan_note_in_history *note = &h->notes.all[i];
        note->key = pool_copy_string(&h->pool, bytes_str(key.text));
        note->is_sold = n->is_sold;
        note->is_written_off = n->written_off_on != LOAN_NEVER;
        note->overdue = (struct loan_sums){0};
        if (n->is_sued && paid == 0) note->overdue = n->claimed;
        else if (n->is_sued && then->is_sued)
            note->overdue = debt_after_todays_payments(n->claimed, paid, then->claimed);
    }
    return GZ_OK;
}

static void copy_balances(const struct loan_facts *f, const struct balance_series *from,
                          struct balance_series *to, struct memory_pool *pool)
{
    *to = *from;
    to->all = NULL;
    to->n = 0;
    to->money = (struct dated_sums){0};
    to->void_payments = (struct void_payments){0};
    if (from->n == 0) return;
    POOL_EACH(reversed, from->void_payments) POOL_APPEND(pool, to->void_payments, reversed);
    POOL_EACH(paid, from->money) POOL_APPEND(pool, to->money, paid);
    POOL_EACH(b, *from) {
        const struct loan_entry *e = b->source;
        struct judged_balance    copy = *b;
        copy.source = pool_copy_string(pool, f->rows.records[e->record_index].id);
        POOL_APPEND(pool, *to, &copy);
    }
    balance_verdict_judge_all(to);
}

void note_in_history_copy_balances(const struct loan_facts *f, const struct loan_calc_result *a,
                                   struct loan_history *h)
{
    for (size_t i = 0; i < a->notes_n && i < h->notes.n; i++) {
        const struct loan_note      *n = &a->notes[i];
        struct loan_note_in_history *note = &h->notes.all[i];
        note->number = pool_copy_string(&h->pool, n->no);
        note->principal_not_due = loan_note_principal_not_due(n);
        note->lacks_base_of_compounding = loan_note_lacks_base_of_compounding(n);
        copy_balances(f, &n->balances, &note->balances, &h->pool);
    }
}
