/* The set-up of a bank that no court has joined: both steps of init-bank in one transaction. */
#pragma once
#include "cli/operation/init_command_options.h"

/* o->values has init-bank's "name", "url" and "pages", the bank's full name as "bank", and
 * optionally the folder "backups". Also creates the recovery keys, and configures backups. */
enum gz_err init_bank_alone(struct init_transaction *r, const struct init_options *o);
