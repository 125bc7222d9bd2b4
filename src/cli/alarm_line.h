/* An alarm (host/alarm_json.h) as commands print it. */
#pragma once
#include "compliance/alarm_step.h"

enum alarm_mark {
    ALARM_MARK_PLAIN, /* 告警 */
    ALARM_MARK_CALL,  /* ! */
};
/* Does it call whoever runs the machines, now? It does while its cause is there and orange or red,
 * if it is the operator's or always red. What is due in the bank's work goes to others, by the
 * pages and messages, and would turn the exit status of most days into 1. Nor does what is only
 * slow: it is judged over minutes, and scripts that ask whether all runs again would wait so long.
 * Nor a comparison that a night's stop has left out.
 */
enum alarm_mark alarm_mark_of(const struct alarm *a);
/* One line, which ends with code=CODE. */
void            alarm_print_line(const struct alarm *a);
