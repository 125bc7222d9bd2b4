#include "app/litigation/history/course/confirmed_balance.h"

#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_draft_state.h"

const struct balance_component confirmed_balance_components[OWED_BALANCES] = {
    [OWED_COURT_FEE] = {"fee", "诉讼费"},
    [OWED_COSTS] = {"costs", "实现债权的费用"},
    [OWED_INTEREST] = {"interest", "期内利息"},
    [OWED_PENALTY] = {"penalty", "罚息和复利等"},
    [OWED_DAMAGES] = {"damages", "违约金"},
    [OWED_PRINCIPAL] = {"principal", "本金"},
    [OWED_LATE_PENALTY] = {"late_sum", "逾期违约金"},
    [OWED_DELAY_INTEREST] = {"delay_interest", "加倍部分债务利息"},
    [OWED_OUTLAYS] = {"outlays", "执行中垫付的费用"}};
const char *const confirmed_balance_interest_labels[] = {"按判项", "按另定的利率", "不再计息",
                                                         NULL};
const char *const confirmed_balance_delay_labels[] = {"不计", "照计", NULL};

static const char *balance_text(const struct judgment_entry *entry, const char *key)
{
    return json_member_str(entry->stored, key);
}

static int64_t balance_fen(const struct judgment_entry *entry, const char *key)
{
    return money_fen(json_member_money(entry->stored, key));
}

bool confirmed_balance_is_from_sheet(const struct judgment_entry *entry)
{
    return entry->ground == GROUND_SHEET;
}

/* Only an import stores a balance without its paper. In staff's form, a blank means zero. */
bool confirmed_balance_lacks_interest(const struct confirmed_balance *b)
{
    const char *key = confirmed_balance_components[OWED_INTEREST].key;
    return !b->entry->has_scan && balance_text(b->entry, key)[0] == 0;
}

static bool is_compound_rate(const char *text)
{
    return text[0] != 0 && strcmp(text, BALANCE_NO_COMPOUND) != 0;
}

static bool leaves_penalty_blank(const struct judgment_entry *entry)
{
    return confirmed_balance_is_from_sheet(entry) &&
           balance_text(entry, confirmed_balance_components[OWED_PENALTY].key)[0] == 0;
}

/* Penalty interest may have accrued since, even if the earlier balance had none. Without such a
 * balance, the import has already set the rate aside (case_gap.c). */
bool confirmed_balance_lacks_base_of_compounding(const struct suit_in_history *suit,
                                                 const struct judgment_entry  *entry)
{
    if (!leaves_penalty_blank(entry) || !is_compound_rate(balance_text(entry, "compound_rate")))
        return false;
    POOL_EACH(earlier, suit->entries) {
        if (earlier == entry) break;
        if (judgment_entry_is_in_force(earlier, ENTRY_IS_BALANCE) && !leaves_penalty_blank(earlier))
            return true;
    }
    return false;
}

/* Only an import stores a balance without its paper. Staff's form leaves none of these open. */
static void find_gaps_of_ledger(struct confirmed_balance *b)
{
    const struct debt_restart *r = &b->restart;
    if (b->entry->has_scan || b->entry->related_record[0] != 0) return;
    b->lacks_rate = r->interest == RESTART_AS_JUDGED && r->balances[OWED_PRINCIPAL] > 0;
    b->lacks_compound_rate = r->interest == RESTART_AT_NAMED_RATE && b->compound_text[0] == 0 &&
                             r->balances[OWED_INTEREST] > 0;
    b->lacks_rule_of_delay = balance_text(b->entry, "delay")[0] == 0 && b->total > 0;
}

struct confirmed_balance confirmed_balance_of_entry(const struct suit_in_history *suit,
                                                    const struct judgment_entry  *entry)
{
    struct confirmed_balance b = {entry, .rate_text = balance_text(entry, "rate_text"),
                                  .compound_text = balance_text(entry, "compound_rate")};
    struct debt_restart     *r = &b.restart;
    r->day = days_since_1970_or_zero(entry->on);
    r->base = balance_fen(entry, "base");
    r->credited = balance_fen(entry, "credited");
    r->interest =
        index_in_string_list(confirmed_balance_interest_labels, balance_text(entry, "runs"));
    r->has_delay =
        index_in_string_list(confirmed_balance_delay_labels, balance_text(entry, "delay"));
    for (size_t i = 0; i < OWED_BALANCES; i++) {
        r->balances[i] = balance_fen(entry, confirmed_balance_components[i].key);
        b.total += r->balances[i];
    }
    if (balance_text(entry, confirmed_balance_components[OWED_DELAY_INTEREST].key)[0] == 0)
        r->delay_sum = RESTART_DELAY_UNKNOWN;
    find_gaps_of_ledger(&b);
    b.is_unreadable =
        r->interest == RESTART_AT_NAMED_RATE &&
        !judgment_rate_decode(bytes_str(b.rate_text), suit->judged.terms.day_base, &r->rate);
    if (confirmed_balance_lacks_base_of_compounding(suit, entry))
        b.compound_text = BALANCE_NO_COMPOUND;
    if (is_compound_rate(b.compound_text))
        b.is_unreadable |= !judgment_rate_decode(bytes_str(b.compound_text),
                                                 suit->judged.terms.day_base, &r->compound_rate);
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_BALANCE_APPROVAL) &&
            strcmp(e->related_record, entry->record) == 0)
            b.approval = e;
    return b;
}

