/* The initial contents of a new bank's folder. They are the same whether the bank keeps its own
 * log, which courts cosign, or uses a consortium chain. */
#pragma once
#include "base/err.h"

/* The lines of config.yaml that give the paths of the bank's encrypted file stores, databases,
 * definitions of record types and field mappings for imported files. */
extern const char bank_folder_config[];
/* Writes the built-in record kinds and field mappings into `folder`, and creates an empty
 * sub-folder for the root certificates of electronic signatures. */
enum gz_err       bank_folder_write_data(const char *folder);
