#include "api/litigation/progress/case_property_view.h"

#include <string.h>

#include "api/litigation/progress/property_form_view.h"
#include "api/litigation/property_json.h"
#include "api/ui_action_button.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/loan/loan_memo_masking.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct row_actions {
    const struct deadline_action_context *offer;
    const struct property_list           *things;
    const struct property                *row;
    const char                           *suit; /* "" unless a court has it */
    struct memory_pool                   *pool;
    json_t                               *list;
};

/* Takes over `action`. `about` tells it from the row's others of its name, or is "". */
static void offer_action(const struct row_actions *a, json_t *action, const char *name,
                         const char *about)
{
    if (name == NULL) name = json_member_str(action, "name");
    json_object_set_new(action, "name",
                        json_sprintf("%s%s%s", name, about[0] == 0 ? "" : "：", about));
    json_object_set_new(action, "key", json_sprintf("property_%zu", json_array_size(a->list)));
    json_array_append_new(a->list, action);
}

/* Returns the form of 登记进展 about the item `pick`. `measure` is the kind of a new one, or NULL.
 */
static json_t *event_action(const struct row_actions *a, const char *event, const char *pick,
                            const char *measure)
{
    DEFER(json_unref) json_t *known =
        JSON_OBJECT_OF(PUT("pick", pick), PUT_IF(a->suit[0] != 0, "suit", a->suit),
                       PUT_IF_ANY("measure", measure));
    DEFER(json_unref) json_t *buttons = buttons_to_enter_named_events_json(a->offer, event, known);
    json_object_del(json_array_get(buttons, 0), "says");
    return json_incref(json_array_get(buttons, 0));
}

static json_t *entry_action(const struct manual_entry_form *form, json_t *with,
                            struct ui_action_button button)
{
    json_object_set_new(with, "event", json_string(form->event));
    button.key = form->event;
    button.name = form->title;
    button.event = "property";
    button.extra_body_fields = with;
    return ui_action_button_json(&button);
}

/* --- freezes ---------------------------------------------------------------------------------- */

static void offer_on_freeze(const struct row_actions *a, const struct property_freeze *f,
                            const char *about)
{
    if (f->is_waiting) offer_action(a, property_form_promotion_action(f->id, NULL), NULL, about);
    offer_action(a, event_action(a, "preserved", f->id, NULL),
                 f->is_waiting ? "仍在轮候" : "登记续行", about);
    offer_action(a, event_action(a, "released", f->id, NULL), "登记解除", about);
}

static void offer_freezes(const struct row_actions *a)
{
    size_t n = 0;
    PROPERTY_EACH(f, a->things, freezes, a->row) n += f->end != FREEZE_END_RELEASED;
    PROPERTY_EACH(f, a->things, freezes, a->row)
        if (f->end != FREEZE_END_RELEASED)
            offer_on_freeze(a, f, n > 1 ? property_pick_describe_term(f, a->pool) : "");
    if (!property_is_gone(a->row))
        offer_action(a, event_action(a, "preserved", a->row->id, NULL),
                     n == 0 ? "登记查封、冻结" : "登记另一次查封、冻结", "");
}

/* --- measures and sales ----------------------------------------------------------------------- */

static bool awaits_ruling(const struct row_actions *a, const struct property_measure *m)
{
    if (date_is_known(m->ruled_on) || date_is_known(m->lifted_on)) return false;
    if (m->kind == MEASURE_IN_KIND) return m->is_stored;
    return m->result == MEASURE_IS_SOLD ||
           (a->row == NULL && property_measure_is_open_listing(m) && m->is_paid);
}

static const char *name_of_lifting(const struct property_measure *m)
{
    if (date_is_known(m->lifted_on)) return NULL;
    if (m->kind == MEASURE_IN_KIND) return "解除以物抵债";
    if (m->result == MEASURE_IS_SOLD && !date_is_known(m->ruled_on)) return "解除成交";
    if (property_measure_is_open_listing(m))
        return m->kind == MEASURE_SALE ? "撤回变卖" : "撤回拍卖";
    return property_measure_task(m).wants == TASK_MONEY ? "登记不再有款项" : NULL;
}

static const char *day_if_ambiguous(const struct row_actions *a, const struct property_measure *m)
{
    POOL_EACH(other, a->things->measures)
        if (other != m && other->row == m->row && name_of_lifting(other) != NULL &&
            name_of_lifting(m) != NULL && strcmp(name_of_lifting(other), name_of_lifting(m)) == 0)
            return pool_copy_string(a->pool, bytes_str(iso_date_text_of(m->on).text));
    return "";
}

