/* Tracks how far the bank has sent each sued loan's records to the court. The court itself reports
 * which records it still needs, so a row that is outdated after a restore only causes some records
 * to be sent twice. */
#pragma once
#include "core/entry.h"
#include "store/litigation/filing.h"

enum { DELIVERY_FAULT_MAX = 600 };
/* A special due time that suspends sending a loan's records to the court. It is set while staff
 * have marked the suit as ended, because a later record may revoke that mark. */
#define DELIVERY_SUSPENDED (-1)

/* The progress of sending one sued loan's records to the court. Times are Unix seconds, and 0 means
 * none. */
struct progress_of_sending_records_to_court {
    int64_t  filing_id; /* The ID of the filing that opened the suit. */
    /* The filing's version and the loan's record count when sending was last scheduled. If either
     * has changed since, sending is due again. */
    uint64_t filing_version, loan_record_count;
    int64_t  due_s;
    /* The ID of the newest tally that the court has accepted. Such a tally
     * closes each transfer of a loan's records. */
    int64_t  delivered_tally_id;
    /* The time up to which the court last received the loan's complete records. */
    int64_t  delivered_s;
    /* The ID of the tally that closes the transfer now in progress. */
    int64_t  pending_tally_id;
    /* The SM3 hash of the last ZIP of records whose sending was written to the audit log. */
    char     audited_zip_hash[2 * HASH_SIZE + 1];
    /* Since when sending records to the court has been failing. */
    int64_t  failing_since_s;
    char last_error[DELIVERY_FAULT_MAX + 1]; /* Why sending last failed, as a sentence for staff. */
};
/* Reads how far a suit's records have been sent. If nothing is stored, *out is empty except for
 * filing_id. */
enum gz_err get_progress_of_sending_records_to_court(
    struct db *db, int64_t filing_id, struct progress_of_sending_records_to_court *out);
/* Stores how far a sued loan's records have been sent to the court. Requires a transaction. */
enum gz_err put_progress_of_sending_records_to_court(
    struct db *db, const struct progress_of_sending_records_to_court *d);

/* Advances *filing_id, which is 0 at first, to the next filed suit that may have loan records to
 * send to the court. Suits filed on a website are skipped. GZ_MISSING: none is left. */
enum gz_err next_suit_with_records_to_send_to_court(struct db *db, int64_t now_s,
                                                    int64_t *filing_id);
/* Finds a filed suit for which sending the loan's records to the court has been failing since
 * failing_since_s or earlier. GZ_MISSING: there is none. */
enum gz_err find_suit_whose_records_fail_to_reach_court(struct db *db, int64_t failing_since_s,
                                                        char reference[FILING_REFERENCE_MAX + 1]);

/* Counts the filings sent between from_s and to_s, among the newest 1,000, and gives the time of
 * the last one. */
enum gz_err filings_count_sent_in_period(struct db *db, int64_t from_s, int64_t to_s, int64_t *n,
                                         int64_t *last_sent_s);
/* Counts all records of a loan, including those of loans that were merged into it. */
enum gz_err loan_count_records(struct db *db, int64_t loan_id, uint64_t *out);
/* Returns the highest sequence number among the loan's records with an ID up to record_id, or 0 if
 * there are none. */
enum gz_err loan_sequence_number_as_of_record_id(struct db *db, int64_t matter_id,
                                                 int64_t record_id, uint64_t *out);
/* Returns the ID of the record with this sequence number under the loan ID matter_id. */
enum gz_err find_record_id_by_position_in_loan(struct db *db, int64_t matter_id, uint64_t seq,
                                               int64_t *out);
