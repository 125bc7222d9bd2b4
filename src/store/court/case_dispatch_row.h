/* What the platform has posted to the case system without having seen it there, and what keeps a
 * filing from arriving. Functions that write require a transaction. */
#pragma once
#include "store/db/db.h"

enum case_dispatch_stage {
    DISPATCH_UNSENT = 0,   /* never posted, or refused */
    DISPATCH_POSTED = 1,   /* posted, and no answer has come */
    DISPATCH_ANSWERED = 2, /* posted, and the answer was no refusal */
    DISPATCH_ORDERED = 3,  /* a clerk has not found it in the case system, and allows one post */
};
struct case_dispatch_key {
    int64_t filed_id, suit_id;
    int     item; /* the number in the file list; 0 for the filing itself */
};
struct case_dispatch_row {
    enum case_dispatch_stage stage;
    int64_t                  stage_ms;
    bool                     has_note;
};
/* Gives zeros if there is no row. */
enum gz_err case_dispatch_row_get(struct db *db, struct case_dispatch_key k,
                                  struct case_dispatch_row *out);
enum gz_err case_dispatch_row_set_stage(struct db *db, struct case_dispatch_key k,
                                        enum case_dispatch_stage stage, int64_t now_ms);
/* Stores the encrypted note for the clerk. An empty one ends his task. */
enum gz_err case_dispatch_row_set_note(struct db *db, struct case_dispatch_key k,
                                       struct bytes note);
enum gz_err case_dispatch_row_remove(struct db *db, struct case_dispatch_key k);
/* Moves *filed_id to the suit's next filing with a note. GZ_MISSING: there is none. */
enum gz_err case_dispatch_row_next_note(struct db *db, int64_t suit_id, int64_t *filed_id,
                                        struct buf *note);
/* Reports whether any filing of this suit, or with 0 of any suit, has a note. */
enum gz_err case_dispatch_row_has_notes(struct db *db, int64_t suit_id, bool *out);
/* Makes a queued suit or follow-up filing due at once. */
enum gz_err case_dispatch_row_make_due(struct db *db, int64_t filed_id, int64_t now_ms);
