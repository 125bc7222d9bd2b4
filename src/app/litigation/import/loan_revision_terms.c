/* A sheet has a note's rate and maturity as they are today, which need not be as they were signed.
 * This part takes their later changes out of the comparison, so that they correct nothing. */
#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/import/loan_revision.h"
#include "app/litigation/import/sheet_answer.h"
#include "app/loan/terms_from_note.h"

#define TEXT(e, field)   imported_entry_text(e, field)
#define STORED(s, field) loan_revision_text(r, s, field)
#define FORMAT(...)      imported_entry_format(r->item, __VA_ARGS__)
#define FIRST_END        "term.first_end"
#define EARLIEST_DAY     "1990-01-01" /* that a record accepts */

static bool is_before(const char *day, const char *other)
{
    return day[0] != 0 && strcmp(day, other) < 0;
}

static void set_value(struct imported_entry *e, const char *field, const char *text, size_t column)
{
    imported_entry_set(e, (struct imported_value){field, text, e->place, column, VALUE_STATED});
}

/* --- the rate --------------------------------------------------------------------------------- */

/* Returns the record of the note's rate on `day`, or of its newest rate if `day` is "". */
static const struct voucher_record *find_rate_in_force(const struct loan_revision *r,
                                                       const struct revised_note  *note,
                                                       const char                 *day)
{
    const struct voucher_record *found = note->stored;
    const char                  *since = note->lent_on;
    UNMATCHED_EACH(s, r, "loan.rate") {
        const char *from = STORED(s, "from");
        if (STORED(s, "note_no")[0] != 0 && !loan_revision_is_of_note(r, s, note->number)) continue;
        if (strcmp(from, since) <= 0 || is_before(day, from)) continue;
        found = s;
        since = from;
    }
    return found;
}

static bool has_one_rate_for_all_rows(const struct revised_note *note)
{
    const struct field_answer *a = sheet_answer_find(note->entry->place.sheet, LOANS_RATE);
    return a != NULL && a->column == NULL;
}

/* A source system reports the changes of its own rates. Staff know one loan's rate better than an
 * answer for the whole sheet does. */
static bool is_new_rate(const struct loan_revision *r, const struct revised_note *note,
                        const struct voucher_record *s, const char *day)
{
    const struct import_value in_force =
        import_comparison_field(r->stored, s, "rate", &r->item->pool);
    const struct voucher_record *balance = loan_revision_newest_balance(r, note);
    if (in_force.text[0] == 0 || in_force.setter == SET_BY_FEED) return false;
    if (in_force.setter == SET_BY_STAFF && has_one_rate_for_all_rows(note)) return false;
    if (import_comparison_of(TEXT(note->entry, "rate"), in_force) == VALUE_EQUAL) return false;
    if (strcmp(day, s == note->stored ? note->lent_on : STORED(s, "from")) <= 0) return false;
    return balance == NULL || is_before(STORED(balance, "occurred_on"), day);
}

/* The sheet does not say when a new rate began. It is certain only from the balance's day. */
static enum gz_err revise_rate(struct loan_revision *r, const struct revised_note *note,
                               const char *day)
{
    struct imported_value       *rate = imported_entry_find(note->entry, "rate");
    const struct voucher_record *s = find_rate_in_force(r, note, day);
    struct imported_entries      list = {0};
    if (rate == NULL) return GZ_OK;
    const bool is_kept_out =
        sheet_answer_only_fills_gap(rate->place.sheet, LOANS_RATE) && STORED(s, "rate")[0] != 0;
    const bool is_new = !is_kept_out && is_new_rate(r, note, s, day);
    if (!is_new && !is_kept_out && s == note->stored) return GZ_OK;
    struct imported_entry *e = imported_entry_add(
        &list, (struct imported_entry){"loan.rate", FORMAT("%s的利率调整", note->entry->title),
                                       r->item, .place = rate->place});
    if (e == NULL) return GZ_MEMORY;
    imported_entry_set(e, *rate);
    rate->use = VALUE_AT_FIRST;
    if (!is_new && s == note->stored) e->title = note->entry->title;
    if (!is_new) return loan_revision_compare_values(r, e, s);
    set_value(e, "note_no", note->number, COLUMN_NOTE);
    set_value(e, "from", day, LOANS_BALANCE_DAY);
    set_value(e, "occurred_on", day, LOANS_BALANCE_DAY);
    imported_entry_notice(r->item,
                          "利率有变动，自本次的余额基准日起算：生效日更早的，请在贷款详情页更正");
    return loan_revision_add(r, e,
                             FORMAT("%s 起由 %s%% 调为 %s%%", day, STORED(s, "rate"), rate->text));
}

