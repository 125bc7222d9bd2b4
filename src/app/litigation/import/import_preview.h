/* What an import would do. data/api/pages/bank/case_imports.json has the answers. */
#pragma once
#include "app/litigation/import/routine_shelf.h"

struct import_preview {
    json_t                   *answer, *items; /* without the routine rows; `answer` owns `items` */
    struct routine_list      *routine;
    json_t                   *choices; /* all that count, to be stored */
    const struct import_kind *kind;
    size_t                    items_n, wrong_n;
    bool                      can_go_ahead; /* something would be written, and nothing forbids it */
    bool                      is_held_back; /* by a fault of the whole file, or an open question */
    struct {
        bool confirmation, debt, total, zero;
    } asks;                          /* what a person could still answer */
    struct loan_branch scope;        /* its sub-branch is empty if it needs wide access */
    struct buf         fingerprints; /* of the items in turn */
    struct buf         rest;         /* the workbook of refused rows, or empty */
    struct buf         is_left_out;  /* a byte for each file of the bundle */
};
void import_preview_fini(struct import_preview *p);

/* Takes a reading that has begun, and answers with an ImportPreview. It fails as
 * import_reading_open_items does, and returns GZ_BUSY if it was cancelled. */
enum gz_err import_preview_make(struct import_reading *r, struct routine_shelf *shelf,
                                struct import_progress *progress, struct import_preview *out,
                                struct buf *why);
/* Puts the routine rows among the answer's items, for a reader who cannot ask for them. */
enum gz_err import_preview_unfold(struct import_preview *p);
