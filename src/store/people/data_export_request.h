/* Requests to export personal data. A request itself holds no personal data: it selects loans and
 * records by their random identifiers, and the file is generated only on download. */
#pragma once
#include "compliance/permission_table.h"
#include "store/db/db.h"

/* What an export of personal data contains. This enum and enum export_state are stored as numbers.
 * The state EXPORT_EXPIRED is never stored, but derived from the time. */
enum export_kind { EXPORT_CERTIFICATES, EXPORT_PRINTOUTS, EXPORT_KINDS };
enum export_state {
    EXPORT_REQUESTED,
    EXPORT_APPROVED,
    EXPORT_DENIED,
    EXPORT_DOWNLOADED,
    EXPORT_WITHDRAWN,
    EXPORT_EXPIRED
};

struct export_request {
    int64_t           id;
    enum export_kind  kind;
    enum export_state state;
    int64_t           purpose, loans_n, rows_n;
    int64_t           requested_by, requested_s, decided_by, decided_s, ended_s;
    char              sub_branch[PERMIT_UNIT_MAX + 1]; /* The requester's sub-branch. */
};

/* Adds the request and sets x->id. Requires a transaction. */
enum gz_err export_request_add(struct db *db, struct export_request *x, struct bytes selection);
/* Stores an export request's state, decided_by, decided_s and ended_s. Requires a transaction. */
enum gz_err export_request_update_decision(struct db *db, const struct export_request *x);
/* Reads an export request. Unless `selection` is NULL, appends the description of which data it
 * exports. */
enum gz_err export_request_get(struct db *db, int64_t id, struct export_request *out,
                               struct buf *selection);
/* Appends a struct export_request for each request made since since_s, newest first. */
enum gz_err export_requests_list_since(struct db *db, int64_t since_s, struct buf *out);
