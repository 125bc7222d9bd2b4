#include "app/litigation/import/case_security_revision.h"

#include <string.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/import/case_list_revision.h"
#include "app/litigation/import/imported_entry.h"
#include "app/litigation/import/sheet_layout.h"
#include "litigation/lenient_text_compare.h"

struct security_comparison {
    struct security_revision       c;
    struct import_item            *item;
    const struct loan_obligations *in_force;
    struct ledger_securities       listed; /* in the ledger, with the changes so far */
    size_t                         stored_n;
    bool                           is_changed;
};

static enum loan_security_kind kind_of(const struct imported_security *s)
{
    return s->column == COL_PLEDGED ? SECURED_BY_PLEDGE : SECURED_BY_MORTGAGE;
}

static bool is_same_thing(const struct imported_security *s, enum loan_security_kind kind,
                          const char *object)
{
    return kind_of(s) == kind &&
           texts_compare_leniently(bytes_str(s->object), bytes_str(object)) == TEXTS_SAME;
}

static struct ledger_security *find_listed(const struct security_comparison *x,
                                           const struct imported_security   *s)
{
    POOL_EACH(listed, x->listed)
        if (is_same_thing(s, listed->kind, listed->object)) return listed;
    return NULL;
}

/* The first description is the ledger's or a record's. Staff's later ones follow it. */
static const struct loan_security *find_described(const struct security_comparison *x,
                                                  const struct imported_security   *s)
{
    POOL_EACH(known, x->in_force->securities)
        if (is_same_thing(s, known->kind, known->object)) return known;
    return NULL;
}

static const struct imported_party *owner_at(const struct security_comparison *x, size_t index)
{
    return &x->c.given->parties.all[index];
}

static void add_owner(struct security_comparison *x, struct ledger_security *to, size_t index)
{
    const struct imported_party *p = owner_at(x, index);
    const char *key = p->of[p->of[PARTY_NUMBER][0] != 0 ? PARTY_NUMBER : PARTY_NAME];
    if (p->ledger_key != NULL) key = p->ledger_key;
    if (!p->is_withheld) POOL_APPEND(x->c.given->pool, to->owners, &key);
}

static bool is_key_of(const char *key, const struct imported_party *p)
{
    return (p->ledger_key != NULL && strcmp(key, p->ledger_key) == 0) ||
           strcmp(key, p->of[PARTY_NUMBER]) == 0 || strcmp(key, p->of[PARTY_NAME]) == 0;
}

static bool has_owner(const struct ledger_security *listed, const struct imported_party *p)
{
    POOL_EACH(key, listed->owners)
        if (is_key_of(*key, p)) return true;
    return false;
}

/* --- a thing that the ledger has -------------------------------------------------------------- */

static bool is_to_be_written(const struct security_comparison *x, size_t column, const char *object,
                             const char *given, struct import_value in_force)
{
    if (x->c.revision->stored != NULL)
        return case_list_revision_note_cell(x->c.revision, x->item, column, object, given,
                                            in_force);
    return import_comparison_of(given, in_force) == VALUE_ADDED;
}

static bool names_all_owners(const struct security_comparison *x, const struct imported_security *s,
                             const struct ledger_security *listed)
{
    POOL_EACH(key, listed->owners) {
        bool is_named = false;
        POOL_EACH(owner, s->owners) is_named |= is_key_of(*key, owner_at(x, *owner));
        if (!is_named) return false;
    }
    return true;
}

static bool is_described_as_owner(const struct security_comparison *x,
                                  const struct imported_security *s, const char *name)
{
    POOL_EACH(known, x->in_force->securities)
        if (is_same_thing(s, known->kind, known->object) &&
            security_wording_has_owner(bytes_str(known->owners), bytes_str(name)))
            return true;
    return false;
}

/* A further name beside the owners is a co-owner's. In their place, it may be that or a correction.
 */
static void add_further_owners(struct security_comparison *x, const struct imported_security *s,
                               struct ledger_security *listed, enum import_setter setter)
{
    const bool is_unclear =
        x->c.revision->stored != NULL && setter == SET_BY_IMPORT && !names_all_owners(x, s, listed);
    POOL_EACH(owner, s->owners) {
        const struct imported_party *p = owner_at(x, *owner);
        const char                  *name = p->of[PARTY_NAME];
        if (p->is_withheld || has_owner(listed, p) || is_described_as_owner(x, s, name)) continue;
        if (is_unclear) {
            case_list_revision_note(
                x->item, s->column + 1, s->object,
                (struct import_change){.before = "",
                                       name,
                                       "与此前导入的所有人不同：共有的，请写出全部所有人；"
                                       "原先写错的，请在该案的“当事人和担保”中更正"});
        } else if (is_to_be_written(x, s->column + 1, s->object, name,
                                    (struct import_value){"", setter})) {
            add_owner(x, listed, *owner);
            x->is_changed = true;
        }
    }
}

