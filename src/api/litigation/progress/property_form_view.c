#include "api/litigation/progress/property_form_view.h"

#include <string.h>

#include "api/ui_action_button.h"
#include "app/litigation/deadline/property_entry.h"
#include "app/litigation/deadline/property_naming.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const char *text_of(const json_t *object, const char *key)
{
    return json_member_str(object, key);
}

static const struct property_entry *find_entry(const struct loan_history *h,
                                               const struct manual_entry *entry)
{
    POOL_EACH(e, case_property_list(h)->entries)
        if (entry != NULL && strcmp(e->record, entry->record) == 0) return e;
    return NULL;
}

/* --- the forms of events ---------------------------------------------------------------------- */

/* Returns the number of fields if there is no such field. */
static size_t place_of(const json_t *fields, const char *key)
{
    size_t at = 0;
    while (at < json_array_size(fields) &&
           strcmp(text_of(json_array_get(fields, at), "key"), key) != 0)
        at++;
    return at;
}

static void drop_field(json_t *fields, const char *key)
{
    json_array_remove(fields, place_of(fields, key));
}

/* Takes over `value`. */
static void amend_field(json_t *fields, const char *key, const char *member, json_t *value)
{
    json_object_set_new(json_array_get(fields, place_of(fields, key)), member, value);
}

static void drop_answered_fields(const struct loan_history *h, struct property_pick pick,
                                 json_t *fields)
{
    const struct property *row =
        pick.freeze != NULL ? property_by_row(case_property_list(h), pick.freeze->row) : pick.thing;
    drop_field(fields, "thing");
    if (pick.freeze != NULL) drop_field(fields, "rank");
    if (pick.measure != NULL) drop_field(fields, "measure");
    if (row == NULL || row->owners[0] != 0 || pick.freeze != NULL) drop_field(fields, "owner");
    if (row == NULL || loan_history_find_party_key(h, bytes_str(row->owners)) != NULL)
        drop_field(fields, "party");
    if (row != NULL && row->kind != CHOICE_NONE) drop_field(fields, "kind");
}

/* `key` is the field that a pick makes needless. */
static bool add_pick_field(const struct deadline_action_context *o, struct event_form_draft form,
                           unsigned kinds, const char *key)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct property_picks         picks =
        property_picks_list(o->loan->history, kinds, o->loan->today, &pool);
    DEFER(json_unref) json_t *labels = property_picks_labels(picks);
    const bool                is_release = kinds == PICK_FREEZES, is_new = form.corrected == NULL;
    const bool                needs_one = kinds != PICK_THINGS && !is_release;
    if (needs_one && picks.n == 0) amend_field(form.fields, key, "optional", json_false());
    if (picks.n == 0) return !is_release || !is_new;
    if (kinds & PICK_THINGS) json_array_append_new(labels, json_string(PICK_NEW_LABEL));
    json_array_insert_new(
        form.fields, place_of(form.fields, key),
        form_field_to_json(&(struct form_field){
            "pick", PICK_LABEL, TYPED_CHOICE, .is_optional = !is_release || !is_new,
            .options = labels,
            .initial_value = is_release && is_new && picks.n == 1 ? picks.all->label : NULL,
            .hint = !is_new      ? "原记录对应错了的，请在此重新选择。"
                    : is_release ? NULL
                                 : "涉及本案已登记项目的，请在此选择，不必再填写。"}));
    if (is_release) drop_field(form.fields, key);
    if (needs_one) amend_field(form.fields, key, "needed_without", json_string("pick"));
    return true;
}

static void offer_owners(const struct loan_history *h, struct event_form_draft form)
{
    DEFER(json_unref) json_t    *owners = list_party_note_or_asset_names(h, ENTERED_PARTY);
    const struct property_entry *old = find_entry(h, form.corrected);
    const char                  *known = old == NULL ? "" : old->owner;
    if (known[0] != 0 && loan_history_find_party_key(h, bytes_str(known)) == NULL) return;
    if (known[0] == 0 && json_array_size(owners) < 2) drop_field(form.fields, "owner");
    amend_field(form.fields, "owner", "kind", json_string("choice"));
    amend_field(form.fields, "owner", "choices", json_incref(owners));
}

