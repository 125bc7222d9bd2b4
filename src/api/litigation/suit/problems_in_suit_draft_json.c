/* Encodes the problems and requested changes that hold up a suit's draft, each with the buttons
 * that resolve it. */
#include <stdlib.h>
#include <string.h>

#include "api/litigation/suit/buttons_to_fix_suit_draft.h"
#include "api/litigation/suit/next_steps_panel_state.h"
#include "api/ui_action_button.h"
#include "app/litigation/notice/explain_why_principal_is_not_due.h"
#include "app/litigation/settings/suit_settings.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static bool may_edit_suit(const struct next_steps_panel_state *n)
{
    return next_steps_panel_has_work_left(n) && account_role_allows(&n->call->who, ACT_SUIT_AMEND);
}

static struct draft_problem_context make_draft_problem_context(
    const struct next_steps_panel_state *n, const json_t *suit, const char *key)
{
    return (struct draft_problem_context){.next_draft = n->has_next_draft ? &n->next_draft : NULL,
                                          .facts = &n->view->facts,
                                          .suit = suit,
                                          .reference = n->view->row.reference,
                                          .problem_key = key};
}

static json_t *staff_response_to_draft_problem_json(const struct change_request_answer *answer)
{
    char              at[TIME_TEXT_SIZE];
    const struct time then = {.s = answer->at_ms / 1000};
    if (!answer->is_given) return NULL;
    return json_pack("{s:s*, s:s*, s:O*, s:s*, s:s*}", "why", answer->why, "did", answer->action,
                     "changes", answer->changes, "by", answer->by, "at",
                     then.s == 0 ? NULL : time_encode(then, BEIJING_MINUTES, at));
}

/* Returns the actions in `actions` that the user may take. A user who may not edit the suit keeps
 * only the links, which still help: a reviewer, for example, can change the settings. */
static json_t *filter_actions_by_permission(const struct next_steps_panel_state *n, json_t *actions)
{
    for (size_t i = json_array_size(actions); !may_edit_suit(n) && i-- > 0;)
        if (json_object_get(json_array_get(actions, i), "to") == NULL)
            json_array_remove(actions, i);
    return actions;
}

static void add_button_to_undo_staff_response(const char *key, json_t *actions)
{
    const struct ui_action_button a = {
        .key = "undo", .extra_body_fields = json_pack("{s:s}", "demand", key), .name = "修改答复"};
    json_array_append_new(actions, ui_action_button_json(&a));
}

static void add_change_request_row(struct next_steps_panel_state     *n,
                                   const struct draft_change_request *request)
{
    const struct change_request_answer *answer = &request->answer;
    const struct draft_problem_context  p =
        make_draft_problem_context(n, n->screening_today.suit, request->key);
    const char *asker = request->from == REQUESTED_BY_COURT ? "法院" : "复核人";
    json_t     *actions = json_array();
    /* A reviewer's request for changes is closed once the suit has been drafted again. */
    const bool  is_closed =
        request->from == REQUESTED_BY_REVIEWER && n->view->row.state != SUIT_RETURNED;
    if (!answer->is_given) add_fix_buttons_for_change_request(&p, request, actions);
    if (!answer->is_given || (answer->why != NULL && !is_closed))
        draft_problem_add_explain_button(request->key, asker, answer->why, actions);
    if (answer->by != NULL && !is_closed) add_button_to_undo_staff_response(request->key, actions);
    n->blocking_count += !answer->is_given;
    json_array_append_new(
        n->problems_json,
        JSON_OBJECT_OF(
            PUT("key", request->key), PUT("from", change_request_source_name(request->from)),
            PUT("code", request->code), PUT("words", request->title), PUT("says", request->detail),
            PUT("grade", "stop"), PUT("acts", filter_actions_by_permission(n, actions)),
            PUT_IF_ANY("answer", staff_response_to_draft_problem_json(answer))));
}

/* Returns the message of a failed pre-suit check, adding the defendant's name if it concerns one. A
 * message such as "请补填：被告类型" (fill in the defendant's type) would not say whom it means. */
static json_t *failed_pre_suit_check_message(const json_t                  *suit,
                                             const struct screening_result *finding)
{
    static const char pointer_prefix[] = "/defendants/";
    const char       *place = finding->place, *reason = finding->reason;
    if (strncmp(place, pointer_prefix, strlen(pointer_prefix)) != 0) return json_string(reason);
    const json_t *d = json_array_get(json_object_get(suit, "defendants"),
                                     strtoul(place + strlen(pointer_prefix), NULL, 10));
    if (json_object_get(d, "name") == NULL) d = json_object_get(d, "operator");
    const char *name = json_member_str(d, "name");
    return name[0] == 0 ? json_string(reason) : json_sprintf("%s（%s）", reason, name);
}

/* Lists a party's conflicting addresses in full. The failed check's own message omits them, but
 * staff must read both to choose one. */
