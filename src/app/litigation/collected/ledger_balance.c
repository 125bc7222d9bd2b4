#include "app/litigation/collected/ledger_balance.h"

#include <stdlib.h>

#include "app/litigation/collected/data_conflict_report.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/money.h"

enum { BOOKING_DAYS_MAX = 45 }; /* Books may take this long to show a payment. */

/* The books show zero for a debt that was written off or sold. */
static bool is_booked_out(const struct loan_note *n, int32_t day)
{
    return n->written_off_on <= day || n->is_sold;
}

/* A balance of that day or later is no older than the reading, and a person or the books vouch for
 * it. */
static bool has_newer_balance(const struct loan_note *n, int32_t day)
{
    return n->balance != NULL && n->balance->day >= day;
}

/* The ledger goes on carrying what a judgment has taken out of a suit over the remainder. */
static bool is_comparable(const struct loan_note *n, int32_t day)
{
    return n->repaid.n > 0 && n->remainder == NULL && !is_booked_out(n, day);
}

/* A newer balance stands in for the principal on the day of the reading, which was no lower. */
static int64_t least_principal_on_day(const struct loan_note *n, int32_t day)
{
    const int32_t known_on = has_newer_balance(n, day) ? n->balance->day : day;
    return n->drawn - value_timeline_value_on_day(&n->repaid, known_on);
}

static int64_t sum_recent_payments(const struct loan_note *n, int32_t day)
{
    const int32_t after = n->books != NULL ? n->books->balance.day : day - BOOKING_DAYS_MAX;
    int64_t       sum = 0;
    for (size_t i = 0; i < n->payments_n; i++)
        if (n->payments[i]->day > after && n->payments[i]->day <= day)
            sum += loan_sums_total(loan_sums_of_repayment(n->payments[i]));
    return sum;
}

static enum ledger_verdict verdict_of(const struct ledger_balance *b)
{
    const int64_t excess = b->principal - b->own_principal;
    if (excess < -LOAN_LITTLE_FEN) return LEDGER_IS_LOWER;
    if (excess <= LOAN_LITTLE_FEN) return LEDGER_AGREES;
    return excess <= b->recent_payments + LOAN_LITTLE_FEN ? LEDGER_NOT_COMPARED : LEDGER_IS_HIGHER;
}

/* Repayment records prove their own day of default, so only notes on the books are compared. Some
 * ledgers name the missed due day, and others the day after it. */
static void compare_default_days(const struct loan_calc_result *claim, const json_t *ledger_loan,
                                 struct ledger_balance *b)
{
    int32_t     stated = LOAN_NEVER; /* the earliest day that the complaint gives */
    bool        lacks_day = false;
    struct date read;
    for (const struct loan_note *n = claim->notes; n < claim->notes + claim->notes_n; n++) {
        if (!n->is_sued) continue;
        if (n->books == NULL) return;
        if (!n->books->is_default_day_known) lacks_day = true;
        else if (n->overdue_since < stated) stated = n->overdue_since;
    }
    if (date_decode(collected_value_by_name(ledger_loan, "逾期日期"), &read) != GZ_OK) return;
    if (stated == LOAN_NEVER ? !lacks_day : llabs(date_to_days(read) - stated) <= 1) return;
    b->default_on = read;
    if (!lacks_day) b->own_default_on = date_of_days(stated);
}

