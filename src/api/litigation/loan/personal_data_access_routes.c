#include "api/litigation/loan/personal_data_access_routes.h"

#include "api/litigation/loan/export_requests_json.h"
#include "api/action_reason_parser.h"
#include "api/sensitive_action_checks.h"
#include "app/audit_note.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/sought_values.h"
#include "app/loan/loan_access_scope.h"
#include "app/people/export_approval.h"
#include "app/people/field_unmasking_limit.h"
#include "base/text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

#define EXPORT_IS_MISSING "导出申请不存在，或属于其他机构"

static enum gz_err add_reason_to_client_error(struct page_call *call, enum gz_err e,
                                              const char *why)
{
    if (e == GZ_MISSING || e == GZ_MALFORMED || e == GZ_DENIED || e == GZ_CONFLICT)
        TRY(buf_add_str(&call->why, why));
    return e;
}

static enum gz_err acquire_litigation_context(void *ctx, struct page_call *call,
                                              struct litigation_context **l)
{
    return litigation_context_acquire(((const struct litigation_pages_context *)ctx)->site->pool, l,
                                      &call->why);
}

/* --- revealing the full value of one masked field --------------------------------------------- */

static enum gz_err read_field_to_reveal(const struct litigation_context *l,
                                        const struct page_call *call, struct loan_facts *f,
                                        struct sought_values *values, struct bytes *text)
{
    const char        *field = json_member_str(call->body, "field");
    const struct bytes handle = bytes_str(json_member_str(call->body, "loan"));
    const struct bytes record = json_member_bytes(call->body, "record");
    int64_t            id;
    TRY(search_matter(l->db, handle, &id));
    TRY(loan_check_user_access_and_audit(l->bank, l->db, &call->permit, id));
    TRY(loan_facts_read_searchable_records(l->bank, l->db, handle, f));
    const struct voucher_record *r =
        record.n == 0 ? loan_first_contract(f) : loan_record_by_evidence_number(f, record);
    *text = loan_field_value(f, r, field);
    if (text->n == 0 && record.n == 0) TRY(sought_values_read(l->bank, l->db, f, values));
    POOL_EACH(v, *values)
        if (v->record.n == 0 && v->mask != MASK_NONE && strcmp(v->field, field) == 0)
            *text = v->text;
    return text->n == 0 ? GZ_MISSING : GZ_OK;
}

static enum gz_err post_reveal_masked_field(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(loan_facts_fini) struct loan_facts                     f = {0};
    DEFER(sought_values_fini) struct sought_values               values = {0};
    DEFER(buf_fini) struct buf                                   reason = {0};
    struct bytes                                                 text = {0};
    /* Revealing a masked field always needs a stated reason. The generic access check demands one
     * only if staff must use real-name accounts (setting `people: named`), so this handler checks
     * it too. */
    TRY(request_read_reason_for_action(call->request, call->body, &reason));
    if (!text_says_something(buf_bytes(&reason)))
        return sensitive_action_write_refusal(call, VERDICT_REASON, "请选择查看理由");
    TRY(acquire_litigation_context(ctx, call, &l));
    TRY(add_reason_to_client_error(call, read_field_to_reveal(l, call, &f, &values, &text),
                                   "贷款或字段不存在，或属于其他支行"));
    const enum gz_err e = count_unmasking_against_limit(l->db, call->who.id, call->now);
    if (e == GZ_LIMIT)
        return sensitive_action_write_refusal(call, VERDICT_LIMIT,
                                              "每 10 分钟限查看 5 次，每日限 30 次：请稍后重试");
    TRY(e);
    return json_assign_or_fail_if_null(answer, json_pack("{ss%}", "text", text.p, text.n));
}

/* --- requesting, approving and downloading exports of loan data ------------------------------- */

static enum gz_err get_export_requests(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(acquire_litigation_context(ctx, call, &l));
    return export_request_list_json(
        &(struct export_context){l, &call->permit, call->now, &call->why}, answer);
}

