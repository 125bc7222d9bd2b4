/* A simulated cryptographic device with the SDF interface, over OpenSSL. It protects nothing.
 *
 * The device is the folder in which a copy of this library lies (tools/demo/sdf_device.py). Its
 * keys 1 to 99 are derived from the file `seed`, and `password` opens them. These files change it:
 *
 *   compact     numbers of 32 bytes, and the other ECCCipher and SM4 identifier
 *   down, hang  every call fails, or blocks, while the file exists
 *   stuck       a signing call that sees the file never returns
 *   spoil       signatures and decrypted blocks are wrong
 *   boot        a number; handles from before it changed are void
 *   delay_us    the time that a signature takes
 *   sessions    how many sessions a process may have
 *   wraps       how many more one-time keys it makes
 *   login_ms    the time that a login takes
 *   timeouts    how many more logins end with a vendor's code for a socket timeout
 *   locks_at    after so many wrong passwords in all, it refuses the right one too
 *   password.N  key N has this password instead
 *   no_login    the keys need no login, and that call is not supported
 *
 * It adds a byte to `logins` for each login, to `refused` for each wrong password, and to `opened`
 * for each session. */
#include <dlfcn.h>
#include <limits.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/rand.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#pragma GCC diagnostic ignored "-Wmissing-prototypes"
#pragma GCC visibility push(default)

enum { KEYS = 100, NUMBER = 32, BLOCK = 16, TEXT = 128 };
enum {
    SDR_NOTSUPPORT = 0x01000002,
    SDR_OPENDEVICE = 0x01000005,
    SDR_OPENSESSION = 0x01000006,
    SDR_KEYNOTEXIST = 0x01000008,
    SDR_INARGERR = 0x0100001d,
    VENDOR_ERROR = 0x01000100, /* For a lost connection and for a wrong password alike. */
    VENDOR_TIMEOUT = 0x01010100,
};

struct session {
    long      boot, delay_us;
    size_t    width;
    bool      rights[KEYS];
    EC_GROUP *group;
    BN_CTX   *numbers;
    BIGNUM   *nonce, *inverses[KEYS]; /* 1 / (1 + d) */
    EC_POINT *nonce_point;
};

static char folder[PATH_MAX - TEXT];
static bool is_open;
static long device_boot, sessions_n;

__attribute__((constructor)) static void find_folder(void)
{
    Dl_info self;
    if (dladdr(folder, &self) == 0) abort();
    (void)snprintf(folder, sizeof folder, "%s", self.dli_fname);
    *strrchr(folder, '/') = 0;
}

static FILE *open_file(const char *name, const char *mode)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    return fopen(path, mode);
}

static bool read_text(const char *name, char out[TEXT])
{
    FILE *f = open_file(name, "re");
    out[f == NULL ? 0 : fread(out, 1, TEXT - 1, f)] = 0;
    return f != NULL && fclose(f) == 0;
}

/* -1 if the file is missing. */
static long read_number(const char *name)
{
    char text[TEXT];
    return read_text(name, text) ? strtol(text, NULL, 10) : -1;
}

static void write_number(const char *name, const char *mode, long number)
{
    FILE *f = open_file(name, mode);
    if (f == NULL) return;
    (void)fprintf(f, "%ld", number);
    (void)fclose(f);
}

static bool is_reachable(long boot)
{
    while (read_number("hang") >= 0) usleep(20000);
    return read_number("down") < 0 && read_number("boot") == boot;
}

static void derive_secret(unsigned index, const uint8_t salt[NUMBER], uint8_t out[NUMBER])
{
    char input[TEXT + 1 + NUMBER] = {[TEXT] = (char)index};
    if (!read_text("seed", input)) abort();
    if (salt != NULL) memcpy(input + TEXT + 1, salt, NUMBER);
    EVP_Digest(input, sizeof input, out, NULL, EVP_sm3(), NULL);
}

static BIGNUM *private_key(unsigned index)
{
    uint8_t d[NUMBER];
    derive_secret(index, NULL, d);
    return BN_bin2bn(d, NUMBER - 1, NULL);
}

static void grant_right(struct session *s, unsigned index)
{
    BIGNUM *d = private_key(index);
    BN_add_word(d, 1);
    s->inverses[index] =
        BN_mod_inverse(s->inverses[index], d, EC_GROUP_get0_order(s->group), s->numbers);
    BN_free(d);
    s->rights[index] = true;
}

static int check_right(struct session *s, unsigned index)
{
    if (!is_reachable(s->boot)) return VENDOR_ERROR;
    if (index >= KEYS) return SDR_INARGERR;
    if (!s->rights[index] && read_number("no_login") >= 0) grant_right(s, index);
    return s->rights[index] ? 0 : SDR_INARGERR;
}

