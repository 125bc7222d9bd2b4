#include "app/litigation/history/gather/history_gather.h"

#include "app/litigation/history/gather/docket_date_conflicts.h"
#include "app/litigation/history/gather/docket_to_history_events.h"
#include "app/litigation/history/gather/liable_parties_and_collateral.h"
#include "app/litigation/history/gather/manual_loan_events.h"
#include "app/litigation/history/gather/named_in_orders.h"
#include "app/litigation/history/gather/property_entries.h"
#include "app/litigation/history/gather/record_events.h"
#include "app/litigation/history/gather/suit_details.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/suit/ledger_borrower.h"

/* Returns the field's value from the contract's record, or else from the first record that has
 * it. */
static struct bytes find_field_in_loan_records(const struct loan_facts *f, const char *field)
{
    struct bytes text = loan_field_value(f, loan_contract_or_ledger(f), field);
    for (size_t i = 0; text.n == 0 && i < f->rows.records_n; i++)
        text = loan_field_value(f, &f->rows.records[i], field);
    return text;
}

static struct bytes borrower_of(const struct loan_sources *s)
{
    const struct loan_facts *f = s->facts;
    return ledger_borrower_names_loan(f)
               ? ledger_borrower_name(f, loan_contract_or_ledger(f), &s->obligations)
               : find_field_in_loan_records(f, "borrower.name");
}

enum gz_err history_gather(const struct loan_sources *s, struct loan_history *h,
                           struct reported_appeals *appeals)
{
    const struct loan_facts *f = s->facts;
    h->id = pool_copy_string(&h->pool, bytes_str(f->matter));
    h->contract_no = pool_copy_string(&h->pool, find_field_in_loan_records(f, "contract_no"));
    h->borrower = pool_copy_string(&h->pool, borrower_of(s));
    h->day = s->input->day;
    h->open_day = s->open_day;

    /* The bank's records give the notes, the parties and the assets. */
    TRY(add_notes_and_arrears_to_history(s->input, s->calculation, h));
    note_in_history_copy_balances(f, s->calculation, h);
    TRY(add_events_derived_from_records(s, h));

    /* A court may name further parties, such as an heir. Staff's entries refer to all of them. */
    TRY(docket_events_add_to_history(s, h, appeals));
    loan_history_label_parties(h);
    TRY(manual_entries_add_to_history(s, h));
    TRY(suit_details_decode_entries(s->facts, h));
    TRY(named_in_orders_follow(s, h));
    entered_suit_correct_defendants(&s->obligations, h);
    return GZ_OK;
}

enum gz_err history_reconcile(const struct loan_sources *s, struct reported_appeals appeals,
                              struct loan_history *h)
{
    /* An entry that rests on a struck or appealed decision is void, and so disputes no date. */
    void_entries_spare_marked_suits(&appeals, h);
    void_entries_mark_events(s->facts, &appeals, h);
    TRY(drop_staff_events_contradicted_by_appeals(appeals, h));
    TRY(date_conflicts_resolve(h));
    settlement_derive_effective_dates(h);

    /* The events are final now, and the rest follows from them. */
    set_costs_of_suits_filed_on_paper(s, h);
    due_by_complaint_follow_suits(h);
    mark_closed_suits_with_unknown_outcome(h);
    loan_history_mark_demands_not_proved_served(h);
    suit_details_find_judged(s->facts, h);
    void_entries_mark_parts(&appeals, h);
    TRY(other_borrower_add_to_history(s->facts, h));
    suit_totals_add_claims(s->facts, h);
    property_entries_finish(h); /* the case's things, and the events of their freezes */
    return GZ_OK;
}