static void offer_lifting(const struct row_actions *a, const struct property_measure *m)
{
    if (a->suit[0] != 0 && name_of_lifting(m) != NULL)
        offer_action(a, event_action(a, "measure_lifted", m->id, NULL), name_of_lifting(m),
                     day_if_ambiguous(a, m));
}

static void offer_result(const struct row_actions *a)
{
    offer_action(a, property_form_result_action(a->offer, a->row->id, NULL), NULL, "");
}

static void offer_ruling(const struct row_actions *a, const struct property_measure *m)
{
    offer_action(a, property_form_ruling_action(a->offer, m->id, NULL), NULL,
                 day_if_ambiguous(a, m));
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
    const bool is_enforced =
        suit_last_event_of_kinds(a->offer->loan->history, a->suit, ON(ENFORCEMENT)) != NULL;
    for (size_t i = !is_enforced; a->suit[0] != 0 && i < COUNT_OF(steps); i++)
        offer_action(a, event_action(a, "measure", a->row->id, steps[i].measure), steps[i].name,
                     "");
}

/* What the thing's state calls for comes first. */
static void offer_life(const struct row_actions *a)
{
    const bool is_gone = property_is_gone(a->row);
    bool       is_listed = false, is_sold = false;
    PROPERTY_EACH(m, a->things, measures, a->row) {
        is_listed |= property_measure_is_open_listing(m);
        is_sold |= awaits_ruling(a, m);
        if (awaits_ruling(a, m)) offer_ruling(a, m);
    }
    if (is_listed && !is_gone) offer_result(a);
    json_object_set_new(json_array_get(a->list, 0), "main", json_true());
    offer_freezes(a);
    if (!is_gone) offer_measures(a);
    if (!is_gone && !is_listed) offer_result(a);
    if (!is_gone && !is_sold)
        offer_action(a, property_form_ruling_action(a->offer, a->row->id, NULL), NULL, "");
    PROPERTY_EACH(m, a->things, measures, a->row) {
        if (m->result == MEASURE_IS_SOLD && !m->has_bid && !m->is_stored)
            offer_action(a, property_form_result_action(a->offer, m->id, NULL),
                         "补登成交日和成交价", "");
        offer_lifting(a, m);
    }
}

/* --- values and joinings ---------------------------------------------------------------------- */

static void offer_value(const struct row_actions *a)
{
    offer_action(
        a,
        entry_action(&property_forms[PROPERTY_FORM_VALUE], JSON_OBJECT_OF(PUT("pick", a->row->id)),
                     (struct ui_action_button){
                         .fields = FORM_FIELDS({"value", "价值（元）", .type = TYPED_MONEY},
                                               {"reason", "说明", .is_optional = true,
                                                .hint = "如网络询价、本行估值。"})}),
        "登记价值", "");
}

static void offer_joining(const struct row_actions *a, struct property_picks things)
{
    DEFER(json_unref) json_t *others = json_array();
    POOL_EACH(other, things)
        if (other->thing != a->row) json_array_append_new(others, json_string(other->label));
    if (json_array_size(others) > 0)
        offer_action(a,
                     entry_action(&property_forms[PROPERTY_FORM_SAME],
                                  JSON_OBJECT_OF(PUT("pick", a->row->id)),
                                  (struct ui_action_button){
                                      .says = "两项显示为一项，各次查封照常提醒。此后可以取消。",
                                      .fields = FORM_FIELDS({"same_as", "同一财产", TYPED_CHOICE,
                                                             .options = others})}),
                     "合并同一财产", "");
    PROPERTY_EACH(link, a->things, links, a->row)
        offer_action(
            a,
            entry_action(&property_forms[PROPERTY_FORM_APART],
                         JSON_OBJECT_OF(PUT("pick", link->thing), PUT("same_as", link->other)),
                         (struct ui_action_button){
                             .success_text = "已取消合并。",
                             .fields = FORM_FIELDS({"reason", "理由", .type = TYPED_TEXT})}),
            "取消合并", link->other_name);
}

/* --- the rows --------------------------------------------------------------------------------- */

static struct row_actions begin_actions(const struct deadline_action_context *o, const char *suit,
                                        struct memory_pool *pool)
{
    const struct loan_history *h = o->loan->history;
    const bool is_filed = suit[0] != 0 && suit_last_event_of_kinds(h, suit, ON(FILED)) != NULL;
    return (struct row_actions){o,    case_property_list(h), NULL, is_filed ? suit : "",
                                pool, json_array()};
}

