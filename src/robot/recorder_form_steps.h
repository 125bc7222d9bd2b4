/* Rewrites recorded steps as staff would write them. Fields that all come from one map become one
 * 填表 (fill form) step, and items added one after another become a 逐个 (for each) loop. This
 * module does no I/O. */
#pragma once
#include <jansson.h>

/* Rewrites recorded steps into form-filling steps and loops. `steps` is [{"点击": …}, {"填写":
 * {name: value}, "@from": {name: [value, …]}}], where @from lists other parameters with the same
 * value. Returns a new array without the keys that begin with @. */
json_t *recorder_group_forms_and_loops(const json_t *steps);
