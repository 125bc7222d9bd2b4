/* An excerpt is text joined from pieces of recognised lines, such as a table cell or a contract
 * clause. It keeps the position of each piece in the scanned document. */
#pragma once
#include "document/recognition/multi_page_ocr.h"

struct ocr_excerpt_piece {
    unsigned page;              /* The page's index, counted from 0. */
    size_t   line, line_offset; /* The source line, and the byte offset in that line. */
    size_t   excerpt_offset;    /* The byte offset in the excerpt's text. */
};
/* Layout clues that a labelled value may be incomplete or wrong. */
enum incomplete_value_hint {
    CELL_NO_WARNING,
    /* The value's last row fills the table cell's width, so OCR may have missed a further row. */
    CELL_ROW_FULL,
    CELL_INK_BELOW, /* The last row is full, and unread ink lies where a further row would begin. */
    /* A line just below the value belongs to no label, and may be part of the value. */
    CELL_ORPHAN_LINE,
    CELL_ROW_TOO_TALL, /* One row is much taller than another, so other text has merged with it. */
    /* The gap between two rows of the value is so large that OCR may have missed a row. */
    CELL_ROW_LOST,
    CELL_LABEL_REPEATED, /* The label appears again with a different value. */
};
struct ocr_excerpt {
    struct ocr_scanned_file *paper;
    struct buf text, confidences; /* The text, and the OCR confidence of its characters. */
    struct buf pieces;            /* Array of struct ocr_excerpt_piece. */
    enum incomplete_value_hint layout_warning;
};
void ocr_excerpt_fini(struct ocr_excerpt *e); /* Frees the excerpt's buffers. Use with DEFER. */
/* Appends bytes [from, to) of a line to the excerpt. */
enum gz_err ocr_excerpt_append_line_part(struct ocr_excerpt *e, unsigned page, size_t line,
                                         size_t from, size_t to);
/* ocr_excerpt_piece_count returns the number of line pieces that the excerpt joins.
 * ocr_excerpt_piece_offset returns a piece's offset in the text, or the text's length for an index
 * past the last piece. */
size_t      ocr_excerpt_piece_count(const struct ocr_excerpt *e);
size_t      ocr_excerpt_piece_offset(const struct ocr_excerpt *e, size_t piece);

struct ocr_text_region {
    unsigned page;        /* The page number, from 1; 0 if the text has no position. */
    int      box[4];      /* x, y, width, height in pixels of the upright page */
    unsigned confidence;  /* The lowest confidence of any character. */
    bool     is_stamped;  /* A red seal covers part of the text. */
    bool     is_disputed; /* Two OCR passes disagree on part of the text. */
};
/* Returns the position and confidence of bytes [from, to). If they span two pages, the box covers
 * only the part on the first page. */
struct ocr_text_region ocr_excerpt_locate_on_page(const struct ocr_excerpt *e, size_t from,
                                                  size_t to);
/* Returns the bounding box of lines [from, to) of a page, with a confidence of 0. */
struct ocr_text_region bounding_region_of_lines(const struct page_ocr_text *t, size_t from,
                                                size_t to);
/* Marks the OCR lines from which the excerpt's bytes [from, to) came, so that the accurate OCR
 * model rereads them. */
void ocr_excerpt_mark_for_accurate_ocr(const struct ocr_excerpt *e, size_t from, size_t to);
