#include "app/litigation/history/loan_history.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/entered_suit.h"
#include "app/litigation/history/book_falls.h"
#include "app/litigation/history/shared_case.h"
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/case_property.h"
#include "app/litigation/history/finished_suits.h"
#include "app/litigation/history/due_by_complaint.h"
#include "app/litigation/history/enforcement_agreement.h"
#include "app/litigation/history/enforcement_measure.h"
#include "app/litigation/history/entered_claim.h"
#include "app/litigation/history/judgment_remainder.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/unknown_cash.h"
#include "app/litigation/history/docket_to_history_events.h"
#include "app/litigation/history/manual_loan_events.h"
#include "app/litigation/history/other_borrower.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/liable_parties_and_collateral.h"
#include "app/litigation/history/flag_payments_to_verify.h"
#include "app/litigation/history/settlement_effective_date.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_calculation_input.h"
#include "base/beijing.h"
#include "base/folded_number.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan/loan_events_from_records.h"
#include "litigation/loan/loan_remainder.h"
#include "store/evidence/matter.h"

enum {
    KEY_RUNES_MAX = 64,
    /* An identifier made from a long name is truncated, and this many bytes of the name's hash are
     * appended in hex. */
    KEY_MARK_BYTES = 4,
};

/* --- creating a loan's history and looking up its items --------------------------------------- */

static const struct suit_in_history no_suit = {
    "", "", "", "", "", .fee_sent.voucher = "", .course = {.room = "", .judge = ""}};

struct loan_history *loan_history_new(void)
{
    struct loan_history *h = malloc(sizeof *h);
    if (h != NULL)
        *h = (struct loan_history){.id = "", .contract_no = "", .borrower = "", .doubt = ""};
    return h;
}

void loan_history_free(struct loan_history **h)
{
    if (*h == NULL) return;
    POOL_EACH(suit, (*h)->suits) {
        json_decref(suit->judgment_json);
        if (suit->court_part != NULL) json_decref(suit->court_part->entry_json);
    }
    loan_event_list_fini(&(*h)->events);
    loan_event_list_fini(&(*h)->remarks);
    loan_event_list_fini(&(*h)->enforcement_steps);
    shared_case_release(&(*h)->shared_cases);
    pool_fini(&(*h)->pool);
    free(*h);
    *h = NULL;
}

enum gz_err loan_history_check_out_of_memory(const struct loan_history *h)
{
    TRY(pool_check_for_failed_allocation(&h->events.pool));
    TRY(pool_check_for_failed_allocation(&h->remarks.pool));
    TRY(pool_check_for_failed_allocation(&h->enforcement_steps.pool));
    return pool_check_for_failed_allocation(&h->pool);
}

const struct suit_in_history *loan_history_suit_by_reference(const struct loan_history *h,
                                                             const char                *reference)
{
    POOL_EACH(suit, h->suits)
        if (strcmp(suit->reference, reference) == 0) return suit;
    return &no_suit;
}

struct suit_in_history *loan_history_get_or_add_suit(struct loan_history *h, const char *reference)
{
    POOL_EACH(suit, h->suits)
        if (strcmp(suit->reference, reference) == 0) return suit;
    struct suit_in_history added = no_suit;
    added.reference = pool_copy_string(&h->pool, bytes_str(reference));
    POOL_APPEND(&h->pool, h->suits, &added);
    return h->pool.has_failed ? NULL : &h->suits.all[h->suits.n - 1];
}

const struct party_in_history *loan_history_party_by_key(const struct loan_history *h,
                                                         const char                *key)
{
    static const struct party_in_history nobody = {.key = "", .name = "", .label = ""};
    POOL_EACH(party, h->parties)
        if (strcmp(party->key, key) == 0) return party;
    return &nobody;
}

const char *loan_history_asset_name(const struct loan_history *h, const char *key)
{
    POOL_EACH(asset, h->things)
        if (strcmp(asset->key, key) == 0) return asset->name;
    return "";
}

/* --- deriving identifiers of parties, loan notes and assets from names ------------------------ */

struct note_asset_or_party_key note_asset_or_party_key_from_name(struct bytes text)
{
    struct note_asset_or_party_key key = {""};
    char                           mark[2 * KEY_MARK_BYTES + 1];
    size_t                         at = 0, cut = 0;
    if (text.n == 0 || !text_is_utf8(text)) return key;
    for (size_t runes = 0; at < text.n && runes < KEY_RUNES_MAX; runes++) {
        (void)text_next_rune(text, &at);
        if (runes < KEY_RUNES_MAX - sizeof mark) cut = at;
    }
    if (at == text.n && !bytes_equal_c_string(text, EVENT_BANK)) {
        memcpy(key.text, text.p, text.n);
        return key;
    }
    const struct hash h = hash_of(SUITE_GM, text);
    text_to_hex((struct bytes){h.b, KEY_MARK_BYTES}, mark);
    (void)snprintf(key.text, sizeof key.text, "%.*s#%s", (int)cut, (const char *)text.p, mark);
    return key;
}

