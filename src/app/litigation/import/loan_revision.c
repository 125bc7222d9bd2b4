#include "app/litigation/import/loan_revision.h"

#include <string.h>

#include "app/litigation/import/balance_row.h"
#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/import/sheet_answer.h"
#include "app/loan/terms_from_note.h"
#include "base/folded_number.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/repayment_method_wording.h"
#include "litigation/security_wording.h"

#define TEXT(e, field)   imported_entry_text(e, field)
#define STORED(s, field) loan_revision_text(r, s, field)
#define FORMAT(...)      imported_entry_format(r->item, __VA_ARGS__)
#define FAULT(e, ...)    import_sheet_fault((e)->place.sheet, (e)->place.row, __VA_ARGS__)

/* --- stored records --------------------------------------------------------------------------- */

const struct voucher_record *loan_revision_next(const struct loan_revision *r, const char *kind,
                                                const struct voucher_record *after)
{
    const struct voucher_record *all = r->stored->rows.records;
    for (size_t i = after == NULL ? r->stored->rows.records_n : (size_t)(after - all); i-- > 0;)
        if (!r->is_matched[i] && record_is_current_and_of_kind(r->stored, &all[i], kind))
            return &all[i];
    return NULL;
}

void loan_revision_match(struct loan_revision *r, const struct voucher_record *s)
{
    r->is_matched[s - r->stored->rows.records] = true;
}

static struct bytes day_of_time(const char *field, struct bytes text, char out[DATE_TEXT_SIZE])
{
    struct date day;
    if (strcmp(field, "occurred_on") != 0 || loan_parse_beijing_date(text, &day) != GZ_OK)
        return text;
    return bytes_str(date_encode(day, out));
}

const char *loan_revision_text(const struct loan_revision *r, const struct voucher_record *s,
                               const char *field)
{
    char               day[DATE_TEXT_SIZE];
    const struct bytes text = day_of_time(field, loan_field_value(r->stored, s, field), day);
    return text.n == 0 ? "" : pool_copy_string(&r->item->pool, text);
}

static bool is_same_number(struct bytes a, struct bytes b)
{
    DEFER(wiped_buf_fini) struct buf x = {0}, y = {0};
    if (a.n == 0 || b.n == 0) return false;
    return bytes_eq(a, b) ||
           (folded_number_add(a, &x) == GZ_OK && folded_number_add(b, &y) == GZ_OK &&
            bytes_eq(buf_bytes(&x), buf_bytes(&y)));
}

bool loan_revision_has_or_had(const struct loan_revision *r, const struct voucher_record *s,
                              const char *field, const char *text)
{
    char                      day[DATE_TEXT_SIZE];
    const struct voucher_text value = loan_field_value_and_its_correction(r->stored, s, field);
    if (is_same_number(day_of_time(field, value.text, day), bytes_str(text))) return true;
    return value.by != NULL &&
           is_same_number(day_of_time(field, value.original, day), bytes_str(text));
}

bool loan_revision_is_of_note(const struct loan_revision *r, const struct voucher_record *s,
                              const char *number)
{
    if (loan_revision_has_or_had(r, s, "note_no", number)) return true;
    POOL_EACH(note, r->notes) {
        if (note->entry == NULL || strcmp(note->number, number) != 0) continue;
        if (loan_revision_has_or_had(r, s, "note_no", TEXT(note->entry, "note_no"))) return true;
    }
    return r->notes.n == 1 && loan_revision_has_or_had(r, s, "note_no", r->unnumbered);
}

/* --- adding and correcting -------------------------------------------------------------------- */

enum gz_err loan_revision_add(struct loan_revision *r, const struct imported_entry *e,
                              const char *summary)
{
    const char *fields[2 * CATALOG_FIELDS_MAX + 1];
    size_t      n = 0;
    POOL_EACH(v, e->values) {
        if (strcmp(v->field, REPAYMENT_TOTAL) == 0) continue;
        fields[n++] = v->field;
        fields[n++] = v->text;
    }
    fields[n] = NULL;
    if (r->stored->rows.records_n > 0)
        POOL_APPEND(&r->item->pool, r->item->changes,
                    (&(struct import_change){e->title, "", summary, NULL}));
    return import_records_add(r->records, &(struct import_record){e->kind, fields, .place = e});
}

