/* Records that do not find their loan, as a job has found them (app/loan/find_strays.h). */
#pragma once
#include "store/evidence/search.h"

enum { STRAY_LOT = 128 };

/* Stored by number: only add. */
enum stray_reason {
    STRAY_CONTRACT = 1, /* no contract has its number */
    STRAY_NOTE = 2,     /* no drawdown of its loan has its note's number */
};

/* In a transaction. Nothing where it is there, its loan was destroyed, or somebody has made a note
 * of the record. */
enum gz_err stray_add(struct db *db, struct bytes uuid, int64_t loan_id, enum stray_reason reason);
/* In a transaction: those of a loan; the one that this record is a note of. */
enum gz_err stray_remove_loan(struct db *db, int64_t loan_id);
enum gz_err stray_remove_noted(struct db *db, int64_t note_id);
enum gz_err stray_loan_has(struct db *db, int64_t loan_id, bool *out);

struct stray {
    int64_t              record_id, loan_id, received_ms;
    enum stray_reason    reason;
    char                 uuid[ENTRY_ID_SIZE + 1], kind[ENTRY_KIND_MAX + 1];
    struct record_origin origin;
};
struct stray_query {
    int64_t      after;    /* behind this record */
    int64_t      until_ms; /* received before then */
    int64_t      batch_id; /* 0: of any, or none */
    struct bytes source;   /* empty: of any */
};
/* The next, in the order of recording. GZ_MISSING: none. */
enum gz_err stray_next(struct db *db, const struct stray_query *q, struct stray *out);

/* A record that the job has not looked at yet. */
struct unlooked_record {
    int64_t id, loan_id, received_ms;
    char    uuid[ENTRY_ID_SIZE + 1], kind[ENTRY_KIND_MAX + 1];
};
/* The oldest of them; *n: how many, at most STRAY_LOT. */
enum gz_err stray_feed_next(struct db *db, struct unlooked_record out[STRAY_LOT], size_t *n);
/* In a transaction: all up to this one were looked at. */
enum gz_err stray_feed_set(struct db *db, int64_t record_id);
/* The drawdowns of a loan that nothing corrects, one by one from the newest; *record_id INT64_MAX
 * begins. GZ_MISSING: it was the last. */
enum gz_err stray_next_drawdown(struct db *db, int64_t loan_id, int64_t *record_id);
