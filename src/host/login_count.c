#include "host/login_count.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/file.h"
#include "host/host.h"

enum {
    FILE_MODE = 0600,
    FAILURES_MAX = 128,
    CLEARED_MAX = 64,
    LOOK_AGAIN_US = 20000,
    SECOND_MS = 1000,
    FIRST_PAUSE_MS = 10 * SECOND_MS,
    SECOND_PAUSE_MS = 5 * 60 * SECOND_MS,
    LATER_PAUSE_MS = 30 * 60 * SECOND_MS,
};

/* The files hold these structures as they are. A new file has zeros. */
struct failure {
    int64_t  at_ms;
    uint32_t index, code; /* The code is 0 until the device answers. */
    uint64_t is_outlived; /* Another key has logged in since. */
};
struct failures {
    uint64_t       n;
    struct failure list[FAILURES_MAX]; /* The oldest comes first. */
};
struct shared_count {
    struct failures failures;
    /* The keys whose login has ended without a failure since the boot. A copy is out of date for
     * them. */
    uint64_t        cleared_n;
    uint32_t        cleared[CLEARED_MAX];
};
/* The count while its file is locked. */
struct count {
    int                 fd;
    char                copy_path[PATH_MAX]; /* "" if no copy is kept */
    struct shared_count shared;
};

/* --- the list --------------------------------------------------------------------------------- */

static void insert_failure(struct failures *f, size_t at, struct failure one)
{
    assert(f->n < FAILURES_MAX);
    memmove(f->list + at + 1, f->list + at, (f->n++ - at) * sizeof one);
    f->list[at] = one;
}

static size_t count_own_failures(const struct failures *f, uint32_t index)
{
    size_t n = 0;
    for (size_t i = 0; i < f->n; i++) n += f->list[i].index == index;
    return n;
}

static bool is_cleared(const struct shared_count *s, uint32_t index)
{
    for (size_t i = 0; i < s->cleared_n && i < CLEARED_MAX; i++)
        if (s->cleared[i] == index) return true;
    return false;
}

/* After a reboot each key folder brings what it knows, in whatever order the processes start. */
static void merge_copy(struct shared_count *s, const struct failures *copy)
{
    for (size_t i = copy->n; i-- > 0 && s->failures.n < FAILURES_MAX;) {
        const struct failure one = copy->list[i];
        const bool           is_known =
            count_own_failures(&s->failures, one.index) >= count_own_failures(copy, one.index);
        if (!is_known && !is_cleared(s, one.index)) insert_failure(&s->failures, 0, one);
    }
}

/* --- the files -------------------------------------------------------------------------------- */

/* Returns -1 also for another user's file, since anybody may create one in /dev/shm. */
static int open_locked_file(const char *path)
{
    struct stat st;
    int         fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, FILE_MODE);
    const bool  is_ours = fd >= 0 && fstat(fd, &st) == 0 && st.st_uid == geteuid();
    if (!is_ours || TEMP_FAILURE_RETRY(flock(fd, LOCK_EX)) != 0 ||
        posix_fallocate(fd, 0, sizeof(struct shared_count)) != 0)
        file_close(&fd);
    return fd;
}

static struct failures read_copy(const struct count *c)
{
    DEFER(file_close) int fd = open(c->copy_path, O_RDONLY | O_CLOEXEC);
    struct failures       f;
    const bool            is_whole = fd >= 0 && read(fd, &f, sizeof f) == sizeof f;
    return is_whole && f.n <= FAILURES_MAX ? f : (struct failures){0};
}

static enum gz_err refuse_uncounted_login(struct buf *why)
{
    return refuse(why, GZ_BUSY,
                  "无法记录密码设备的登录次数，为免锁定暂不登录：请确认 /dev/shm 可以写入\n");
}

static enum gz_err open_count(const struct device_login *login, struct count *c, struct buf *why)
{
    const char *file = login->beside, *slash = strrchr(file, '/');
    char        shared_path[64];
    (void)snprintf(shared_path, sizeof shared_path, "/dev/shm/guzheng-login-failures-%" PRIx64,
                   login->password_version);
    if (file[0] != 0)
        (void)snprintf(c->copy_path, sizeof c->copy_path, "%.*s.login-failures-%" PRIx64,
                       slash == NULL ? 0 : (int)(slash + 1 - file), file, login->password_version);
    const struct failures copy = read_copy(c);
    c->fd = open_locked_file(shared_path);
    if (c->fd < 0) {
        c->fd = open_locked_file(c->copy_path);
        c->copy_path[0] = 0;
    }
    if (c->fd < 0 || pread(c->fd, &c->shared, sizeof c->shared, 0) != sizeof c->shared)
        return refuse_uncounted_login(why);
    if (c->shared.failures.n > FAILURES_MAX) c->shared = (struct shared_count){0};
    merge_copy(&c->shared, &copy);
    return GZ_OK;
}

static void close_count(struct count *c)
{
    /* A child that is forked meanwhile would otherwise keep the lock. */
    if (c->fd >= 0) (void)flock(c->fd, LOCK_UN);
    file_close(&c->fd);
}

static bool save_count(const struct count *c)
{
    return pwrite(c->fd, &c->shared, sizeof c->shared, 0) == sizeof c->shared &&
           fdatasync(c->fd) == 0;
}

/* Unlocks first, because the key's folder may be on a slow network disk. */
static void close_and_copy_count(struct count *c)
{
    const struct failures *f = &c->shared.failures;
    close_count(c);
    if (c->copy_path[0] == 0) return;
    const struct failures before = read_copy(c);
    if (before.n == f->n && memcmp(before.list, f->list, f->n * sizeof *f->list) == 0) return;
    if (f->n == 0) (void)unlink(c->copy_path);
    else
        (void)!file_replace(c->copy_path, (struct bytes){(const uint8_t *)f, sizeof *f}, FILE_MODE);
}

