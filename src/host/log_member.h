/* What host/alarm.c needs of the log beyond log_line. For this folder alone. */
#pragma once
#include <stdarg.h>
#include <stdint.h>

/* As log_line, also at LOG_ALARM. members end the line whole, even if its text is cut or withheld.
 */
[[gnu::format(printf, 4, 0)]] void log_with_members(int level, const char *component,
                                                    const char *members, const char *format,
                                                    va_list values);
/* How many lines have been withheld since the start. */
uint64_t                           log_withheld_count(void);
