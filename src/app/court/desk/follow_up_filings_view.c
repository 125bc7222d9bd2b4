#include "app/court/desk/follow_up_filings_view.h"

#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/evidence/verify_filed_evidence.h"
#include "app/court/filing/filing_review_checklist.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/late_filing_warning.h"
#include "app/case_participant_roster.h"
#include "app/plaintiff_response_to_defendant.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/suit_field_schema.h"

/* --- which actions the user may take on a follow-up filing ------------------------------------ */

enum gz_err follow_up_why_user_cannot_grant(const struct decoded_suit *c,
                                            const struct filing_row *request, const char **out)
{
    DEFER(json_unref) json_t *late = late_filing_warning_json(&c->status.progress, request, NULL);
    DEFER(filing_row_fini) struct filing_row first = {0};
    *out = NULL;
    if (suit_request_is_for_clerk(request)) {
        if (late != NULL && !account_role_allows(&c->desk->user, ACT_DESK_RULE))
            *out = "该申请的期限存疑：须由法官决定";
        return GZ_OK;
    }
    if (court_case_explain_why_filing_is_barred(&c->status.progress, request->kind) != NULL)
        *out = "原案已终结，不能再准许";
    else if (strcmp(request->kind, "withdrawal") == 0 && c->suit->state < COURT_ACCEPTED)
        *out = "本案可能已发送办案系统：取得案号后方可准许撤诉";
    if (*out != NULL || strcmp(request->kind, "amendment") != 0) return GZ_OK;
    /* Amendments are granted in order, because each applies on top of the previous one. */
    TRY(filing_row_oldest_pending_follow_up(c->desk->db, c->suit->id, BYTES_LIT("amendment"),
                                            &first));
    if (first.id != request->id) *out = "此前另有一份变更申请：请先就该申请作出裁定";
    return GZ_OK;
}

static enum gz_err add_available_follow_up_actions(const struct decoded_suit *c,
                                                   const struct filing_row *f, json_t *actions)
{
    const char *obstacle, *yes = suit_request_is_for_clerk(f) ? "register" : "grant";
    if (staff_court_is_appeal_court_for(c->desk, c->suit)) return GZ_OK;
    TRY(follow_up_why_user_cannot_grant(c, f, &obstacle));
    if (obstacle == NULL && staff_may_perform_action(c->desk, yes))
        (void)json_array_append_new(actions, json_string(yes));
    if (!suit_request_is_statement(f) && staff_may_perform_action(c->desk, "refuse"))
        (void)json_array_append_new(actions, json_string("refuse"));
    return GZ_OK;
}

/* --- listing what a requested amendment would change in the suit ------------------------------ */

struct follow_up_list_builder {
    const struct decoded_suit *suit;
    const json_t              *policy;
    json_t                    *list;
};

/* Appends {"label", "before", "after"} to `changes` if the two values differ. Takes ownership of
 * `label`. */
static void add_change_if_different(json_t *changes, json_t *label, const char *before,
                                    const char *after)
{
    json_t *change = json_pack("{s:o, s:s, s:s}", "label", label, "before", before, "after", after);
    if (strcmp(before, after) != 0) (void)json_array_append(changes, change);
    json_decref(change);
}

/* Appends the complaint's amounts, dates and rates that an amendment changes. Changed texts are
 * left out, since they can be read in the request itself. */
static void add_complaint_field_changes(const struct follow_up_list_builder *s,
                                        const json_t *amended, json_t *changes)
{
    const json_t *before = s->suit->filing.elements;
    JSON_EACH(row, json_object_get(s->policy, "elements")) {
        const char *name = json_member_str(row, "name");
        if (amended == NULL || !spaced_list_contains_word(BYTES_LIT("money date rate"),
                                                          json_member_bytes(row, "type")))
            continue;
        add_change_if_different(changes, json_string(json_member_str(row, "label")),
                                json_member_str(before, name), json_member_str(amended, name));
    }
}

