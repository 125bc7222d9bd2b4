#include "host/sdf_session.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/host.h"
#include "host/login_count.h"
#include "host/turn.h"

enum {
    SDR_KEYNOTEXIST = 0x01000008,
    SGD_SM4_CBC = 0x402,
    COMPACT_SM4_CBC = 0x2002,
    NUMBER_SIZE = 32,
    STRUCT_ROOM =
        8192, /* Vendors' structures differ in size, and a library may clear all of one. */
    PASSWORD_MAX = 256,
};

/* The standard's names, without the prefix SDF_, and parameters. Each function returns an int. */
#define CIPHER_PARAMETERS                                                                          \
    (void *, void *, unsigned, uint8_t *, uint8_t *, unsigned, uint8_t *, unsigned *)
#define FUNCTION_TABLE(X)                                                                          \
    X(OPEN_DEVICE, "OpenDevice", (void **))                                                        \
    X(CLOSE_DEVICE, "CloseDevice", (void *))                                                       \
    X(OPEN_SESSION, "OpenSession", (void *, void **))                                              \
    X(CLOSE_SESSION, "CloseSession", (void *))                                                     \
    X(RANDOM, "GenerateRandom", (void *, unsigned, uint8_t *))                                     \
    X(GET_RIGHT, "GetPrivateKeyAccessRight", (void *, unsigned, uint8_t *, unsigned))              \
    X(EXPORT, "ExportSignPublicKey_ECC", (void *, unsigned, void *))                               \
    X(SIGN, "InternalSign_ECC", (void *, unsigned, uint8_t *, unsigned, void *))                   \
    X(MAKE_KEY, "GenerateKeyWithIPK_ECC", (void *, unsigned, unsigned, void *, void **))           \
    X(IMPORT_KEY, "ImportKeyWithISK_ECC", (void *, unsigned, void *, void **))                     \
    X(ENCRYPT, "Encrypt", CIPHER_PARAMETERS)                                                       \
    X(DECRYPT, "Decrypt", CIPHER_PARAMETERS)                                                       \
    X(DESTROY_KEY, "DestroyKey", (void *, void *))

/* NOLINTBEGIN(bugprone-macro-parentheses,readability-identifier-naming) */
#define FUNCTION_ENUM(f, name, parameters) f,
#define FUNCTION_NAME(f, name, parameters) "SDF_" name,
#define FUNCTION_TYPE(f, name, parameters) typedef int f##_TYPE parameters;
enum function { FUNCTION_TABLE(FUNCTION_ENUM) };
static const char *const names[SDF_FUNCTIONS] = {FUNCTION_TABLE(FUNCTION_NAME)};
FUNCTION_TABLE(FUNCTION_TYPE)
#define UNTIMED_CALL(s, f, ...) ((f##_TYPE *)(s)->library->functions[f])(__VA_ARGS__)
#define CALL(s, k, f, ...)      (allow_ms(s, (k)->timeout_ms), UNTIMED_CALL(s, f, __VA_ARGS__))
/* NOLINTEND(bugprone-macro-parentheses,readability-identifier-naming) */

static void allow_ms(struct sdf_session *s, int64_t ms)
{
    s->deadline_ms = clock_monotonic_ms() + ms;
}

static enum gz_err explain_code(enum function f, int code, const struct sdf_key *k, struct buf *why)
{
    if (code == 0) return GZ_OK;
    if (code == SDR_KEYNOTEXIST)
        return refusef(why, GZ_MISSING, "密码设备中没有 %u 号密钥：请核对索引，或用厂商工具恢复\n",
                       k->index);
    const bool may_lack_right = (f == SIGN || f == IMPORT_KEY) && k->password_file[0] == 0;
    return refusef(why, GZ_BUSY, "密码设备不可用 (%s 0x%08x)：请检查设备、连接和 %u 号密钥%s\n",
                   names[f], (unsigned)code, k->index,
                   may_lack_right ? "；密钥设有口令的，请填写 password_file" : "");
}

/* --- opening and closing ---------------------------------------------------------------------- */

