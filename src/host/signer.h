/* Private keys: made and read by OpenSSL, which checks their type, and kept in PKCS#8 PEM files of
 * mode 0600. SM2 is signed by core/crypto/sm2_sign.h, Ed25519 by OpenSSL. The file of an SM2
 * signing key may instead name a key in a device (sdf_signer.h). Thread-safe. */
#pragma once
#include "core/key.h"

struct signer;
/* Make a key and write its file. GZ_CONFLICT: the file exists. */
enum gz_err       signer_create(const char *path, enum suite suite, enum key_purpose purpose,
                                struct bytes name, struct key *out);
/* GZ_DENIED: mode is not 0600 or wider than owner; GZ_MALFORMED: no key of this suite. */
enum gz_err       signer_open(const char *path, enum suite suite, enum key_purpose purpose,
                              struct bytes name, struct signer **out);
void              signer_free(struct signer **s);
const struct key *signer_key(const struct signer *s);
/* Tests a key in a device with a signature; signer_open does not call the device. GZ_MISMATCH: the
 * signature is not this key's. Other errors as in sdf_session.h. */
enum gz_err       signer_check(const struct signer *s, struct buf *why);
/* Repeats that test every few seconds. While it fails, the alarm device_down stands and signing
 * fails at once. Returns the first test's error, unless the device is down or refuses the password.
 */
enum gz_err       signer_watch(struct signer *s);
bool              signer_is_down(const struct signer *s);
/* GZ_BUSY: the key's device fails, and the log has the cause. */
enum gz_err       signer_sign(struct signer *s, struct bytes message,
                              uint8_t signature[KEY_SIGNATURE_SIZE]);
/* The same of n messages; on error no signature is of use. */
enum gz_err       signer_sign_many(struct signer *s, const struct bytes *messages, size_t n,
                                   uint8_t (*signatures)[KEY_SIGNATURE_SIZE]);
/* Note lines: a log's signature, a witness's cosignature at time t. Appends "— name base64 LF". */
enum gz_err       signer_sign_note(struct signer *s, struct bytes text, struct buf *line);
enum gz_err       signer_cosign(struct signer *s, struct bytes text, uint64_t t, struct buf *line);
