/* From the sheets of a file to its papers: each is a page of drafts, with its labels set apart. */
#pragma once
#include "document/recognition/paper_pages.h"
#include "document/recognition/paper_rules.h"
#include "document/recognition/sheet_cut.h"

enum { PAPER_DRAFTS_MAX = IMAGE_PAGES_MAX * SHEET_PAPERS_MAX };

struct page_role {
    enum recognition_kind kind;
    bool                  begins; /* a paper */
    unsigned              number; /* among those of its sheet, from 1; 0: it lies there alone */
};
struct paper_drafts {
    struct paper     paper; /* the sheet of each page is that of the file */
    struct page_role roles[PAPER_DRAFTS_MAX];
    json_t          *remarks; /* what was written over the papers, as recognition.h has it */
};
void        paper_drafts_fini(struct paper_drafts *d); /* for DEFER */
/* kind: of all pages, as a person has said; RECOGNITION_UNKNOWN: nobody has. *out is {0} before,
 * and lives no longer than file. */
enum gz_err paper_drafts_make(struct paper *file, const struct paper_rules *rules,
                              enum recognition_kind kind, struct paper_drafts *out);