/* --- the rules -------------------------------------------------------------------------------- */

/* A time in the future means that the clock was set back, which must not prolong a wait. */
static int64_t ms_left_after(const struct failure *f, int64_t span_ms)
{
    const int64_t since_ms = time_to_ms(clock_now()) - f->at_ms;
    return since_ms < 0 || since_ms > span_ms ? 0 : span_ms - since_ms;
}

static bool is_login_under_way(const struct failures *f, const struct device_login *k)
{
    if (f->n == 0) return false;
    const struct failure *last = &f->list[f->n - 1];
    return last->code == 0 && ms_left_after(last, k->timeout_ms) > 0;
}

static int64_t pause_after_failures_ms(unsigned n)
{
    if (n == 1) return FIRST_PAUSE_MS;
    return n == 2 ? SECOND_PAUSE_MS : LATER_PAUSE_MS;
}

/* Refuses a try that the failures which count against this key do not allow now. */
static enum gz_err check_failures(const struct failures *all, const struct device_login *k,
                                  struct buf *why)
{
    const struct failure *last = NULL;
    unsigned              n = 0;
    for (const struct failure *f = all->list; f < all->list + all->n; f++) {
        if (f->is_outlived && f->index != k->index) continue;
        last = f;
        n++;
    }
    if (last == NULL) return GZ_OK;
    const int64_t pause_ms = ms_left_after(last, pause_after_failures_ms(n));
    if (n < k->tries && pause_ms == 0) return GZ_OK;
    TRY(buf_addf(why, "密码设备登录失败 %u 次（", n));
    if (last->index != 0) TRY(buf_addf(why, "%u 号密钥，", last->index));
    TRY(last->code == 0 ? buf_add_str(why, "未收到答复") : buf_addf(why, "0x%08x", last->code));
    if (n < k->tries)
        return refusef(why, GZ_BUSY, "），%" PRId64 " 秒后可重试：口令有误的，请改正 %s\n",
                       (pause_ms + SECOND_MS - 1) / SECOND_MS, k->password_file);
    return refusef(why, GZ_DENIED, "），为免锁定不再重试：请检查设备和口令，再重新保存 %s\n",
                   k->password_file);
}

/* A success keeps the failures of other keys for those keys. The same password may be wrong for
 * them, and would otherwise be tried without end. */
static void note_outcome(struct shared_count *s, const struct device_login *login,
                         enum login_outcome outcome, uint32_t code)
{
    struct failures *f = &s->failures;
    const uint32_t   index = login->index;
    const bool       is_success = outcome == LOGIN_SUCCEEDED;
    size_t           kept_n = 0;
    for (size_t i = 0; i < f->n; i++) {
        struct failure one = f->list[i];
        const bool     is_this_login = one.at_ms == login->began_ms && one.code == 0;
        one.is_outlived |= is_success;
        if (one.index != index || !(is_this_login || is_success)) f->list[kept_n++] = one;
    }
    f->n = kept_n;
    if (outcome != LOGIN_FAILED && !is_cleared(s, index))
        s->cleared[s->cleared_n++ % CLEARED_MAX] = index;
    if (outcome == LOGIN_FAILED && f->n < FAILURES_MAX)
        insert_failure(f, f->n, (struct failure){time_to_ms(clock_now()), index, code, false});
}

/* --- a login ---------------------------------------------------------------------------------- */

static enum gz_err await_other_logins(const struct device_login *login, struct count *c,
                                      struct buf *why)
{
    const int64_t until_ms = clock_monotonic_ms() + LOGINS_AHEAD_MAX * login->timeout_ms;
    for (;;) {
        TRY(open_count(login, c, why));
        if (!is_login_under_way(&c->shared.failures, login)) return GZ_OK;
        if (clock_monotonic_ms() >= until_ms)
            return refuse(why, GZ_BUSY, "其他进程正在登录密码设备：请稍后重试\n");
        close_count(c);
        usleep(LOOK_AGAIN_US);
    }
}

enum gz_err login_count_begin(struct device_login *login, struct buf *why)
{
    DEFER(close_count) struct count c = {.fd = -1};
    struct failures                *f = &c.shared.failures;
    TRY(await_other_logins(login, &c, why));
    enum gz_err e = check_failures(f, login, why);
    if (e == GZ_OK && f->n == FAILURES_MAX) e = refuse_uncounted_login(why);
    login->began_ms = time_to_ms(clock_now());
    if (e == GZ_OK)
        insert_failure(f, f->n, (struct failure){login->began_ms, login->index, 0, false});
    const bool is_saved = save_count(&c);
    if (e == GZ_OK && !is_saved) return refuse_uncounted_login(why);
    close_and_copy_count(&c);
    return e;
}

enum gz_err login_count_end(const struct device_login *login, enum login_outcome outcome,
                            uint32_t code, struct buf *why)
{
    DEFER(close_count) struct count c = {.fd = -1};
    TRY(open_count(login, &c, why));
    note_outcome(&c.shared, login, outcome, code);
    (void)save_count(&c); /* If this fails, the login stays counted. */
    close_and_copy_count(&c);
    if (outcome != LOGIN_FAILED) return GZ_OK;
    TRY(check_failures(&c.shared.failures, login, why));
    return refuse(why, GZ_BUSY, "密码设备登录失败：请重试\n"); /* The pause is over already. */
}
