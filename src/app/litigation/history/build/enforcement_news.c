#include "app/litigation/history/build/enforcement_news.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/direct_payments.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "litigation/suit_draft_state.h"

enum { NAMED_MEASURES_MAX = 5 };

void enforcement_news_fini(struct enforcement_news *news)
{
    pool_fini(&news->pool);
}

static const struct loan_event *last_step(const struct loan_history *h, const char *suit)
{
    return suit_last_event_of_kinds(h, suit, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
}

static bool is_running(const struct loan_history *h, const char *suit)
{
    return loan_event_kind_is_in(last_step(h, suit), ON(ENFORCEMENT));
}

/* The measures outlast a 终本. LAW 终本规定#16 */
bool enforcement_news_are_wanted(const struct loan_history *h, const char *suit)
{
    return is_running(h, suit) ||
           loan_event_has_choice_value(last_step(h, suit), ENFORCEMENT_END_NO_ASSETS);
}

static struct date day_of_ms(int64_t ms)
{
    return date_in_beijing((struct time){ms / 1000, 0});
}

/* --- the loans of the case -------------------------------------------------------------------- */

bool enforcement_news_cover(const struct loan_history *h, const char *suit,
                            const struct case_loan *loan)
{
    const struct case_loan *own = shared_case_find_loan(shared_case_of_suit(h, suit), suit);
    return loan == own ||
           (shared_case_has_common_party(own, loan) && shared_case_has_same_decision(own, loan));
}

struct covered_loans {
    struct case_loan *all;
    size_t            n;
};

/* A suit that shares no case is its only loan. */
static struct covered_loans list_covered_loans(const struct loan_history    *h,
                                               const struct suit_in_history *suit,
                                               struct memory_pool           *pool)
{
    const struct shared_case *c = shared_case_of_suit(h, suit->reference);
    struct covered_loans      loans = {0};
    if (c == NULL) {
        const struct case_loan own = {suit->reference, h->contract_no,
                                      .payments = suit->received_payments};
        POOL_APPEND(pool, loans, &own);
        return loans;
    }
    POOL_EACH(loan, c->loans)
        if (enforcement_news_cover(h, suit->reference, loan)) POOL_APPEND(pool, loans, loan);
    return loans;
}

static struct direct_payments list_payments(struct covered_loans loans, struct memory_pool *pool)
{
    struct direct_payments all = {0};
    POOL_EACH(loan, loans) direct_payments_add(loan->payments, pool, &all);
    return all;
}

enum gz_err enforcement_news_note_application(const struct loan_history *h, const char *suit,
                                              json_t *motion_text)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct direct_payments        all =
        list_payments(list_covered_loans(h, loan_history_suit_by_reference(h, suit), &pool), &pool);
    TRY(pool_check_for_failed_allocation(&pool));
    return told_debt_note(motion_text, DEBT_IS_OPEN, all.direct);
}

/* --- an application that lists no payments ---------------------------------------------------- */

/* One that staff wrote themselves, or that an earlier release drafted, is taken to allow for the
 * payments up to `day` that the bank had recorded by `ms`. */
struct known_until {
    const struct loan_facts *facts;
    int32_t                  day;
    int64_t                  ms;
};

static const struct voucher_record *find_record(const struct loan_facts *f, const char *id)
{
    LOAN_RECORD_EACH(r, f)
        if (id != NULL && bytes_equal_c_string(r->id, id)) return r;
    return NULL;
}

/* The record of another loan of the case counts by its day alone. */
static bool was_recorded(struct known_until k, const char *record, int32_t day)
{
    const struct voucher_record *r = find_record(k.facts, record);
    return day <= k.day && (r == NULL || r->received_ms <= k.ms);
}

/* A reversal may bear the day of its payment. */
static bool was_reversed_later(struct known_until k, const struct booking *b)
{
    const struct voucher_record *paid = find_record(k.facts, b->record);
    if (b->reversed_on > k.day || paid == NULL) return b->reversed_on > k.day;
    const struct bytes number = loan_field_value(k.facts, paid, "transaction_no");
    LOAN_RECORD_EACH(r, k.facts)
        if (r->received_ms > k.ms && number.n > 0 && bytes_eq(r->kind, paid->kind) &&
            bytes_eq(loan_field_value(k.facts, r, "reverses"), number))
            return true;
    return false;
}

