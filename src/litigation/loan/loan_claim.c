#include "litigation/loan/loan_claim.h"

#include <stdlib.h>

#include "litigation/loan/note_basis.h"

enum { MEMORY_FIRST = 32 * 1024, MEMORY_A_RECORD = 1024 };

/* --- parsing a loan's records and grouping them by kind --------------------------------------- */

static int compare_entries_by_day(const void *a, const void *b)
{
    const struct loan_entry *x = *(const struct loan_entry *const *)a;
    const struct loan_entry *y = *(const struct loan_entry *const *)b;
    if (x->day != y->day) return x->day < y->day ? -1 : 1;
    return (x > y) - (x < y);
}

enum gz_err loan_parse_records_and_index_by_kind(struct loan_calculation *c)
{
    TRY(loan_entries_from_records(c->input->records, c->input->records_n, c->arena, &c->entries));
    note_basis_admit_incomplete_terms(c);
    struct loan_entry *const end = c->entries + c->input->records_n;
    struct loan_entry      **next = arena_array(c->arena, c->input->records_n, sizeof(void *));
    if (next == NULL) return GZ_MEMORY;
    for (enum loan_record_kind kind = 0; kind < LOAN_KIND_CORRECTION;
         next += c->entries_by_kind[kind++].n) {
        c->entries_by_kind[kind].list = next;
        for (struct loan_entry *e = c->entries; e < end; e++)
            if (e->kind == kind && e->use == LOAN_USE_COUNTS)
                next[c->entries_by_kind[kind].n++] = e;
        qsort(next, c->entries_by_kind[kind].n, sizeof(void *), compare_entries_by_day);
    }
    for (const struct loan_entry *e = c->entries; e < end; e++)
        if (e->use == LOAN_USE_UNREADABLE && !loan_entry_is_payment_reminder(e))
            LOAN_REPORT(c, RECORD, .record = e);
    return GZ_OK;
}

static int compare_loan_parties(const void *a, const void *b)
{
    const struct loan_party *x = a, *y = b;
    int                      order = bytes_cmp(x->role, y->role);
    if (order == 0) order = bytes_cmp(x->name, y->name);
    return order != 0 ? order : bytes_cmp(x->number, y->number);
}

static enum gz_err list_distinct_loan_parties(struct loan_calculation *c,
                                              struct loan_calc_result *out)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_PARTY];
    struct loan_party                    *list = arena_array(c->arena, 2 * all->n, sizeof *list);
    size_t                                n = 0;
    if (list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        const struct bytes       code = loan_entry_text(e, LOAN_CREDIT_CODE);
        const struct loan_party  p = {loan_entry_text(e, LOAN_ROLE), loan_entry_text(e, LOAN_NAME),
                                      loan_entry_text(e, LOAN_ID_NUMBER)};
        if (p.number.n > 0 || code.n == 0) list[n++] = p;
        if (code.n > 0) list[n++] = (struct loan_party){p.role, p.name, code};
    }
    qsort(list, n, sizeof *list, compare_loan_parties);
    for (size_t i = 0; i < n; i++)
        if (i == 0 || compare_loan_parties(&list[i - 1], &list[i]) != 0)
            list[out->parties_n++] = list[i];
    out->parties = list;
    return GZ_OK;
}

/* --- calculating the claim on each loan note -------------------------------------------------- */

static enum gz_err calculate_and_check_note_claim(struct loan_calculation *c, struct loan_note *n)
{
    TRY(note_basis_calculate(c, n));
    if (n->balance == NULL) TRY(note_compare_with_bank_balances(c, n));
    if (!n->is_sued) return GZ_OK;
    note_report_data_warnings(c, n);
    return note_infer_repayment_method(c, n);
}

static enum gz_err combine_claims_of_notes(struct loan_calculation *c, struct loan_calc_result *out)
{
    struct claim_loan_note *asked = arena_array(c->arena, c->notes_n, sizeof *asked);
    if (asked == NULL) return GZ_MEMORY;
    out->claim = (struct claim_input){.notes = asked, .cutoff = c->input->day};
    for (const struct loan_note *n = c->notes; n < c->notes + c->notes_n; n++) {
        if (!n->is_sued) continue;
        asked[out->claim.notes_n++] = n->claim_input;
        if (n->books != NULL && n->books->balance.day == c->day)
            out->claim.cutoff = n->claim_input.interest_from;
        out->claimed = loan_sums_add(out->claimed, n->claimed);
    }
    if (out->claim.notes_n <= CLAIM_NOTES_MAX) return GZ_OK;
    c->too_large = "一件诉讼至多100笔借据，请分开起诉";
    return GZ_LIMIT;
}

/* Returns the first day on which the loan's default status could change without any new record.
 * This may be the day after a recorded repayment that is too recent to count yet. */
