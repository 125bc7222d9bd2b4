/* A bank or platform on the chain takes its name, keys and addresses from its node's folder. */
#pragma once
#include "cli/operation/init_run.h"

/* Reads the folder that values names as "node". Adds "name", "suite" and the templates' "node_…".
 */
enum gz_err init_add_node_values(struct init_run *r, json_t *values);
