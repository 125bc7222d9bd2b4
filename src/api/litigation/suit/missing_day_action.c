#include "api/litigation/suit/missing_day_action.h"

#include <string.h>

#include "api/litigation/suit/decision_dates_action.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* In the order in which they are asked. `event` is entered if the step has no entry. */
static const struct missing_day {
    enum unknown_day day;
    loan_event_set   kinds;
    const char      *event;
} missing_days[] = {
    {UNKNOWN_DECISION, ON(DECIDED) | ON(SETTLEMENT_SERVED) | ON(APPEAL_DECIDED), "decided"},
    {UNKNOWN_EFFECT, ON(EFFECTIVE), "effective"},
    {UNKNOWN_PAY_BY, ON(EFFECTIVE), "effective"},
    {UNKNOWN_END, ON(ENFORCEMENT_ENDED), "enforcement_ended"}};

static const struct missing_day *find_missing_day(const struct loan_history *h, const char *suit)
{
    const unsigned           needed = unknown_days_needed(h, suit);
    const struct loan_event *step =
        suit_last_event_of_kinds(h, suit, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    if (loan_event_kind_is_in(step, ON(ENFORCEMENT))) return NULL;
    if (loan_event_has_choice_value(step, ENFORCEMENT_END_PAID)) return NULL;
    for (size_t i = 0; i < COUNT_OF(missing_days); i++)
        if (needed & missing_days[i].day) return &missing_days[i];
    return NULL;
}

static const struct manual_entry *find_entry_to_complete(const struct manual_entries *entries,
                                                         const char                  *suit,
                                                         const struct missing_day    *missing)
{
    const struct manual_entry *found = NULL;
    POOL_EACH(e, *entries)
        if (e->state == ENTERED_IN_FORCE && strcmp(e->suit, suit) == 0 &&
            (missing->kinds & ON_KIND(e->kind)) != 0 &&
            (e->on.year == 0 || missing->day == UNKNOWN_PAY_BY))
            found = e;
    return found;
}

static void keep_values_of_entry(const struct loan_history *h, const struct manual_entry *entry,
                                 json_t *request)
{
    struct manual_form_field_spec at;
    for (struct bytes rest = bytes_str(entry->form->field_list);
         manual_entry_form_next_field(&rest, &at);)
        json_object_set_new(request, at.definition->key,
                            manual_entry_value_text(h, entry->field_values, at.definition));
    if (entry->on.year == 0) json_object_del(request, "on");
    json_member_set(request, "event", bytes_str(entry->form->event));
    json_member_set(request, "replaces", bytes_str(entry->record));
}

/* Offers the decision's own form, if only its date keeps the application from being drafted. */
static enum gz_err offer_decision_date(const struct motion_suit_context *suit, json_t **out)
{
    const struct loan_history    *h = suit->history;
    const char                   *reference = suit->suit->reference;
    const struct suit_in_history *own = loan_history_suit_by_reference(h, reference);
    if (date_is_known(suit_summarise_decision(h, reference).on) ||
        !date_is_known(own->enforce_from) ||
        date_to_days(own->enforce_from) > date_to_days(suit->today) ||
        suit_last_event_of_kinds(h, reference, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) != NULL)
        return GZ_OK;
    struct ui_action_button act = decision_dates_action(h, reference);
    if (act.key == NULL) return GZ_OK;
    act.key = "missing_day";
    act.name = "补填日期，申请执行";
    return json_assign_or_fail_if_null(out, ui_action_button_json(&act));
}

enum gz_err missing_day_action_json(const struct motion_suit_context *suit, json_t **out)
{
    DEFER(manual_entries_fini) struct manual_entries entries = {0};
    const char                                      *reference = suit->suit->reference;
    const struct missing_day *missing = find_missing_day(suit->history, reference);
    if (missing == NULL) return offer_decision_date(suit, out);
    TRY(manual_entries_read(suit->l->db, suit->facts, &entries));
    const struct manual_entry *entry = find_entry_to_complete(&entries, reference, missing);
    json_t *request = JSON_OBJECT_OF(PUT("event", missing->event), PUT("reason", "补填日期"));
    if (entry != NULL) keep_values_of_entry(suit->history, entry, request);
    json_member_set(request, "suit", bytes_str(reference));
    const bool        lacks_pay_by = missing->day == UNKNOWN_PAY_BY;
    struct form_field fields[3] = {0};
    size_t            n = 0;
    if (entry == NULL || entry->on.year == 0)
        fields[n++] = (struct form_field){
            "on", unknown_days_label(lacks_pay_by ? UNKNOWN_EFFECT : missing->day),
            .type = TYPED_DAY};
    if (lacks_pay_by)
        fields[n] =
            (struct form_field){"until", unknown_days_label(UNKNOWN_PAY_BY), .type = TYPED_ANY_DAY};
    return json_assign_or_fail_if_null(
        out, ui_action_button_json(&(struct ui_action_button){
                 "missing_day", "enter", request, .name = "补填日期，申请执行",
                 .says = "请对照文书填写。", .fields = fields}));
}

static void add_action_for_freeze(const struct loan_deadlines *loan,
                                  const struct loan_event *freeze, json_t *actions)
{
    const struct manual_entry *entry = loan_deadlines_find_manual_entry(loan, freeze->record);
    if (entry == NULL) return;
    const char *asset = loan_event_text_as_c_string(freeze->asset),
               *known = loan_history_asset_name(loan->history, asset);
    DEFER(json_unref) json_t *key = json_sprintf("freeze_end_%zu", json_array_size(actions));
    DEFER(json_unref) json_t *name = json_sprintf("补填到期日：%s", known[0] != 0 ? known : asset);
    json_t                   *request = JSON_OBJECT_OF(PUT("reason", "补填日期"));
    keep_values_of_entry(loan->history, entry, request);
    json_member_set(request, "suit", freeze->suit);
    const struct form_field fields[] = {
        {"on", "查封冻结日", .type = TYPED_DAY},
        {"until", "到期日", .type = TYPED_ANY_DAY},
        {"proof", "证明材料", TYPED_FILE, .is_optional = entry->scan_record[0] != 0},
        {0}};
    json_array_append_new(
        actions, ui_action_button_json(&(struct ui_action_button){
                     json_string_value(key), "enter", request, .name = json_string_value(name),
                     .says = "请对照裁定填写。", .fields = &fields[entry->on.year != 0]}));
}

void missing_day_action_add_for_freezes(const struct loan_deadlines *loan, const char *suit,
                                        json_t *actions)
{
    const struct loan_history *h = loan->history;
    POOL_EACH(e, h->events)
        if (bytes_equal_c_string(e->suit, suit) && unknown_days_lack_end_of_freeze(h, e))
            add_action_for_freeze(loan, e, actions);
    POOL_EACH(e, h->remarks)
        if (bytes_equal_c_string(e->suit, suit) && unknown_days_is_open_freeze(h, e))
            add_action_for_freeze(loan, e, actions);
}
