/* A court that came back from a copy has lost a filing, or a part of its course. What it had said
 * last is kept, with its own signed receipt; a person has the same bytes sent again, and all that
 * goes back with them. */
#pragma once
#include "app/litigation/filing/upload_files.h"
#include "app/litigation/litigation.h"
#include "store/people/account.h"

/* Is there an entry in the docket of `held` that `newer` has no more? */
bool        docket_has_lost(const json_t *held, const json_t *newer);
/* In a transaction: what the court has said of f so far is kept, and a person is told. */
enum gz_err filing_note_lost(struct db *db, const struct filing *f);

/* All filings of this suit that the court has lost, in their order. *did: there were some. */
enum gz_err suit_hand_in_again(const struct litigation *l, const struct account *by,
                               int64_t suit_id, bool *did);
/* The court has answered for a filing: if it had lost it, that is settled. */
enum gz_err filing_settle_lost(struct db *db, int64_t id);
/* Before the line of f: the court's last status, and the papers that it has issued. Nothing where
 * it has lost none. *has_all and *answer as of upload_filing. */
enum gz_err upload_kept_status(struct court_client *c, const struct bank *bank, struct db *db,
                               const struct filing *f, size_t piece_max,
                               struct court_answer *answer, bool *has_all);
