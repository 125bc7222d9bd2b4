#include "app/litigation/history/enforcement_measure.h"

#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/suit_progress.h"
#include "base/chinese_date.h"
#include "base/words.h"
#include "litigation/judged/duplicate_payment.h"

const char *enforcement_measure_party(const struct loan_history *h, const struct loan_event *e)
{
    const char *borrower = loan_history_borrower_key(h);
    return e->party.n > 0 || borrower == NULL ? loan_event_text_as_c_string(e->party) : borrower;
}

bool enforcement_measure_concerns_borrower(const struct loan_history *h, const struct loan_event *e)
{
    const char *borrower = loan_history_borrower_key(h);
    return e->party.n == 0 || borrower == NULL || bytes_equal_c_string(e->party, borrower);
}

bool enforcement_measure_is_lifted_by(const struct loan_history *h,
                                      const struct loan_event   *measure,
                                      const struct loan_event   *lifting)
{
    return measure->kind == EVENT_MEASURE && lifting->kind == EVENT_MEASURE_LIFTED &&
           measure->choice == lifting->choice && bytes_eq(measure->suit, lifting->suit) &&
           loan_event_days_since_1970(measure) <= loan_event_days_since_1970(lifting) &&
           strcmp(enforcement_measure_party(h, measure), enforcement_measure_party(h, lifting)) ==
               0 &&
           (lifting->asset.n == 0 || bytes_eq(measure->asset, lifting->asset));
}

/* Within a day, the order of entry decides. Both events are in the history's list. */
static bool is_later_step(const struct loan_event *e, const struct loan_event *other)
{
    const int32_t days = loan_event_days_since_1970(e) - loan_event_days_since_1970(other);
    return days == 0 ? e > other : days > 0;
}

const struct loan_event *enforcement_measure_lifting(const struct loan_history *h,
                                                     const struct loan_event   *measure)
{
    const struct loan_event *first = NULL;
    POOL_EACH(e, h->enforcement_steps)
        if (enforcement_measure_is_lifted_by(h, measure, e) && is_later_step(e, measure) &&
            (first == NULL || is_later_step(first, e)))
            first = e;
    return first;
}

const char *enforcement_measure_label(const struct loan_event *measure)
{
#define MEASURE_LABEL(constant, code, words) [MEASURE_##constant] = (words),
    static const char *const labels[EVENT_CHOICES] = {ENFORCEMENT_MEASURES(MEASURE_LABEL)};
#undef MEASURE_LABEL
    return labels[measure->choice];
}

/* Returns the record's place in the order of arrival, or the number of records. */
static size_t place_of_record(const struct loan_facts *f, const char *record)
{
    size_t i = 0;
    while (i < f->rows.records_n && !bytes_equal_c_string(f->rows.records[i].id, record)) i++;
    return i;
}

static struct bytes recorded_with_measure(const struct loan_facts *f,
                                          const struct loan_event *measure, const char *field)
{
    const size_t i = place_of_record(f, measure->record);
    if (i == f->rows.records_n) return (struct bytes){0};
    return voucher_recorded(&f->rows.records[i], bytes_str(field));
}

static bool is_measure_of(const struct suit_in_history *suit, const struct loan_event *e)
{
    return e->kind == EVENT_MEASURE && bytes_equal_c_string(e->suit, suit->reference);
}

/* --- what a measure has brought --------------------------------------------------------------- */

/* An asset that is offered again, or taken in payment, was not sold before. */
static bool should_bring_money(const struct loan_history *h, const struct loan_event *e)
{
    if (enforcement_measure_lifting(h, e) != NULL) return false;
    if (!enforcement_measure_is_listing(e)) return e->choice == MEASURE_TRANSFER;
    POOL_EACH(next, h->enforcement_steps)
        if (next->kind == EVENT_MEASURE && next->choice >= MEASURE_AUCTION &&
            next->choice <= MEASURE_IN_KIND && e->asset.n > 0 && bytes_eq(next->asset, e->asset) &&
            is_later_step(next, e))
            return false;
    return true;
}

struct date enforcement_measure_first_day_of_proceeds(const struct loan_event *e)
{
    return e->choice == MEASURE_AUCTION && e->until.year != 0 ? e->until : e->on;
}

bool enforcement_measure_may_bring(const struct loan_history *h, const struct loan_event *e,
                                   const struct received_payment *m)
{
    const int64_t later =
        date_to_days(m->on) - date_to_days(enforcement_measure_first_day_of_proceeds(e));
    if (m->is_in_kind)
        return e->choice == MEASURE_IN_KIND && later >= -SAME_DAYS_BEFORE &&
               later <= SAME_DAYS_AFTER;
    return later >= 0 && strcmp(m->channel, MONEY_FROM_COURT) == 0 && should_bring_money(h, e);
}

static const struct loan_event *measure_named_by(const struct loan_history     *h,
                                                 const struct received_payment *m)
{
    POOL_EACH(e, h->enforcement_steps)
        if (m->is_in_kind && strcmp(e->record, m->measure_record) == 0) return e;
    return NULL;
}

/* Returns for each enforcement step whether it has brought a recovery; NULL if out of memory. A
 * recovery answers one measure: the one for which it was entered, or else the last that fits. */
