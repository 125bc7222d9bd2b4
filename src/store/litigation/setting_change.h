/* What was changed on the page of settings, one row a change, numbered from 1. Only added to. A
 * change names staff with their identity numbers, so each is sealed under a key of its own. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

enum { SETTING_KEY_MAX = 128 };
#define SETTING_KEY_ABOUT "suit settings" /* to which the vault binds the keys */

struct setting_change {
    int64_t    number;
    size_t     key_n;
    uint8_t    key[SETTING_KEY_MAX]; /* wrapped */
    struct buf sealed;
};
void setting_change_fini(struct setting_change *c); /* for DEFER */

/* In a transaction. GZ_CONFLICT: the number is taken. */
enum gz_err setting_change_add(struct db *db, const struct setting_change *c);
/* The one behind c->number takes the place of *c. GZ_MISSING: that was the last. */
enum gz_err setting_change_next(struct db *db, struct setting_change *c);
/* In a transaction: its key was wrapped anew. */
enum gz_err setting_change_set_key(struct db *db, const struct setting_change *c);
