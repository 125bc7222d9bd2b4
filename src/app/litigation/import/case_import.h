/* The import of a bank's existing cases: one person submits a sheet without faults, a reviewer
 * approves it, and a job adds its cases. data/api/pages/bank/case_imports.json has the answers. */
#pragma once
#include "app/litigation/import/case_import_check.h"
#include "app/litigation/litigation_context.h"
#include "store/people/user_account.h"

struct case_import_request {
    const struct litigation_context *l;
    const struct account            *who;
    struct time                      now;
    struct case_sheet_file           file;   /* to preview or submit */
    int64_t                          id;     /* to show, approve or return */
    struct bytes                     reason; /* for returning it */
    struct buf                      *why;
};
enum gz_err case_import_preview(const struct case_import_request *r, json_t **answer);
/* Answers as the preview does. It adds "id" if the sheet has new cases and no fault, and was kept.
 */
enum gz_err case_import_submit(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_list(const struct case_import_request *r, json_t **answer);
/* These three need an import that awaits review. The last two answer with the list. */
enum gz_err case_import_show(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_approve(const struct case_import_request *r, json_t **answer);
enum gz_err case_import_return(const struct case_import_request *r, json_t **answer);

/* Appends a sentence to `notices` if an import awaits this reviewer. */
enum gz_err case_import_remind(struct db *db, const struct account *who, json_t *notices);

/* Carries an approved import on, until it is done or *is_ending is set. Cases are committed whole,
 * together with the position in the file, so a crash neither loses nor repeats one. */
enum gz_err case_import_run(const struct litigation_context *l, int64_t id,
                            const _Atomic bool *is_ending);
