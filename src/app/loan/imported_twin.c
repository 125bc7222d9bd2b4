#include "app/loan/imported_twin.h"

#include <stdlib.h>

#include "base/folded_number.h"
#include "base/heap_cleanup.h"
#include "document/imported_record.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_note.h"
#include "litigation/memory_pool.h"
#include "litigation/person_identity.h"
#include "litigation/suit_field_schema.h"

/* A record of the kind that is being matched. "Reported" means by anything but an import. */
struct candidate {
    struct voucher_record *record;
    bool                   is_taken;
    bool                   is_as_first_sent; /* it is compared without its corrections */
    int64_t                day, total;       /* of a repayment */
};
struct candidates {
    struct candidate *all;
    size_t            n;
};

struct matching {
    struct voucher         rows;
    struct voucher_record *records;
    struct candidates      imported, reported;
};

static struct bytes text_of(const struct matching *m, const struct candidate *c, const char *field)
{
    return c->is_as_first_sent ? voucher_recorded(c->record, bytes_str(field))
                               : voucher_value(&m->rows, c->record, field).text;
}

/* Returns 0 for a value that is absent or unreadable. */
static int64_t number_of(const struct matching *m, const struct candidate *c, enum loan_field field)
{
    int64_t number = 0;
    return loan_field_decode(field, text_of(m, c, loan_field_name(field)), &number) ? number : 0;
}

static bool is_equal_in(const struct matching *m, const struct candidate *a,
                        const struct candidate *b, enum loan_field field)
{
    return number_of(m, a, field) == number_of(m, b, field);
}

enum number_match { NOT_COMPARABLE, AGREE, DIFFER };

static enum number_match compare_numbers(const struct matching *m, const struct candidate *a,
                                         const struct candidate *b, const char *field)
{
    const struct bytes one = text_of(m, a, field), other = text_of(m, b, field);
    if (one.n == 0 || other.n == 0) return NOT_COMPARABLE;
    return id_numbers_match(one, other) ? AGREE : DIFFER;
}

static bool are_of_one_note(const struct matching *m, const struct candidate *a,
                            const struct candidate *b)
{
    DEFER(buf_fini) struct buf one = {0}, other = {0};
    const struct bytes         own = text_of(m, a, "note_no"), its = text_of(m, b, "note_no");
    if (bytes_eq(own, its)) return true;
    return append_number_for_fuzzy_match(own, &one) == GZ_OK &&
           append_number_for_fuzzy_match(its, &other) == GZ_OK &&
           bytes_eq(buf_bytes(&one), buf_bytes(&other));
}

/* Returns false if the loan has no imported record of the kind. */
static bool gather_candidates(struct matching *m, const char *kind)
{
    m->imported.n = m->reported.n = 0;
    for (struct voucher_record *r = m->records; r < m->records + m->rows.records_n; r++) {
        if (!bytes_eq(r->kind, bytes_str(kind)) || voucher_is_replaced(&m->rows, r)) continue;
        struct candidates *list = voucher_is_imported(r) ? &m->imported : &m->reported;
        list->all[list->n++] = (struct candidate){.record = r};
    }
    return m->imported.n > 0;
}

static void outrank_twin(struct candidate *winner, struct candidate *loser)
{
    winner->is_taken = loser->is_taken = loser->record->is_outranked = true;
    winner->record->twin = loser->record;
}

typedef bool (*twin_test)(const struct matching *m, const struct candidate *imported,
                          const struct candidate *reported);

/* Pairs each record at most once. */
static void pair_twins(struct matching *m, twin_test are_twins,
                       void (*settle)(struct matching *m, struct candidate *imported,
                                      struct candidate *reported))
{
    POOL_EACH(imported, m->imported)
        POOL_EACH(reported, m->reported)
            if (!imported->is_taken && !reported->is_taken && are_twins(m, imported, reported))
                settle(m, imported, reported);
}

static void prefer_reported(struct matching *, struct candidate *imported,
                            struct candidate *reported)
{
    outrank_twin(reported, imported);
}

