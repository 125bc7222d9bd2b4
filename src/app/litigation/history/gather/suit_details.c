#include "app/litigation/history/gather/suit_details.h"

#include <stdio.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_draft_state.h"
#include "litigation/suit_field_schema.h"

enum gz_err other_borrower_add_to_history(const struct loan_facts *f, struct loan_history *h)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    h->built->ledger_questions = ledger_conflict_questions(f, &h->pool);
    if (!h->built->ledger_questions.is_open || h->suits.n == 0) return GZ_OK;
    TRY(buf_add_all(&text, "台账的借款人是", h->borrower, "，同一合同编号下另有借款人",
                    h->built->ledger_questions.all[0].subject, "的记录。"));
    discrepancy_add_to_history(
        h,
        (struct discrepancy_to_verify){CHECK_OTHER_BORROWER, h->suits.all[h->suits.n - 1].reference,
                                       "", .since = h->built->ledger_questions.since},
        buf_bytes(&text));
    POOL_EACH(suit, h->suits)
        if (suit->is_judged)
            debt_stop_add(h, suit,
                          (struct debt_stop){STOP_OTHER_BORROWER, .detail = "请复核人划分记录。"});
    return GZ_OK;
}

/* Returns the last day on which the party signed for receipt of the court settlement (调解书), or 0
 * if the party has not signed. */
static int32_t day_party_signed_settlement(const struct loan_history *h, const char *suit,
                                           const char *party)
{
    int32_t day = 0;
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SETTLEMENT_SERVED && bytes_equal_c_string(e->suit, suit) &&
            bytes_equal_c_string(e->party, party) && loan_event_days_since_1970(e) > day)
            day = loan_event_days_since_1970(e);
    return day;
}

/* Returns the day on which the last party signed for the court settlement (调解书), or 0 while the
 * bank or a defendant has not signed.
 * LAW 民事诉讼法#100 */
static int32_t day_all_signed_settlement(const struct loan_history *h, const char *suit)
{
    int32_t last = day_party_signed_settlement(h, suit, EVENT_BANK);
    POOL_EACH(party, h->parties) {
        if (last == 0 || !suit_has_current_defendant(h, suit, party->key)) continue;
        const int32_t own = day_party_signed_settlement(h, suit, party->key);
        if (own == 0 || own > last) last = own;
    }
    return last;
}

void settlement_derive_effective_dates(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        const char *reference = suit->reference;
        if (suit->built->settlement_signature_record == NULL) continue;
        const int32_t last = day_all_signed_settlement(h, reference);
        if (last == 0 || suit_last_event_of_kinds(h, reference, ON(EFFECTIVE)) != NULL) continue;
        loan_event_list_add(
            &h->events,
            (struct loan_event){EVENT_EFFECTIVE, date_of_days(last), .suit = bytes_str(reference),
                                .record = suit->built->settlement_signature_record});
    }
}

static void add_served_complaint(struct loan_history *h, struct bytes note, struct date served_on)
{
    struct served_complaint served = {.day = days_since_1970_or_zero(served_on)};
    (void)snprintf(served.note, sizeof served.note, "%.*s", (int)note.n, (const char *)note.p);
    POOL_APPEND(&h->pool, h->built->served_complaints, &served);
}

/* The complaint may have been served at any time since its filing. The bank's own periods therefore
 * run from the filing, although its debt does not. */
static void start_periods_at_filing(struct loan_history *h, struct bytes note, struct date filed_on)
{
    const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(note);
    loan_event_list_add(&h->events,
                        (struct loan_event){EVENT_CALLED, filed_on, .note = bytes_str(key.text)});
}

void due_by_complaint_follow_suits(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        if (suit->declaration.notes.n == 0) continue;
        const struct date filed_on =
            loan_event_date(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
        const struct date served_on = due_by_complaint_service_day(h, suit->reference);
        suit->declaration.awaits_service =
            filed_on.year != 0 && served_on.year == 0 &&
            suit_event_ending_without_judgment(h, suit->reference) == NULL;
        POOL_EACH(note, suit->declaration.notes) {
            if (served_on.year != 0) add_served_complaint(h, *note, served_on);
            if (suit->declaration.awaits_service) start_periods_at_filing(h, *note, filed_on);
        }
    }
}

/* A ledger lists a loan's parties, and its import presumes that all were sued. Once its suit has
 * ended without a judgment, staff's choices of defendants concern the next one. */
static bool follows_choices_of_staff(const struct loan_history *h, const char *suit)
{
    return suit_reference_is_imported(suit) && suit_event_ending_without_judgment(h, suit) == NULL;
}

