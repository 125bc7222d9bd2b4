/* Clock, random numbers and the log: what pure code is given as arguments. */
#pragma once
#include "base/buf.h"
#include "base/time.h"

struct time clock_now(void);
int64_t     clock_monotonic_ms(void);
/* Is the kernel's clock synchronised (adjtimex)? */
bool        clock_is_synchronised(void);
/* Tests shift the clock of one process: added to clock_now. */
void        clock_shift_s(int64_t seconds);
/* Signs of life of long work: whoever does it notes each step, whoever waits sees that the count
 * grows. */
void        progress_note(void);
uint64_t    progress_count(void);
/* From the system's CSPRNG; ends the process if there is none. */
void        random_bytes(uint8_t *out, size_t n);
/* The same for nonces, salts and names, never for keys: at most RANDOM_NONCE_MAX bytes, drawn ahead
 * by each thread, since a system call costs more than a seal. */
enum { RANDOM_NONCE_MAX = 16 };
void random_nonce(uint8_t *out, size_t n);
/* UUIDv7 in lower case, 36 characters and NUL (RFC 9562 section 5.7). */
void uuid_v7(struct time now, char out[37]);

enum log_level { LOG_DEBUG, LOG_INFO, LOG_WARNING, LOG_ERROR };
/* Its own type, so that the compiler refuses it to log_line: a line at this level has a code, and
 * host/alarm.h writes it. */
enum log_top_level { LOG_ALARM = LOG_ERROR + 1 };
/* One line on standard error: time level component event key=value…; the text is ours, never input
 * with personal data: pass handles, indexes, codes. A text that trips the wire for what
 * authenticates a person is withheld, and an alarm stands in its place. */
__attribute__((format(printf, 3, 4))) void log_line(enum log_level level, const char *component,
                                                    const char *format, ...);
void                                       log_set_level(int level); /* lower ones are left out */
