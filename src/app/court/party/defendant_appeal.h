/* A defendant's appeal (上诉状). A timely one is entered in the docket when it is received. A late
 * one waits for the judge, and meanwhile nobody can confirm that the decision is final. */
#pragma once
#include "app/court/party/defendant_document_forwarding.h"
#include "litigation/case/appeal_right.h"
#include "litigation/case/appeal_status.h"

/* Returns the defendant's newest notice of appeal against the decision in `right`, or NULL. */
const struct submitted_document *defendant_appeal_newest_document(const struct case_defendant *d,
                                                                  const struct appeal_right *right);
/* Returns the docket entries about this defendant's appeal against the decision right->decision. */
struct party_appeal_status defendant_appeal_docket_entries(const struct case_with_defendants *c,
                                                           int party_position,
                                                           const struct appeal_right *right);
/* Returns the defendant's appeal if the judge must decide whether to admit it, or else NULL. That
 * includes an appeal which was refused as late, but now turns out to be timely. */
const struct submitted_document *defendant_appeal_awaiting_judge(
    const struct case_with_defendants *c, const struct case_defendant *d);
/* Returns why the defendant cannot submit an appeal now, or NULL if he can. A clerk may still
 * upload the notice of appeal for an appeal that is already in the docket. */
const char *defendant_appeal_refusal_reason(const struct case_with_defendants *c,
                                            const struct case_defendant       *d,
                                            enum form_author                   author);

/* Enters the defendant's appeal in the docket, and cancels any entry that declared the appealed
 * decision final. Call inside a transaction. */
enum gz_err defendant_appeal_add_to_docket(struct case_with_defendants *c, int party_position,
                                           const struct submitted_document *p,
                                           const struct forwarded_files    *files);
/* Rechecks a case's appeals after a docket entry with the code `entered` was added:
 * - A late appeal that has become timely is entered in the docket.
 * - An entry that calls the decision final despite a pending appeal is struck out.
 * Keeps *suit up to date. Call inside a transaction. */
enum gz_err recheck_appeals_after_docket_entry(const struct court_staff_context *d,
                                               enum docket_entry_code            entered,
                                               struct filing_row                *suit);
/* Returns GZ_CONFLICT if a late appeal in this suit still waits for the judge's decision. */
enum gz_err require_late_appeals_decided(const struct court_staff_context *d, int64_t suit_id,
                                         struct buf *why);
