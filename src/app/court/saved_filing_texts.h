/* Saves the cached texts of the court's lists (filing_text_cache.h) in the database, so that a
 * restarted process or a standby need not build them again. Each filing's texts are encrypted with
 * its filer's key. Only the same build of the program, with the same acceptance rules, can decrypt
 * them, because any other might derive different texts. */
#pragma once
#include "app/court/court_platform_context.h"

/* Loads all saved texts into the cache, skipping those that cannot be decrypted. */
enum gz_err saved_filing_texts_load(const struct court *c, struct db *db);
/* Saves the texts of some filings whose texts have changed. GZ_MISSING: there is none. Texts that
 * an error or a crash leaves unsaved are built again after the next start, so the commit does not
 * wait for a disk sync and a failure is not retried. */
enum gz_err saved_filing_texts_update(const struct court *c, struct db *db);
