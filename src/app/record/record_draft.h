/* A record on its way, in three steps: what the database says of its item (look), what is hashed
 * and sealed (seal), what is written and read back (store). The second needs no database, so that a
 * thread may do it while the caller looks up the next item and stores the one before. */
#pragma once
#include "app/record/corrected_field.h"
#include "app/record/item_disclosures.h"
#include "app/record/matter_session.h"
#include "app/record/readback_check.h"
#include "store/evidence/outbox.h"
#include "vault/blob.h"

struct record_draft {
    /* The caller's, as long as the draft. */
    const struct bank        *bank;
    const struct intake_item *item;   /* without defects */
    struct item_disclosures  *made;   /* of the item; what is not made yet, is made by seal */
    struct matter_session    *matter; /* of the item */
    struct intake_answer     *answer; /* NULL, or where the caller wants record_draft_answer */
    /* What look found. */
    struct time               now;         /* recorded_at */
    int64_t                   corrects_id; /* record that this one corrects, 0: none */
    int64_t                   about_id;    /* record that this one is a note of, 0: none */
    char                      corrects_uuid[ENTRY_ID_SIZE + 1];
    struct event              event;
    struct record             record;
    struct corrected_item    *corrected; /* NULL, or what item points to: this is the draft's own */
    struct loan_doubts        doubts;    /* as in the answer */
    struct buf                identity;        /* its part for the identity store, sealed */
    struct stored_files      *files;           /* once it is stored; NULL: it has no originals */
};
void record_draft_fini(struct record_draft *d); /* for DEFER */

/* What records of one transaction leave for its end. */
struct record_group {
    struct blob_group blobs;   /* originals that wait for their sync */
    struct outbox_run waiting; /* for the log */
};

/* The four of the caller are filled, and record.batch_id. INTAKE_ACCEPTED: nothing is against it;
 * it has its uuid and its place in the matter, and must be sealed and stored, behind those of its
 * matter that were looked up before. Any other answer is final. */
enum gz_err record_draft_look(struct record_draft *d, struct db *db, struct time now,
                              struct intake_answer *out);
/* In the order of look for records of one matter, by one thread. GZ_LIMIT: the entry would be too
 * large. */
enum gz_err record_draft_seal(struct record_draft *d);
/* Record, originals, outbox row and event. group: what is left for record_group_end, NULL: nothing
 * is. Nothing may be committed before that, record_draft_check and matter_session_keep. */
enum gz_err record_draft_store(struct record_draft *d, struct db *db, struct record_group *group);
/* Reads it back. check: compares that, NULL: it is compared at once (GZ_CORRUPT: it is not what was
 * written). */
enum gz_err record_draft_check(const struct record_draft *d, struct db *db,
                               struct readback_check *check);
/* For db_read_ahead: asks what that asks. */
void        record_draft_rehearse_check(const struct record_draft *d, struct db *db);
enum gz_err record_group_end(struct db *db, struct record_group *group);
/* Of one that is stored. */
void        record_draft_answer(const struct record_draft *d, struct intake_answer *out);
