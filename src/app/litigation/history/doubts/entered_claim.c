#include "app/litigation/history/doubts/entered_claim.h"

#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

static bool is_entered_and_pending(const struct loan_history *h, const struct suit_in_history *suit)
{
    return suit->is_entered && !suit->is_end_unknown &&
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
            identifier_list_contains(h->built->verified_records, bytes_str(record_of(b))))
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

static bool owes_nothing(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct optional_amount debt = debt_total_owed_on_day(h, suit->reference, h->day);
    return debt.is_known && money_fen(debt.sum) == 0;
}

/* Returns no day unless an imported debt has been paid since. */
static struct date day_of_paid_balance(const struct loan_history    *h,
                                       const struct suit_in_history *suit)
{
    struct date since = {0};
    POOL_EACH(b, suit->judged.balances)
        if (balance_verdict_total(b) > 0) since = suit->judged.balance->entry->on;
    if (!date_is_known(since) || !owes_nothing(h, suit)) return (struct date){0};
    POOL_EACH(paid, suit->received_payments) since = date_later(since, paid->on);
    return since;
}

static struct date day_of_settlement(const struct loan_history *h, const char *note)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SETTLED && bytes_equal_c_string(e->note, note)) return e->on;
    return (struct date){0};
}

/* Returns no day unless the books have settled every sued note. Paid arrears are not enough, since
 * the complaint may have declared the rest due. */
static struct date day_of_settled_notes(const struct loan_history    *h,
                                        const struct suit_in_history *suit)
{
    struct date since = {0};
    if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL) return since;
    POOL_EACH(note, h->notes) {
        if (!note_in_history_is_claimed(h, suit->reference, note->key)) continue;
        const struct date on = day_of_settlement(h, note->key);
        if (!date_is_known(on) || note->is_sold || note->is_written_off) return (struct date){0};
        since = date_is_known(since) ? date_later(since, on) : on;
    }
    return date_is_known(since) && owes_nothing(h, suit) ? since : (struct date){0};
}

static enum gz_err add_check_of_payoff(struct loan_history *h, const struct suit_in_history *suit,
                                       struct date since)
{
    DEFER(buf_fini) struct buf says = {0};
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
        if (!is_entered_and_pending(h, suit)) continue;
        const bool        has_balance = suit->judged.balance != NULL;
        const struct date paid_on =
            has_balance ? day_of_paid_balance(h, suit) : day_of_settled_notes(h, suit);
        if (date_is_known(paid_on)) TRY(add_check_of_payoff(h, suit, paid_on));
        else if (has_balance) TRY(check_for_fall(h, suit));
    }
    return GZ_OK;
}