/* A successor takes his place only by the court's ruling, which has an entry of its own. */
static bool is_added_by_staff(const struct loan_obligations *o, const struct loan_person *p)
{
    POOL_EACH(one, o->obligations)
        if (one->person == p && one->is_inherited) return false;
    return json_member_bool(p->details, "sued");
}

void entered_suit_correct_defendants(const struct loan_obligations *o, struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        const char        *suit = loan_event_text_as_c_string(e->suit);
        typeof(e->parties) sued = {0};
        if (e->kind != EVENT_FILED || !suit_reference_is_entered(suit)) continue;
        const bool follows_staff = follows_choices_of_staff(h, suit);
        POOL_EACH(key, e->parties) {
            const struct party_in_history *p =
                loan_history_party_by_key(h, loan_event_text_as_c_string(*key));
            if (!p->is_mistaken && !(p->is_omitted && follows_staff))
                POOL_APPEND(&h->pool, sued, key);
        }
        POOL_EACH(p, o->persons) {
            const char *key = loan_history_find_party_key(h, bytes_str(p->key));
            if (!follows_staff || key == NULL || !is_added_by_staff(o, p)) continue;
            const struct bytes added = bytes_str(key);
            if (!identifier_list_contains(sued, added)) POOL_APPEND(&h->pool, sued, &added);
        }
        e->parties = sued;
    }
}

struct optional_amount suit_totals_read_amount(const struct loan_facts     *f,
                                               const struct voucher_record *r, const char *field)
{
    struct optional_amount amount = {0};
    amount.is_known = money_decode(loan_field_value(f, r, field), &amount.sum) == GZ_OK;
    return amount;
}

void suit_totals_add_claims(const struct loan_facts *f, struct loan_history *h)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, TOTALS_KIND)) continue;
        POOL_EACH(suit, h->suits)
            if (suit->is_entered &&
                bytes_equal_c_string(loan_field_value(f, r, "suit"), suit->reference))
                suit->totals.claimed = suit_totals_read_amount(f, r, "claimed");
    }
}

/* --- staff's entries about the decision ------------------------------------------------------- */

enum gz_err suit_details_decode_entries(const struct loan_facts *f, struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        suit->stored_entries = judgment_entries_of_suit(f, suit->reference);
        if (suit->stored_entries == NULL) return GZ_MEMORY;
        suit->entries = judgment_entries_decode(suit->stored_entries, &h->pool);
    }
    return loan_history_check_out_of_memory(h);
}

/* A decision that was corrected or revoked later was known all the same. */
static bool shows_decision(const struct voucher_record *r)
{
    return bytes_eq(r->kind, BYTES_LIT(ENTERED_KIND)) &&
           spaced_list_contains_word(BYTES_LIT("decided settlement_served effective"),
                                     voucher_recorded(r, BYTES_LIT("event")));
}

static void list_yielding_balances(const struct loan_facts *f, struct suit_in_history *suit,
                                   struct memory_pool *pool)
{
    bool is_decided = false;
    if (!suit_reference_is_imported(suit->reference)) return;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("suit")), suit->reference))
            continue;
        is_decided |= shows_decision(r);
        if (!bytes_eq(voucher_recorded(r, BYTES_LIT("event")), BYTES_LIT("balance"))) continue;
        const struct bytes id = bytes_str(pool_copy_string(pool, r->id));
        if (voucher_recorded(r, BYTES_LIT(BALANCE_BESIDE_ORDERS)).n > 0)
            POOL_APPEND(pool, suit->balances_beside_orders, &id);
        else if (!is_decided) POOL_APPEND(pool, suit->balances_before_decision, &id);
    }
}

/* The decision's newest entry tells. */
static bool is_paper_unstated(const struct loan_facts *f, const char *suit)
{
    bool is_unstated = false;
    LOAN_RECORD_EACH(r, f)
        if (bytes_eq(r->kind, BYTES_LIT(ENTERED_KIND)) &&
            bytes_eq(voucher_recorded(r, BYTES_LIT("event")), BYTES_LIT("decided")) &&
            bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("suit")), suit))
            is_unstated = bytes_ends(voucher_recorded(r, BYTES_LIT("reason")),
                                     BYTES_LIT(PAPER_UNSTATED_REASON));
    return is_unstated;
}

void suit_details_find_judged(const struct loan_facts *f, struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        suit->is_judged =
            suit_has_known_decision(h, suit->reference) ||
            (suit->entries.n > 0 && confirmed_balance_counts_without_decision(h, suit));
        if (suit->is_judged) {
            list_yielding_balances(f, suit, &h->pool);
            suit->is_paper_unstated = is_paper_unstated(f, suit->reference);
        } else {
            suit->set_aside = suit->entries;
            suit->entries = (struct judgment_entries){0};
        }
    }
}
