/* Runs two types of test vector for `guzheng calc people`: `allow` tests the permission rules, and
 * `groups` tests the hiding of small groups in statistics. GZ_MALFORMED: a JSON field is
 * invalid. */
#pragma once
#include <jansson.h>

#include "base/err.h"

enum gz_err permission_test_vector_run(const json_t *test_vector, json_t **out);
enum gz_err small_group_suppression_test_run(const json_t *test_vector, json_t **out);
