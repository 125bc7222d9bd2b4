#include "app/requested_settlement_json.h"

#include "app/operative_part_json.h"
#include "host/json_object_builder.h"
#include "litigation/loan_event.h"

json_t *requested_settlement_plan_encode(const struct requested_settlement_plan *p)
{
    const struct operative_part *t = &p->terms;
    return JSON_OBJECT_OF(PUT("agreed_on", p->agreed_on),
                          PUT("counted_until", date_of_days(t->counted_until)),
                          PUT("agreement", p->agreement_exhibit_no),
                          PUT_IF(p->names_principal, "principal", money_of_fen(t->sums.principal)),
                          PUT("instalments", dated_amounts_encode(t->instalments)),
                          PUT("on_default", on_default_codes[t->on_default]),
                          PUT("liable", liable_parties_encode(t->liable)),
                          PUT_IF(t->other[0] != 0, "other", t->other));
}

struct requested_settlement_plan requested_settlement_plan_decode(const json_t       *stored,
                                                                  struct memory_pool *pool)
{
    struct requested_settlement_plan p = {
        operative_part_make_empty(DECIDED_BY_SETTLEMENT),
        .names_principal = json_object_get(stored, "principal") != NULL,
        .agreed_on = json_member_date(stored, "agreed_on"),
        .agreement_exhibit_no = json_member_int(stored, "agreement")};
    struct operative_part *t = &p.terms;
    t->sums.principal = money_fen(json_member_money(stored, "principal"));
    t->counted_until = days_since_1970_or_zero(json_member_date(stored, "counted_until"));
    t->on_default = index_in_string_list(on_default_codes, json_member_str(stored, "on_default"));
    t->other = json_member_str(stored, "other");
    (void)dated_amounts_decode(json_object_get(stored, "instalments"), pool, &t->instalments);
    JSON_EACH(row, json_object_get(stored, "liable")) {
        struct liable_party one = liable_party_decode(row);
        one.party_number = (int)json_member_int(row, "party");
        POOL_APPEND(pool, t->liable, &one);
    }
    return p;
}
