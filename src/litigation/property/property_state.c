#include "litigation/property/property_state.h"

#include <string.h>

#include "base/words.h"
#include "core/crypto/hash.h"
#include "litigation/deadline/procedural_deadlines.h"

enum { PRIVATE_SALE_DAYS = 60 }; /* how long a court offers a thing online, unless it says */

struct property_id property_id_of(const char *loan, const char *text)
{
    const struct hash  parts[] = {hash_of(SUITE_GM, bytes_str(loan)),
                                  hash_of(SUITE_GM, bytes_str(text))};
    const struct hash  both = hash_of(SUITE_GM, (struct bytes){(const void *)parts, sizeof parts});
    struct property_id id = {""};
    for (size_t i = 0; i + 1 < sizeof id.text; i++) id.text[i] = (char)('a' + both.b[i] % 26);
    return id;
}

struct property *property_by_id(const struct property_list *list, const char *id)
{
    POOL_EACH(row, list->rows)
        if (strcmp(row->id, id) == 0 || identifier_list_contains(row->ids, bytes_str(id)))
            return row;
    return NULL;
}

struct property *property_by_row(const struct property_list *list, int32_t row)
{
    return row >= 0 && (size_t)row < list->rows.n ? &list->rows.all[row] : NULL;
}

struct property_freeze *property_freeze_by_id(const struct property_list *list, const char *id)
{
    POOL_EACH(f, list->freezes)
        if (strcmp(f->id, id) == 0) return f;
    return NULL;
}

struct property_measure *property_measure_by_id(const struct property_list *list, const char *id)
{
    POOL_EACH(m, list->measures)
        if (strcmp(m->id, id) == 0) return m;
    return NULL;
}

const struct property_freeze *property_freeze_by_key(const struct property_list *list,
                                                     const char *loan, const char *key)
{
    POOL_EACH(f, list->freezes)
        if (strcmp(f->key, key) == 0 && strcmp(f->loan, loan) == 0) return f;
    return NULL;
}

/* --- things ----------------------------------------------------------------------------------- */

const char *property_security_label(const struct property *p)
{
    static const char *const labels[] = {"", "抵押物", "质押财产", "担保物"};
    return (size_t)p->security < COUNT_OF(labels) ? labels[p->security] : "";
}

const char *property_auction_label(const struct property *p)
{
    static const char *const labels[] = {[AUCTION_ABSENT] = "",
                                         [AUCTION_VALUED] = "已评估",
                                         [AUCTION_LISTED] = "已挂拍",
                                         [AUCTION_OFFERED] = "变卖中",
                                         [AUCTION_LIFTED] = "流拍或撤回",
                                         [AUCTION_UNSOLD] = "流拍",
                                         [AUCTION_SOLD] = "已成交",
                                         [AUCTION_TAKEN] = "以物抵债",
                                         [AUCTION_BID] = "已成交，待裁定",
                                         [AUCTION_DEFAULTED] = "成交已解除",
                                         [AUCTION_PART] = "部分已处置"};
    return (size_t)p->auction < COUNT_OF(labels) ? labels[p->auction] : "";
}

/* --- freezes ---------------------------------------------------------------------------------- */

/* A waiting freeze takes effect when the earlier one ends, and registries differ on whether its
 * term runs meanwhile. LAW 查封规定#26 */
enum freeze_state property_freeze_state(const struct property_freeze *f, struct date day)
{
    if (f == NULL) return FREEZE_NONE;
    if (f->end == FREEZE_END_RELEASED) return FREEZE_RELEASED;
    return !f->is_waiting && date_is_before(f->until, day) ? FREEZE_LAPSED : FREEZE_STANDS;
}

static bool tells_more(const struct property_freeze *a, const struct property_freeze *b,
                       struct date day)
{
    const enum freeze_state state = property_freeze_state(a, day);
    if (state != property_freeze_state(b, day)) return state < property_freeze_state(b, day);
    if (state != FREEZE_STANDS) return date_is_before(b->until, a->until);
    if (a->is_waiting != b->is_waiting) return b->is_waiting;
    return !date_is_known(b->until) || date_is_before(a->until, b->until);
}

const struct property_freeze *property_main_freeze(const struct property_list *list,
                                                   const struct property *p, struct date day)
{
    const struct property_freeze *best = NULL;
    PROPERTY_EACH(f, list, freezes, p)
        if (best == NULL || tells_more(f, best, day)) best = f;
    return best;
}

/* A right, such as a share, is frozen although its kind is that of a house. */
const char *property_freeze_word(enum loan_event_multiple_choice_value kind, const char *name)
{
    if (kind == FROZEN_DEPOSIT ||
        words_any_in(bytes_str(name), WORDS("冻结", "股", "债权", "账户")))
        return "冻结";
    return kind == CHOICE_NONE ? "查封、冻结" : "查封";
}

