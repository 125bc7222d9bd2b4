/* Submit batch files: every good row becomes a record, every bad one is refused with all its
 * defects. A row whose event number is recorded with the same content is recognised, with another
 * it is a conflict. Safe to repeat: what was recorded before a crash is recognised. */
#pragma once
#include "app/bank.h"
#include "app/evidence/batch_pipeline.h"
#include "app/evidence/batch_reading.h"
#include "app/evidence/file_turns.h"
#include "intake/batch_name.h"
#include "store/evidence/delivery.h"

enum {
    SUBMIT_FILES_MAX = 10000, /* of a folder */
    SUBMIT_CLOCK_WAIT_MS = 5000,
};

enum submit_outcome {
    SUBMIT_READ,       /* every row has its result */
    SUBMIT_READ_AGAIN, /* likewise, and this very file was read before */
    SUBMIT_UNREADABLE  /* a name that is no UTF-8, no mapping, wrong header or charset, too large:
                          no row was read */
};
/* Told while it runs; what they are given lives only for the call. A conflict comes as a defect
 * with the code "conflict". */
struct submit_listener {
    void *ctx;
    void (*defect)(void *ctx, const struct intake_defect *d);
    /* A file is finished, and what it says is durable. */
    void (*file)(void *ctx, const struct batch *counts, enum submit_outcome outcome);
    /* Of a row that was accepted: what somebody should look at. NULL: not told. */
    void (*notice)(void *ctx, const struct intake_defect *n);
    /* Of a folder: this was left out, and why. Not told of what belongs to a batch file. NULL: not
     * told. */
    void (*passed_over)(void *ctx, const char *name, enum batch_name why);
    /* Of a file that was read, before `file`: as batch_reading_json gives it. NULL: not told. */
    void (*read_as)(void *ctx, json_t *reading);
};

/* Where files come in, and how they let others in. */
struct submit_door {
    enum delivery_door kind;
    struct file_turns *turns; /* where several threads bring files; else NULL */
    /* Where one thread does: called behind each group of rows, outside of the transaction and the
     * key gate, so that it may submit another file. NULL: nobody is let in. */
    void (*between)(void *ctx);
    void *ctx;
};

/* path: a batch file, or a folder whose files are taken in the order of their names (its folders,
 * and what is none by its name, are passed over). Each becomes a delivery (store: delivery.h) that
 * came by this door. GZ_MISSING: no such path; GZ_LIMIT: too many files; GZ_BUSY: our clock cannot
 * be trusted, nothing was read; GZ_IO, GZ_CORRUPT: the rest was not read; what was reported by then
 * is durable. */
enum gz_err submit_batch(const struct bank *bank, struct db *db, const char *path,
                         const struct submit_door *door, const struct submit_listener *listener);
/* A file that waits, which lies at path under another name; its originals are beside it. One that
 * mends another goes by that one's mapping, and has no control totals: these were of the whole
 * file. Nobody but the delivery is told. */
enum gz_err submit_delivery(const struct bank *bank, struct db *db, struct delivery *waiting,
                            const char *path, const struct submit_door *door);
/* Is this the name of a batch file? */
bool        submit_is_batch(const char *name);
