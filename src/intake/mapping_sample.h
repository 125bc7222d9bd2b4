/* A sample of a system's export as a table, before there is a mapping for it. Intake itself guesses
 * nothing; here format, charset, delimiter and header row are guessed, for a person to confirm. */
#pragma once
#include "base/arena.h"
#include "intake/catalog.h"

enum {
    SAMPLE_SIZE_MAX = 32 * 1024 * 1024,
    SAMPLE_ROWS_MAX = 1000, /* that are looked at; the others are counted */
    SAMPLE_BESIDE_MAX = 16,
};

struct sample {
    struct buf      text, memory; /* the file in UTF-8; what the arena lies in */
    struct arena    arena;
    enum row_format format;
    enum charset    charset;
    bool            is_ascii;   /* so its charset does not show */
    bool            is_saved;   /* only `spreadsheet: true` reads it: a workbook, UTF-16, titles */
    bool            has_header; /* else its columns are called 第1列 … */
    struct bytes    delimiter;
    struct bytes    row;                       /* of XML: the path of a row */
    struct bytes    beside[SAMPLE_BESIDE_MAX]; /* and of what stands beside the way to it */
    size_t          beside_n;
    struct bytes    trailer_mark, trailer_sum; /* of a last line that counts the rows; or empty */
    size_t          columns_n, rows_n, all_rows_n;
    struct bytes    headers[CATALOG_COLUMNS_MAX];
    struct bytes (*cells)[CATALOG_COLUMNS_MAX]; /* rows_n of them */
};
/* *out is {0} before, and to be finished also after an error. GZ_MALFORMED, GZ_LIMIT: it is nothing
 * that intake could read; *why says so for people. */
enum gz_err sample_read(struct bytes content, struct sample *out, struct buf *why);
void        sample_fini(struct sample *s); /* for DEFER; wipes */

/* Inside. Of s->text; GZ_MALFORMED likewise. */
enum gz_err sample_read_lines(struct sample *s, struct buf *why);
enum gz_err sample_read_json(struct sample *s, struct buf *why);
enum gz_err sample_read_xml(struct sample *s, struct buf *why);
