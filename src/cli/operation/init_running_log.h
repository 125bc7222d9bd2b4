/* Lets a court join a witnessed log that already has entries, from the folder that
 * `guzheng init-chain --continues … --admit` wrote. */
#pragma once
#include "cli/operation/init_file_transaction.h"
#include "process/process.h"

bool        init_running_log_is_in(const char *folder);
/* Reads the folder's genesis and policy history, which must have the keys and the address of the
 * court's own description. Sets the template values "log_url" and "filer_name". */
enum gz_err init_running_log_read(struct init_transaction *r, const char *folder, json_t *values,
                                  struct process_genesis *out);
/* Writes the genesis and the policy history into the folder of a process. */
enum gz_err init_running_log_write(struct init_transaction *r, const struct process_genesis *g,
                                   const char *folder);
