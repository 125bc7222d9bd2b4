/* A filing at rest: its line and the papers that it names are sealed under the loan's key, whole
 * and before anything is sent. Only filing_put_files is
 * for inside of a transaction. */
#pragma once
#include "app/litigation/filing/filing_parcel.h"
#include "app/litigation/suit/filed_line.h"
#include "store/litigation/court_paper.h"
#include "store/litigation/filing.h"

/* Writes the line of p->filing and seals it into f, and each paper of p in its place. f has its
 * reference and matter. GZ_LIMIT: the line is longer than courts take. */
enum gz_err filing_seal(const struct bank *bank, struct db *db, struct filing *f,
                        struct filing_parcel *p);
/* The same with a line that exists already: its bytes are what counts. */
enum gz_err filing_seal_line(const struct bank *bank, struct db *db, struct filing *f,
                             struct bytes line, struct filing_parcel *p);
/* In a transaction: f is stored already, and the files are those of its new line. */
enum gz_err filing_put_files(struct db *db, const struct filing *f, struct filing_parcel *p);
/* A paper that the court has issued: into p->sealed, and back. */
enum gz_err court_paper_seal(const struct bank *bank, struct db *db, const struct filing *f,
                             struct bytes content, struct court_paper *p);
enum gz_err court_paper_open(const struct bank *bank, struct db *db, const struct filing *f,
                             const struct court_paper *p, struct buf *content);
/* The slot of the JSON file with what a defendant has typed. Pages show its text, not a link. */
#define PARTY_CONTENT_SLOT "party_content"
/* Reads that file among the files of a docket entry, outside of the key gate. *out must be NULL,
 * and stays so until the bank has fetched the file. */
enum gz_err court_paper_read_content(const struct bank *bank, struct db *db, const struct filing *f,
                                     const json_t *files, json_t **out);
enum gz_err filing_file_open(const struct bank *bank, struct db *db, const struct filing *f,
                             const struct filing_file *file, struct buf *content);
