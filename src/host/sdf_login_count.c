#include "host/sdf_login_count.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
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
    LOOK_AGAIN_US = 20000,
    SECOND_MS = 1000,
    FIRST_PAUSE_MS = 10 * SECOND_MS,
    SECOND_PAUSE_MS = 5 * 60 * SECOND_MS,
    LATER_PAUSE_MS = 30 * 60 * SECOND_MS,
};

/* The files hold this structure as it is. A new file has zeros. */
struct failures {
    uint32_t is_written, n;
    struct failure {
        int64_t  at_ms;
        uint32_t index, code; /* The code is 0 until the device answers. */
    } list[SDF_LOGIN_TRIES_MAX];
};
/* The count while its file is locked. */
struct count {
    int             fd;
    char            copy_path[SDF_PATH_SIZE + 64]; /* "" if no copy is kept */
    struct failures failures;
};

/* --- the files -------------------------------------------------------------------------------- */

/* Returns -1 also for another user's file, since anybody may create one in /dev/shm. */
static int open_locked_file(const char *path)
{
    struct stat st;
    int         fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, FILE_MODE);
    const bool  is_ours = fd >= 0 && fstat(fd, &st) == 0 && st.st_uid == geteuid();
    if (!is_ours || TEMP_FAILURE_RETRY(flock(fd, LOCK_EX)) != 0 ||
        posix_fallocate(fd, 0, sizeof(struct failures)) != 0)
        file_close(&fd);
    return fd;
}

static bool read_failures(int fd, struct failures *out)
{
    struct failures f;
    if (fd < 0 || pread(fd, &f, sizeof f, 0) != sizeof f) return false;
    if (!f.is_written || f.n > SDF_LOGIN_TRIES_MAX) return false;
    *out = f;
    return true;
}

static struct failures read_copy(const struct count *c)
{
    DEFER(file_close) int fd = open(c->copy_path, O_RDONLY | O_CLOEXEC);
    struct failures       f = {.is_written = true};
    (void)read_failures(fd, &f);
    return f;
}

static enum gz_err refuse_uncounted_login(struct buf *why)
{
    return refuse(why, GZ_BUSY,
                  "无法记录密码设备的登录次数，为免锁定暂不登录：请确认 /dev/shm 可以写入\n");
}

static enum gz_err open_count(const struct sdf_login *login, struct count *c, struct buf *why)
{
    const char *file = login->key->file, *slash = strrchr(file, '/');
    char        shared_path[64];
    (void)snprintf(shared_path, sizeof shared_path, "/dev/shm/guzheng-login-failures-%" PRIx64,
                   login->password_version);
    if (file[0] != 0)
        (void)snprintf(c->copy_path, sizeof c->copy_path, "%.*s.login-failures-%" PRIx64,
                       slash == NULL ? 0 : (int)(slash + 1 - file), file, login->password_version);
    c->fd = open_locked_file(shared_path);
    if (c->fd < 0) {
        c->fd = open_locked_file(c->copy_path);
        c->copy_path[0] = 0;
    }
    if (c->fd < 0) return refuse_uncounted_login(why);
    if (!read_failures(c->fd, &c->failures)) c->failures = read_copy(c);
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
    return pwrite(c->fd, &c->failures, sizeof c->failures, 0) == sizeof c->failures &&
           fdatasync(c->fd) == 0;
}

/* Unlocks first, because the key's folder may be on a slow network disk. */
static void close_and_copy_count(struct count *c)
{
    const struct bytes now = {(const uint8_t *)&c->failures, sizeof c->failures};
    close_count(c);
    if (c->copy_path[0] == 0) return;
    const struct failures before = read_copy(c);
    if (memcmp(&before, now.p, now.n) == 0) return;
    if (c->failures.n == 0) (void)unlink(c->copy_path);
    else (void)!file_replace(c->copy_path, now, FILE_MODE);
}

/* --- the rules -------------------------------------------------------------------------------- */

/* A time in the future means that the clock was set back, which must not prolong a wait. */
static int64_t ms_left_after(const struct failure *f, int64_t span_ms)
{
    const int64_t since_ms = time_to_ms(clock_now()) - f->at_ms;
    return since_ms < 0 || since_ms > span_ms ? 0 : span_ms - since_ms;
}

