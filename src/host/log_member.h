/* Logging functions that only the alarm code needs: writing a line with trailing key=value fields,
 * and counting suppressed lines. Private to src/host. */
#pragma once
#include <stdarg.h>
#include <stdint.h>

/* Writes a log line at any level, including LOG_ALARM. `members` is a string of key=value fields
 * that always ends the line in full, even if the message is truncated or suppressed. */
[[gnu::format(printf, 4, 0)]] void log_with_members(int level, const char *component,
                                                    const char *members, const char *format,
                                                    va_list values);
/* Returns how many log lines were suppressed since start-up because they seemed to hold a
 * secret. */
uint64_t                           log_withheld_count(void);
