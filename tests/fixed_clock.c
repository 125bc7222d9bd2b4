/* A preloaded library that shifts the wall clock of a script and of all that it starts.
 * with_clock.py sets GUZHENG_TEST_SHIFT to the shift and the real time of the start, in seconds.
 *
 * libfaketime cannot do this job: under it Python cannot sleep, Node does not start, and our
 * program sees real file times. It may follow this library in LD_PRELOAD, and the shifts add up. */
#undef _FILE_OFFSET_BITS /* Both stat and stat64 are defined here. */
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/* Defines the replacement of a function, which calls the replaced one as NEXT(name). */
#define REPLACE(type, name, ...)                                                                   \
    type shifted_##name(__VA_ARGS__) __asm__(#name);                                               \
    type shifted_##name(__VA_ARGS__)
#define NEXT(name)                                                                                 \
    ({                                                                                             \
        static void *_Atomic next;                                                                 \
        if (next == NULL) next = dlsym(RTLD_NEXT, #name);                                          \
        (typeof(&(name)))next;                                                                     \
    })

enum { UPTIME_MAX_S = 1000 * 1000 * 1000 };

static time_t shift_s, started_s;
static int (*next_clock_gettime)(clockid_t, struct timespec *);

__attribute__((constructor)) static void read_shift(void)
{
    char *text = getenv("GUZHENG_TEST_SHIFT");
    next_clock_gettime = NEXT(clock_gettime);
    if (text == NULL) return;
    shift_s = strtol(text, &text, 10);
    started_s = strtol(text, NULL, 10);
}

/* An allocator may read the clock before the constructor has run, when dlsym is not safe. */
REPLACE(int, clock_gettime, clockid_t clock, struct timespec *t)
{
    if (next_clock_gettime == NULL) return (int)syscall(SYS_clock_gettime, clock, t);
    const int failed = next_clock_gettime(clock, t);
    if (!failed && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
        t->tv_sec += shift_s;
    return failed;
}

REPLACE(int, gettimeofday, struct timeval *t, struct timezone *zone)
{
    struct timespec now;
    const int       failed = shifted_clock_gettime(CLOCK_REALTIME, &now);
    if (t != NULL) TIMESPEC_TO_TIMEVAL(t, &now);
    if (zone != NULL) *zone = (struct timezone){0};
    return failed;
}

REPLACE(time_t, time, time_t *out)
{
    struct timespec now;
    shifted_clock_gettime(CLOCK_REALTIME, &now);
    if (out != NULL) *out = now.tv_sec;
    return now.tv_sec;
}

/* The kernel waits by the real clock. A condition variable does not tell which clock it uses, but
 * the size of a deadline does. */
static struct timespec real_deadline(struct timespec t)
{
    if (t.tv_sec > UPTIME_MAX_S && t.tv_sec / 4 < UPTIME_MAX_S) t.tv_sec -= shift_s;
    return t;
}

REPLACE(int, pthread_cond_timedwait, pthread_cond_t *c, pthread_mutex_t *lock,
        const struct timespec *until)
{
    const struct timespec real = real_deadline(*until);
    return NEXT(pthread_cond_timedwait)(c, lock, &real);
}

REPLACE(int, sem_timedwait, sem_t *semaphore, const struct timespec *until)
{
    const struct timespec real = real_deadline(*until);
    return NEXT(sem_timedwait)(semaphore, &real);
}

/* Only files that changed since the start have shifted times. The others keep theirs, so that the
 * caches of Python and fontconfig stay valid. */
REPLACE(int, fstatat, int folder, const char *path, struct stat *s, int flags)
{
    const int failed = NEXT(fstatat)(folder, path, s, flags);
    if (failed || s->st_ctime < started_s) return failed;
    s->st_atime += shift_s;
    s->st_mtime += shift_s;
    s->st_ctime += shift_s;
    return 0;
}

REPLACE(int, stat, const char *path, struct stat *s)
{
    return shifted_fstatat(AT_FDCWD, path, s, 0);
}

REPLACE(int, lstat, const char *path, struct stat *s)
{
    return shifted_fstatat(AT_FDCWD, path, s, AT_SYMLINK_NOFOLLOW);
}

REPLACE(int, fstat, int fd, struct stat *s)
{
    return shifted_fstatat(fd, "", s, AT_EMPTY_PATH);
}

#define ALSO_64(name) typeof(name##64) name##64 __attribute__((alias(#name)))
ALSO_64(fstatat);
ALSO_64(stat);
ALSO_64(lstat);
ALSO_64(fstat);

/* A Python that was built for glibc before 2.33 calls these in their place. */
REPLACE(int, __fxstatat64, int, int folder, const char *path, struct stat *s, int flags)
{
    return shifted_fstatat(folder, path, s, flags);
}

REPLACE(int, __xstat64, int, const char *path, struct stat *s)
{
    return shifted_stat(path, s);
}

REPLACE(int, __lxstat64, int, const char *path, struct stat *s)
{
    return shifted_lstat(path, s);
}

REPLACE(int, __fxstat64, int, int fd, struct stat *s)
{
    return shifted_fstat(fd, s);
}

REPLACE(int, utimensat, int folder, const char *path, const struct timespec *times, int flags)
{
    if (times == NULL) return (int)syscall(SYS_utimensat, folder, path, NULL, flags);
    const struct timespec real[] = {{times[0].tv_sec - shift_s, times[0].tv_nsec},
                                    {times[1].tv_sec - shift_s, times[1].tv_nsec}};
    return (int)syscall(SYS_utimensat, folder, path, real, flags);
}

REPLACE(int, futimens, int fd, const struct timespec *times)
{
    return shifted_utimensat(fd, NULL, times, 0);
}
