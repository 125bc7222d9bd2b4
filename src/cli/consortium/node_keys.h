/* Replaces the signing keys of a chain node: `guzheng ledger new-keys` before the members' vote,
 * and `guzheng ledger adopt` after it. Failures are explained on standard error. */
#pragma once
#include "cli/consortium/consortium_member_config.h"
#include "cli/consortium/ledger_command.h"

/* Creates the keys that o->keys names beside the present ones, and prints the node's description
 * with them, for `guzheng gov propose rekey`. */
enum gz_err node_keys_make_next(const struct consortium_member_process *m,
                                const struct ledger_options            *o);
/* Switches to each new key that the node's copy of the votes has brought into force, and updates
 * member.json. The node may be running. It can be repeated after a crash. */
enum gz_err node_keys_adopt(const struct ledger_options *o);
