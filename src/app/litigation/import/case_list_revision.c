#include "app/litigation/import/case_list_revision.h"

#include "app/litigation/history/state/case_property.h"
#include "app/litigation/import/case_gap.h"
#include "app/litigation/import/case_rules.h"
#include "app/litigation/import/freeze_pairing.h"
#include "app/litigation/import/sheet_answer.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/property/property_state.h"

/* The shortest statutory term is a year, and a freeze is renewed near its end. */
enum { DAYS_BEFORE_RENEWAL_MIN = 180 };

struct list_comparison {
    struct imported_case *given;
    struct case_revision *revision;
    struct stored_case   *stored;
    struct import_item   *item;
};

static const char *copy_as_word(struct memory_pool *pool, size_t value, const char *stored)
{
    const char *word = imported_case_word(pool, value, stored);
    return pool_copy_string(pool, bytes_str(word != NULL ? word : stored));
}

void case_list_revision_note(struct import_item *item, size_t value, const char *whose,
                             struct import_change change)
{
    DEFER(wiped_buf_fini) struct buf label = {0};
    struct memory_pool              *pool = &item->pool;
    pool->has_failed |= buf_add_str(&label, imported_case_label(value)) != GZ_OK;
    if (whose != NULL) pool->has_failed |= buf_add_all(&label, "（", whose, "）") != GZ_OK;
    change.label = pool_copy_string(pool, buf_bytes(&label));
    change.before = copy_as_word(pool, value, change.before);
    change.after = copy_as_word(pool, value, change.after);
    POOL_APPEND(pool, item->changes, &change);
}

/* Returns why nothing of this case may be written, or NULL. */
static const char *why_case_is_closed(const struct stored_case *s)
{
    return suit_reference_is_imported(s->row.reference) ? NULL : CASE_IS_NOT_IMPORTED;
}

bool case_list_revision_note_cell(const struct case_revision *r, struct import_item *item,
                                  size_t column, const char *whose, const char *given,
                                  struct import_value in_force)
{
    const enum import_difference difference = import_comparison_of(given, in_force);
    const char                  *conflict = difference == VALUE_IN_CONFLICT
                                                ? import_comparison_conflict(in_force.setter)
                                                : why_case_is_closed(r->stored);
    if (difference == VALUE_EQUAL) return false;
    if (difference == VALUE_CHANGED && r->is_row_outdated) conflict = ROW_IS_OUTDATED;
    if (difference == VALUE_CHANGED && item->rows.n > 0 &&
        sheet_answer_only_fills_gap(item->rows.all->sheet, column))
        conflict = SHEET_ANSWER_KEPT_OUT;
    case_list_revision_note(item, column, whose,
                            (struct import_change){.before = in_force.text, given, conflict});
    return conflict == NULL;
}

/* --- parties ---------------------------------------------------------------------------------- */

static bool has_number_of(const struct imported_party *given, const struct stored_party *p)
{
    const struct bytes number = bytes_str(given->of[PARTY_NUMBER]);
    return number.n > 0 && (id_numbers_match(number, bytes_str(p->party.of[PARTY_NUMBER])) ||
                            id_numbers_match(number, bytes_str(p->ledger_key)));
}

static bool has_name_of(const struct imported_party *given, const struct stored_party *p)
{
    const char *name = given->of[PARTY_NAME], *imported = p->in_ledger.of[PARTY_NAME];
    return texts_compare_leniently(bytes_str(name), bytes_str(p->party.of[PARTY_NAME])) ==
               TEXTS_SAME ||
           (imported != NULL && strcmp(name, imported) == 0) ||
           (name[0] != 0 && strcmp(name, p->ledger_key) == 0);
}

static struct word_letters letters_of(const char *name)
{
    struct word_letters letters = {0};
    for (size_t at = 0; name[at] != 0 && letters.n < WORD_LETTERS_MAX;)
        letters.all[letters.n++] = text_next_rune(bytes_str(name), &at);
    return letters;
}

/* A similar name, where an old one is gone, corrects it. Any other is a further party's, because a
 * mistaken replacement would free somebody. */
static bool has_place_of(const struct imported_party *given, const struct stored_party *p)
{
    const bool are_both_numbered =
        given->of[PARTY_NUMBER][0] != 0 && p->party.of[PARTY_NUMBER][0] != 0;
    const struct word_letters name = letters_of(given->of[PARTY_NAME]),
                              old = letters_of(p->party.of[PARTY_NAME]);
    return 2 * words_edit_distance(&name, &old) <= old.n && given->place == p->party.place &&
           given->ground == p->party.ground && given->ground != GROUND_PROVIDER &&
           !are_both_numbered;
}

