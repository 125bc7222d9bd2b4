/* What somebody has to look at, of the bank's status (GET /control/status): a line that begins with
 * "! " for each, with the cause, what it means and what to do. */
#pragma once
#include <jansson.h>

/* How many lines there were. */
unsigned status_print_advice(const json_t *status);
/* "2026-12-22 01:42:10", in China. */
enum { STATUS_TIME_SIZE = 24 };
const char *status_time(long long seconds, char out[static STATUS_TIME_SIZE]);
/* What those who cosign this log are called: on the chain, the bank is one of them. */
const char *status_cosigner_word(const json_t *log);
