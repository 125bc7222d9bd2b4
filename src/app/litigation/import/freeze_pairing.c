#include "app/litigation/import/freeze_pairing.h"

#include <string.h>

#include "base/wiped_buf.h"
#include "litigation/property/property_state.h"

/* How well a cell fits an entry. The better pairs are made first. */
enum fit {
    FIT_NONE,
    FIT_NAME,
    FIT_TERMS,   /* The freeze has each day that the cell gives, in one term or another. */
    FIT_REVOKED, /* The cell repeats an entry that is revoked or corrected. */
    FIT_ENTRY,
    FIT_ENTRY_AND_OWNER
};

static struct property_named read_cell(const struct imported_freeze *cell)
{
    struct property_named row = {cell->of[FREEZE_ASSET], cell->of[FREEZE_OWNER],
                                 .is_waiting = strcmp(cell->of[FREEZE_RANK], RANK_WAITING) == 0};
    (void)(date_decode(bytes_str(cell->of[FREEZE_ON]), &row.on) == GZ_OK);
    (void)(date_decode(bytes_str(cell->of[FREEZE_UNTIL]), &row.until) == GZ_OK);
    return row;
}

static bool has_name_of(const struct property_entry *e, const struct imported_freeze *cell)
{
    const char *owner = cell->of[FREEZE_OWNER];
    return e->act == PROPERTY_FREEZE && strcmp(e->name, cell->of[FREEZE_ASSET]) == 0 &&
           (owner[0] == 0 || e->owner[0] == 0 || strcmp(e->owner, owner) == 0);
}

static bool is_same_day(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) == days_since_1970_or_zero(b);
}

/* A ledger often keeps the first day of a renewed freeze, and it may bring an end that an entry
 * lacks. */
static bool has_days_of(const struct property_list *list, const char *id, struct property_named row)
{
    bool has_day = !date_is_known(row.on), has_end = !date_is_known(row.until);
    FREEZE_TERM_EACH(term, list, id) {
        const bool begins_then = date_is_known(row.on) && is_same_day(term->on, row.on);
        has_day |= begins_then;
        has_end |= date_is_known(term->until) ? is_same_day(term->until, row.until)
                                              : begins_then && !term->is_revoked;
    }
    return has_day && has_end;
}

static enum fit fit_of(const struct property_list *list, const struct property_entry *e,
                       const struct imported_freeze *cell)
{
    if (!has_name_of(e, cell)) return FIT_NONE;
    const struct property_named row = read_cell(cell);
    if (!property_entry_repeats(e, row))
        return has_days_of(list, e->freeze, row) ? FIT_TERMS : FIT_NAME;
    if (e->is_revoked) return FIT_REVOKED;
    return strcmp(e->owner, row.owner) == 0 ? FIT_ENTRY_AND_OWNER : FIT_ENTRY;
}

static bool is_paired(const struct imported_case *c, const char *id)
{
    POOL_EACH(cell, c->freezes)
        if (strcmp(cell->freeze_id, id) == 0) return true;
    return false;
}

static bool is_from_import(const struct property_list *list, const char *id)
{
    FREEZE_TERM_EACH(term, list, id)
        if (term->is_from_sheet) return true;
    return false;
}

/* A released freeze remains only for a cell that still has its day. */
static bool remains_for(const struct property_list *list, const struct property_entry *e,
                        const struct imported_freeze *cell)
{
    const struct property_freeze *f = property_freeze_by_id(list, e->freeze);
    return f != NULL && (f->end != FREEZE_END_RELEASED ||
                         (date_is_known(e->on) && is_same_day(e->on, read_cell(cell).on)));
}

/* Returns the freeze that the cell renews or corrects, or "". That takes one cell and one freeze
 * of the name without a pair, and the freeze must be an import's. */
static const char *find_last_namesake(const struct imported_case   *c,
                                      const struct property_list   *list,
                                      const struct imported_freeze *cell)
{
    const struct property_entry *found = NULL;
    POOL_EACH(e, list->entries) {
        if (e->is_revoked || !has_name_of(e, cell) || is_paired(c, e->freeze) ||
            !remains_for(list, e, cell))
            continue;
        if (found != NULL && strcmp(found->freeze, e->freeze) != 0) return "";
        found = e;
    }
    if (found == NULL || !is_from_import(list, found->freeze)) return "";
    POOL_EACH(other, c->freezes)
        if (other != cell && other->freeze_id[0] == 0 && has_name_of(found, other)) return "";
    return found->freeze;
}

void freeze_pairing_find(struct imported_case *c, const struct property_list *list)
{
    for (enum fit fit = FIT_ENTRY_AND_OWNER; fit > FIT_NAME; fit--)
        POOL_EACH(cell, c->freezes)
            POOL_EACH(e, list->entries)
                if (cell->freeze_id[0] == 0 && fit_of(list, e, cell) == fit &&
                    !is_paired(c, e->freeze))
                    cell->freeze_id = e->freeze;
    POOL_EACH(cell, c->freezes)
        if (cell->freeze_id[0] == 0) cell->freeze_id = find_last_namesake(c, list, cell);
}

bool freeze_pairing_is_known(const struct property_list *list, const struct imported_freeze *cell)
{
    const struct date until = read_cell(cell).until;
    FREEZE_TERM_EACH(term, list, cell->freeze_id)
        if (!date_is_known(until) || is_same_day(term->until, until)) return true;
    return false;
}

/* --- a new freeze ----------------------------------------------------------------------------- */

static bool is_in_use(const struct imported_case *c, const struct property_list *list,
                      const char *id)
{
    POOL_EACH(e, list->entries)
        if (strcmp(e->freeze, id) == 0) return true;
    return is_paired(c, id);
}

static const char *make_id(struct imported_case *c, const struct property_list *list,
                           const struct imported_freeze *cell)
{
    for (size_t twin = 0;; twin++) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        if (buf_addf(&text, "%s\n%s\n%s\n%s\n%s\n%zu%c", cell->of[FREEZE_ASSET],
                     cell->of[FREEZE_OWNER], cell->of[FREEZE_ON], cell->of[FREEZE_UNTIL],
                     read_cell(cell).is_waiting ? RANK_WAITING : "", twin, 0) != GZ_OK) {
            c->pool->has_failed = true;
            return "";
        }
        const struct property_id id = property_id_of("sheet", (const char *)text.p);
        if (!is_in_use(c, list, id.text)) return pool_copy_string(c->pool, bytes_str(id.text));
    }
}

static bool has_rival(const struct imported_case *c, const struct imported_freeze *cell)
{
    POOL_EACH(other, c->freezes)
        if (other != cell && strcmp(other->of[FREEZE_ASSET], cell->of[FREEZE_ASSET]) == 0)
            return true;
    return false;
}

void freeze_pairing_name_new(struct imported_case *c, const struct property_list *list,
                             struct imported_freeze *cell)
{
    const struct property_match match = property_match_freeze(list, read_cell(cell));
    cell->freeze_id = make_id(c, list, cell);
    cell->thing_id =
        match.kind == MATCH_THING && !has_rival(c, cell) ? match.thing->id : cell->freeze_id;
}