static bool is_paired(const struct stored_party *const *pairs, size_t n,
                      const struct stored_party *p)
{
    for (size_t i = 0; i < n; i++)
        if (pairs[i] == p) return true;
    return false;
}

/* Returns for each party of the row the stored one, or NULL. The array is NULL without memory. */
static const struct stored_party **pair_parties(const struct list_comparison *x)
{
    static bool (*const tests[])(const struct imported_party *, const struct stored_party *) = {
        has_number_of, has_name_of, has_place_of};
    const size_t                n = x->given->parties.n;
    const size_t                tests_n = COUNT_OF(tests) - x->given->has_party_rows;
    const struct stored_party **pairs = pool_alloc(x->given->pool, (n + 1) * sizeof(void *));
    size_t                      places[GROUNDS] = {0};
    POOL_EACH(p, x->stored->parties)
        if (p->is_sued) p->party.place = ++places[p->party.ground];
    for (size_t test = 0; pairs != NULL && test < tests_n; test++)
        for (size_t i = 0; i < n; i++)
            POOL_EACH(p, x->stored->parties)
                if (pairs[i] == NULL && !is_paired(pairs, n, p) &&
                    tests[test](&x->given->parties.all[i], p))
                    pairs[i] = p;
    return pairs;
}

/* Roles add up, so a provider may turn out to owe as well. Returns whether the row may go on. */
static bool compare_role(const struct list_comparison *x, const struct imported_party *given,
                         const struct stored_party *p, struct ledger_party_change *change)
{
    if (given->ground == p->party.ground || given->ground == GROUND_PROVIDER ||
        why_case_is_closed(x->stored) != NULL)
        return true;
    const bool adds_role = p->party.ground == GROUND_PROVIDER && p->ledger_key[0] != 0;
    case_list_revision_note(
        x->item, imported_case_party_column(given, PARTY_NAME), NULL,
        (struct import_change){
            .before = "",
            p->party.of[PARTY_NAME],
            adds_role ? NULL
                      : "此人是借款人还是保证人，与系统不一致：系统有误的，请在该案页面更正"});
    if (adds_role) change->party.ground = given->ground;
    return adds_role;
}

/* The bank's books go on calling the borrower as the loan's record does, whatever staff have
 * corrected in a suit. */
static bool is_name_of_loans_borrower(const struct stored_case *s, const char *name)
{
    const struct loan_facts *f = &s->facts;
    return strcmp(name, s->history->borrower) == 0 ||
           bytes_equal_c_string(loan_field_value(f, loan_contract_or_ledger(f), "borrower.name"),
                                name);
}

static void compare_party(const struct list_comparison *x, const struct imported_party *given,
                          const struct stored_party *p)
{
    struct ledger_party_change change = {p->in_ledger, p};
    const char                *name = p->party.of[PARTY_NAME];
    if (!compare_role(x, given, p, &change)) return;
    bool is_changed = change.party.ground != p->in_ledger.ground;
    for (enum party_field field = 0; field < PARTY_FIELDS; field++) {
        const struct import_value in_force = {p->party.of[field], p->setters[field]};
        /* The address in the contract of his security only fills a gap. */
        if (given->ground > p->party.ground && field > PARTY_NUMBER && in_force.text[0] != 0)
            continue;
        if (field == PARTY_NAME && is_name_of_loans_borrower(x->stored, given->of[field])) continue;
        if (!case_list_revision_note_cell(
                x->revision, x->item, imported_case_party_column(given, field),
                field == PARTY_NAME ? NULL : name, given->of[field], in_force))
            continue;
        change.party.of[field] = given->of[field];
        is_changed = true;
    }
    if (!is_changed) return;
    change.party.place = given->place;
    change.party.key = "";
    change.party.row = given->row;
    change.party.is_in_party_columns = given->is_in_party_columns;
    case_rules_check_party(x->given, &change.party);
    POOL_APPEND(x->given->pool, x->revision->party_changes, &change);
}

