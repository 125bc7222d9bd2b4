/* Describes what a flow reads and in which results it returns the data. The built-in flows that
 * collect loan data define what the bank needs, so a flow that replaces one of them must return the
 * same results. This module does no I/O. */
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
/* Returns a new array of {"file","name","system","readings"} for the built-in flows that collect
 * loan data. */
json_t       *flow_describe_built_in_flows(void);
/* Returns the read step of a built-in flow that saves its result under `result_name`, or NULL. */
const json_t *flow_find_built_in_read_step(const json_t *reference_flows, const char *result_name);
/* Returns true if the array contains this string. */
bool          name_array_contains(const json_t *names, const char *name);
/* name_array_intersection returns a new array of the `names` that are also in `others`.
 * name_array_difference returns those that are not in `others`. */
json_t       *name_array_intersection(const json_t *names, const json_t *others);
json_t       *name_array_difference(const json_t *names, const json_t *others);
/* Appends the strings, joined by `between`. */
enum gz_err   name_array_join(const json_t *names, const char *between, struct buf *out);
