/* The stored lines of the audit log. They are only ever appended. */
#pragma once
#include <jansson.h>

#include "compliance/audit_chain.h"
#include "store/db/db.h"

#define AUDIT_DONE        "done"   /* the result of an action that succeeded */
#define AUDIT_HEAD_NUMBER "audit-" /* begins the event number of each audit.head record */

enum { AUDIT_LINES_PER_READ = 2000 }; /* A longer read would hold up SQLite's checkpoints. */

enum gz_err audit_line_last(struct db *db, struct audit_head *out);
/* GZ_MISSING: the log has no line n. */
enum gz_err audit_line_hash(struct db *db, int64_t n, struct hash *out);
/* In a transaction. Appends the line behind *last, and advances *last. */
enum gz_err audit_line_append(struct db *db, const json_t *line, struct audit_head *last);

/* A line while it is visited. */
struct audit_line {
    int64_t       n;
    struct bytes  hash, previous_hash, text;
    const json_t *json;      /* NULL if the text is damaged */
    bool          is_intact; /* it follows from the previous hash, and its search columns agree */
};
typedef enum gz_err (*audit_line_visitor)(void *ctx, const struct audit_line *line);
/* Visits at most AUDIT_LINES_PER_READ lines behind line `after`, in order. */
enum gz_err audit_lines_after(struct db *db, int64_t after, audit_line_visitor visit, void *ctx);
/* GZ_CORRUPT: a line is missing or not intact. This does not look at the heads on the chain. */
enum gz_err audit_lines_verify(struct db *db);

/* An empty text matches every line. */
struct audit_query {
    struct bytes actor, act;
    struct bytes subject;             /* a line's loan, or its thing if it concerns no loan */
    int64_t      first_day, last_day; /* Beijing days since 1970, inclusive */
    int64_t      before;              /* the last line of the previous page, or 0 */
    int64_t      limit;
};
/* Visits the newest first. */
enum gz_err audit_lines_find(struct db *db, const struct audit_query *query,
                             audit_line_visitor visit, void *ctx);

/* Appends the int64_t IDs of all audit.head records, the lowest count first. */
enum gz_err audit_head_records(struct db *db, struct buf *ids);

/* Copies the handle of the loan that has this matter or, if matter_id is 0, this handle, suit
 * reference, number of a complaint or compensation, or evidence number. out is empty if there is
 * none, as always at a court. */
enum gz_err audit_find_loan(struct db *db, int64_t matter_id, struct bytes number, char *out,
                            size_t size);
