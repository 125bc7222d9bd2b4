#include "app/litigation/history/settlement_effective_date.h"

#include "app/litigation/history/suit_progress.h"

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
        if (suit->settlement_signature_record == NULL) continue;
        const int32_t last = day_all_signed_settlement(h, reference);
        if (last == 0 || suit_last_event_of_kinds(h, reference, ON(EFFECTIVE)) != NULL) continue;
        loan_event_list_add(&h->events,
                            (struct loan_event){EVENT_EFFECTIVE, date_of_days(last),
                                                .suit = bytes_str(reference),
                                                .record = suit->settlement_signature_record});
    }
}