static void correct_listed(struct security_comparison *x, const struct imported_security *s,
                           struct ledger_security *listed)
{
    const struct loan_security *known = find_described(x, s);
    const enum import_setter    setter =
        known == NULL || known->state == SECURITY_CLAIMED ? SET_BY_IMPORT : SET_BY_STAFF;
    for (size_t term = 0; term < SECURITY_TERMS; term++) {
        if (!is_to_be_written(x, COL_SECURITY_SIGNED + term, s->object, s->terms[term],
                              (struct import_value){listed->terms[term], setter}))
            continue;
        listed->terms[term] = s->terms[term];
        x->is_changed = true;
    }
    add_further_owners(x, s, listed, setter);
}

/* --- a new thing ------------------------------------------------------------------------------ */

static bool is_named_in_row(const struct security_comparison *x, const struct loan_security *known)
{
    POOL_EACH(s, x->c.given->securities)
        if (is_same_thing(s, known->kind, known->object)) return true;
    return false;
}

static bool comes_from_ledger(const struct security_comparison *x,
                              const struct loan_security       *known)
{
    for (size_t i = 0; i < x->stored_n; i++)
        if (strcmp(x->listed.all[i].object, known->object) == 0) return true;
    return false;
}

/* A record or a colleague may have described the same flat in other words. Listed twice, it would
 * be claimed and sold twice. */
static bool may_be_described(const struct security_comparison *x, const struct imported_security *s)
{
    POOL_EACH(known, x->in_force->securities) {
        if (known->kind != kind_of(s) || known->details == NULL ||
            known->state >= SECURITY_REPLACED || comes_from_ledger(x, known) ||
            is_named_in_row(x, known))
            continue;
        if (s->owners.n == 0) return true;
        POOL_EACH(owner, s->owners)
            if (strstr(known->owners, owner_at(x, *owner)->of[PARTY_NAME]) != NULL) return true;
    }
    return false;
}

static void add_thing(struct security_comparison *x, const struct imported_security *s)
{
    const struct stored_case *stored = x->c.revision->stored;
    const char               *label = imported_case_label(s->column);
    const bool is_closed = stored != NULL && !suit_reference_is_imported(stored->row.reference);
    if (is_closed || may_be_described(x, s)) {
        imported_memos_add(x->c.memos, x->item, label, s->object);
        if (!is_closed)
            imported_entry_notice(x->item, "系统中已有写法不同的担保物，表中的只存为备注："
                                           "另有一件的，请在该案的“当事人和担保”中添加。");
        return;
    }
    struct ledger_security added = {kind_of(s), .object = s->object};
    memcpy(added.terms, s->terms, sizeof added.terms);
    POOL_EACH(owner, s->owners) add_owner(x, &added, *owner);
    POOL_APPEND(x->c.given->pool, x->listed, &added);
    x->is_changed = true;
    if (stored == NULL)
        POOL_APPEND(&x->item->pool, x->item->facts, (&(struct import_fact){label, s->object}));
    else
        case_list_revision_note(x->item, s->column, NULL,
                                (struct import_change){.before = "", s->object});
    if (added.owners.n == 0)
        imported_entry_notice(x->item, "担保物的所有人不详：请补填抵押人或出质人。");
}

/* --- a new provider whose thing is not written ------------------------------------------------ */

static bool has_only_unwritten_things(const struct security_comparison *x, size_t party)
{
    POOL_EACH(listed, x->listed)
        if (has_owner(listed, owner_at(x, party))) return false;
    POOL_EACH(s, x->c.given->securities)
        POOL_EACH(owner, s->owners)
            if (*owner == party) return true;
    return false;
}