static const bool *find_fruitful_measures(struct loan_history          *h,
                                          const struct suit_in_history *suit)
{
    const struct loan_event *steps = h->enforcement_steps.all;
    bool *has_brought = pool_alloc(&h->pool, h->enforcement_steps.n * sizeof *has_brought);
    if (has_brought == NULL) return NULL;
    POOL_EACH(m, suit->received_payments)
        if (measure_named_by(h, m) != NULL) has_brought[measure_named_by(h, m) - steps] = true;
    POOL_EACH(m, suit->received_payments) {
        const struct loan_event *last = NULL;
        POOL_EACH(e, h->enforcement_steps)
            if (is_measure_of(suit, e) && !has_brought[e - steps] &&
                enforcement_measure_may_bring(h, e, m) &&
                (last == NULL || date_to_days(e->on) > date_to_days(last->on)))
                last = e;
        if (last != NULL && measure_named_by(h, m) == NULL) has_brought[last - steps] = true;
    }
    return has_brought;
}

/* --- stops and tasks -------------------------------------------------------------------------- */

/* LAW 法释〔2014〕8号#3
 * A balance from before the stay's end was entered cannot know when delay interest runs again. */
static void stop_for_stay(const struct loan_facts *f, struct loan_history *h,
                          struct suit_in_history *suit, const struct loan_event *e)
{
    const struct bytes       reason = recorded_with_measure(f, e, "stay_reason");
    const struct loan_event *end = enforcement_measure_lifting(h, e);
    if (bytes_equal_c_string(reason, STAY_FOR_OTHER_REASON)) return;
    debt_stop_add(h, suit,
                  (struct debt_stop){reason.n == 0 ? STOP_STAY_UNSTATED : STOP_STAY, e->on,
                                     e->record,
                                     reason.n == 0 ? "请在“案件动态”中更正该条，选择中止原因。"
                                                   : "中止期间不计加倍利息，请核定余额。"});
    const struct confirmed_balance *b = suit->judged.balance;
    if (end == NULL || b == NULL || b->restart.day < date_to_days(e->on)) return;
    if (b->restart.day < date_to_days(end->on) ||
        place_of_record(f, b->entry->record) < place_of_record(f, end->record))
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_MEASURE_LIFTED, end->on, end->record,
                               .detail = "中止已结束，加倍利息恢复计算，请重新核定余额。"});
}

void enforcement_measure_add_stops(const struct loan_facts *f, struct loan_history *h,
                                   struct suit_in_history *suit)
{
    const bool *has_brought = h->enforcement_steps.n == 0 ? NULL : find_fruitful_measures(h, suit);
    POOL_EACH(e, h->enforcement_steps) {
        if (has_brought == NULL || !is_measure_of(suit, e)) continue;
        if (e->choice == MEASURE_STAY) stop_for_stay(f, h, suit, e);
        const struct loan_event *end = enforcement_measure_lifting(h, e);
        if (e->choice == MEASURE_AGREEMENT && end == NULL &&
            !enforcement_measure_concerns_borrower(h, e))
            debt_stop_add(h, suit,
                          (struct debt_stop){STOP_AGREEMENT, e->on, e->record,
                                             "仅与担保人达成的和解须人工核算。"});
        if (e->choice != MEASURE_IN_KIND) continue;
        const bool  has_value = has_brought[e - h->enforcement_steps.all];
        const char *key = loan_event_text_as_c_string(e->asset),
                   *name = loan_history_asset_name(h, key);
        if (end == NULL && !has_value)
            debt_stop_add(
                h, suit,
                (struct debt_stop){STOP_IN_KIND, e->on, e->record, name[0] != 0 ? name : key});
        if (end != NULL && has_value)
            debt_stop_add(
                h, suit,
                (struct debt_stop){STOP_MEASURE_LIFTED, end->on, end->record,
                                   .detail = "不再以物抵债的，请在“案件动态”中撤销抵债金额。"});
    }
}

static enum gz_err expect_money(struct loan_history *h, const struct suit_in_history *suit,
                                const struct loan_event *e)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct date          from = enforcement_measure_first_day_of_proceeds(e);
    if (date_to_days(from) > date_to_days(h->day)) {
        if (h->look_again.year == 0 || date_to_days(from) < date_to_days(h->look_again))
            h->look_again = from;
        return GZ_OK;
    }
    TRY(buf_add_all(&text, date_in_chinese(from).text, enforcement_measure_label(e),
                    "的款项尚未登记。"));
    discrepancy_add_to_history(
        h, (struct discrepancy_to_verify){CHECK_MONEY_EXPECTED, suit->reference, "", .since = from},
        buf_bytes(&text));
    return GZ_OK;
}

enum gz_err enforcement_measure_expect_money(struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        if (h->enforcement_steps.n == 0 || suit->judgment_json == NULL || suit->paid_on.year != 0 ||
            suit_enforcement_completed_event(h, suit->reference) != NULL)
            continue;
        const bool *has_brought = find_fruitful_measures(h, suit);
        if (has_brought == NULL) return GZ_MEMORY;
        POOL_EACH(e, h->enforcement_steps)
            if (is_measure_of(suit, e) && !has_brought[e - h->enforcement_steps.all] &&
                should_bring_money(h, e))
                TRY(expect_money(h, suit, e));
    }
    return GZ_OK;
}

const char *enforcement_measure_name_freeze(const struct loan_event *freeze)
{
    if (bytes_equal_c_string(freeze->code, UNKNOWN_KIND_CODE)) return "查封、冻结";
    return freeze->choice == FROZEN_DEPOSIT ? "冻结" : "查封";
}

const char *enforcement_measure_name_freeze_of_asset(const struct loan_history *h,
                                                     const struct loan_event   *freeze)
{
    const char *asset = loan_history_asset_name(h, loan_event_text_as_c_string(freeze->asset));
    const bool  is_right = words_any_in(bytes_str(asset), WORDS("冻结", "股", "债权", "账户"));
    return is_right ? "冻结" : enforcement_measure_name_freeze(freeze);
}