/* A source system words a method or the securities in its own way. */
static bool means_the_same(const char *field, const char *given, const char *stored)
{
    if (stored[0] == 0) return false;
    if (strcmp(field, "repayment_method") == 0)
        return bytes_eq(repayment_method_from_bank_text(bytes_str(given)).court_form_label,
                        repayment_method_from_bank_text(bytes_str(stored)).court_form_label);
    if (strcmp(field, "guarantee") != 0) return false;
    const struct security_overview a = security_wording_read(bytes_str(given)),
                                   b = security_wording_read(bytes_str(stored));
    return a.is_complete == b.is_complete && memcmp(a.mentions, b.mentions, sizeof a.mentions) == 0;
}

const char *loan_revision_label(const struct loan_revision *r, const struct imported_entry *e,
                                const char *field)
{
    const struct kind *kind = catalog_kind(r->records->bank->catalog, bytes_str(e->kind));
    for (size_t i = 0; i < kind->fields_n; i++)
        if (bytes_eq(kind->fields[i].name, bytes_str(field)))
            return FORMAT("%s：%.*s", e->title, (int)kind->fields[i].label.n,
                          (const char *)kind->fields[i].label.p);
    return e->title;
}

static int64_t rate_of(const char *text)
{
    int64_t rate;
    return input_rate_decode(bytes_str(text), &rate) ? rate : 0;
}

/* Whether the sheet's penalty rate is to its rate as the stored contract's is. */
static bool has_agreed_surcharge(const struct loan_revision  *r,
                                 const struct voucher_record *contract)
{
    const int64_t now = rate_of(TEXT(r->loan->contract, "rate")),
                  agreed = rate_of(STORED(contract, "rate"));
    const exact   gap = (exact)rate_of(TEXT(r->loan->contract, "penalty_rate")) * agreed -
                        (exact)rate_of(STORED(contract, "penalty_rate")) * now;
    return (gap < 0 ? -gap : gap) <= (exact)RATE_PER_CENT / 50 * agreed;
}

/* Returns why the cell may not change what an import has stored, or NULL. */
static const char *why_import_is_kept(const struct loan_revision *r, const struct voucher_record *s,
                                      const struct imported_value *v)
{
    if (r->is_outdated)
        return "本表的余额基准日早于已有的余额，视为旧表，不覆盖：请用最新的表，或在贷款详情页更正";
    if (v->place.sheet->kind != &loans_sheet_kind || strcmp(v->field, TERMS_FROM_NOTE_FIELD) == 0)
        return NULL;
    if (v->column == LOANS_SURCHARGE && has_agreed_surcharge(r, s)) return NULL;
    return sheet_answer_only_fills_gap(v->place.sheet, v->column) ? SHEET_ANSWER_KEPT_OUT : NULL;
}

static enum gz_err compare_value(struct loan_revision *r, const struct imported_entry *e,
                                 const struct voucher_record *s, const struct imported_value *v)
{
    struct import_value in_force = import_comparison_field(r->stored, s, v->field, &r->item->pool);
    in_force.text = STORED(s, v->field);
    if (import_comparison_of(v->text, in_force) == VALUE_EQUAL) return GZ_OK;
    if (means_the_same(v->field, v->text, in_force.text)) return GZ_OK;
    const char *label = loan_revision_label(r, e, v->field);
    const char *conflict = why_import_is_kept(r, s, v);
    if (conflict != NULL && import_comparison_of(v->text, in_force) == VALUE_CHANGED) {
        const struct import_change change = {label, in_force.text, v->text, conflict};
        POOL_APPEND(&r->item->pool, r->item->changes, &change);
        return GZ_OK;
    }
    if (import_comparison_note(r->item, label, v->text, in_force) == VALUE_IN_CONFLICT)
        return GZ_OK;
    return import_records_correct(
        r->records, &(struct import_correction){s, v->field, v->text, "依据再次导入的表格", e});
}