/* Shows the field only with one kind of measure. */
static void tie_to_measure(struct event_form_draft form, const char *key, const char *measure)
{
    const char *given = text_of(form.known, "measure");
    if (given[0] == 0)
        amend_field(form.fields, key, "when",
                    json_pack("{s:s, s:[s]}", "key", "measure", "is", measure));
    else if (strcmp(given, measure) != 0) drop_field(form.fields, key);
}

static void adapt_measure(const struct loan_history *h, struct event_form_draft form,
                          const struct property *row)
{
    DEFER(form_fini) struct form ends = {0};
    const struct property_entry *old = find_entry(h, form.corrected);
    const char                  *given = text_of(form.known, "measure");
    tie_to_measure(form, "value", "评估");
    tie_to_measure(form, "extent", "以物抵债");
    amend_field(form.fields, "extent", "optional", json_false());
    if (strcmp(given, "扣划") == 0 || strcmp(given, "评估") == 0 || strcmp(given, "以物抵债") == 0)
        drop_field(form.fields, "until");
    if (old != NULL && old->is_stored) drop_field(form.fields, "extent");
    if (old != NULL) row = property_by_id(case_property_list(h), old->thing);
    if (row == NULL || place_of(form.fields, "extent") == json_array_size(form.fields)) return;
    property_naming_declare_ends(&ends, h, row, old == NULL ? "" : old->record, NULL);
    json_array_extend(form.fields, ends.fields);
}

bool property_form_adapt(const struct deadline_action_context *o, struct event_form_draft form)
{
    const struct loan_history *h = o->loan->history;
    const unsigned             kinds = property_naming_picks_of(form.event);
    if (kinds == 0) return true;
    const struct property_pick pick =
        property_picks_find(h, (struct property_picks){0}, text_of(form.known, "pick"));
    if (pick.id != NULL) {
        json_member_set(form.with, "pick", bytes_str(pick.id));
        drop_answered_fields(h, pick, form.fields);
    } else if (!add_pick_field(o, form, kinds, kinds == PICK_LIFTABLE ? "measure" : "thing")) {
        return false;
    }
    offer_owners(h, form);
    if (kinds == PICK_THINGS) adapt_measure(h, form, pick.thing);
    return true;
}

/* --- the forms that only the list has --------------------------------------------------------- */

static void ask_field(struct form *form, const struct manual_entry *old, struct form_field field)
{
    const char *known = old == NULL ? "" : text_of(old->field_values, field.key);
    form_declare_and_read_field(form, &field, known[0] != 0 ? known : field.initial_value);
}
#define ASK(form, old, ...) ask_field(form, old, (struct form_field){__VA_ARGS__})

static json_t *make_action(struct form *form, const struct manual_entry_form *kind,
                           const char *pick, const struct manual_entry *old,
                           struct ui_action_button button)
{
    ASK(form, NULL, "proof", "证明材料", TYPED_FILE, .is_optional = true);
    if (old != NULL) ASK(form, NULL, "reason", "理由", .type = TYPED_TEXT);
    if (old != NULL)
        button = (struct ui_action_button){.name = "更正", .says = "原记录不变，另行登记一条。"};
    button.key = kind->event;
    button.event = "property";
    button.extra_body_fields =
        JSON_OBJECT_OF(PUT("event", kind->event),
                       PUT(old == NULL ? "pick" : "replaces", old == NULL ? pick : old->record));
    button.fields_json = json_incref(form->fields);
    return ui_action_button_json(&button);
}

/* Returns the day of the thing's last auction that has had its day and no result. */
static struct date find_day_of_auction(const struct loan_history *h, const struct property *row,
                                       struct date today)
{
    struct date day = {0};
    PROPERTY_EACH(m, case_property_list(h), measures, row)
        if (property_measure_is_open_listing(m) && m->kind == MEASURE_AUCTION &&
            !date_is_before(today, m->until))
            day = date_later(day, m->until);
    return day;
}

