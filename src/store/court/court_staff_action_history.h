/* Stores the details of court staff's actions that are kept out of a filing's status JSON:
 * corrected values, transfers between courts, and who acted. A row is linked to its docket entry by
 * having the same timestamp. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

/* Stores a clerk's encrypted corrections. Requires a transaction. */
enum gz_err clerk_correction_add(struct db *db, int64_t filed_id, int64_t at_ms,
                                 struct bytes encrypted_corrections);
/* clerk_correction_list visits a filing's corrections, oldest first. */
typedef enum gz_err (*clerk_correction_visitor)(void *ctx, int64_t at_ms,
                                                struct bytes encrypted_corrections);
enum gz_err clerk_correction_list(struct db *db, int64_t filed_id, clerk_correction_visitor visit,
                                  void *ctx);

/* A transfer of a filing between courts. The strings are borrowed. */
struct filing_transfer {
    int64_t      filed_id, at_ms;
    struct bytes from_court, to_court; /* The codes of the sending and the receiving court. */
};
/* Records a transfer of a filing between courts. Requires a transaction. */
enum gz_err filing_transfer_add(struct db *db, const struct filing_transfer *t);
typedef enum gz_err (*filing_transfer_visitor)(void *ctx, const struct filing_transfer *t);
/* Visits a filing's transfers, oldest first. */
enum gz_err filing_transfer_list(struct db *db, int64_t filed_id, filing_transfer_visitor visit,
                                 void *ctx);
/* Visits the transfers from a court to other courts, newest first. */
enum gz_err filing_transfer_list_from_court(struct db *db, struct bytes court,
                                            filing_transfer_visitor visit, void *ctx);
/* Visits the transfers of all courts since since_ms, in no particular order. */
enum gz_err filing_transfer_list_since(struct db *db, int64_t since_ms,
                                       filing_transfer_visitor visit, void *ctx);

/* Records this clerk as the last one at the court to open or accept the filing. Requires a
 * transaction. */
enum gz_err filing_set_last_handling_clerk(struct db *db, int64_t filed_id, struct bytes court,
                                           struct bytes account);
/* Appends the name of the clerk recorded by filing_set_last_handling_clerk. GZ_MISSING: nobody has
 * opened the filing. */
enum gz_err filing_get_last_handling_clerk(struct db *db, int64_t filed_id, struct bytes court,
                                           struct buf *clerk_name);

/* Appends the name of the court staff member who acted at at_ms, according to the audit trail. An
 * action on this filing is preferred. Others count too, because a ruling on a follow-up request
 * also appears in the suit's docket. GZ_MISSING: nobody acted then. */
enum gz_err court_action_find_actor_name(struct db *db, struct bytes filing_reference,
                                         int64_t at_ms, struct buf *actor_name);
