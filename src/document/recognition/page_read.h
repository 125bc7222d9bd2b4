/* A page is turned upright, its lines are found, read and put in order. */
#pragma once
#include "document/recognition/text_find.h"
#include "document/recognition/text_read.h"

/* Where a line lies once the page's slant is taken out: for who compares lines with one another.
 * Lines of the same row have the same number. */
struct straight_place {
    float    left, top, right, bottom;
    unsigned row; /* from 0 */
};
struct page_text {
    int                    width, height; /* upright */
    unsigned               turn;          /* degrees clockwise that made it so */
    unsigned               sheet;         /* which page of its file, from 0 */
    size_t                 n;
    struct text_line      *lines; /* in reading order */
    struct straight_place *places;
    /* Where a watermark could not be faded, and may hide a paper, or a paper lies too askew to be
     * read. x, y, width, height; of no width: nowhere. */
    int                    unread[4];
};
void page_text_fini(struct page_text *t); /* for DEFER */

/* Fields rest on few lines of a paper. So a small network skims all of them, and a better one,
 * which takes four times as long, reads those. */
struct page_reader {
    struct onnx_model  *finder;
    struct text_reader *skimmer; /* NULL: all lines are read at once */
    struct text_reader *reader;
};
/* Leaves p upright, and its red seals faded. */
enum gz_err page_read(const struct page_reader *r, struct picture *p, struct page_text *out);
/* Reads the line at l->place, by the small network where there is one, and keeps its strip. */
enum gz_err line_skim(const struct page_reader *r, const struct picture *p, struct text_line *l);
/* Adds the lines of boxes from..to; t has room for them. */
enum gz_err page_skim_boxes(const struct page_reader *r, const struct picture *p,
                            const struct text_boxes *boxes, size_t from, size_t to,
                            struct page_text *t);
void        page_drop_empty(struct page_text *t); /* lines without text, before they are ordered */
/* Reads the lines that are used and were only skimmed; *n grows by how many there were. Text that a
 * file brought stays, and is sure where the page shows the same. */
enum gz_err page_read_used(const struct page_reader *r, struct page_text *t, size_t *n);

/* Order lines by rows, and fill places. */
enum gz_err page_text_order(struct page_text *t);
