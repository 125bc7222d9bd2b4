#include "api/litigation/progress/case_property_view.h"

#include <string.h>

#include "api/litigation/property_json.h"
#include "api/ui_action_button.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/deadline/property_entry.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/suit_progress.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct row_actions {
    const struct deadline_action_context *offer;
    const struct loan_history            *history;
    const struct property                *row;
    const char                           *suit; /* "" unless a court has it */
    json_t                               *list;
};

/* Offers the form of 登记进展 with the thing filled in. Takes ownership of `known`. */
static void offer_event(const struct row_actions *a, const char *event, json_t *known,
                        const char *name)
{
    DEFER(json_unref) json_t *values = known;
    DEFER(json_unref) json_t *buttons = buttons_to_enter_named_events_json(a->offer, event, values);
    JSON_EACH(button, buttons) {
        json_object_set_new(button, "name", json_string(name));
        json_object_del(button, "says");
        json_array_append(a->list, button);
    }
}

static void offer_freeze(const struct row_actions *a)
{
    const struct property_freeze *f = &a->row->freeze;
    const bool  stands = property_freeze_state(a->row, a->offer->loan->today) == FREEZE_STANDS;
    const char *key = f->end == FREEZE_ABSENT ? a->row->key : f->key;
    if (!property_is_gone(a->row))
        offer_event(a, "preserved",
                    JSON_OBJECT_OF(PUT("thing", key), PUT_IF(a->suit[0] != 0, "suit", a->suit)),
                    stands ? "登记续行" : "登记查封、冻结");
    if (stands) offer_event(a, "released", JSON_OBJECT_OF(PUT("thing", key)), "登记解除");
}

static void offer_measures(const struct row_actions *a)
{
    static const struct {
        const char *measure, *name;
    } steps[] = {{"扣划", "登记扣划"},
                 {"评估", "登记评估"},
                 {"拍卖", "登记挂拍"},
                 {"变卖", "登记变卖"},
                 {"以物抵债", "登记以物抵债"}};
    if (a->suit[0] == 0 || property_is_gone(a->row) ||
        suit_last_event_of_kinds(a->history, a->suit, ON(ENFORCEMENT)) == NULL)
        return;
    for (size_t i = 0; i < COUNT_OF(steps); i++)
        offer_event(a, "measure",
                    JSON_OBJECT_OF(PUT("suit", a->suit), PUT("thing", a->row->key),
                                   PUT("measure", steps[i].measure)),
                    steps[i].name);
}

static void offer_entry(const struct row_actions *a, const struct manual_entry_form *form,
                        struct ui_action_button button)
{
    button.key = form->event;
    button.event = "property";
    button.extra_body_fields = JSON_OBJECT_OF(PUT("event", form->event), PUT("thing", a->row->key));
    json_array_append_new(a->list, ui_action_button_json(&button));
}

static void offer_outcome(const struct row_actions *a)
{
    const struct property *row = a->row;
    if (!property_entry_awaits_outcome(a->history, row, a->offer->loan->today)) return;
    const bool                 is_dated = row->auction == AUCTION_LISTED;
    const struct iso_date_text day =
        iso_date_text_of(is_dated ? row->auction_on : (struct date){0});
    offer_entry(
        a, &property_forms[PROPERTY_FORM_OUTCOME],
        (struct ui_action_button){
            .name = "登记拍卖结果",

            .fields = FORM_FIELDS(
                {"outcome", "结果", TYPED_CHOICE,
                 .choices = FORM_CHOICES({AUCTION_SOLD_WORD, NULL}, {"流拍", NULL})},
                {"on", "结束日", TYPED_DAY, .initial_value = day.text[0] == 0 ? NULL : day.text})});
}

static void offer_value(const struct row_actions *a)
{
    offer_entry(a, &property_forms[PROPERTY_FORM_VALUE],
                (struct ui_action_button){
                    .name = "登记价值",
                    .fields = FORM_FIELDS({"value", "价值（元）", .type = TYPED_MONEY},
                                          {"reason", "说明", .is_optional = true,
                                           .hint = "如评估报告、网络询价、本行估值。"})});
}

static void offer_joining(const struct row_actions *a)
{
    const struct properties   rows = case_property_rows(a->history);
    DEFER(json_unref) json_t *others = json_array();
    POOL_EACH(other, rows)
        if (other != a->row) json_array_append_new(others, property_entry_label(a->history, other));
    if (json_array_size(others) == 0) return;
    offer_entry(
        a, &property_forms[PROPERTY_FORM_SAME],
        (struct ui_action_button){
            .name = "合并同一财产",
            .says = "两项显示为一项，申请书只列一次。此后可以取消。",
            .fields = FORM_FIELDS({"same_as", "同一财产", TYPED_CHOICE, .options = others})});
}

static bool is_joined_by_staff(const struct property *row, const struct property_link *link)
{
    return link->record[0] != 0 && link->other_name[0] != 0 &&
           identifier_list_contains(row->keys, bytes_str(link->key));
}

static void offer_parting(const struct row_actions *a)
{
    POOL_EACH(link, a->history->property->links) {
        if (!is_joined_by_staff(a->row, link)) continue;
        DEFER(json_unref) json_t     *name = json_sprintf("取消合并：%s", link->other_name);
        const struct ui_action_button undo = {
            "take_back", .extra_body_fields = JSON_OBJECT_OF(PUT("record", link->record)),
            .name = json_string_value(name), .success_text = "已取消合并。",
            .fields = FORM_FIELDS({"reason", "理由", .type = TYPED_TEXT})};
        json_array_append_new(a->list, ui_action_button_json(&undo));
    }
}

static json_t *list_actions(const struct deadline_action_context *o, const char *suit,
                            const struct property *row)
{
    const struct loan_history *h = o->loan->history;
    const bool is_filed = suit[0] != 0 && suit_last_event_of_kinds(h, suit, ON(FILED)) != NULL;
    const struct row_actions a = {o, h, row, is_filed ? suit : "", json_array()};
    if (!account_role_allows(o->who, ACT_SUIT_ENTER)) return a.list;
    offer_outcome(&a);
    offer_freeze(&a);
    offer_measures(&a);
    offer_value(&a);
    offer_joining(&a);
    offer_parting(&a);
    return a.list;
}

static json_t *list_other_names(const struct loan_history *h, const struct property *row)
{
    json_t *names = json_array();
    POOL_EACH(link, h->property->links)
        if (is_joined_by_staff(row, link) && strcmp(link->other_name, row->name) != 0)
            json_array_append_new(names, json_string(link->other_name));
    return names;
}

json_t *case_property_view_json(const struct deadline_action_context *o, const char *suit)
{
    const struct properties   rows = case_property_rows(o->loan->history);
    DEFER(json_unref) json_t *list = json_array();
    POOL_EACH(row, rows) {
        const bool is_needless = needless_freezes_include_asset(&o->loan->rows, row->freeze.key);
        json_t    *shown =
            JSON_OBJECT_OF(PUT("thing", property_json(row, o->loan->today, is_needless)),
                           PUT("also", list_other_names(o->loan->history, row)),
                           PUT("acts", list_actions(o, suit, row)));
        if (json_append(list, shown) != GZ_OK) return NULL;
    }
    return json_incref(list);
}
