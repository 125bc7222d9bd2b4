#include "app/litigation/history/entered_claim.h"

#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/debt_json.h"
#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/shared_case.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

static bool is_pending_on_balances(const struct loan_history *h, const struct suit_in_history *suit)
{
    return suit->is_entered && suit->judged.balance != NULL && !suit->is_end_unknown &&
           suit_event_ending_without_judgment(h, suit->reference) == NULL &&
           !suit_has_known_decision(h, suit->reference);
}

static const char *record_of(const struct judged_balance *b)
{
    return ((const struct confirmed_balance *)b->source)->entry->record;
}

static const struct judged_balance *balance_known_to_court(const struct loan_history   *h,
                                                           const struct balance_series *s)
{
    const struct judged_balance *known = NULL;
    POOL_EACH(b, *s) {
        const bool is_first = known == NULL && balance_verdict_counts(b);
        if (is_first ||
            identifier_list_contains(h->checks.verified_records, bytes_str(record_of(b))))
            known = b;
    }
    return known;
}

static bool has_less_principal(const struct judged_balance *b, const struct judged_balance *than)
{
    return b->principal + LOAN_LITTLE_FEN < than->principal;
}

/* Returns the first balance that fell below the known one, or NULL. Less principal counts whatever
 * the verdict is. A fall that the newest balance has undone was a mistake. */
static const struct judged_balance *find_fall(const struct judged_balance *known,
                                              const struct judged_balance *newest)
{
    const bool has_less_in_all =
        balance_verdict_total(newest) + LOAN_LITTLE_FEN < balance_verdict_total(known);
    if (!has_less_principal(newest, known) && !has_less_in_all) return NULL;
    for (const struct judged_balance *b = known + 1; b <= newest; b++) {
        if (balance_verdict_is_void(b)) continue;
        if (b->verdict == BALANCE_FELL || has_less_principal(b, known)) return b;
    }
    return NULL;
}

static bool is_paid_since_import(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct optional_amount debt = debt_total_owed_on_day(h, suit->reference, h->day);
    if (!debt.is_known || money_fen(debt.sum) != 0) return false;
    POOL_EACH(b, suit->judged.balances)
        if (balance_verdict_total(b) > 0) return true;
    return false;
}

static enum gz_err add_check_of_payoff(struct loan_history *h, const struct suit_in_history *suit)
{
    DEFER(buf_fini) struct buf says = {0};
    struct date                since = suit->judged.balance->entry->on;
    POOL_EACH(paid, suit->received_payments) since = date_later(since, paid->on);
    const char *advice = shared_case_of_suit(h, suit->reference) == NULL
                             ? "欠款已还清，请撤回起诉。"
                             : "该笔贷款已还清：本案各笔均已还清的，请撤回起诉；否则请告知法院。";
    TRY(buf_add_str(&says, advice));
    TRY(suit_fees_describe_withdrawal(h, suit, &says));
    discrepancy_add_to_history(
        h, (struct discrepancy_to_verify){CHECK_CLAIM_PAID, suit->reference, "", .since = since},
        buf_bytes(&says));
    return GZ_OK;
}

static enum gz_err append_balance(const struct judged_balance *b, struct buf *out)
{
    TRY(buf_add_all(out, date_in_chinese(date_of_days(b->day)).text, "本金 "));
    TRY(money_add_grouped(money_of_fen(b->principal), out));
    TRY(buf_add_str(out, " 元、合计 "));
    TRY(money_add_grouped(money_of_fen(balance_verdict_total(b)), out));
    return buf_add_str(out, " 元");
}

static enum gz_err check_for_fall(struct loan_history *h, const struct suit_in_history *suit)
{
    DEFER(wiped_buf_fini) struct buf says = {0};
    const struct judged_balance     *known = balance_known_to_court(h, &suit->judged.balances);
    const struct judged_balance     *newest = balance_verdict_newest(&suit->judged.balances);
    const struct judged_balance     *fall = find_fall(known, newest);
    if (fall == NULL) return GZ_OK;
    TRY(buf_add_str(&says, "余额已由"));
    TRY(append_balance(known, &says));
    TRY(buf_add_str(&says, "减至"));
    TRY(append_balance(newest, &says));
    TRY(buf_add_str(&says, "，请告知法院。"));
    discrepancy_add_to_history(h,
                               (struct discrepancy_to_verify){CHECK_CLAIM_FELL, suit->reference,
                                                              record_of(newest),
                                                              .since = date_of_days(fall->day)},
                               buf_bytes(&says));
    return GZ_OK;
}

enum gz_err entered_claim_check_all(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        if (!is_pending_on_balances(h, suit)) continue;
        TRY(is_paid_since_import(h, suit) ? add_check_of_payoff(h, suit) : check_for_fall(h, suit));
    }
    return GZ_OK;
}