/* Returns false if the revision does not add him to the ledger. */
static bool take_out_new_party(struct case_revision *r, const char *name)
{
    size_t changes_n = 0, defendants_n = 0;
    POOL_EACH(change, r->party_changes)
        if (change->stored != NULL || strcmp(change->party.of[PARTY_NAME], name) != 0)
            r->party_changes.all[changes_n++] = *change;
    if (changes_n == r->party_changes.n) return false;
    POOL_EACH(p, r->revised.parties)
        if (strcmp(p->of[PARTY_NAME], name) != 0) r->revised.parties.all[defendants_n++] = *p;
    r->party_changes.n = changes_n;
    r->revised.parties.n = defendants_n;
    return true;
}

/* The application would make him liable with a thing that it cannot name. */
static void withhold_providers_without_thing(const struct security_comparison *x)
{
    for (size_t i = 0; i < x->c.given->parties.n; i++) {
        const struct imported_party *p = owner_at(x, i);
        const char                  *name = p->of[PARTY_NAME];
        if (p->ground != GROUND_PROVIDER || !has_only_unwritten_things(x, i) ||
            !take_out_new_party(x->c.revision, name))
            continue;
        const char *label = imported_case_label(imported_case_party_column(p, PARTY_NAME));
        POOL_EACH(change, x->item->changes)
            if (strcmp(change->label, label) == 0 && strcmp(change->after, name) == 0)
                change->conflict = "系统中该担保物的所有人没有此人，不列为被告："
                                   "确是所有人的，请在该案的“当事人和担保”中添加";
    }
}

/* --- the row ---------------------------------------------------------------------------------- */

static void warn_of_omitted_things(const struct security_comparison *x)
{
    for (size_t i = 0; x->listed.n > x->stored_n && i < x->stored_n; i++) {
        const struct loan_security one = {x->listed.all[i].kind, .object = x->listed.all[i].object};
        if (!is_named_in_row(x, &one))
            imported_entry_notice(x->item, "此前导入的担保物不在本行中，仍予保留：只是改了写法的，"
                                           "请导入后在该案的“当事人和担保”中删除一件。");
    }
}

static void warn_of_new_providers(struct security_revision c, struct import_item *item)
{
    POOL_EACH(p, c.revision->revised.parties)
        if (p->ground == GROUND_PROVIDER)
            imported_entry_notice(item, "抵押人和出质人按本案被告导入：未被起诉的，"
                                        "请导入后在该案的“当事人和担保”中选择“不列为被告”。");
}

/* Without a thing, the cells that speak of one would be lost. */
static void keep_cells_without_thing(struct security_revision c, struct import_place at,
                                     struct import_item *item)
{
    const struct import_cell *cells = at.row->cells;
    case_value_set            lone = 0;
    if (cells[COL_MORTGAGED].n == 0) lone |= CASE_VALUE(COL_MORTGAGORS);
    if (cells[COL_PLEDGED].n == 0) lone |= CASE_VALUE(COL_PLEDGORS);
    if (cells[COL_MORTGAGED].n + cells[COL_PLEDGED].n == 0)
        lone |= CASE_VALUE_RANGE(COL_SECURITY_SIGNED, COL_SECURITY_FIXED);
    if (cells[COL_GUARANTORS].n + cells[COL_PARTY].n == 0) lone |= CASE_VALUE(COL_GUARANTEE_MAX);
    CASE_VALUE_EACH(column, lone)
        if (at.sheet->layout->of_field[column] != NULL && cells[column].n > 0 &&
            strcmp(cells[column].all[0], "0.00") != 0)
            imported_memos_add(c.memos, item, import_sheet_label(at.sheet, column),
                               cells[column].written);
}

enum gz_err case_security_revision_compare(const struct litigation_context *l,
                                           struct security_revision c, struct import_item *item)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    struct security_comparison                           x = {c, item, .in_force = &o};
    POOL_EACH(place, item->rows) keep_cells_without_thing(c, *place, item);
    if (c.given->securities.n > 0 && c.loan->history != NULL) {
        TRY(liable_parties_read(l, &c.loan->facts, NULL, &o));
        x.listed = ledger_securities_read(&c.loan->facts, c.given->pool);
        x.stored_n = x.listed.n;
    }
    POOL_EACH(s, c.given->securities) {
        struct ledger_security *listed = find_listed(&x, s);
        if (listed != NULL) correct_listed(&x, s, listed);
        else if (find_described(&x, s) == NULL) add_thing(&x, s);
    }
    withhold_providers_without_thing(&x);
    warn_of_new_providers(c, item);
    warn_of_omitted_things(&x);
    if (x.is_changed) c.revision->securities = ledger_securities_encode(x.listed, c.given->pool);
    return pool_check_for_failed_allocation(c.given->pool);
}
