/* Checks the genesis file, signing keys, databases and master keys that a configuration names. */
#pragma once
#include "cli/operation/config_check_report.h"
#include "process/process.h"
#include "store/db/db.h"

/* Loads the file of the setting `genesis` into *out, which must be zeroed. If the file is unusable,
 * reports that and returns NULL. */
const struct genesis *check_and_load_genesis_setting(const struct config_check_context *c,
                                                     struct process_genesis            *out);

/* How to judge a configured signing key that the chain's genesis file does not list. */
enum rule_for_key_missing_from_genesis {
    KEY_MUST_BE_LISTED,
    /* Only warn: the chain's members may have voted to add the key after the genesis. */
    KEY_MAY_BE_NEWER,
    /* The genesis file need not list the key, because two organisations exchange it directly. */
    KEY_NEED_NOT_BE_LISTED,
};
struct key_setting_to_check {
    const char                            *setting;
    enum key_purpose                       purpose;
    enum rule_for_key_missing_from_genesis rule;
};
/* Checks the private signing key that a setting names, against the chain's genesis file `g`. If `g`
 * is NULL, checks only the key file's owner and mode. *out, if given, receives the opened key. */
void check_signing_key_setting(const struct config_check_context *c, const struct genesis *g,
                               struct key_setting_to_check key, struct signer **out);

/* Checks the two databases and two encrypted file stores of a bank or court platform: one each for
 * business data and for identity data. Also checks that the master keys belong to them. */
void check_databases_and_vaults(const struct config_check_context *c, enum db_kind kind);
