#include "app/litigation/deadline/enforcement_progress.h"

#include <string.h>

#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "base/wiped_buf.h"
#include "litigation/deadline/procedural_deadlines.h"

const char *enforcement_case_number(const struct loan_history *h, const char *suit)
{
    const struct loan_event *newest = NULL;
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED && bytes_equal_c_string(e->suit, suit) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(newest))
            newest = e;
    return newest == NULL ? "" : loan_event_text_as_c_string(newest->code);
}

bool freeze_deadline_concerns_suit(const struct deadline *row, const char *suit)
{
    return row->code == LAST_DAY_RENEW &&
           (row->asset_suit[0] == 0 || strcmp(row->asset_suit, suit) == 0);
}

/* --- listing the enforcement measures --------------------------------------------------------- */

struct enforcement_measure_list_builder {
    const struct loan_history      *h;
    const char                     *suit;
    int32_t                         day;
    struct memory_pool             *pool;
    struct enforcement_measure_rows list;
};

static void insert_enforcement_measure(struct enforcement_measure_list_builder *x,
                                       struct enforcement_measure_row           m)
{
    POOL_APPEND(x->pool, x->list, &m);
    if (x->pool->has_failed) return;
    size_t at = x->list.n - 1;
    for (;
         at > 0 && days_since_1970_or_zero(x->list.all[at - 1].on) <= days_since_1970_or_zero(m.on);
         at--)
        x->list.all[at] = x->list.all[at - 1];
    x->list.all[at] = m;
}

static const char *name_of_asset(const struct loan_history *h, struct bytes key)
{
    const char *name = loan_history_asset_name(h, loan_event_text_as_c_string(key));
    return key.n > 0 && name[0] != 0 ? name : loan_event_text_as_c_string(key);
}

/* Returns the next event of one of these kinds that concerns the same asset as `freeze`, or
 * NULL. */
static const struct loan_event *find_next_asset_event(const struct loan_history *h,
                                                      const struct loan_event   *freeze,
                                                      loan_event_set             kinds)
{
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, kinds) && bytes_eq(e->asset, freeze->asset) &&
            (loan_event_days_since_1970(e) > loan_event_days_since_1970(freeze) ||
             (loan_event_days_since_1970(e) == loan_event_days_since_1970(freeze) && e > freeze)))
            return e;
    return NULL;
}

/* Adds a freeze to the list of enforcement measures. A freeze that was renewed is skipped, so that
 * only its last renewal is listed. */
static void add_freeze_measure(struct enforcement_measure_list_builder *x,
                               const struct loan_event                 *e)
{
    if (find_next_asset_event(x->h, e, ON(PRESERVED)) != NULL) return;
    struct date until = e->until;
    if (until.year == 0)
        until =
            date_of_days(asset_freeze_statutory_end_day(loan_event_days_since_1970(e), e->choice));
    const bool is_over = days_since_1970_or_zero(until) < x->day;
    if (unknown_days_lack_end_of_freeze(x->h, e)) until = (struct date){0};
    insert_enforcement_measure(
        x, (struct enforcement_measure_row){
               enforcement_measure_name_freeze(e), "", name_of_asset(x->h, e->asset), e->on, until,
               "", is_over || find_next_asset_event(x->h, e, ON(RELEASED)) != NULL});
}

static void add_manually_entered_measure(struct enforcement_measure_list_builder *x,
                                         const struct loan_event                 *e)
{
    if (enforcement_measure_label(e) == NULL) return;
    const bool  is_personal = e->choice >= MEASURE_SPENDING && e->choice <= MEASURE_DETENTION;
    const char *party =
        is_personal ? enforcement_measure_party(x->h, e) : loan_event_text_as_c_string(e->party);
    struct enforcement_measure_row m = {enforcement_measure_label(e),
                                        loan_history_party_by_key(x->h, party)->label,
                                        name_of_asset(x->h, e->asset),
                                        e->on,
                                        e->until,
                                        e->choice == MEASURE_AUCTION ? "日" : "期限届满",
                                        e->until.year != 0 &&
                                            days_since_1970_or_zero(e->until) < x->day};
    m.has_ended |= enforcement_measure_lifting(x->h, e) != NULL;
    insert_enforcement_measure(x, m);
}

/* Adds an enforcement measure for money that came from seized assets, unless staff have entered a
 * measure for that day. It is labelled "seizure or sale", because the payment's record does not say
 * which it was. */
