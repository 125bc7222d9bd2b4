#include "api/litigation/progress/deadline_actions.h"

#include <stdio.h>
#include <string.h>

#include "api/litigation/progress/case_property_view.h"
#include "api/litigation/progress/fee_form.h"
#include "api/litigation/progress/property_form_view.h"
#include "api/ui_action_button.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/lists/motions_that_meet_deadlines.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/appeal_paper.h"
#include "litigation/step_number.h"
#include "litigation/suit_field_schema.h"

/* The ways to deal with each kind of deadline:
 * - `events`: the events that meet or extend it, such as "fee_paid".
 * - `letter_kind`: the kind of letter to a debtor that meets or extends it.
 * - `waiver_label`: the label of the button that waives it; NULL if there is none. */
static const struct options_for_meeting_deadline {
    const char *events, *letter_kind, *waiver_label;
    /* True if the bank itself must act to meet the deadline, as with its own appeal. The form's
     * party is then preset to the bank. */
    bool        is_party_bank;
} remedies_by_deadline[LAST_DAY_CODES] = {
    [LAST_DAY_ACCEPT] = {.events = "accepted supplement_due"},
    [LAST_DAY_SUPPLEMENT] = {"supplemented", .waiver_label = "不补正"},
    [LAST_DAY_REFUSAL] = {"appealed", .waiver_label = "不上诉", .is_party_bank = true},
    [LAST_DAY_FEE] = {"fee_paid", .waiver_label = "不缴费"},
    [LAST_DAY_SERVICE] = {.events = "served"},
    [LAST_DAY_ANSWER] = {.events = "answered"},
    [LAST_DAY_JURISDICTION] = {.events = "jurisdiction_objection"},
    [LAST_DAY_JURISDICTION_APPEAL] = {"appealed", .waiver_label = "不上诉"},
    [LAST_DAY_PROOF] = {"proof_due", .waiver_label = "不再举证"},
    [LAST_DAY_HEARING] = {"hearing decided", .waiver_label = "不出庭"},
    [LAST_DAY_TRIAL] = {.events = "decided effective"},
    [LAST_DAY_JUDGMENT] = {"decision_served", .is_party_bank = true},
    [LAST_DAY_APPEAL] = {"appealed", .waiver_label = "不上诉"},
    [LAST_DAY_APPEAL_ANSWER] = {"answered", .waiver_label = "不答辩"},
    [LAST_DAY_APPEAL_TRIAL] = {"final_served", .is_party_bank = true},
    [LAST_DAY_PERFORM] = {.events = "enforcement_ended"},
    [LAST_DAY_REFUND] = {"refunded", .waiver_label = "放弃追索退费"},
    [LAST_DAY_RETRIAL] = {"retrial_asked", .waiver_label = "不申请再审"},
    [LAST_DAY_SLOW] = {.events = "enforcement_ended"},
    [LAST_DAY_DISTRIBUTION] = {"distribution_objected", .waiver_label = "不提异议"},
    [LAST_DAY_CLAIMS] = {"claimed", .waiver_label = "不申报"},
    [LAST_DAY_SUE] = {"filed released", .waiver_label = "不起诉"},
    [LAST_DAY_RENEW] = {"preserved released", .waiver_label = "不续行"},
    [LAST_DAY_AUCTION] = {.events = "measure measure_lifted"},
    [LAST_DAY_MEASURE] = {.events = "measure measure_lifted"},
    [LAST_DAY_CALL] = {"filed", "call", .waiver_label = "不宣布提前到期"},
    [LAST_DAY_LIMITATION] = {"promised", "demand", .waiver_label = "放弃"},
    [LAST_DAY_MORTGAGE] = {"filed", "demand", .waiver_label = "放弃"},
    [LAST_DAY_GUARANTEE] = {"filed", "guarantor", .waiver_label = "放弃"},
    [LAST_DAY_GUARANTOR_LIMITATION] = {"promised", "guarantor", .waiver_label = "放弃"},
    [LAST_DAY_ENFORCE] = {"enforcement promised", .waiver_label = "不申请执行"},
};

