/* A batch file as it was saved becomes the text that its readers take: what the file itself states,
 * its charset by a mark, its delimiter by the header row, takes the place of what the mapping
 * expects, where the mapping says that people save these files (spreadsheet: true). Nothing is
 * guessed: a file that contradicts its mapping is refused whole. */
#pragma once
#include "intake/saved_head.h"
#include "intake/workbook.h"

/* 200,000 repayments have 30 MB as text, 80 as JSON Lines, and 115 where that escapes its Chinese.
 */
enum { BATCH_FILE_MAX = 256 * 1024 * 1024 };

struct batch_text {
    struct mapping mapping; /* how rows are to be read; borrows from the one that was given */
    struct bytes   rows;    /* without marks and what is no row at the end; borrowed, or in made */
    struct buf     made;
    struct mapping_column *columns; /* of the mapping, where a spreadsheet has saved its cells */
    struct saved_head     *head;    /* likewise, where the file has a header row; may be NULL */
    struct workbook_sheet  sheet;   /* of a workbook */
};
/* GZ_MALFORMED, GZ_LIMIT: the file is refused, *why says so. fini also then. */
enum gz_err batch_text_open(const struct mapping *m, struct bytes content, struct batch_text *out,
                            struct batch_refusal *why);
void        batch_text_fini(struct batch_text *t); /* for DEFER; wipes */
