/* The initial contents of a new bank's folder, which are the same for a witnessed log and a
 * consortium chain. */
#pragma once
#include "base/err.h"

/* The lines of config.yaml that give the paths of the vaults, databases, kinds and mappings. */
extern const char bank_folder_config[];
/* Writes the built-in record kinds and field mappings into `folder`, and creates an empty
 * sub-folder for the root certificates of electronic signatures. */
enum gz_err       bank_folder_write_data(const char *folder);