/* The past of an imported case is recorded in any order, and its first balance has all of it. */
static struct known_until find_known_until(const struct enforcement_news_sources *s,
                                           const struct enforcement_news         *news)
{
    const int64_t drafted_ms = news->told.drafted_ms;
    if (drafted_ms != 0)
        return (struct known_until){s->facts, days_since_1970_or_zero(day_of_ms(drafted_ms)),
                                    drafted_ms};
    const struct operative_part *part = news->suit->part;
    const char                  *suit = news->suit->reference;
    const struct loan_event *applied = suit_last_event_of_kinds(s->history, suit, ON(ENFORCEMENT));
    const struct voucher_record *entry =
        applied == NULL ? NULL : find_record(s->facts, applied->record);
    struct known_until k = {s->facts, days_since_1970_or_zero(loan_event_date(applied)), INT64_MAX};
    if (suit_reference_is_imported(suit)) {
        if (part != NULL && part->is_stand_in && part->deducted_until > k.day)
            k.day = part->deducted_until;
        if (k.day == 0 && entry != NULL)
            k.day = days_since_1970_or_zero(day_of_ms(entry->received_ms));
        return k;
    }
    k.ms =
        entry != NULL ? entry->received_ms : time_to_ms(beijing_midnight(date_of_days(k.day + 1)));
    return k;
}

static void add_known_payments(struct known_until k, const struct case_loan *loan,
                               struct enforcement_news *news)
{
    const struct suit_in_history *suit = loan->suit != NULL ? loan->suit : news->suit;
    POOL_EACH(m, loan->payments) {
        const struct dated_sum sum = {days_since_1970_or_zero(m->on),
                                      direct_payments_share(loan->payments, m)};
        if (was_recorded(k, m->record, sum.day))
            direct_payments_add_sum(sum, &news->pool, &news->told.payments);
    }
    if (suit->built->places == NULL) return;
    POOL_EACH(b, suit->built->places->books.all)
        if (b->reversed_on != 0 && was_recorded(k, b->record, b->day) && was_reversed_later(k, b))
            direct_payments_add_sum((struct dated_sum){b->day, b->fen}, &news->pool,
                                    &news->told.payments);
}

/* --- what the court does not know ------------------------------------------------------------- */

static enum debt_standing find_standing(const struct enforcement_news_sources *s,
                                        const struct suit_in_history *suit, size_t loans_n)
{
    if (!date_is_known(suit->paid_on)) return DEBT_IS_OPEN;
    if (s->are_suits_over) return DEBT_IS_PAID;
    return loans_n > 1 ? DEBT_IS_OPEN : DEBT_IS_COVERED;
}

/* A paper that cannot be read tells nothing, so that it costs the loan no deadline. */
static enum gz_err read_told_debt(const struct litigation_context *l, const struct case_loan *loan,
                                  struct enforcement_news *out)
{
    const enum gz_err e = told_debt_read_newer(
        l, (struct told_loan){loan->reference, loan->contract_no}, &out->pool, &out->told);
    return e == GZ_MISSING || e == GZ_CORRUPT || e == GZ_ERASED ? GZ_OK : e;
}

enum gz_err enforcement_news_read(const struct enforcement_news_sources *s, const char *suit,
                                  struct enforcement_news *out)
{
    out->suit = loan_history_suit_by_reference(s->history, suit);
    const struct covered_loans   loans = list_covered_loans(s->history, out->suit, &out->pool);
    const struct direct_payments now = list_payments(loans, &out->pool);
    POOL_EACH(loan, loans) TRY(read_told_debt(s->l, loan, out));
    if (out->told.drafted_ms == 0 || out->told.is_from_earlier_release) {
        const struct known_until k = find_known_until(s, out);
        POOL_EACH(loan, loans) add_known_payments(k, loan, out);
    }
    out->standing = find_standing(s, out->suit, loans.n);
    out->payments = now.direct;
    out->unknown = direct_payments_beyond(&now, out->told.payments, &out->pool);
    out->court_paid_on = now.court_paid_on;
    out->measures = standing_measures_list(s->history, suit, &out->pool);
    return pool_check_for_failed_allocation(&out->pool);
}

