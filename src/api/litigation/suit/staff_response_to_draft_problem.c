/* Validates and stores the staff's response to a problem or requested change that holds up a suit's
 * draft. */
#include <string.h>

#include "api/litigation/suit/buttons_to_fix_suit_draft.h"
#include "api/litigation/suit/next_steps_panel_state.h"
#include "api/litigation/suit/next_steps_panel.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* A request in which staff respond to a problem that holds up a suit's draft, and that response as
 * the JSON to be stored. */
struct draft_problem_response_request {
    struct page_call *call;
    const char       *action_name, *problem_key;
    json_t           *answer;
};

static const struct draft_change_request *find_open_change_request(
    const struct next_steps_panel_state *n, const char *key)
{
    POOL_EACH(asked, n->open_items.items)
        if (strcmp(asked->key, key) == 0) return asked;
    return NULL;
}

/* Returns the text of the failed pre-suit check with this key, as a new reference. Returns NULL if
 * there is no such check that staff may override. */
static json_t *find_message_of_overridable_failed_check(const struct next_steps_panel_state *n,
                                                        const char                          *key)
{
    POOL_EACH(f, n->screening_today.findings) {
        DEFER(json_unref) json_t *own = screening_override_storage_key(f->id);
        if (own != NULL && strcmp(json_string_value(own), key) == 0 && f->can_override)
            return screening_join_texts_of_results_with_code(&n->screening_today.findings, f->id);
    }
    return NULL;
}

static enum gz_err copy_reason_into_staff_response(const struct draft_problem_response_request *a,
                                                   size_t max_bytes)
{
    return change_request_answer_put_reason(a->answer, json_member_bytes(a->call->body, "why"),
                                            max_bytes, &a->call->why);
}

static enum gz_err store_choice_to_resend_or_not_sue(const struct draft_problem_response_request *a)
{
    const struct bytes keyword = json_member_bytes(a->call->body, "way");
    const char        *done_text = success_message_of_resend_or_not_sue(keyword);
    const bool         is_end = strcmp(a->problem_key, OPEN_ITEM_END) == 0;
    if (done_text == NULL || is_end != bytes_starts(keyword, BYTES_LIT("end:")))
        return refuse(&a->call->why, GZ_MALFORMED, "不支持该处理方式：请刷新页面");
    TRY(json_put(a->answer, "way", json_of_bytes(keyword)));
    return json_put(a->answer, "did", json_string(done_text));
}

static enum gz_err attach_draft_edits_to_staff_response(
    const struct next_steps_panel_state *n, const struct draft_problem_response_request *a,
    const struct draft_change_request *request)
{
    const json_t *edits = n->view->problems.changes.text_changes;
    if (edits == NULL)
        return refuse(
            &a->call->why, GZ_CONFLICT,
            "本版本之后尚无新的修改（还款等新增记录不计）：请先修改，或点击“不修改，说明理由”");
    DEFER(json_unref) json_t *amended = change_request_filter_edits(request, edits);
    if (json_array_size(amended) == 0)
        return refuse(&a->call->why, GZ_CONFLICT,
                      "本项须提交新文件：请先替换或补充证据，或点击“不修改，说明理由”");
    DEFER(json_unref) json_t *left =
        edits_not_answering_any_request(&n->open_items, &n->view->row, amended);
    return json_put(a->answer, "changes",
                    select_edits_answering_request(request->title, left, amended));
}

static enum gz_err build_response_to_change_request(const struct next_steps_panel_state         *n,
                                                    const struct draft_problem_response_request *a,
                                                    const struct draft_change_request *request)
{
    json_object_set_new(a->answer, "words", json_string(request->title));
    if (strcmp(a->action_name, "explain") == 0)
        return copy_reason_into_staff_response(a, CHANGE_REQUEST_REASON_MAX);
    if (strcmp(a->action_name, "again") == 0 && change_request_takes_reseal(request))
        return store_choice_to_resend_or_not_sue(a);
    if (strcmp(a->action_name, "mended") != 0)
        return refuse(&a->call->why, GZ_MALFORMED, "本项不支持该答复方式：请刷新页面");
    return attach_draft_edits_to_staff_response(n, a, request);
}

static enum gz_err build_staff_response_to_draft_problem(const struct next_steps_panel_state   *n,
                                                         struct draft_problem_response_request *a)
{
    const bool is_end = strcmp(a->action_name, "end") == 0 && n->view->row.id == 0;
    if (is_end) a->problem_key = OPEN_ITEM_END;
    TRY(json_put(a->answer, "key", json_string(a->problem_key)));
    if (is_end) {
        json_object_set_new(a->answer, "words", json_string(""));
        TRY(store_choice_to_resend_or_not_sue(a));
        return copy_reason_into_staff_response(a, CHANGE_REQUEST_REASON_MAX);
    }
    if (strcmp(a->action_name, "undo") == 0 &&
        change_requests_find_answer(&n->open_items, a->problem_key).is_given)
        return GZ_OK;
    const struct draft_change_request *asked = find_open_change_request(n, a->problem_key);
    if (asked != NULL) return build_response_to_change_request(n, a, asked);
    if (strcmp(a->action_name, "explain") != 0 ||
        json_object_set_new(a->answer, "words",
                            find_message_of_overridable_failed_check(n, a->problem_key)) != 0)
        return refuse(&a->call->why, GZ_CONFLICT, "本项已不存在，或不支持该答复方式：请刷新页面");
    return copy_reason_into_staff_response(a, DECISION_MAX);
}

enum gz_err draft_problem_store_staff_response(const struct litigation_context *l,
                                               struct page_call *call, struct suit_view *v)
{
    DEFER(next_steps_panel_fini) struct next_steps_panel_state n = {
        .l = l, .call = call, .view = v};
    DEFER(json_unref) json_t             *answer = json_object();
    struct draft_problem_response_request a = {call, json_member_str(call->body, "act"),
                                               json_member_str(call->body, "demand"), answer};
    TRY(next_steps_panel_load(&n));
    TRY(build_staff_response_to_draft_problem(&n, &a));
    return store_answer_to_suit_draft_problem(l, &call->who, v->facts.matter_id, answer, call->now);
}
