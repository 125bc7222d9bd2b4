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
#include <sys/stat.h>

#include "base/buf.h"

struct device_login {
    const char *password_file;
    uint64_t    password_version;
    const char *beside; /* The file beside which the copy is kept; may be "". */
    unsigned    index;  /* The key's number in an SDF device. A PKCS#11 token has 0. */
    unsigned    tries;
    int64_t     timeout_ms;
    int64_t     began_ms; /* Set by login_count_begin. */
};
/* The version is made of the file's inode and time of writing, so it tells nothing of the
 * password. */
static inline uint64_t login_count_version_of(const struct stat *file)
{
    return (uint64_t)file->st_mtim.tv_sec * 1000000000 + (uint64_t)file->st_mtim.tv_nsec +
           file->st_ino;
}
enum login_outcome { LOGIN_SUCCEEDED, LOGIN_FAILED, LOGIN_NOT_JUDGED };
enum { LOGINS_AHEAD_MAX = 3 };

/* Counts a failure before the device is asked, because the answer may never come. It first waits
 * for the logins of other processes, LOGINS_AHEAD_MAX timeouts at most. GZ_BUSY: no try is
 * allowed now. GZ_DENIED: this version has no tries left. Both add a Chinese line to *why. */
enum gz_err login_count_begin(struct device_login *login, struct buf *why);
/* Notes the answer. After a failure it returns the refusal that the next try would get. */
enum gz_err login_count_end(const struct device_login *login, enum login_outcome outcome,
                            uint32_t code, struct buf *why);
