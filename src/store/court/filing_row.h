/* The filings that the court has received. A filing's reference, receipt and submitted JSON never
 * change. `status` is the complete JSON that the API returns, and the other fields repeat parts of
 * it for searching. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "core/entry.h"
#include "litigation/court_filing_state.h"
#include "litigation/court_filing_json.h"
#include "store/db/db.h"

struct filing_row {
    int64_t     id, filer_id;
    int64_t     parent_filing_id; /* The filing that this one follows up, or 0. */
    char        reference[FILING_REFERENCE_MAX + 1], kind[FILING_CODE_MAX + 1];
    char        court[FILING_COURT_MAX + 1]; /* The court that currently has the filing. */
    char        receipt_id[ENTRY_ID_SIZE + 1];
    struct hash sm3; /* The hash of the submitted JSON. */
    enum court_filing_state state;
    /* `version` grows with each change to this filing. change_number orders the changes of all
     * filings, and is based on the time in milliseconds. */
    uint64_t                version, change_number;
    int64_t                 received_ms;
    /* The court's deadline for reviewing the filing, as a count of days (date_to_days), or 0 if
     * there is none. */
    int64_t                 review_deadline_day;
    struct buf              status;
};
void filing_row_fini(struct filing_row *f); /* Destructor, for scope-exit cleanup with DEFER. */

/* Adds the filing and sets f->id. f->change_number is raised, if necessary, above those of all
 * other filings. The last argument is the submitted JSON, encrypted. GZ_CONFLICT: the reference is
 * taken. Requires a transaction. */
enum gz_err filing_row_add(struct db *db, struct filing_row *f, struct bytes encrypted_json);
/* Updates the filing's state, version, court, review deadline and status, and raises
 * f->change_number above all other change numbers. Requires a transaction. */
enum gz_err filing_row_update(struct db *db, struct filing_row *f);
/* Does the same without marking the list of the case's files as outdated. */
enum gz_err filing_row_update_keeping_files(struct db *db, struct filing_row *f);
/* Finds a filing by its filer and reference. This function and filing_row_get_by_id return
 * GZ_MISSING if there is no such filing. */
enum gz_err filing_row_get_by_reference(struct db *db, int64_t filer_id, struct bytes reference,
                                        struct filing_row *out);
enum gz_err filing_row_get_by_id(struct db *db, int64_t id, struct filing_row *out);
/* filing_row_get_submitted_json appends a filing's encrypted JSON to *out.
 * filing_row_find_by_json_hash finds a filing by the SM3 digest of that JSON. */
enum gz_err filing_row_get_submitted_json(struct db *db, int64_t id, struct buf *out);
enum gz_err filing_row_find_by_json_hash(struct db *db, int64_t filer_id, const struct hash *sm3,
                                         int64_t *id);

typedef enum gz_err (*filing_row_visitor)(void *ctx, const struct filing_row *f);
/* Visits a filer's filings whose change number is above `after`, in that order. */
enum gz_err filing_row_list_changed_after(struct db *db, int64_t filer_id, uint64_t after,
                                          size_t limit, filing_row_visitor visit, void *ctx);
/* Returns the change number (a counter over all filings) of the most recently changed filing, or 0
 * if there are no filings. */
enum gz_err filing_row_max_change_number(struct db *db, uint64_t *out);
/* Visits a court's filings in one state, oldest first. An empty court means all courts. */
enum gz_err filing_row_list_in_state(struct db *db, struct bytes court,
                                     enum court_filing_state state, filing_row_visitor visit,
                                     void *ctx);
/* Visits a court's filings that a clerk has ever referred to a judge. */
enum gz_err filing_row_list_referred_to_judge(struct db *db, struct bytes court,
                                              filing_row_visitor visit, void *ctx);
/* Returns an unapproved suit whose review deadline is `day` or earlier. Suits that a database
 * restore left in doubt are skipped: those with lost docket entries, and those that may resubmit an
 * already registered case. GZ_MISSING: there is none. */
enum gz_err filing_row_find_past_review_deadline(struct db *db, int64_t day,
                                                 struct filing_row *out);
/* Returns the newest filing received before before_ms. GZ_MISSING: there is none. */
enum gz_err filing_row_newest_received_before(struct db *db, int64_t before_ms,
                                              struct filing_row *out);
/* Visits the filings with this reference. Different filers may use the same reference. */
enum gz_err filing_row_list_by_reference(struct db *db, struct bytes reference,
                                         filing_row_visitor visit, void *ctx);
/* Finds a filing by its receipt ID. GZ_MISSING: there is none. */
enum gz_err filing_row_get_by_receipt_id(struct db *db, struct bytes receipt_id,
                                         struct filing_row *out);
/* Visits the follow-up filings of filing `id`, oldest first. */
enum gz_err filing_row_list_follow_ups(struct db *db, int64_t id, filing_row_visitor visit,
                                       void *ctx);
/* Returns the oldest follow-up filing of this kind in the suit parent_filing_id that is still in
 * the state `received`. An empty kind matches any. GZ_MISSING: there is none. */
enum gz_err filing_row_oldest_pending_follow_up(struct db *db, int64_t parent_filing_id,
                                                struct bytes kind, struct filing_row *out);
/* Returns the first filing with an ID above `after` that has unverified evidence. GZ_MISSING: there
 * is none. */
enum gz_err filing_row_next_with_evidence_to_verify(struct db *db, int64_t after,
                                                    struct filing_row *out);
/* Stores the filing unchanged, so that the staff's cached lists refresh (filing_list_index.h).
 * Requires a transaction. */
enum gz_err filing_row_touch(struct db *db, int64_t id);
