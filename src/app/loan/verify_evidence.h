/* An item of evidence before it goes into a suit: its certificate, and its original as it lies in
 * the vault now, checked together. */
#pragma once
#include "app/bank.h"
#include "base/date.h"
#include "store/db/db.h"

/* One original: file/<n> of the record with this evidence number. */
struct evidence_file {
    struct bytes id;
    unsigned     n;
};

/* Append the original file/1 of a record. GZ_MISSING: it has none. */
enum gz_err evidence_original(const struct bank *bank, struct db *db, struct bytes id,
                              struct buf *out);
/* The same of file/<n>. */
enum gz_err evidence_file(const struct bank *bank, struct db *db, struct bytes id, unsigned n,
                          struct buf *out);
/* Append the certificate for a court: this file, and what court_disclosure.h names. It is issued
 * only if it is valid with this original. GZ_BUSY: the record is not published yet. */
enum gz_err evidence_certificate(const struct bank *bank, struct db *db, struct evidence_file file,
                                 struct bytes original, struct buf *out);
/* The same for a certificate that every defendant may fetch. It leaves out the number of a notice's
 * addressee, who need not be sued. f has the records of the file's loan. */
struct loan_facts;
enum gz_err evidence_certificate_served(const struct bank *bank, struct db *db,
                                        const struct loan_facts *f, struct evidence_file file,
                                        struct bytes original, struct buf *out);
/* The same of a record beneath a paper made for the suit, which goes without its files. */
enum gz_err evidence_record_certificate(const struct bank *bank, struct db *db, struct bytes id,
                                        struct buf *out);

#define EVIDENCE_INTACT "一致" /* suits store it, so it never changes */

struct verified_evidence {
    const char *check; /* EVIDENCE_INTACT, or what is wrong, as the evidence list says it */
    size_t      pages; /* of the original; 1 where it has no pages */
    struct date on;    /* Beijing day on which it was fixed */
};
/* An item that does not verify is no error: check says so.
 * GZ_MISSING: no such record, or it lacks that file. */
enum gz_err evidence_verify(const struct bank *bank, struct db *db, struct evidence_file file,
                            struct verified_evidence *out);
