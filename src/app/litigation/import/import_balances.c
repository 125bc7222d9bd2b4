#include "app/litigation/import/import_balances.h"

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/case_balances.h"
#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_records.h"
#include "app/record/mistaken_status.h"
#include "base/beijing.h"
#include "document/imported_record.h"
#include "host/json_object_builder.h"
#include "litigation/suit_field_schema.h"

/* --- the balances of a file ------------------------------------------------------------------- */

/* The judged balances of a note, or of the case if `note` is NULL. */
struct balance_line {
    const char           *note;
    struct balance_series series;
};

static struct balance_line line_of_note(const struct loan_note_in_history *note)
{
    return (struct balance_line){note->number, note->balances};
}

/* A sheet concerns the loan's newest suit. */
static struct balance_line line_of_case(struct loan_history *h)
{
    if (h->suits.n == 0) return (struct balance_line){0};
    return (struct balance_line){
        .series = case_balances_of_ledger(h, &h->suits.all[h->suits.n - 1], &h->pool)};
}

static bool is_planned(const struct loan_facts *f, const struct balance_line *line,
                       const struct judged_balance *b)
{
    const struct confirmed_balance *of_case = b->source;
    const struct bytes id = bytes_str(line->note != NULL ? b->source : of_case->entry->record);
    LOAN_RECORD_EACH(r, f)
        if (r->is_planned && (bytes_eq(r->id, id) || bytes_eq(r->corrects, id))) return true;
    return false;
}

static struct balance_figures figures_of(const struct judged_balance *b)
{
    if (b == NULL) return (struct balance_figures){0};
    return (struct balance_figures){date_of_days(b->day), money_of_fen(b->principal),
                                    money_of_fen(balance_verdict_total(b))};
}

static void list_balances_of_line(const struct loan_facts *f, struct balance_line line,
                                  struct import_item *item)
{
    POOL_EACH(b, line.series) {
        if (!is_planned(f, &line, b)) continue;
        const struct import_balance listed = {
            line.note == NULL ? NULL : pool_copy_string(&item->pool, bytes_str(line.note)),
            b->verdict,
            figures_of(b->last),
            figures_of(b),
            money_of_fen(b->known_money),
            balance_verdict_needs_look(&line.series, b),
            balance_verdict_doubt(b)};
        POOL_APPEND(&item->pool, item->balances, &listed);
    }
}

void import_balances_list(const struct loan_facts *f, struct loan_history *h,
                          struct import_item *item)
{
    POOL_EACH(note, h->notes) list_balances_of_line(f, line_of_note(note), item);
    list_balances_of_line(f, line_of_case(h), item);
}

bool import_balances_are_routine(const struct import_balances *balances)
{
    POOL_EACH(b, *balances)
        if (b->needs_look) return false;
    return balances->n > 0;
}

static json_t *encode_figures(struct balance_figures b)
{
    if (!date_is_known(b.on)) return NULL;
    return JSON_OBJECT_OF(PUT("on", b.on), PUT("principal", b.principal), PUT("total", b.total));
}

json_t *import_balances_encode(const struct import_balances *balances)
{
    static const char *const doubts[] = {[BALANCE_HAS_NOT_FALLEN] = "not_fallen",
                                         [BALANCE_HAS_BLANK_INTEREST] = "blank_interest",
                                         [BALANCE_HAS_DOUBLED] = "doubled"};
    json_t                  *list = json_array();
    POOL_EACH(b, *balances)
        json_array_append_new(
            list, JSON_OBJECT_OF(
                      PUT_IF_ANY("note", b->note), PUT("verdict", balance_verdict_name(b->verdict)),
                      PUT_IF_ANY("last", encode_figures(b->last)),
                      PUT("known_money", b->known_money), PUT("now", encode_figures(b->now)),
                      PUT("needs_look", b->needs_look), PUT_IF_ANY("doubt", doubts[b->doubt])));
    return list;
}

/* --- what a zero means ------------------------------------------------------------------------ */

/* The mark is a word, or the sum that was written off. Any other text marks nothing, and the page
 * then asks. */
