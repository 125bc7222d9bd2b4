/* Filings that the court has received. Reference, line and receipt never change; the status is the
 * JSON that is handed out, whole, and what is searched stands beside it. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "core/entry.h"
#include "litigation/court_state.h"
#include "litigation/filing.h"
#include "store/db/db.h"

struct filing_row {
    int64_t          id, filer_id;
    int64_t          about_id; /* filing that this one names; 0: none */
    char             reference[FILING_REFERENCE_MAX + 1], kind[FILING_CODE_MAX + 1];
    char             court[FILING_COURT_MAX + 1]; /* that has it now */
    char             receipt_id[ENTRY_ID_SIZE + 1];
    struct hash      sm3; /* of the line */
    enum court_state state;
    uint64_t         version, place; /* place: in the order of last changes, by its millisecond */
    int64_t          received_ms;
    int64_t          accept_by; /* last day, as date_to_days; 0: none */
    struct buf       status;
};
void filing_row_fini(struct filing_row *f); /* for DEFER */

/* In a transaction; id is filled, and place becomes larger than all others, if it is not. line:
 * sealed. GZ_CONFLICT: the reference is taken. */
enum gz_err filing_row_add(struct db *db, struct filing_row *f, struct bytes line);
/* In a transaction: state, version, court, accept_by and status; it moves to the end, with a place
 * as above. */
enum gz_err filing_row_set(struct db *db, struct filing_row *f);
/* GZ_MISSING, as below. */
enum gz_err filing_row_get(struct db *db, int64_t filer_id, struct bytes reference,
                           struct filing_row *out);
enum gz_err filing_row_get_id(struct db *db, int64_t id, struct filing_row *out);
/* The sealed line, by its filing or by its SM3. */
enum gz_err filing_row_get_line(struct db *db, int64_t id, struct buf *out);
enum gz_err filing_row_find_line(struct db *db, int64_t filer_id, const struct hash *sm3,
                                 int64_t *id);

typedef enum gz_err (*filing_row_visitor)(void *ctx, const struct filing_row *f);
/* A filer's, behind this place, in the order of changes. */
enum gz_err filing_row_changes(struct db *db, int64_t filer_id, uint64_t after, size_t limit,
                               filing_row_visitor visit, void *ctx);
/* The largest place that was given out; 0: none. */
enum gz_err filing_row_last_place(struct db *db, uint64_t *out);
/* Those of a court in a state, the oldest first; court "": of all. */
enum gz_err filing_row_at_desk(struct db *db, struct bytes court, enum court_state state,
                               filing_row_visitor visit, void *ctx);
/* Those of a court that a clerk has ever referred to its judges. */
enum gz_err filing_row_referred(struct db *db, struct bytes court, filing_row_visitor visit,
                                void *ctx);
/* One whose review ends on this day or before, that nobody has approved, whose filer was told no
 * more than we know, and which is none of unfiled_case.h. GZ_MISSING: none. */
enum gz_err filing_row_overdue(struct db *db, int64_t day, struct filing_row *out);
/* The newest one that was received before this moment. GZ_MISSING: none. */
enum gz_err filing_row_newest(struct db *db, int64_t before_ms, struct filing_row *out);
/* Of all filers; more than one may use a reference. */
enum gz_err filing_row_named(struct db *db, struct bytes reference, filing_row_visitor visit,
                             void *ctx);
/* By the number of its receipt. GZ_MISSING. */
enum gz_err filing_row_of_receipt(struct db *db, struct bytes receipt_id, struct filing_row *out);
/* Those that name this one, in their order. */
enum gz_err filing_row_about(struct db *db, int64_t id, filing_row_visitor visit, void *ctx);
/* The first of this kind (empty: any) that names this one and is still `received`. GZ_MISSING. */
enum gz_err filing_row_waiting(struct db *db, int64_t about_id, struct bytes kind,
                               struct filing_row *out);
/* The first behind this one with evidence that is still to be checked. GZ_MISSING: none. */
enum gz_err filing_row_pending(struct db *db, int64_t after, struct filing_row *out);
