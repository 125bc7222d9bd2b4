/* A small secret for whoever has a private key of purpose KEY_BACKUP: SM2 encryption (GB/T 32918.4)
 * by OpenSSL, in its DER form (GB/T 35276). Thread-safe. */
#pragma once
#include "core/key.h"

enum { KEY_WRAP_SECRET_MAX = 64, KEY_WRAP_MAX = 256, UNWRAP_SCALAR_SIZE = 32 };

/* Appends at most KEY_WRAP_MAX bytes. GZ_MALFORMED: a key of another purpose. */
enum gz_err key_wrap(const struct key *to, struct bytes secret, struct buf *out);

/* The private half, as `keygen --purpose backup` has written it. */
struct unwrap_key;
/* The file's mode is not looked at: it is brought on a stick, which may know none. GZ_MISSING,
 * GZ_IO; GZ_MALFORMED: no private key of SM2. */
enum gz_err unwrap_key_open(const char *path, struct unwrap_key **out);
/* The same from its big-endian number. GZ_MALFORMED: the number is no private key. */
enum gz_err unwrap_key_of_scalar(const uint8_t scalar[UNWRAP_SCALAR_SIZE], struct unwrap_key **out);
void        unwrap_key_close(struct unwrap_key **k); /* for DEFER */
bool        unwrap_key_is_of(const struct unwrap_key *k, const struct key *public_half);
/* Exactly n bytes. GZ_MISMATCH: altered, of another length, or for another key. */
enum gz_err key_unwrap(const struct unwrap_key *k, struct bytes wrapped, uint8_t *secret, size_t n);