static enum gz_err post_export_request(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   selection = {0};
    struct export_request x = {.requested_by = call->who.id, .requested_s = call->now.s};
    const struct bytes    unit = permission_requester_unit(&call->permit);
    char                  number[EXPORT_NUMBER_SIZE];
    memcpy(x.sub_branch, unit.p, unit.n);
    while (x.kind < EXPORT_KINDS && !json_member_is(call->body, "kind", export_kind_label(x.kind)))
        x.kind++;
    while (export_purposes[x.purpose].word != NULL &&
           !json_member_is(call->body, "reason", export_purposes[x.purpose].word))
        x.purpose++;
    if (x.kind == EXPORT_KINDS || export_purposes[x.purpose].word == NULL)
        return add_reason_to_client_error(call, GZ_MALFORMED, "请选择导出内容和用途");
    TRY(acquire_litigation_context(ctx, call, &l));
    const struct export_context w = {l, &call->permit, call->now, &call->why};
    TRY(export_select_by_contract_numbers(&w, bytes_str(json_member_str(call->body, "contracts")),
                                          &x, &selection));
    DB_BEGIN(l->db);
    TRY(export_request_add(l->db, &x, buf_bytes(&selection)));
    audit_note_add_accessed_object(bytes_str(export_request_number(&x, number)));
    audit_note_set_number_of_items_listed((size_t)x.rows_n);
    TRY(db_commit(l->db));
    *answer = json_pack("{ss}", "number", number);
    return GZ_OK;
}

/* Parses an export number such as DC000012. Anything else gives 0, which no export has. */
static int64_t parse_export_number_to_id(struct bytes number)
{
    uint64_t id = 0;
    size_t   at = 2;
    if (!bytes_starts(number, BYTES_LIT("DC"))) return 0;
    while (at < number.n && number.p[at] == '0') at++;
    return text_to_u64(bytes_slice(number, at, number.n), INT64_MAX, &id) == GZ_OK ? (int64_t)id
                                                                                   : 0;
}

static enum gz_err change_export_request_state(struct db *db, struct page_call *call,
                                               enum export_state new_state)
{
    const char       *why = EXPORT_IS_MISSING;
    const enum gz_err e =
        export_request_change_state(db, parse_export_number_to_id(call->path_values[0]),
                                    &call->permit, new_state, call->now, &why);
    if (e == GZ_DENIED && call->permit.act == ACT_EXPORT_ALLOW)
        return sensitive_action_write_refusal(call, VERDICT_SAME_PERSON, why);
    return add_reason_to_client_error(call, e, why);
}

static enum gz_err post_export_request_decision(void *ctx, struct page_call *call, json_t **)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(acquire_litigation_context(ctx, call, &l));
    const char *act = json_member_str(call->body, "act");
    if (strcmp(act, "allow") == 0) return change_export_request_state(l->db, call, EXPORT_APPROVED);
    if (strcmp(act, "deny") == 0) return change_export_request_state(l->db, call, EXPORT_DENIED);
    if (strcmp(act, "withdraw") == 0)
        return change_export_request_state(l->db, call, EXPORT_WITHDRAWN);
    return add_reason_to_client_error(call, GZ_MALFORMED, "act 须为 allow、deny 或 withdraw");
}

/* Sends the export's ZIP. The export is marked as downloaded only after the file is built, so a
 * failure does not require a new approval. */
static enum gz_err download_export(void *ctx, struct page_call *call, json_t **)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   selection = {0}, watermark = {0};
    struct export_request                                        x;
    struct permission_request                                    reading = call->permit;
    const char                                                  *why = EXPORT_IS_MISSING;
    char number[EXPORT_NUMBER_SIZE], at[EXPORT_TIME_SIZE];
    TRY(acquire_litigation_context(ctx, call, &l));
    enum gz_err e =
        export_request_get(l->db, parse_export_number_to_id(call->path_values[0]), &x, &selection);
    if (e == GZ_OK)
        e = export_request_check_state_change(&x, &call->permit, EXPORT_DOWNLOADED, call->now,
                                              &why);
    if (e != GZ_OK) return add_reason_to_client_error(call, e, why);
    TRY(buf_addf(&watermark, "%s（%s） %s 导出编号 %s", call->who.person, call->who.name,
                 export_time_text(call->now.s, at), export_request_number(&x, number)));
    /* Use the permission for requesting exports, so that the user's access to each loan is checked
     * again. */
    reading.act = ACT_EXPORT_ASK;
    const struct export_context w = {l, &reading, call->now, &call->why};
    audit_note_set_number_of_items_listed((size_t)x.rows_n);
    TRY(export_write_archive(&w, x.kind, buf_bytes(&selection), buf_bytes(&watermark),
                             &call->reply->body));
    TRY(change_export_request_state(l->db, call, EXPORT_DOWNLOADED));
    call->reply->content_type = "application/zip";
    call->reply->status = 200;
    return GZ_OK;
}

const struct page_route disclosure_page_routes[] = {
    {"POST /api/reveal", post_reveal_masked_field},
    {"GET /api/exports", get_export_requests},
    {"POST /api/exports", post_export_request},
    {"POST /api/exports/{id}/events", post_export_request_decision},
    {"POST /api/exports/{id}/file", download_export},
};
const size_t disclosure_page_routes_n = COUNT_OF(disclosure_page_routes);
