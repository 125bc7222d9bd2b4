/* Prepares a batch file's text for parsing. A file whose charset or delimiter differs from the
 * configured one is rejected, unless its column mapping has the lenient setting `spreadsheet:
 * true`. */
#pragma once
#include "intake/saved_head.h"
#include "intake/workbook.h"

/* The size limit of a batch file. 200,000 repayments take 30 MB as delimited text, 80 MB as JSON
 * Lines, and 115 MB if the JSON escapes Chinese characters. */
enum { BATCH_FILE_MAX = 256 * 1024 * 1024 };

struct batch_text {
    /* A copy of the column mapping, adjusted to this file. It borrows from the original mapping. */
    struct mapping             mapping;
    /* The file's text without a byte order mark or trailing empty rows. It points into the file's
     * content, or into this struct's converted copy. */
    struct bytes               rows;
    struct buf                 made;
    struct mapping_column     *columns; /* The mapping's columns, adjusted for spreadsheet files. */
    struct saved_head         *head;    /* The parsed header row of a spreadsheet file, or NULL. */
    struct workbook_sheet_info sheet;   /* For a workbook, the sheet that was read. */
};
/* Prepares a batch file's `content` for parsing. Returns GZ_MALFORMED or GZ_LIMIT if the file is
 * rejected, with the reason in *why. Call batch_text_fini even then. */
enum gz_err batch_text_open(const struct mapping *m, struct bytes content, struct batch_text *out,
                            struct batch_refusal *why);
/* Takes only the first step for a file that is no workbook: checks that it is text, and finds its
 * charset. */
enum gz_err batch_text_decode(const struct mapping *m, struct bytes content, struct batch_text *out,
                              struct batch_refusal *why);
void        batch_text_fini(struct batch_text *t); /* Wipes and frees the text. Use with DEFER. */