const char *suit_case_number_or_reference(const struct loan_history *history, const char *reference)
{
    const char *number = loan_history_suit_by_reference(history, reference)->case_number;
    return number[0] == 0 ? reference : number;
}

static json_t *suit_choices_for_event(const struct deadline_action_context *o, const char *event)
{
    if (strcmp(event, "filed") == 0)
        return o->unfiled_suit_reference == NULL
                   ? json_array()
                   : json_pack("[O, s]", o->unfiled_suit_reference, ENTERED_OTHER_SUIT);
    const struct loan_history *history = o->loan->history;
    json_t                    *list = json_array();
    POOL_EACH(suit, history->suits)
        if (suit_last_event_of_kinds(history, suit->reference, ON(FILED)) != NULL)
            json_array_append_new(
                list, json_string(suit_case_number_or_reference(history, suit->reference)));
    if (strcmp(event, "preserved") == 0)
        json_array_append_new(list, json_string(ENTERED_BEFORE_SUIT));
    return list;
}

static json_t *choice_labels_json(const struct manual_entry_field *m)
{
    json_t *list = json_array();
    for (size_t i = 0; m->choice_labels[i] != NULL; i++)
        json_array_append_new(list, json_string(m->choice_labels[i]));
    return list;
}

/* Returns the choices for a form field, or NULL if its value is typed in. */
static json_t *form_field_choices(const struct deadline_action_context *o, const char *event,
                                  const struct manual_form_field_spec *field)
{
    const struct manual_entry_field *m = field->definition;
    if (strcmp(m->key, "suit") == 0) return suit_choices_for_event(o, event);
    if (m->type == ENTERED_CHOICE) return choice_labels_json(m);
    if (m->is_list || (m->type != ENTERED_PARTY && m->type != ENTERED_LOAN_NOTE)) return NULL;
    json_t *list = list_party_note_or_asset_names(o->loan->history, m->type);
    if (field->may_be_bank) json_array_insert_new(list, 0, json_string(ENTERED_BANK));
    return list;
}

static const char *form_field_hint(const char *event, const struct manual_form_field_spec *field)
{
    const bool is_notice = strcmp(event, "fee_due") == 0;
    if (is_notice && strcmp(field->definition->key, "sum") == 0)
        return "按通知填写；补交的，只填补交部分。";
    if (is_notice && strcmp(field->definition->key, "fee_kind") == 0)
        return "一份通知有几种费用的，请逐种登记。";
    if (strcmp(event, "accepted") == 0 && strcmp(field->definition->key, "court") == 0)
        return "案件移送其他法院的才填写。立案日和案号填该院的。";
    if (field->definition->is_list)
        return field->definition->type == ENTERED_ASSET
                   ? "请对照起诉状删除未列入的项目；均未列入的，填“无”。"
                   : "请对照起诉状删除未列入的项目，以“、”分隔。";
    if (strcmp(field->definition->key, "sum") == 0) return "计入报表。财务岗已登记金额的，请留空。";
    if (strcmp(field->definition->key, "fee_kind") == 0)
        return "法院在线通知的受理费，无需填写种类和金额。";
    if (strcmp(field->definition->key, RESULT_REASON_KEY) == 0)
        return "通常留空。系统提示与文书不符时再填写。";
    if (strcmp(field->definition->key, REFUND_SUBJECT_KEY) == 0)
        return "本行在执行中垫付过评估费等费用的，请选择。";
    if (strcmp(field->definition->key, "rest") == 0)
        return "未选择时，少于预计金额的继续列入待退费。";
    if (strcmp(field->definition->key, "value") == 0) return NULL;
    if (strcmp(field->definition->key, "rank") == 0) return "未选择时为首封。";
    if (field->definition->type == ENTERED_PARTY && strcmp(event, "measure") == 0)
        return "针对财产的，请选择其所有人；针对人的，未选择时默认为借款人。";
    if (field->definition->type == ENTERED_MONEY)
        return "仅在多付时填写，列入待退费。正常缴费请留空。";
    if (field->definition->type == ENTERED_HOUR) return "如 09:00。";
    if (field->is_optional && field->definition->type == ENTERED_PARTY)
        return "未选择时默认为借款人。";
    return field->is_optional && field->definition->type == ENTERED_LOAN_NOTE
               ? "未选择时默认为全部借据。"
               : NULL;
}

