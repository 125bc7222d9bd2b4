/* The bank's two vaults, opened with what the databases know of their master keys, and swept of
 * what a crash left. */
#pragma once
#include "store/db/db.h"
#include "vault/blob.h"

/* db has the identity store joined. An installation from before there were two gets the second one
 * here, master key included, and its records stay where they are. As vault_open; GZ_CORRUPT and the
 * like: of db. */
enum gz_err vaults_open(const struct vault_options options[SIDES], struct db *db,
                        struct vault *out[SIDES], struct buf *why);
/* At start, while nobody writes: files half written, and identity parts that no record has had for
 * 30 days (identity_sweep). *removed: how many of these. Originals are left to jobs/sweep_job.c. */
enum gz_err vaults_sweep(struct vault *const vaults[SIDES], struct db *db, struct time now,
                         uint64_t *removed);
