#include "api/litigation/court_callback_route.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "api/audit_request.h"
#include "api/route.h"
#include "app/audit_note.h"
#include "app/litigation/filing/update_filing_state.h"
#include "base/text.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/http_signature.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Finds the court's signing key. Every configured key counts as valid, so the validity dates are
 * unlimited. */
static enum gz_err find_court_key(void *ctx, struct bytes keyid, struct http_signing_key *out)
{
    const struct court_callback_context *site = ctx;
    for (size_t i = 0; i < site->court->http_keys_n; i++) {
        const struct key *k = &site->court->http_keys[i];
        char              id[2 * KEY_ID_SIZE + 1], text[HTTP_KEYID_MAX + 1];
        text_to_hex(BYTES_OF(k->id), id);
        (void)snprintf(text, sizeof text, "%s+%s", k->name, id);
        if (!bytes_eq(keyid, bytes_str(text))) continue;
        *out = (struct http_signing_key){
            .key = *k, .valid_from = {2000, 1, 1}, .valid_until = {9999, 12, 31}};
        return GZ_OK;
    }
    return GZ_MISSING;
}

/* Accepts every nonce. A replayed callback carries a known status and so changes nothing. */
static enum gz_err accept_any_nonce(void *, struct bytes, struct bytes, int64_t)
{
    return GZ_OK;
}

/* Anybody can send a callback, so refusals are logged at most once a minute. */
static void log_refused_callback(const struct http_signature_result *s)
{
    static _Atomic int64_t logged_minute = -1;
    const int64_t          minute = clock_monotonic_ms() / 60000;
    if (atomic_exchange(&logged_minute, minute) != minute)
        log_line(LOG_WARNING, "filing", "a call-back is refused code=%s",
                 http_signature_error_code(s->failed_rule));
}

static enum gz_err verify_court_request_signature(struct court_callback_context *site,
                                                  const struct http_request     *r)
{
    DEFER(http_signature_fini) struct http_signature_result s = {0};

    const struct http_signature_verifier judge = {.base_url = site->base_url,
                                                  .now_s = clock_now().s,
                                                  .ctx = site,
                                                  .find_key = find_court_key,
                                                  .store_nonce = accept_any_nonce};
    enum gz_err                          e = http_signature_check(http_request_head(r), &judge, &s);
    if (e == GZ_OK) e = http_signature_check_body(&s, hash_of(s.key.suite, r->body));
    if (e == GZ_DENIED) log_refused_callback(&s);
    return e;
}

static enum gz_err store_callback_status(struct court_callback_context *site, const json_t *status)
{
    DB_SESSION(db, site->pool);
    return filing_apply_status_and_commit(site->court, db, status);
}

enum gz_err court_callback_handle(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    audit_request_arrived(AT_COURT_CALLBACKS, r);
    const enum gz_err caller = verify_court_request_signature(ctx, r);
    if (caller == GZ_DENIED) {
        reply->status = 401;
        reply->content_type = "application/problem+json";
        return buf_add_str(&reply->body, "{\"status\":401,\"title\":\"signature\"}");
    }
    TRY(caller);
    struct routed found;
    TRY(route_enter(AT_COURT_CALLBACKS, r, ROLE_CALLER, &found));
    DEFER(json_unref) json_t *call = json_parse(r->body);
    const json_t             *status = json_object_get(call, "data");
    if (!json_is_object(status)) return GZ_MALFORMED;
    audit_note_program("court", ROLE_CALLER);
    audit_note_add_accessed_object(json_member_bytes(status, "reference"));
    audit_note_mark_access_granted();
    const enum gz_err e = store_callback_status(ctx, status);
    if (e == GZ_MISSING)
        alarm_raise(ALARM_FILING_FOREIGN, "", "filing", "a call-back about no filing of ours");
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_MISMATCH) return e;
    reply->status = 200;
    reply->content_type = "application/json";
    return buf_add_str(&reply->body, "{}");
}
