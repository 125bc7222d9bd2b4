/* Flows out of texts, for tests: the head that each needs, and the tests' own steps. */
#pragma once
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "check.h"
#include "robot/flow_definition.h"

#define FLOW_HEAD "流程: 试\n系统: 台账\n"

static inline struct flow *flow_of(const char *text)
{
    struct flow *f = NULL;
    struct buf   why = {0};
    if (flow_parse_yaml("t.yaml", bytes_str(text), &f, &why) != GZ_OK)
        fail_msg("%.*s", (int)why.n, (const char *)why.p);
    buf_fini(&why);
    return f;
}

static inline json_t *json_of(const char *text)
{
    json_error_t at;
    json_t      *value = json_loads(text, JSON_DECODE_ANY, &at);
    if (value == NULL) fail_msg("%s: %s", text, at.text);
    return value;
}