/* --- contracts and parties -------------------------------------------------------------------- */

static struct person_identity borrower_of(const struct matching *m, const struct candidate *c)
{
    return (struct person_identity){text_of(m, c, "borrower.name"),
                                    text_of(m, c, "borrower.id_number"),
                                    text_of(m, c, "borrower.credit_code")};
}

static struct person_identity party_of(const struct matching *m, const struct candidate *c)
{
    return (struct person_identity){text_of(m, c, "name"), text_of(m, c, "id_number"),
                                    text_of(m, c, "credit_code")};
}

/* What was signed after the imported contract had begun is a supplementary agreement. */
static bool are_one_contract(const struct matching *m, const struct candidate *imported,
                             const struct candidate *reported)
{
    const int64_t signed_on = number_of(m, reported, LOAN_OCCURRED_AT);
    const bool    is_later = signed_on > number_of(m, imported, LOAN_OCCURRED_AT) &&
                             signed_on > number_of(m, imported, LOAN_TERM_START);
    return !is_later && person_identity_compare(borrower_of(m, imported),
                                                borrower_of(m, reported)) != PERSONS_DIFFER;
}

static bool is_main_borrower(const struct matching *m, const struct candidate *c)
{
    return spaced_list_contains_word(BYTES_LIT("企业 小微企业 个体工商户 小微企业主"),
                                     text_of(m, c, "role"));
}

/* A firm's record may hold its head's number, and the head may be a party of the same role. A
 * record of one piece of collateral is more than a person, so only a record of that piece outranks
 * it. */
static bool are_one_party(const struct matching *m, const struct candidate *imported,
                          const struct candidate *reported)
{
    const bool         are_main = is_main_borrower(m, imported) && is_main_borrower(m, reported);
    const struct bytes collateral = text_of(m, imported, "security.object");
    if (!are_main && !bytes_eq(text_of(m, imported, "role"), text_of(m, reported, "role")))
        return false;
    if (collateral.n > 0 && !bytes_eq(collateral, text_of(m, reported, "security.object")))
        return false;
    const enum person_match match =
        person_identity_compare(party_of(m, imported), party_of(m, reported));
    return match == PERSONS_SAME || (match == PERSONS_UNKNOWN && are_main);
}

/* --- drawdowns -------------------------------------------------------------------------------- */

static bool have_one_note_number(const struct matching *m, const struct candidate *imported,
                                 const struct candidate *reported)
{
    return compare_numbers(m, imported, reported, "note_no") == AGREE;
}

/* A sheet may lack the note's number, or write it otherwise. */
static bool lend_same_money(const struct matching *m, const struct candidate *imported,
                            const struct candidate *reported)
{
    return is_equal_in(m, imported, reported, LOAN_AMOUNT) &&
           is_equal_in(m, imported, reported, LOAN_OCCURRED_AT);
}

/* The note keeps the number that was recorded first, because suits and entries may refer to it.
 * Whatever has the other number follows. Evidence numbers ascend with time. */
static void join_notes(struct matching *m, struct candidate *imported, struct candidate *reported)
{
    const bool is_imported_first = bytes_cmp(imported->record->id, reported->record->id) < 0;
    const struct candidate *first = is_imported_first ? imported : reported;
    const struct bytes      other = text_of(m, is_imported_first ? reported : imported, "note_no");
    outrank_twin(reported, imported);
    if (bytes_eq(other, text_of(m, first, "note_no"))) return;
    for (struct voucher_record *r = m->records; r < m->records + m->rows.records_n; r++) {
        if (r == first->record) continue;
        if (!id_numbers_match(voucher_value(&m->rows, r, "note_no").text, other)) continue;
        r->renumbered_by = first->record;
        r->note = first->record->note;
    }
}

/* --- plans ------------------------------------------------------------------------------------ */

struct plan_extent {
    int64_t first_due, made_on, principal, rows_n; /* made_on is the earliest */
};

