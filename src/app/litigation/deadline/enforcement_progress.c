#include "app/litigation/deadline/enforcement_progress.h"

#include <string.h>

#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/wiped_buf.h"
#include "litigation/suit_draft_state.h"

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

/* An item of another loan of the case names that loan's suit. */
static bool concerns_suit(const struct enforcement_measure_list_builder *x, const char *loan,
                          const char *suit)
{
    return !case_property_is_own(x->h, loan) || suit[0] == 0 || strcmp(suit, x->suit) == 0;
}

static const char *name_of_row(const struct loan_history *h, int32_t row)
{
    const struct property *thing = property_by_row(case_property_list(h), row);
    return thing == NULL ? "" : thing->name;
}

/* A renewed freeze is listed once, by its last renewal. */
static void add_property(struct enforcement_measure_list_builder *x)
{
    const struct date day = date_of_days(x->day);
    POOL_EACH(f, case_property_list(x->h)->freezes) {
        const bool is_assumed = f->end == FREEZE_END_LONGEST && suit_reference_is_imported(f->suit);
        if (!concerns_suit(x, f->loan, f->suit) || f->end == FREEZE_END_UNKNOWN) continue;
        insert_enforcement_measure(
            x, (struct enforcement_measure_row){
                   f->is_waiting ? "轮候查封" : property_freeze_word(f->kind, f->name), "", f->name,
                   f->since, is_assumed || f->is_waiting ? (struct date){0} : f->until, "",
                   property_freeze_state(f, day) != FREEZE_STANDS});
    }
    POOL_EACH(m, case_property_list(x->h)->measures) {
        const bool has_ended = date_is_known(m->lifted_on) || m->result != MEASURE_IS_OPEN;
        if (!concerns_suit(x, m->loan, m->suit)) continue;
        insert_enforcement_measure(
            x, (struct enforcement_measure_row){property_pick_measure_word(m), m->party,
                                                name_of_row(x->h, m->row), m->on, m->until,
                                                m->kind == MEASURE_AUCTION ? "日" : "期限届满",
                                                has_ended || date_is_before(m->until, day)});
    }
}

static void add_manually_entered_measure(struct enforcement_measure_list_builder *x,
                                         const struct loan_event                 *e)
{
    if (enforcement_measure_label(e) == NULL || property_has_measure_kind(e->choice)) return;
    const bool  is_personal = e->choice >= MEASURE_SPENDING && e->choice <= MEASURE_DETENTION;
    const char *party =
        is_personal ? enforcement_measure_party(x->h, e) : loan_event_text_as_c_string(e->party);
    struct enforcement_measure_row m = {enforcement_measure_label(e),
                                        loan_history_party_by_key(x->h, party)->label,
                                        name_of_asset(x->h, e->asset),
                                        e->on,
                                        e->until,
                                        "期限届满",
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
    POOL_EACH(m, case_property_list(x->h)->measures)
        if (concerns_suit(x, m->loan, m->suit) && m->kind >= MEASURE_TRANSFER &&
            m->kind <= MEASURE_SALE &&
            (date_is_same(m->on, on) || date_is_same(m->until, on) ||
             date_is_same(m->ruled_on, on)))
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
    add_property(&x);
    POOL_EACH(e, h->events) {
        if (e->suit.n > 0 && !bytes_equal_c_string(e->suit, suit)) continue;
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
            return true;
    return false;
}

static bool is_extended(const struct loan_history *h, const struct property_measure *m)
{
    POOL_EACH(next, case_property_list(h)->measures)
        if (next->kind == m->kind && next->row == m->row && strcmp(next->party, m->party) == 0 &&
            date_is_before(m->until, next->until))
            return m->kind != MEASURE_AUCTION;
    return false;
}

/* `row` has its suit, its party, its asset and its days. */
static enum gz_err add_deadline(const struct loan_history *h, struct deadline row,
                                enum loan_event_multiple_choice_value kind, struct date day,
                                struct memory_pool *pool, struct deadline_rows *rows)
{
    DEFER(wiped_buf_fini) struct buf subject = {0};
    const int32_t left = days_since_1970_or_zero(row.last) - days_since_1970_or_zero(day);
    const char   *label = enforcement_measure_label(&(struct loan_event){.choice = kind});
    if (left < 0 || label == NULL ||
        loan_history_suit_by_reference(h, row.suit)->paid_on.year != 0 ||
        suit_enforcement_completed_event(h, row.suit) != NULL)
        return GZ_OK;
    row.code = kind == MEASURE_AUCTION ? LAST_DAY_AUCTION : LAST_DAY_MEASURE;
    TRY(buf_add_all(&subject, row.asset_name, row.code == LAST_DAY_AUCTION ? "" : label));
    row.wording = deadline_wording(row.code);
    row.who = DEADLINE_OF_BANK;
    row.state = DEADLINE_RUNNING;
    row.level = deadline_level_for_days_left(left);
    row.party_name = row.party_label = loan_history_party_by_key(h, row.party)->label;
    row.asset_name = pool_copy_string(pool, buf_bytes(&subject));
    row.latest = row.last;
    (void)deadline_rows_insert(h, row, rows);
    return GZ_OK;
}

enum gz_err enforcement_deadlines_add(const struct loan_history *h, struct date day,
                                      struct memory_pool *pool, struct deadline_rows *rows)
{
    struct deadline row = deadline_blank;
    POOL_EACH(e, h->enforcement_steps) {
        if (e->kind != EVENT_MEASURE || property_has_measure_kind(e->choice) ||
            enforcement_measure_lifting(h, e) != NULL || is_measure_renewed(h, e))
            continue;
        row.suit = loan_event_text_as_c_string(e->suit);
        row.party = loan_event_text_as_c_string(e->party);
        row.asset = loan_event_text_as_c_string(e->asset);
        row.asset_name = name_of_asset(h, e->asset);
        row.from = e->on;
        row.last = e->until;
        TRY(add_deadline(h, row, e->choice, day, pool, rows));
    }
    POOL_EACH(m, case_property_list(h)->measures) {
        const char *party = loan_history_find_party_key(h, bytes_str(m->party));
        if (!case_property_is_own(h, m->loan) || date_is_known(m->lifted_on) ||
            m->result != MEASURE_IS_OPEN || is_extended(h, m))
            continue;
        row.suit = m->suit;
        row.party = m->party[0] == 0 || party == NULL ? "" : party;
        row.asset = m->row == PROPERTY_NO_ROW ? "" : m->id;
        row.asset_name = name_of_row(h, m->row);
        row.from = m->on;
        row.last = m->until;
        TRY(add_deadline(h, row, m->kind, day, pool, rows));
    }
    return pool_check_for_failed_allocation(pool);
}
