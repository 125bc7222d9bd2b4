#include "app/litigation/history/course/standing_measures.h"

#include <string.h>

#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/state/case_property.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

struct measure_lister {
    const struct loan_history *h;
    const char                *suit;
    struct memory_pool        *pool;
    struct standing_measures   list;
};

/* A renewed measure is named once. */
static void add_measure(struct measure_lister *x, const struct buf *text, struct date until)
{
    const char *phrase = pool_copy_string(x->pool, buf_bytes(text));
    if (!date_is_before(until, x->h->day))
        x->list.last_valid = date_earlier(x->list.last_valid, until);
    if (x->pool->has_failed) return;
    POOL_EACH(other, x->list)
        if (strcmp(*other, phrase) == 0) return;
    POOL_APPEND(x->pool, x->list, &phrase);
}

/* An item of another loan of the case names that loan's suit. */
static bool concerns_suit(const struct measure_lister *x, const char *loan, const char *suit)
{
    return !case_property_is_own(x->h, loan) || suit[0] == 0 || strcmp(suit, x->suit) == 0;
}

/* A 变卖, or an auction whose day is unknown, may end on any day. */
static enum gz_err add_listing(struct measure_lister *x, const struct property_measure *m)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct property           *thing = property_by_row(case_property_list(x->h), m->row);
    const bool        has_day = m->kind == MEASURE_AUCTION && date_is_known(m->until);
    const struct date on = has_day ? m->until : x->h->day;
    const bool        is_ahead = !date_is_before(m->until, x->h->day);
    TRY(buf_add_all(&text, enforcement_measure_label(&(struct loan_event){.choice = m->kind}),
                    thing == NULL ? "财产" : thing->name));
    if (has_day) TRY(buf_add_all(&text, "（拍卖日", date_in_chinese(on).text, "）"));
    if (is_ahead) x->list.auction_on = date_earlier(x->list.auction_on, on);
    add_measure(x, &text, is_ahead ? on : (struct date){0});
    return GZ_OK;
}

static enum gz_err add_freeze(struct measure_lister *x, const struct property_freeze *f)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_all(&text, f->is_waiting ? "轮候" : "", property_freeze_word(f->kind, f->name),
                    f->name));
    add_measure(x, &text, f->until);
    return GZ_OK;
}

/* LAW 失信规定#10 限制消费规定#9 */
static bool restrains_person(const struct loan_history *h, const struct loan_event *e)
{
    return e->kind == EVENT_MEASURE && e->choice >= MEASURE_SPENDING &&
           e->choice <= MEASURE_EXIT_BAN && !date_is_before(e->until, h->day) &&
           enforcement_measure_lifting(h, e) == NULL;
}

static enum gz_err add_restraint(struct measure_lister *x, const struct loan_event *e)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const char *name = loan_history_party_by_key(x->h, enforcement_measure_party(x->h, e))->label;
    TRY(buf_add_all(&text, e->choice == MEASURE_DEFAULTER ? "将" : "对",
                    name[0] != 0 ? name : "被执行人", enforcement_measure_label(e)));
    add_measure(x, &text, e->until);
    return GZ_OK;
}

static enum gz_err add_measures(struct measure_lister *x)
{
    const struct property_list *property = case_property_list(x->h);
    POOL_EACH(m, property->measures)
        if (property_measure_is_open_listing(m) && concerns_suit(x, m->loan, m->suit))
            TRY(add_listing(x, m));
    POOL_EACH(f, property->freezes)
        if (property_freeze_state(f, x->h->day) == FREEZE_STANDS &&
            concerns_suit(x, f->loan, f->suit))
            TRY(add_freeze(x, f));
    POOL_EACH(e, x->h->enforcement_steps)
        if (bytes_equal_c_string(e->suit, x->suit) && restrains_person(x->h, e))
            TRY(add_restraint(x, e));
    return GZ_OK;
}

struct standing_measures standing_measures_list(const struct loan_history *h, const char *suit,
                                                struct memory_pool *pool)
{
    struct measure_lister x = {h, suit, .pool = pool};
    if (add_measures(&x) != GZ_OK) pool->has_failed = true;
    return x.list;
}
