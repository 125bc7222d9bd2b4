/* Runs OCR on one page: rotates it upright, then detects, reads and sorts its lines. */
#pragma once
#include "document/recognition/text_detection.h"
#include "document/recognition/text_line_ocr.h"

/* A line's position with the page's skew removed, for comparing lines with one another. Lines in
 * the same row have the same `row`. */
struct deskewed_line_position {
    float    left, top, right, bottom;
    unsigned row; /* The index of the page's text row that the line is in, from 0. */
};
struct page_ocr_text {
    /* The page's size in pixels, after it was rotated upright. */
    int                            width, height;
    /* The clockwise rotation, in degrees, that made the page upright. */
    unsigned                       rotation;
    unsigned                       sheet; /* The page's index in its file, from 0. */
    size_t                         n;
    struct ocr_text_line          *lines; /* The page's recognised lines, in reading order. */
    struct deskewed_line_position *places;
    /* An area that could not be read, because of a watermark that could not be faded or a document
     * that is too skewed. Holds x, y, width, height; width 0 means none. */
    int                            unreadable_area[4];
};
void page_ocr_text_fini(struct page_ocr_text *t); /* Frees the page's lines. Use with DEFER. */

/* The OCR models for reading a page. A fast model reads all lines. An accurate but four times
 * slower model rereads only the few lines that supply field values. */
struct ocr_models {
    struct onnx_model          *detector;
    struct text_line_ocr_model *fast_reader; /* If NULL, the accurate model reads every line. */
    struct text_line_ocr_model *accurate_reader;
};
/* Reads a page. Also modifies `p`: rotates it upright and fades its red seals. */
enum gz_err page_run_ocr(const struct ocr_models *r, struct picture *p, struct page_ocr_text *out);
/* Runs OCR on the page area l->place, with the fast OCR model if there is one, and keeps the
 * cropped image in l->strip. */
enum gz_err line_read_with_fast_model(const struct ocr_models *r, const struct picture *p,
                                      struct ocr_text_line *l);
/* Recognises the text in boxes [from, to), with the fast model if there is one, and appends the
 * lines to `t`, which must have the capacity. */
enum gz_err page_read_boxes_with_fast_model(const struct ocr_models *r, const struct picture *p,
                                            const struct text_boxes *boxes, size_t from, size_t to,
                                            struct page_ocr_text *t);
/* Drops lines without text. Call before page_text_sort_lines. */
void        page_drop_empty_lines(struct page_ocr_text *t);
/* Rereads, with the accurate OCR model, the lines that supplied a field's value, and adds their
 * count to *n. No line is reread twice. Text embedded in a PDF is only confirmed, never
 * replaced. */
enum gz_err page_reread_lines_used_by_fields(const struct ocr_models *r, struct page_ocr_text *t,
                                             size_t *n);

/* Sorts the lines into rows in reading order, and fills t->places. */
enum gz_err page_text_sort_lines(struct page_ocr_text *t);
