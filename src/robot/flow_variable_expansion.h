/* Replaces the ${name} variables in a flow's texts. This module does no I/O. */
#pragma once
#include <jansson.h>

#include "host/yaml.h"

/* Looks up a dotted path, such as "defendants.0.name", in `vars`. Returns a borrowed value, or
 * NULL. */
json_t     *flow_look_up_variable(const json_t *vars, struct bytes path);
/* Replaces the variables in a text, giving a new reference. A text that is only ${name} gives the
 * value itself, even a list or map. ${name?} is empty if the variable is missing. Any other missing
 * variable gives GZ_MISSING, and *why names it. */
enum gz_err flow_expand_variables_in_text(const json_t *vars, struct bytes text, json_t **out,
                                          struct buf *why);
/* Replaces the ${name} variables in a list of page element names separated by |. A variable's value
 * is always literal text, so it cannot add a name or a selector. */
enum gz_err flow_expand_variables_in_labels(const json_t *vars, struct bytes text, json_t **out,
                                            struct buf *why);
/* Converts a YAML node, with everything inside it, to a new JSON value in which the ${name}
 * variables are replaced. */
enum gz_err flow_expand_variables_in_yaml(const json_t *vars, const struct yaml_node *node,
                                          json_t **out, struct buf *why);
/* Appends the value as display text. A list or map adds nothing. */
enum gz_err flow_append_value_as_text(const json_t *value, struct buf *out);
