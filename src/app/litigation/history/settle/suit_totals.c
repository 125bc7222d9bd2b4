#include "app/litigation/history/settle/suit_totals.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/case_balances.h"
#include "app/litigation/history/gather/suit_details.h"
#include "base/beijing.h"
#include "document/imported_record.h"
#include "litigation/suit_draft_state.h"

/* A recovered sum without its day could not be told from the receipts, so it is unknown. */
static void read_totals_record(const struct loan_facts *f, const struct voucher_record *r,
                               struct suit_totals *out)
{
    const struct optional_amount before = out->recovered;
    out->recovered = suit_totals_read_amount(f, r, "recovered");
    /* A sheet that only repeats the sum does not include the receipts since its first day. */
    if (voucher_is_imported(r) && before.is_known && out->recovered.is_known &&
        money_fen(before.sum) == money_fen(out->recovered.sum))
        return;
    if (date_decode(loan_field_value(f, r, "recovered_until"), &out->recovered_until) != GZ_OK)
        out->recovered.is_known = false;
}

/* The fields of a sum and of its day. */
static const char *const in_all_fields[] = {"recovered", "recovered_until"},
                         *const in_year_fields[] = {"in_year", "in_year_until"};

static void add_stated_total(const struct loan_facts *f, const struct voucher_record *r,
                             const char *const *fields, struct stated_totals *list,
                             struct memory_pool *pool)
{
    const struct optional_amount total = suit_totals_read_amount(f, r, fields[0]);
    struct date                  day;
    if (!total.is_known || date_decode(loan_field_value(f, r, fields[1]), &day) != GZ_OK) return;
    const struct dated_sum     sum = {days_since_1970_or_zero(day), money_fen(total.sum)};
    const struct stated_total *last = list->n == 0 ? NULL : &list->all[list->n - 1];
    /* A record repeats the sums that it does not change. */
    if (last != NULL && last->sum.day == sum.day && last->sum.amount == sum.amount) return;
    ledger_cash_add_total(list, (struct stated_total){sum, !voucher_is_imported(r)}, pool);
}

static void add_cash(struct suit_recovered_payments receipts, struct dated_sums *list,
                     struct memory_pool *pool)
{
    POOL_EACH(receipt, receipts) {
        const struct dated_sum paid = {days_since_1970_or_zero(receipt->on),
                                       payment_breakdown_total(receipt->parts)};
        if (!receipt->is_in_kind) POOL_APPEND(pool, *list, &paid);
    }
}

static int32_t day_of_import(const struct voucher_record *r)
{
    return days_since_1970_or_zero(date_in_beijing((struct time){.s = r->received_ms / 1000}));
}

static void read_totals_of_suit(const struct loan_facts *f, struct loan_history *h,
                                struct suit_in_history *suit)
{
    struct ledger_cash_input in = {0};
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!bytes_equal_c_string(loan_field_value(f, r, "suit"), suit->reference)) continue;
        if (in.imported_on == 0 && voucher_is_imported(r)) in.imported_on = day_of_import(r);
        if (!record_is_current_and_of_kind(f, r, TOTALS_KIND)) continue;
        read_totals_record(f, r, &suit->totals);
        add_stated_total(f, r, in_all_fields, &in.in_all, &h->pool);
        add_stated_total(f, r, in_year_fields, &in.in_year, &h->pool);
    }
    if (in.imported_on == 0) return;
    add_cash(h->unsued_receipts, &in.payments, &h->pool);
    POOL_EACH(any, h->suits) add_cash(any->receipts, &in.payments, &h->pool);
    suit->totals.ledger = ledger_cash_calculate(&in, &h->pool);
}

void suit_totals_add_to_history(const struct loan_facts *f, struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        if (suit->is_entered) read_totals_of_suit(f, h, suit);
        else suit->totals.has_unknown_cash = note_in_history_shows_unknown_cash(h, suit->reference);
    }
}

int64_t suit_totals_cash_until(const struct suit_in_history *suit, struct date until)
{
    int64_t sum = 0;
    POOL_EACH(receipt, suit->receipts)
        if (!receipt->is_in_kind &&
            (until.year == 0 || date_to_days(receipt->on) <= date_to_days(until)))
            sum += payment_breakdown_total(receipt->parts);
    return sum;
}

/* A repayment that was recorded before the import stays among the unsued receipts, although it has
 * reduced the suit's debt. If it is later than the stated total, that total lacks it. */
static bool was_paid_between_total_and_import(const struct suit_in_history        *suit,
                                              const struct suit_recovered_payment *unsued)
{
    if (date_to_days(unsued->on) <= date_to_days(suit->totals.recovered_until)) return false;
    return suit_reference_is_imported(suit->reference) && unsued->is_before_import;
}