static struct plan_extent extent_of_plan(const struct matching *m, struct candidates rows,
                                         const struct candidate *of_note)
{
    struct plan_extent x = {INT64_MAX, INT64_MAX, 0, 0};
    POOL_EACH(row, rows) {
        if (!are_of_one_note(m, row, of_note)) continue;
        const int64_t due = number_of(m, row, LOAN_DUE_DATE);
        const int64_t made_on = number_of(m, row, LOAN_OCCURRED_AT);
        if (due < x.first_due) x.first_due = due;
        if (made_on < x.made_on) x.made_on = made_on;
        x.rows_n++;
        x.principal += number_of(m, row, LOAN_PRINCIPAL);
    }
    return x;
}

static bool repeats_imported_row(const struct matching *m, const struct candidate *reported)
{
    POOL_EACH(row, m->imported)
        if (is_equal_in(m, row, reported, LOAN_DUE_DATE) &&
            is_equal_in(m, row, reported, LOAN_PRINCIPAL) &&
            is_equal_in(m, row, reported, LOAN_INTEREST) && are_of_one_note(m, row, reported))
            return true;
    return false;
}

/* A plan counts as a whole. A reported one takes over if it is complete. While it is only a part of
 * the imported plan, its rows add nothing. Any other is a later plan, as between reported ones. */
static void match_plans_of_note(struct matching *m, const struct candidate *of_note)
{
    const struct plan_extent own = extent_of_plan(m, m->imported, of_note);
    const struct plan_extent its = extent_of_plan(m, m->reported, of_note);
    const bool               has_beginning = its.first_due <= own.first_due;
    bool is_part = its.rows_n < own.rows_n && (has_beginning || its.made_on < own.first_due);
    POOL_EACH(row, m->reported)
        if (is_part && are_of_one_note(m, row, of_note)) is_part = repeats_imported_row(m, row);
    POOL_EACH(row, m->reported)
        if (is_part && are_of_one_note(m, row, of_note)) row->record->is_outranked = true;
    const bool is_complete =
        !is_part && has_beginning && its.principal >= own.principal - LOAN_LITTLE_FEN;
    POOL_EACH(row, m->imported) {
        if (!are_of_one_note(m, row, of_note)) continue;
        row->is_taken = true;
        row->record->is_outranked = is_complete;
    }
}

/* --- repayments ------------------------------------------------------------------------------- */

static const enum loan_field repaid_parts[] = {LOAN_PRINCIPAL, LOAN_INTEREST, LOAN_PENALTY,
                                               LOAN_COMPOUND, LOAN_UNSPLIT};

static void read_day_and_total(const struct matching *m, struct candidate *c)
{
    c->day = number_of(m, c, LOAN_OCCURRED_AT);
    c->total = 0;
    for (size_t i = 0; i < COUNT_OF(repaid_parts); i++)
        c->total += number_of(m, c, repaid_parts[i]);
}

static bool are_both_or_neither_waivers(const struct matching *m, const struct candidate *a,
                                        const struct candidate *b)
{
    const struct bytes one = text_of(m, a, "channel"), other = text_of(m, b, "channel");
    return one.n == 0 || other.n == 0 ||
           bytes_eq(one, BYTES_LIT("减免")) == bytes_eq(other, BYTES_LIT("减免"));
}

/* Two numbers that differ leave a doubt, which the calculation reports (repeated_repayment.h). */
static bool are_one_repayment(const struct matching *m, const struct candidate *imported,
                              const struct candidate *reported)
{
    if (imported->day != reported->day || imported->total != reported->total) return false;
    if (imported->total == 0 || !are_of_one_note(m, imported, reported)) return false;
    if ((text_of(m, imported, "reverses").n > 0) != (text_of(m, reported, "reverses").n > 0))
        return false;
    return compare_numbers(m, imported, reported, "transaction_no") != DIFFER &&
           compare_numbers(m, imported, reported, "reverses") != DIFFER &&
           are_both_or_neither_waivers(m, imported, reported);
}