/* --- the maturity ----------------------------------------------------------------------------- */

/* An unknown first maturity is stored as its earliest possible day. That stops the draft
 * (note_basis.c), and makes the guarantor's last day doubtful (guarantor_deadlines.c). */
static const char *earliest_first_maturity(const struct loan_revision *r,
                                           const struct revised_note  *note)
{
    const char *const days[] = {
        note->lent_on, note->stored == NULL ? "" : STORED(note->stored, "occurred_on"),
        TEXT(r->loan->contract, "term.start"), TEXT(r->loan->contract, "occurred_on")};
    for (size_t i = 0; i < COUNT_OF(days); i++)
        if (days[i][0] != 0) return days[i];
    return EARLIEST_DAY;
}

static bool lacks_first_maturity(const struct loan_revision *r, const struct voucher_record *s)
{
    const char *first = s == NULL ? "" : STORED(s, FIRST_END);
    if (first[0] == 0) return false;
    const struct voucher_record *contract =
        loan_newest_record_of_kind(r->stored, "loan.contract", 0);
    const bool is_day_of_contract =
        contract != NULL && (loan_revision_has_or_had(r, contract, "term.start", first) ||
                             loan_revision_has_or_had(r, contract, "occurred_on", first));
    return is_day_of_contract || loan_revision_has_or_had(r, s, "occurred_on", first) ||
           strcmp(first, EARLIEST_DAY) == 0;
}

static bool is_record_extended(const struct loan_revision *r, const struct voucher_record *s)
{
    return s != NULL && is_before(STORED(s, FIRST_END), STORED(s, "term.end")) &&
           !lacks_first_maturity(r, s);
}

static const char *first_maturity_of_record(const struct loan_revision  *r,
                                            const struct voucher_record *s)
{
    return STORED(s, is_record_extended(r, s) ? FIRST_END : "term.end");
}

/* A conflict postpones nothing. */
static bool is_postponed_by_row(const struct loan_revision *r, const struct revised_note *note)
{
    if (note->stored == NULL || r->is_outdated) return false;
    const struct import_value end =
        import_comparison_field(r->stored, note->stored, "term.end", &r->item->pool);
    return end.setter == SET_BY_IMPORT && is_before(end.text, TEXT(note->entry, "term.end"));
}

/* Returns the maturity before any extension as the row states or implies it, or "". A row that
 * denies an extension makes a postponed maturity a correction. */
static const char *first_maturity_of_row(const struct loan_revision *r,
                                         const struct revised_note  *note)
{
    const struct import_place at = note->entry->place;
    const char               *stated = import_row_text(at.row, LOANS_FIRST_DUE),
               *due = TEXT(note->entry, "term.end");
    if (is_before(due, stated) || is_before(stated, note->lent_on))
        import_sheet_fault(at.sheet, at.row, LOANS_FIRST_DUE,
                           "不在放款日和到期日之间：“到期日”请填写展期后的日期");
    if (stated[0] != 0) return stated;
    if (strcmp(import_row_text(at.row, LOANS_EXTENDED), "否") == 0) return due;
    if (!is_postponed_by_row(r, note) || lacks_first_maturity(r, note->stored)) return "";
    imported_entry_notice(r->item,
                          "到期日延后的视为展期：此前填错的，请将“原到期日”更正为现到期日");
    return first_maturity_of_record(r, note->stored);
}

/* After a second extension, a ledger's 原到期日 is often the end of the first. */
static bool keeps_earlier_maturity(const struct loan_revision *r, const struct revised_note *note,
                                   const char *first)
{
    if (!is_record_extended(r, note->stored)) return false;
    const char *stored = STORED(note->stored, FIRST_END);
    if (!is_before(stored, first) || !is_before(first, TEXT(note->entry, "term.end"))) return false;
    const struct import_change change = {loan_revision_label(r, note->entry, FIRST_END), stored,
                                         first,
                                         "已记有更早的原到期日，不覆盖：有误的请在贷款详情页更正"};
    POOL_APPEND(&r->item->pool, r->item->changes, &change);
    return true;
}

