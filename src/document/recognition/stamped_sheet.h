/* One sheet of a scanned pile of our own papers: upright, with its text and whether a red seal is
 * on it. Whose seal it is, nobody reads. Errors of all: as of pdf_tool.h. */
#pragma once
#include "document/recognition/recognition.h"

#define SHEET_SEAL_WORD "盖章"

enum {
    SHEET_LONG_SIDE = 2339,      /* pixels: A4 at 200 dots an inch */
    SHEET_JPEG_SIZE = 450 * 1024 /* so that a complaint stays below the 5 MB of courts' sites */
};

struct stamped_sheet {
    struct buf jpeg; /* in colour */
    struct buf text; /* a line each, read without the red ink */
    bool       has_seal;
};
void stamped_sheet_fini(struct stamped_sheet *s); /* for DEFER; wipes */

/* Of a PDF, JPEG or PNG file. GZ_MALFORMED: none of these, damaged or locked. */
enum gz_err stamped_sheets_count(struct bytes file, unsigned *n);
/* page: from 0. r NULL: only the picture is made. Where a line of the sheet says 盖章, the seal has
 * to be near the last such one. */
enum gz_err stamped_sheet_read(struct recognition *r, struct bytes file, unsigned page,
                               struct stamped_sheet *out);
/* Its text anew, by the better network, which takes four times as long. */
enum gz_err stamped_sheet_read_closely(struct recognition *r, struct stamped_sheet *s);
