#include "host/settled_file.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <signal.h>
#include <stdint.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <time.h>

#include "host/host.h"

enum { STEP_MS = 100 };

/* Returns whether fd is on a network share (NFS or SMB). There, a refused file lease does not prove
 * that another process is writing to the file. */
static bool is_on_network_share(int fd)
{
    struct statfs s;
    if (fstatfs(fd, &s) != 0) return true;
    const uint32_t type = (uint32_t)s.f_type;
    return type == NFS_SUPER_MAGIC || type == CIFS_SUPER_MAGIC || type == SMB_SUPER_MAGIC ||
           type == SMB2_SUPER_MAGIC;
}

enum file_writer_state { WRITERS_NONE, WRITERS_SOME, WRITERS_UNKNOWN };

/* Detects writers by taking a read lease, which Linux grants only if no process has the file open
 * for writing. A process that opens the file during the brief lease waits, and this process gets a
 * signal. SIGURG is used because it is ignored by default. */
static enum file_writer_state detect_open_writers(int fd)
{
    if (fcntl(fd, F_SETSIG, SIGURG) != 0) return WRITERS_UNKNOWN;
    if (fcntl(fd, F_SETLEASE, F_RDLCK) == 0) {
        (void)fcntl(fd, F_SETLEASE, F_UNLCK);
        return WRITERS_NONE;
    }
    return errno == EAGAIN && !is_on_network_share(fd) ? WRITERS_SOME : WRITERS_UNKNOWN;
}

/* Returns whether the file has been unchanged for SETTLED_AFTER_MS by the system clock. A network
 * share uses its own clock, so a timestamp in the future counts as old, to avoid waiting
 * forever. */
static bool has_file_stopped_changing(int fd)
{
    struct stat       s;
    const struct time now = clock_now();
    if (fstat(fd, &s) != 0) return false;
    const int64_t ms = (now.s - s.st_ctim.tv_sec) * 1000 + (now.ns - s.st_ctim.tv_nsec) / 1000000;
    return ms < 0 || ms >= SETTLED_AFTER_MS;
}

bool file_is_settled(int fd)
{
    const enum file_writer_state who = detect_open_writers(fd);
    if (who != WRITERS_UNKNOWN) return who == WRITERS_NONE;
    const int64_t end = clock_monotonic_ms() + SETTLED_WAIT_MAX_MS;
    while (!has_file_stopped_changing(fd)) {
        if (clock_monotonic_ms() > end) return false;
        (void)nanosleep(&(struct timespec){0, STEP_MS * 1000000L}, NULL);
    }
    return true;
}