enum gz_err loan_revision_compare_values(struct loan_revision *r, const struct imported_entry *e,
                                         const struct voucher_record *s)
{
    POOL_EACH(v, e->values) {
        const bool is_key = strcmp(v->field, "note_no") == 0;
        if (v->use == VALUE_STATED && !is_key && strcmp(v->field, REPAYMENT_TOTAL) != 0)
            TRY(compare_value(r, e, s, v));
    }
    return GZ_OK;
}

enum gz_err loan_revision_compare(struct loan_revision *r, const struct imported_entry *e,
                                  const struct voucher_record *s)
{
    loan_revision_match(r, s);
    return loan_revision_compare_values(r, e, s);
}

/* --- notes ------------------------------------------------------------------------------------ */

static void set_note_number(struct imported_entry *e, const char *number)
{
    struct imported_value *known = imported_entry_find(e, "note_no");
    if (known != NULL) known->text = number;
    else
        imported_entry_set(
            e, (struct imported_value){"note_no", number, e->place, COLUMN_NOTE, VALUE_STATED});
}

static bool has_same_day_and_amount(const struct loan_revision *r, const struct voucher_record *s,
                                    const struct imported_entry *e)
{
    return loan_revision_has_or_had(r, s, "occurred_on", TEXT(e, "occurred_on")) &&
           loan_revision_has_or_had(r, s, "amount", TEXT(e, "amount"));
}

/* Finds the drawdown of a row whose number no stored one has. One of the two must lack a number:
 * otherwise a mistyped one would double the debt, so an equal drawdown refuses the row. */
static const struct voucher_record *find_unnumbered_drawdown(const struct loan_revision  *r,
                                                             const struct imported_entry *e)
{
    const bool                   has_number = TEXT(e, "note_no")[0] != 0;
    const struct voucher_record *only = NULL;
    size_t                       n = 0;
    UNMATCHED_EACH(s, r, "loan.drawdown") {
        const bool may_be_it =
            !has_number || loan_revision_has_or_had(r, s, "note_no", r->unnumbered);
        if (has_same_day_and_amount(r, s, e) && may_be_it) return s;
        if (has_same_day_and_amount(r, s, e))
            FAULT(e, COLUMN_NOTE,
                  "已有同日同额的借据%s：是同一笔的请改用该编号，是两笔的请都列入本表",
                  STORED(s, "note_no"));
        if (may_be_it) only = s;
        n += may_be_it;
    }
    if (n == 0) return NULL;
    const bool is_only_row = r->loan->notes.n == 1 && e->place.row->origin != NULL;
    if (n == 1 && (!has_number || is_only_row ||
                   loan_revision_has_or_had(r, only, "occurred_on", TEXT(e, "occurred_on"))))
        return only;
    FAULT(e, COLUMN_NOTE, "无法确定是已有的哪笔借据：请把各笔借据都列入本表，并填写借据编号");
    return NULL;
}

static void list_notes(struct loan_revision *r)
{
    POOL_EACH(e, r->loan->notes) {
        struct revised_note note = {TEXT(*e, "note_no"), TEXT(*e, "occurred_on"), .entry = *e};
        UNMATCHED_EACH(s, r, "loan.drawdown") {
            if (!loan_revision_has_or_had(r, s, "note_no", note.number)) continue;
            note.stored = s;
            loan_revision_match(r, s);
        }
        POOL_APPEND(&r->item->pool, r->notes, &note);
    }
    POOL_EACH(note, r->notes) {
        if (note->stored == NULL) note->stored = find_unnumbered_drawdown(r, note->entry);
        if (note->stored != NULL) loan_revision_match(r, note->stored);
        if (note->stored != NULL) note->number = STORED(note->stored, "note_no");
        if (note->number[0] != 0) continue;
        note->number = r->unnumbered;
        imported_entry_notice(r->item, "未给出借据编号，文书中以“（合同编号项下）”指代");
    }
    UNMATCHED_EACH(s, r, "loan.drawdown") {
        const struct revised_note note = {STORED(s, "note_no"), STORED(s, "occurred_on"),
                                          .stored = s};
        bool                      is_listed = false;
        POOL_EACH(other, r->notes)
            is_listed |= is_same_number(bytes_str(other->number), bytes_str(note.number));
        if (!is_listed) POOL_APPEND(&r->item->pool, r->notes, &note);
    }
}

