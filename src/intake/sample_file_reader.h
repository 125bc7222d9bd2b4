/* Reads a sample of a bank's export file as a table, in order to draft a column mapping for it. The
 * format, charset, delimiter and header row are guessed here, and a person must confirm them in the
 * draft. A real import never guesses them. */
#pragma once
#include "base/arena.h"
#include "intake/catalog.h"

enum {
    SAMPLE_SIZE_MAX = 32 * 1024 * 1024,
    SAMPLE_ROWS_MAX = 1000, /* Rows that are examined; the rest are only counted. */
    SAMPLE_BESIDE_MAX = 16,
};

struct sample {
    struct buf      text, memory; /* The file as UTF-8, and the memory behind `arena`. */
    struct arena    arena;
    enum row_format format;
    enum charset    charset;
    bool            is_ascii; /* The file is pure ASCII, so its charset is unknown. */
    /* True if the file is a workbook, is in UTF-16, or has title rows. Its column mapping then
     * needs the setting `spreadsheet: true`. */
    bool            is_saved;
    bool            has_header; /* If false, the columns are named 第1列, 第2列 and so on. */
    struct bytes    delimiter;
    struct bytes    row; /* For XML, the path of the row element. */
    /* For XML, the paths of the other elements that stand next to the data rows or their ancestors,
     * such as a file header. */
    struct bytes    beside[SAMPLE_BESIDE_MAX];
    size_t          beside_n;
    /* If the file ends with a trailer line that states the row count: the marker text in that
     * line's first cell, and the total amount that it states. Both are empty if there is no trailer
     * line. */
    struct bytes    trailer_mark, trailer_sum;
    size_t          columns_n, rows_n, all_rows_n;
    struct bytes    headers[CATALOG_COLUMNS_MAX];
    /* The sample's cells, indexed by row and then by column. */
    struct bytes (*cells)[CATALOG_COLUMNS_MAX];
};
/* Parses a sample file into a table. *out must be zeroed, and needs sample_fini even after an
 * error. Returns GZ_MALFORMED or GZ_LIMIT if intake could not read such a file, with a message for
 * the user in *why. */
enum gz_err sample_parse_file(struct bytes content, struct sample *out, struct buf *why);
void        sample_fini(struct sample *s); /* Wipes and frees the sample. Use with DEFER. */

/* These internal functions parse s->text into cells, one for each file format. They return
 * GZ_MALFORMED, with a message for the user in *why, if the text is unreadable. */
enum gz_err sample_parse_delimited(struct sample *s, struct buf *why);
enum gz_err sample_parse_json_lines(struct sample *s, struct buf *why);
enum gz_err sample_parse_xml(struct sample *s, struct buf *why);
