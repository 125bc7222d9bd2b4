/* Prints the status of an active/standby pair of machines (app/operation/pair_report.h) as readable
 * text. */
#pragma once
#include <jansson.h>

/* Prints the status of the active and the standby machine, and the last takeover. `padding` widens
 * the first column. */
void pair_lines_print(const json_t *report, const char *padding);
/* Prints whether the standby machine is ready to take over, and returns true if it is. */
bool pair_lines_print_verdict(const json_t *report);