const struct revised_note *loan_revision_find_note(struct loan_revision  *r,
                                                   struct imported_entry *e)
{
    const struct bytes given = bytes_str(TEXT(e, "note_no"));
    POOL_EACH(note, r->notes) {
        const bool is_named =
            is_same_number(given, bytes_str(note->number)) ||
            (note->entry != NULL && is_same_number(given, bytes_str(TEXT(note->entry, "note_no"))));
        if (!is_named && (given.n > 0 || r->notes.n > 1)) continue;
        set_note_number(e, note->number);
        return note;
    }
    if (r->notes.n == 0)
        FAULT(e, COLUMN_CONTRACT, "没有该合同的放款：请核对编号，或与“贷款”表一并导入");
    else if (given.n == 0) FAULT(e, COLUMN_NOTE, "未填写：该合同有多笔借据，请写明是哪一笔");
    else FAULT(e, COLUMN_NOTE, "该合同没有这笔借据：请核对，或与“贷款”表一并导入");
    return NULL;
}

/* Whether the row names no borrower, or the contract's, or one of its parties. */
static bool fits_stored_borrower(const struct loan_revision *r, const struct import_row *row)
{
    const struct voucher_record *contract = loan_contract_or_ledger(r->stored);
    const char                  *number = import_row_text(row, LOANS_BORROWER_ID);
    if (contract == NULL || row->cells[LOANS_BORROWER].n == 0) return true;
    POOL_EACH(name, row->cells[LOANS_BORROWER]) {
        if (loan_revision_has_or_had(r, contract, "borrower.name", *name)) return true;
        UNMATCHED_EACH(s, r, "loan.party")
            if (loan_revision_has_or_had(r, s, "name", *name)) return true;
    }
    return loan_revision_has_or_had(r, contract, "borrower.id_number", number) ||
           loan_revision_has_or_had(r, contract, "borrower.credit_code", number);
}

/* A balance alone brings no note, since a mistyped number would double the debt. */
static void check_views(const struct loan_revision *r)
{
    POOL_EACH(note, r->notes) {
        const struct imported_entry *e = note->entry;
        if (e == NULL || e->place.row->origin == NULL) continue;
        if (!fits_stored_borrower(r, e->place.row))
            FAULT(e, LOANS_BORROWER, "不是系统中该合同的借款人：请核对编号和姓名");
        if (note->stored == NULL)
            FAULT(e, COLUMN_NOTE, "该合同没有这笔借据：请核对编号；新的借据请用“贷款”表导入");
    }
}

static enum gz_err revise_notes(struct loan_revision *r)
{
    POOL_EACH(note, r->notes) {
        if (note->entry == NULL) continue;
        struct imported_entry *e = note->entry;
        if (note->stored != NULL) {
            TRY(loan_revision_compare(r, e, note->stored));
            continue;
        }
        set_note_number(e, note->number);
        TRY(loan_revision_add(r, e, FORMAT("%s 放款 %s 元", note->lent_on, TEXT(e, "amount"))));
    }
    return GZ_OK;
}

/* --- the contract ----------------------------------------------------------------------------- */

/* A term that an import once took from a note follows that note's correction. So does one that
 * the note lacked then. */
