/* The evidence log's entries about a loan in dispute, as proved by certificates submitted to the
 * court. Each certificate is verified once, on arrival, and its content is stored encrypted for
 * later reads. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/evidence/evidence_verifier.h"
#include "litigation/loan/record_completeness_check.h"

enum verified_entry_source { FROM_RECORDS_ZIP, FROM_EVIDENCE };

/* One log entry of the sued loan. Its strings are borrowed from `stored`. */
struct verified_entry {
    json_t      *stored; /* the JSON of this entry, merged from all its certificates */
    /* The decoded log entry; its field hashes and its time are not filled in */
    struct entry entry;
    struct hash  fingerprint;
    uint64_t     index;     /* the entry's index in the log */
    struct date  proven_on; /* the day by which the entry provably existed; year 0 if unknown */
    /* The entry's disclosed values, limited to those that a court may see and needs in order to
     * calculate the claim or to check that the loan's records are complete. */
    json_t      *fields;
    bool         is_fully_disclosed; /* the certificates reveal every field of this log entry */
    bool         is_delivered, is_evidence;
};
/* Returns the value of one of the entry's fields. The result's pointer is NULL if the field is not
 * disclosed. */
struct bytes verified_entry_field(const struct verified_entry *e, const char *name);

struct verified_loan_log_entries {
    const struct court_staff_context *desk;
    const struct filing_row          *suit;
    struct court_filer                filer;
    json_t                           *by_fingerprint;
    /* The SM3 hashes of the evidence certificates that are already verified */
    json_t                           *seen_certificates;
    /* Verified log entries that are not stored yet: one JSON array for each enum
     * verified_entry_source */
    json_t                           *unsaved_entries;
    json_t                           *unsaved_seen;
    /* True once a query to the evidence log's server has failed. The server is then not queried
     * again. */
    bool                              is_log_unresponsive;
    /* The number of verified log entries, which is the length of the arrays `all` and `links`. */
    size_t                            n;
    struct verified_entry            *all;
    struct loan_record_at_court      *links;
};
void verified_entries_fini(
    struct verified_loan_log_entries *h); /* Frees its contents. Use with DEFER. */

/* Loads the suit's log entries that the court has already verified and stored. `d` and `suit` are
 * borrowed. */
enum gz_err verified_entries_load_for_suit(struct verified_loan_log_entries *h,
                                           const struct court_staff_context *d,
                                           const struct filing_row          *suit);
/* Whether the court's copy of the log has the certificate's entry, and the certificate is valid. */
bool        certificate_is_valid_and_on_audit_log(const struct verified_certificate *c);
/* Adds to `h` the log entry that a certificate proves. The certificate must be valid and come from
 * the suit's filer. With the source FROM_RECORDS_ZIP this may query the log server, so call it
 * outside a transaction. */
enum gz_err verified_entries_add(struct verified_loan_log_entries  *h,
                                 const struct verified_certificate *c,
                                 enum verified_entry_source         source);
/* Verifies and adds those certificates of the plaintiff's evidence that were not seen before.
 * *is_pending is set if one cannot be verified yet. */
struct filing_content;
enum gz_err verified_entries_add_from_evidence(struct verified_loan_log_entries *h,
                                               const struct filing_content      *filing,
                                               bool                             *is_pending);
/* Decodes all entries and sorts them in the order of the log. Links each correction to the record
 * that it corrects. */
enum gz_err verified_entries_sort_and_link_corrections(struct verified_loan_log_entries *h);

/* Encrypts the loan's log entries that came from `source` and are not stored yet, and appends them
 * to `out` for storing. Appends nothing if there are none. GZ_LIMIT: they are too large. */
enum gz_err verified_entries_encrypt_unsaved(const struct verified_loan_log_entries *h,
                                             enum verified_entry_source source, struct buf *out);
