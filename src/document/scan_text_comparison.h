/* Compares the OCR text of a scanned page with the text that was printed on that page. OCR reorders
 * table cells and misreads some characters, so line order, punctuation and single wrong characters
 * are ignored. Numbers must match digit for digit. Pure. */
#pragma once
#include "base/buf.h"

enum {
    SHEET_SAME = 1000000, /* The similarity score of identical texts. */
    /* Two texts with a similarity score below this value count as different pages. */
    SHEET_ALIKE = 500000,
    /* If this many consecutive printed characters are missing from the scan, the texts differ. */
    SHEET_LOST_MIN = 2,
    /* A scan with this many more characters than the printout counts as altered. A handwritten
     * signature adds fewer. */
    SHEET_ADDED_MIN = 8,
    SHEET_WRITTEN_MIN = 6, /* A scanned page with fewer characters than this counts as blank. */
};

/* A page's text, normalised for comparing a scan with a printout. The buffers hold Unicode code
 * points. {0} is an empty text. */
struct normalised_text_for_comparison {
    struct buf with_markers;    /* The text, with markers for line ends and omitted characters. */
    struct buf without_markers; /* The text without markers for line ends or omissions. */
    struct buf character_pairs; /* The pairs of adjacent characters within lines, sorted. */
    /* The pairs of adjacent characters that are new in this version of the document, compared with
     * the previous version. */
    struct buf changed_pairs;
};
void comparable_text_fini(
    struct normalised_text_for_comparison *t); /* Wipes and frees the text. Use with DEFER. */
/* Prepares LF-separated `lines` for comparison. Returns GZ_MALFORMED for invalid UTF-8. */
enum gz_err normalise_text_for_comparison(struct bytes                           lines,
                                          struct normalised_text_for_comparison *out);
bool        comparable_text_is_blank(const struct normalised_text_for_comparison *t);
/* Records which text on a printed page is new since the document's previous draft (all of its
 * pages). A scan must then show that text exactly, so that a printout of the old draft is not
 * accepted. */
enum gz_err mark_text_changed_since_previous_draft(
    struct normalised_text_for_comparison       *printed,
    const struct normalised_text_for_comparison *previous_version);
/* Returns how similar two texts are, from 0 to SHEET_SAME (identical). The score is the share of
 * adjacent character pairs that both texts have. */
unsigned    comparable_text_similarity(const struct normalised_text_for_comparison *a,
                                       const struct normalised_text_for_comparison *b);
/* Compares a page's printed text with `n` alternative OCR readings of its scan. Text counts as
 * missing only if all readings lack it, and as added only if every reading adds something. On
 * GZ_MISMATCH, a Chinese description of the first difference is appended to `difference`. */
enum gz_err scan_compare_with_printed_text(const struct normalised_text_for_comparison *printed,
                                           const struct normalised_text_for_comparison *ocr_texts,
                                           size_t n, struct buf *difference);