static bool are_one_numbered_repayment(const struct matching *m, const struct candidate *imported,
                                       const struct candidate *reported)
{
    return are_one_repayment(m, imported, reported) &&
           compare_numbers(m, imported, reported, "transaction_no") == AGREE;
}

/* Of two equal records the earlier one stays, because suits and entries may refer to it. Evidence
 * numbers ascend with time. */
static void keep_earlier_if_equal(struct matching *m, struct candidate *imported,
                                  struct candidate *reported)
{
    bool is_equal = !reported->is_as_first_sent;
    for (size_t i = 0; i < COUNT_OF(repaid_parts); i++)
        is_equal = is_equal && is_equal_in(m, imported, reported, repaid_parts[i]);
    if (is_equal && bytes_cmp(imported->record->id, reported->record->id) < 0)
        outrank_twin(imported, reported);
    else outrank_twin(reported, imported);
}

static void pair_repayments(struct matching *m)
{
    POOL_EACH(c, m->reported) read_day_and_total(m, c);
    pair_twins(m, are_one_numbered_repayment, keep_earlier_if_equal);
    pair_twins(m, are_one_repayment, keep_earlier_if_equal);
}

static bool has_taken_replacement(const struct matching *m, const struct voucher_record *r)
{
    POOL_EACH(c, m->reported)
        if (c->is_taken && bytes_eq(c->record->corrects, r->id)) return true;
    return false;
}

/* If one of two twins is corrected or replaced, they must not both count. The reported one does. */
static void match_repayments(struct matching *m)
{
    POOL_EACH(c, m->imported) read_day_and_total(m, c);
    pair_repayments(m);
    POOL_EACH(c, m->reported) c->is_as_first_sent = true;
    for (struct voucher_record *r = m->records; r < m->records + m->rows.records_n; r++) {
        const bool is_replaced = bytes_eq(r->kind, BYTES_LIT("loan.repayment")) &&
                                 !r->is_outranked && voucher_is_replaced(&m->rows, r);
        if (is_replaced && !voucher_is_imported(r) && !has_taken_replacement(m, r))
            m->reported.all[m->reported.n++] = (struct candidate){r, .is_as_first_sent = true};
    }
    pair_repayments(m);
    POOL_EACH(c, m->imported) {
        c->is_as_first_sent = true;
        read_day_and_total(m, c);
    }
    pair_repayments(m);
}

/* --- all kinds -------------------------------------------------------------------------------- */

static bool has_imported_and_other_records(const struct voucher_record *records, size_t n)
{
    bool has_imported = false, has_other = false;
    for (const struct voucher_record *r = records; r < records + n; r++) {
        if (loan_record_kind_from_name(r->kind) > LOAN_KIND_REPAYMENT) continue;
        if (voucher_is_imported(r)) has_imported = true;
        else has_other = true;
    }
    return has_imported && has_other;
}

enum gz_err imported_twin_mark_all(struct voucher_record *records, size_t n)
{
    for (struct voucher_record *r = records; r < records + n; r++) {
        r->is_outranked = false;
        r->twin = r->renumbered_by = NULL;
    }
    if (!has_imported_and_other_records(records, n)) return GZ_OK;
    DEFER(free_pointer_at) struct candidate *room = calloc(2 * n, sizeof *room);
    if (room == NULL) return GZ_MEMORY;
    struct matching m = {{.records_n = n, .records = records}, records, {room, 0}, {room + n, 0}};
    if (gather_candidates(&m, "loan.contract")) pair_twins(&m, are_one_contract, prefer_reported);
    if (gather_candidates(&m, "loan.party")) pair_twins(&m, are_one_party, prefer_reported);
    if (gather_candidates(&m, "loan.drawdown")) {
        pair_twins(&m, have_one_note_number, join_notes);
        pair_twins(&m, lend_same_money, join_notes);
    }
    if (gather_candidates(&m, "loan.repayment_plan"))
        POOL_EACH(row, m.imported)
            if (!row->is_taken) match_plans_of_note(&m, row);
    if (gather_candidates(&m, "loan.repayment")) match_repayments(&m);
    return GZ_OK;
}
