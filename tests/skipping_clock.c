/* The part of the preloaded library that lets time skip, for settle() in support/waiting.py.
 *
 * A job that polls every two seconds makes a script wait for nothing. So all processes of a script
 * map one file, which says how much time has been skipped, and their sleeps end when a skip passes
 * their deadline. All see the skips on the wall clock. Only our program sees them on the monotonic
 * clock, so a page's timers and the script's own patience keep the real time.
 *
 * GUZHENG_TEST_JOB_DELAY_MS=2000 makes one wait in four of our program end late by up to that
 * time, as on a machine that is busy. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/futex.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/queue.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "clock.h"

enum { SKIPS_MAX = 1 << 20, UPTIME_MAX_S = 1000 * 1000 * 1000 };

constexpr int64_t NS_PER_MS = 1'000'000;
/* A job pauses for less than this between two pieces of work, and longer when it has none. */
constexpr int64_t BREATHER_NS = 60 * NS_PER_MS;

struct shared_clock {
    _Atomic uint32_t skips_n; /* Sleepers wait on it as a futex. */
    _Atomic bool     is_settling;
    _Atomic int64_t  work_resumes_ns; /* the end of the latest breather or delay */
    struct {
        int64_t real_ns, total_ns;
    } skips[SKIPS_MAX];
};

struct timed_wait {
    pthread_cond_t *condition;
    int64_t         until_ns;
    LIST_ENTRY(timed_wait) link;
};

static struct shared_clock *shared;
static bool                 is_our_program;
static int64_t              delay_max_ms;
static pthread_mutex_t      waits_lock = PTHREAD_MUTEX_INITIALIZER;
static LIST_HEAD(, timed_wait) waits;

void skipping_clock_open(const char *path)
{
    const int fd = open(path, O_RDWR | O_CLOEXEC);
    if (fd < 0) return; /* A process of another user cannot join. */
    void *mapped = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    close(fd);
    if (mapped == MAP_FAILED) abort();
    shared = mapped;
    is_our_program = strncmp(program_invocation_short_name, "guzheng", strlen("guzheng")) == 0;
    const char *delay = getenv("GUZHENG_TEST_JOB_DELAY_MS");
    if (delay != NULL) delay_max_ms = strtol(delay, NULL, 10);
}

static int64_t ns_of(struct timespec t)
{
    return t.tv_sec * NS_PER_S + t.tv_nsec;
}

static int64_t total_after(uint32_t skips_n)
{
    return skips_n == 0 ? 0 : shared->skips[skips_n - 1].total_ns;
}

static int64_t total_skipped_ns(void)
{
    return shared == NULL ? 0 : total_after(shared->skips_n);
}

int64_t skipped_ns(clockid_t clock)
{
    const bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
    const bool is_uptime = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_RAW;
    return is_wall || (is_uptime && is_our_program) ? total_skipped_ns() : 0;
}

int64_t skipped_ns_at(struct timespec real)
{
    uint32_t n = shared == NULL ? 0 : shared->skips_n;
    while (n > 0 && shared->skips[n - 1].real_ns > ns_of(real)) n--;
    return total_after(n);
}

static int64_t kernel_ns(clockid_t clock)
{
    struct timespec t;
    syscall(SYS_clock_gettime, clock, &t);
    return ns_of(t);
}

/* The deadlines in this file are on the monotonic clock with its skips. */
static int64_t now_ns(void)
{
    return kernel_ns(CLOCK_MONOTONIC) + total_skipped_ns();
}

static void note_work_resumes(int64_t at_ns)
{
    int64_t known = shared->work_resumes_ns;
    while (known < at_ns && !atomic_compare_exchange_weak(&shared->work_resumes_ns, &known, at_ns))
        continue;
}

static void note_if_breather(int64_t until_ns)
{
    if (is_our_program && until_ns - now_ns() < BREATHER_NS) note_work_resumes(until_ns);
}

/* Returns false if a signal has interrupted the sleep. */
static bool sleep_until(int64_t until_ns)
{
    for (;;) {
        const uint32_t skips_n = shared->skips_n;
        const int64_t  left_ns = until_ns - now_ns();
        if (left_ns <= 0) return true;
        const struct timespec left = timespec_plus((struct timespec){0}, left_ns);
        if (syscall(SYS_futex, &shared->skips_n, FUTEX_WAIT, skips_n, &left) < 0 && errno == EINTR)
            return false;
    }
}

REPLACE(int, clock_nanosleep, clockid_t clock, int flags, const struct timespec *time,
        struct timespec *left)
{
    if (shared == NULL || time->tv_sec / 4 > UPTIME_MAX_S)
        return NEXT(clock_nanosleep)(clock, flags, time, left);
    struct timespec from = {0};
    if (flags & TIMER_ABSTIME) clock_gettime(clock, &from);
    const int64_t until_ns = now_ns() + ns_of(*time) - ns_of(from);
    note_if_breather(until_ns);
    if (sleep_until(until_ns)) return 0;
    if (left != NULL) *left = timespec_plus((struct timespec){0}, llabs(until_ns - now_ns()));
    return EINTR;
}

