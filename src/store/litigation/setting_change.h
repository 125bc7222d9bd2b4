/* The append-only history of the settings page, one row per change, numbered from 1. A change may
 * contain staff identity numbers, so each is encrypted with its own key. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

enum { SETTING_KEY_MAX = 128 };
/* Each change to the settings has its own encryption key. This text is the associated data (AAD)
 * with which that key is itself encrypted. */
#define SETTING_KEY_ABOUT "suit settings"

struct setting_change {
    int64_t    number;
    size_t     key_n;
    uint8_t    key[SETTING_KEY_MAX]; /* The wrapped data key. */
    struct buf sealed;
};
void setting_change_fini(struct setting_change *c); /* Use with DEFER. */

/* Appends a change to the settings' history. GZ_CONFLICT: its number is taken. Requires a
 * transaction. */
enum gz_err setting_change_add(struct db *db, const struct setting_change *c);
/* Replaces *c with the first change after c->number. GZ_MISSING: none is left. */
enum gz_err setting_change_next(struct db *db, struct setting_change *c);
/* Stores the encryption key of one settings change, after that key was encrypted (wrapped) again.
 * Requires a transaction. */
enum gz_err setting_change_set_key(struct db *db, const struct setting_change *c);
