/* JSON for tests, written with ' for its quotation marks. */
#pragma once
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"

static inline json_t *read_quoted(const char *text)
{
    char *plain = strdup(text);
    assert_non_null(plain);
    for (char *c = strchr(plain, '\''); c != NULL; c = strchr(c, '\'')) *c = '"';
    json_t *j = json_loads(plain, 0, NULL);
    free(plain);
    assert_non_null(j);
    return j;
}
