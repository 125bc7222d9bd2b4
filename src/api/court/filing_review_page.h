/* The clerk's review page of one filing. It shows the filing's structured fields with their
 * automatic checks, the complaint generated from them, the evidence with its verification results,
 * and the actions that the user may take. */
#pragma once
#include "app/court/court_staff_context.h"

/* Builds the review page of one filing (data/api/pages/court/filings.json). GZ_MISSING: this court
 * has no filing with the reference. GZ_CONFLICT: several filers use the reference. */
enum gz_err filing_review_build_json(const struct court_staff_context *d, struct bytes reference,
                                     json_t **out, struct buf *why);
/* If the filing is a suit, adds the summary of its review to `out`: the JSON fields "heading",
 * "checks" (the automatic checks) and "asked" (the supplements that the court requested). */
enum gz_err filing_review_add_check_results_to_json(const struct court_staff_context *d,
                                                    struct bytes reference, json_t *out,
                                                    struct buf *why);

/* Returns the media type under which a file can be served safely, as a static string. Types that a
 * browser must not display become application/octet-stream, which forces a download. */
const char *safe_download_media_type(const char *media_type);

enum { DESK_FILE_MAX = 64 * 1024 * 1024 };
/* Reads a file of the filing, its supplements or its docket, identified by its SM3 hash in hex. In
 * place of a hash, "receipt", "receipt.pdf" and "report.pdf" name the generated documents.
 * *media_type receives a static string. GZ_MISSING: the filing has no such file. */
enum gz_err filing_review_read_file(const struct court_staff_context *d, struct bytes reference,
                                    struct bytes sm3, const char **media_type, struct buf *out,
                                    struct buf *why);