/* --- deriving events and overdue amounts from the loan's records ------------------------------ */

/* Adds an event that follows from the loan's records to the history. Skips an event whose party is
 * unknown or ambiguous, or whose date is outside the supported years. */
static void add_event_derived_from_records(const struct loan_facts         *f,
                                           const struct derived_loan_event *t,
                                           struct loan_history             *h)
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

static enum gz_err add_events_derived_from_records(const struct litigation_context *l,
                                                   const struct loan_facts         *f,
                                                   struct loaded_suit              *already_loaded,
                                                   const struct loan_calc_input    *q,
                                                   struct loan_history             *h)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct derived_loan_events       derived;
    int64_t                          first = date_to_days(q->day);
    TRY(loan_derive_events_from_records(q, bytes_str(h->contract_no), &memory, &derived));
    for (size_t i = 0; i < derived.n; i++)
        if (derived.events[i].kind == EVENT_LENT && derived.events[i].on < first)
            first = derived.events[i].on;
    TRY(loan_history_add_parties_and_assets(l, f, already_loaded, date_of_days(first), h));
    for (size_t i = 0; i < derived.n; i++) add_event_derived_from_records(f, &derived.events[i], h);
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

static enum gz_err add_notes_and_arrears_to_history(const struct loan_calc_input  *q,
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

/* Calculates the arrears, the default and the acceleration again for what a judgment has left. */
static enum gz_err recalculate_remainder(const struct loan_facts *f, struct loan_calc_input q,
                                         struct loan_history *h)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    const struct suit_in_history    *suit = judgment_remainder_newest_suit(h);
    struct loan_calc_result          a;
    struct derived_loan_events       derived;
    const char                      *why;
    size_t                           kept = 0;
    q.remainder = judgment_remainder_terms(h);
    if (q.remainder == NULL) {
        if (suit != NULL) judgment_remainder_summarise(NULL, h);
        return GZ_OK;
    }
    TRY(loan_calculate_claim(&q, &memory, &a, &why));
    h->doubt = "";
    TRY(add_notes_and_arrears_to_history(&q, &a, h));
    TRY(loan_derive_events_from_records(&q, bytes_str(h->contract_no), &memory, &derived));
    POOL_EACH(e, h->events)
        if (!loan_event_kind_is_in(e, ON(MISSED) | ON(CALLED) | ON(PAID)) ||
            !identifier_list_contains(suit->remainder.notes, e->note))
            h->events.all[kept++] = *e;
    h->events.n = kept;
    for (const struct derived_loan_event *t = derived.events; t < derived.events + derived.n; t++)
        if (((ON(MISSED) | ON(CALLED) | ON(PAID) | ON(SETTLED)) >> t->kind & 1) != 0 &&
            bytes_equal_c_string(t->note, q.remainder->note))
            add_event_derived_from_records(f, t, h);
    h->look_again = q.day = date_of_days(date_to_days(q.day) + 1);
    TRY(loan_calculate_claim(&q, &memory, &a, &why));
    judgment_remainder_summarise(&a, h);
    return GZ_OK;
}

/* Returns the field's value from the contract's record, or else from the first record that has
 * it. */
static struct bytes find_field_in_loan_records(const struct loan_facts *f, const char *field)
{
    struct bytes text = loan_field_value(f, loan_contract_or_ledger(f), field);
    for (size_t i = 0; text.n == 0 && i < f->rows.records_n; i++)
        text = loan_field_value(f, &f->rows.records[i], field);
    return text;
}

/* --- building a loan's complete history ------------------------------------------------------- */

struct history_sources {
    const struct litigation_context *l;
    const struct loan_facts         *f;
    struct loaded_suit              *already_loaded;
    struct shared_cases             *cases;
    bool                             is_alone; /* the loan's cases are not looked for */
    bool is_asked; /* by another loan of its case (finished_suits.h), so it asks none itself */
};

/* Builds the loan's history from its records and from `a`, the result of calculating its debt. That
 * calculation may be incomplete. */
