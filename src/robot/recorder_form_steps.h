/* Simplifies the recorded steps of a robot script. Fields whose values come from one map variable
 * become one "fill form" step, and list items entered one after another become a loop. This module
 * does no I/O. */
#pragma once
#include <jansson.h>

/* Rewrites recorded steps into form-filling steps and loops. `steps` is a JSON array of clicks
 * {"点击": …} and field inputs {"填写": {name: value}}. An input's "@from" lists, per field, other
 * script parameters with the same value. The result is a new array without keys that begin with
 * @. */
json_t *recorder_group_forms_and_loops(const json_t *steps);
