/* The one workflow of a person's upload, for every kind of import (import_kind.h): one person
 * assigns the columns, previews and submits, a reviewer approves, and a job writes the items.
 * data/api/pages/bank/case_imports.json has the answers. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"
#include "store/people/user_account.h"

struct import_bundle;
struct import_desk;
struct routine_query;
struct case_import_request {
    const struct litigation_context *l;
    const struct account            *who;
    struct time                      now;
    struct import_desk              *desk;
    struct import_bundle            *bundle;  /* the uploaded files; may be taken over */
    json_t                          *choices; /* SheetChoices, or NULL */
    int64_t                          id;      /* of a submitted import */
    int64_t                          draft;  /* the number of the draft that `who` has seen, or 0 */
    struct bytes                     reason; /* for returning it */
    bool                             skips_wrong_rows; /* in a command's file */
    const char                      *removed; /* the path of a draft's file to take away, or "" */
    const struct routine_query      *query;
    struct buf                      *why;
};

/* These answer at once with the account's draft (import_desk.h), on which a job then works. An
 * upload that names a draft adds to its files, and any other replaces them. */
enum gz_err case_import_upload(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_choose(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_try(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_review(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_discard(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_show_draft(const struct case_import_request *r, json_t **answer);
/* Answers with the routine rows of the draft's preview that r->query asks for. */
enum gz_err case_import_show_routine(const struct case_import_request *r, json_t **answer);

/* A command has no draft on the desk, so these make one with the same checks, and wait for it. The
 * first two answer with it, with "is_refused", and with "asks": the questions that are open. The
 * second adds "id" if the file is not refused and has something to write. */
enum gz_err case_import_preview_file(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_submit_file(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_show_waiting(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_approve_waiting(const struct case_import_request *r, json_t **answer);

/* These answer with the list. Submitting and approving take the draft that `who` has seen. */
enum gz_err case_import_submit(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_list(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_approve(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_return(const struct case_import_request *r, json_t **answer);

/* Appends the refused rows of the import r->id, or else of the draft. */
enum gz_err case_import_add_rest(const struct case_import_request *r, struct buf *xlsx);
/* Appends the scan with this index in the draft's preview. */
enum gz_err case_import_add_scan(const struct case_import_request *r, size_t index,
                                 struct buf *out);
/* Appends a sentence to `notices` if an import awaits this reviewer. */
enum gz_err case_import_remind(struct db *db, const struct account *who, json_t *notices);
