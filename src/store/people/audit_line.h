/* The append-only table of the audit log. */
#pragma once
#include <jansson.h>

#include "compliance/audit_log_hash_chain.h"
#include "compliance/audit_name.h"
#include "store/db/db.h"

#define AUDIT_DONE "done" /* The result of an action that succeeded. */
/* The value of the "result" field in an audit log line that stands for many repeated refusals. */
#define AUDIT_REPEATED "repeated"
/* The value of an audit log line's endpoint field when the program itself has sent a loan's records
 * to a court. */
#define AUDIT_ENDPOINT_DELIVERY "delivery"
/* The prefix of the identifiers of the records (kind audit.head) that anchor the audit log's latest
 * hash on the blockchain. */
#define AUDIT_HEAD_NUMBER "audit-"

/* The most audit log lines per query. Reading more at once would delay SQLite's WAL checkpoints. */
enum { AUDIT_LINES_PER_READ = 2000 };

enum gz_err audit_log_head_get(struct db *db, struct audit_chain_head *out);
/* Reads the hash of the audit log line with this number. GZ_MISSING: there is no such line. */
enum gz_err audit_line_get_hash(struct db *db, int64_t line_number, struct hash *out);
/* Appends the line after *chain_head, and advances *chain_head. Requires a transaction. */
enum gz_err audit_line_append(struct db *db, const json_t *line,
                              struct audit_chain_head *chain_head);

/* One audit log line as passed to a callback, valid only during that call. */
struct audit_line {
    int64_t       line_number;
    struct bytes  hash, previous_hash, text;
    const json_t *json; /* The parsed line. NULL if its text is damaged. */
    /* True if the line's hash continues the hash chain, and its indexed columns match its JSON. */
    bool          is_intact;
    int64_t       day; /* The day and the caller by which searches find the line. */
    struct bytes  actor;
};
typedef enum gz_err (*audit_line_visitor)(void *ctx, const struct audit_line *line);
/* Returns which action an audit log line records. The result borrows from `line`, which may be
 * NULL. */
struct logged_action_key audit_line_get_action(const json_t *line);
/* Passes one audit log line to the visitor, after closing the SQL statement. GZ_MISSING: there is
 * no such line. */
enum gz_err audit_line_visit_by_number(struct db *db, int64_t line_number, audit_line_visitor visit,
                                       void *ctx);
/* Visits up to AUDIT_LINES_PER_READ lines after line number `after_line`, in order. */
enum gz_err audit_lines_visit_after(struct db *db, int64_t after_line, audit_line_visitor visit,
                                    void *ctx);
/* Verifies the audit log's hash chain. GZ_CORRUPT: a line is missing or altered. The hashes are not
 * compared with the copies anchored on the blockchain (audit.head records). */
enum gz_err audit_lines_verify(struct db *db);

/* A search filter. An empty text field matches every line. */
struct audit_query {
    struct bytes actor, action;
    /* The loan that the line concerns, or the action's other target if there is no loan. */
    struct bytes subject;
    int64_t      first_day, last_day; /* Beijing days since 1970, inclusive */
    int64_t      before_line; /* For paging: the last line number of the previous page, or 0. */
    int64_t      limit;
};
/* A line's day and number, by which searches of the audit log are sorted. */
struct audit_line_position {
    int64_t day, line_number;
};
/* Appends the day and number (struct audit_line_position) of each matching line, newest first. Only
 * an index is read. */
enum gz_err audit_find_line_positions(struct db *db, const struct audit_query *query,
                                      struct buf *positions);
/* Visits the audit log lines that match the query, newest first. */
enum gz_err audit_lines_find(struct db *db, const struct audit_query *query,
                             audit_line_visitor visit, void *ctx);

/* Appends the int64_t IDs of all records (kind audit.head) that anchor the audit log's hash on the
 * blockchain. They are sorted by how many audit log lines they cover. */
enum gz_err list_ids_of_records_anchoring_audit_log(struct db *db, struct buf *ids);

/* Copies a loan's random public ID into out, or "" if no loan matches or this is a court's
 * database. If matter_id is 0, `reference` selects the loan. It may be that public ID, or the
 * number of a suit, complaint, compensation case or evidence record. */
enum gz_err audit_find_loan_public_id(struct db *db, int64_t matter_id, struct bytes reference,
                                      char *out, size_t size);
