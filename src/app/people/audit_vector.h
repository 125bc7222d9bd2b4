/* The machine `log` of `guzheng calc people`, which checks lines of an audit log against a head. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* line has `lines`, each "HASH JSON", and `head`, which is "N HASH". *out is a new reference. */
enum gz_err audit_vector_answer(const json_t *line, json_t **out);