static bool follows_its_note(const struct loan_revision *r, const struct voucher_record *contract,
                             const struct imported_value *v)
{
    const char         *field = strcmp(v->field, "term.start") == 0 ? "occurred_on" : v->field;
    struct memory_pool *pool = &r->item->pool;
    if (STORED(contract, v->field)[0] == 0) return true;
    if (!terms_from_note_is_unconfirmed(r->stored, contract, v->field)) return false;
    if (r->notes.n != r->loan->notes.n) return false;
    POOL_EACH(note, r->notes) {
        if (note->entry == NULL || note->entry->place.row != v->place.row) continue;
        const struct imported_value *own = imported_entry_find(note->entry, field);
        if (own == NULL || own->use != VALUE_STATED) return false;
        return import_comparison_field(r->stored, note->stored, field, pool).setter ==
                   SET_BY_IMPORT &&
               strcmp(STORED(note->stored, field), STORED(contract, v->field)) == 0;
    }
    return false;
}

/* The row's penalty rate belongs to the row's rate, which may not be the contract's. One with the
 * contract's surcharge needs no remark, because the calculation lets it follow the rate. */
static void pass_over_penalty_of_other_rate(struct loan_revision        *r,
                                            const struct voucher_record *contract)
{
    struct imported_value       *penalty = imported_entry_find(r->loan->contract, "penalty_rate");
    const struct imported_value *rate = imported_entry_find(r->loan->contract, "rate");
    if (penalty == NULL || rate == NULL || rate->use == VALUE_STATED) return;
    if (rate_of(rate->text) == rate_of(STORED(contract, "rate"))) return;
    penalty->use = VALUE_AT_FIRST;
    if (!has_agreed_surcharge(r, contract))
        imported_entry_notice(r->item, "利率与系统中的合同不同：请对照合同核对利率和罚息利率");
}

/* Lists the terms that neither this sheet nor an earlier one has stated. `stored` may be NULL. */
static void list_terms_from_note(struct loan_revision *r, const struct voucher_record *stored)
{
    struct imported_entry *e = r->loan->contract;
    const char            *labels = "";
    for (size_t i = 0; i < TERMS_FROM_NOTE; i++) {
        const struct imported_value *v = imported_entry_find(e, terms_from_note[i].field);
        if (v == NULL || v->use != VALUE_FROM_NOTE) continue;
        const bool is_stated = stored != NULL && STORED(stored, v->field)[0] != 0 &&
                               !terms_from_note_lists(r->stored, stored, v->field);
        if (is_stated) continue;
        labels = FORMAT("%s%s%s", labels, labels[0] != 0 ? "、" : "", terms_from_note[i].label);
    }
    imported_entry_set(e, (struct imported_value){TERMS_FROM_NOTE_FIELD, labels, e->place,
                                                  LOANS_LIMIT, VALUE_STATED});
}

static enum gz_err revise_contract(struct loan_revision *r)
{
    struct imported_entry       *e = r->loan->contract;
    const struct voucher_record *s = loan_newest_record_of_kind(r->stored, "loan.contract", 0);
    if (e == NULL) return GZ_OK;
    list_terms_from_note(r, s);
    loan_revision_keep_agreed_term(r, s);
    if (s == NULL) return loan_revision_add(r, e, FORMAT("%s 元", TEXT(e, "amount")));
    POOL_EACH(v, e->values)
        if (v->use == VALUE_FROM_NOTE && follows_its_note(r, s, v)) v->use = VALUE_STATED;
    pass_over_penalty_of_other_rate(r, s);
    return loan_revision_compare(r, e, s);
}

/* --- balances and plans ----------------------------------------------------------------------- */

const struct voucher_record *loan_revision_newest_balance(const struct loan_revision *r,
                                                          const struct revised_note  *note)
{
    const struct voucher_record *newest = NULL;
    UNMATCHED_EACH(s, r, BALANCE_KIND)
        if (loan_revision_is_of_note(r, s, note->number) &&
            (newest == NULL || strcmp(STORED(s, "occurred_on"), STORED(newest, "occurred_on")) > 0))
            newest = s;
    return newest;
}