/* Returns whether the form for entering an event can omit this field. It can if the user would have
 * no real choice, for example between the parties of a loan that has only one. */
static bool can_omit_event_form_field(const struct deadline_action_context *o,
                                      const struct manual_form_field_spec  *field,
                                      const json_t                         *choices)
{
    const enum manual_entry_field_type type = field->definition->type;
    DEFER(json_unref) json_t          *all = list_party_note_or_asset_names(o->loan->history, type);
    if (field->definition->is_list) return json_array_size(all) < (type == ENTERED_ASSET ? 1 : 2);
    return choices != NULL && field->is_optional && json_array_size(choices) < 2;
}

/* Builds one field of the form for entering an event by hand, or returns NULL if the field can be
 * left out. `previous_values` holds the values of the event being corrected, or is NULL. */
static json_t *event_form_field_json(const struct deadline_action_context *o, const char *event,
                                     const struct manual_form_field_spec *field, json_t *choices,
                                     const json_t *previous_values)
{
    static const struct form_field_display_condition if_stayed = {"measure", {"中止执行"}};
    const struct manual_entry_field                 *m = field->definition;
    const struct loan_history                       *history = o->loan->history;
    /* A reason for one number must not excuse the next. */
    if (strcmp(m->key, NUMBER_REASON_KEY) == 0) previous_values = NULL;
    DEFER(json_unref) json_t *known = manual_entry_value_text(history, previous_values, m);
    if (known == NULL && can_omit_event_form_field(o, field, choices)) return NULL;
    const bool is_optional = field->is_optional && !m->is_list && strcmp(m->key, "suit") != 0;
    const bool is_draft = strcmp(event, "filed") == 0 && choices != NULL;
    if (known == NULL && m->is_list) known = join_party_note_or_asset_names(history, m->type);
    if (known == NULL && (is_draft || (json_array_size(choices) == 1 && !field->is_optional)))
        known = json_incref(json_array_get(choices, 0));
    const enum form_type type = m->type == ENTERED_DATE    ? TYPED_ANY_DAY
                                : m->type == ENTERED_MONEY ? TYPED_MONEY
                                : choices != NULL          ? TYPED_CHOICE
                                                           : TYPED_TEXT;
    return form_field_to_json(&(struct form_field){
        m->key, field->label, type, is_optional, .options = choices,
        .initial_value = json_string_value(known), .hint = form_field_hint(event, field),
        .when = strcmp(m->key, "stay_reason") == 0 ? &if_stayed : NULL});
}

/* Returns the value of a prefilled form field, as the browser will send it back. For an asset this
 * is its ID, because two assets may share a name. For a party it is the name, so that the identity
 * number stays on the server. */
static json_t *prefilled_value_of_form_field(const struct loan_history       *history,
                                             const json_t                    *initial_values,
                                             const struct manual_entry_field *m)
{
    const char *text = json_member_str(initial_values, m->key);
    return m->type == ENTERED_ASSET && text[0] != 0
               ? json_string(text)
               : manual_entry_value_text(history, initial_values, m);
}

/* Returns whether the form for entering an event has a field for an overpaid court fee. The field
 * appears only after a fee has been paid, and never in a prefilled form, which records a new
 * payment. */
