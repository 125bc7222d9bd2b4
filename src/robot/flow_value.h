/* Values of a flow: texts with ${names}, out of the variables. Pure. */
#pragma once
#include <jansson.h>

#include "host/yaml.h"

/* "被告.0.姓名" in vars: a borrowed value, NULL where there is none. */
json_t     *flow_variable(const json_t *vars, struct bytes path);
/* The text with its variables; one that is ${name} alone is that value itself, list or map.
 * ${name?} may be absent, and is then empty. GZ_MISSING: *why names the variable that has no value.
 * A new reference. */
enum gz_err flow_text(const json_t *vars, struct bytes text, json_t **out, struct buf *why);
/* Names of things, apart by |. A value in it is always text: no further name and no selector. */
enum gz_err flow_names(const json_t *vars, struct bytes text, json_t **out, struct buf *why);
/* As flow_text, of a list or a map with all in it. */
enum gz_err flow_value(const json_t *vars, const struct yaml_node *node, json_t **out,
                       struct buf *why);
/* As a person reads it; of a list or a map nothing. */
enum gz_err flow_add_text(const json_t *value, struct buf *out);
