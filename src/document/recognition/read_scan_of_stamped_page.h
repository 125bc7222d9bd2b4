/* Reads one page of the bank's own court documents after they were stamped and scanned. Gives an
 * upright image, the text, and whether the page has a red seal. The seal's owner is not checked.
 * For a PDF, GZ_LIMIT means that it is too complex, and GZ_BUSY and GZ_IO are temporary
 * failures. */
#pragma once
#include "document/recognition/recognition.h"

#define SHEET_SEAL_WORD "盖章"

enum {
    SHEET_LONG_SIDE = 2339, /* The longer side of a rendered page, in pixels: A4 at 200 dpi. */
    /* The target JPEG size per page in bytes, so that a scanned lawsuit complaint stays below the 5
     * MB upload limit of court websites. */
    SHEET_JPEG_SIZE = 450 * 1024
};

struct stamped_page_scan {
    struct buf jpeg; /* The upright page, in colour. */
    struct buf text; /* The lines, separated by LF, read with the red ink removed. */
    bool       has_seal;
};
void stamped_page_scan_fini(
    struct stamped_page_scan *s); /* Wipes and frees the page's image and text. Use with DEFER. */

/* Counts the pages of a PDF, JPEG or PNG file. Returns GZ_MALFORMED for another format, or for a
 * damaged or password-protected file. */
enum gz_err stamped_scan_count_pages(struct bytes file, unsigned *n);
/* Reads one page, counted from 0. If `r` is NULL, no text is read. If any line contains 盖章 ("seal
 * here"), a seal counts only if it is near the last such line. */
enum gz_err read_text_and_seal_from_scanned_page(struct recognition_engine *r, struct bytes file,
                                                 unsigned page, struct stamped_page_scan *out);
/* Reads the scanned page's text again with the accurate OCR model, which is four times slower. */
enum gz_err reread_stamped_page_with_accurate_ocr(struct recognition_engine *r,
                                                  struct stamped_page_scan  *s);
