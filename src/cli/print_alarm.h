/* Prints an alarm as one line of a command's output. */
#pragma once
#include "compliance/alarm_state_machine.h"

enum alarm_line_prefix {
    ALARM_PREFIX_PLAIN,         /* The line begins with "告警" (alarm). */
    ALARM_PREFIX_ACTION_NEEDED, /* The line begins with "!": the operator must act. */
};
/* Decides whether an alarm is printed as needing the operator's action, which makes the command
 * fail. This applies to orange or red alarms for the operator, and to alarm types that are always
 * red. Slowness is exempt, because its alarm lingers for minutes after recovery. So is a
 * reconciliation that was missed while the server was stopped overnight. Due business tasks do not
 * count: staff see them in the web UI, and they would make the command fail on most days. */
enum alarm_line_prefix alarm_line_prefix_of(const struct alarm *a);
/* Prints the alarm as one line, which ends with code=CODE. */
void                   alarm_print_line(const struct alarm *a);
