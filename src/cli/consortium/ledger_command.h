/* The subcommands of `guzheng ledger`. Each explains its failures on standard error. */
#pragma once
#include "cli/consortium/log_sides.h"

struct ledger_options {
    const char  *config, *genesis, *other_config, *operator_name, *device;
    const char  *node; /* The configuration of a chain node that adopts its new keys. */
    const char  *keys; /* The purposes of a node's keys to replace, separated by commas. */
    /* The operator agrees that the court of this name joins, and that this one leaves. */
    const char  *newcomer, *leaver;
    bool         as_json, takes_over;
    /* With --no-quorum, the operator confirms that the checkpoint with this many log entries never
     * got enough cosignatures, and so may be dropped. */
    uint64_t     no_quorum_size;
    char *const *arguments; /* The arguments after the subcommand. */
    size_t       arguments_n;
};

enum gz_err ledger_show_last_checkpoints(const struct ledger_options *o);
enum gz_err ledger_make_replacement_keys(const struct ledger_options *o);
enum gz_err ledger_switch_to_continued_log(const struct ledger_options *o);
/* Imports the records that only the other copy of the bank's server has, after both copies ran at
 * once. GZ_CONFLICT means that the merge finished, but some records need manual attention. */
enum gz_err ledger_merge_forked_bank_records(const struct ledger_options *o);
