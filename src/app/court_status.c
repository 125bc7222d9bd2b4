#include "app/court_status.h"

#include "host/json_ref.h"
#include "host/json_value.h"

void court_status_fini(struct court_status *s)
{
    case_course_fini(&s->course);
    json_decref(s->stored);
    *s = (struct court_status){0};
}

static struct court_fee decode_fee(const json_t *fee)
{
    return (struct court_fee){.is_charged = fee != NULL,
                              .amount = json_member_money(fee, "amount"),
                              .paid = json_member_money(fee, "paid"),
                              .due_by = json_member_date(fee, "due_by"),
                              .payment_code = json_member_str(fee, "payment_code")};
}

static struct court_supplement decode_supplement(const json_t *asked)
{
    return (struct court_supplement){.is_asked = asked != NULL,
                                     .takes_replies = json_member_flag(asked, "takes_replies"),
                                     .due_by = json_member_date(asked, "due_by"),
                                     .reasons = json_object_get(asked, "reasons")};
}

enum gz_err court_status_decode(json_t *stored, const json_t *roll, struct court_status *out)
{
    struct court_status s = {.court = json_member_str(stored, "court"),
                             .case_number = json_member_str(stored, "case_number"),
                             .receipt = json_member_str(stored, "receipt"),
                             .accept_by = json_member_date(stored, "accept_by"),
                             .fee = decode_fee(json_object_get(stored, "fee")),
                             .supplement =
                                 decode_supplement(json_object_get(stored, "supplement"))};
    if (time_decode(json_member_bytes(stored, "received_at"), &s.received_at) != GZ_OK)
        s.received_at = (struct time){0};
    TRY(case_course_decode(stored, roll, &s.course));
    s.stored = json_incref(stored);
    *out = s;
    return GZ_OK;
}

enum gz_err court_status_parse(struct bytes text, const json_t *roll, struct court_status *out)
{
    DEFER(json_unref)
    json_t *stored = text.n == 0 ? NULL : json_loadb((const char *)text.p, text.n, 0, NULL);
    return court_status_decode(stored, roll, out);
}

struct money court_fee_open(const struct court_fee *fee)
{
    struct money open;
    return money_subtract(fee->amount, fee->paid, &open) == GZ_OK ? open : money_of_fen(0);
}