static struct date find_day_default_status_may_change(struct loan_calculation *c)
{
    const struct parsed_loan_record_list *paid = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    int32_t                               first = LOAN_NEVER;
    for (size_t i = 0; i < c->notes_n; i++) {
        const int32_t day = note_next_possible_default_day(c, &c->notes[i]);
        if (day < first) first = day;
    }
    for (size_t i = 0; i < paid->n; i++)
        if (paid->list[i]->use == LOAN_USE_AFTER_CALCULATION_DATE && paid->list[i]->day < first)
            first = paid->list[i]->day + 1;
    return first == LOAN_NEVER ? (struct date){0} : date_of_days(first);
}

static enum gz_err calculate_all_loan_notes(struct loan_calculation *c,
                                            struct loan_calc_result *out)
{
    loan_assign_records_to_notes(c);
    loan_apply_status_records(c);
    for (size_t i = 0; i < c->notes_n; i++) TRY(calculate_and_check_note_claim(c, &c->notes[i]));
    TRY(combine_claims_of_notes(c, out));
    out->notes_n = c->notes_n;
    out->default_status =
        out->claim.notes_n > 0 || c->is_undecided ? LOAN_IN_DEFAULT : LOAN_IN_ORDER;
    if (out->claim.notes_n > 0 && !loan_entry_has_field(&c->contract, LOAN_COMPOUND_RULE))
        LOAN_REPORT(c, COMPOUND, 0);
    if (out->default_status == LOAN_IN_DEFAULT) return GZ_OK;
    LOAN_REPORT(c, SETTLED, 0);
    out->recheck_on = find_day_default_status_may_change(c);
    return GZ_OK;
}

/* --- running all steps of a loan's calculation ------------------------------------------------ */

static enum gz_err run_loan_calculation_steps(struct loan_calculation *c, void *result_out)
{
    struct loan_calc_result      *out = result_out;
    const struct loan_calc_input *q = c->input;
    struct loan_entry            *contract = arena_alloc(c->arena, sizeof *contract);
    if (contract == NULL) return GZ_MEMORY;
    TRY(loan_parse_records_and_index_by_kind(c));
    *out =
        (struct loan_calc_result){.day = q->day, .entries_n = q->records_n, .entries = c->entries};
    TRY(loan_hash_records_affecting_claim(c->entries, q->records_n, c->arena,
                                          &out->records_digest));
    TRY(list_distinct_loan_parties(c, out));
    TRY(loan_determine_contract_terms(c));
    TRY(loan_create_notes_from_drawdowns(c, LOAN_NOTES_MAX));
    out->notes = c->notes;
    *contract = c->contract;
    if (contract->record != NULL) out->contract = contract;
    if (contract->record != NULL && c->notes_n > 0) TRY(calculate_all_loan_notes(c, out));
    else TRY(loan_sift_repayments_without_notes(c));
    return loan_list_screening_results(c, out);
}

enum gz_err loan_calculate_in_growing_arena(const struct loan_calc_input *q, struct buf *memory,
                                            loan_calculation_steps steps, void *out,
                                            const char **why)
{
    DEFER(buf_fini) struct buf scratch = {0};
    for (size_t size = MEMORY_FIRST + MEMORY_A_RECORD * q->records_n;; size = 2 * memory->cap) {
        /* Free a buffer that is too small, so that growing it copies no old data. */
        if (memory->cap < size) buf_fini(memory);
        memory->n = 0;
        TRY(buf_reserve(memory, size));
        struct arena            arena = {memory->p, 0, memory->cap};
        struct loan_calculation c = {.input = q,
                                     .day = (int32_t)date_to_days(q->day),
                                     .arena = &arena,
                                     .scratch = &scratch,
                                     .bankruptcy_on = LOAN_NEVER};
        const enum gz_err       e = steps(&c, out);
        if (e == GZ_MEMORY || c.is_full) continue;
        memory->n = arena.n;
        *why = c.too_large;
        return e;
    }
}

enum gz_err loan_calculate_claim(const struct loan_calc_input *q, struct buf *memory,
                                 struct loan_calc_result *out, const char **why)
{
    struct loan_calc_result answer;
    /* Records that the claim ignores, such as consents, do not count towards LOAN_RECORDS_MAX. */
    size_t                  read_n = 0;
    for (size_t i = 0; i < q->records_n; i++)
        read_n += loan_record_kind_from_name(q->records[i].kind) != LOAN_KINDS;
    *why = "该笔贷款的记录超过20000条，不能合并计算：请改由人工办理";
    if (read_n > LOAN_RECORDS_MAX) return GZ_LIMIT;
    TRY(loan_calculate_in_growing_arena(q, memory, run_loan_calculation_steps, &answer, why));
    *out = answer;
    return GZ_OK;
}

const struct loan_entry *loan_latest_payment_reminder(const struct loan_calc_result *a)
{
    const struct loan_entry *last = NULL;
    for (size_t i = 0; i < a->notes_n; i++) {
        const struct loan_entry *own = a->notes[i].is_sued ? a->notes[i].reminder : NULL;
        if (own != NULL && (last == NULL || loan_entry_day(own, LOAN_DELIVERED_AT) >=
                                                loan_entry_day(last, LOAN_DELIVERED_AT)))
            last = own;
    }
    return last;
}
