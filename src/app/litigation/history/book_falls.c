#include "app/litigation/history/book_falls.h"

#include "app/litigation/history/case_balances.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"

/* Returns the newest suit that had claimed the note by that day, or NULL. */
static struct suit_in_history *find_suit_of_note(const struct loan_history         *h,
                                                 const struct loan_note_in_history *note,
                                                 int32_t                            day)
{
    struct suit_in_history *found = NULL;
    POOL_EACH(suit, h->suits) {
        const struct loan_event *filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
        if (filed != NULL && days_since_1970_or_zero(filed->on) <= day &&
            note_in_history_is_claimed(h, suit->reference, note->key))
            found = suit;
    }
    return found;
}

/* The instalments of a sound loan are no recovery. */
static bool is_balance_of_bad_loan(const struct balance_series *s, const struct judged_balance *b)
{
    return balance_verdict_shows_default(b->standing_arrears) || b->day >= s->all_due_on;
}

/* Returns the balance before `b` that the books really had, or NULL. A lagging one is such. */
static const struct judged_balance *find_earlier_books(const struct balance_series *s,
                                                       const struct judged_balance *b)
{
    while (b > s->all)
        if (!balance_verdict_is_void(--b)) return b;
    return NULL;
}

static struct dated_sum fall_to_balance(const struct balance_series *s,
                                        const struct judged_balance *b)
{
    const struct judged_balance *earlier = find_earlier_books(s, b);
    if (earlier == NULL || balance_verdict_is_void(b)) return (struct dated_sum){0};
    return (struct dated_sum){b->day, earlier->principal - b->principal};
}

static void add_falls_of_note(struct loan_history *h, const struct loan_note_in_history *note,
                              int32_t until)
{
    const struct balance_series *s = &note->balances;
    POOL_EACH(b, *s) {
        const struct dated_sum fall = fall_to_balance(s, b);
        if (fall.amount == 0 || fall.day > until) continue;
        struct suit_in_history *suit = find_suit_of_note(h, note, fall.day);
        if (suit != NULL) POOL_APPEND(&h->pool, suit->totals.book_falls, &fall);
        else if (is_balance_of_bad_loan(s, find_earlier_books(s, b)))
            POOL_APPEND(&h->pool, h->unsued_falls, &fall);
    }
}

/* From a ledger's first balance on, it and the notes tell of the same principal. */
void book_falls_add_to_history(struct loan_history *h)
{
    int32_t ledger_since = INT32_MAX;
    POOL_EACH(suit, h->suits) {
        const struct balance_series s = case_balances_of_sheets(h, suit);
        if (s.n > 1 && s.all->day < ledger_since) ledger_since = s.all->day;
        POOL_EACH(b, s) {
            const struct dated_sum fall = fall_to_balance(&s, b);
            if (fall.amount != 0) POOL_APPEND(&h->pool, suit->totals.book_falls, &fall);
        }
    }
    POOL_EACH(note, h->notes) add_falls_of_note(h, note, ledger_since);
}

/* A sheet's own total of recoveries tells the cash of its month. */
static bool is_told_by_ledger(const struct suit_in_history *suit, const struct judged_balance *b)
{
    POOL_EACH(rise, suit->totals.ledger.rises)
        if (rise->day == b->day && rise->amount > 0) return true;
    return false;
}

static void keep_older_fall(const struct judged_balance *b, struct unentered_fall *oldest)
{
    const int64_t sum = balance_verdict_unexplained(b);
    if (sum > 0 && (oldest->fen == 0 || b->day < date_to_days(oldest->until)))
        *oldest = (struct unentered_fall){date_of_days(b->last->day), date_of_days(b->day), sum};
}

struct unentered_fall book_falls_find_unentered(const struct loan_history *h, const char *suit)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    struct unentered_fall         oldest = {0};
    const bool                    is_filed = suit_last_event_of_kinds(h, suit, ON(FILED)) != NULL;
    if (suit_has_known_decision(h, suit)) return oldest;
    POOL_EACH(b, own->judged.balances)
        if (!is_told_by_ledger(own, b)) keep_older_fall(b, &oldest);
    POOL_EACH(note, h->notes)
        POOL_EACH(b, note->balances)
            if (find_suit_of_note(h, note, b->day) == (is_filed ? own : NULL))
                keep_older_fall(b, &oldest);
    return oldest;
}
