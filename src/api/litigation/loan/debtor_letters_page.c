#include "api/litigation/loan/debtor_letters_page.h"

#include <string.h>

#include "api/litigation/loan/debtor_letter_json.h"
#include "api/page_form_upload.h"
#include "app/check_upload_can_be_opened.h"
#include "app/litigation/notice/record_debtor_letter_delivery.h"
#include "app/litigation/notice/draft_debtor_letters.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* --- recording a letter's sending and delivery, or redrafting it ------------------------------ */

/* The day of a dispatch or a delivery may restart the limitation period, so it has no default. */
static enum gz_err read_letter_event_date(struct page_call *call, const char *label,
                                          struct date *out)
{
    const struct bytes on = json_member_bytes(call->body, "on");
    if (on.n == 0) return refuse_all(&call->why, GZ_MALFORMED, "请按回执填写“", label, "”");
    if (date_decode(on, out) == GZ_OK) return GZ_OK;
    return refuse(&call->why, GZ_MALFORMED, "日期格式应为 2026-01-05");
}

static enum gz_err read_delivery_receipt_file(struct page_call *call, struct bytes *out)
{
    if (page_call_get_uploaded_file(call, "receipt", 2, out))
        return refuse(&call->why, GZ_MALFORMED, "“回执”只能上传一个文件：多页请扫描为一个 PDF");
    *out = (struct bytes){0};
    if (!page_call_get_uploaded_file(call, "receipt", 1, out) || out->n > 0)
        return uploaded_paper_check(*out, &call->why);
    return refuse(&call->why, GZ_MALFORMED, "“回执”文件为空：请重新扫描或拍照");
}

static enum gz_err record_letter_sent(const struct debtor_letter_action_context *d,
                                      struct page_call *call, enum letter_channel channel)
{
    struct letter_dispatch_details s = {.channel = channel,
                                        .tracking = json_member_bytes(call->body, "tracking"),
                                        .phone = json_member_bytes(call->body, "phone")};
    const char                    *label = channel == LETTER_BY_POST   ? "寄出日"
                                           : channel == LETTER_BY_HAND ? "签收日"
                                                                       : "发出日";
    TRY(read_letter_event_date(call, label, &s.on));
    TRY(read_delivery_receipt_file(call, &s.receipt));
    TRY(debtor_letter_record_dispatch(d, call->path_values[0], &s, &call->why));
    d->l->on_new_records(d->l->ctx);
    return GZ_OK;
}

static enum gz_err record_letter_outcome(const struct debtor_letter_action_context *d,
                                         struct page_call *call, enum letter_delivery_status state)
{
    struct letter_delivery_outcome o = {.state = state, .on = date_in_beijing(call->now)};
    /* No deadline depends on the day of a letter's return, so its form has none. */
    if (state != LETTER_RETURNED)
        TRY(read_letter_event_date(call, state == LETTER_ARRIVED ? "送达日" : "拒收日", &o.on));
    TRY(read_delivery_receipt_file(call, &o.receipt));
    TRY(debtor_letter_record_outcome(d, call->path_values[0], &o, &call->why));
    d->l->on_new_records(d->l->ctx);
    return GZ_OK;
}

/* Runs the action that the body names. If a new letter replaces this one, *replacement receives it.
 */
static enum gz_err run_debtor_letter_action(const struct debtor_letter_action_context *d,
                                            struct page_call *call, json_t **replacement)
{
    const char *act = json_member_str(call->body, "act");
    const char *failure = strcmp(act, "failed") == 0 ? json_member_str(call->body, "result") : "";
    if (strcmp(act, "post") == 0) return record_letter_sent(d, call, LETTER_BY_POST);
    if (strcmp(act, "message") == 0) return record_letter_sent(d, call, LETTER_BY_MESSAGE);
    if (strcmp(act, "hand") == 0) return record_letter_sent(d, call, LETTER_BY_HAND);
    if (strcmp(act, "arrived") == 0) return record_letter_outcome(d, call, LETTER_ARRIVED);
    if (strcmp(failure, "拒收") == 0) return record_letter_outcome(d, call, LETTER_REFUSED);
    if (strcmp(failure, "未送达") == 0) return record_letter_outcome(d, call, LETTER_RETURNED);
    if (strcmp(act, "drop") == 0) return debtor_letter_discard(d, call->path_values[0], &call->why);
    if (strcmp(act, "rewrite") == 0)
        return debtor_letter_redraft(d, call->path_values[0], NULL, replacement, &call->why);
    if (strcmp(act, "address") == 0 || strcmp(act, "again") == 0)
        return debtor_letter_redraft(d, call->path_values[0],
                                     json_member_str(call->body, "address"), replacement,
                                     &call->why);
    return refuse(&call->why, GZ_MALFORMED,
                  "请写明 act：post、message、hand、arrived、failed（result 是拒收或"
                  "未送达）、address、again、rewrite 或 drop");
}

