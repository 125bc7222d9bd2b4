#include "app/litigation/history/note_in_history.h"

#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/suit_progress.h"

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

bool note_in_history_is_claimed(const struct loan_history *h, const char *suit, const char *key)
{
    const struct loan_event *filed =
        suit == NULL ? NULL : suit_last_event_of_kinds(h, suit, ON(FILED));
    return filed == NULL || filed->notes.n == 0 ||
           identifier_list_contains(filed->notes, bytes_str(key));
}

void note_in_history_add_transfers(struct loan_history *h, const struct suit_in_history *suit)
{
    struct loan_note_in_history *only = NULL;
    POOL_EACH(note, h->notes) {
        if (!note_in_history_is_claimed(h, suit->reference, note->key)) continue;
        if (only != NULL) return;
        only = note;
    }
    if (only == NULL) return;
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum unbooked = {days_since_1970_or_zero(m->on),
                                           m->amount - fen_of_payment_in_bank_books(m)};
        if (unbooked.amount > 0) POOL_APPEND(&h->pool, only->balances.money, &unbooked);
    }
    balance_verdict_judge_all(&only->balances);
}

static struct date day_if_newest_lags(const struct balance_series *s)
{
    const struct judged_balance *b = balance_verdict_newest(s);
    return b != NULL && b->verdict == BALANCE_LAGS ? date_of_days(b->day) : (struct date){0};
}

struct date note_in_history_lagging_day(const struct loan_history *h, const char *suit)
{
    struct date day = {0};
    POOL_EACH(one, h->suits)
        if (suit == NULL || strcmp(suit, one->reference) == 0)
            day = date_later(day, day_if_newest_lags(&one->judged.balances));
    POOL_EACH(note, h->notes)
        if (note_in_history_is_claimed(h, suit, note->key))
            day = date_later(day, day_if_newest_lags(&note->balances));
    return day;
}

bool note_in_history_shows_unknown_cash(const struct loan_history *h, const char *suit)
{
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit, ON(FILED));
    if (filed == NULL) return false;
    POOL_EACH(note, h->notes)
        POOL_EACH(b, note->balances)
            if (b->day >= loan_event_days_since_1970(filed) && balance_verdict_unexplained(b) > 0 &&
                note_in_history_is_claimed(h, suit, note->key))
                return true;
    return false;
}