static enum gz_err load_library(struct sdf_library *l, const char *path, struct buf *why)
{
    if (l->functions[SDF_FUNCTIONS - 1] != NULL) return GZ_OK;
    void *loaded = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    for (size_t i = 0; i < SDF_FUNCTIONS; i++) {
        void *symbol = loaded == NULL ? NULL : dlsym(loaded, names[i]);
        if (symbol == NULL)
            return refusef(why, GZ_MISSING, "密码设备的 SDF 库无法加载 (%s)：请核对 library\n",
                           dlerror());
        memcpy(&l->functions[i], &symbol, sizeof symbol);
    }
    return GZ_OK;
}

/* A process may open the device only once. The handle ends with the last session, because it may be
 * useless after the device has restarted. */
static enum gz_err open_session(struct sdf_session *s, const struct sdf_key *k, struct buf *why)
{
    struct sdf_library *l = s->library;
    TURN_TAKE(l->lock);
    TRY(load_library(l, k->library, why));
    if (l->sessions_n == 0)
        TRY(explain_code(OPEN_DEVICE, CALL(s, k, OPEN_DEVICE, &l->device), k, why));
    const int code = CALL(s, k, OPEN_SESSION, l->device, &s->handle);
    s->is_open = code == 0;
    l->sessions_n += s->is_open;
    if (l->sessions_n == 0) (void)CALL(s, k, CLOSE_DEVICE, l->device);
    return explain_code(OPEN_SESSION, code, k, why);
}

void sdf_session_close(struct sdf_session *s)
{
    struct sdf_library *l = s->library;
    if (!s->is_open) return;
    TURN_TAKE(l->lock);
    (void)UNTIMED_CALL(s, CLOSE_SESSION, s->handle);
    if (--l->sessions_n == 0) (void)UNTIMED_CALL(s, CLOSE_DEVICE, l->device);
    s->is_open = false;
}

/* --- the password ----------------------------------------------------------------------------- */

static enum gz_err read_password(const char *path, struct buf *out, uint64_t *version,
                                 struct buf *why)
{
    DEFER(file_close) int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    struct stat           st;
    if (fd < 0 || fstat(fd, &st) != 0 || (st.st_mode & 0177) != 0 || st.st_uid != geteuid())
        return refusef(why, GZ_DENIED,
                       "密码设备的口令文件 %s 不可用：请确认其存在、属于本用户且权限为 0600\n",
                       path);
    *version = login_count_version_of(&st);
    TRY(buf_reserve(out, PASSWORD_MAX + 1));
    const ssize_t n = read(fd, out->p, PASSWORD_MAX);
    out->n = n > 0 && n < PASSWORD_MAX ? (size_t)n : 0;
    while (out->n > 0 && (out->p[out->n - 1] == '\n' || out->p[out->n - 1] == '\r')) out->n--;
    out->p[out->n] = 0;
    if (out->n > 0 && strcspn((char *)out->p, "\r\n") == out->n &&
        !bytes_starts(buf_bytes(out), BYTES_LIT("\xef\xbb\xbf")))
        return GZ_OK;
    return refusef(why, GZ_DENIED, "密码设备的口令文件 %s 格式有误：请只写一行口令，不带 BOM\n",
                   path);
}

/* The session may have been cut since its last use, which must not use up a try. */
static enum gz_err check_session(struct sdf_session *s, const struct sdf_key *k, struct buf *why)
{
    uint8_t   random[SDF_SECRET_SIZE];
    const int code = CALL(s, k, RANDOM, s->handle, sizeof random, random);
    if (code != 0) sdf_session_close(s);
    return explain_code(RANDOM, code, k, why);
}

static enum login_outcome outcome_of_login(int code)
{
    if (code == 0) return LOGIN_SUCCEEDED;
    return code == SDR_KEYNOTEXIST ? LOGIN_NOT_JUDGED : LOGIN_FAILED;
}