/* --- whether the court must be told ----------------------------------------------------------- */

struct unknown_sums {
    int64_t paid, reversed;
};

static struct unknown_sums sum_unknown(const struct enforcement_news *news, int32_t agreed_from)
{
    struct unknown_sums sums = {0};
    POOL_EACH(one, news->unknown) {
        if (one->amount < 0) sums.reversed -= one->amount;
        else if (one->day < agreed_from) sums.paid += one->amount;
    }
    return sums;
}

/* A balance of zero may end a debt without any payment. A case that came paid is no news. */
static bool is_paid_behind_court(const struct enforcement_news *news)
{
    const struct operative_part *part = news->suit->part;
    const struct unknown_sums    sums = sum_unknown(news, OWED_NEVER);
    const int32_t                paid_on = days_since_1970_or_zero(news->suit->paid_on);
    if (news->standing <= news->told.standing) return false;
    if (sums.paid > sums.reversed || news->told.standing == DEBT_IS_COVERED) return true;
    return news->court_paid_on < paid_on &&
           (part == NULL || !part->is_stand_in || paid_on > part->deducted_until);
}

static bool must_tell_of_payments(const struct loan_history *h, const struct enforcement_news *news)
{
    const struct unknown_sums sums = sum_unknown(news, direct_payments_agreed_from(h, news->suit));
    if (news->standing != DEBT_IS_OPEN) return is_paid_behind_court(news);
    if (news->told.standing != DEBT_IS_OPEN) return true;
    return is_running(h, news->suit->reference) &&
           llabs(sums.paid - sums.reversed) > ENFORCEMENT_NEWS_LEAST_FEN;
}

/* Returns how far news since the application may have moved the debt of its day. A payment saves
 * less interest than its own amount. */
static int64_t allowance_for_later_news(const struct enforcement_news *news, struct known_until k)
{
    int64_t moved = 0;
    POOL_EACH(one, news->unknown)
        if (one->day <= k.day) moved += llabs(one->amount);
    POOL_EACH(m, news->suit->received_payments)
        if (direct_payments_is_from_court(m) && received_payment_day_after(m, 0) <= k.day &&
            !was_recorded(k, m->record, days_since_1970_or_zero(m->on)))
            moved += m->amount;
    return LOAN_LITTLE_FEN + 2 * moved;
}

static bool has_later_balance(const struct suit_in_history *suit, struct known_until k)
{
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_BALANCE) &&
            days_since_1970_or_zero(e->on) <= k.day && time_to_ms(e->entered.at) > k.ms)
            return true;
    return false;
}

/* Returns what today's rules give for the day of an earlier release's application, less what its
 * sheet says. It is 0 if they agree, or cannot be compared. */
static int64_t find_correction(const struct enforcement_news_sources *s,
                               const struct enforcement_news         *news)
{
    const struct loan_history *h = s->history;
    const char                *suit = news->suit->reference;
    const int64_t              told = told_debt_total_of(&news->told, h->contract_no);
    const struct known_until   k = find_known_until(s, news);
    struct loan_debt           debt;
    if (told < 0 || date_is_known(news->suit->paid_on) || !is_running(h, suit) ||
        has_later_balance(news->suit, k) ||
        loan_debt_on_day(h, (struct debt_suit_and_party_filter){.suit = suit}, date_of_days(k.day),
                         &debt) != GZ_OK ||
        debt.basis == DEBT_UNKNOWN)
        return 0;
    const int64_t correction = debt.sums.total - told;
    return llabs(correction) > allowance_for_later_news(news, k) ? correction : 0;
}

/* --- the task --------------------------------------------------------------------------------- */

