/* The verbs of guzheng ledger. Each says on standard error what is wrong. */
#pragma once
#include "cli/consortium/log_sides.h"

struct ledger_options {
    const char  *config, *genesis, *other, *by;
    bool         as_json, takes_over;
    uint64_t     no_quorum; /* the size that a court has cosigned alone */
    char *const *words;     /* behind the verb */
    size_t       words_n;
};

enum gz_err ledger_show_heads(const struct ledger_options *o);
enum gz_err ledger_make_keys(const struct ledger_options *o);
enum gz_err ledger_adopt(const struct ledger_options *o);
/* GZ_CONFLICT: it is done, and a person has to look at some records. */
enum gz_err ledger_merge(const struct ledger_options *o);
