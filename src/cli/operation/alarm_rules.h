/* Prometheus's alerting rules for the alarms of every process, with the table's sentences. */
#pragma once

/* A rule file on standard output. job: the name under which Prometheus scrapes the processes, of
 * letters, digits and - _ . alone. */
void alarm_rules_print(const char *job);