static void add_seizure_proceeds_as_measure(struct enforcement_measure_list_builder *x,
                                            struct date                              on)
{
    POOL_EACH(e, x->h->enforcement_steps)
        if (e->kind == EVENT_MEASURE && bytes_equal_c_string(e->suit, x->suit) &&
            e->choice >= MEASURE_TRANSFER && e->choice <= MEASURE_SALE &&
            (loan_event_days_since_1970(e) == days_since_1970_or_zero(on) ||
             days_since_1970_or_zero(e->until) == days_since_1970_or_zero(on)))
            return;
    insert_enforcement_measure(
        x, (struct enforcement_measure_row){"扣划或变价", "", "", on, .until_text = ""});
}

static void add_enforcement_ended_without_assets(struct enforcement_measure_list_builder *x,
                                                 const struct loan_event                 *end)
{
    struct enforcement_measure_row m = {"终结本次执行", "", "", end->on, .until_text = ""};
    POOL_EACH(e, x->h->events)
        m.has_ended |= e->kind == EVENT_ENFORCEMENT && bytes_equal_c_string(e->suit, x->suit) &&
                       loan_event_days_since_1970(e) > loan_event_days_since_1970(end);
    insert_enforcement_measure(x, m);
}

struct enforcement_measure_rows enforcement_measures_list(const struct loan_history *h,
                                                          const char *suit, struct date day,
                                                          struct memory_pool *pool)
{
    struct enforcement_measure_list_builder x = {h, suit, days_since_1970_or_zero(day),
                                                 .pool = pool};
    POOL_EACH(e, h->events) {
        if (e->suit.n > 0 && !bytes_equal_c_string(e->suit, suit)) continue;
        if (e->kind == EVENT_PRESERVED) add_freeze_measure(&x, e);
        if (e->kind == EVENT_ENFORCEMENT_ENDED && e->choice == ENFORCEMENT_END_NO_ASSETS)
            add_enforcement_ended_without_assets(&x, e);
    }
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_MEASURE && bytes_equal_c_string(e->suit, suit))
            add_manually_entered_measure(&x, e);
    POOL_EACH(m, loan_history_suit_by_reference(h, suit)->received_payments)
        if (m->seized_on.year != 0) add_seizure_proceeds_as_measure(&x, m->seized_on);
    return x.list;
}

/* --- the measures' days as deadlines ---------------------------------------------------------- */

static bool is_measure_renewed(const struct loan_history *h, const struct loan_event *e)
{
    POOL_EACH(next, h->enforcement_steps)
        if (next->kind == EVENT_MEASURE && next->choice == e->choice &&
            bytes_eq(next->suit, e->suit) && bytes_eq(next->asset, e->asset) &&
            strcmp(enforcement_measure_party(h, next), enforcement_measure_party(h, e)) == 0 &&
            days_since_1970_or_zero(next->until) > days_since_1970_or_zero(e->until))
            return e->choice != MEASURE_AUCTION;
    return false;
}

enum gz_err enforcement_deadlines_add(const struct loan_history *h, struct date day,
                                      struct memory_pool *pool, struct deadline_rows *rows)
{
    POOL_EACH(e, h->enforcement_steps) {
        DEFER(wiped_buf_fini) struct buf subject = {0};
        struct deadline                  row = deadline_blank;
        const int32_t left = days_since_1970_or_zero(e->until) - days_since_1970_or_zero(day);
        row.suit = loan_event_text_as_c_string(e->suit);
        if (left < 0 || enforcement_measure_label(e) == NULL ||
            enforcement_measure_lifting(h, e) != NULL || is_measure_renewed(h, e) ||
            loan_history_suit_by_reference(h, row.suit)->paid_on.year != 0 ||
            suit_enforcement_completed_event(h, row.suit) != NULL)
            continue;
        row.code = e->choice == MEASURE_AUCTION ? LAST_DAY_AUCTION : LAST_DAY_MEASURE;
        TRY(buf_add_all(&subject, name_of_asset(h, e->asset),
                        row.code == LAST_DAY_AUCTION ? "" : enforcement_measure_label(e)));
        row.wording = deadline_wording(row.code);
        row.who = DEADLINE_OF_BANK;
        row.state = DEADLINE_RUNNING;
        row.level = deadline_level_for_days_left(left);
        row.party = loan_event_text_as_c_string(e->party);
        row.party_name = row.party_label = loan_history_party_by_key(h, row.party)->label;
        row.asset = loan_event_text_as_c_string(e->asset);
        row.asset_name = pool_copy_string(pool, buf_bytes(&subject));
        row.from = e->on;
        row.last = row.latest = e->until;
        (void)deadline_rows_insert(h, row, rows);
    }
    return pool_check_for_failed_allocation(pool);
}