/* The balance's day dates the whole sheet. */
static bool has_later_balance(const struct loan_revision *r)
{
    for (size_t i = 0; i < r->loan->balances.n && i < r->notes.n; i++) {
        const struct voucher_record *s = loan_revision_newest_balance(r, &r->notes.all[i]);
        const char                  *day = TEXT(r->loan->balances.all[i], "occurred_on");
        if (s != NULL && day[0] != 0 && strcmp(STORED(s, "occurred_on"), day) > 0) return true;
    }
    return false;
}

static enum gz_err correct_balance(struct loan_revision *r, struct imported_entry *e,
                                   const struct voucher_record *stored)
{
    static const struct imported_column parts[] = {{LOANS_PENALTY, "balance.penalty"},
                                                   {LOANS_COMPOUND, "balance.compound"}};
    for (size_t i = 0; i < COUNT_OF(parts) && balance_row_has_complete_interest(e->place); i++) {
        struct imported_value *interest = imported_entry_find(e, "balance.interest");
        if (interest == NULL || TEXT(e, parts[i].field)[0] != 0) continue;
        const char *part =
            balance_row_take_part(&interest->text, STORED(stored, parts[i].field), &r->item->pool);
        imported_entry_set(e, (struct imported_value){parts[i].field, part, e->place,
                                                      parts[i].column, VALUE_STATED});
    }
    return loan_revision_compare(r, e, stored);
}

static enum gz_err revise_balance(struct loan_revision *r, struct imported_entry *e,
                                  const struct revised_note *note)
{
    if (TEXT(e, "occurred_on")[0] == 0 || TEXT(e, "balance")[0] == 0) return GZ_OK;
    set_note_number(e, note->number);
    import_balances_note_row(
        r->item, (struct balance_cells){note->number, TEXT(e, "occurred_on"), TEXT(e, "balance"),
                                        import_row_text(e->place.row, LOANS_WRITE_OFF_MARK),
                                        import_row_text(e->place.row, LOANS_WRITTEN_OFF)});
    UNMATCHED_EACH(s, r, BALANCE_KIND)
        if (loan_revision_is_of_note(r, s, note->number) &&
            loan_revision_has_or_had(r, s, "occurred_on", TEXT(e, "occurred_on")))
            return correct_balance(r, e, s);
    r->item->routine_changes_n += !r->is_outdated;
    return loan_revision_add(
        r, e, FORMAT("本金 %s 元，欠息 %s 元", TEXT(e, "balance"), TEXT(e, "balance.interest")));
}

static enum gz_err revise_write_off(struct loan_revision *r, struct imported_entry *e)
{
    for (size_t i = 0; i < r->notes.n && i < r->loan->notes.n; i++)
        if (r->loan->notes.all[i]->place.row == e->place.row)
            set_note_number(e, r->notes.all[i].number);
    UNMATCHED_EACH(s, r, "loan.status")
        if (loan_revision_is_of_note(r, s, TEXT(e, "note_no")) &&
            strcmp(STORED(s, "status"), "核销") == 0)
            return loan_revision_compare(r, e, s);
    return loan_revision_add(r, e, TEXT(e, "occurred_on"));
}

static bool is_same_instalment(const struct loan_revision *r, const struct voucher_record *s,
                               const struct imported_entry *e)
{
    const char *made_on = TEXT(e, "occurred_on");
    const bool  is_dated = loan_field_value(r->stored, s, "occurred_on").n > 0;
    if (made_on[0] != 0 && is_dated && !loan_revision_has_or_had(r, s, "occurred_on", made_on))
        return false;
    const bool  has_numbers = voucher_is_imported(s) && TEXT(e, "instalment")[0] != 0 &&
                              loan_field_value(r->stored, s, "instalment").n > 0;
    const char *key = has_numbers ? "instalment" : "due_date";
    return loan_revision_has_or_had(r, s, key, TEXT(e, key));
}

