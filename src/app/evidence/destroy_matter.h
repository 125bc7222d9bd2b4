/* Destroy the keys of all matters of a loan, so that nothing of it can be read any more, in no
 * backup either: a new master key is made for each vault, every other key is wrapped under it, and
 * the old master keys are destroyed. What was published stays provable. */
#pragma once
#include "app/bank.h"
#include "app/evidence/destroy_order.h"
#include "store/db/db.h"

/* Tells whether the loan has a case that is pending or unpaid (litigation/lists/open_case.h). */
typedef enum gz_err (*destroy_case_check)(const struct bank *bank, struct db *db, int64_t loan_id,
                                          struct time now, bool *is_open);

/* order: as destroy_order.h says. Checked: two operators, a reason, retention over (of every record
 * by its kind, and as stated), no hold, no open case, no grievance as stated. Once the
 * order is stored it is carried through, after a crash by destroy_finish. GZ_MALFORMED, GZ_LIMIT,
 * GZ_DENIED: the order, or the keepers' file cannot be written; GZ_MISSING: no such matter;
 * GZ_CONFLICT: held, retained, or destroyed already; GZ_BUSY: another process uses the vaults. Each
 * with a sentence in *why, Chinese. Nothing was changed then. GZ_IO, GZ_CORRUPT: not finished; it
 * goes on at the next start or call. In a running bank (bank->gate) whoever uses keys is waited
 * for, and waits; where the change of master keys is cut off, the process ends. */
enum gz_err destroy_matter(const struct bank *bank, struct db *db, const struct key *operators,
                           size_t operators_n, struct bytes order, struct time now,
                           destroy_case_check find_open_case, struct buf *why);
/* At start, while nobody else has the vaults: what an earlier process has not finished. An order
 * whose keepers have no folder waits, with an alarm. */
enum gz_err destroy_finish(struct vault *const vaults[SIDES], const struct keepers *keepers,
                           struct db *db, struct time now, struct buf *why);
/* bank's keepers with the folder that --keys-to names; "": none. GZ_DENIED with *why: it must not
 * be named, or has not their last file. */
enum gz_err destroy_choose_keepers(const struct keepers *configured, const char *keys_to,
                                   struct keepers *out, struct buf *why);
/* Replaces destroy_finish at a start without the journal's disk, where new master keys cannot be
 * sealed. Raises an alarm if an order is pending. */
enum gz_err destroy_postpone(struct db *db);
