/* Recovers from the court one filing that the bank lost by restoring a database backup: its JSON,
 * documents, receipt and status. If the filing starts a suit, the suit is recreated too. */
#pragma once
#include "app/decoded_filing_status.h"
#include "app/litigation/filing/filing_package.h"
#include "app/litigation/filing/send_filings.h"
#include "store/litigation/court_document.h"
#include "store/litigation/filing.h"

struct filing_being_recovered {
    struct filing filing_row; /* the filing's reference, kind and digest; later also its loan */
    struct filing_package  package;   /* the filing's parsed JSON, and its files once downloaded */
    struct buf             json_text; /* the exact bytes of the filing's JSON */
    size_t                 documents_n;
    struct court_document *documents; /* the filed documents; the bank has no other copies */
    struct court_status    status;
};
void filing_being_recovered_fini(
    struct filing_being_recovered *l); /* Wipes and frees. Use with DEFER. */
/* Downloads a lost filing's JSON from the court, and verifies it against the receipt in the court's
 * status of the filing. GZ_MISSING: the court does not provide the JSON now. GZ_MISMATCH: the JSON
 * or the receipt is invalid, and *why says which. */
enum gz_err lost_filing_download_and_verify(struct filing_sender *s, struct bytes status,
                                            struct filing_being_recovered *out, const char **why);
/* Downloads a lost filing's files and stores the filing. The caller must set the loan's matter_id
 * in l->filing_row, and for a supplement or motion also suit_id. GZ_CONFLICT: another loan's suit
 * has the same reference at the bank. */
enum gz_err lost_filing_recover(struct filing_sender *s, struct filing_being_recovered *l);