static bool form_asks_for_overpaid_amount(const struct deadline_action_context *o,
                                          const json_t                         *initial_values,
                                          const struct manual_entry            *corrected)
{
    if (corrected != NULL) return corrected->sum.overpaid != 0;
    POOL_EACH(suit, o->loan->history->suits)
        if (initial_values == NULL && paid_court_fee_of_suit(o->loan->history, suit).is_paid)
            return true;
    return false;
}

/* Builds the action that enters an event. The fields in `initial_values` are prefilled and not
 * asked for. Returns NULL if a choice field has no options for this loan. */
static json_t *button_to_enter_event_json(const struct deadline_action_context *o,
                                          const struct manual_entry_form       *form,
                                          const json_t                         *initial_values,
                                          const struct manual_entry            *corrected)
{
    DEFER(json_unref) json_t *old =
        corrected == NULL ? NULL : json_deep_copy(corrected->field_values);
    if (old != NULL && corrected->on.year == 0) json_object_del(old, "on");
    DEFER(json_unref) json_t *fields = json_array(),
                             *with = json_pack("{s:s}", "event", form->event);
    struct manual_form_field_spec at;
    for (struct bytes rest = bytes_str(form->field_list);
         manual_entry_form_next_field(&rest, &at);) {
        if (strcmp(at.definition->key, "extra") == 0 &&
            !form_asks_for_overpaid_amount(o, initial_values, corrected))
            continue;
        json_t *value =
            prefilled_value_of_form_field(o->loan->history, initial_values, at.definition);
        if (json_object_set_new(with, at.definition->key, value) == 0) continue;
        DEFER(json_unref) json_t *choices = form_field_choices(o, form->event, &at);
        const bool                is_asked =
            json_array_append_new(fields,
                                  event_form_field_json(o, form->event, &at, choices, old)) == 0;
        if (is_asked && choices != NULL && json_array_size(choices) == 0) return NULL;
    }
    if (!property_form_adapt(
            o, (struct event_form_draft){form->event, initial_values, corrected, fields, with}))
        return NULL;
    const size_t            source_index = json_array_size(fields) + 1;
    const char             *source_hint = strcmp(form->event, "hearing") == 0
                                              ? "可以注明信息来源，也可以留空。"
                                              : "无证明材料的，请写明信息来源。";
    const struct form_field proof[] = {
        {"proof", "证明材料", TYPED_FILE, .is_optional = old != NULL || !form->needs_scan,
         .hint = old == NULL ? NULL : "未上传时沿用原文件。"},
        {"reason", old == NULL ? "说明" : "理由", .is_optional = old == NULL,
         .hint = old != NULL || form->needs_scan ? NULL : source_hint},
        received_decision_comes_with(loan_event_kind_from_name(bytes_str(form->event)))
            ? (struct form_field)RECEIVED_DECISION_REASON_FIELD
            : (struct form_field){0},
        {0}};
    fee_form_mark_needed_fields(form, fields);
    if (corrected == NULL) fee_form_propose_values(o->loan->history, form, initial_values, fields);
    if (corrected != NULL) json_member_set(with, "replaces", bytes_str(corrected->record));
    json_t *button = ui_action_button_json(&(struct ui_action_button){
        .key = form->event,
        .event = "enter",
        .extra_body_fields = json_incref(with),
        .name = old == NULL ? form->title : "更正",
        .says = old == NULL ? form->help_text : "原记录不变，另行登记一条；期限按新记录计算。",
        .fields_json = json_incref(fields),
        .fields = proof});
    if (old == NULL && !form->needs_scan && strcmp(form->event, "hearing") != 0)
        json_object_set_new(json_array_get(fields, source_index), "needed_without",
                            json_string("proof"));
    return button;
}

json_t *buttons_to_enter_named_events_json(const struct deadline_action_context *o,
                                           const char *event_names, const json_t *initial_values)
{
    json_t *actions = json_array();
    char    word[64];
    for (int n = 0; account_role_allows(o->who, ACT_SUIT_ENTER) &&
                    sscanf(event_names, "%63s%n", word, &n) == 1;
         event_names += n) {
        const json_t *own = strcmp(word, "filed") == 0 ? NULL : initial_values;
        json_array_append_new(
            actions, button_to_enter_event_json(o, manual_entry_form_of_event(word), own, NULL));
    }
    return actions;
}

