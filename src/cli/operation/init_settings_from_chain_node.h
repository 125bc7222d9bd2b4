/* Set-up of a bank or court platform on the consortium chain: reads the organisation's name, keys
 * and addresses from the folder of its chain node. */
#pragma once
#include "cli/operation/init_file_transaction.h"

/* Reads the settings in the chain node's folder, values["node"]. Adds them to `values` for the
 * configuration templates, as "name", "suite" and "node_*". */
enum gz_err init_add_template_values_from_node(struct init_transaction *r, json_t *values);