static bool marks_write_off(const char *cell)
{
    return spaced_list_contains_word(BYTES_LIT("是 核销 已核销 Y y √"), bytes_str(cell)) ||
           (cell[strspn(cell, "0123456789.,")] == 0 && strpbrk(cell, "123456789") != NULL);
}

void import_balances_note_row(struct import_item *item, struct balance_cells cells)
{
    const struct cleared_row cleared = {cells.note,
                                        .is_marked = marks_write_off(cells.write_off_mark)};
    const struct carried_row carried = {cells.note, .day = cells.day};
    if (cells.principal[0] == 0) return;
    if (!import_comparison_is_higher(cells.principal, "1.00"))
        POOL_APPEND(&item->pool, item->balances.cleared, &cleared);
    else if (!cleared.is_marked && cells.written_off_on[0] == 0)
        POOL_APPEND(&item->pool, item->balances.carried, &carried);
}

static struct balance_line find_line(struct loan_history *h, const char *number)
{
    if (number == NULL) return line_of_case(h);
    POOL_EACH(note, h->notes)
        if (note->number != NULL && strcmp(note->number, number) == 0) return line_of_note(note);
    return (struct balance_line){0};
}

/* Returns the first of the balances without principal with which the series ends, or NULL. */
static const struct judged_balance *find_first_without_principal(const struct balance_series *s)
{
    size_t at = s->n;
    while (at > 0 && s->all[at - 1].principal <= LOAN_LITTLE_FEN) at--;
    return at == s->n ? NULL : &s->all[at];
}

/* Returns the first of the last balances that only a person can explain, or NULL. He has done so
 * already if an earlier one of them is a whole zero. */
static const struct judged_balance *find_unexplained_zero(const struct balance_series *s)
{
    const struct judged_balance *found = NULL;
    for (size_t i = s->n; i-- > 0 && balance_verdict_total(&s->all[i]) <= LOAN_LITTLE_FEN;) {
        const struct judged_balance *b = &s->all[i];
        if (b->verdict == BALANCE_IS_ZERO && i + 1 < s->n) return NULL;
        if (balance_verdict_counts(b) && balance_verdict_is_unexplained_zero(s, b)) found = b;
    }
    return found;
}

struct zero_question {
    const struct loan_facts *facts;
    enum zero_meaning        answer;
    bool                     is_stored; /* The loan was there before the file. */
};

static void explain_zero(const struct zero_question *q, struct balance_line line,
                         struct cleared_row *row, struct import_item *item)
{
    const struct judged_balance *first = find_first_without_principal(&line.series);
    if (first == NULL) return;
    if (row->is_marked && first->booked_out_on == 0 && first->verdict != BALANCE_IS_BOOKED_OUT) {
        row->status = "核销";
        row->on = date_of_days(first->day);
        return;
    }
    const struct judged_balance *zero = find_unexplained_zero(&line.series);
    if (zero == NULL || !q->is_stored) return;
    if (!is_planned(q->facts, &line, &line.series.all[line.series.n - 1])) return;
    item->balances.asks_zero = true;
    item->balances.is_zero_unanswered = q->answer == ZERO_UNANSWERED;
    row->on = date_of_days(zero->day);
    if (q->answer == ZERO_WRITTEN_OFF) row->status = "核销";
    if (q->answer == ZERO_SOLD) row->status = "债权转让";
}

static const char *copy_day(struct date day, struct import_item *item)
{
    return pool_copy_string(&item->pool, bytes_str(iso_date_text_of(day).text));
}

static void list_change(struct import_change change, struct import_item *item)
{
    POOL_APPEND(&item->pool, item->changes, &change);
    if (item->verdict != IMPORT_NEW) item->verdict = IMPORT_CHANGED;
}

/* --- a zero that is corrected ----------------------------------------------------------------- */

/* Returns the write-off or sale that an import has stored for the row's day, or NULL. */
static const struct voucher_record *find_status_of_day(const struct loan_facts  *f,
                                                       const struct carried_row *row)
{
    const struct bytes note = bytes_str(row->note == NULL ? "" : row->note);
    LOAN_RECORD_EACH(r, f) {
        if (!record_is_current_and_of_kind(f, r, "loan.status") || !voucher_is_imported(r))
            continue;
        const struct bytes status = loan_field_value(f, r, "status");
        if (spaced_list_contains_word(BYTES_LIT("核销 债权转让"), status) &&
            bytes_eq(loan_field_value(f, r, "occurred_on"), bytes_str(row->day)) &&
            bytes_eq(loan_field_value(f, r, "note_no"), note))
            return r;
    }
    return NULL;
}