enum gz_err sdf_session_log_in(struct sdf_session *s, const struct sdf_key *k, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf password = {0};
    struct device_login              login = {.password_file = k->password_file,
                                              .beside = k->file,
                                              .index = k->index,
                                              .tries = k->login_tries,
                                              .timeout_ms = k->timeout_ms};
    if (!s->is_open) TRY(open_session(s, k, why));
    if (k->password_file[0] == 0) return GZ_OK;
    TRY(read_password(k->password_file, &password, &login.password_version, why));
    TRY(check_session(s, k, why));
    allow_ms(s, (LOGINS_AHEAD_MAX + 1) * k->timeout_ms);
    TRY(login_count_begin(&login, why));
    const int code = CALL(s, k, GET_RIGHT, s->handle, k->index, password.p, (unsigned)password.n);
    allow_ms(s, k->timeout_ms);
    const enum login_outcome outcome = outcome_of_login(code);
    const enum gz_err        e = login_count_end(&login, outcome, (uint32_t)code, why);
    if (outcome != LOGIN_FAILED) return e == GZ_OK ? explain_code(GET_RIGHT, code, k, why) : e;
    log_line(LOG_WARNING, "device", "login failed key=%u code=0x%08x", k->index, (unsigned)code);
    sdf_session_close(s);
    return e;
}

/* --- the calls -------------------------------------------------------------------------------- */

/* Copies x and y, or r and s. Each is big-endian, at the end of its field. */
static void copy_numbers(const struct sdf_key *k, const uint8_t *fields, uint8_t *out)
{
    const size_t width = k->is_compact ? NUMBER_SIZE : 2 * NUMBER_SIZE;
    memcpy(out, fields + width - NUMBER_SIZE, NUMBER_SIZE);
    memcpy(out + NUMBER_SIZE, fields + 2 * width - NUMBER_SIZE, NUMBER_SIZE);
}

/* The key encrypts one block only, so the IV may be zero. Not every library has ECB. */
static enum gz_err wrap_or_unwrap(struct sdf_session *s, const struct sdf_key *k,
                                  struct sdf_call *c, uint8_t room[STRUCT_ROOM], struct buf *why)
{
    const bool     wraps = c->kind == SDF_WRAP;
    const unsigned sm4 = k->is_compact ? COMPACT_SM4_CBC : SGD_SM4_CBC, size = SDF_SECRET_SIZE;
    uint8_t        iv[SDF_SECRET_SIZE] = {0}, out[2 * SDF_SECRET_SIZE] = {0};
    unsigned       n = sizeof out;
    void          *key = NULL;
    if (!wraps) memcpy(room, c->wrapped.cipher, SDF_CIPHER_SIZE);
    int code = wraps ? CALL(s, k, MAKE_KEY, s->handle, k->index, 8 * size, room, &key)
                     : CALL(s, k, IMPORT_KEY, s->handle, k->index, room, &key);
    TRY(explain_code(wraps ? MAKE_KEY : IMPORT_KEY, code, k, why));
    if (wraps) memcpy(c->wrapped.cipher, room, SDF_CIPHER_SIZE);
    code = wraps ? CALL(s, k, ENCRYPT, s->handle, key, sm4, iv, c->secret, size, out, &n)
                 : CALL(s, k, DECRYPT, s->handle, key, sm4, iv, c->wrapped.block, size, out, &n);
    (void)CALL(s, k, DESTROY_KEY, s->handle, key);
    memcpy(wraps ? c->wrapped.block : c->secret, out, size);
    explicit_bzero(out, sizeof out);
    return explain_code(wraps ? ENCRYPT : DECRYPT, code, k, why);
}

static enum gz_err make_call(struct sdf_session *s, const struct sdf_key *k, struct sdf_call *call,
                             struct buf *why)
{
    alignas(uint64_t) uint8_t room[STRUCT_ROOM] = {0};
    if (call->kind == SDF_WRAP || call->kind == SDF_UNWRAP)
        return wrap_or_unwrap(s, k, call, room, why);
    if (call->kind == SDF_SIGN) {
        const int code = CALL(s, k, SIGN, s->handle, k->index, call->digest.b, HASH_SIZE, room);
        copy_numbers(k, room, call->signature);
        return explain_code(SIGN, code, k, why);
    }
    TRY(explain_code(EXPORT, CALL(s, k, EXPORT, s->handle, k->index, room), k, why));
    call->point[0] = 4;
    copy_numbers(k, room + sizeof(uint32_t), call->point + 1); /* The key's bits come first. */
    return GZ_OK;
}

enum gz_err sdf_session_call(struct sdf_session *s, const struct sdf_key *k, struct sdf_call *call,
                             struct buf *why)
{
    const enum gz_err e = make_call(s, k, call, why);
    if (e == GZ_BUSY) sdf_session_close(s);
    return e;
}
