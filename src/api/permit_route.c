#include "api/permit_route.h"

#include "api/command_socket_auth.h"
#include "api/page_site.h"
#include "app/evidence/destroy_order.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/sensitive_action_log.h"

enum { ORDER_DIGEST_SIZE = 2 * HASH_SIZE + 1 };

/* Hashes the text of an order to destroy a loan's data, without its signatures, so that the digest
 * is the same after each signature. */
static enum gz_err hash_destruction_order(struct bytes order, char out[ORDER_DIGEST_SIZE])
{
    DEFER(buf_fini) struct buf wire = {0};
    struct note                note;
    const char                *why;
    TRY(destroy_order_clean(order, &wire, &why));
    TRY(note_decode(buf_bytes(&wire), &note));
    const struct hash digest = hash_of(SUITE_GM, note.text);
    text_to_hex(BYTES_OF(digest.b), out);
    return GZ_OK;
}

enum gz_err permit_route_answer(struct db *db, const struct http_request *r,
                                struct http_reply *reply)
{
    DEFER(json_unref) json_t *body = json_parse(r->body);
    const struct account     *who = command_auth_signed_in_account();
    DEFER(json_unref) json_t *answer = json_pack("{ss}", "user", who == NULL ? "" : who->name);
    if (who != NULL && json_member_is(body, "act", permission_of(ACT_LOAN_ORDER)->name)) {
        char digest[ORDER_DIGEST_SIZE];
        TRY(hash_destruction_order(bytes_str(json_member_str(body, "order")), digest));
        DB_BEGIN(db);
        TRY(sensitive_action_add(
            db, &(struct sensitive_action){ACT_LOAN_ORDER, digest, who->id, clock_now()}));
        TRY(db_commit(db));
    }
    return page_write_json(reply, 200, answer);
}

struct destruction_order_signers {
    struct permission_request destroyer;
    int64_t                   last_account;
    size_t                    n;
    bool                      includes_destroyer;
};

static enum gz_err count_signer_of_destruction_order(void *ctx, int64_t account, struct time)
{
    struct destruction_order_signers *signers = ctx;
    signers->n += account != signers->last_account;
    signers->last_account = account;
    signers->includes_destroyer |= permission_breaks_separation_of_duties(
        &signers->destroyer, &(struct permission_target){.earlier_actor = account});
    return GZ_OK;
}

enum gz_err permit_check_order(struct db *db, struct bytes order, struct buf *why)
{
    const struct account *who = command_auth_signed_in_account();
    char                  digest[ORDER_DIGEST_SIZE];
    if (who == NULL) return GZ_OK;
    struct destruction_order_signers signers = {
        .destroyer = account_build_permission_request(who, ACT_LOAN_DESTROY)};
    if (hash_destruction_order(order, digest) == GZ_OK)
        TRY(sensitive_actions_visit_since(
            db, &(struct sensitive_action){.act = ACT_LOAN_ORDER, .target = digest},
            count_signer_of_destruction_order, &signers));
    if (signers.n >= DESTROY_OPERATORS && !signers.includes_destroyer) return GZ_OK;
    return refuse(why, GZ_DENIED,
                  signers.includes_destroyer
                      ? "签署人不能执行本指令：请由运维岗执行\n"
                      : "销毁指令须由两人分别登录 (guzheng sign-in) 后签署\n");
}