/* Where the loan's own records list its debtors, those must name a further one first. */
static bool are_debtors_recorded(const struct stored_case *s)
{
    POOL_EACH(p, s->parties)
        if (p->ledger_key[0] == 0 &&
            (loan_first_contract(&s->facts) != NULL || p->setters[PARTY_NAME] == SET_BY_FEED))
            return true;
    return false;
}

static const char *why_party_cannot_join(const struct list_comparison *x,
                                         const struct imported_party  *given,
                                         const struct stored_party    *known)
{
    if (why_case_is_closed(x->stored) != NULL) return why_case_is_closed(x->stored);
    if (known == NULL && given->ground != GROUND_PROVIDER && are_debtors_recorded(x->stored))
        return "系统中该合同没有此人：漏记的，请先在贷款详情页补录";
    const struct manual_entry *filed = x->stored->steps[IMPORTED_FILING];
    POOL_EACH(e, x->stored->entries)
        if (known != NULL && filed != NULL && strcmp(e->first_record, filed->first_record) == 0 &&
            strstr(stored_case_entry_field(x->stored, e, "parties"), known->party.key) != NULL)
            return import_comparison_conflict(SET_BY_STAFF);
    return filed == NULL ? import_comparison_conflict(SET_BY_STAFF) : NULL;
}

static void add_defendant(const struct list_comparison *x, struct imported_party *given,
                          const struct stored_party *known)
{
    const struct ledger_party_change change = {.party = *given};
    const char                      *conflict = why_party_cannot_join(x, given, known);
    case_list_revision_note(x->item, imported_case_party_column(given, PARTY_NAME), NULL,
                            (struct import_change){.before = "", given->of[PARTY_NAME], conflict});
    given->is_withheld = conflict != NULL && known == NULL;
    if (conflict != NULL) return;
    POOL_APPEND(x->given->pool, x->revision->revised.parties,
                known != NULL ? &known->party : given);
    if (known != NULL) return;
    case_rules_check_party(x->given, given);
    POOL_APPEND(x->given->pool, x->revision->party_changes, &change);
}

/* A mistyped contract number must not rewrite somebody else's case. */
static bool is_other_case(const struct list_comparison *x, const struct stored_party *const *pairs)
{
    const struct imported_case *given = x->given;
    const char                 *number = given->values[COL_NUMBERS];
    if (!imported_case_has(given, COL_BORROWERS) || why_case_is_closed(x->stored) != NULL)
        return false;
    if (number[0] != 0 && strcmp(number, x->stored->in_force.values[COL_NUMBERS]) == 0)
        return false;
    for (size_t i = 0; i < given->parties.n; i++) {
        const struct imported_party *p = &given->parties.all[i];
        if (p->ground == GROUND_BORROWER && pairs[i] != NULL &&
            (has_number_of(p, pairs[i]) || has_name_of(p, pairs[i])))
            return false;
    }
    return true;
}

/* A row without a borrower has only its case number to show that its contract number is right. */
static bool has_only_other_number(const struct list_comparison *x)
{
    const char *number = x->given->values[COL_NUMBERS],
               *own = x->stored->in_force.values[COL_NUMBERS];
    return !imported_case_has(x->given, COL_BORROWERS) && why_case_is_closed(x->stored) == NULL &&
           number[0] != 0 && own[0] != 0 && strcmp(number, own) != 0;
}

static void check_new_parties(const struct list_comparison     *x,
                              const struct stored_party *const *pairs)
{
    size_t new_n = 0;
    for (size_t i = 0; i < x->given->parties.n; i++) new_n += pairs[i] == NULL;
    if (new_n == 0) return;
    case_rules_check_party_count(x->given, x->stored->parties.n + new_n);
    if (has_only_other_number(x))
        imported_case_fault(
            x->given, COL_NUMBERS,
            "与该合同已有案件的案号不同：请核对合同编号；更正案号的，请同时填写借款人");
}

void case_list_revision_compare_parties(struct imported_case *given, struct case_revision *r,
                                        struct import_item *item)
{
    const struct list_comparison x = {given, r, r->stored, item};
    const struct stored_party  **pairs = pair_parties(&x);
    if (pairs == NULL) return;
    if (is_other_case(&x, pairs))
        imported_case_fault(
            given, COL_BORROWERS,
            "与该合同已有案件的借款人不同：请核对合同编号；更正名称的，请填写该案的案号");
    check_new_parties(&x, pairs);
    for (size_t i = 0; i < given->parties.n; i++) {
        struct imported_party *p = &given->parties.all[i];
        const bool             is_listed =
            p->ground == GROUND_BORROWER && is_name_of_loans_borrower(r->stored, p->of[PARTY_NAME]);
        if (pairs[i] != NULL && pairs[i]->ledger_key[0] != 0) p->ledger_key = pairs[i]->ledger_key;
        if (pairs[i] != NULL &&
            (pairs[i]->is_sued || is_listed || why_case_is_closed(x.stored) != NULL))
            compare_party(&x, p, pairs[i]);
        else if (!is_listed) add_defendant(&x, p, pairs[i]);
    }
}