static json_t *conflicting_addresses(const struct screening_result *finding)
{
    json_t *text = json_string("");
    if (finding->id != SCREENING_CONFLICT_ADDRESS &&
        finding->id != SCREENING_CONFLICT_NEWER_ADDRESS)
        return text;
    JSON_EACH(row, finding->values) {
        DEFER(json_unref) json_t *previous = text;
        if (previous == NULL) return NULL;
        text = json_sprintf("%s%s：%s。", json_string_value(previous),
                            json_member_str(json_object_get(row, "source"), "system"),
                            json_member_str(row, "value"));
    }
    return text;
}

static json_t *address_conflict_advice(const struct screening_result *finding)
{
    DEFER(json_unref) json_t *addresses = conflicting_addresses(finding);
    if (addresses == NULL) return NULL;
    const char *effect = finding->effect;
    const char *remedy = finding->override_reason != NULL ? "" : finding->remedy;
    return json_sprintf("%s%s%s%s%s", json_string_value(addresses), effect,
                        effect[0] == 0 ? "" : "。", remedy, remedy[0] == 0 ? "" : "。");
}

/* Returns the key that identifies a failed pre-suit check's row on the page. The key is never
 * stored. It stays the same across reloads, so that a form opened in that row stays open. */
static json_t *row_key_of_failed_pre_suit_check(const struct screening_result *finding,
                                                bool                           is_from_today)
{
    return json_sprintf("%s/%s/%s/%s", is_from_today ? "today" : "draft",
                        screening_finding_definition_of(finding->id)->code, finding->place,
                        finding->reason);
}

/* If the failed check says that the loan is not yet due, works out why, for example from a notice
 * that demanded early repayment. Returns an empty struct for any other check, or if the debt cannot
 * be calculated. */
static struct why_principal_is_not_due explain_loan_not_yet_due(
    const struct next_steps_panel_state *n, const struct screening_result *finding)
{
    const struct loan_facts        *f = &n->view->facts;
    struct why_principal_is_not_due call = {0};
    if (finding->id != SCREENING_LOAN_NOT_DUE ||
        explain_why_principal_is_not_due(f, suit_settings_interest_rules(n->l->settings, f),
                                         date_in_beijing(n->call->now), &call) != GZ_OK)
        return (struct why_principal_is_not_due){0};
    return call;
}

/* Returns the response with which a person overrode a failed pre-suit check, if any. If the
 * override was entered while drafting, only its reason is known. */
static struct change_request_answer find_staff_override_of_failed_check(
    const struct next_steps_panel_state *n, const struct screening_results *findings,
    const struct screening_result *finding)
{
    const char *decision = finding->override_reason;
    if (decision == NULL) return (struct change_request_answer){0};
    const struct change_request_answer given =
        screening_find_override_reason(&n->open_items, findings, finding->id);
    if (given.why != NULL && strcmp(given.why, decision) == 0) return given;
    return (struct change_request_answer){.is_given = true, .why = decision};
}

/* Adds a row for one failed pre-suit check. A failure blocks a new draft only if it was found
 * today, not when the existing draft was made. A new draft verifies the files again. */
static void add_row_for_failed_pre_suit_check(struct next_steps_panel_state *n, const json_t *suit,
                                              const struct screening_results *findings,
                                              const struct screening_result  *f)
{
    const char *decision = f->override_reason;
    const bool  is_todays = findings == &n->screening_today.findings;
    const bool  is_stop = f->level == SCREENING_STOP;
    const bool  has_reason = decision != NULL || f->can_override;
    if (has_reason && f != screening_results_find(findings, f->id)) return;
    /* The row of the answered stop already says that the complaint declares the loan due. */
    if (f->id == SCREENING_PAPER_DECLARES_DUE &&
        screening_results_find(findings, SCREENING_LOAN_NOT_DUE) != NULL)
        return;
    DEFER(json_unref) json_t    *key = has_reason ? screening_override_storage_key(f->id)
                                                  : row_key_of_failed_pre_suit_check(f, is_todays);
    struct draft_problem_context p = make_draft_problem_context(n, suit, json_string_value(key));
    json_t                      *actions = json_array();
    p.screening_result = f;
    p.records = f->records;
    const struct why_principal_is_not_due call = explain_loan_not_yet_due(n, f);
    if (decision == NULL && !call.takes_effect_tomorrow)
        (void)draft_problem_add_fix_buttons(&p, screening_finding_definition_of(f->id)->ui_actions,
                                            actions);
    if (is_todays && f->offers_books) draft_problem_add_books_button(p.problem_key, actions);
    const bool is_not_due = f->id == SCREENING_LOAN_NOT_DUE;
    if (is_todays && is_not_due && decision == NULL) {
        if (!call.takes_effect_tomorrow)
            draft_problem_add_declare_due_button(p.problem_key, actions);
    } else if (is_todays && has_reason)
        draft_problem_add_explain_button(p.problem_key, "复核人", decision, actions);
    struct change_request_answer given = find_staff_override_of_failed_check(n, findings, f);
    if (is_not_due) given.action = DECLARE_DUE_LABEL;
    n->blocking_count += is_stop && is_todays;
    json_array_append_new(
        n->problems_json,
        JSON_OBJECT_OF(
            PUT("key", json_incref(key)), PUT("from", "screening"),
            PUT("code", screening_finding_definition_of(f->id)->code),
            PUT("words", has_reason ? screening_join_texts_of_results_with_code(findings, f->id)
                                    : failed_pre_suit_check_message(suit, f)),
            PUT("says", call.message != NULL ? call.message : address_conflict_advice(f)),
            PUT("grade", is_stop || decision != NULL ? "stop" : "notice"),
            PUT("acts", filter_actions_by_permission(n, actions)),
            PUT_IF_ANY("answer", staff_response_to_draft_problem_json(&given))));
}