static void add_party_changes(const json_t *parties_json, const json_t *amended, json_t *changes)
{
    static const char *const members[][2] = {
        {"name", "名称"}, {"id_number", "证件号码"}, {"address", "住所地"}, {"phone", "电话"}};
    DEFER(json_unref) json_t *after =
        amended == NULL ? NULL : case_participants_apply_amendment(parties_json, amended);
    const json_t *now;
    size_t        i;
    json_array_foreach(after, i, now) {
        const json_t *old = json_array_get(parties_json, i);
        const char   *name = json_member_str(now, "name");
        const bool    was_named = old != NULL && json_object_get(old, "is_dropped") == NULL;
        const bool    is_named = case_participant_position(amended, now) != 0;
        if (json_member_is(now, "role", "defendant"))
            add_change_if_different(changes, json_string("被告"), was_named ? name : "",
                                    is_named ? name : "");
        for (size_t k = 0; k < COUNT_OF(members) && was_named && is_named; k++)
            add_change_if_different(changes, json_sprintf("%s的%s", name, members[k][1]),
                                    json_member_str(old, members[k][0]),
                                    json_member_str(now, members[k][0]));
    }
}

/* Compares the amended complaint with the evidence. Appends the checks of principal and interest,
 * and every mismatch. */
static enum gz_err add_amendment_evidence_checks(const struct decoded_suit *c,
                                                 const struct filing_row *f, json_t *checks)
{
    DEFER(json_unref) json_t *line = NULL, *evidence = NULL;
    DEFER(loan_records_fini) struct sued_loan_records_and_completeness           held = {0};
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence            proved = {0};
    TRY(merged_filing_json_if_amended(c->desk, c->suit, f, &line));
    DEFER(filing_content_fini) struct filing_content amended = {0};
    TRY(filing_content_decode(line, &amended));
    TRY(filed_evidence_verify(c->desk, c->suit, &amended, &evidence));
    TRY(proved_records_from_evidence(evidence, &proved));
    TRY(loan_records_read(c->desk, c->suit, &amended, &held));
    TRY(comparison_run_all_checks(
        &(struct complaint_comparison_input){line, &proved, &held, c->desk->court->recalculate},
        &compared));
    JSON_EACH(check, compared.checks)
        if (json_member_is(check, "result", "differs") ||
            spaced_list_contains_word(
                BYTES_LIT("/elements/principal /elements/interest /elements/term_interest"
                          " /elements/penalty_interest /elements/compound_interest"),
                json_member_bytes(check, "at")))
            (void)json_array_append(checks, check);
    return GZ_OK;
}

static enum gz_err add_amendment_changes(const struct follow_up_list_builder *s,
                                         const struct filing_row             *f,
                                         const struct filing_content *content, json_t *changes,
                                         json_t *checks)
{
    if (content->amount[0] != 0)
        add_change_if_different(changes, json_string("标的额"), s->suit->filing.amount,
                                content->amount);
    add_complaint_field_changes(s, content->elements, changes);
    add_party_changes(s->suit->filing.participants_json, content->participants_json, changes);
    return content->elements == NULL ? GZ_OK : add_amendment_evidence_checks(s->suit, f, checks);
}

/* --- encoding one follow-up filing as JSON ---------------------------------------------------- */

/* Returns, as JSON, the assets named in a request to freeze assets. An asset counts as handled only
 * if it was frozen or released after the request arrived, since the request may be for renewing an
 * earlier freeze. */
static json_t *freeze_request_assets_json(const struct decoded_suit   *c,
                                          const struct court_status   *status,
                                          const struct filing_content *content)
{
    json_t *list = json_array();
    POOL_EACH(asset, content->assets) {
        const struct docket_entry *last = last_freeze_entry_of_asset(&c->status.progress, asset);
        const bool is_done = last != NULL && time_cmp(last->recorded_at, status->received_at) >= 0;
        json_t    *row = JSON_OBJECT_OF(
            PUT("kind_label", docket_outcome_label(docket_outcome_from_name(asset->kind))),
            PUT_IF(last != NULL, "until", json_of_date_unless_unset(last->until)),
            PUT("is_released", docket_entry_has_code(last, DOCKET_BIT(RELEASED))),
            PUT("is_open", (bool)(!is_done && status->progress.state == COURT_ACCEPTED)));
        (void)json_object_update(row, asset->stored);
        (void)json_array_append_new(list, row);
    }
    return list;
}

static json_t *follow_up_evidence_json(const json_t *policy, const struct evidence_results *results,
                                       const struct filing_content *content)
{
    json_t *list = json_array();
    POOL_EACH(item, content->evidence) {
        const char *result = evidence_result_of(results, item->number).code;
        (void)json_array_append_new(
            list,
            JSON_OBJECT_OF(PUT("number", item->number), PUT("name", item->name),
                           PUT("sm3", item->sm3), PUT("result", result),
                           PUT("result_label", label_of_code_in_acceptance_rules(policy, result))));
    }
    return list;
}