static bool accepts_password(unsigned index, const uint8_t *password, unsigned n)
{
    char       name[TEXT], right[TEXT], refusals[TEXT];
    const long locks_at = read_number("locks_at");
    (void)read_text("refused", refusals);
    if (locks_at >= 0 && (long)strlen(refusals) >= locks_at) return false;
    (void)snprintf(name, sizeof name, "password.%u", index);
    if (!read_text(name, right) && !read_text("password", right)) return false;
    return n == strlen(right) && memcmp(password, right, n) == 0;
}

static void write_numbers(const struct session *s, const BIGNUM *a, const BIGNUM *b, uint8_t *out)
{
    BN_bn2binpad(a, out, (int)s->width);
    BN_bn2binpad(b, out + s->width, (int)s->width);
}

/* The one-time key is derived from a salt in the place of x, and M has a check value. This stands
 * for SM2 encryption, since only the device reads the structure. */
static uint8_t *derive_key(const struct session *s, unsigned index, uint8_t *cipher, uint8_t **m)
{
    uint8_t *key = malloc(NUMBER);
    if (key == NULL) abort();
    derive_secret(index, cipher + NUMBER, key);
    *m = cipher + (s->width == NUMBER ? 4 + 2 * NUMBER + 136 : 4 * NUMBER);
    return key;
}

static int run_sm4(const struct session *s, const uint8_t *key, unsigned algorithm,
                   const uint8_t *iv, const uint8_t *in, unsigned n, uint8_t *out, unsigned *out_n,
                   int encrypts)
{
    if (!is_reachable(s->boot)) return VENDOR_ERROR;
    if (algorithm != (s->width == NUMBER ? 0x2002 : 0x402) || n % BLOCK != 0) return SDR_INARGERR;
    EVP_CIPHER_CTX *c = EVP_CIPHER_CTX_new();
    EVP_CipherInit(c, EVP_sm4_cbc(), key, iv, encrypts);
    EVP_CIPHER_CTX_set_padding(c, 0);
    EVP_CipherUpdate(c, out, (int *)out_n, in, (int)n);
    EVP_CIPHER_CTX_free(c);
    out[0] ^= !encrypts && read_number("spoil") >= 0;
    return 0;
}

/* NOLINTBEGIN(readability-identifier-naming): the standard's names */
int SDF_OpenDevice(void **device)
{
    if (is_open || !is_reachable(read_number("boot"))) return SDR_OPENDEVICE;
    device_boot = read_number("boot");
    is_open = true;
    *device = &is_open;
    return 0;
}

int SDF_CloseDevice(void *device)
{
    if (device != &is_open || !is_open || sessions_n > 0) abort();
    is_open = false;
    return 0;
}

int SDF_OpenSession(void *device, void **out)
{
    if (device != &is_open || !is_open) abort();
    if (!is_reachable(device_boot) || sessions_n == read_number("sessions")) return SDR_OPENSESSION;
    struct session *s = malloc(sizeof *s);
    if (s == NULL) abort();
    *s = (struct session){.boot = device_boot,
                          .delay_us = read_number("delay_us"),
                          .width = read_number("compact") >= 0 ? NUMBER : 2 * NUMBER,
                          .group = EC_GROUP_new_by_curve_name(NID_sm2),
                          .numbers = BN_CTX_new(),
                          .nonce = BN_new()};
    s->nonce_point = EC_POINT_new(s->group);
    BN_rand_range(s->nonce, EC_GROUP_get0_order(s->group));
    EC_POINT_mul(s->group, s->nonce_point, s->nonce, NULL, NULL, s->numbers);
    write_number("opened", "ae", 1);
    sessions_n++;
    *out = s;
    return 0;
}

int SDF_CloseSession(void *session)
{
    struct session *s = session;
    for (size_t i = 0; i < KEYS; i++) BN_free(s->inverses[i]);
    EC_POINT_free(s->nonce_point);
    BN_free(s->nonce);
    BN_CTX_free(s->numbers);
    EC_GROUP_free(s->group);
    free(s);
    sessions_n--;
    return 0;
}

int SDF_GenerateRandom(void *session, unsigned n, uint8_t *out)
{
    const struct session *s = session;
    return is_reachable(s->boot) && RAND_bytes(out, (int)n) == 1 ? 0 : VENDOR_ERROR;
}

