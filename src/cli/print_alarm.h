/* Prints an alarm (host/alarm_json.h) in the output of a command. */
#pragma once
#include "compliance/alarm_state_machine.h"

enum alarm_line_prefix {
    ALARM_PREFIX_PLAIN,         /* The line begins with "告警" (alarm). */
    ALARM_PREFIX_ACTION_NEEDED, /* The line begins with "!": the operator must act. */
};
/* Returns ALARM_PREFIX_ACTION_NEEDED if the operator must act now. That requires a severity of at
 * least orange, and an alarm that is meant for the operator or is always red. These alarms get the
 * plain prefix:
 * - Business tasks that are due. Staff see them in the web UI, and they would make the command's
 * exit status 1 on most days.
 * - Slowness. It is measured over minutes, and would delay a script that waits for recovery.
 * - A reconciliation that was missed because the process was stopped overnight. */
enum alarm_line_prefix alarm_line_prefix_of(const struct alarm *a);
/* Prints the alarm as one line, which ends with code=CODE. */
void                   alarm_print_line(const struct alarm *a);
