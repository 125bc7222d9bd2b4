/* Stores each defendant's state, documents, draft and agents (store/db/schema_defendant_tables.c).
 * A defendant is identified by the suit and by the position among its participants. Every function
 * that writes requires a transaction. Encrypted data is borrowed, not copied. */
#pragma once
#include "base/buf.h"
#include "compliance/defendant_state_machine.h"
#include "core/entry.h"
#include "store/db/db.h"

struct defendant_row_key {
    int64_t filed_id;
    int     participant_position;
};

/* Reads a defendant's state: any extended evidence deadline, the procedural steps that the
 * defendant agrees to do online, and the steps that have begun. GZ_MISSING: nothing is stored for
 * this defendant, not even documents or agents. */
enum gz_err defendant_state_get(struct db *db, struct defendant_row_key key,
                                struct defendant_litigation_status *out);
/* Stores which procedural steps the defendant agrees to do online and which steps have begun. Also
 * increments the defendant's change count. */
enum gz_err defendant_state_set(struct db *db, struct defendant_row_key key,
                                const struct defendant_litigation_status *d);
/* Stores an evidence deadline that a judge has set. Call defendant_state_set first. */
enum gz_err defendant_set_evidence_deadline(struct db *db, struct defendant_row_key key,
                                            struct date until);
/* Returns a counter, initially 0, that grows with every change to the suit's defendants and their
 * agents. */
enum gz_err count_changes_to_defendants_of_suit(struct db *db, int64_t filed_id, int64_t *out);
struct defendant_change_count {
    int64_t filed_id, changes;
};
/* Appends to `out` one struct defendant_change_count for each defendant whose data has changed, in
 * all registered suits of the court, ordered by suit ID. The filings' large JSON columns are not
 * read. */
enum gz_err list_defendant_change_counts_for_court(struct db *db, struct bytes court,
                                                   struct buf *out);

struct defendant_document_row {
    /* Two members of `document` have no column in this row: the SM3 digest is stored with the
     * upload, and is_sent is derived from sent_ms. */
    struct defendant_document document;
    int64_t                   upload_id, received_ms, sent_ms, removed_ms;
    struct bytes              encrypted_data;
};
/* Adds a defendant's document. If it exists, updates its sent_ms, removed_ms, ruling, is_late and
 * encrypted data. */
enum gz_err defendant_document_put(struct db *db, struct defendant_row_key key,
                                   const struct defendant_document_row *row);
struct upload;
typedef enum gz_err (*party_paper_visitor)(void *ctx, const struct defendant_document_row *row,
                                           const struct upload *file);
/* Visits the defendant's documents in order of number, including removed ones. */
enum gz_err defendant_document_list(struct db *db, struct defendant_row_key key,
                                    party_paper_visitor visit, void *ctx);

/* A defendant's evidence that was forwarded to the plaintiff, who has not yet received the evidence
 * certificate for it. */
struct evidence_certificate_owed_to_plaintiff {
    char                     evidence_number[ENTRY_ID_SIZE + 1];
    struct defendant_row_key defendant;
    int64_t                  document_number;
};
enum gz_err queue_evidence_certificate_for_plaintiff(
    struct db *db, const struct evidence_certificate_owed_to_plaintiff *due);
/* Advances *due to the next evidence whose certificate the plaintiff lacks, in the order of the
 * evidence numbers. Begin with {0}. GZ_MISSING: none is left. */
enum gz_err next_evidence_certificate_owed_to_plaintiff(
    struct db *db, struct evidence_certificate_owed_to_plaintiff *due);
enum gz_err dequeue_evidence_certificate_for_plaintiff(
    struct db *db, const struct evidence_certificate_owed_to_plaintiff *due);

/* Appends the defendant's encrypted draft. GZ_MISSING: there is none. */
enum gz_err defendant_draft_get(struct db *db, struct defendant_row_key key,
                                struct buf *encrypted_data);
enum gz_err defendant_draft_set(struct db *db, struct defendant_row_key key,
                                struct bytes encrypted_data);

enum gz_err defendant_agent_add(struct db *db, struct defendant_row_key key,
                                const struct hash *identity_hash, struct bytes encrypted_data);
enum gz_err defendant_agent_mark_approved(struct db *db, int64_t id, int64_t at_ms);
enum gz_err defendant_agent_revoke(struct db *db, int64_t id, int64_t at_ms);
typedef enum gz_err (*party_agent_visitor)(void *ctx, int64_t id, bool is_allowed,
                                           struct bytes encrypted_data);
/* Visits the defendant's agents who are not revoked, in the order of their appointment. */
enum gz_err defendant_agent_list(struct db *db, struct defendant_row_key key,
                                 party_agent_visitor visit, void *ctx);

/* Resets a defendant's data when another person replaces that defendant. Deletes the draft, hides
 * the documents, revokes the agents, and resets the consents and the extended evidence deadline. */
enum gz_err defendant_reset_data_when_person_replaced(struct db *db, struct defendant_row_key key,
                                                      int64_t at_ms);
