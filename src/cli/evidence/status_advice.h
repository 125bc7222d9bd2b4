/* Prints the problems in the bank's status (GET /control/status). Each problem that needs attention
 * gets a line that begins with "! " and gives the cause, the effect and the remedy. */
#pragma once
#include <jansson.h>

/* Prints the problems in the bank's status, and returns how many need attention (the lines that
 * begin with "! "). */
unsigned status_print_advice(const json_t *status);
/* Prints the alarms from a status response that contains only alarms, and returns how many need
 * attention. */
unsigned status_print_alarms(const json_t *status);
/* status_time formats Beijing time as "2026-12-22 01:42:10". */
enum { STATUS_TIME_SIZE = 24 };
const char *status_time(long long seconds, char out[static STATUS_TIME_SIZE]);
/* Returns the label for the log's cosigners: 法院 (courts), or 成员 (members) on a consortium
 * chain, where the bank cosigns too. */
const char *status_cosigner_word(const json_t *log);
