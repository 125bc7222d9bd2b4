/* Generates Prometheus alerting rules for the alarms of all processes, with the texts from the
 * alarm table. */
#pragma once

/* Prints the rule file on standard output. `job` is the name under which Prometheus scrapes the
 * processes. It may contain only letters, digits, '-', '_' and '.'. */
void alarm_rules_print(const char *job);