json_t *buttons_to_enter_all_loan_events_json(const struct deadline_action_context *o,
                                              struct bytes wanted_events, json_t *wanted_keys)
{
    json_t *actions = json_array();
    for (size_t i = 0; account_role_allows(o->who, ACT_SUIT_ENTER) && i < entered_forms_n; i++) {
        const struct manual_entry_form *form = &entered_forms[i];
        if (json_array_append_new(actions, button_to_enter_event_json(o, form, NULL, NULL)) == 0 &&
            spaced_list_contains_word(wanted_events, bytes_str(form->event)))
            json_array_append_new(wanted_keys, json_string(form->event));
    }
    return actions;
}

static json_t *request_fields_identifying_deadline(const struct loan_history *history,
                                                   const struct deadline     *row)
{
    json_t *with = deadline_identifying_fields_json(row);
    if (row->party[0] != 0)
        json_object_set_new(with, "party", manual_entry_party_label(history, row->party));
    return with;
}

static void add_link_to_write_debtor_letter(const struct deadline_action_context      *o,
                                            const struct options_for_meeting_deadline *remedies,
                                            json_t                                    *actions)
{
    const char               *loan = o->loan->facts.matter;
    DEFER(json_unref) json_t *to =
        json_sprintf("/notices?loans=%s&kind=%s&back=/loans/%s", loan, remedies->letter_kind, loan);
    const struct ui_action_button a = {
        .key = "letter",
        .name = strcmp(remedies->letter_kind, "call") == 0     ? "起草提前到期通知"
                : strcmp(remedies->letter_kind, "demand") == 0 ? "起草催收函"
                                                               : "起草保证人催告函",
        .link_path = json_string_value(to)};
    json_array_insert_new(actions, 0, ui_action_button_json(&a));
}

json_t *link_to_motion_for_deadline_json(const struct deadline_action_context *o,
                                         const struct deadline                *row)
{
    const struct motion_to_meet_deadline *m = motion_that_meets_deadline(o->loan->history, row);
    if (m == NULL || !account_role_allows(o->who, ACT_SUIT_DRAFT)) return NULL;
    DEFER(json_unref) json_t *to = json_sprintf("/suits/%s?motion=%s", deadline_suit_reference(row),
                                                motion_kind_code(m->kind));
    return ui_action_button_json(&(struct ui_action_button){
        .key = "motion", .name = m->button_label, .link_path = json_string_value(to)});
}

static void add_hearing_link(const struct deadline *row, json_t *actions)
{
    const char               *reference = row->suit;
    DEFER(json_unref) json_t *to = json_sprintf("/suits/%s?view=course", reference);

    const struct ui_action_button a = {
        .key = "goer", .name = "查看出庭人员", .link_path = json_string_value(to)};
    json_array_insert_new(actions, 0, ui_action_button_json(&a));
}

static void add_button_to_record_inquiry_to_court(const struct deadline_action_context *o,
                                                  const struct deadline *row, json_t *actions)
{
    const struct ui_action_button a = {
        .key = "asked",
        .extra_body_fields = request_fields_identifying_deadline(o->loan->history, row),
        .name = "登记已询问",
        .says = "本项 7 天内不再列入“待办事项”。",
        .fields = FORM_FIELDS({"reason", "法院答复", .is_optional = true})};
    json_array_append_new(actions, ui_action_button_json(&a));
}

static const struct form_field reason_fields[] = {{"reason", "理由", .type = TYPED_LONG}, {0}};