static bool has_zero_on(struct balance_line line, const char *day)
{
    POOL_EACH(b, line.series)
        if (strcmp(iso_date_text_of(date_of_days(b->day)).text, day) == 0)
            return b->principal <= LOAN_LITTLE_FEN;
    return false;
}

/* A write-off or sale that only a zero stood for goes with that zero. No later zero can depend on
 * it, because a file corrects only the newest balance. */
static enum gz_err follow_corrected_zero(const struct import_source *source,
                                         const struct loan_facts *stored, struct loan_history *now,
                                         struct carried_row *row, struct import_item *item)
{
    DEFER(loan_history_free) struct loan_history *before = NULL;
    const struct voucher_record                  *status = find_status_of_day(stored, row);
    if (status == NULL || has_zero_on(find_line(now, row->note), row->day)) return GZ_OK;
    TRY(loan_history_build_from_records(source->l, stored, date_in_beijing(source->now), &before));
    if (!has_zero_on(find_line(before, row->note), row->day)) return GZ_OK;
    row->status = status;
    const char *label = pool_copy_string(&item->pool, loan_field_value(stored, status, "status"));
    list_change((struct import_change){label, row->day, LOAN_STATUS_MISTAKEN, NULL}, item);
    return GZ_OK;
}

/* --- the item --------------------------------------------------------------------------------- */

static bool may_concern_zero(const struct loan_facts *stored, const struct import_item *item)
{
    POOL_EACH(row, item->balances.carried)
        if (find_status_of_day(stored, row) != NULL) return true;
    return item->balances.cleared.n > 0;
}

/* The preview reports a loan that cannot be read or calculated. */
static enum gz_err ignore_faults_of_loan(enum gz_err e)
{
    return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_OK;
}

enum gz_err import_balances_explain_zeros(const struct import_source  *source,
                                          const struct loan_facts     *stored,
                                          const struct import_records *records,
                                          struct import_item          *item)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(loan_history_free) struct loan_history *h = NULL;
    const char                                   *why;
    if (!may_concern_zero(stored, item)) return GZ_OK;
    enum gz_err e = import_records_read_facts(records, source->l->db, &f, &why);
    if (e == GZ_OK)
        e = loan_history_build_from_records(source->l, &f, date_in_beijing(source->now), &h);
    if (e != GZ_OK) return ignore_faults_of_loan(e);
    const struct zero_question q = {&f, zero_choice_find(&source->zero_choices, item->contract_no),
                                    .is_stored = item->verdict != IMPORT_NEW};
    POOL_EACH(row, item->balances.cleared) {
        explain_zero(&q, find_line(h, row->note), row, item);
        if (row->status != NULL)
            list_change((struct import_change){row->status, "", copy_day(row->on, item), NULL},
                        item);
    }
    POOL_EACH(row, item->balances.carried)
        TRY(ignore_faults_of_loan(follow_corrected_zero(source, stored, h, row, item)));
    TRY(loan_history_check_out_of_memory(h));
    return pool_check_for_failed_allocation(&item->pool);
}

enum gz_err import_balances_add_records(const struct import_item *item,
                                        struct import_records    *records)
{
    POOL_EACH(row, item->balances.carried) {
        const struct import_correction c = {row->status, "status", LOAN_STATUS_MISTAKEN,
                                            .reason = "该日的账面余额已更正，不再为零"};
        if (row->status != NULL) TRY(import_records_correct(records, &c));
    }
    POOL_EACH(row, item->balances.cleared) {
        if (row->status == NULL) continue;
        const struct iso_date_text day = iso_date_text_of(row->on);
        const char *const *fields = IMPORT_FIELDS("status", row->status, "occurred_on", day.text,
                                                  "note_no", row->note == NULL ? "" : row->note);
        TRY(import_records_add(records, &(struct import_record){"loan.status", .fields = fields}));
    }
    return GZ_OK;
}