struct earlier_cash suit_totals_earlier_cash(const struct loan_history    *h,
                                             const struct suit_in_history *suit)
{
    const struct suit_totals *t = &suit->totals;
    if (!t->recovered.is_known) return (struct earlier_cash){0};
    /* The stated total includes the receipts up to its day, whenever they were entered. */
    const int64_t rest =
        money_fen(t->recovered.sum) - suit_totals_cash_until(suit, t->recovered_until);
    struct earlier_cash cash = {true, rest > 0 ? rest : 0, t->recovered_until};
    POOL_EACH(unsued, h->unsued_receipts) {
        if (!was_paid_between_total_and_import(suit, unsued)) continue;
        cash.fen += payment_breakdown_total(unsued->parts);
        if (date_to_days(unsued->on) > date_to_days(cash.until)) cash.until = unsued->on;
    }
    return cash;
}

struct optional_amount suit_totals_all_cash(const struct loan_history    *h,
                                            const struct suit_in_history *suit)
{
    const struct earlier_cash earlier = suit_totals_earlier_cash(h, suit);
    return (struct optional_amount){
        earlier.is_known,
        money_of_fen(earlier.fen + suit_totals_cash_until(suit, (struct date){0}))};
}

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
        const struct balance_series s = case_balances_of_sheets(h, suit, &h->pool);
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

static int year_of(int32_t day)
{
    return date_of_days(day).year;
}

static int64_t sum_between(struct dated_sums list, int32_t after, int32_t until)
{
    int64_t sum = 0;
    POOL_EACH(one, list)
        if (one->day > after && one->day <= until) sum += one->amount;
    return sum;
}

void ledger_cash_add_total(struct stated_totals *list, struct stated_total total,
                           struct memory_pool *pool)
{
    while (list->n > 0 && list->all[list->n - 1].sum.day >= total.sum.day) list->n--;
    POOL_APPEND(pool, *list, &total);
}

static bool is_last_of_its_year(struct stated_totals list, const struct stated_total *t)
{
    return t + 1 == list.all + list.n || year_of(t[1].sum.day) != year_of(t->sum.day);
}

static struct stated_totals add_up_years(struct stated_totals in_year, struct memory_pool *pool)
{
    struct stated_totals all = {0};
    int64_t              earlier_years = 0;
    POOL_EACH(t, in_year) {
        struct stated_total total = *t;
        total.sum.amount += earlier_years;
        POOL_APPEND(pool, all, &total);
        if (is_last_of_its_year(in_year, t)) earlier_years = total.sum.amount;
    }
    return all;
}

/* A total cannot fall, so a lower one of a later day corrects it. */
static int64_t corrected_total(struct stated_totals list, const struct stated_total *t)
{
    int64_t least = t->sum.amount;
    for (; t < list.all + list.n; t++)
        if (t->sum.amount < least) least = t->sum.amount;
    return least;
}

/* Each total has an item, which is 0 unless it has risen. A payment that the ledger shows late
 * explains a later rise. */
static struct dated_sums list_rises(struct stated_totals totals, struct dated_sums payments,
                                    struct memory_pool *pool)
{
    struct dated_sums rises = {0};
    int64_t           unexplained = 0;
    if (totals.n > 0) POOL_APPEND(pool, rises, (&(struct dated_sum){totals.all->sum.day, 0}));
    for (size_t i = 1; i < totals.n; i++) {
        const struct stated_total *t = &totals.all[i], *before = t - 1;
        unexplained += corrected_total(totals, t) - corrected_total(totals, before) -
                       sum_between(payments, before->sum.day, t->sum.day);
        const bool is_cash = unexplained > 0 && !t->is_correction;
        POOL_APPEND(pool, rises, (&(struct dated_sum){t->sum.day, is_cash ? unexplained : 0}));
        if (unexplained > 0 || t->is_correction) unexplained = 0;
    }
    return rises;
}

static struct dated_sums list_year_rests(const struct ledger_cash_input *in,
                                         struct dated_sums rises, struct memory_pool *pool)
{
    struct dated_sums rests = {0};
    POOL_EACH(t, in->in_year) {
        if (!is_last_of_its_year(in->in_year, t)) continue;
        const int32_t day = t->sum.day;
        const int32_t eve = (int32_t)date_to_days((struct date){year_of(day) - 1, 12, 31});
        const int64_t rest =
            t->sum.amount - sum_between(in->payments, eve, day) - sum_between(rises, eve, day);
        POOL_APPEND(pool, rests, (&(struct dated_sum){day, rest > 0 ? rest : 0}));
    }
    return rests;
}

struct ledger_cash ledger_cash_calculate(const struct ledger_cash_input *in,
                                         struct memory_pool             *pool)
{
    const struct stated_totals totals =
        in->in_all.n > 0 ? in->in_all : add_up_years(in->in_year, pool);
    struct ledger_cash cash = {.rises = list_rises(totals, in->payments, pool)};
    cash.year_rests = list_year_rests(in, cash.rises, pool);
    const bool has_earlier_total = totals.n > 0 && totals.all->sum.day < in->imported_on;
    const bool had_no_cash = in->in_all.n > 0 && corrected_total(totals, totals.all) == 0;
    if (!had_no_cash)
        cash.unknown_until =
            date_of_days(has_earlier_total ? totals.all->sum.day : in->imported_on - 1);
    return cash;
}
