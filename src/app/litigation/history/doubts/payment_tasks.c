#include "app/litigation/history/doubts/payment_tasks.h"

#include <string.h>

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/state/member_json.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

static enum gz_err add_task(struct loan_history *h, struct discrepancy_to_verify check,
                            const struct received_payment *m, const char *what)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_all(&text, date_in_chinese(m->on).text, "入账的 "));
    TRY(money_add_grouped(money_of_fen(m->amount), &text));
    TRY(buf_add_all(&text, " 元", what));
    discrepancy_add_to_history(h, check, buf_bytes(&text));
    return GZ_OK;
}

/* --- a court's money -------------------------------------------------------------------------- */

/* A payment in doubt has its own question, and one in a claim or a paper is past enforcement. */
static bool needs_confirmation(const struct loan_history *h, const struct suit_in_history *suit,
                               const struct received_payment *m)
{
    POOL_EACH(transfer, suit->received_payments)
        POOL_EACH(part, transfer->doubtful_repayments)
            if (whole_payment_has_both(part, m)) return false;
    return m->place != PAYMENT_IN_CLAIM && m->place != PAYMENT_IN_PAPER &&
           whole_payment_is_unconfirmed(h, suit, m);
}

static enum gz_err add_tasks_of_court_money(struct loan_history          *h,
                                            const struct suit_in_history *suit)
{
    struct received_payment_list parts = {0};
    POOL_EACH(m, suit->received_payments)
        if (needs_confirmation(h, suit, m)) POOL_APPEND(&h->pool, parts, m);
    const struct received_payment_list payments = whole_payments_join(parts, &h->pool);
    POOL_EACH(m, payments)
        TRY(add_task(h,
                     (struct discrepancy_to_verify){CHECK_COURT_MONEY, suit->reference, m->record,
                                                    .since = m->on},
                     m, "是法院的执行款。"));
    return GZ_OK;
}

bool payment_tasks_await_source(const struct loan_history *h, struct date since)
{
    POOL_EACH(check, h->checks)
        if (check->kind == CHECK_COURT_MONEY && !date_is_before(check->since, since)) return true;
    return false;
}

/* --- a reversed payment before the judge ------------------------------------------------------ */

/* A row of `records.uncounted` in the court's status. */
struct shown_payment {
    struct date on, changed_on;
    const char *cause;
    bool        needs_ruling;
};
#define SHOWN(field, type) {#field, AS_##type, offsetof(struct shown_payment, field)}
static const struct json_field_to_member_mapping shown_members[] = {
    SHOWN(on, DATE), SHOWN(changed_on, DATE), SHOWN(cause, TEXT), SHOWN(needs_ruling, FLAG), {0}};

/* Returns the newest reversal of a part of the payment, or else the payment's own record. */
static struct bytes find_reversal(const struct loan_sources *s, const struct received_payment *m)
{
    const struct loan_calc_result *a = s->calculation;
    struct bytes                   newest = bytes_str(m->record);
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (e->use == LOAN_USE_REVERSAL &&
            id_numbers_match(loan_entry_text(e, LOAN_REVERSES), bytes_str(m->transaction_no)))
            newest = s->facts->rows.records[e->record_index].id;
    return newest;
}

static enum gz_err add_tasks_of_day(const struct loan_sources *s, struct loan_history *h,
                                    const struct suit_in_history *suit, struct shown_payment shown)
{
    const struct loan_calc_result     *a = s->calculation;
    const struct suit_repayment_filter scope =
        suit_repayment_filter_build(s->facts, a, h, suit->reference);
    struct received_payment_list parts = {0};
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (e->use == LOAN_USE_REVERSED && e->day == days_since_1970_or_zero(shown.on) &&
            is_entry_for_claimed_loan_note(&scope, e))
            received_payment_list_insert(
                &parts, received_payment_from_repayment(&scope, e, suit, &h->pool), &h->pool);
    const struct received_payment_list payments = whole_payments_join(parts, &h->pool);
    POOL_EACH(m, payments) {
        const char *record = pool_copy_string(&h->pool, find_reversal(s, m));
        if (identifier_list_contains(h->built->verified_records, bytes_str(record)) ||
            discrepancy_find_in_history(h, CHECK_REVERSAL_SHOWN, record) != NULL)
            continue;
        TRY(add_task(h,
                     (struct discrepancy_to_verify){CHECK_REVERSAL_SHOWN, suit->reference, record,
                                                    .since = date_later(shown.changed_on, m->on)},
                     m, "已被冲正，法官仍可认定为还款。"));
    }
    return GZ_OK;
}

static enum gz_err add_tasks_of_reversals(const struct loan_sources *s, struct loan_history *h,
                                          const struct suit_as_filed *on_file)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, on_file->reference);
    const enum court_filing_state state = on_file->status.progress.state;
    if (suit->reference[0] == 0 || suit_has_known_decision(h, suit->reference) ||
        state == COURT_CONCLUDED || !court_filing_state_bars_new_suit(state))
        return GZ_OK;
    const json_t *records = json_object_get(on_file->status.stored, "records");
    JSON_EACH(row, json_object_get(records, "uncounted")) {
        struct shown_payment shown = {.cause = ""};
        decode_json_into_mapped_members(shown_members, row, &h->pool, &shown);
        if (shown.needs_ruling && strcmp(shown.cause, "reversed") == 0)
            TRY(add_tasks_of_day(s, h, suit, shown));
    }
    return GZ_OK;
}

enum gz_err payment_tasks_add(const struct loan_sources *s, struct loan_history *h)
{
    POOL_EACH(suit, h->suits) TRY(add_tasks_of_court_money(h, suit));
    POOL_EACH(suit, s->suits)
        if (suit->on_file != NULL) TRY(add_tasks_of_reversals(s, h, suit->on_file));
    return GZ_OK;
}
