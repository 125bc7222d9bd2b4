/* Runs the test vectors of type `log` for `guzheng calc people`. Each one verifies the lines of a
 * hash-chained audit log against the expected last hash. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Verifies the audit log in one test vector. Its JSON has "lines", each of the form "HASH JSON",
 * and the expected "head", of the form "COUNT HASH". The caller owns *out. */
enum gz_err audit_log_test_vector_run(const json_t *test_vector, json_t **out);
