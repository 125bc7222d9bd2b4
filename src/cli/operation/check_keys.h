/* The genesis, the signing keys, the databases and the master keys that a configuration names. */
#pragma once
#include "cli/operation/check_report.h"
#include "process/process.h"
#include "store/db/db.h"

/* Of the row `genesis`, into *out, which is {0} before. NULL: it cannot be used, which is told. */
const struct genesis *check_genesis(const struct check *c, struct process_genesis *out);

/* What it means that the genesis does not have a key. */
enum key_rule {
    KEY_MUST_BE_THERE,
    KEY_MAY_BE_NEWER, /* on a chain the members may have decided about it since */
    KEY_IS_AGREED,    /* between two organisations: no genesis has it */
};
struct checked_key {
    const char      *row;
    enum key_purpose purpose;
    enum key_rule    rule;
};
/* g NULL: only the file's owner and mode. out: NULL, or where the signer goes if it opens. */
void check_key(const struct check *c, const struct genesis *g, struct checked_key key,
               struct signer **out);

/* Both databases and vaults of a bank or a platform, and whether the master keys are theirs. */
void check_stores(const struct check *c, enum db_kind kind);
