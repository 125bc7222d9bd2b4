/* One filing that the bank had lost comes back from the court: its line, its papers, its receipt
 * and how it stands; and with a suit the suit itself. */
#pragma once
#include "app/court_status.h"
#include "app/litigation/filing/filing_parcel.h"
#include "app/litigation/filing/send_filings.h"
#include "store/litigation/court_paper.h"
#include "store/litigation/filing.h"

struct lost_filing {
    struct filing        f;      /* reference, kind, line; once its loan is known, whose it is */
    struct filing_parcel parcel; /* filing: the line as JSON; files: once they were fetched */
    struct buf           line;   /* its bytes */
    size_t               papers_n;
    struct court_paper  *papers; /* that were made for it: staff have no others any more */
    struct court_status  status;
};
void        lost_filing_fini(struct lost_filing *l); /* for DEFER: wipes */
/* Its line from the court, and is the receipt for that? GZ_MISSING: the court does not give it out
 * now; GZ_MISMATCH: line or receipt are wrong, with *why. */
enum gz_err lost_filing_read(struct filing_sender *s, struct bytes status, struct lost_filing *out,
                             const char **why);
/* l->f.matter_id is known, and suit_id where it names a suit. GZ_CONFLICT: another loan's suit has
 * its number here. */
enum gz_err lost_filing_take(struct filing_sender *s, struct lost_filing *l);