/* A name may come from another loan of the case, whose records the page's own masking lacks. */
static const char *show_name(const struct row_actions *a, const char *name)
{
    DEFER(wiped_buf_fini) struct buf masked = {0};
    if (!loan_memos_are_masked_for(a->offer->who)) return name;
    a->pool->has_failed |=
        loan_memo_mask_text(&a->offer->loan->facts, bytes_str(name), &masked) != GZ_OK;
    return pool_copy_string(a->pool, buf_bytes(&masked));
}

/* Returns the labels by which 登记回款 offers the thing's seizures and sales. */
static json_t *list_sources(const struct row_actions *a, struct property_picks sources)
{
    json_t *labels = json_array();
    POOL_EACH(one, sources)
        if (property_by_row(a->things, one->measure->row) == a->row)
            json_array_append_new(labels, json_string(show_name(a, one->label)));
    return labels;
}

static bool awaits_money(const struct row_actions *a)
{
    PROPERTY_EACH(m, a->things, measures, a->row)
        if (property_measure_task(m).wants == TASK_MONEY) return true;
    return false;
}

static json_t *row_json(struct row_actions a, struct property_picks things,
                        struct property_picks sources)
{
    const struct loan_deadlines *loan = a.offer->loan;
    json_t                      *other_names = json_array();
    PROPERTY_EACH(link, a.things, links, a.row)
        if (strcmp(link->other_name, a.row->name) != 0)
            json_array_append_new(other_names, json_string(show_name(&a, link->other_name)));
    if (account_role_allows(a.offer->who, ACT_SUIT_ENTER)) {
        offer_life(&a);
        offer_value(&a);
        offer_joining(&a, things);
    }
    struct shown_property shown = property_shown(
        a.things, a.row, loan->today,
        needless_freezes_include_thing(loan->history, &loan->rows, a.row, loan->today), a.pool);
    shown.thing.name = show_name(&a, shown.thing.name);
    return JSON_OBJECT_OF(PUT("thing", property_json(&shown, loan->today)),
                          PUT("also", other_names), PUT("acts", a.list),
                          PUT("sources", list_sources(&a, sources)),
                          PUT_IF(awaits_money(&a), "awaits_money", json_true()));
}

json_t *case_property_view_json(const struct deadline_action_context *o, const char *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *list = json_array();
    const struct property_picks         things =
        property_picks_list(o->loan->history, PICK_THINGS, o->loan->today, &pool);
    const struct property_picks sources =
        property_picks_list(o->loan->history, PICK_SOURCES, o->loan->today, &pool);
    POOL_EACH(row, case_property_list(o->loan->history)->rows) {
        struct row_actions a = begin_actions(o, suit, &pool);
        a.row = row;
        if (json_append(list, row_json(a, things, sources)) != GZ_OK) return NULL;
    }
    return pool.has_failed ? NULL : json_incref(list);
}

json_t *case_property_view_deadline_actions(const struct deadline_action_context *o,
                                            const struct deadline                *row)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct loan_history          *h = o->loan->history;
    const struct property_freeze       *f = case_property_freeze(h, row->asset);
    const struct property_measure *m = property_measure_by_id(case_property_list(h), row->asset);
    if (m == NULL && (row->code != LAST_DAY_RENEW || f == NULL || !f->is_waiting)) return NULL;
    struct row_actions a = begin_actions(o, deadline_suit_reference(row), &pool);
    if (!account_role_allows(o->who, ACT_SUIT_ENTER)) return a.list;
    if (m == NULL) {
        offer_on_freeze(&a, f, "");
        return a.list;
    }
    a.row = property_by_row(a.things, m->row);
    if (property_measure_is_listing(m)) offer_result(&a);
    else offer_action(&a, event_action(&a, "measure", a.row->id, NULL), NULL, "");
    offer_action(&a, event_action(&a, "measure_lifted", m->id, NULL), name_of_lifting(m), "");
    return a.list;
}

json_t *case_property_view_sale_actions(const struct deadline_action_context *o, const char *record)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct loan_history          *h = o->loan->history;
    POOL_EACH(m, case_property_list(h)->measures) {
        if (strcmp(m->record, record) != 0 || !account_role_allows(o->who, ACT_SUIT_ENTER))
            continue;
        struct row_actions a = begin_actions(o, case_property_suit_of(h, m)->reference, &pool);
        a.row = property_by_row(a.things, m->row);
        if (awaits_ruling(&a, m)) offer_ruling(&a, m);
        else if (a.row != NULL) offer_result(&a);
        offer_lifting(&a, m);
        return a.list;
    }
    return json_array();
}