REPLACE(int, nanosleep, const struct timespec *time, struct timespec *left)
{
    const int error = shifted_clock_nanosleep(CLOCK_MONOTONIC, 0, time, left);
    if (error != 0) errno = error;
    return error != 0 ? -1 : 0;
}

REPLACE(int, usleep, useconds_t us)
{
    const struct timespec time = timespec_plus((struct timespec){0}, us * INT64_C(1000));
    return shifted_nanosleep(&time, NULL);
}

/* The sandbox sleeps in this way when it has a FAKETIME. */
REPLACE(int, select, int n, fd_set *reads, fd_set *writes, fd_set *errors, struct timeval *limit)
{
    if (shared == NULL || n > 0 || limit == NULL)
        return NEXT(select)(n, reads, writes, errors, limit);
    const struct timespec time = {limit->tv_sec, limit->tv_usec * 1000};
    return shifted_nanosleep(&time, NULL);
}

/* The kernel knows nothing of a skip, so this thread signals the conditions whose wait it ended. */
[[noreturn]] static void *end_skipped_waits(void *)
{
    for (;;) {
        const uint32_t     skips_n = shared->skips_n;
        const int64_t      now = now_ns();
        struct timed_wait *wait;
        pthread_mutex_lock(&waits_lock);
        LIST_FOREACH(wait, &waits, link)
        if (wait->until_ns <= now) pthread_cond_broadcast(wait->condition);
        pthread_mutex_unlock(&waits_lock);
        syscall(SYS_futex, &shared->skips_n, FUTEX_WAIT, skips_n, NULL);
    }
}

/* The thread blocks all signals, which are meant for the program's own threads. */
static void start_ending_skipped_waits(void)
{
    pthread_attr_t attributes;
    pthread_t      thread;
    sigset_t       all;
    sigfillset(&all);
    pthread_attr_init(&attributes);
    pthread_attr_setsigmask_np(&attributes, &all);
    if (pthread_create(&thread, &attributes, end_skipped_waits, NULL) != 0) abort();
    pthread_attr_destroy(&attributes);
}

/* While the script settles, an idle job's timer is not delayed: one would always be late. */
static void delay_at_random(pthread_mutex_t *lock, bool is_timer)
{
    if (delay_max_ms == 0 || (is_timer && shared->is_settling) || arc4random_uniform(4) > 0) return;
    const int64_t until_ns = now_ns() + arc4random_uniform((uint32_t)delay_max_ms) * NS_PER_MS;
    note_work_resumes(until_ns);
    pthread_mutex_unlock(lock);
    while (!sleep_until(until_ns)) continue;
    pthread_mutex_lock(lock);
}

/* A condition variable does not tell which clock it uses, but the size of a deadline does. */
REPLACE(int, pthread_cond_timedwait, pthread_cond_t *condition, pthread_mutex_t *lock,
        const struct timespec *until)
{
    if (until->tv_sec > UPTIME_MAX_S || !is_our_program) {
        const bool is_wall = until->tv_sec > UPTIME_MAX_S && until->tv_sec / 4 < UPTIME_MAX_S;
        const struct timespec real = is_wall ? real_wall_time(*until) : *until;
        return NEXT(pthread_cond_timedwait)(condition, lock, &real);
    }
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, start_ending_skipped_waits);
    struct timed_wait wait = {.condition = condition, .until_ns = ns_of(*until)};
    note_if_breather(wait.until_ns);
    pthread_mutex_lock(&waits_lock);
    LIST_INSERT_HEAD(&waits, &wait, link);
    pthread_mutex_unlock(&waits_lock);

    const struct timespec real = timespec_plus(*until, -total_skipped_ns());
    const int             error = NEXT(pthread_cond_timedwait)(condition, lock, &real);

    pthread_mutex_lock(&waits_lock);
    LIST_REMOVE(&wait, link);
    pthread_mutex_unlock(&waits_lock);
    const bool is_over = now_ns() >= wait.until_ns;
    delay_at_random(lock, is_over);
    return is_over ? ETIMEDOUT : error;
}

/* The script calls these three through ctypes. */
void test_clock_set_settling(bool is_settling);
int  test_clock_ms_until_work_resumes(void); /* 0 if all jobs are idle */
void test_clock_skip(int ms);

void test_clock_set_settling(bool is_settling)
{
    shared->is_settling = is_settling;
}

int test_clock_ms_until_work_resumes(void)
{
    const int64_t ns = shared->work_resumes_ns - now_ns();
    return ns > 0 ? (int)(ns / NS_PER_MS) + 1 : 0;
}

void test_clock_skip(int ms)
{
    const uint32_t n = shared->skips_n;
    if (n == SKIPS_MAX) abort();
    shared->skips[n].real_ns = kernel_ns(CLOCK_REALTIME);
    shared->skips[n].total_ns = total_after(n) + ms * NS_PER_MS;
    shared->skips_n = n + 1;
    syscall(SYS_futex, &shared->skips_n, FUTEX_WAKE, INT_MAX);
}
