/* One session with a device, through the vendor's SDF library (GM/T 0018). A call may block for any
 * time, so only the threads of sdf_pool.h use this. */
#pragma once
#include <pthread.h>

#include "core/crypto/sm2.h"
#include "host/sdf_key.h"

enum { SDF_SECRET_SIZE = 16, SDF_CIPHER_SIZE = 512, SDF_FUNCTIONS = 13 };

/* A secret under SM4, whose one-time key is encrypted to the device's SM2 encryption key. */
struct sdf_wrapped {
    uint8_t block[SDF_SECRET_SIZE];
    uint8_t cipher[SDF_CIPHER_SIZE]; /* The vendor's ECCCipher, which only its library reads. */
};
struct sdf_call {
    enum { SDF_EXPORT, SDF_SIGN, SDF_WRAP, SDF_UNWRAP } kind;
    union {
        uint8_t point[SM2_POINT_SIZE];
        struct {
            struct hash digest; /* SM3(Z ‖ message) */
            uint8_t     signature[SM2_SIGNATURE_SIZE];
        };
        struct {
            uint8_t            secret[SDF_SECRET_SIZE];
            struct sdf_wrapped wrapped;
        };
    };
};

/* What the sessions of one library share. It begins as zeros, and is never unloaded. */
struct sdf_library {
    pthread_mutex_t lock; /* Held to open and close. */
    void (*functions[SDF_FUNCTIONS])(void);
    void  *device;
    size_t sessions_n;
};
struct sdf_session {
    struct sdf_library *library;
    _Atomic bool        is_open;
    void               *handle;
    _Atomic int64_t     deadline_ms; /* When its present step is overdue, on the monotonic clock. */
};

/* GZ_BUSY: the device fails, or a failed login will be tried again later. GZ_DENIED: the password's
 * file is wrong, or its tries are used up. GZ_MISSING: no such library or key. Each adds a Chinese
 * line to *why. A session on which the device has failed is closed. */

/* Opens the session if necessary, and gives the key's password if it has one. */
enum gz_err sdf_session_log_in(struct sdf_session *s, const struct sdf_key *k, struct buf *why);
enum gz_err sdf_session_call(struct sdf_session *s, const struct sdf_key *k, struct sdf_call *call,
                             struct buf *why);
void        sdf_session_close(struct sdf_session *s);
