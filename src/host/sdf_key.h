/* Where a key is in a cryptographic device with the SDF interface (GM/T 0018), and the two YAML
 * files that say so (docs/ops/device.md). The operator writes the device file, which has an index
 * for each purpose. The program writes key files, which stand in place of a private key or a master
 * key. Neither holds a secret. Every error adds a Chinese line to *why. */
#pragma once
#include "base/buf.h"

#define SDF_KEY_TYPE "type: guzheng/sdf-key/v1"
enum {
    SDF_PATH_SIZE = 1024,
    SDF_SESSIONS_MAX = 64,
    SDF_LOGIN_TRIES_MAX = 10,
    SDF_KEY_FILE_MAX = 8192,
};

struct sdf_key {
    char     library[SDF_PATH_SIZE];
    char     password_file[SDF_PATH_SIZE]; /* "" if the key needs no login */
    unsigned index, sessions, login_tries;
    int64_t  timeout_ms;          /* for one call into the library */
    bool     is_compact;          /* The library's structures have numbers of 32 bytes, not 64. */
    char     file[SDF_PATH_SIZE]; /* Failed logins are noted beside this file; may be "". */
};

/* Finds the key for a purpose, such as "receipt" or "master", in a device file. */
enum gz_err sdf_key_find(const char *device_file, const char *purpose, struct sdf_key *out,
                         struct buf *why);

/* A key file also has a value: the public key of a signing key, or a wrapped master key. */
struct sdf_value {
    const char *name;
    uint8_t    *p;
    size_t      n;
};
bool        sdf_key_is_text(struct bytes text);
bool        sdf_key_is_file(const char *path);
enum gz_err sdf_key_decode(struct bytes text, const char *path, struct sdf_key *out,
                           struct sdf_value value, struct buf *why);
/* Writes a key file of mode 0600. GZ_CONFLICT: it exists. */
enum gz_err sdf_key_write(const struct sdf_key *k, struct sdf_value value, const char *path);