/* An import adds nothing to a plan that somebody else has recorded. */
static enum import_setter other_planner_of(const struct loan_revision *r, const char *note)
{
    const struct voucher *all = &r->stored->rows;
    for (const struct voucher_record *s = all->records; s < all->records + all->records_n; s++)
        if (record_is_current_and_of_kind(r->stored, s, "loan.repayment_plan") &&
            !voucher_is_imported(s) && loan_revision_is_of_note(r, s, note))
            return import_comparison_setter(s);
    return SET_BY_NOBODY;
}

static enum gz_err revise_instalment(struct loan_revision *r, struct imported_entry *e)
{
    const struct revised_note *note = loan_revision_find_note(r, e);
    if (note == NULL) return GZ_OK;
    if (strcmp(TEXT(e, "due_date"), note->lent_on) < 0)
        FAULT(e, PLANS_DUE, "早于放款日：请核对日期和借据编号");
    if (r->notes.n > 1) e->title = FORMAT("借据%s的%s", note->number, e->title);
    UNMATCHED_EACH(s, r, "loan.repayment_plan") {
        if (!is_same_instalment(r, s, e) || !loan_revision_is_of_note(r, s, note->number)) continue;
        struct imported_value *number = imported_entry_find(e, "instalment");
        if (number != NULL && !voucher_is_imported(s)) number->use = VALUE_AT_FIRST;
        return loan_revision_compare(r, e, s);
    }
    const char              *summary = FORMAT("%s 应还本金 %s 元，利息 %s 元", TEXT(e, "due_date"),
                                              TEXT(e, "principal"), TEXT(e, "interest"));
    const enum import_setter planner = other_planner_of(r, note->number);
    if (planner == SET_BY_NOBODY) return loan_revision_add(r, e, summary);
    (void)import_comparison_note(r->item, e->title, summary, (struct import_value){"", planner});
    return GZ_OK;
}

/* --- the whole loan --------------------------------------------------------------------------- */

static void report_refused_values(const struct loan_revision *r)
{
    POOL_EACH(fault, r->records->faults) {
        const struct imported_entry *e = fault->place;
        const struct imported_value *v = e == NULL ? NULL : imported_entry_find(e, fault->field);
        const char                  *cause = FORMAT("%s：%s", fault->label, fault->hint);
        if (v != NULL) import_sheet_fault(v->place.sheet, v->place.row, v->column, "%s", cause);
        else if (e != NULL) FAULT(e, IMPORT_WHOLE_ROW, "%s", cause);
        else POOL_APPEND(&r->item->pool, r->item->stops, &cause);
    }
}

enum gz_err loan_revision_make(struct loan_revision *r, const struct loan_group *group)
{
    r->is_matched = pool_alloc(&r->item->pool, r->stored->rows.records_n + 1);
    if (r->is_matched == NULL) return GZ_MEMORY;
    r->unnumbered = FORMAT("（%s项下）", r->records->contract_no);
    list_notes(r);
    check_views(r);
    r->is_outdated = has_later_balance(r);
    if (r->is_outdated)
        imported_entry_notice(
            r->item, "系统中已有更新的余额，欠款以它为准：其日期有误的，请在贷款详情页更正");
    TRY(pool_check_for_failed_allocation(&r->item->pool));
    TRY(loan_revision_of_terms(r));
    TRY(revise_contract(r));
    TRY(loan_revision_of_parties(r));
    TRY(revise_notes(r));
    POOL_EACH(e, r->loan->instalments) TRY(revise_instalment(r, *e));
    TRY(loan_revision_of_repayments(r));
    for (size_t i = 0; i < r->loan->balances.n; i++)
        TRY(revise_balance(r, r->loan->balances.all[i], &r->notes.all[i]));
    POOL_EACH(e, r->loan->write_offs) TRY(revise_write_off(r, *e));
    TRY(loan_revision_of_scans(r, group));
    report_refused_values(r);
    return pool_check_for_failed_allocation(&r->item->pool);
}
