/* What stands in a line of text: a network gives the likelihood of each character for each narrow
 * column of it (PP-OCR's recognition), which is decoded here (CTC, Graves et al.). */
#pragma once
#include "document/recognition/drawn_rule.h"
#include "document/recognition/onnx.h"
#include "document/recognition/text_strip.h"

enum {
    SHOWN_OTHERWISE = 0, /* so sure is what a file says and its page does not show */
    DOUBT_PERCENT = 50,  /* and what was read in two ways */
};
/* Where the first characters of a line stand that are no blanks, in pixels from its left end:
 * labels are spread, and stand apart from their values. */
enum { LINE_MIDDLES_MAX = 48 };
struct line_middles {
    float  list[LINE_MIDDLES_MAX];
    size_t n;
};
/* A line as it was read. Blanks beside Chinese characters are left out, since writers stretch
 * words by them. */
struct text_line {
    struct slanted_box  place;
    struct slanted_box  stamped;  /* the part of place under a seal's ink; width 0: none */
    struct slanted_box  disputed; /* the part that no second reading confirms; width 0: none */
    struct drawn_rules  rules;
    struct line_middles middles;
    struct text_line   *origin;       /* of a line of a draft (page_draft.h), or NULL */
    struct buf          text;         /* UTF-8 */
    struct buf          sure;         /* as long as text: percent, of each byte's character */
    struct text_strip   strip;        /* what it is read from */
    struct text_strip   unfaded;      /* the same before a seal was faded; empty: there was none */
    bool                is_brought;   /* the file itself has the text */
    bool                is_read;      /* from the strip; else it was skimmed, or brought */
    bool                is_used;      /* a field rests on it */
    bool                is_overprint; /* written aslant across the page */
    bool                is_crossed;   /* by such a line */
};
void text_line_fini(struct text_line *l); /* for DEFER */

enum gz_err text_line_tidy(struct text_line *l); /* leaves such blanks out, and those at the ends */

struct text_reader;
enum gz_err text_reader_open(struct onnx *o, const char *path, struct text_reader **out,
                             struct buf *why);
void        text_reader_close(struct text_reader **r); /* for DEFER */
/* Fills text and sure from the strip, in place of what was read before. */
enum gz_err text_read(const struct text_reader *r, struct text_line *l);

/* Chinese, and the punctuation of Chinese texts. */
bool text_is_wide(uint32_t rune);
bool text_is_punctuation(uint32_t rune); /* or a blank; no point, as numbers have them */
