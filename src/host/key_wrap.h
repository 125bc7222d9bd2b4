/* Encrypts a small secret for the holder of a KEY_BACKUP private key. It uses OpenSSL's SM2
 * encryption (GB/T 32918.4) in DER form (GB/T 35276). Thread-safe. */
#pragma once
#include "core/key.h"

enum { KEY_WRAP_SECRET_MAX = 64, KEY_WRAP_MAX = 256, UNWRAP_SCALAR_SIZE = 32 };

/* Encrypts `secret` for the public key `to` and appends at most KEY_WRAP_MAX bytes of ciphertext.
 * Returns GZ_MALFORMED if `to` is not a backup key. */
enum gz_err key_wrap(const struct key *to, struct bytes secret, struct buf *out);

/* The private key that decrypts backups, as written by `keygen --purpose backup`. */
struct unwrap_key;
/* Loads a private key from a PEM file. The file's permissions are not checked, because it may be on
 * a USB stick whose file system has none. GZ_MISSING or GZ_IO: the file cannot be read.
 * GZ_MALFORMED: it holds no SM2 private key. */
enum gz_err unwrap_key_open(const char *path, struct unwrap_key **out);
/* Builds a private key from its big-endian scalar. GZ_MALFORMED: the scalar is not a valid key. */
enum gz_err unwrap_key_from_private_scalar(const uint8_t       scalar[UNWRAP_SCALAR_SIZE],
                                           struct unwrap_key **out);
void        unwrap_key_close(struct unwrap_key **k); /* Use with DEFER. */
bool        unwrap_key_matches_public(const struct unwrap_key *k, const struct key *public_half);
/* Decrypts a secret of exactly n bytes. GZ_MISMATCH: the ciphertext was altered, holds a secret of
 * another length, or is for another key. */
enum gz_err key_unwrap(const struct unwrap_key *k, struct bytes wrapped, uint8_t *secret, size_t n);
