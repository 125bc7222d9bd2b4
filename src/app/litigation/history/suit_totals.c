#include "app/litigation/history/suit_totals.h"

#include "app/litigation/history/loan_history.h"
#include "base/beijing.h"
#include "document/imported_record.h"
#include "litigation/suit_draft_state.h"

static struct optional_amount read_amount_field(const struct loan_facts     *f,
                                                const struct voucher_record *r, const char *field)
{
    struct optional_amount amount = {0};
    amount.is_known = money_decode(loan_field_value(f, r, field), &amount.sum) == GZ_OK;
    return amount;
}

/* A recovered sum without its day could not be told from the receipts, so it is unknown. */
static void read_totals_record(const struct loan_facts *f, const struct voucher_record *r,
                               struct suit_totals *out)
{
    const struct optional_amount before = out->recovered;
    out->recovered = read_amount_field(f, r, "recovered");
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
    const struct optional_amount total = read_amount_field(f, r, fields[0]);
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

void suit_totals_add_claims(const struct loan_facts *f, struct loan_history *h)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, TOTALS_KIND)) continue;
        POOL_EACH(suit, h->suits)
            if (suit->is_entered &&
                bytes_equal_c_string(loan_field_value(f, r, "suit"), suit->reference))
                suit->totals.claimed = read_amount_field(f, r, "claimed");
    }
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
