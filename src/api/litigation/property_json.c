#include "api/litigation/property_json.h"

#include "host/json_object_builder.h"

static json_t *freeze_json(const struct property_freeze *f, struct date day, bool is_needless)
{
    static const char *const states[] = {
        [FREEZE_STANDS] = "stands", [FREEZE_LAPSED] = "lapsed", [FREEZE_RELEASED] = "released"};
    const enum freeze_state state = property_freeze_state(f, day);
    const bool              stands = state == FREEZE_STANDS;
    return JSON_OBJECT_OF(
        PUT("id", f->id), PUT("state", stands && is_needless ? "needless" : states[state]),
        PUT("word", property_freeze_word(f->kind, f->name)),
        PUT_IF(date_is_known(f->until), "until", f->until),
        PUT_IF(f->end == FREEZE_END_LONGEST, "is_longest", json_true()),
        PUT_IF(stands && f->is_waiting, "is_waiting", json_true()),
        PUT_IF(stands && date_is_before(f->careful, f->until), "lawful_until", f->careful));
}

static json_t *auction_json(const struct property *p)
{
    return JSON_OBJECT_OF(PUT("step", property_auction_label(p)),
                          PUT_IF(date_is_known(p->auction_on), "on", p->auction_on));
}

json_t *property_json(const struct shown_property *shown, struct date day)
{
    const struct property *p = &shown->thing;
    json_t                *freezes = shown->freezes.n == 0 ? NULL : json_array();
    POOL_EACH(f, shown->freezes)
        json_array_append_new(freezes, freeze_json(f, day, shown->is_needless));
    return JSON_OBJECT_OF(
        PUT("id", p->id), PUT("name", p->name), PUT_IF(p->owners[0] != 0, "owners", p->owners),
        PUT_IF(p->security != PROPERTY_UNSECURED, "security", property_security_label(p)),
        PUT_IF(p->is_lead, "is_lead", json_true()),
        PUT_IF(property_is_gone(p), "is_gone", json_true()),
        PUT_IF_ANY("freeze", json_incref(json_array_get(freezes, 0))),
        PUT_IF_ANY("freezes", freezes),
        PUT_IF(p->auction != AUCTION_ABSENT, "auction", auction_json(p)),
        PUT_IF(p->value_fen > 0, "value", money_of_fen(p->value_fen)),
        PUT_IF(p->price_fen > 0, "price", money_of_fen(p->price_fen)),
        PUT_IF(p->cash_fen > 0, "cash", money_of_fen(p->cash_fen)),
        PUT_IF(p->in_kind_fen > 0, "in_kind", money_of_fen(p->in_kind_fen)));
}
