/* The disclosures of a record as the two vaults give them back. */
#pragma once
#include "app/record/matter_keys.h"
#include "store/evidence/record.h"

struct record_parts {
    struct buf  plain[SIDES]; /* D LF D LF …; empty where state is no GZ_OK */
    enum gz_err state[SIDES]; /* GZ_MISSING: lost with that side; GZ_ERASED; GZ_CORRUPT: altered */
};
void record_parts_fini(struct record_parts *p); /* for DEFER: wipes */

/* r is read with entry and sealed. An error is about reading only: see state. A record from before
 * there were two vaults has all in the business part. */
enum gz_err record_parts_open(const struct bank *bank, struct db *db, const struct record *r,
                              struct record_parts *out);
enum gz_err record_parts_unseal(struct db *db, const struct record *r,
                                const struct matter_keys *keys, struct record_parts *out);
/* Like record_parts_unseal, for many records in a row. `head` needs no content, and the two ciphers
 * keep their key schedules between calls. The plain texts are appended to those in *out. */
enum gz_err record_parts_unseal_next(struct db *db, const struct record *head, struct bytes sealed,
                                     const struct matter_keys *keys,
                                     struct vault_ready ciphers[SIDES], struct record_parts *out);
/* For db_read_many: asks what record_parts_open asks, and opens no key. */
enum gz_err record_parts_foresee(struct db *db, const struct record *r);
/* Each disclosure is one of the entry's; where both parts are there, they are all. GZ_CORRUPT. */
enum gz_err record_parts_check(const struct record_parts *p, const struct entry *e);