/* --- HTTP handlers for the letters to debtors ------------------------------------------------- */

struct debtor_letter_request_context {
    struct litigation_context          *l;
    struct debtor_letter_action_context letter_context;
};

static void letter_request_context_fini(struct debtor_letter_request_context *c)
{
    litigation_context_release(&c->l);
}

static enum gz_err open_letter_request_context(const struct litigation_pages_context *p,
                                               struct page_call                      *call,
                                               struct debtor_letter_request_context  *out)
{
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(litigation_context_acquire(p->site->pool, &out->l, &call->why));
    out->letter_context =
        (struct debtor_letter_action_context){out->l, &call->who, &call->permit, call->now};
    return GZ_OK;
}

static enum gz_err get_debtor_letters(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                                  *p = ctx;
    DEFER(letter_request_context_fini) struct debtor_letter_request_context c = {0};
    TRY(open_letter_request_context(p, call, &c));
    return debtor_letter_list_json(&c.letter_context, p->days, answer);
}

static enum gz_err get_debtor_letter(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(letter_request_context_fini) struct debtor_letter_request_context c = {0};
    DEFER(letter_with_delivery_fini) struct letter_with_delivery            o = {0};
    TRY(open_letter_request_context(ctx, call, &c));
    TRY(stored_letter_read_with_delivery(&c.letter_context, call->path_values[0], &o, &call->why));
    return debtor_letter_detail_json(&c.letter_context, &o, answer);
}

static enum gz_err post_create_debtor_letters(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(letter_request_context_fini) struct debtor_letter_request_context c = {0};
    struct debtor_letters_request asked = {.loans = json_object_get(call->body, "loans"),
                                           .addressee = json_member_str(call->body, "party"),
                                           .reason = json_member_str(call->body, "reason")};
    if (!debtor_letter_kind_from_name(json_member_bytes(call->body, "kind"), &asked.kind))
        return refuse(&call->why, GZ_MALFORMED, "请写明 kind：call、demand 或 guarantor");
    TRY(open_letter_request_context(ctx, call, &c));
    return debtor_letters_draft(&c.letter_context, &asked, answer, &call->why);
}

static enum gz_err post_print_debtor_letters(void *ctx, struct page_call *call, json_t **)
{
    DEFER(letter_request_context_fini) struct debtor_letter_request_context c = {0};
    TRY(open_letter_request_context(ctx, call, &c));
    TRY(debtor_letters_print(&c.letter_context, json_object_get(call->body, "numbers"),
                             &call->reply->body, &call->why));
    call->reply->content_type = "application/pdf";
    call->reply->status = 200;
    return GZ_OK;
}

static enum gz_err post_debtor_letter_action(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(letter_request_context_fini) struct debtor_letter_request_context c = {0};
    DEFER(json_unref) json_t                                               *replacement = NULL;
    TRY(open_letter_request_context(ctx, call, &c));
    TRY(run_debtor_letter_action(&c.letter_context, call, &replacement));
    const struct bytes number =
        replacement != NULL ? json_member_bytes(replacement, "number") : call->path_values[0];
    return json_assign_or_fail_if_null(answer, json_pack("{s:s%}", "number", number.p, number.n));
}

const struct page_route notices_page_routes[] = {
    {"GET /api/notices", get_debtor_letters},
    {"POST /api/notices/write", post_create_debtor_letters},
    {"POST /api/notices/print", post_print_debtor_letters},
    {"GET /api/notices/{id}", get_debtor_letter},
    {"POST /api/notices/{id}/events", post_debtor_letter_action},
};
const size_t notices_page_routes_n = COUNT_OF(notices_page_routes);
