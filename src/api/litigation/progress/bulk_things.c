#include "api/litigation/progress/bulk_things.h"

#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/state/case_property.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/property/property_state.h"

/* Returns the suit of the first loan that shares this suit's property. */
static const char *key_of_case(const struct loan_history *h, const char *suit)
{
    const struct shared_case *c = shared_case_of_suit(h, suit);
    const struct case_loan   *own = c == NULL ? NULL : shared_case_find_loan(c, suit);
    if (own == NULL) return suit;
    POOL_EACH(loan, c->loans)
        if (shared_case_has_common_party(loan, own)) return loan->reference;
    return suit;
}

static json_t *picks_of_thing(const struct property_list *list, struct property_picks picks,
                              const struct property *p)
{
    json_t *own = json_array();
    POOL_EACH(one, picks)
        if (one->thing == p ||
            (one->freeze != NULL && property_by_row(list, one->freeze->row) == p))
            json_array_append_new(own,
                                  JSON_OBJECT_OF(PUT("pick", one->id), PUT("label", one->label)));
    return own;
}

static json_t *things_json(const struct loan_deadlines *loan, struct property_picks picks)
{
    const struct property_list *list = case_property_list(loan->history);
    json_t                     *all = json_array();
    POOL_EACH(p, list->rows)
        json_array_append_new(
            all, JSON_OBJECT_OF(PUT("id", p->id), PUT("name", p->name),
                                PUT("picks", picks_of_thing(list, picks, p)),
                                PUT_IF(p->owners[0] != 0, "owners", p->owners),
                                PUT_IF(property_main_freeze(list, p, loan->today) != NULL,
                                       "was_frozen", json_true()),
                                PUT_IF(property_is_gone(p), "gone_on",
                                       json_string(iso_date_text_of(p->auction_on).text))));
    return all;
}

static json_t *terms_json(const struct property_list *list)
{
    json_t *all = json_array();
    POOL_EACH(e, list->entries)
        if (e->act == PROPERTY_FREEZE)
            json_array_append_new(
                all, JSON_OBJECT_OF(PUT("freeze", e->freeze), PUT("name", e->name),
                                    PUT_IF(e->owner[0] != 0, "owner", e->owner),
                                    PUT_IF(e->is_waiting, "is_waiting", json_true()),
                                    PUT_IF(date_is_known(e->on), "on", e->on),
                                    PUT_IF(date_is_known(e->until), "until", e->until)));
    return all;
}

enum gz_err bulk_things_add(const struct loan_deadlines *loan, const char *suit,
                            enum loan_event_kind step, json_t *row)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct property_picks         picks = property_picks_list(
        loan->history, PICK_THINGS | (step == EVENT_PRESERVED ? PICK_FREEZES : 0), loan->today,
        &pool);
    TRY(json_put(row, "case_key", json_string(key_of_case(loan->history, suit))));
    TRY(json_put(row, "things", things_json(loan, picks)));
    if (step == EVENT_PRESERVED)
        TRY(json_put(row, "terms", terms_json(case_property_list(loan->history))));
    return pool_check_for_failed_allocation(&pool);
}