json_t *deadline_waiver_action(const struct deadline_action_context *o, const struct deadline *row)
{
    const char *name = remedies_by_deadline[row->code].waiver_label;
    /* Do not offer the button for waiving a deadline that does not yet require any work from
     * staff. */
    const bool  is_quiet =
        row->who == DEADLINE_OF_COURT
            ? row->state == DEADLINE_RUNNING && row->code != LAST_DAY_REFUND
            : row->state == DEADLINE_SUSPENDED_BY_SUIT && row->level == DEADLINE_QUIET;
    if (name == NULL || is_quiet || !account_role_allows(o->who, ACT_SUIT_WAIVE) ||
        why_right_cannot_be_waived(o->loan->history, row, o->loan->today) != NULL)
        return NULL;
    const struct ui_action_button a = {
        .key = "waive",
        .extra_body_fields = request_fields_identifying_deadline(o->loan->history, row),
        .name = name,
        .says = "经另一人复核同意后，本项不再提醒；此前期限照常计算。",
        .fields = reason_fields};
    return ui_action_button_json(&a);
}

/* Returns the names of the events that staff may enter by hand to meet a deadline. They normally
 * depend only on the kind of deadline, with two exceptions:
 * - A deadline that a suit has suspended takes only "served" or "enforcement_ended".
 * - A deadline that a letter could meet takes only "filed" once a suit is drafted. */
static const char *event_names_allowed_for_deadline(const struct deadline_action_context *o,
                                                    const struct deadline                *row)
{
    const struct options_for_meeting_deadline *remedies = &remedies_by_deadline[row->code];
    if (row->state == DEADLINE_SUSPENDED_BY_SUIT)
        return remedies->letter_kind == NULL ? "enforcement_ended" : "served";
    return remedies->letter_kind != NULL && o->unfiled_suit_reference != NULL ? "filed"
                                                                              : remedies->events;
}

static bool is_serving_defendants_no_longer_needed(const struct deadline_action_context *o,
                                                   const struct deadline                *row)
{
    return row->state == DEADLINE_SUSPENDED_BY_SUIT &&
           remedies_by_deadline[row->code].letter_kind != NULL &&
           !suit_awaits_service_on_defendants(o->loan->history, row->suit);
}

const char *event_names_that_satisfy_deadline(const struct deadline_action_context *o,
                                              const struct deadline                *row)
{
    return remedies_by_deadline[row->code].events == NULL ||
                   is_serving_defendants_no_longer_needed(o, row)
               ? ""
               : event_names_allowed_for_deadline(o, row);
}

/* Returns an array with the button for entering the court's receipt for a paid fee. The array is
 * empty if the court confirms the payment itself, in its electronic status reports. */
static json_t *actions_to_enter_court_fee_receipt(const struct deadline_action_context *o,
                                                  const struct deadline                *row,
                                                  const json_t *initial_values)
{
    if (loan_history_suit_by_reference(o->loan->history, row->suit)->fee_sent.amount > 0)
        return json_array();
    json_t *actions = buttons_to_enter_named_events_json(o, "fee_paid", initial_values);
    json_object_update_new(json_array_get(actions, 0),
                           JSON_OBJECT_OF(PUT("name", "登记法院收据"),
                                          PUT("says", "法院确认收到该笔诉讼费后，请登记。")));
    return actions;
}