/* --- freezes ---------------------------------------------------------------------------------- */

static bool is_same_day_or_blank(const char *given, struct date day)
{
    return given[0] == 0 || strcmp(given, iso_date_text_of(day).text) == 0;
}

/* Returns the freeze's newest entry in force, or NULL. Two loans of a case may each have a copy,
 * and a row can correct only that of its own loan. */
static const struct property_entry *find_newest_term(const struct loan_history *h, const char *id)
{
    const struct property_entry *own = NULL, *any = NULL;
    FREEZE_TERM_EACH(term, case_property_list(h), id) {
        if (term->is_revoked) continue;
        any = term;
        if (strcmp(term->loan, h->id) == 0) own = term;
    }
    return own != NULL ? own : any;
}

/* A ledger often keeps the first day of a renewed freeze, and an old file its first end too. */
static void forget_other_terms(const struct loan_history *h, const struct property_entry *newest,
                               struct imported_freeze *given)
{
    FREEZE_TERM_EACH(term, case_property_list(h), newest->freeze) {
        if (term->is_revoked || !is_same_day_or_blank(given->of[FREEZE_ON], term->on) ||
            days_since_1970_or_zero(term->on) == days_since_1970_or_zero(newest->on))
            continue;
        if (is_same_day_or_blank(given->of[FREEZE_UNTIL], term->until))
            given->of[FREEZE_UNTIL] = "";
        given->of[FREEZE_ON] = "";
    }
}

static void plan_freeze(const struct list_comparison *x, const struct imported_freeze *f)
{
    case_rules_check_freeze(x->given, f);
    POOL_APPEND(x->given->pool, x->revision->revised.freezes, f);
}

static const char *describe_freeze(struct memory_pool *pool, const struct imported_freeze *f)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const char *on = f->of[FREEZE_ON], *until = f->of[FREEZE_UNTIL], *owner = f->of[FREEZE_OWNER];
    const bool  is_waiting = strcmp(f->of[FREEZE_RANK], RANK_WAITING) == 0;
    pool->has_failed |=
        buf_add_all(&text, owner, owner[0] != 0 ? "：" : "", f->of[FREEZE_ASSET], "，",
                    is_waiting ? "轮候，" : "", on[0] != 0 ? on : "查封日不详", " 至 ",
                    until[0] != 0 ? until : "到期日不详") != GZ_OK;
    return pool_copy_string(pool, buf_bytes(&text));
}

/* Adds a first freeze or a renewal. `last` is the freeze so far, or NULL. */
static void add_freeze(const struct list_comparison *x, struct imported_freeze f,
                       const struct stored_freeze *last, const char *conflict)
{
    static const enum freeze_field kept[] = {FREEZE_KIND, FREEZE_OWNER, FREEZE_RANK};
    struct memory_pool            *pool = x->given->pool;
    if (why_case_is_closed(x->stored) != NULL) conflict = why_case_is_closed(x->stored);
    for (size_t i = 0; last != NULL && i < COUNT_OF(kept); i++)
        if (f.of[kept[i]][0] == 0) f.of[kept[i]] = last->freeze.of[kept[i]];
    if (last != NULL) f.thing_id = last->freeze.thing_id;
    case_list_revision_note(
        x->item, COL_ASSETS, NULL,
        (struct import_change){.before = last == NULL ? "" : describe_freeze(pool, &last->freeze),
                               describe_freeze(pool, &f),
                               conflict});
    if (conflict == NULL) plan_freeze(x, &f);
}