int SDF_GetPrivateKeyAccessRight(void *session, unsigned index, uint8_t *password, unsigned n)
{
    struct session *s = session;
    const long      login_ms = read_number("login_ms"), timeouts = read_number("timeouts");
    write_number("logins", "ae", 1);
    if (read_number("no_login") >= 0) return SDR_NOTSUPPORT;
    if (read_number("boot") != s->boot) return VENDOR_ERROR;
    if (timeouts > 0) write_number("timeouts", "we", timeouts - 1);
    if (timeouts > 0) return VENDOR_TIMEOUT;
    if (index == 0 || index >= KEYS) return SDR_KEYNOTEXIST;
    const bool is_accepted = accepts_password(index, password, n);
    if (is_accepted) grant_right(s, index);
    else write_number("refused", "ae", 1);
    if (login_ms > 0) usleep((useconds_t)login_ms * 1000);
    return is_accepted ? 0 : VENDOR_ERROR;
}

int SDF_ExportSignPublicKey_ECC(void *session, unsigned index, void *out)
{
    const struct session *s = session;
    if (!is_reachable(s->boot)) return VENDOR_ERROR;
    BIGNUM   *x = private_key(index), *y = BN_new();
    EC_POINT *point = EC_POINT_new(s->group);
    EC_POINT_mul(s->group, point, x, NULL, NULL, s->numbers);
    EC_POINT_get_affine_coordinates(s->group, point, x, y, s->numbers);
    *(uint32_t *)out = 8 * NUMBER;
    write_numbers(s, x, y, (uint8_t *)out + sizeof(uint32_t));
    EC_POINT_free(point);
    BN_free(x);
    BN_free(y);
    return 0;
}

/* A real device has its own processor. To leave ours to the program, each nonce is the last one
 * plus 1, which gives the private key away. r = e + x, and s = (k + r) / (1 + d) - r. */
int SDF_InternalSign_ECC(void *session, unsigned index, uint8_t *digest, unsigned n, void *out)
{
    struct session *s = session;
    const int       refusal = n == NUMBER ? check_right(s, index) : SDR_INARGERR;
    if (refusal != 0) return refusal;
    if (read_number("stuck") >= 0)
        for (;;) pause();
    const BIGNUM *order = EC_GROUP_get0_order(s->group);
    BIGNUM       *r = BN_bin2bn(digest, NUMBER, NULL), *t = BN_new();
    BN_add_word(s->nonce, 1);
    EC_POINT_add(s->group, s->nonce_point, s->nonce_point, EC_GROUP_get0_generator(s->group),
                 s->numbers);
    EC_POINT_get_affine_coordinates(s->group, s->nonce_point, t, NULL, s->numbers);
    BN_mod_add(r, r, t, order, s->numbers);
    BN_add(t, s->nonce, r);
    BN_mod_mul(t, t, s->inverses[index], order, s->numbers);
    BN_mod_sub(t, t, r, order, s->numbers);
    BN_add_word(t, read_number("spoil") >= 0);
    write_numbers(s, r, t, out);
    BN_free(r);
    BN_free(t);
    if (s->delay_us > 0) usleep((useconds_t)s->delay_us);
    return 0;
}

int SDF_GenerateKeyWithIPK_ECC(void *session, unsigned index, unsigned bits, void *cipher,
                               void **key)
{
    const struct session *s = session;
    const long            left = read_number("wraps");
    uint8_t              *m;
    if (!is_reachable(s->boot) || left == 0 || bits != 8 * BLOCK) return VENDOR_ERROR;
    if (left > 0) write_number("wraps", "we", left - 1);
    RAND_bytes((uint8_t *)cipher + NUMBER, NUMBER);
    uint8_t *made = *key = derive_key(s, index, cipher, &m);
    memcpy(m, made + BLOCK, BLOCK);
    return 0;
}

int SDF_ImportKeyWithISK_ECC(void *session, unsigned index, void *cipher, void **key)
{
    const int refusal = check_right(session, index);
    if (refusal != 0) return refusal;
    uint8_t *m, *found = *key = derive_key(session, index, cipher, &m);
    if (memcmp(m, found + BLOCK, BLOCK) == 0) return 0;
    free(found);
    return VENDOR_ERROR;
}

int SDF_Encrypt(void *s, void *key, unsigned algorithm, uint8_t *iv, uint8_t *in, unsigned n,
                uint8_t *out, unsigned *out_n)
{
    return run_sm4(s, key, algorithm, iv, in, n, out, out_n, 1);
}

int SDF_Decrypt(void *s, void *key, unsigned algorithm, uint8_t *iv, uint8_t *in, unsigned n,
                uint8_t *out, unsigned *out_n)
{
    return run_sm4(s, key, algorithm, iv, in, n, out, out_n, 0);
}

int SDF_DestroyKey(void *, void *key)
{
    free(key);
    return 0;
}
/* NOLINTEND(readability-identifier-naming) */
