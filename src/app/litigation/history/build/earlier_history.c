#include "app/litigation/history/build/earlier_history.h"

#include <string.h>

#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* A history may have been waiting for its refresh, and `seen_seq` is then 0. It has still seen the
 * records that it names, and those that came before its day. */
static struct identifier_list list_new_records(const struct loan_facts *f, uint64_t seen_seq,
                                               struct bytes text, struct date day,
                                               struct memory_pool *pool)
{
    struct identifier_list records = {0};
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        const bool was_seen =
            seen_seq > 0 ? r->seq <= seen_seq : r->received_ms < time_to_ms(beijing_midnight(day));
        if (was_seen || memmem(text.p, text.n, r->id.p, r->id.n) != NULL) continue;
        const struct bytes id = bytes_str(pool_copy_string(pool, r->id));
        POOL_APPEND(pool, records, &id);
    }
    return records;
}

static void copy_payments(const struct suit_in_history *old, struct upgrade_mark *mark,
                          struct memory_pool *pool)
{
    POOL_EACH(paid, old->received_payments) {
        struct marked_payment m = {pool_copy_string(pool, bytes_str(paid->record)),
                                   .share = paid->amount};
        POOL_EACH(booking, paid->matching_repayments) {
            const struct bytes id = bytes_str(pool_copy_string(pool, bytes_str(booking->record)));
            POOL_APPEND(pool, m.bookings, &id);
        }
        POOL_APPEND(pool, mark->payments, &m);
    }
}

/* A confirmed balance has allowed for all that was overpaid up to its day. */
static void copy_figures(const struct suit_in_history *old, struct upgrade_mark *mark,
                         struct memory_pool *pool)
{
    int32_t confirmed = 0;
    POOL_EACH(one, old->judged.adjustments) {
        POOL_APPEND(pool, mark->adjustments, one);
        confirmed = one->day;
    }
    POOL_EACH(r, old->receipts) {
        const struct suit_recovered_payment kept = {
            r->on, r->parts, r->is_judged, .number = pool_copy_string(pool, bytes_str(r->number))};
        POOL_APPEND(pool, mark->receipts, &kept);
        if (r->is_judged && date_to_days(r->on) > confirmed) mark->overpaid += r->parts.excess;
    }
}

static struct upgrade_mark take_mark(const struct loan_history    *earlier,
                                     const struct suit_in_history *old, struct memory_pool *pool)
{
    const struct instalment_plan_status *plan = &earlier->plan.standing;
    struct upgrade_mark                  mark = {old->paid_on, .concluded_on = earlier->day};
    POOL_EACH(check, earlier->checks)
        mark.had_task_about_stops |=
            check->kind == CHECK_SUM_STOPPED && strcmp(check->suit, old->reference) == 0;
    if (!upgrade_mark_is_paid(&mark)) return mark;
    mark.is_paid_by_plan =
        plan->state == INSTALMENT_PLAN_FULFILLED && plan->since == date_to_days(old->paid_on);
    copy_payments(old, &mark, pool);
    copy_figures(old, &mark, pool);
    return mark;
}

static bool is_new_record(const struct upgrade_mark *mark, const char *record)
{
    return identifier_list_contains(mark->new_records, bytes_str(record));
}

/* The monthly sheet repeats a paid case's balance, and corrects nothing by that. */
static bool states_money_or_debt(const struct suit_in_history *suit, const struct judgment_entry *e)
{
    if (e->kind != ENTRY_IS_BALANCE_APPROVAL)
        return e->kind == ENTRY_IS_MONEY_RECEIVED || e->kind == ENTRY_IS_DUPLICATE ||
               e->kind == ENTRY_IS_NOT_DUPLICATE || e->kind == ENTRY_IS_FOR_REMAINDER ||
               e->kind == ENTRY_IS_OPERATIVE_PART;
    POOL_EACH(balance, suit->entries)
        if (strcmp(balance->record, e->related_record) == 0)
            return !confirmed_balance_is_from_sheet(balance);
    return false;
}

static bool was_in_force(const struct suit_in_history *old, const char *record)
{
    POOL_EACH(e, old->entries)
        if (strcmp(e->record, record) == 0) return e->is_in_force;
    return false;
}

