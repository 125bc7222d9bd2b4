#include "api/litigation/suit/hand_in_route.h"

#include "api/litigation/record_edit_actions.h"
#include "api/litigation/suit_commands.h"
#include "app/audit_note.h"
#include "app/litigation/filing/hand_in_form.h"
#include "app/litigation/suit/suit_access.h"
#include "base/refusal.h"
#include "host/error_text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { HAND_IN_TOGETHER_MAX = 200 };

static enum gz_err hand_in_if_permitted(const struct litigation_context *l,
                                        const struct hand_in_request *r, struct buf *why)
{
    TRY(suit_access_check(l, r->context.permit, r->reference, why));
    return hand_in_form_submit(l, r, why);
}

/* Adds the suit to `filed` or `refused`. A refusal does not stop the other suits. */
static enum gz_err hand_in_one(const struct litigation_context *l, const struct hand_in_request *r,
                               json_t *filed, json_t *refused)
{
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = hand_in_if_permitted(l, r, &why);
    if (e == GZ_OK)
        return json_append(filed, json_stringn((const char *)r->reference.p, r->reference.n));
    audit_note_mark_last_object_refused(err_name(e));
    if (why.n == 0) TRY(buf_add_str(&why, error_text(e)));
    return json_append(refused,
                       JSON_OBJECT_OF(PUT("reference", r->reference), PUT("why", buf_bytes(&why))));
}

static enum gz_err post_hand_ins(void *ctx, struct page_call *call, json_t **answer)
{
    const struct case_site   *site = ctx;
    const json_t             *wanted = json_object_get(call->body, "references");
    const size_t              n = json_array_size(wanted);
    DEFER(json_unref) json_t *filed = json_array(), *refused = json_array();
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    if (n == 0 || n > HAND_IN_TOGETHER_MAX)
        return refusef(&call->why, GZ_MALFORMED, "请选择 1 至 %d 件案件后登记",
                       HAND_IN_TOGETHER_MAX);
    TRY(litigation_context_acquire(site->pool, &l, &call->why));
    struct hand_in_request r = {.context = {l->bank, l->db, &call->who, &call->permit, call->now},
                                .answers = call->body};
    TRY(read_form_field_upload(call, "proof", &r.proof));
    /* A receipt for several suits would show other customers' names in each loan's records. */
    if (n > 1 && r.proof.n > 0)
        return refuse(&call->why, GZ_MALFORMED, "“收件凭证”只能逐案上传：请分别登记");
    JSON_EACH(one, wanted) {
        r.reference = bytes_str(json_is_string(one) ? json_string_value(one) : "");
        TRY(hand_in_one(l, &r, filed, refused));
    }
    if (json_array_size(filed) > 0) l->on_new_records(l->ctx);
    return json_assign_or_fail_if_null(answer,
                                       json_pack("{s:O, s:O}", "filed", filed, "refused", refused));
}

const struct page_route hand_in_route = {"POST /api/hand-ins", post_hand_ins};
