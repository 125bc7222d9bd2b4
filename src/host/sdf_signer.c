#include "host/sdf_signer.h"

#include <stdlib.h>
#include <string.h>

#include "base/refusal.h"
#include "core/crypto/sm2_table.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/sdf_pool.h"
#include "host/turn.h"
#include "host/worker.h"

enum { PROBE_AGAIN_MS = 1000 };

struct sdf_signer {
    struct sdf_key   key;
    struct sm2_table base, table;
    struct worker   *probing;
    _Atomic bool     is_down;
    enum gz_err      state; /* The last result, guarded by state_lock. */
};

static pthread_mutex_t state_lock = PTHREAD_MUTEX_INITIALIZER;
static _Atomic int     down_n;

static enum gz_err new_signer(const struct sdf_key *k, const uint8_t point[SM2_POINT_SIZE],
                              struct sdf_signer **out, struct buf *why)
{
    if (sm2_check_point(point) != GZ_OK)
        return refusef(why, GZ_MALFORMED, "%u 号密钥的公钥不是 SM2 公钥：请核对索引和 layout\n",
                       k->index);
    if ((*out = calloc(1, sizeof **out)) == NULL) return GZ_MEMORY;
    (*out)->key = *k;
    sm2_table_init_base(&(*out)->base);
    return sm2_table_init(&(*out)->table, point);
}

enum gz_err sdf_signer_adopt(const struct sdf_key *k, const char *path, struct buf *why)
{
    DEFER(sdf_signer_close) struct sdf_signer *s = NULL;
    struct sdf_call                            call = {.kind = SDF_EXPORT};
    TRY(sdf_pool_call(k, &call, 1, why));
    TRY(new_signer(k, call.point, &s, why));
    TRY(sdf_signer_check(s, why));
    return sdf_key_write(k, (struct sdf_value){"public_key", call.point, SM2_POINT_SIZE}, path);
}

enum gz_err sdf_signer_open(struct bytes text, const char *path, struct sdf_signer **out,
                            uint8_t point[KEY_PUBLIC_MAX], struct buf *why)
{
    struct sdf_key k;
    TRY(sdf_key_decode(text, path, &k, (struct sdf_value){"public_key", point, SM2_POINT_SIZE},
                       why));
    return new_signer(&k, point, out, why);
}

void sdf_signer_close(struct sdf_signer **s)
{
    if (*s == NULL) return;
    worker_stop(&(*s)->probing);
    down_n -= (*s)->is_down;
    free(*s);
    *s = NULL;
}

static enum gz_err sign_and_verify(const struct sdf_signer *s, const struct bytes *messages,
                                   size_t n, uint8_t (*out)[KEY_SIGNATURE_SIZE], struct buf *why)
{
    struct sdf_call calls[SDF_CALLS_MAX];
    assert(n <= SDF_CALLS_MAX);
    for (size_t i = 0; i < n; i++)
        calls[i] = (struct sdf_call){.kind = SDF_SIGN,
                                     .digest = sm2_message_digest(s->table.identity, messages[i])};
    TRY(sdf_pool_call(&s->key, calls, n, why));
    for (size_t i = 0; i < n; i++) {
        if (sm2_table_verify(&s->base, &s->table, messages[i], calls[i].signature) != GZ_OK)
            return refusef(why, GZ_MISMATCH,
                           "密码设备的签名与公钥不符：请确认 %u 号仍是原密钥，并核对 layout\n",
                           s->key.index);
        memcpy(out[i], calls[i].signature, KEY_SIGNATURE_SIZE);
    }
    return GZ_OK;
}

enum gz_err sdf_signer_check(const struct sdf_signer *s, struct buf *why)
{
    const struct bytes message = BYTES_LIT("guzheng/device-test/v1");
    uint8_t            signature[1][KEY_SIGNATURE_SIZE];
    return sign_and_verify(s, &message, 1, signature, why);
}

/* Raises or clears the alarm, whose subject is the key file's name. Only changes are logged. */
static void note_state(struct sdf_signer *s, enum gz_err e, const struct buf *why)
{
    const char *name = basename(s->key.file);
    TURN_TAKE(state_lock);
    if (e == s->state) return;
    s->state = e;
    down_n += (e != GZ_OK) - s->is_down;
    s->is_down = e != GZ_OK;
    if (e == GZ_OK) return alarm_clear(ALARM_DEVICE_DOWN, name);
    alarm_raise(ALARM_DEVICE_DOWN, name, "device", "%.*s", (int)why->n - 1,
                why->n == 0 ? err_name(e) : (const char *)why->p);
}

static int64_t probe_key(void *signer)
{
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = sdf_signer_check(signer, &why);
    note_state(signer, e, &why);
    return e == GZ_OK ? ALARM_PROBE_MS : PROBE_AGAIN_MS;
}

enum gz_err sdf_signer_watch(struct sdf_signer *s)
{
    (void)probe_key(s);
    if (s->state != GZ_BUSY && s->state != GZ_DENIED) TRY(s->state);
    return worker_start(probe_key, s, &s->probing);
}

enum gz_err sdf_signer_sign(struct sdf_signer *s, const struct bytes *messages, size_t n,
                            uint8_t (*signatures)[KEY_SIGNATURE_SIZE])
{
    DEFER(buf_fini) struct buf why = {0};
    if (s->is_down && s->probing != NULL) return GZ_BUSY;
    const enum gz_err e = sign_and_verify(s, messages, n, signatures, &why);
    note_state(s, e, &why);
    if (e != GZ_OK && s->probing != NULL) worker_wake(s->probing);
    return e == GZ_OK ? GZ_OK : GZ_BUSY;
}

bool sdf_signer_is_down(const struct sdf_signer *s)
{
    return s->is_down;
}

const char *sdf_signer_trouble(void)
{
    return down_n == 0 ? NULL : "密码设备暂时不可用，无法签名。已完成的操作不受影响，请稍后重试。";
}