static enum gz_err add_yuan(const char *before, int64_t amount, const char *after, struct buf *out)
{
    if (amount == 0) return GZ_OK;
    TRY(buf_add_str(out, before));
    TRY(money_add_grouped(money_of_fen(amount), out));
    return buf_add_all(out, " 元", after);
}

static enum gz_err describe_payments(const struct enforcement_news *news, struct buf *out)
{
    static const char *const  standings[] = {[DEBT_IS_OPEN] = "此前告知法院已付清，现仍有欠款。",
                                             [DEBT_IS_COVERED] = "还款已足额，是否结清尚待核实。",
                                             [DEBT_IS_PAID] = "欠款已结清。"};
    const struct unknown_sums sums = sum_unknown(news, OWED_NEVER);
    TRY(add_yuan("还款 ", sums.paid, sums.reversed > 0 ? "、" : "尚未告知法院。", out));
    TRY(add_yuan("冲正 ", sums.reversed, "尚未告知法院。", out));
    return news->standing == news->told.standing ? GZ_OK
                                                 : buf_add_str(out, standings[news->standing]);
}

static enum gz_err describe_measures(struct standing_measures measures, struct buf *out)
{
    for (size_t i = 0; i < measures.n && i < NAMED_MEASURES_MAX; i++)
        TRY(buf_add_all(out, i == 0 ? "现有措施：" : "；", measures.all[i]));
    if (measures.n > NAMED_MEASURES_MAX) TRY(buf_addf(out, "等 %zu 项", measures.n));
    return buf_add_str(out, measures.n > 0 ? "。" : "");
}

static bool is_first_loan(const struct loan_history *h, const char *suit)
{
    const struct shared_case *c = shared_case_of_suit(h, suit);
    if (c == NULL) return true;
    POOL_EACH(loan, c->loans)
        if (enforcement_news_cover(h, suit, loan)) return strcmp(loan->reference, suit) == 0;
    return true;
}

static struct date first_day_of_news(const struct enforcement_news *news, struct date today)
{
    if (news->unknown.n > 0) return date_earlier(date_of_days(news->unknown.all->day), today);
    return date_is_known(news->suit->paid_on) ? news->suit->paid_on : today;
}

/* Corrections share one task, but none of them waits in that list for an auction. */
static enum gz_err add_task(const struct enforcement_news_sources *s, const char *suit,
                            struct loan_history *h)
{
    DEFER(enforcement_news_fini) struct enforcement_news news = {0};
    DEFER(wiped_buf_fini) struct buf                     text = {0};
    TRY(enforcement_news_read(s, suit, &news));
    const bool    has_payments = is_first_loan(h, suit) && must_tell_of_payments(h, &news);
    const int64_t correction = find_correction(s, &news);
    if (!has_payments && correction == 0) return GZ_OK;
    if (has_payments) TRY(describe_payments(&news, &text));
    TRY(add_yuan(correction < 0 ? "按升级后的规则，执行申请书多算 "
                                : "按升级后的规则，执行申请书少算 ",
                 llabs(correction), "。", &text));
    TRY(describe_measures(news.measures, &text));
    const struct date auction_on = news.measures.auction_on, last = news.measures.last_valid;
    if (date_is_known(last))
        h->look_again = date_earlier(h->look_again, date_of_days(date_to_days(last) + 1));
    discrepancy_add_to_history(
        h,
        (struct discrepancy_to_verify){
            has_payments || date_is_known(auction_on) ? CHECK_COURT_UNTOLD : CHECK_UPGRADE_SUM,
            suit, "", .since = first_day_of_news(&news, h->day), .due_on = auction_on},
        buf_bytes(&text));
    return GZ_OK;
}

enum gz_err enforcement_news_add_tasks(const struct enforcement_news_sources *s,
                                       struct loan_history                   *h)
{
    POOL_EACH(suit, h->suits)
        if (suit->is_judged && enforcement_news_are_wanted(h, suit->reference))
            TRY(add_task(s, suit->reference, h));
    return loan_history_check_out_of_memory(h);
}
