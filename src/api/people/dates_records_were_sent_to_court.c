#include "api/people/dates_records_were_sent_to_court.h"

#include "app/litigation/filing/suit_served_on_defendant.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/people/loan_access_audit_trail.h"

struct dates_sent_to_court_list_builder {
    const struct suit_served_on_defendant *suit;
    json_t                                *list;
};

/* Adds one delivery of the loan's records to a court to the customer's list. A delivery for a suit
 * that is not yet served on the customer is left out. Identical deliveries on one day are listed
 * once. */
static enum gz_err add_date_records_were_sent_to_court(void                                   *ctx,
                                                       const struct audited_delivery_to_court *d)
{
    const struct dates_sent_to_court_list_builder *x = ctx;
    if (!bytes_eq(d->suit_reference, bytes_str(x->suit->reference)) &&
        time_cmp(d->at, x->suit->on_file.status.received_at) > 0)
        return GZ_OK;
    DEFER(json_unref) json_t *row =
        JSON_OBJECT_OF(PUT("on", date_in_beijing(d->at)), PUT("text", d->description));
    if (json_equal(row, json_array_get(x->list, json_array_size(x->list) - 1))) return GZ_OK;
    return json_array_append(x->list, row) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err customer_app_add_dates_sent_to_court(const struct privacy_request_context *x,
                                                 const struct data_subject *s, json_t *answer)
{
    DEFER(suit_served_on_defendant_fini) struct suit_served_on_defendant suit = {0};
    struct person_viewing_suit who = suit_viewer_from_loan_party(s->loan, &s->party);
    TRY(json_put(answer, "deliveries", json_array()));
    who.today = date_in_beijing(x->now);
    const enum gz_err e =
        find_suit_served_on_defendant(x->bank, x->db, s->loan->matter_id, &who, &suit);
    if (e != GZ_OK) return e == GZ_MISSING || e == GZ_CORRUPT ? GZ_OK : e;
    return audit_visit_court_deliveries_of_loan(
        x->db, bytes_str(s->loan->matter), add_date_records_were_sent_to_court,
        &(struct dates_sent_to_court_list_builder){&suit, json_object_get(answer, "deliveries")});
}