/* Whether today's screening cannot repeat the finding. It reads no originals, and it checks no
 * evidence while records await cosigning (draft_forecast.h). */
static bool is_found_only_by_drafting(const struct next_steps_panel_state *n,
                                      const struct screening_result       *f)
{
    const struct screening_finding_definition *row = screening_finding_definition_of(f->id);
    if (row->group == GROUP_PROOF && n->screening_today.facts.rows.unpublished > 0) return true;
    return row->source == SCREENING_FROM_DRAFT || f->id == SCREENING_PAPER_CHECK ||
           f->id == SCREENING_PAPER_LATE;
}

static void add_rows_for_failed_pre_suit_checks(struct next_steps_panel_state *n,
                                                enum screening_severity        level)
{
    POOL_EACH(f, n->screening_today.findings)
        if (n->needs_new_draft &&
            (f->override_reason != NULL ? SCREENING_STOP : f->level) == level &&
            f->id != SCREENING_SCREEN_UNPUBLISHED)
            add_row_for_failed_pre_suit_check(n, n->screening_today.suit,
                                              &n->screening_today.findings, f);
    POOL_EACH(f, n->view->problems.findings)
        if (n->view->row.id != 0 && f->level == level &&
            (!n->needs_new_draft || is_found_only_by_drafting(n, f)))
            add_row_for_failed_pre_suit_check(n, n->view->suit, &n->view->problems.findings, f);
}

/* Adds a row about the repayments recorded since the suit was drafted, with links to their records.
 * If a repayment belongs to another loan, staff should correct the record instead of redrafting. */
static void add_repayments_since_draft(struct next_steps_panel_state *n)
{
    const json_t *ids = n->view->problems.changes.repayments;
    if (json_array_size(n->loan_changes) == 0 || !next_steps_panel_has_work_left(n) ||
        json_array_size(ids) == 0)
        return;
    struct draft_problem_context p = make_draft_problem_context(n, NULL, "changes");
    json_t                      *actions = json_array();
    p.records = ids;
    (void)draft_problem_add_fix_buttons(&p, "record", actions);
    json_array_append_new(n->problems_json, json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:o}", "key",
                                                      p.problem_key, "from", "changes", "code",
                                                      "paid", "words", "起草后新增还款记录", "says",
                                                      "不属于该笔贷款的，请更正该记录。", "grade",
                                                      "notice", "acts", actions));
}

enum gz_err next_steps_panel_list_problems(struct next_steps_panel_state *n)
{
    n->problems_json = json_array();
    if (!next_steps_panel_has_work_left(n)) return GZ_OK;
    if (n->needs_new_draft || n->view->problems.findings.n + n->open_items.items.n > 0) {
        const enum gz_err e =
            next_draft_preview_open(n->l, n->view->facts.matter, &n->view->loaded,
                                    date_in_beijing(n->call->now), &n->next_draft);
        if (e == GZ_MEMORY || e == GZ_IO) return e;
        n->has_next_draft = e == GZ_OK;
    }
    POOL_EACH(asked, n->open_items.items) add_change_request_row(n, asked);
    add_rows_for_failed_pre_suit_checks(n, SCREENING_STOP);
    add_repayments_since_draft(n);
    add_rows_for_failed_pre_suit_checks(n, SCREENING_NOTICE);
    return GZ_OK;
}

json_t *next_steps_panel_json_if_not_suing(const struct next_steps_panel_state *n,
                                           const struct change_request_answer  *decision)
{
    const struct draft_problem_context p = make_draft_problem_context(n, NULL, OPEN_ITEM_END);
    json_t                            *actions = json_array();
    if (may_edit_suit(n))
        (void)draft_problem_add_fix_buttons(
            &p, screening_finding_definition_of(SCREENING_SCREEN_ENDED)->ui_actions, actions);
    return json_pack("{s:o, s:o, s:[], s:[], s:[], s:o}", "title",
                     json_sprintf("该笔贷款不在本系统起诉：%s",
                                  decision->action == NULL ? "" : decision->action),
                     "says",
                     json_sprintf("%s（%s）", decision->why == NULL ? "" : decision->why,
                                  decision->by == NULL ? "" : decision->by),
                     "demands", "changes", "fixed", "acts", actions);
}