json_t *property_form_result_action(const struct deadline_action_context *o, const char *pick,
                                    const struct manual_entry *old)
{
    static const struct form_field_display_condition if_sold = {"outcome", {AUCTION_SOLD_WORD}};
    DEFER(form_fini) struct form                     form = {0};
    const struct loan_history                       *h = o->loan->history;
    const struct property *row = old == NULL ? property_by_id(case_property_list(h), pick) : NULL;
    const struct iso_date_text day = iso_date_text_of(
        row == NULL ? (struct date){0} : find_day_of_auction(h, row, o->loan->today));
    ASK(&form, old, "outcome", "结果", TYPED_CHOICE,
        .choices = FORM_CHOICES({AUCTION_SOLD_WORD, NULL}, {"流拍", NULL}),
        .initial_value = row == NULL ? AUCTION_SOLD_WORD : NULL);
    ASK(&form, old, "on", "结束日", TYPED_DAY, .initial_value = day.text[0] == 0 ? NULL : day.text);
    ASK(&form, old, "value", "成交价（元）", TYPED_MONEY, .is_optional = true, .when = &if_sold);
    return make_action(
        &form, &property_forms[PROPERTY_FORM_OUTCOME], pick, old,
        (struct ui_action_button){.name = "登记拍卖结果",
                                  .says = "成交后买受人仍可能不付款，查封、冻结照常提醒，"
                                          "直至登记成交裁定。"});
}

json_t *property_form_ruling_action(const struct deadline_action_context *o, const char *pick,
                                    const struct manual_entry *old)
{
    DEFER(form_fini) struct form   form = {0};
    const struct loan_history     *h = o->loan->history;
    const struct property_list    *list = case_property_list(h);
    const struct property_entry   *was = find_entry(h, old);
    const struct property_measure *m =
        property_measure_by_id(list, was != NULL ? was->measure : pick);
    const struct property *row =
        m != NULL ? property_by_row(list, m->row) : property_by_id(list, pick);
    const bool is_in_kind = m != NULL && m->kind == MEASURE_IN_KIND;
    const bool is_confirmation = m != NULL && m->is_stored && row != NULL && property_is_gone(row);
    ASK(&form, old, "on", "裁定生效日", TYPED_DAY, .hint = "裁定送达买受人或承受人之日。",
        .initial_value = is_in_kind ? iso_date_text_of(m->on).text : NULL);
    ASK(&form, old, "extent", EXTENT_LABEL, TYPED_CHOICE,
        .choices = FORM_CHOICES({EXTENT_WHOLE, NULL}, {EXTENT_PART, NULL}),
        .initial_value = is_confirmation ? EXTENT_WHOLE : NULL);
    if (row != NULL)
        property_naming_declare_ends(&form, h, row, old == NULL ? "" : old->record, NULL);
    return make_action(
        &form, &property_forms[PROPERTY_FORM_RULING], pick, old,
        is_confirmation
            ? (struct ui_action_button){.name = "确认已全部处置",
                                        .says =
                                            "此前登记的回款不变。只处置了一部分的，请选择部分。"}
            : (struct ui_action_button){.name = "登记成交裁定",
                                        .says = "该次成交的款项，利息计至裁定生效日。"});
}

json_t *property_form_promotion_action(const char *pick, const struct manual_entry *old)
{
    DEFER(form_fini) struct form form = {0};
    ASK(&form, old, "on", "转为首封日", .type = TYPED_DAY);
    ASK(&form, old, "until", "到期日", TYPED_ANY_DAY, .is_optional = true,
        .hint = "登记机关另定到期日的，请填写；否则仍按原到期日提醒。");
    ASK(&form, old, TERM_REASON_KEY, TERM_REASON_LABEL, .is_optional = true);
    return make_action(&form, &property_forms[PROPERTY_FORM_FIRST], pick, old,
                       (struct ui_action_button){.name = "转为首封"});
}

json_t *property_form_correction(const struct deadline_action_context *o,
                                 const struct manual_entry            *entry)
{
    if (!property_entry_may_be_corrected(entry)) return NULL;
    if (entry->form == &property_forms[PROPERTY_FORM_FIRST])
        return property_form_promotion_action("", entry);
    return entry->form == &property_forms[PROPERTY_FORM_RULING]
               ? property_form_ruling_action(o, "", entry)
               : property_form_result_action(o, "", entry);
}
