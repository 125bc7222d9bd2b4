/* Runs test cases that verify a hash-chained audit log against its expected last hash. Part of the
 * test command `guzheng calc people`. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Verifies the audit log in one test vector. Its JSON has "lines", each of the form "HASH JSON",
 * and the expected "head", of the form "COUNT HASH". The caller owns *out. */
enum gz_err audit_log_test_vector_run(const json_t *test_vector, json_t **out);