static bool is_login_under_way(const struct failures *f, const struct sdf_key *k)
{
    if (f->n == 0) return false;
    const struct failure *last = &f->list[f->n - 1];
    return last->code == 0 && ms_left_after(last, k->timeout_ms) > 0;
}

static int64_t pause_after_failures_ms(uint32_t n)
{
    if (n == 1) return FIRST_PAUSE_MS;
    return n == 2 ? SECOND_PAUSE_MS : LATER_PAUSE_MS;
}

static int64_t pause_left_ms(const struct failures *f)
{
    return f->n == 0 ? 0 : ms_left_after(&f->list[f->n - 1], pause_after_failures_ms(f->n));
}

static enum gz_err explain_failures(const struct failures *f, const struct sdf_key *k,
                                    struct buf *why)
{
    const struct failure *last = &f->list[f->n - 1];
    TRY(buf_addf(why, "密码设备登录失败 %u 次（%u 号密钥，", f->n, last->index));
    TRY(last->code == 0 ? buf_add_str(why, "未收到答复") : buf_addf(why, "0x%08x", last->code));
    if (f->n < k->login_tries)
        return refusef(why, GZ_BUSY, "），%" PRId64 " 秒后可重试：口令有误的，请改正 %s\n",
                       (pause_left_ms(f) + SECOND_MS - 1) / SECOND_MS, k->password_file);
    return refusef(why, GZ_DENIED, "），为免锁定不再重试：请检查设备和口令，再重新保存 %s\n",
                   k->password_file);
}

/* A success leaves the failures of other keys. The same password may be wrong for them, and would
 * otherwise be tried without end. */
static struct failures failures_after(const struct failures *before, const struct sdf_login *login,
                                      enum sdf_login_outcome outcome, uint32_t code)
{
    struct failures after = {.is_written = true};
    for (const struct failure *f = before->list; f < before->list + before->n; f++) {
        const bool is_this_login = f->at_ms == login->began_ms && f->code == 0;
        const bool is_taken_back = is_this_login || outcome == SDF_LOGIN_SUCCEEDED;
        if (f->index != login->key->index || !is_taken_back) after.list[after.n++] = *f;
    }
    if (outcome != SDF_LOGIN_FAILED) return after;
    if (after.n < SDF_LOGIN_TRIES_MAX) after.n++;
    after.list[after.n - 1] = (struct failure){time_to_ms(clock_now()), login->key->index, code};
    return after;
}

/* --- a login ---------------------------------------------------------------------------------- */

static enum gz_err await_other_logins(const struct sdf_login *login, struct count *c,
                                      struct buf *why)
{
    const int64_t until_ms = clock_monotonic_ms() + SDF_LOGINS_AHEAD_MAX * login->key->timeout_ms;
    for (;;) {
        TRY(open_count(login, c, why));
        if (!is_login_under_way(&c->failures, login->key)) return GZ_OK;
        if (clock_monotonic_ms() >= until_ms)
            return refuse(why, GZ_BUSY, "其他进程正在登录密码设备：请稍后重试\n");
        close_count(c);
        usleep(LOOK_AGAIN_US);
    }
}

enum gz_err sdf_login_count_begin(struct sdf_login *login, struct buf *why)
{
    DEFER(close_count) struct count c = {.fd = -1};
    struct failures                *f = &c.failures;
    TRY(await_other_logins(login, &c, why));
    if (f->n >= login->key->login_tries || pause_left_ms(f) > 0) {
        (void)save_count(&c); /* It may have come from this key's copy. */
        close_and_copy_count(&c);
        return explain_failures(f, login->key, why);
    }
    login->began_ms = time_to_ms(clock_now());
    f->list[f->n++] = (struct failure){login->began_ms, login->key->index, 0};
    return save_count(&c) ? GZ_OK : refuse_uncounted_login(why);
}

enum gz_err sdf_login_count_end(const struct sdf_login *login, enum sdf_login_outcome outcome,
                                uint32_t code, struct buf *why)
{
    struct count c = {.fd = -1};
    TRY(open_count(login, &c, why));
    c.failures = failures_after(&c.failures, login, outcome, code);
    (void)save_count(&c); /* If this fails, the login stays counted. */
    close_and_copy_count(&c);
    return outcome == SDF_LOGIN_FAILED ? explain_failures(&c.failures, login->key, why) : GZ_OK;
}
