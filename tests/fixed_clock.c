/* A preloaded library that shifts the wall clock of a script and of all that it starts.
 * with_clock.py sets GUZHENG_TEST_SHIFT to the shift and the real time of the start, in seconds,
 * and the file of skipping_clock.c.
 *
 * libfaketime cannot do this job: under it Python cannot sleep, Node does not start, and our
 * program sees real file times. It may follow this library in LD_PRELOAD, and the shifts add up. */
#undef _FILE_OFFSET_BITS /* Both stat and stat64 are defined here. */
#include <fcntl.h>
#include <semaphore.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "clock.h"

static time_t shift_s, started_s;
static int (*next_clock_gettime)(clockid_t, struct timespec *);

__attribute__((constructor)) static void read_shift(void)
{
    char *text = getenv("GUZHENG_TEST_SHIFT");
    next_clock_gettime = NEXT(clock_gettime);
    if (text == NULL) return;
    shift_s = strtol(text, &text, 10);
    started_s = strtol(text, &text, 10);
    if (*text == ' ') skipping_clock_open(text + 1);
}

/* An allocator may read the clock before the constructor has run, when dlsym is not safe. */
REPLACE(int, clock_gettime, clockid_t clock, struct timespec *t)
{
    if (next_clock_gettime == NULL) return (int)syscall(SYS_clock_gettime, clock, t);
    const int failed = next_clock_gettime(clock, t);
    if (failed) return failed;
    if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) t->tv_sec += shift_s;
    *t = timespec_plus(*t, skipped_ns(clock));
    return 0;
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

struct timespec real_wall_time(struct timespec shifted)
{
    shifted.tv_sec -= shift_s;
    return timespec_plus(shifted, -skipped_ns(CLOCK_REALTIME));
}

REPLACE(int, sem_timedwait, sem_t *semaphore, const struct timespec *until)
{
    const struct timespec real = real_wall_time(*until);
    return NEXT(sem_timedwait)(semaphore, &real);
}

/* A file keeps the time that the script's clock showed when it was written. */
static struct timespec shifted_file_time(struct timespec real)
{
    return timespec_plus(real, shift_s * NS_PER_S + skipped_ns_at(real));
}

static struct timespec real_file_time(struct timespec shifted)
{
    if (shifted.tv_nsec == UTIME_NOW || shifted.tv_nsec == UTIME_OMIT) return shifted;
    return timespec_plus(shifted, -shift_s * NS_PER_S - skipped_ns_at(real_wall_time(shifted)));
}

/* Only files that changed since the start have shifted times. The others keep theirs, so that the
 * caches of Python and fontconfig stay valid. */
REPLACE(int, fstatat, int folder, const char *path, struct stat *s, int flags)
{
    const int failed = NEXT(fstatat)(folder, path, s, flags);
    if (failed || s->st_ctime < started_s) return failed;
    s->st_atim = shifted_file_time(s->st_atim);
    s->st_mtim = shifted_file_time(s->st_mtim);
    s->st_ctim = shifted_file_time(s->st_ctim);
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
    const struct timespec real[] = {real_file_time(times[0]), real_file_time(times[1])};
    return (int)syscall(SYS_utimensat, folder, path, real, flags);
}

REPLACE(int, futimens, int fd, const struct timespec *times)
{
    return shifted_utimensat(fd, NULL, times, 0);
}
