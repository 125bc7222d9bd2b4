/* Files of filings: taken in pieces, from any place on, whole once their SM3 is right; then sealed
 * in the vault under their filer's key. */
#pragma once
#include <jansson.h>

#include "app/court/filer_key.h"
#include "app/record/staged_files.h"
#include "store/court/filing_row.h"
#include "store/court/upload.h"

enum { COURT_FILE_KEPT_DAYS = 7 }; /* where no filing names it */

struct court_piece {
    struct hash  sm3; /* of the whole file */
    uint64_t     size, offset;
    struct bytes content;
};
/* *received: bytes from its begin on that are there; equal to size: checked and durable.
 * of a piece that begins beyond them nothing is taken. GZ_MALFORMED: it goes on from them and ends
 * beyond size. GZ_MISMATCH: the whole has another SM3, and nothing of it is kept. */
enum gz_err court_file_put(const struct court *c, struct db *db, const struct court_filer *filer,
                           const struct court_piece *piece, uint64_t *received);

/* A file that the court itself keeps for a filer. */
struct court_file {
    struct bytes       content;
    struct hash        sm3;
    struct blob_draft *staged; /* NULL: giving it stores it, unless the filer has it already */
};
struct court_file court_file_of(struct bytes content);
/* Before the transaction: stores the file unless the filer has it already. */
enum gz_err court_file_stage(const struct court *c, struct db *db, const struct court_filer *filer,
                             struct staged_files *staged, struct court_file *file);
/* In a transaction: the filer gets the file, whole at once. */
enum gz_err court_file_give(const struct court *c, struct db *db, const struct court_filer *filer,
                            const struct court_file *file, struct upload *out);
/* The same two for a paper that the docket of f names. *files: [{slot, name, sm3}]. */
enum gz_err court_paper_stage(const struct court *c, struct db *db, const struct filing_row *f,
                              struct staged_files *staged, struct court_file *file);
enum gz_err court_paper_give(const struct court *c, struct db *db, const struct filing_row *f,
                             struct court_file file, const char *slot, const char *name,
                             json_t **files);

/* All of a whole one. GZ_LIMIT: over max. */
enum gz_err court_file_read(const struct court *c, const struct court_filer *filer,
                            const struct upload *u, size_t max, struct buf *out);
/* Those that no filing names and nobody has touched for so long. */
enum gz_err court_files_expire(const struct court *c, struct db *db, struct time now);
