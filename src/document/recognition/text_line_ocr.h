/* Text recognition for one line. A PP-OCR model gives the probability of each character for each
 * narrow column of the line, and this module decodes that to text (CTC, Graves et al.). */
#pragma once
#include "document/recognition/table_ruled_lines.h"
#include "document/recognition/onnx_runtime.h"
#include "document/recognition/text_line_image.h"
#include "document/recognition/unread_ink.h"

enum {
    /* The OCR confidence (in percent) given to embedded PDF text that OCR of the page image does
     * not confirm. */
    SHOWN_OTHERWISE = 0,
    /* The confidence (in percent) given to text on which two OCR readings disagree. */
    DOUBT_PERCENT = 50,
};
/* The most characters per line, not counting spaces, whose positions OCR stores. The positions
 * (pixels from the line's left end) show where a widely spaced form label ends and its value
 * begins. */
enum { LINE_MIDDLES_MAX = 48 };
struct character_centres {
    float  list[LINE_MIDDLES_MAX];
    size_t n;
};
/* A recognised line. Spaces next to Chinese characters are removed, since they are only used to
 * stretch text. */
struct ocr_text_line {
    struct slanted_box             place;
    /* The part of the line that lies under a seal; width 0 if none. */
    struct slanted_box             stamped;
    /* The part of the line that a second OCR reading does not confirm; width 0 if none. */
    struct slanted_box             disputed;
    struct ruled_lines_around_text rules;
    struct ink_around_line         ink;
    struct character_centres       middles;
    /* In an editable copy of a page's lines, the original line that this one was copied from; else
     * NULL. */
    struct ocr_text_line          *origin;
    struct buf                     text; /* The recognised text, in UTF-8. */
    /* The OCR confidence in percent for each byte of the line's text. */
    struct buf                     sure;
    struct line_image              strip; /* The line's image. */
    /* The line's image before red seals were faded out; empty if no seal touches the line. */
    struct line_image              unfaded;
    bool is_brought; /* The text was embedded in the PDF, not read by OCR. */
    /* The text comes from the accurate OCR model, not from the fast model or the PDF. */
    bool is_read;
    bool is_used;      /* A field's value comes from this line. */
    bool is_overprint; /* The line is written diagonally across the page. */
    /* Text written diagonally across the page crosses this line. */
    bool is_crossed;
};
void text_line_fini(
    struct ocr_text_line *l); /* Frees the line's text and images. Use with DEFER. */

/* Normalises character widths, and removes spaces at the ends and next to Chinese characters. */
enum gz_err text_line_normalise(struct ocr_text_line *l);

struct text_line_ocr_model;
enum gz_err text_line_ocr_model_open(struct onnx_runtime *o, const char *path,
                                     struct text_line_ocr_model **out, struct buf *why);
void        text_line_ocr_model_close(
    struct text_line_ocr_model **r); /* Frees the OCR model. Use with DEFER. */
/* Runs OCR on the line's image (l->strip), and replaces the line's text and confidences. */
enum gz_err text_line_run_ocr(const struct text_line_ocr_model *r, struct ocr_text_line *l);

/* Returns true for Chinese characters and Chinese punctuation. */
bool rune_is_chinese_or_full_width(uint32_t rune);
/* Returns true for punctuation and spaces, but not for '.', which occurs in numbers. */
bool rune_is_punctuation_or_space(uint32_t rune);
