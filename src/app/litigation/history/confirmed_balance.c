#include "app/litigation/history/confirmed_balance.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/case_balances.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_field_schema.h"
#include "store/people/user_account.h"

const struct balance_component confirmed_balance_components[OWED_BALANCES] = {
    [OWED_COURT_FEE] = {"fee", "诉讼费"},
    [OWED_COSTS] = {"costs", "实现债权的费用"},
    [OWED_INTEREST] = {"interest", "期内利息"},
    [OWED_PENALTY] = {"penalty", "罚息和复利等"},
    [OWED_DAMAGES] = {"damages", "违约金"},
    [OWED_PRINCIPAL] = {"principal", "本金"},
    [OWED_LATE_PENALTY] = {"late_sum", "逾期违约金"},
    [OWED_DELAY_INTEREST] = {"delay_interest", "加倍部分债务利息"}};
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
    return strcmp(entry->entered.reason, BALANCE_FROM_SHEET) == 0;
}

/* Only an import stores a balance without its paper. In staff's form, a blank means zero. */
bool confirmed_balance_lacks_interest(const struct confirmed_balance *b)
{
    const char *key = confirmed_balance_components[OWED_INTEREST].key;
    return !b->entry->has_scan && balance_text(b->entry, key)[0] == 0;
}

static bool has_compound_rate(const struct confirmed_balance *b)
{
    return b->compound_text[0] != 0 && strcmp(b->compound_text, BALANCE_NO_COMPOUND) != 0;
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
    if (has_compound_rate(&b))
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

/* Returns the day of the first balance from which a suit without orders runs, or 0. */
static int32_t find_first_balance_day(struct loan_history *h, const struct suit_in_history *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    const int32_t                      decided =
        days_since_1970_or_zero(j.appeal_result == RESULT_UNKNOWN ? j.latest_on : j.orders_on);
    int32_t first = 0;
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) continue;
        const struct confirmed_balance b = confirmed_balance_of_entry(suit, e);
        if (b.approval == NULL || b.restart.day < decided) continue;
        if (e->related_record[0] != 0) first = 0; /* It rests on a part that no longer counts. */
        else if (first == 0 || b.restart.day < first) first = b.restart.day;
    }
    if (first == 0) return 0;
    const struct balance_series judged = case_balances_judge(h, suit, first, NULL);
    POOL_EACH(b, judged)
        if (balance_verdict_counts(b)) return b->day;
    return 0;
}

struct operative_part *confirmed_balance_stand_in(struct loan_history          *h,
                                                  const struct suit_in_history *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    const int32_t                      first = find_first_balance_day(h, suit);
    struct operative_part             *p = first == 0 ? NULL : pool_alloc(&h->pool, sizeof *p);
    if (p == NULL) return NULL;
    *p = operative_part_make_empty(j.document_kind == DECIDED_BY_UNKNOWN ? DECIDED_BY_JUDGMENT
                                                                         : j.document_kind);
    p->is_stand_in = p->is_not_due_asked = true;
    p->counted_until = first - 1;
    p->deducted_until = first;
    POOL_EACH(party, h->parties) {
        struct liable_party one = {party->key, party->is_owner ? LIABLE_COLLATERAL : LIABLE_DEBTOR,
                                   .limit = party->max_guarantee_fen};
        if (party->is_guarantor)
            one.liability = party->mode == GUARANTEE_MODE_JOINT ? LIABLE_JOINT : LIABLE_GENERAL;
        if (!party->is_mistaken && suit_has_current_defendant(h, suit->reference, party->key))
            POOL_APPEND(&h->pool, p->liable, &one);
    }
    return p;
}

/* Few ledgers have delay interest, and an empty cell erases nothing. A balance of zero still ends
 * the debt. */
static bool keeps_counted_delay_interest(const struct confirmed_balance *b)
{
    return b->restart.delay_sum == RESTART_DELAY_UNKNOWN && b->total > 0 &&
           confirmed_balance_is_from_sheet(b->entry);
}

#define BEFORE_DECISION "balances_before_decision"
#define BESIDE_ORDERS   "balances_beside_orders"

/* A decision that was corrected or revoked later was known all the same. */
static bool shows_decision(const struct voucher_record *r)
{
    return bytes_eq(r->kind, BYTES_LIT(ENTERED_KIND)) &&
           spaced_list_contains_word(BYTES_LIT("decided settlement_served effective"),
                                     voucher_recorded(r, BYTES_LIT("event")));
}

