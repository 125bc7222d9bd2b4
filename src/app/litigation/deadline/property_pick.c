#include "app/litigation/deadline/property_pick.h"

#include <string.h>

#include "app/litigation/history/course/enforcement_measure.h"
#include "base/wiped_buf.h"

enum { MARK_LENGTH = 4 };

/* Joins the texts, which end with NULL. */
static const char *join_texts(struct memory_pool *pool, const char *const *texts)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    for (; *texts != NULL; texts++) pool->has_failed |= buf_add_str(&text, *texts) != GZ_OK;
    return pool_copy_string(pool, buf_bytes(&text));
}
#define JOIN(pool, ...) join_texts(pool, (const char *const[]){__VA_ARGS__, NULL})

static const char *describe_thing(const struct property *p, struct memory_pool *pool)
{
    return p == NULL ? "" : JOIN(pool, p->owners, p->owners[0] == 0 ? "" : "：", p->name);
}

const char *property_pick_describe_term(const struct property_freeze *f, struct memory_pool *pool)
{
    const char *word = property_freeze_word(f->kind, f->name);
    if (f->is_waiting) return JOIN(pool, "轮候", word, " ", iso_date_text_of(f->since).text);
    if (f->end == FREEZE_END_UNKNOWN) return JOIN(pool, word, "，到期日不详");
    return JOIN(pool, word, f->end == FREEZE_END_LONGEST ? "最长至 " : "至 ",
                iso_date_text_of(f->until).text);
}

const char *property_pick_measure_word(const struct property_measure *m)
{
    return m->result == MEASURE_IS_SOLD
               ? "成交"
               : enforcement_measure_label(&(struct loan_event){.choice = m->kind});
}

static const char *label_of_thing(const struct property_list *list, const struct property *p,
                                  struct date today, struct memory_pool *pool)
{
    const struct property_freeze *f = property_main_freeze(list, p, today);
    const char                   *state = property_is_gone(p) ? property_auction_label(p)
                                          : f == NULL || f->end == FREEZE_END_RELEASED
                                              ? ""
                                              : property_pick_describe_term(f, pool);
    return state[0] == 0 ? describe_thing(p, pool)
                         : JOIN(pool, describe_thing(p, pool), "（", state, "）");
}

static const char *label_of_measure(const struct property_list    *list,
                                    const struct property_measure *m, struct memory_pool *pool)
{
    const struct property *row = property_by_row(list, m->row);
    const char            *about = row != NULL ? describe_thing(row, pool) : m->party;
    const bool             is_sold = m->result == MEASURE_IS_SOLD;
    const struct date      on = is_sold ? m->ended_on : property_measure_first_day(m);
    return JOIN(pool, property_pick_measure_word(m), " ", iso_date_text_of(on).text,
                about[0] == 0 ? "" : " ", about,
                is_sold && !date_is_known(m->ruled_on) ? "（待裁定）" : "");
}

/* A listing without a thing can have no result, and earlier releases asked for none. */
static bool is_source(const struct property_measure *m, struct date today)
{
    if (m->kind == MEASURE_TRANSFER || property_measure_is_sale(m)) return true;
    return property_measure_is_open_listing(m) && !m->has_stored_end &&
           (m->is_stored || m->row == PROPERTY_NO_ROW) &&
           !date_is_before(today, property_measure_first_day(m));
}

static bool is_offered(const struct property_measure *m, unsigned kinds, struct date today)
{
    const bool is_lifted = date_is_known(m->lifted_on);
    const bool has_ended = m->result == MEASURE_IS_UNSOLD || m->result == MEASURE_IS_OVERTAKEN;
    return ((kinds & PICK_SOURCES) && is_source(m, today)) ||
           ((kinds & PICK_IN_KIND) && m->kind == MEASURE_IN_KIND && !is_lifted) ||
           ((kinds & PICK_LIFTABLE) && !is_lifted && !has_ended);
}

/* Equal labels get the end of their identifiers. */
static void tell_labels_apart(struct property_picks picks, struct memory_pool *pool)
{
    POOL_EACH(one, picks) {
        const char *label = one->label;
        size_t      n = 0;
        POOL_EACH(other, picks) n += strcmp(other->label, label) == 0;
        POOL_EACH(other, picks) {
            const size_t length = strlen(other->id);
            if (n > 1 && length >= MARK_LENGTH && strcmp(other->label, label) == 0)
                other->label = JOIN(pool, label, " #", other->id + length - MARK_LENGTH);
        }
    }
}

struct property_picks property_picks_list(const struct loan_history *h, unsigned kinds,
                                          struct date today, struct memory_pool *pool)
{
    const struct property_list *list = case_property_list(h);
    const bool                  has_both = (kinds & PICK_THINGS) && (kinds & PICK_FREEZES);
    struct property_picks       picks = {0};
    POOL_EACH(f, list->freezes) {
        if (!(kinds & PICK_FREEZES) || f->end == FREEZE_END_RELEASED) continue;
        const char *label = JOIN(pool, has_both ? "续行：" : "",
                                 describe_thing(property_by_row(list, f->row), pool), "（",
                                 property_pick_describe_term(f, pool), "）");
        POOL_APPEND(pool, picks, (&(struct property_pick){f->id, label, .freeze = f}));
    }
    POOL_EACH(p, list->rows) {
        if (!(kinds & PICK_THINGS)) break;
        const char *label =
            JOIN(pool, has_both ? "新的查封、冻结：" : "", label_of_thing(list, p, today, pool));
        POOL_APPEND(pool, picks, (&(struct property_pick){p->id, label, .thing = p}));
    }
    POOL_EACH(m, list->measures)
        if (is_offered(m, kinds, today))
            POOL_APPEND(
                pool, picks,
                (&(struct property_pick){m->id, label_of_measure(list, m, pool), .measure = m}));
    tell_labels_apart(picks, pool);
    return picks;
}

struct property_pick property_picks_find(const struct loan_history *h, struct property_picks picks,
                                         const char *text)
{
    const struct property_list *list = case_property_list(h);
    POOL_EACH(one, picks)
        if (strcmp(one->label, text) == 0 || strcmp(one->id, text) == 0) return *one;
    const struct property_pick found = {text, "", property_by_id(list, text),
                                        property_freeze_by_id(list, text),
                                        property_measure_by_id(list, text)};
    return found.thing != NULL || found.freeze != NULL || found.measure != NULL
               ? found
               : (struct property_pick){0};
}

json_t *property_picks_labels(struct property_picks picks)
{
    json_t *labels = json_array();
    POOL_EACH(one, picks) json_array_append_new(labels, json_string(one->label));
    return labels;
}