struct ledger_balance ledger_balance_compare(const struct loan_calc_result *claim,
                                             const json_t                  *collected)
{
    const json_t         *ledger_loan = collected_ledger_loan(collected);
    struct ledger_balance b = {.interest = collected_value_by_name(ledger_loan, "欠息")};
    struct money          principal;
    if (claim->notes_n == 0 ||
        loan_parse_beijing_date(collected_ledger_time(collected), &b.day) != GZ_OK)
        return b;
    compare_default_days(claim, ledger_loan, &b);
    if (money_decode(collected_value_by_name(ledger_loan, "贷款余额"), &principal) != GZ_OK)
        return b;
    const int32_t day = (int32_t)date_to_days(b.day);
    bool          is_any_newer = false, is_any_older_owed = false;
    for (const struct loan_note *n = claim->notes; n < claim->notes + claim->notes_n; n++) {
        if (!is_comparable(n, day)) return b;
        if (n->drawn_on > day) continue;
        const int64_t own = least_principal_on_day(n, day);
        if (has_newer_balance(n, day)) is_any_newer = true;
        else if (own > 0) is_any_older_owed = true;
        b.own_principal += own;
        b.recent_payments += sum_recent_payments(n, day);
    }
    b.principal = money_fen(principal);
    b.verdict = verdict_of(&b);
    /* A newer balance of one note does not explain what was repaid on another. */
    const bool may_miss_repayment = is_any_older_owed && b.verdict == LEDGER_IS_LOWER;
    if (is_any_newer && !may_miss_repayment) b.verdict = LEDGER_NOT_COMPARED;
    return b;
}

/* --- screening -------------------------------------------------------------------------------- */

static json_t *source_of_claim(const struct loan_facts *f)
{
    const struct voucher_record *balance = loan_newest_record_of_kind(f, "loan.balance", 0);
    return describe_record_as_source_of_value(f,
                                              balance != NULL ? balance : loan_first_contract(f));
}

static enum gz_err report_principal(const struct loan_facts *f, const struct ledger_balance *b,
                                    const json_t *ledger_loan, struct screening_results *out)
{
    const bool                                     is_zero = b->principal == 0;
    DEFER(data_conflict_fini) struct data_conflict c = {
        .id = is_zero ? SCREENING_CONFLICT_ZERO : SCREENING_CONFLICT_BALANCE,
        .is_warning_only = b->verdict == LEDGER_IS_HIGHER,
        .mask = MASK_NONE};
    char day[DATE_TEXT_SIZE];
    TRY(data_conflict_add_fact(&c, bytes_str(date_encode(b->day, day))));
    TRY(buf_add_all(&c.message, date_encode(b->day, day), "的本金余额不一致"));
    TRY(data_conflict_add_amount(&c, b->own_principal, source_of_claim(f)));
    TRY(data_conflict_add_amount(&c, b->principal,
                                 origin_of_robot_or_scan_values_json(ledger_loan)));
    return data_conflict_add_to_screening(
        out, &c, c.is_warning_only ? "请与核心系统对账；台账无误的，录入账面余额，以免少诉" : NULL);
}

static enum gz_err report_default_day(const struct loan_facts *f, const struct ledger_balance *b,
                                      const json_t *ledger_loan, struct screening_results *out)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_DEFAULT_DAY,
                                                        .mask = MASK_NONE};
    char                                           day[DATE_TEXT_SIZE];
    const bool                                     is_stated = date_is_known(b->own_default_on);
    TRY(buf_add_str(&c.message, is_stated ? "首次逾期日不一致" : "起诉状未写首次逾期日"));
    TRY(data_conflict_add_source_value(
        &c, bytes_str(is_stated ? date_encode(b->own_default_on, day) : ""), source_of_claim(f)));
    TRY(data_conflict_add_source_value(&c, bytes_str(date_encode(b->default_on, day)),
                                       origin_of_robot_or_scan_values_json(ledger_loan)));
    return data_conflict_add_to_screening(out, &c, NULL);
}

enum gz_err ledger_balance_screen(const struct loan_facts *f, const struct loan_calc_result *claim,
                                  const json_t *collected, struct screening_results *out)
{
    const struct ledger_balance b = ledger_balance_compare(claim, collected);
    if (b.verdict != LEDGER_NOT_COMPARED) screening_results_note_compared(out, "本金余额");
    if (b.verdict == LEDGER_IS_LOWER || b.verdict == LEDGER_IS_HIGHER)
        TRY(report_principal(f, &b, collected_ledger_loan(collected), out));
    if (!date_is_known(b.default_on)) return GZ_OK;
    return report_default_day(f, &b, collected_ledger_loan(collected), out);
}
