#include "api/litigation/property_json.h"

#include "host/json_object_builder.h"

static json_t *freeze_json(const struct property *p, struct date day, bool is_needless)
{
    static const char *const states[] = {
        [FREEZE_STANDS] = "stands", [FREEZE_LAPSED] = "lapsed", [FREEZE_RELEASED] = "released"};
    const enum freeze_state state = property_freeze_state(p, day);
    return JSON_OBJECT_OF(
        PUT("state", state == FREEZE_STANDS && is_needless ? "needless" : states[state]),
        PUT("word", p->freeze.word),
        PUT_IF(date_is_known(p->freeze.until), "until", p->freeze.until),
        PUT_IF(p->freeze.end == FREEZE_END_LONGEST, "is_longest", json_true()));
}

static json_t *auction_json(const struct property *p)
{
    return JSON_OBJECT_OF(PUT("step", property_auction_label(p)),
                          PUT_IF(date_is_known(p->auction_on), "on", p->auction_on));
}

json_t *property_json(const struct property *p, struct date day, bool is_needless)
{
    return JSON_OBJECT_OF(
        PUT("name", p->name), PUT_IF(p->owners[0] != 0, "owners", p->owners),
        PUT_IF(p->security != PROPERTY_UNSECURED, "security", property_security_label(p)),
        PUT_IF(p->is_lead, "is_lead", json_true()),
        PUT_IF(p->freeze.end != FREEZE_ABSENT, "freeze", freeze_json(p, day, is_needless)),
        PUT_IF(p->auction != AUCTION_ABSENT, "auction", auction_json(p)),
        PUT_IF(p->value_fen > 0, "value", money_of_fen(p->value_fen)),
        PUT_IF(p->cash_fen > 0, "cash", money_of_fen(p->cash_fen)),
        PUT_IF(p->in_kind_fen > 0, "in_kind", money_of_fen(p->in_kind_fen)));
}
