/* Applies the status records of a loan and its parties: settled, written off, assigned, bankrupt or
 * dead. */
#include "litigation/loan/loan_calculation_state.h"

static struct bytes name_of_party(const struct loan_calculation *c, const struct loan_entry *e)
{
    const struct bytes name = loan_entry_text(e, LOAN_PARTY_NAME);
    const struct bytes borrower = loan_entry_text(&c->contract, LOAN_BORROWER_NAME);
    return name.n > 0 ? name : borrower.n > 0 ? borrower : BYTES_LIT("借款人");
}

/* Applies a bankruptcy record. The borrower's bankruptcy stops interest (LAW 破产法#46). The
 * bankruptcy of another party is only reported to staff. */
static void apply_bankruptcy_record(struct loan_calculation *c, const struct loan_entry *e)
{
    if (!loan_record_is_about_borrower(c, e)) {
        LOAN_REPORT(c, PARTY_BANKRUPT, .record = e, .message_args = {name_of_party(c, e)});
        return;
    }
    if (e->day < c->bankruptcy_on) c->bankruptcy_on = e->day;
    LOAN_REPORT(c, BANKRUPTCY, .record = e);
}

/* Applies the write-offs and assignments of one loan note. A note may be assigned to another
 * creditor, or written off, without the loan's other notes. */
static void apply_write_off_and_assignment(struct loan_calculation *c, struct loan_note *n)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_STATUS];
    const struct loan_entry              *assigned = NULL;
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        if (!loan_entry_applies_to_note(e, n)) continue;
        if (loan_entry_text_is(e, LOAN_STATUS, "债权转让")) assigned = e;
        if (loan_entry_text_is(e, LOAN_STATUS, "债权转回")) assigned = NULL;
        if (loan_entry_text_is(e, LOAN_STATUS, "核销") && e->day < n->written_off_on)
            n->written_off_on = e->day;
    }
    n->is_sold = assigned != NULL;
    if (!n->is_sold) return;
    n->sold_on = assigned->day;
    LOAN_REPORT(c, ASSIGNED, .record = assigned);
}

void loan_apply_status_records(struct loan_calculation *c)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_STATUS];
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        if (e->use != LOAN_USE_COUNTS) continue;
        if (loan_entry_text_is(e, LOAN_STATUS, "结清"))
            LOAN_REPORT(c, SETTLED_ELSEWHERE, .record = e);
        if (loan_entry_text_is(e, LOAN_STATUS, "核销")) LOAN_REPORT(c, WRITTEN_OFF, .record = e);
        if (loan_entry_text_is(e, LOAN_STATUS, "破产受理")) apply_bankruptcy_record(c, e);
        if (loan_entry_text_is(e, LOAN_STATUS, "死亡") ||
            loan_entry_text_is(e, LOAN_STATUS, "注销"))
            LOAN_REPORT(c, PARTY_GONE, .record = e, .message_args = {name_of_party(c, e)});
    }
    for (size_t i = 0; i < c->notes_n; i++) apply_write_off_and_assignment(c, &c->notes[i]);
}
