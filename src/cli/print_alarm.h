/* Prints an alarm as one line of a command's output. */
#pragma once
#include "compliance/alarm_state_machine.h"

enum alarm_line_prefix {
    ALARM_PREFIX_PLAIN,         /* The line begins with "告警" (alarm). */
    ALARM_PREFIX_ACTION_NEEDED, /* The line begins with "!": the operator must act. */
};
/* Returns ALARM_PREFIX_ACTION_NEEDED if the operator must act now. The alarm must be orange or red,
 * and either be meant for the operator or be of a type that is always red. These never qualify:
 * - Due business tasks, which staff see in the web UI. They would make the command fail on most
 * days.
 * - Slowness, which is measured over minutes and would delay a script that waits for recovery.
 * - A data reconciliation that was missed because the process was stopped overnight. */
enum alarm_line_prefix alarm_line_prefix_of(const struct alarm *a);
/* Prints the alarm as one line, which ends with code=CODE. */
void                   alarm_print_line(const struct alarm *a);