static enum gz_err run_history_pass(const struct history_sources  *s,
                                    const struct loan_calc_input  *q,
                                    const struct loan_calc_result *a, struct loan_history **out)
{
    const struct litigation_context              *l = s->l;
    const struct loan_facts                      *f = s->f;
    DEFER(loan_history_free) struct loan_history *h = loan_history_new();
    struct reported_appeals                       appeals = {0};
    if (h == NULL) return GZ_MEMORY;
    h->id = pool_copy_string(&h->pool, bytes_str(f->matter));
    h->contract_no = pool_copy_string(&h->pool, find_field_in_loan_records(f, "contract_no"));
    h->borrower = pool_copy_string(&h->pool, find_field_in_loan_records(f, "borrower.name"));
    h->day = q->day;
    h->open_day = earliest_due_day_not_overdue(l->bank, h->day);
    h->is_apart_from_case = s->is_alone;
    TRY(add_notes_and_arrears_to_history(q, a, h));
    note_in_history_copy_balances(f, a, h);
    TRY(add_events_derived_from_records(l, f, s->already_loaded, q, h));
    TRY(docket_events_add_to_history(l, f->matter_id, s->already_loaded, h, &appeals));
    loan_history_label_parties(h);
    TRY(manual_entries_add_to_history(l->db, f, h));
    entered_suit_correct_defendants(h);
    TRY(upgrade_mark_add_to_history(l, f, a, h));
    shared_case_add_to_history(s->cases, h);
    void_entries_spare_marked_suits(&appeals, h);
    TRY(void_entries_mark_events(l->db, &appeals, h));
    TRY(drop_staff_events_contradicted_by_appeals(appeals, h));
    TRY(date_conflicts_resolve(h));
    settlement_derive_effective_dates(h);
    TRY(set_costs_of_suits_filed_on_paper(l, h));
    due_by_complaint_follow_suits(h);
    mark_closed_suits_with_unknown_outcome(h);
    loan_history_mark_demands_not_proved_served(h);
    TRY(void_entries_load_judgments(f, &appeals, h));
    TRY(other_borrower_add_to_history(f, h));
    suit_totals_add_claims(f, h);
    TRY(judgments_add_to_history(l, f, s->already_loaded, a, h));
    TRY(recalculate_remainder(f, *q, h));
    TRY(agreed_plan_add_to_history(l, f, a, h));
    if (judgment_remainder_release_after_plan(h)) TRY(recalculate_remainder(f, *q, h));
    TRY(add_recovered_payments_to_history(f, q, a, h));
    POOL_EACH(suit, h->suits) upgrade_mark_keep_splits(suit);
    suit_totals_add_to_history(f, h);
    book_falls_add_to_history(h);
    suit_fees_settle_undecided(h);
    unknown_cash_add_to_history(f, a, suit_settings_payments_since(l->settings), h);
    TRY(enforcement_agreement_follow(h));
    case_property_finish(h);
    TRY(enforcement_measure_expect_money(h));
    TRY(debt_stop_finish_history(h));
    TRY(flag_payments_for_verification(f, q, a, h));
    TRY(entered_claim_check_all(h));
    find_records_naming_party_ambiguously(h, f, a);
    TRY(loan_history_check_out_of_memory(h));
    *out = h;
    h = NULL;
    return GZ_OK;
}

/* Only the history shows that a complaint has made notes due early. The loan is then calculated
 * again with that fact, and the history is built from the new result. */
static enum gz_err build_with_served_complaints(const struct history_sources  *s,
                                                const struct loan_calc_input  *q,
                                                const struct loan_calc_result *a,
                                                struct loan_history          **out)
{
    DEFER(loan_history_free) struct loan_history *first = NULL;
    DEFER(wiped_buf_fini) struct buf              memory = {0};
    struct loan_calc_input                        told = *q;
    struct loan_calc_result                       claim = {0};
    const char                                   *why;
    TRY(run_history_pass(s, q, a, out));
    if ((*out)->served_complaints.n == 0 || q->served_complaints.n > 0) return GZ_OK;
    first = *out;
    *out = NULL;
    told.served_complaints = first->served_complaints;
    if (loan_calculate_claim(&told, &memory, &claim, &why) == GZ_MEMORY) return GZ_MEMORY;
    return run_history_pass(s, &told, &claim, out);
}

/* Likewise, only the history shows that a suit's case has other loans. */
static enum gz_err build_with_shared_cases(struct history_sources         s,
                                           const struct loan_calc_input  *q,
                                           const struct loan_calc_result *a,
                                           struct loan_history          **out)
{
    DEFER(loan_history_free) struct loan_history   *alone = NULL;
    DEFER(shared_case_release) struct shared_cases *cases = NULL;
    if (s.is_alone || s.cases != NULL) return build_with_served_complaints(&s, q, a, out);
    TRY(build_with_served_complaints(&s, q, a, &alone));
    TRY(shared_case_read_all(s.l, s.f->matter_id, alone, &cases));
    s.cases = cases;
    if (cases != NULL) return build_with_served_complaints(&s, q, a, out);
    *out = alone;
    alone = NULL;
    return GZ_OK;
}