json_t *actions_to_meet_or_extend_deadline(const struct deadline_action_context *o,
                                           const struct deadline                *row)
{
    const struct options_for_meeting_deadline *remedies = &remedies_by_deadline[row->code];
    if (remedies->events == NULL) return json_array();
    DEFER(json_unref) json_t     *known = deadline_identifying_fields_json(row);
    const struct property_freeze *freeze = case_property_freeze(o->loan->history, row->asset);
    if (freeze != NULL && (row->code == LAST_DAY_RENEW || row->code == LAST_DAY_SUE)) {
        json_object_del(known, "thing");
        json_member_set(known, "pick", bytes_str(freeze->id));
    }
    if (needless_freezes_include(row))
        return buttons_to_enter_named_events_json(o, "released", known);
    if (row->is_paid) return actions_to_enter_court_fee_receipt(o, row, known);
    if (remedies->is_party_bank) json_object_set_new(known, "party", json_string(EVENT_BANK));
    json_t *actions = case_property_view_deadline_actions(o, row);
    if (actions == NULL)
        actions =
            buttons_to_enter_named_events_json(o, event_names_allowed_for_deadline(o, row), known);
    if (is_serving_defendants_no_longer_needed(o, row)) json_array_remove(actions, 0);
    /* Under a general (not joint) guarantee, the bank keeps its claim on the guarantor only by
     * suing the borrower in time. A letter to the guarantor is not enough, so none is offered. */
    const bool is_general =
        row->code == LAST_DAY_GUARANTEE &&
        loan_history_party_by_key(o->loan->history, row->party)->mode == GUARANTEE_MODE_GENERAL;
    if (remedies->letter_kind != NULL && account_role_allows(o->who, ACT_SUIT_DRAFT) && !is_general)
        add_link_to_write_debtor_letter(o, remedies, actions);
    json_array_insert_new(actions, 0, link_to_motion_for_deadline_json(o, row));
    if (row->code == LAST_DAY_HEARING) add_hearing_link(row, actions);
    if (row->who == DEADLINE_OF_COURT && row->state != DEADLINE_RUNNING &&
        row->rests_until.year == 0 && account_role_allows(o->who, ACT_SUIT_ENTER))
        add_button_to_record_inquiry_to_court(o, row, actions);
    if (account_role_allows(o->who, ACT_SUIT_WAIVE))
        json_array_append_new(actions, fee_form_move_action(o->loan->history, row));
    json_array_append_new(actions, deadline_waiver_action(o, row));
    return actions;
}

static void add_button_for_manually_entered_event(struct ui_action_button    a,
                                                  const struct manual_entry *entry, json_t *actions)
{
    a.extra_body_fields = json_pack("{s:s}", "record", entry->record);
    a.fields = a.is_primary ? NULL : reason_fields;
    json_array_append_new(actions, ui_action_button_json(&a));
}

json_t *actions_on_manually_entered_event_json(const struct deadline_action_context *o,
                                               const struct manual_entry            *entry)
{
    static const struct ui_action_button confirm = {
        .key = "confirm",
        .name = "同意",
        .says = "本项不再提醒，期限届满后将无法办理。期限重新起算的，将再次列出。",
        .is_primary = true};
    static const struct ui_action_button back = {.key = "send_back", .name = "退回"};
    static const struct ui_action_button undo = {
        .key = "take_back", .name = "撤销", .says = "原记录保留，不再计入期限。"};
    const bool waits = entry->state == ENTERED_AWAITS_REVIEW;
    json_t    *actions = json_array();
    const bool is_status = entry->requested_record != NULL;
    if (!waits && (is_status || entry->state != ENTERED_IN_FORCE)) return actions;
    if (waits && account_role_allows(o->who, ACT_SUIT_CONFIRM) &&
        strcmp(entry->entered_by, o->who->name) != 0) {
        struct ui_action_button consent = confirm;
        if (is_status) consent.says = "同意后即登记并存证，不可删除。";
        DEFER(json_unref) json_t *advice = fee_form_advice_on_move(o->loan->history, entry->suit);
        if (manual_entry_moves_fee(entry)) consent.says = json_string_value(advice);
        add_button_for_manually_entered_event(consent, entry, actions);
        add_button_for_manually_entered_event(back, entry, actions);
        return actions;
    }
    if (!account_role_allows(o->who, ACT_SUIT_ENTER)) return actions;
    DEFER(json_unref) json_t *known = json_pack("{s:s}", "suit", entry->suit);
    if (event_kind_may_be_entered_by_hand(entry->kind))
        json_array_append_new(actions, button_to_enter_event_json(o, entry->form, known, entry));
    json_array_append_new(actions, property_form_correction(o, entry));
    add_button_for_manually_entered_event(undo, entry, actions);
    return actions;
}
