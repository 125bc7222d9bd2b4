/* Finds a loan's notes and assigns each record to its note, tolerating differences in how the note
 * number is written. */
#include "base/folded_number.h"
#include "litigation/loan/loan_calculation_state.h"

struct bytes loan_normalise_document_number(struct loan_calculation *c, struct bytes number)
{
    if (number.n == 0 || loan_number_is_normalised(number)) return number;
    return loan_move_scratch_text_to_arena(c, folded_number_add(number, c->scratch));
}

static struct bytes number_without_leading_zeros(struct loan_calculation *c, struct bytes number)
{
    return loan_move_scratch_text_to_arena(c, append_number_for_fuzzy_match(number, c->scratch));
}

static struct loan_note *find_note_with_equal_number(const struct loan_calculation *c,
                                                     struct bytes                   normalised_no)
{
    for (size_t i = 0; i < c->notes_n; i++)
        if (bytes_eq(c->notes[i].normalised_no, normalised_no)) return &c->notes[i];
    return NULL;
}

/* --- creating loan notes from drawdown records ------------------------------------------------ */

static bool is_duplicate_drawdown(const struct loan_calculation *c, const struct loan_note *n)
{
    for (const struct loan_note *other = c->notes; other < c->notes + c->notes_n; other++)
        if (other->drawn == n->drawn && other->drawn_on == n->drawn_on &&
            bytes_eq(other->loose_no, n->loose_no))
            return true;
    return false;
}

static enum gz_err create_note_from_drawdown(struct loan_calculation *c, struct loan_entry *e,
                                             size_t max)
{
    const struct bytes     no = loan_entry_text(e, LOAN_NOTE_NO);
    const struct loan_note n = {.drawdown = e,
                                .no = no,
                                .normalised_no = loan_normalise_document_number(c, no),
                                .loose_no = number_without_leading_zeros(c, no),
                                .drawn = loan_entry_numeric_value(e, LOAN_AMOUNT),
                                .drawn_on = e->day,
                                .accelerated_on = LOAN_NEVER,
                                .overdue_since = LOAN_NEVER,
                                .written_off_on = LOAN_NEVER,
                                .sold_on = LOAN_NEVER};
    if (is_duplicate_drawdown(c, &n)) {
        e->use = LOAN_USE_DUPLICATE;
        LOAN_REPORT(c, SAME_DRAWDOWN, .record = e);
    } else if (find_note_with_equal_number(c, n.normalised_no) != NULL) {
        e->use = LOAN_USE_CONTRADICTS;
        LOAN_REPORT(c, DRAWDOWN, .record = e, .message_args = {no});
    } else if (c->notes_n < max) {
        e->note = &c->notes[c->notes_n];
        c->notes[c->notes_n++] = n;
    } else {
        c->too_large = "该笔贷款的借据超过200笔，不能合并计算：请改由人工办理";
        return GZ_LIMIT;
    }
    return GZ_OK;
}

enum gz_err loan_create_notes_from_drawdowns(struct loan_calculation *c, size_t notes_max)
{
    const size_t n = c->entries_by_kind[LOAN_KIND_DRAWDOWN].n;
    c->notes = arena_array(c->arena, n < notes_max ? n : notes_max, sizeof *c->notes);
    if (c->notes == NULL) return GZ_MEMORY;
    for (struct loan_entry *e = c->entries; e < c->entries + c->input->records_n; e++)
        if (e->kind == LOAN_KIND_DRAWDOWN && e->use == LOAN_USE_COUNTS)
            TRY(create_note_from_drawdown(c, e, notes_max));
    if (n == 0) LOAN_REPORT(c, NO_DRAWDOWN, 0);
    return GZ_OK;
}

/* --- matching other records to notes ---------------------------------------------------------- */

/* Returns the only note with a similar number, or NULL if there are none or several. */
static const struct loan_note *find_note_with_similar_number(const struct loan_calculation *c,
                                                             struct bytes loose_no)
{
    const struct loan_note *found = NULL;
    for (size_t i = 0; i < c->notes_n; i++) {
        if (!bytes_eq(c->notes[i].loose_no, loose_no)) continue;
        if (found != NULL) return NULL;
        found = &c->notes[i];
    }
    return found;
}

/* Returns the length in bytes of the common prefix, counting whole characters only. */
static size_t common_prefix_size(struct bytes a, struct bytes b)
{
    size_t n = 0;
    while (n < a.n && n < b.n && a.p[n] == b.p[n]) n++;
    while (n > 0 && n < a.n && (a.p[n] & 0xc0) == 0x80) n--;
    return n;
}

static void report_record_without_note(struct loan_calculation *c, const struct loan_entry *e,
                                       struct bytes normalised_no)
{
    const struct loan_note *likely = NULL;
    size_t                  longest = 0;
    for (size_t i = 0; i < c->notes_n; i++) {
        const size_t shared = common_prefix_size(normalised_no, c->notes[i].normalised_no);
        if (shared <= longest) continue;
        longest = shared;
        likely = &c->notes[i];
    }
    LOAN_REPORT(c, STRAY, .note = likely, .record = e,
                .message_args = {loan_entry_text(e, LOAN_NOTE_NO),
                                 likely == NULL ? BYTES_LIT("其他贷款的借据") : likely->no});
}

/* Assigns a record to the loan note with an equal or similar number, and reports an inexact or
 * missing match. Nothing is reported for a mere payment reminder, because it changes no amount. */
static void assign_record_to_note(struct loan_calculation *c, struct loan_entry *e)
{
    const struct bytes no = loan_entry_text(e, LOAN_NOTE_NO),
                       folded = loan_normalise_document_number(c, no);
    const bool         should_report = !loan_entry_is_payment_reminder(e);
    e->note = find_note_with_equal_number(c, folded);
    if (e->note != NULL) return;
    e->note = find_note_with_similar_number(c, number_without_leading_zeros(c, no));
    if (e->note == NULL) e->use = LOAN_USE_UNMATCHED;
    if (!should_report) return;
    if (e->note == NULL) report_record_without_note(c, e, folded);
    else LOAN_REPORT(c, NUMBER, .note = e->note, .record = e, .message_args = {no, e->note->no});
}

void loan_assign_records_to_notes(struct loan_calculation *c)
{
    for (struct loan_entry *e = c->entries; e < c->entries + c->input->records_n; e++)
        if (e->kind != LOAN_KIND_DRAWDOWN && e->use == LOAN_USE_COUNTS &&
            loan_entry_has_field(e, LOAN_NOTE_NO))
            assign_record_to_note(c, e);
}

bool loan_entry_applies_to_note(const struct loan_entry *e, const struct loan_note *n)
{
    return e->use == LOAN_USE_COUNTS && (e->note == NULL || e->note == n);
}

enum gz_err loan_select_entries_for_note(struct loan_calculation *c, enum loan_record_kind kind,
                                         const struct loan_note         *n,
                                         struct parsed_loan_record_list *out)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[kind];
    size_t                                room = 0;
    for (size_t i = 0; i < all->n; i++) room += loan_entry_applies_to_note(all->list[i], n);
    *out = (struct parsed_loan_record_list){.list = arena_array(c->arena, room, sizeof(void *))};
    if (out->list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < all->n; i++)
        if (loan_entry_applies_to_note(all->list[i], n)) out->list[out->n++] = all->list[i];
    return GZ_OK;
}
