/* Scanned documents that are to become records. OCR reads them, and staff confirm uncertain
 * results. The caller encrypts the extracted data and the files. */
#pragma once
#include "store/db/db.h"

/* The processing states of a scanned document: X(constant, number, name). The numbers are stored,
 * so never change them. */
#define SCANNED_STATES(X)                                                                          \
    X(SCANNED_WAITING, 1, "waiting")       /* waits for OCR */                                     \
    X(SCANNED_OPEN, 2, "open")             /* waits for review by staff */                         \
    X(SCANNED_RECORDED, 3, "recorded")     /* recorded as evidence */                              \
    X(SCANNED_DROPPED, 4, "dropped")       /* not needed for any case */                           \
    X(SCANNED_UNREADABLE, 5, "unreadable") /* not an image, or damaged */

enum scan_processing_state {
#define SCANNED_STATE_ENUM(name, number, word) name = number,
    SCANNED_STATES(SCANNED_STATE_ENUM)
#undef SCANNED_STATE_ENUM
};
const char *scan_processing_state_name(enum scan_processing_state s);

struct scanned_document_row {
    int64_t                    id, matter_id;
    enum scan_processing_state state;
    unsigned                   ocr_confidence; /* The lowest OCR confidence of any field. */
    int64_t                    changed_ms;
    /* The staff account that confirmed or discarded the scanned document, or 0. */
    int64_t                    decided_by;
    struct buf                 encrypted_data;
};
void scanned_document_row_fini(struct scanned_document_row *p); /* Use with DEFER. */

/* Adds the scan with its encrypted file, and sets p->id. Requires a transaction. */
enum gz_err scanned_document_add(struct db *db, struct scanned_document_row *p,
                                 struct bytes encrypted_file);
/* Updates every field except id and matter_id. The scanned file is deleted once the scan is
 * recorded, dropped or found unreadable. Requires a transaction. */
enum gz_err scanned_document_update(struct db *db, const struct scanned_document_row *p);
/* Returns GZ_MISSING if no scan has this ID. */
enum gz_err scanned_document_get(struct db *db, int64_t id, struct scanned_document_row *out);
/* Appends the encrypted file. GZ_MISSING: the file has been deleted. */
enum gz_err scanned_document_read_file(struct db *db, int64_t id, struct buf *encrypted_file);
/* Returns the scan in this state with the lowest OCR confidence, other than skipped_id. GZ_MISSING:
 * there is none. */
enum gz_err scanned_document_get_least_confident(struct db *db, enum scan_processing_state state,
                                                 int64_t                      skipped_id,
                                                 struct scanned_document_row *out);

typedef enum gz_err (*scanned_document_visitor)(void *ctx, const struct scanned_document_row *p);
/* Visits up to max scans in this state, lowest confidence first. */
enum gz_err scanned_document_list_in_state(struct db *db, enum scan_processing_state state,
                                           size_t max, scanned_document_visitor visit, void *ctx);
/* Counts a loan's scans in this state. */
enum gz_err scanned_document_count_in_state(struct db *db, int64_t matter_id,
                                            enum scan_processing_state state, uint64_t *out);
/* Visits all scans of a loan, oldest first. */
enum gz_err scanned_document_list_of_loan(struct db *db, int64_t matter_id,
                                          scanned_document_visitor visit, void *ctx);
/* Visits up to max scanned documents whose processing has ended since since_ms, newest first. */
enum gz_err scanned_document_list_finished_since(struct db *db, int64_t since_ms, size_t max,
                                                 scanned_document_visitor visit, void *ctx);
