/* The failed logins with one version of a password file. A device locks a password after a few
 * wrong tries, and no code tells a wrong password from a lost connection on every device. So each
 * failure counts, and the tries are few and far apart.
 *
 * A device may count for each key or for all of them. So a key's tries are used up by its own
 * failures since its own last success, and by those of other keys since the last success of any.
 *
 * All processes of a machine share the count in /dev/shm, the one folder that all their units may
 * write. A copy beside each key file outlasts a reboot. */
#pragma once
#include "host/sdf_key.h"

struct sdf_login {
    const struct sdf_key *key;
    uint64_t              password_version;
    int64_t               began_ms; /* Set by sdf_login_count_begin. */
};
enum sdf_login_outcome { SDF_LOGIN_SUCCEEDED, SDF_LOGIN_FAILED, SDF_LOGIN_HAD_NO_KEY };
enum { SDF_LOGINS_AHEAD_MAX = 3 };

/* Counts a failure before the device is asked, because the answer may never come. It first waits
 * for the logins of other processes, SDF_LOGINS_AHEAD_MAX timeouts at most. GZ_BUSY: no try is
 * allowed now. GZ_DENIED: this version has no tries left. Both add a Chinese line to *why. */
enum gz_err sdf_login_count_begin(struct sdf_login *login, struct buf *why);
/* Notes the answer. After a failure it returns the refusal that the next try would get. */
enum gz_err sdf_login_count_end(const struct sdf_login *login, enum sdf_login_outcome outcome,
                                uint32_t code, struct buf *why);