/* An older file may come after the one that has the extended day. A day that was corrected is no
 * such news. */
static bool is_row_from_before_extension(const struct loan_revision *r,
                                         const struct revised_note  *note)
{
    const struct voucher_record *s = note->stored;
    const char                  *due = TEXT(note->entry, "term.end");
    if (s == NULL || !r->is_outdated || STORED(s, FIRST_END)[0] != 0) return false;
    return is_before(due, STORED(s, "term.end")) &&
           !loan_revision_has_or_had(r, s, "term.end", due);
}

/* LAW 民法典#695: a guarantor's period runs from the first maturity, so that day is kept. */
static void revise_maturity(struct loan_revision *r, struct revised_note *note)
{
    const char *first = first_maturity_of_row(r, note);
    const bool  was_extended = is_record_extended(r, note->stored);
    const bool  was_unknown = lacks_first_maturity(r, note->stored);
    if (is_row_from_before_extension(r, note)) {
        set_value(note->entry, FIRST_END, first[0] != 0 ? first : TEXT(note->entry, "term.end"),
                  LOANS_DUE);
        imported_entry_notice(
            r->item,
            "表中的到期日早于系统中的，按已展期处理：有误的，请将“原到期日”更正为现到期日");
        return;
    }
    if (first[0] == 0 || keeps_earlier_maturity(r, note, first))
        first = was_extended ? STORED(note->stored, FIRST_END) : "";
    const bool is_extended = is_before(first, TEXT(note->entry, "term.end"));
    if (is_extended || was_extended || (was_unknown && first[0] != 0)) {
        set_value(note->entry, FIRST_END, first, LOANS_FIRST_DUE);
        note->first_due_on = first;
    }
    const bool says_extended =
        strcmp(import_row_text(note->entry->place.row, LOANS_EXTENDED), "是") == 0;
    if (is_extended || !(says_extended || (was_unknown && first[0] == 0))) return;
    if (first[0] == 0)
        set_value(note->entry, FIRST_END, earliest_first_maturity(r, note), LOANS_EXTENDED);
    imported_entry_notice(r->item, "已展期而原到期日不详：保证期间可能早已届满，请补填“原到期日”");
}

/* A credit line with several notes has a term of its own. */
static bool is_new_term_of_note(const struct loan_revision *r, const struct revised_note *note,
                                const struct imported_value *end)
{
    if (strcmp(end->text, TEXT(note->entry, "term.end")) != 0) return false;
    return r->notes.n == 1 || end->use == VALUE_FROM_NOTE;
}

void loan_revision_keep_agreed_term(struct loan_revision *r, const struct voucher_record *contract)
{
    struct imported_value *end = imported_entry_find(r->loan->contract, "term.end");
    POOL_EACH(note, r->notes) {
        if (end == NULL || note->first_due_on == NULL) continue;
        const char *due = TEXT(note->entry, "term.end");
        if (strcmp(end->text, note->first_due_on) < 0 || is_before(due, end->text)) continue;
        const bool ends_with_note =
            contract == NULL
                ? is_new_term_of_note(r, note, end)
                : note->stored != NULL && strcmp(STORED(contract, "term.end"),
                                                 first_maturity_of_record(r, note->stored)) == 0;
        if (ends_with_note) end->text = note->first_due_on;
        if (contract == NULL) return;
        if (!ends_with_note) end->use = VALUE_AT_FIRST;
        else if (terms_from_note_is_unconfirmed(r->stored, contract, "term.end"))
            end->use = VALUE_STATED;
        return;
    }
}

enum gz_err loan_revision_of_terms(struct loan_revision *r)
{
    for (size_t i = 0; i < r->loan->notes.n; i++) {
        struct revised_note *note = &r->notes.all[i];
        if (note->entry->place.row->origin == NULL) revise_maturity(r, note);
        if (note->stored != NULL)
            TRY(revise_rate(r, note, TEXT(r->loan->balances.all[i], "occurred_on")));
    }
    return GZ_OK;
}
