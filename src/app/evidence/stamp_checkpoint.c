#include "app/evidence/stamp_checkpoint.h"

#include <string.h>

#include "base/refusal.h"
#include "document/signature/timestamp_token.h"
#include "host/host.h"
#include "store/evidence/timestamp.h"

enum { TIMEOUT_MS = 20 * 1000, ANSWER_MAX = TIMESTAMP_TOKEN_MAX + 1024 };

/* Of the checkpoints of one second only the last is kept: this one stands when its second is over.
 */
static enum gz_err choose(const struct bank *bank, struct db *db, struct kept_checkpoint *out,
                          struct buf *note)
{
    struct checkpoint_store *kept = log_service_checkpoints(bank->log);
    uint64_t                 stamped;
    TRY(timestamp_newest(db, &stamped));
    TRY(checkpoint_store_newest(kept, note, out));
    const bool is_settled = (int64_t)out->quorum_time < clock_now().s;
    return out->size > stamped && is_settled ? GZ_OK : GZ_MISSING;
}

static enum gz_err digest_of(const struct bank *bank, struct bytes note, struct hash *out)
{
    struct note n;
    TRY(note_decode(note, &n));
    *out = hash_of(bank->suite, n.text);
    return GZ_OK;
}

static enum gz_err ask(const struct stamping *s, struct bytes request, struct http_answer *answer,
                       struct bytes *token, struct buf *why)
{
    TRY(http_post(s->http, s->url, "application/timestamp-query", request, TIMEOUT_MS, ANSWER_MAX,
                  answer));
    if (answer->status >= 502 && answer->status <= 504) return GZ_IO; /* says our own gateway */
    if (answer->status != 200) return refusef(why, GZ_DENIED, "HTTP %d", answer->status);
    const enum gz_err e = timestamp_response(buf_bytes(&answer->body), token);
    if (e == GZ_MALFORMED) return refuse(why, GZ_MISMATCH, "its answer is no time stamp");
    if (e != GZ_MISSING) return e;
    TRY(timestamp_refusal_describe(buf_bytes(&answer->body), why));
    return GZ_DENIED;
}

static enum gz_err judge(enum suite suite, const struct stamping *s, struct bytes token,
                         const struct hash *digest, uint64_t nonce, struct buf *why)
{
    static const char *const words[] = {[TIMESTAMP_VALID] = "it answers another request",
                                        [TIMESTAMP_OF_ANOTHER] = "it is of something else",
                                        [TIMESTAMP_UNTRUSTED] =
                                            "its certificate is not trusted, or not for time",
                                        [TIMESTAMP_BROKEN] = "its signature or form is wrong"};
    struct timestamp         t;
    TRY(timestamp_check(token, suite, digest, s->roots, clock_now(), &t));
    if (t.state == TIMESTAMP_VALID && t.nonce == nonce) return GZ_OK;
    return refuse(why, GZ_MISMATCH, words[t.state]);
}

enum gz_err stamp_digest(enum suite suite, const struct stamping *s, const struct hash *digest,
                         struct buf *token, struct buf *why)
{
    DEFER(buf_fini) struct buf                 request = {0};
    DEFER(http_answer_fini) struct http_answer answer = {0};
    struct bytes                               given;
    uint64_t                                   nonce;
    random_nonce((uint8_t *)&nonce, sizeof nonce);
    nonce |= 1; /* 0 is none */
    TRY(timestamp_request(suite, digest, nonce, &request));
    TRY(ask(s, buf_bytes(&request), &answer, &given, why));
    TRY(judge(suite, s, given, digest, nonce, why));
    return buf_add(token, given);
}

static enum gz_err keep(struct db *db, uint64_t size, struct bytes token)
{
    DEFER(db_rollback) struct db *open = db;
    TRY(db_begin(open));
    TRY(timestamp_add(open, size, token));
    return db_commit(open);
}

enum gz_err stamp_checkpoint(const struct bank *bank, struct db *db, const struct stamping *s,
                             struct buf *why)
{
    DEFER(buf_fini) struct buf note = {0}, token = {0};
    struct kept_checkpoint     kept;
    struct hash                digest;
    TRY(choose(bank, db, &kept, &note));
    TRY(digest_of(bank, buf_bytes(&note), &digest));
    TRY(stamp_digest(bank->suite, s, &digest, &token, why));
    return keep(db, kept.size, buf_bytes(&token));
}