/* Returns the documents of a follow-up filing: first those that were filed, then those in its
 * docket, which are the verification report and the ruling. */
static json_t *follow_up_documents_json(const json_t *status, const json_t *filing_json)
{
    json_t *list = json_array();
    (void)json_array_extend(list, json_object_get(filing_json, "documents"));
    JSON_EACH(entry, json_object_get(status, "docket"))
        (void)json_array_extend(list, json_object_get(entry, "files"));
    return list;
}

static const char *settlement_state_label(const struct court_case_progress *suit,
                                          enum court_filing_state           state)
{
    if (state == COURT_RECEIVED)
        return court_case_explain_why_filing_is_barred(suit, "settlement") == NULL ? "待调解"
                                                                                   : "不再调解";
    if (state == COURT_REFUSED) return "不予调解";
    return state == COURT_WITHDRAWN ? "已由新申请取代" : "已同意调解";
}

static const char *follow_up_state_label(const struct decoded_suit *c, const struct filing_row *f)
{
    const bool is_registered = suit_request_is_for_clerk(f);
    if (suit_request_is_settlement(f)) return settlement_state_label(&c->status.progress, f->state);
    if (f->state == COURT_RECEIVED) return is_registered ? "待登记" : "待裁定";
    if (f->state == COURT_REFUSED) return is_registered ? "不予受理" : "不准许";
    if (plaintiff_response_kind_from_code(bytes_str(f->kind)) != RESPONSE_KINDS) return "已入卷";
    return is_registered ? "已登记" : strcmp(f->kind, "evidence") == 0 ? "已入卷" : "已准许";
}

static enum gz_err add_follow_up_to_list(void *ctx, const struct filing_row *f)
{
    const struct follow_up_list_builder                 *s = ctx;
    const struct decoded_suit                           *c = s->suit;
    const bool                                           waits = f->state == COURT_RECEIVED;
    DEFER(filing_content_fini) struct filing_content     line = {0};
    DEFER(court_status_fini) struct court_status         status = {0};
    DEFER(evidence_results_fini) struct evidence_results results = {0};
    /* Supplements are shown on the suit's review page, not in this list */
    if (strcmp(f->kind, "supplement") == 0) return GZ_OK;
    TRY(filing_content_read(c->desk, f, &line));
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &status));
    TRY(evidence_results_decode(status.stored, &results));
    json_t *changes = json_array(), *checks = json_array(), *acts = json_array();
    json_t *late = waits || strcmp(f->kind, "evidence") == 0
                       ? late_filing_warning_json(&c->status.progress, f, &line)
                       : NULL;
    json_t *one = JSON_OBJECT_OF(
        PUT("reference", f->reference), PUT("version", f->version), PUT("kind", f->kind),
        PUT("kind_label", label_of_code_in_acceptance_rules(s->policy, f->kind)),
        PUT("state", court_filing_state_name(f->state)),
        PUT("state_label", follow_up_state_label(c, f)), PUT("received_at", status.received_at),
        PUT_IF(line.amount[0] != 0, "amount", line.amount), PUT_IF_ANY("late", late),
        PUT("papers", follow_up_documents_json(status.stored, line.stored)),
        PUT("evidence", follow_up_evidence_json(s->policy, &results, &line)),
        PUT("things", freeze_request_assets_json(c, &status, &line)), PUT("changes", changes),
        PUT("checks", checks), PUT("acts", acts));
    if (json_array_insert_new(s->list, 0, one) != 0) return GZ_MEMORY;
    if (waits && strcmp(f->kind, "amendment") == 0)
        TRY(add_amendment_changes(s, f, &line, changes, checks));
    return waits ? add_available_follow_up_actions(c, f, acts) : GZ_OK;
}

enum gz_err follow_up_filings_json(const struct decoded_suit *c, const json_t *policy, json_t **out)
{
    DEFER(json_unref) json_t     *list = json_array();
    struct follow_up_list_builder s = {c, policy, list};
    TRY(filing_row_list_follow_ups(c->desk->db, c->suit->id, add_follow_up_to_list, &s));
    *out = json_incref(list);
    return GZ_OK;
}
