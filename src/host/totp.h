/* One-time codes of authenticator apps (RFC 6238): HMAC-SHA-1, 30 seconds, six digits. */
#pragma once
#include "base/time.h"

enum { TOTP_SECRET_SIZE = 20, TOTP_TEXT_SIZE = 33 };

struct totp_secret {
    uint8_t b[TOTP_SECRET_SIZE];
};
/* Authenticator apps expect the secret as 32 characters of Base32. */
void        totp_secret_encode(const struct totp_secret *secret, char out[TOTP_TEXT_SIZE]);
enum gz_err totp_secret_decode(struct bytes text, struct totp_secret *out);

enum totp_verdict { TOTP_GOOD, TOTP_MALFORMED, TOTP_WRONG, TOTP_ALREADY_USED };
/* Accepts the code of the current or an adjacent time step, and advances *last_step to that step.
 * The step must be later than *last_step, so that no code is used twice. */
enum totp_verdict totp_check(const struct totp_secret *secret, struct bytes code, struct time now,
                             int64_t *last_step);
