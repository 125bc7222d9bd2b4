/* An SM2 signing key in a device, behind signer.h. Its key file has the public key, against which
 * every signature is verified before it is used. Thread-safe. */
#pragma once
#include "core/key.h"
#include "host/sdf_key.h"

struct sdf_signer;
/* Tests a key of the device with a signature, and writes its key file. */
enum gz_err sdf_signer_adopt(const struct sdf_key *k, const char *path, struct buf *why);
/* Reads the text of a key file, and does not call the device. */
enum gz_err sdf_signer_open(struct bytes text, const char *path, struct sdf_signer **out,
                            uint8_t point[KEY_PUBLIC_MAX], struct buf *why);
void        sdf_signer_close(struct sdf_signer **s);
/* These four are described in signer.h. One call signs at most 64 messages. */
enum gz_err sdf_signer_sign(struct sdf_signer *s, const struct bytes *messages, size_t n,
                            uint8_t (*signatures)[KEY_SIGNATURE_SIZE]);
enum gz_err sdf_signer_check(const struct sdf_signer *s, struct buf *why);
enum gz_err sdf_signer_watch(struct sdf_signer *s);
bool        sdf_signer_is_down(const struct sdf_signer *s);
/* A sentence for refused requests while a watched key cannot sign, or NULL. */
const char *sdf_signer_trouble(void);
