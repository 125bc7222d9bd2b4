/* These functions each run one JSON test case: the first for the permission rules, the second for
 * hiding small groups of people in statistics. GZ_MALFORMED: a JSON field is invalid. */
#pragma once
#include <jansson.h>

#include "base/err.h"

enum gz_err permission_test_vector_run(const json_t *test_vector, json_t **out);
enum gz_err small_group_suppression_test_run(const json_t *test_vector, json_t **out);