/* A court may renew early, and count from the old end. LAW 民诉解释#485 */
struct date property_lawful_end(enum loan_event_multiple_choice_value kind, struct date on,
                                struct date previous)
{
    return date_of_days(
        asset_freeze_statutory_end_day(days_since_1970_or_zero(date_later(on, previous)),
                                       kind == CHOICE_NONE ? FROZEN_OTHER : kind));
}

/* --- measures --------------------------------------------------------------------------------- */

/* The lifting of a sale that is confirmed says only that it brings nothing more. */
bool property_measure_is_sale(const struct property_measure *m)
{
    return m->result == MEASURE_IS_SOLD &&
           (date_is_known(m->ruled_on) || !date_is_known(m->lifted_on));
}

bool property_measure_is_open_listing(const struct property_measure *m)
{
    return property_measure_is_listing(m) && m->result == MEASURE_IS_OPEN &&
           !date_is_known(m->lifted_on);
}

struct date property_measure_first_day(const struct property_measure *m)
{
    return m->kind == MEASURE_AUCTION && date_is_known(m->until) ? m->until : m->on;
}

/* LAW 法释〔2014〕8号#3 */
struct date property_measure_interest_end(const struct property_measure *m)
{
    return property_measure_is_listing(m) ? m->ruled_on : m->on;
}

const char *property_measure_owner(const struct property_list    *list,
                                   const struct property_measure *m)
{
    const struct property *row = property_by_row(list, m->row);
    return m->party[0] != 0 || row == NULL ? m->party : row->owners;
}

static struct property_task task_of_listing(const struct property_measure *m)
{
    if (m->result == MEASURE_IS_UNSOLD || m->result == MEASURE_IS_OVERTAKEN)
        return (struct property_task){0};
    if (date_is_known(m->ruled_on))
        return (struct property_task){m->is_paid ? TASK_NOTHING : TASK_MONEY, m->ruled_on};
    /* Earlier releases asked for neither a result nor a ruling. */
    if (m->is_stored)
        return (struct property_task){m->is_paid || m->has_stored_end ? TASK_NOTHING : TASK_MONEY,
                                      property_measure_first_day(m)};
    if (m->result == MEASURE_IS_SOLD) return (struct property_task){TASK_RULING, m->ended_on};
    if (m->row == PROPERTY_NO_ROW)
        return (struct property_task){m->is_paid ? TASK_RULING : TASK_MONEY,
                                      property_measure_first_day(m)};
    const int64_t last = date_is_known(m->until)
                             ? date_to_days(m->until)
                             : date_to_days(m->on) + (m->kind == MEASURE_SALE) * PRIVATE_SALE_DAYS;
    return (struct property_task){TASK_RESULT, date_of_days(last + 1)};
}

struct property_task property_measure_task(const struct property_measure *m)
{
    if (date_is_known(m->lifted_on)) return (struct property_task){0};
    if (property_measure_is_listing(m)) return task_of_listing(m);
    if (m->is_paid || (m->kind != MEASURE_TRANSFER && m->kind != MEASURE_IN_KIND))
        return (struct property_task){0};
    return (struct property_task){m->kind == MEASURE_TRANSFER ? TASK_MONEY : TASK_VALUE, m->on};
}

/* --- a row that has only a name --------------------------------------------------------------- */

static bool may_be_one_owner(const char *a, const char *b)
{
    return a[0] == 0 || b[0] == 0 || strcmp(a, b) == 0;
}

/* A court's freeze has a name of its own, and a long name is stored by its key. */
static bool has_name(const struct property_list *list, const struct property *p, const char *name)
{
    POOL_EACH(e, list->entries)
        if (!e->is_revoked && (strcmp(e->name, name) == 0 || strcmp(e->key, name) == 0) &&
            e->act != PROPERTY_JOINED && identifier_list_contains(p->ids, bytes_str(e->thing)))
            return name[0] != 0;
    return strcmp(p->name, name) == 0;
}

bool property_is_namesake(const struct property_list *list, const struct property *p,
                          struct property_named row)
{
    const bool was_gone = property_is_gone(p) && date_is_before(p->auction_on, row.on);
    return !was_gone && may_be_one_owner(p->owners, row.owner) && has_name(list, p, row.name);
}

bool property_entry_repeats(const struct property_entry *e, struct property_named row)
{
    return e->act == PROPERTY_FREEZE && strcmp(e->name, row.name) == 0 &&
           e->is_waiting == row.is_waiting && may_be_one_owner(e->owner, row.owner) &&
           days_since_1970_or_zero(e->on) == days_since_1970_or_zero(row.on) &&
           days_since_1970_or_zero(e->until) == days_since_1970_or_zero(row.until);
}

struct property_match property_match_freeze(const struct property_list *list,
                                            struct property_named       row)
{
    struct property_match match = {MATCH_NEW_THING, NULL};
    POOL_EACH(p, list->rows) {
        if (!property_is_namesake(list, p, row)) continue;
        if (match.thing != NULL || property_main_freeze(list, p, row.on) != NULL)
            return (struct property_match){MATCH_UNCLEAR, NULL};
        match = (struct property_match){MATCH_THING, p};
    }
    return match;
}
