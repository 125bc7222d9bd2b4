/* Lets a judge download the ZIP files in which the plaintiff has submitted all records of a loan.
 * Nobody else may, because the files reveal the type and time of every event in the loan. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/file_list/streaming_zip.h"

/* Adds each ZIP of loan records to `zip` as the plaintiff uploaded it, and audits the download. The
 * caller has checked that the user is a judge with access to the suit. GZ_MISSING, with a message
 * in *why: the plaintiff has uploaded none. */
enum gz_err loan_records_add_uploads_to_zip(const struct court_staff_context *d,
                                            const struct filing_row          *suit,
                                            struct streaming_zip *zip, struct buf *why);
