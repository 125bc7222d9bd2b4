/* One filing as a clerk reviews it: elements with what was checked, the complaint that follows from
 * them, evidence with the gate's own words, and what may be done now by whom. */
#pragma once
#include "app/court/court_desk.h"

/* data/api/pages/court/filings.json describes it. GZ_MISSING, GZ_CONFLICT: as desk_find. */
enum gz_err desk_review(const struct court_desk *d, struct bytes reference, json_t **out,
                        struct buf *why);
/* Of a suit, adds to out what its review says first: "heading", "checks" and "asked". */
enum gz_err desk_review_checks(const struct court_desk *d, struct bytes reference, json_t *out,
                               struct buf *why);

/* The static media type under which a file is served. A browser saves what it may not show. */
const char *desk_shown_type(const char *media_type);

enum { DESK_FILE_MAX = 64 * 1024 * 1024 };
/* A file of the filing, of its supplements or of its docket. type: static. GZ_MISSING: it has none
 * of this SM3 (hex). "receipt" in its place names the receipt, which is no upload. */
enum gz_err desk_read_file(const struct court_desk *d, struct bytes reference, struct bytes sm3,
                           const char **type, struct buf *out, struct buf *why);
