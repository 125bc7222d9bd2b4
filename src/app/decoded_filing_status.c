#include "app/decoded_filing_status.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/loan/loan_record_fields.h"

void court_status_fini(struct court_status *s)
{
    court_progress_fini(&s->progress);
    json_decref(s->stored);
    *s = (struct court_status){0};
}

/* Reads a JSON member that holds a date or a timestamp. A timestamp is converted to its date in
 * Beijing. An invalid value gives the year 0. */
static struct date decode_date_member(const json_t *object, const char *member)
{
    struct date day;
    return loan_parse_beijing_date(json_member_bytes(object, member), &day) == GZ_OK
               ? day
               : (struct date){0};
}

static struct charged_fee decode_charged_fee(json_t *fee)
{
    return (struct charged_fee){.is_charged = fee != NULL,
                                .is_unpaid = json_member_is(fee, "paid", "0.00"),
                                .amount = json_member_money(fee, "amount"),
                                .paid = json_member_money(fee, "paid"),
                                .due_by = decode_date_member(fee, "due_by"),
                                .payment_code = json_member_str(fee, "payment_code"),
                                .stored = fee};
}

static struct court_supplement_request decode_supplement_request(const json_t *request_json)
{
    return (struct court_supplement_request){.is_asked = request_json != NULL,

                                             .due_by = decode_date_member(request_json, "due_by"),
                                             .reasons = json_object_get(request_json, "reasons")};
}

const struct docket_entry *court_status_newest_part(const struct court_status *s)
{
    return case_decisions_read(&s->progress.docket).orders.operative_part_entry;
}

enum gz_err court_status_decode(json_t *stored, const json_t *roster, struct court_status *out)
{
    const json_t       *site = json_object_get(stored, "site");
    struct court_status s = {.state_name = json_member_str(stored, "state"),
                             .website_flags = {site != NULL, json_member_bool(site, "unseen")},
                             .asks_to_confirm_orders = json_member_bool(stored, "takes_operative"),
                             .court = json_member_str(stored, "court"),
                             .case_number = json_member_str(stored, "case_number"),
                             .receipt = json_member_str(stored, "receipt"),
                             .received_on = decode_date_member(stored, "received_at"),
                             .accept_by = decode_date_member(stored, "accept_by"),
                             .fee = decode_charged_fee(json_object_get(stored, "fee")),
                             .supplement =
                                 decode_supplement_request(json_object_get(stored, "supplement"))};
    if (time_decode(json_member_bytes(stored, "received_at"), &s.received_at) != GZ_OK)
        s.received_at = (struct time){0};
    TRY(court_progress_decode(stored, roster, &s.progress));
    const json_t *differs = json_object_get(stored, "operative_differs");
    s.differing_part = json_member_str(differs, "sm3");
    if (differs != NULL && s.progress.state <= COURT_CONCLUDED &&
        strcmp(s.differing_part, docket_entry_file_hash(court_status_newest_part(&s))) == 0)
        s.part_differs_since = decode_date_member(differs, "on");
    s.stored = json_incref(stored);
    *out = s;
    return GZ_OK;
}

enum gz_err court_status_parse(struct bytes text, const json_t *roster, struct court_status *out)
{
    DEFER(json_unref) json_t *stored = json_parse(text);
    return court_status_decode(stored, roster, out);
}

struct money court_fee_unpaid_amount(const struct charged_fee *fee)
{
    struct money open;
    return money_subtract(fee->amount, fee->paid, &open) == GZ_OK ? open : money_of_fen(0);
}

struct money court_status_unpaid_fee(const struct court_status *s)
{
    return court_status_is_dismissed(s) ? money_of_fen(0) : court_fee_unpaid_amount(&s->fee);
}

bool court_status_is_dismissed(const struct court_status *s)
{
    return docket_find_last_entry(&s->progress.docket, DOCKET_BIT(DISMISSED), 0) != NULL;
}

bool court_status_is_rejected_or_withdrawn(const struct court_status *s)
{
    return s->progress.state != 0 && !court_filing_state_bars_new_suit(s->progress.state);
}

const char *court_status_clerk_remark(const struct court_status *s)
{
    const struct docket_entry *asked =
        docket_find_last_entry(&s->progress.docket, DOCKET_BIT(SUPPLEMENT_DUE), 0);
    return s->supplement.is_asked && asked != NULL ? asked->text : "";
}

bool court_status_asks_only_for_missing_seal(const struct court_status *s)
{
    return json_array_size(s->supplement.reasons) == 1 &&
           json_member_is(json_array_get(s->supplement.reasons, 0), "code", "signature_missing");
}
