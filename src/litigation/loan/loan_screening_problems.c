/* Collects the screening problems that a loan's calculation reports, and merges them into one
 * result per code and loan note. */
#include <stdlib.h>

#include "base/chinese_date.h"
#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/note_basis.h"

struct screening_problem_list_node {
    struct screening_problem_list_node *previous;
    size_t                              index;
    enum screening_finding_code         code;
    struct reported_screening_problem   problem;
};

void loan_report_screening_problem(struct loan_calculation *c, enum screening_finding_code code,
                                   const struct reported_screening_problem *problem)
{
    struct screening_problem_list_node *report = arena_alloc(c->arena, sizeof *report);
    c->is_full |= report == NULL;
    if (report == NULL) return;
    *report = (struct screening_problem_list_node){c->reports, c->reports_n++, code, *problem};
    c->reports = report;
}

bool loan_problems_include(const struct loan_calculation *c, size_t first, loan_problem_test test,
                           const struct loan_note *n)
{
    for (const struct screening_problem_list_node *t = c->reports; t != NULL && t->index >= first;
         t = t->previous)
        if (test(n, t->code, t->problem.record)) return true;
    return false;
}

void loan_problems_withdraw(struct loan_calculation *c, size_t first, loan_problem_test test,
                            const struct loan_note *n)
{
    for (struct screening_problem_list_node **at = &c->reports;
         *at != NULL && (*at)->index >= first;) {
        const bool is_withdrawn = test(n, (*at)->code, (*at)->problem.record);
        c->reports_n -= is_withdrawn;
        if (is_withdrawn) *at = (*at)->previous;
        else at = &(*at)->previous;
    }
    struct screening_problem_list_node *t = c->reports;
    for (size_t index = c->reports_n; t != NULL && index-- > first; t = t->previous)
        t->index = index;
}

/* --- formatting message texts ----------------------------------------------------------------- */

struct bytes loan_move_scratch_text_to_arena(struct loan_calculation *c, enum gz_err write_result)
{
    const size_t n = c->scratch->n;
    uint8_t     *kept = write_result == GZ_OK ? arena_alloc(c->arena, n) : NULL;
    c->scratch->n = 0;
    c->is_full |= kept == NULL;
    if (kept == NULL || n == 0) return (struct bytes){0};
    return (struct bytes){memcpy(kept, c->scratch->p, n), n};
}

struct bytes loan_format_yuan(struct loan_calculation *c, int64_t amount)
{
    enum gz_err e = amount < 0 ? buf_add_byte(c->scratch, '-') : GZ_OK;
    if (e == GZ_OK) e = money_add_grouped(money_of_fen(llabs(amount)), c->scratch);
    return loan_move_scratch_text_to_arena(c, e);
}

struct bytes loan_format_day(struct loan_calculation *c, int32_t day)
{
    const struct date d = date_of_days(day);
    return loan_move_scratch_text_to_arena(c, buf_add_str(c->scratch, date_in_chinese(d).text));
}

/* --- merging reports into screening results --------------------------------------------------- */

static struct bytes loan_note_number_of_problem(const struct screening_problem_list_node *t)
{
    return t->problem.note == NULL ? (struct bytes){0} : t->problem.note->no;
}

static int compare_screening_problems(const void *a, const void *b)
{
    const struct screening_problem_list_node *x = a, *y = b;
    if (x->code != y->code) return x->code < y->code ? -1 : 1;
    const int order = bytes_cmp(loan_note_number_of_problem(x), loan_note_number_of_problem(y));
    return order != 0 ? order : (x->index > y->index) - (x->index < y->index);
}

static int compare_records_by_event_id(const void *a, const void *b)
{
    const struct loan_entry *x = *(const struct loan_entry *const *)a;
    const struct loan_entry *y = *(const struct loan_entry *const *)b;
    const int                order = bytes_cmp(x->record->event_id, y->record->event_id);
    return order != 0 ? order : (x > y) - (x < y);
}

/* Merges the reports at the start of the list that share a code and loan note into one screening
 * result. Returns how many were merged. */
static size_t merge_problems_into_screening_result(const struct screening_problem_list_node *report,
                                                   size_t n, const struct loan_entry **records,
                                                   struct loan_screening_result *out)
{
    size_t end = 0, found = 0;
    *out = (struct loan_screening_result){
        .code = report->code, .note = report->problem.note, .records = records};
    memcpy(out->message_args, report->problem.message_args, sizeof out->message_args);
    for (; end < n && report[end].code == out->code && report[end].problem.note == out->note; end++)
        if (report[end].problem.record != NULL) records[found++] = report[end].problem.record;
    qsort(records, found, sizeof(void *), compare_records_by_event_id);
    for (size_t i = 0; i < found; i++)
        if (i == 0 || records[i] != records[i - 1]) records[out->records_n++] = records[i];
    return end;
}

enum gz_err loan_list_screening_results(struct loan_calculation *c, struct loan_calc_result *out)
{
    const size_t                        n = c->reports_n;
    struct screening_problem_list_node *report = arena_array(c->arena, n, sizeof *report);
    struct loan_screening_result       *findings = arena_array(c->arena, n, sizeof *findings);
    const struct loan_entry           **records = arena_array(c->arena, n, sizeof(void *));
    if (report == NULL || findings == NULL || records == NULL || c->is_full) return GZ_MEMORY;
    for (const struct screening_problem_list_node *t = c->reports; t != NULL; t = t->previous)
        report[t->index] = *t;
    qsort(report, n, sizeof *report, compare_screening_problems);
    out->findings = findings;
    for (size_t at = 0; at < n;)
        at += merge_problems_into_screening_result(report + at, n - at, records + at,
                                                   &findings[out->findings_n++]);
    return GZ_OK;
}

const struct loan_screening_result *loan_find_screening_result(const struct loan_calc_result *a,
                                                               enum screening_finding_code    code)
{
    for (size_t i = 0; i < a->findings_n; i++)
        if (a->findings[i].code == code) return &a->findings[i];
    return NULL;
}
