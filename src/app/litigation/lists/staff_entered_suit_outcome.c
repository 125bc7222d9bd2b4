#include "app/litigation/lists/staff_entered_suit_outcome.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/suit_transfer.h"
#include "host/json_type_conversions.h"
#include "store/litigation/newest_loan_record.h"

static void add_fee_payment_to_json(const struct unconfirmed_fee_payment *payment, json_t *to)
{
    if (payment->covered > 0)
        json_object_set_new(to, "fee_covered", json_of_money(money_of_fen(payment->covered)));
    if (payment->on.year != 0)
        json_object_set_new(to, "fee_sent", json_string(unconfirmed_fee_describe(payment).text));
}

static enum gz_err add_staff_entered_outcome_to_json(const struct litigation_context *l,
                                                     struct last_loaded_suit *last, json_t *to)
{
    const struct suit                               *s = &last->row;
    DEFER(manual_entries_fini) struct manual_entries entries = {0};
    const loan_event_set                             judged = ON(DECIDED) | ON(EFFECTIVE);
    const loan_event_set outcomes = judged | ON_SUIT_ENDS | ON(APPEAL_DECIDED);
    TRY(last_loaded_suit_read_records(l, last));
    TRY(manual_entries_read(l->db, &last->facts, &entries));
    loan_event_set entered = 0;
    POOL_EACH(e, entries) {
        if (e->state != ENTERED_IN_FORCE || strcmp(e->suit, s->reference) != 0) continue;
        entered |= ON_KIND(e->kind);
        if (e->kind != EVENT_APPEAL_DECIDED)
            json_member_set(to, "entered_case_number", bytes_str(e->case_no));
    }
    const struct manual_entry *transfer = suit_transfer_find(&entries, s->reference);
    if (transfer != NULL)
        json_member_set(to, "court", bytes_str(suit_transfer_court(transfer->field_values)));
    if ((entered & (outcomes | ON(FEE_PAID))) == 0) return GZ_OK;
    TRY(last_loaded_suit_build_history(l, last));
    const struct loan_history *history = last->history;
    add_fee_payment_to_json(&loan_history_suit_by_reference(history, s->reference)->fee_sent, to);
    if ((entered & outcomes) == 0) return GZ_OK;
    const struct loan_event *end = suit_event_ending_without_judgment(history, s->reference);
    if (end == NULL && (entered & judged) != 0)
        end = suit_last_event_of_kinds(history, s->reference, judged);
    if (end != NULL) json_member_set(to, "entered_end", bytes_str(event_shapes[end->kind].name));
    return GZ_OK;
}

/* This runs after every update from a court, so it first checks cheaply whether staff have entered
 * anything. A damaged loan is ignored here, because the to-do page reports it. */
enum gz_err copy_staff_entered_suit_outcome(const struct litigation_context *l,
                                            struct last_loaded_suit *s, json_t *row_json)
{
    bool has_entries;
    TRY(loan_has_record_of_kind(l->db, s->row.matter_id, BYTES_LIT(ENTERED_KIND), &has_entries));
    const enum gz_err e = has_entries ? add_staff_entered_outcome_to_json(l, s, row_json) : GZ_OK;
    return e == GZ_CORRUPT ? GZ_OK : e;
}
