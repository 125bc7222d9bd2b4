#include "host/host.h"

#include <errno.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/timex.h>
#include <time.h>
#include <unistd.h>

#include "base/text.h"
#include "compliance/tripwire.h"
#include "host/log_member.h"

enum { LOG_LINE_MAX = 1024 };

static _Atomic int64_t shift_s;
static _Atomic int     level_min = LOG_INFO;
static _Atomic uint64_t withheld;

struct time clock_now(void)
{
    struct timespec t;
    const int       failed = clock_gettime(CLOCK_REALTIME, &t);
    assert(!failed);
    return (struct time){t.tv_sec + atomic_load(&shift_s), (int32_t)t.tv_nsec};
}

int64_t clock_monotonic_ms(void)
{
    struct timespec t;
    const int       failed = clock_gettime(CLOCK_MONOTONIC, &t);
    assert(!failed);
    return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

bool clock_is_synchronised(void)
{
    struct timex t = {0}; /* modes 0: read only */
    return adjtimex(&t) != TIME_ERROR && (t.status & STA_UNSYNC) == 0;
}

void clock_shift_s(int64_t seconds)
{
    atomic_store(&shift_s, seconds);
}

static _Atomic uint64_t steps;

void progress_note(void)
{
    steps++;
}

uint64_t progress_count(void)
{
    return steps;
}

/* The process ends, so the log is all that hears of this alarm. */
[[gnu::format(printf, 1, 2)]] static void log_no_random(const char *format, ...)
{
    va_list values;
    va_start(values, format);
    log_with_members(LOG_ALARM, "host", " code=no_random", format, values);
    va_end(values);
}

void random_bytes(uint8_t *out, size_t n)
{
    while (n > 0) {
        const ssize_t got = getrandom(out, n, 0);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) {
            log_no_random("no random numbers: %s", strerror(errno));
            abort();
        }
        out += got;
        n -= (size_t)got;
    }
}

/* What a thread has drawn ahead. */
static _Thread_local struct {
    size_t  left;
    uint8_t bytes[32 * RANDOM_NONCE_MAX];
} ahead;

/* A child would draw what its parent draws. */
static void forget_ahead(void)
{
    ahead.left = 0;
}

static void forget_in_children(void)
{
    (void)pthread_atfork(NULL, NULL, forget_ahead);
}

void random_nonce(uint8_t *out, size_t n)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    assert(n <= RANDOM_NONCE_MAX);
    if (ahead.left < n) {
        (void)pthread_once(&once, forget_in_children);
        random_bytes(ahead.bytes, sizeof ahead.bytes);
        ahead.left = sizeof ahead.bytes;
    }
    ahead.left -= n;
    memcpy(out, ahead.bytes + ahead.left, n);
    memset(ahead.bytes + ahead.left, 0, n);
}

void uuid_v7(struct time now, char out[37])
{
    uint8_t        b[16];
    const uint64_t ms = (uint64_t)(now.s * 1000 + now.ns / 1000000);
    write_be64(b, ms << 16);
    char hex[2 * sizeof b + 1];
    random_nonce(b + 6, sizeof b - 6);
    b[6] = (uint8_t)(0x70 | (b[6] & 0x0f)); /* version 7 */
    b[8] = (uint8_t)(0x80 | (b[8] & 0x3f)); /* variant 10 */
    text_to_hex(BYTES_OF(b), hex);
    for (size_t i = 0, at = 0; i < sizeof hex; i++) {
        if (i == 8 || i == 12 || i == 16 || i == 20) out[at++] = '-';
        out[at++] = hex[i];
    }
}

void log_set_level(int level)
{
    atomic_store(&level_min, level);
}

uint64_t log_withheld_count(void)
{
    return withheld;
}

/* What authenticates a person must not stand in a log, whoever put it there: then only that is
 * said, as an alarm. Returns the length. */
static size_t withhold(char line[LOG_LINE_MAX], size_t head, size_t n)
{
    const enum tripwire t = tripwire_text((struct bytes){(const uint8_t *)line + head, n - head});
    char                at[TIME_TEXT_SIZE];
    if (t == TRIPWIRE_NONE) return n;
    withheld++;
    const int said = snprintf(line, LOG_LINE_MAX, "%s alarm host a line was withheld code=%s",
                              time_encode(clock_now(), 0, at), tripwire_code(t));
    return (size_t)said;
}

/* One write for one line, so that lines of threads and of processes on one pipe do not mix. */
void log_with_members(int level, const char *component, const char *members, const char *format,
                      va_list values)
{
    static const char *const names[] = {"debug", "info", "warning", "error", "alarm"};
    if (level < atomic_load(&level_min)) return;
    const int    kept_errno = errno;
    const size_t members_n = strlen(members), room = LOG_LINE_MAX - members_n;
    char         line[LOG_LINE_MAX], at[TIME_TEXT_SIZE];
    assert(members_n < LOG_LINE_MAX / 2);
    const int head =
        snprintf(line, room, "%s %s %s ", time_encode(clock_now(), 0, at), names[level], component);
    size_t    n = head < 0 || (size_t)head >= room - 1 ? room - 2 : (size_t)head;
    const int text = vsnprintf(line + n, room - n - 1, format, values);
    if (text > 0) n += (size_t)text < room - n - 1 ? (size_t)text : room - n - 2;
    n = withhold(line, (size_t)head < n ? (size_t)head : n, n);
    memcpy(line + n, members, members_n + 1);
    n += members_n;
    for (size_t i = 0; i < n; i++) /* nothing can begin a line of its own */
        if ((uint8_t)line[i] < 0x20 || line[i] == 0x7f) line[i] = ' ';
    /* Paths are any bytes, and a text may be cut within a character. */
    for (size_t bad; (bad = text_utf8_front((struct bytes){(const uint8_t *)line, n})) < n;)
        line[bad] = '?';
    line[n++] = '\n';
    if (write(STDERR_FILENO, line, n) < 0) errno = kept_errno; /* nowhere left to say it */
    errno = kept_errno;
}

void log_line(enum log_level level, const char *component, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    log_with_members((int)level, component, "", format, values);
    va_end(values);
}
