#include "host/totp.h"

#include <openssl/hmac.h>
#include <openssl/sha.h>

#include "base/base32.h"

enum { TOTP_STEP_S = 30, TOTP_DIGITS = 6, TOTP_MODULUS = 1000000 };

void totp_secret_encode(const struct totp_secret *secret, char out[TOTP_TEXT_SIZE])
{
    base32_encode(BYTES_OF(secret->b), out);
}

enum gz_err totp_secret_decode(struct bytes text, struct totp_secret *out)
{
    return base32_decode(text, out->b, sizeof out->b);
}

static bool is_totp_code_valid_for_time_step(const struct totp_secret *secret, int64_t step,
                                             uint32_t code)
{
    uint8_t counter[8], mac[SHA_DIGEST_LENGTH];
    write_be64(counter, (uint64_t)step);
    if (HMAC(EVP_sha1(), secret->b, sizeof secret->b, counter, sizeof counter, mac, NULL) == NULL)
        return false;
    return (read_be32(mac + (mac[sizeof mac - 1] & 15)) & INT32_MAX) % TOTP_MODULUS == code;
}

enum totp_verdict totp_check(const struct totp_secret *secret, struct bytes code, struct time now,
                             int64_t *last_step)
{
    enum totp_verdict verdict = TOTP_WRONG;
    uint32_t          number = 0;
    if (code.n != TOTP_DIGITS) return TOTP_MALFORMED;
    for (size_t i = 0; i < code.n; i++) {
        if (code.p[i] < '0' || code.p[i] > '9') return TOTP_MALFORMED;
        number = number * 10 + (uint32_t)(code.p[i] - '0');
    }
    for (int64_t step = now.s / TOTP_STEP_S - 1; step <= now.s / TOTP_STEP_S + 1; step++) {
        if (!is_totp_code_valid_for_time_step(secret, step, number)) continue;
        verdict = TOTP_ALREADY_USED;
        if (step <= *last_step) continue;
        *last_step = step;
        return TOTP_GOOD;
    }
    return verdict;
}
