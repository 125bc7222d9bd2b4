/* Handles filings that the court lists in the bank's name but that the bank does not know. Filings
 * lost in a restore of the bank's database are recovered. Any others are reported to staff, since
 * somebody else may have the bank's key. */
#pragma once
#include "app/litigation/filing/send_filings.h"
#include "app/litigation/litigation_context.h"
#include "store/litigation/found_filing.h"
#include "store/people/user_account.h"

enum {
    /* The interval between attempts to recover a filing that the bank does not know. A later
     * attempt can succeed if the filing's loan has been recorded in the meantime. */
    FOUND_AGAIN_MS = 10 * 60 * 1000,
    UNREAD_AGAIN_MS = 30 * 1000, /* retry interval if the court did not return a filing's content */
    /* The court may list a filing that the bank does not know. Staff are alerted if the court has
     * not returned that filing's content for this long. */
    UNREAD_MS_MAX = 3600 * 1000,
    KNOWN_WAIT_MS = 30 * 1000,
};

/* After a database restore, waits until the court's whole list of the bank's filings has been read.
 * Otherwise the bank could reuse references and file a suit twice. The lock that serialises changes
 * to suits is released while waiting. Returns GZ_BUSY, with a message in *why, if the list is still
 * not read after KNOWN_WAIT_MS. */
enum gz_err wait_for_court_filing_list_sync(const struct litigation_context *l, struct buf *why);

/* Stores a filing that the court lists but the bank does not know, or updates its status if it is
 * stored already. */
enum gz_err store_filing_known_only_to_court(struct db *db, const json_t *court_status);
/* Applies the timeout for downloading a filing that the court lists but the bank does not know.
 * Returns FOUND_WITHHELD if the court has not provided the content within UNREAD_MS_MAX, and
 * otherwise `state`. */
enum state_of_filing_known_only_to_court state_after_waiting_for_filing_content(
    enum state_of_filing_known_only_to_court state, int64_t waited_ms);
/* Closes a filing that the court lists but the bank does not know, after a reviewer has confirmed
 * that it is no suit of the bank's or is resolved with the court. GZ_MISSING: no such filing awaits
 * a decision. */
enum gz_err dismiss_filing_known_only_to_court(struct db *db, const struct account *by,
                                               struct bytes reference, struct buf *why);

/* Assigns a suit that the court lists but the bank does not know to a loan. The suit is then
 * restored from the court's copy. GZ_MISSING: there is no such open filing, or no such loan.
 * GZ_CONFLICT: the filing is not a suit, but belongs to one. */
enum gz_err assign_court_only_filing_to_loan(const struct litigation_context *l,
                                             const struct account *by, struct bytes reference,
                                             struct bytes contract_no, struct buf *why);
/* Tries to recover the filings that the court lists but the bank does not know. Only filings due
 * for a retry are tried, unless `ignore_retry_times` is set. Does nothing while the bank is still
 * checking its evidence log against the courts, because the log may be behind. GZ_BUSY: the court
 * does not answer. */
enum gz_err restore_filings_known_only_to_court(struct filing_sender *s, bool ignore_retry_times);
