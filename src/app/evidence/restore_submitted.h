/* The file `submitted` made anew from the store, where it is lost and the store is not. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

/* Fills a missing or empty file, and ends the wait for it in any case. *n: lines written. */
enum gz_err restore_submitted(struct db *db, enum suite suite, const char *path, size_t *n);
