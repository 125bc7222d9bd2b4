/* A member deep in a jansson value, by the names and indexes on the way: "defendants/0/name". */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Borrowed. NULL: it is not there. */
json_t     *json_path_get(const json_t *root, const char *path);
/* value is taken over. Objects on the way are made where they are missing. GZ_MALFORMED: something
 * else stands on the way. */
enum gz_err json_path_set(json_t *root, const char *path, json_t *value);
