/* Set-up of a bank or court platform on the consortium chain: reads the organisation's name, keys
 * and addresses from the folder of its chain node. */
#pragma once
#include "cli/operation/init_file_transaction.h"

/* Reads the organisation's name, algorithm suite and other settings from its chain node's folder,
 * values["node"]. Adds them to `values`, from which the configuration files are generated. */
enum gz_err init_add_template_values_from_node(struct init_transaction *r, json_t *values);
