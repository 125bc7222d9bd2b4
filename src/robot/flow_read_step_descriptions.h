/* Describes which data a robot script reads, and the output names under which it returns that data.
 * This is used to check that a custom script returns the same outputs as the built-in script that
 * it replaces. This module does no I/O. */
#pragma once
#include <jansson.h>

#include "robot/flow_definition.h"

/* Returns a new array that describes each step of `f` that reads or downloads, in order. Members:
 * - flow, verb, line: the step's flow, type and line
 * - as: the variable that receives the data
 * - names, must, optional: all fields read, the required ones and the optional ones
 * - via: the element clicked before the step
 * - isLogin: the step runs once, during login
 * - result: the flow's output that returns the data, or ""
 * - part: the data's key within each item of that output, or "" */
json_t       *flow_describe_read_steps(const struct flow *f);
/* Describes the robot scripts shipped with the product that collect loan data, as a new array of
 * {"file","name","system","readings"}. "readings" lists a script's steps that read data. */
json_t       *flow_describe_built_in_flows(void);
/* Searches the robot scripts shipped with the product for the step that reads data into
 * `result_name`. Returns NULL if there is none. */
const json_t *flow_find_built_in_read_step(const json_t *reference_flows, const char *result_name);
/* Returns true if the array contains this string. */
bool          name_array_contains(const json_t *names, const char *name);
/* name_array_intersection returns a new array of the `names` that are also in `others`.
 * name_array_difference returns those that are not in `others`. */
json_t       *name_array_intersection(const json_t *names, const json_t *others);
json_t       *name_array_difference(const json_t *names, const json_t *others);
/* Appends the strings, joined by `between`. */
enum gz_err   name_array_join(const json_t *names, const char *between, struct buf *out);