static void correct_freeze(const struct list_comparison *x, const struct imported_freeze *given,
                           const struct stored_freeze *f)
{
    struct imported_freeze corrected = f->freeze;
    bool                   is_changed = false;
    corrected.place = given->place;
    for (size_t field = FREEZE_KIND; field < FREEZE_FIELDS; field++) {
        const struct import_value in_force = {f->freeze.of[field], f->setters[field]};
        if (!case_list_revision_note_cell(x->revision, x->item, COL_ASSETS + field,
                                          given->of[FREEZE_ASSET], given->of[field], in_force))
            continue;
        corrected.of[field] = given->of[field];
        is_changed = true;
    }
    if (is_changed) plan_freeze(x, &corrected);
}

/* Whether the cell's day is that of one of the freeze's entries in this state. */
static bool had_day(const struct stored_case *s, const struct imported_freeze *given,
                    enum manual_entry_state state)
{
    FREEZE_TERM_EACH(term, case_property_list(s->history), given->freeze_id) {
        const struct manual_entry *e = stored_case_find_entry(s, term->record);
        if (e != NULL && e->state == state && is_same_day_or_blank(given->of[FREEZE_ON], term->on))
            return true;
    }
    return false;
}

/* A renewal begins much later and ends later. Anything else corrects the entry, or conflicts with
 * it: taken for a renewal, a sheet's mistake would put off the reminder that staff have set. */
static bool is_renewal(const struct stored_case *s, const struct imported_freeze *given,
                       const struct stored_freeze *last)
{
    const char *const *old = last->freeze.of;
    struct date        on, old_on;
    if (date_decode(bytes_str(given->of[FREEZE_ON]), &on) != GZ_OK ||
        date_decode(bytes_str(old[FREEZE_ON]), &old_on) != GZ_OK)
        return false;
    return date_to_days(on) - date_to_days(old_on) >= DAYS_BEFORE_RENEWAL_MIN &&
           strcmp(given->of[FREEZE_UNTIL], old[FREEZE_UNTIL]) > 0 &&
           !had_day(s, given, ENTERED_REPLACED);
}

static void compare_freeze(const struct list_comparison *x, struct imported_freeze given)
{
    const struct loan_history    *h = x->stored->history;
    const struct property_entry  *term = find_newest_term(h, given.freeze_id);
    const struct property_freeze *f = property_freeze_by_id(case_property_list(h), given.freeze_id);
    const char                   *by_staff = import_comparison_conflict(SET_BY_STAFF);
    if (term == NULL || f == NULL) return add_freeze(x, given, NULL, by_staff);
    const struct stored_freeze last = stored_case_read_freeze(x->stored, term);
    forget_other_terms(h, term, &given);
    const bool has_other_days = !is_same_day_or_blank(given.of[FREEZE_ON], term->on) ||
                                !is_same_day_or_blank(given.of[FREEZE_UNTIL], term->until);
    if (has_other_days && f->end == FREEZE_END_RELEASED)
        add_freeze(x, given, &last, "该财产已登记解除查封：再次查封的，请填写新的查封日");
    else if (has_other_days && is_renewal(x->stored, &given, &last))
        add_freeze(x, given, &last, had_day(x->stored, &given, ENTERED_REVOKED) ? by_staff : NULL);
    else if (last.freeze.replaced_record[0] != 0) correct_freeze(x, &given, &last);
    else if (has_other_days)
        add_freeze(x, given, &last, "该查封由法院告知，或登记在同案另一笔贷款下：本行不予更改");
}

void case_list_revision_compare_freezes(struct imported_case *given, struct case_revision *r,
                                        struct import_item *item)
{
    const struct list_comparison x = {given, r, r->stored, item};
    const struct property_list  *list = case_property_list(r->stored->history);
    freeze_pairing_find(given, list);
    POOL_EACH(cell, given->freezes) {
        if (cell->freeze_id[0] != 0) {
            compare_freeze(&x, *cell);
            continue;
        }
        case_gap_complete_new_freeze(cell);
        freeze_pairing_name_new(given, list, cell);
        add_freeze(&x, *cell, NULL, NULL);
    }
}

void case_list_revision_name_freezes(struct imported_case *given, const struct loan_history *h)
{
    const struct property_list empty = {0}, *list = h == NULL ? &empty : case_property_list(h);
    typeof(given->freezes)     added = {0};
    freeze_pairing_find(given, list);
    POOL_EACH(cell, given->freezes) {
        if (cell->freeze_id[0] != 0 && freeze_pairing_is_known(list, cell)) continue;
        case_gap_complete_new_freeze(cell);
        freeze_pairing_name_new(given, list, cell);
        POOL_APPEND(given->pool, added, cell);
    }
    given->freezes = added;
}
