#include "vault/master_device.h"

#include <string.h>
#include <sys/stat.h>

#include "base/refusal.h"
#include "host/file.h"
#include "host/sdf_pool.h"

/* The checksum keeps a damaged structure away from the vendor's library. */
struct stored_master {
    struct hash        checksum;
    struct sdf_wrapped wrapped;
};

static struct hash checksum_of(const struct sdf_wrapped *w)
{
    return hash_of(SUITE_GM, (struct bytes){(const uint8_t *)w, sizeof *w});
}

static void wipe_call(struct sdf_call *c)
{
    explicit_bzero(c, sizeof *c);
}

/* Unwraps the result at once, because a key that does not come back would lose the vault. */
static enum gz_err wrap_master(const struct sdf_key *k, const uint8_t master[MASTER_SIZE],
                               struct stored_master *out, struct buf *why)
{
    DEFER(wipe_call) struct sdf_call call = {.kind = SDF_WRAP};
    memcpy(call.secret, master, MASTER_SIZE);
    TRY(sdf_pool_call(k, &call, 1, why));
    *out = (struct stored_master){checksum_of(&call.wrapped), call.wrapped};
    call = (struct sdf_call){.kind = SDF_UNWRAP, .wrapped = out->wrapped};
    TRY(sdf_pool_call(k, &call, 1, why));
    if (memcmp(call.secret, master, MASTER_SIZE) == 0) return GZ_OK;
    return refuse(why, GZ_BUSY, "密码设备解密的结果与原文不符：请联系厂商检查设备\n");
}

enum gz_err master_device_write(const struct master_source *s, const char *path,
                                const uint8_t master[MASTER_SIZE], struct buf *why)
{
    struct sdf_key       k;
    struct stored_master m;
    TRY(sdf_key_find(s->device, s->device_purpose, &k, why));
    TRY(wrap_master(&k, master, &m, why));
    return sdf_key_write(&k, (struct sdf_value){"wrapped", (uint8_t *)&m, sizeof m}, path);
}

static enum gz_err decode_master(struct bytes text, const char *path, struct sdf_key *k,
                                 struct sdf_wrapped *out, struct buf *why)
{
    struct stored_master m;
    TRY(sdf_key_decode(text, path, k, (struct sdf_value){"wrapped", (uint8_t *)&m, sizeof m}, why));
    *out = m.wrapped;
    if (hash_eq(m.checksum, checksum_of(out))) return GZ_OK;
    return refusef(why, GZ_MALFORMED, "%s 已损坏：请将其移走，由保管人取回主密钥\n", path);
}

enum gz_err master_device_read(struct bytes text, const char *path, uint8_t out[MASTER_SIZE],
                               struct buf *why)
{
    DEFER(wipe_call) struct sdf_call call = {.kind = SDF_UNWRAP};
    struct sdf_key                   k;
    TRY(decode_master(text, path, &k, &call.wrapped, why));
    TRY(sdf_pool_call(&k, &call, 1, why));
    memcpy(out, call.secret, MASTER_SIZE);
    return GZ_OK;
}

static enum gz_err wrap_sample(const struct master_source *s, struct buf *why)
{
    static const uint8_t sample[MASTER_SIZE] = "device test";
    struct sdf_key       k;
    struct stored_master m;
    TRY(sdf_key_find(s->device, s->device_purpose, &k, why));
    TRY(path_join("", s->path, k.file, sizeof k.file));
    return wrap_master(&k, sample, &m, why);
}

/* Any key passes the sample, so the device must also accept the stored file's one-time key. It
 * decrypts zeros, which keeps the master key off the wire. The file may just be changing. */
enum gz_err master_device_probe(const struct master_source *s, struct buf *why)
{
    DEFER(buf_fini) struct buf text = {0}, unheard = {0};
    struct sdf_call            call = {.kind = SDF_UNWRAP};
    struct sdf_key             k;
    if (s->device == NULL) return GZ_OK;
    TRY(wrap_sample(s, why));
    if (!sdf_key_is_file(s->path) || file_read(s->path, SDF_KEY_FILE_MAX, &text) != GZ_OK ||
        decode_master(buf_bytes(&text), s->path, &k, &call.wrapped, &unheard) != GZ_OK)
        return GZ_OK;
    memset(call.wrapped.block, 0, sizeof call.wrapped.block);
    return sdf_pool_call(&k, &call, 1, why);
}

enum gz_err master_device_check(const struct master_source *s, struct buf *why)
{
    const bool  is_wrapped = sdf_key_is_file(s->path);
    struct stat st;
    if (s->device == NULL && !is_wrapped) return GZ_OK;
    if (s->device == NULL)
        return refusef(why, GZ_CONFLICT,
                       "%s 由密码设备保护，而配置未指明设备：请填写 master_device\n", s->path);
    /* A wrapped file that an interrupted change has erased keeps its size; the vault replaces it.
     * A wrapped next key proves nothing, because the vault drops one that was not committed. */
    if (!is_wrapped && stat(s->path, &st) == 0 && (size_t)st.st_size < sizeof(struct stored_master))
        return refusef(why, GZ_CONFLICT,
                       "%s 尚未由密码设备保护：请停止进程，执行 guzheng make-master --replace\n",
                       s->path);
    return wrap_sample(s, why);
}