const struct judgment_entry *confirmed_balance_pending(const struct suit_in_history *suit)
{
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_BALANCE) &&
            confirmed_balance_of_entry(suit, e).approval == NULL)
            return e;
    return NULL;
}

int32_t confirmed_balance_first_day(const struct loan_history    *h,
                                    const struct suit_in_history *suit)
{
    const int32_t decided =
        days_since_1970_or_zero(suit_summarise_decision(h, suit->reference).orders_on);
    return decided > suit->judged.terms.deducted_until ? decided
                                                       : suit->judged.terms.deducted_until;
}

bool confirmed_balance_outlasts_plan(const struct loan_history    *h,
                                     const struct suit_in_history *suit, struct date day)
{
    const struct confirmed_balance *b = suit->judged.balance;
    return b != NULL && b->total > 0 && b->restart.day >= h->plan.standing.since &&
           b->restart.day <= date_to_days(day);
}

int64_t confirmed_balance_money_until(const struct suit_in_history *suit, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(paid, suit->judged.recoveries)
        if (paid->day <= day) sum += paid->amount;
    return sum;
}

/* An appeal that sets a judgment aside voids the balances under it. After a suit has ended, the
 * debt follows the loan's records or a later suit, if there are any. */
bool confirmed_balance_counts_without_decision(const struct loan_history    *h,
                                               const struct suit_in_history *suit)
{
    const char *reference = suit->reference;
    if (!suit_reference_is_imported(reference) || suit->course.appeal_result != RESULT_ABSENT)
        return false;
    if (suit_last_event_of_kinds(h, reference, ON(DECIDED)) != NULL) return false;
    if (suit_event_ending_without_judgment(h, reference) == NULL) return true;
    return h->notes.n == 0 && suit == &h->suits.all[h->suits.n - 1];
}

bool confirmed_balance_is_beside_orders(const struct suit_in_history *suit,
                                        const struct judgment_entry  *balance)
{
    return identifier_list_contains(suit->balances_beside_orders, bytes_str(balance->record));
}

const char *confirmed_balance_delay_label(const struct confirmed_balance *b)
{
    return b->lacks_rule_of_delay ? "暂未核算"
                                  : confirmed_balance_delay_labels[b->restart.has_delay];
}

enum gz_err confirmed_balance_describe_interest(const struct confirmed_balance *b, struct buf *out)
{
    const struct debt_restart *r = &b->restart;
    if (r->interest == RESTART_WITHOUT_INTEREST) return buf_add_str(out, "不再计算");
    if (b->lacks_rate) return buf_add_str(out, "暂未核算");
    /* Such a balance raises no base that the paper names. */
    const bool is_as_judged = r->interest == RESTART_AS_JUDGED;
    if (is_as_judged) TRY(buf_add_str(out, "按文书确定的利率和期间计算"));
    if (r->base > 0) {
        TRY(buf_add_str(out, is_as_judged ? "，基数不超过本金中" : "以本金中"));
        TRY(money_add_grouped(money_of_fen(r->base), out));
        TRY(buf_add_str(out, is_as_judged ? "元的未还部分" : "元的未还部分为基数，"));
    }
    if (is_as_judged) return GZ_OK;
    TRY(buf_add_all(out, r->base > 0 ? "按" : "以未还本金为基数，按", b->rate_text));
    if (is_compound_rate(b->compound_text) && r->balances[OWED_INTEREST] > 0)
        TRY(buf_add_all(out, "，并以欠付的期内利息为基数，按", r->compound_rate.assumed_period,
                        b->compound_text));
    return buf_add_str(out, "计算至实际清偿之日");
}

bool debt_stop_is_answered(const struct suit_in_history *suit, const struct debt_stop *stop)
{
    POOL_EACH(e, suit->entries)
        if (suit->judged.balance != NULL && debt_stop_is_named_by(e, stop) &&
            confirmed_balance_of_entry(suit, e).approval != NULL)
            return true;
    return debt_stop_is_harmless(suit, stop);
}