static enum gz_err build_loan_history(struct history_sources s, const struct loan_calc_input *q,
                                      const struct loan_calc_result *a, struct loan_history **out)
{
    TRY(build_with_shared_cases(s, q, a, out));
    if (s.is_alone || s.is_asked) return GZ_OK;
    TRY(case_identity_mark_shared(s.l, s.f->matter_id, *out));
    return finished_suits_ask_other_loans(s.l, s.f->matter_id, *out);
}

static enum gz_err calculate_debt_and_build_history(struct history_sources s, struct date today,
                                                    struct loan_history **out)
{
    DEFER(buf_fini) struct buf       given = {0};
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_input           q = {.day = today};
    struct loan_calc_result          claim = {0};
    const char                      *why;
    TRY(loan_calc_input_from_records(s.f, suit_settings_interest_rules(s.l->settings, s.f), &given,
                                     &q));
    q.remainder = NULL;
    q.served_complaints = (struct served_complaints){0};
    if (loan_calculate_claim(&q, &memory, &claim, &why) == GZ_MEMORY) return GZ_MEMORY;
    return build_loan_history(s, &q, &claim, out);
}

enum gz_err loan_history_build_unasked(const struct litigation_context *l, int64_t loan_id,
                                       struct shared_cases *cases, struct date today,
                                       struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    TRY(loan_history_read_records(l, loan_id, &f));
    return calculate_debt_and_build_history(
        (struct history_sources){l, &f, .cases = cases, .is_asked = true}, today, out);
}

enum gz_err loan_history_build_alone(const struct litigation_context *l, const struct loan_facts *f,
                                     struct date today, struct loan_history **out)
{
    return calculate_debt_and_build_history((struct history_sources){l, f, .is_alone = true}, today,
                                            out);
}

enum gz_err loan_history_build_beside(const struct litigation_context *l, struct loaded_suit *suit,
                                      const struct loan_facts   *f,
                                      const struct loan_history *sibling, struct loan_history **out)
{
    return calculate_debt_and_build_history(
        (struct history_sources){l, f, suit, .cases = sibling->shared_cases}, sibling->day, out);
}

static bool were_records_awaiting_cosignature_omitted(const struct loan_facts *f)
{
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (f->rows.records[i].is_unpublished) return false;
    return f->rows.unpublished > 0;
}

/* Builds the loan's history from its records `f`. If the loan has a repayment plan and `f` omits
 * records that are not cosigned yet, those are loaded too, because a missing payment would make the
 * plan look breached. */
enum gz_err loan_history_build_from_records(const struct litigation_context *l,
                                            const struct loan_facts *f, struct date today,
                                            struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts all = {0};
    TRY(calculate_debt_and_build_history((struct history_sources){l, .f = f}, today, out));
    if ((*out)->plan.offer_number == 0 || !were_records_awaiting_cosignature_omitted(f))
        return GZ_OK;
    loan_history_free(out);
    TRY(loan_history_read_records(l, f->matter_id, &all));
    return calculate_debt_and_build_history((struct history_sources){l, .f = &all}, today, out);
}

enum gz_err loan_history_read_records(const struct litigation_context *l, int64_t loan_id,
                                      struct loan_facts *out)
{
    struct matter m;
    TRY(matter_get_id(l->db, loan_id, &m));
    return loan_facts_read_without_size_limit(l->bank, l->db, bytes_str(m.handle), out);
}

enum gz_err loan_history_read(const struct litigation_context *l, int64_t loan_id,
                              struct date today, struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    TRY(loan_history_read_records(l, loan_id, &f));
    return loan_history_build_from_records(l, &f, today, out);
}

enum gz_err loan_history_build_for_suit(const struct litigation_context *l, struct loaded_suit *s,
                                        const struct loan_facts *f, struct date today,
                                        struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts read = {0};
    if (f == NULL) TRY(loan_history_read_records(l, s->row->matter_id, &read));
    return calculate_debt_and_build_history(
        (struct history_sources){l, f == NULL ? &read : f, .already_loaded = s}, today, out);
}

enum gz_err loan_history_build_for_claim(const struct litigation_context *l, struct loaded_suit *s,
                                         const struct loan_facts *f, const struct loan_claim *c,
                                         struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts all = {0};
    const bool                               is_counted = c->input.day.year != 0;
    if (is_counted && c->input.remainder == NULL && !were_records_awaiting_cosignature_omitted(f))
        return build_loan_history((struct history_sources){l, f, .already_loaded = s}, &c->input,
                                  &c->calculation, out);
    TRY(loan_history_read_records(l, f->matter_id, &all));
    return calculate_debt_and_build_history(
        (struct history_sources){l, &all, .already_loaded = s},
        is_counted ? c->input.day : date_in_beijing(clock_now()), out);
}
