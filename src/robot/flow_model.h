/* What flows read and where they hand it back. The program's own collecting flows are the model of
 * what the bank needs: a flow that takes the place of one must bring the same. Pure. */
#pragma once
#include <jansson.h>

#include "robot/flow.h"

/* Every step of f that reads or downloads, in their order; a new reference. Each has
 *   flow, verb, line, as (存为), names, must (必有), optional (可缺)
 *   via: what is clicked on before it       isLogin: it is read once, while signing in
 *   result: under which of 结果 it is handed back; "": under none
 *   part: its name within each entry of that result, where 记入 makes the result; else "" */
json_t       *flow_readings(const struct flow *f);
/* [{"file","name","system","readings"}] of the program's own collecting flows; a new reference. */
json_t       *flow_models(void);
/* Among the readings of all models, the one with this 存为; NULL: none. */
const json_t *flow_model_reading(const json_t *models, const char *as);
/* Is the text one of the list's? */
bool          flow_names_have(const json_t *names, const char *name);
/* Those of names that the other list has, and those that it has not. New references. */
json_t       *flow_names_among(const json_t *names, const json_t *others);
json_t       *flow_names_without(const json_t *names, const json_t *others);
/* The texts of a list with `between` between them. */
enum gz_err   flow_names_add(const json_t *names, const char *between, struct buf *out);
