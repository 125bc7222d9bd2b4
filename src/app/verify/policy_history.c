#include "app/verify/policy_history.h"

#include <jansson.h>
#include <stdlib.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static enum gz_err append_policy_version(const struct policy_term *t,
                                         struct checkpoint_store *closings, json_t *list)
{
    DEFER(buf_fini) struct buf closing = {0};
    DEFER(json_unref) json_t  *j =
        json_pack("{s:I, s:s%, s:I, s:n, s:n, s:n}", "version", (json_int_t)t->version, "policy",
                  (const char *)t->text.p, t->text.n, "from_size", (json_int_t)t->from, "to_size",
                  "closing", "closed");
    if (t->closed != 0) {
        const enum gz_err e = checkpoint_store_at(closings, t->until, &closing, NULL);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_BUSY : e;
        (void)json_object_set_new(j, "to_size", json_integer((json_int_t)t->until));
        (void)json_object_set_new(j, "closing", json_stringn((const char *)closing.p, closing.n));
        (void)json_object_set_new(
            j, "closed", json_string(t->closed == GOV_ROTATED ? "rotated" : "compromised"));
    }
    return json_array_append(list, j) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Appends the versions of the trust policy (trusted keys and quorum) before version `first`. They
 * date from before the evidence log was restarted with new keys. */
static enum gz_err append_policies_of_predecessor_log(const struct policies *p, uint64_t first,
                                                      json_t *list)
{
    const struct bytes text = policies_earlier(p);
    if (text.n == 0) return GZ_OK;
    DEFER(json_unref) json_t *old = json_parse(text);
    JSON_EACH(v, json_object_get(old, "versions")) {
        const json_int_t version = json_member_int(v, "version");
        if (version < (json_int_t)first && json_array_append(list, v) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

enum gz_err policy_history_write(struct policies *p, struct checkpoint_store *closings,
                                 struct bytes origin, struct buf *out)
{
    DEFER(json_unref) json_t *list = json_array();
    const size_t              n = policies_count(p);
    TRY(append_policies_of_predecessor_log(p, policies_term(p, 0).version, list));
    for (size_t i = 0; i < n; i++) {
        const struct policy_term term = policies_term(p, i);
        TRY(append_policy_version(&term, closings, list));
    }
    DEFER(json_unref) json_t *j =
        json_pack("{s:s, s:s%, s:O}", "type", "guzheng/policy-history/v1", "origin",
                  (const char *)origin.p, origin.n, "versions", list);
    char *text = j == NULL ? NULL : json_dumps(j, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_addf(out, "%s\n", text);
    free(text);
    return e;
}

enum gz_err policy_of_log_write(struct log_service *log, struct bytes origin, struct bytes genesis,
                                struct buf *out)
{
    struct policies *policies = log_service_policies(log);
    if (!policies_has_history(policies)) return buf_add(out, genesis);
    return policy_history_write(policies, log_service_checkpoints(log), origin, out);
}