static bool has_changed_entry(const struct suit_in_history *suit, const struct suit_in_history *old)
{
    POOL_EACH(e, suit->entries) {
        const bool has_changed =
            e->is_revoked ? was_in_force(old, e->record) : is_new_record(&suit->upgrade, e->record);
        const bool withdraws_balance = e->kind == ENTRY_IS_BALANCE && e->is_revoked;
        if (has_changed && (withdraws_balance || states_money_or_debt(suit, e))) return true;
    }
    return false;
}

static bool has_new_correction(const struct upgrade_mark *mark, const struct voucher *rows,
                               struct bytes record)
{
    for (const struct voucher_record *r = rows->records; r < rows->records + rows->records_n; r++)
        if (bytes_eq(r->corrects, record) && identifier_list_contains(mark->new_records, r->id))
            return true;
    return false;
}

/* A correction of a repayment counts as its reversal. */
static bool has_new_reversal(const struct upgrade_mark          *mark,
                             const struct suit_repayment_filter *scope)
{
    const struct loan_calc_result *a = scope->calculation;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct bytes id = scope->facts->rows.records[e->record_index].id;
        if (e->kind != LOAN_KIND_REPAYMENT || loan_entry_text_is(e, LOAN_CHANNEL, "减免")) continue;
        if (e->note != NULL && !is_entry_for_claimed_loan_note(scope, e)) continue;
        if (has_new_correction(mark, &scope->facts->rows, id)) return true;
        if (loan_entry_has_field(e, LOAN_REVERSES) &&
            identifier_list_contains(mark->new_records, id))
            return true;
    }
    return false;
}

static bool has_receipt_with_number(const struct upgrade_mark *mark, const char *number)
{
    POOL_EACH(r, mark->receipts)
        if (number[0] != 0 && strcmp(r->number, number) == 0) return true;
    return false;
}

/* The core system's late booking of money that staff had entered is no new payment. Nor is a later
 * instalment of the principal that a paid judgment has left open. */
static bool has_new_payment(const struct upgrade_mark *mark, struct received_payment_list payments,
                            const struct suit_in_history *old)
{
    const bool leaves_rest =
        upgrade_mark_is_paid(mark) && old->part != NULL && old->part->not_due > 0;
    POOL_EACH(m, payments) {
        if (leaves_rest && date_to_days(m->on) > date_to_days(mark->paid_on)) continue;
        if (is_new_record(mark, m->record) && !has_receipt_with_number(mark, m->transaction_no))
            return true;
    }
    return false;
}

/* The history does not have the suit's payments yet, since they depend on the mark. */
static enum gz_err drop_mark_if_ended(struct suit_repayment_filter  scope,
                                      const struct suit_in_history *old,
                                      struct suit_in_history       *suit)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    scope.since_day = 0;
    const struct received_money money = suit_collect_received_money(&scope, suit, &scratch);
    if (has_changed_entry(suit, old) || has_new_payment(&suit->upgrade, money.payments, old) ||
        has_new_reversal(&suit->upgrade, &scope))
        suit->upgrade = (struct upgrade_mark){0};
    return pool_check_for_failed_allocation(&scratch);
}

enum gz_err upgrade_mark_add_to_history(const struct loan_sources *s, struct loan_history *h)
{
    DEFER(loan_history_free) struct loan_history *earlier = NULL;
    const struct bytes                            text = buf_bytes(&s->earlier_history);
    if (text.n == 0) return GZ_OK;
    DEFER(json_unref) json_t *json = json_parse(text);
    const enum gz_err         e = loan_history_decode(json, &earlier);
    if (e == GZ_CORRUPT) {
        loan_sources_log_unreadable_history(s);
        return GZ_OK;
    }
    TRY(e);
    const struct identifier_list new_records =
        list_new_records(s->facts, s->earlier_seq, text, earlier->day, &h->pool);
    POOL_EACH(suit, h->suits) {
        const struct suit_in_history *old =
            loan_history_suit_by_reference(earlier, suit->reference);
        if (!old->is_judged) continue;
        suit->upgrade = take_mark(earlier, old, &h->pool);
        suit->upgrade.new_records = new_records;
        if (new_records.n == 0) continue;
        TRY(drop_mark_if_ended(
            suit_repayment_filter_build(s->facts, s->calculation, h, suit->reference), old, suit));
    }
    return GZ_OK;
}
