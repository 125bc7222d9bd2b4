#include "app/litigation/settlement/payments_alleged_by_defendants.h"

#include <stdlib.h>

#include "app/court/answer/statement_of_defence.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"

/* BOOKING_DAYS: the bank's books may date a payment this many days later than its payer does. */
enum { BOOKING_DAYS = 3, PLACES_MAX = 64 };

static int64_t matching_repayment_or_sum_paid_on_day(const struct loan_calc_result *calculation,
                                                     int64_t day, int64_t exact_amount)
{
    const struct suit_repayment_filter loan = {.calculation = calculation};
    int64_t                            sum = 0;
    for (size_t i = 0; i < calculation->entries_n; i++) {
        const struct loan_entry *e = &calculation->entries[i];
        const int64_t            amount = e->day == day ? fen_repaid_on_suit_notes(&loan, e) : 0;
        if (amount == exact_amount) return exact_amount;
        sum += amount;
    }
    return sum;
}

/* Whether the bank has recorded a payment that a defendant claims. The amount may match a single
 * repayment, or the sum of one day's repayments. */
static bool is_alleged_payment_in_bank_records(const struct loan_calc_result        *calculation,
                                               struct repayment_alleged_by_defendant claim)
{
    const int64_t day = date_to_days(claim.on), amount = money_fen(claim.amount);
    for (int64_t booked = day; booked <= day + BOOKING_DAYS; booked++)
        if (matching_repayment_or_sum_paid_on_day(calculation, booked, amount) == amount)
            return true;
    return false;
}

static bool is_duplicate_alleged_payment(struct alleged_payments       claims,
                                         const struct alleged_payment *one)
{
    POOL_EACH(other, claims)
        if (other->party_position == one->party_position &&
            date_to_days(other->on) == date_to_days(one->on) &&
            money_cmp(other->amount, one->amount) == 0)
            return true;
    return false;
}

enum gz_err alleged_payments_read(const struct litigation_context *l, const struct suit *suit,
                                  const struct loan_calc_result *calculation,
                                  struct memory_pool *pool, struct alleged_payments *out)
{
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    TRY(suit_filings_load(l->db, suit->id, &filings));
    const struct loaded_filing *first = filings.first_instance;
    DOCKET_EACH(e, &first->status.progress.docket) {
        DEFER(json_unref) json_t                       *content = NULL;
        DEFER(defence_fini) struct statement_of_defence d = {0};
        if (e->code != DOCKET_DEFENCE) continue;
        const json_t *files =
            json_object_get(docket_entry_stored_json(first->status.stored, e), "files");
        TRY(read_defendant_submitted_text(l->bank, l->db, &first->row, files, &content));
        if (content == NULL || defence_decode(json_object_get(content, "answer"), &d) != GZ_OK)
            continue;
        for (size_t i = 0; i < d.alleged_repayments_n; i++) {
            const struct alleged_payment one = {
                d.alleged_repayments[i].on, d.alleged_repayments[i].amount, e->party,
                is_alleged_payment_in_bank_records(calculation, d.alleged_repayments[i])};
            if (!is_duplicate_alleged_payment(*out, &one)) POOL_APPEND(pool, *out, &one);
        }
    }
    return pool_check_for_failed_allocation(pool);
}

static enum gz_err describe_alleged_payment(const char *prefix, const struct alleged_payment *claim,
                                            const char *suffix, struct buf *out)
{
    TRY(buf_add_all(out, prefix, date_in_chinese(claim->on).text, "还款 "));
    TRY(money_add_grouped(claim->amount, out));
    return buf_add_all(out, " 元", suffix);
}

enum gz_err alleged_payments_text_for_staff(struct alleged_payments claims, struct buf *out)
{
    POOL_EACH(claim, claims)
        TRY(describe_alleged_payment("被告答辩主张", claim,
                                     claim->is_recorded
                                         ? "：本行已有该笔记录，欠款和方案均已计入。"
                                         : "：本行无该笔记录，欠款和方案均未扣除，请先核实。",
                                     out));
    return GZ_OK;
}

enum gz_err alleged_payments_text_for_customer(struct alleged_payments claims, uint64_t party_mask,
                                               struct buf *out)
{
    POOL_EACH(claim, claims) {
        if (claim->party_position <= 0 || claim->party_position >= PLACES_MAX ||
            (party_mask >> claim->party_position & 1) == 0)
            continue;
        TRY(describe_alleged_payment(
            "您答复法院时说，", claim,
            claim->is_recorded
                ? "。银行查到了这笔钱，已经算作您还的钱。"
                : "。银行还没有查到这笔钱，欠款和方案都没有扣除它。请先带上回单联系贷款的支行。",
            out));
    }
    return GZ_OK;
}