enum gz_err confirmed_balance_note_undecided(const struct loan_facts *f,
                                             struct suit_in_history  *suit)
{
    DEFER(buf_fini) struct buf before = {0}, beside = {0};
    bool                       is_decided = false;
    if (!suit_reference_is_imported(suit->reference)) return GZ_OK;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("suit")), suit->reference))
            continue;
        is_decided |= shows_decision(r);
        if (!bytes_eq(voucher_recorded(r, BYTES_LIT("event")), BYTES_LIT("balance"))) continue;
        const bool is_beside = voucher_recorded(r, BYTES_LIT(BALANCE_BESIDE_ORDERS)).n > 0;
        if (is_decided && !is_beside) continue;
        TRY(buf_add(is_beside ? &beside : &before, r->id));
        TRY(buf_add_byte(is_beside ? &beside : &before, ' '));
    }
    json_member_set(suit->judgment_json, BEFORE_DECISION, buf_bytes(&before));
    json_member_set(suit->judgment_json, BESIDE_ORDERS, buf_bytes(&beside));
    return GZ_OK;
}

bool confirmed_balance_is_beside_orders(const struct suit_in_history *suit,
                                        const struct judgment_entry  *balance)
{
    return suit_judgment_notes(suit, BESIDE_ORDERS, balance->record);
}

static bool has_balance_of_staff(const struct loan_history *h, const struct suit_in_history *suit)
{
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_BALANCE) &&
            !confirmed_balance_is_from_sheet(e) &&
            days_since_1970_or_zero(e->on) >= confirmed_balance_first_day(h, suit) &&
            confirmed_balance_of_entry(suit, e).approval != NULL)
            return true;
    return false;
}

/* A balance from before the decision was known follows the contract, whatever its day. Earlier
 * releases stopped the sum instead, and a reviewer may have kept the balance then. */
static bool gives_way_to_orders(const struct loan_history *h, const struct suit_in_history *suit,
                                const struct judgment_entry *balance)
{
    if (confirmed_balance_is_beside_orders(suit, balance))
        return !suit->part->is_stand_in || has_balance_of_staff(h, suit);
    if (suit->part->is_stand_in) return false;
    const struct debt_stop asked = {
        STOP_NEWER_PART, .source = judgment_current_operative_part(h, suit->reference)->record};
    return suit_judgment_notes(suit, BEFORE_DECISION, balance->record) &&
           !debt_stop_is_harmless(suit, &asked);
}

static struct date day_since_which_interest_stands(const struct judged_balance *b)
{
    if (!b->has_stopped_interest) return (struct date){0};
    while (b->has_stopped_interest) b = b->last;
    return date_of_days(b->day);
}

void confirmed_balance_apply_all(struct loan_history *h, struct suit_in_history *suit)
{
    struct debt_restarts *restarts = &suit->judged.terms.restarts;
    suit->judged.balances =
        case_balances_judge(h, suit, confirmed_balance_first_day(h, suit), gives_way_to_orders);
    POOL_EACH(judged, suit->judged.balances) {
        if (!balance_verdict_counts(judged)) continue;
        struct confirmed_balance *b = pool_alloc(&h->pool, sizeof *b);
        if (b == NULL) return;
        *b = *(const struct confirmed_balance *)judged->source;
        b->interest_stopped_on = day_since_which_interest_stands(judged);
        if (restarts->n > 0 && keeps_counted_delay_interest(b))
            b->restart.delay_sum = RESTART_DELAY_AS_COUNTED;
        POOL_APPEND(&h->pool, *restarts, &b->restart);
        suit->judged.balance = b;
        suit->judged.is_unreadable |= b->is_unreadable;
    }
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
    if (r->base > 0) {
        TRY(buf_add_str(out, "以本金中"));
        TRY(money_add_grouped(money_of_fen(r->base), out));
        TRY(buf_add_str(out, "元的未还部分为基数，"));
    }
    if (r->interest == RESTART_AS_JUDGED) return buf_add_str(out, "按文书确定的利率和期间计算");
    TRY(buf_add_all(out, r->base > 0 ? "按" : "以未还本金为基数，按", b->rate_text));
    if (has_compound_rate(b) && r->balances[OWED_INTEREST] > 0)
        TRY(buf_add_all(out, "，并以欠付的期内利息为基数，按", r->compound_rate.assumed_period,
                        b->compound_text));
    return buf_add_str(out, "计算至实际清偿之日");
}

static enum gz_err name_author(struct db *db, const struct judgment_entry *e, const char *role,
                               struct buf *out)
{
    struct account a;
    const bool     is_known = account_get(db, bytes_str(e->entered.account), &a) == GZ_OK;
    return buf_add_all(out, role, is_known ? a.person : e->entered.account);
}

enum gz_err confirmed_balance_name_authors(struct db *db, const struct confirmed_balance *b,
                                           struct buf *out)
{
    TRY(name_author(db, b->entry, "经办人", out));
    return b->approval == NULL ? GZ_OK : name_author(db, b->approval, "，复核人", out);
}
