/* Certificates are often copied together on one sheet: both sides of a card, the cards of husband
 * and wife, a licence and a card; and slips are printed two or three to a page. */
#pragma once
#include "document/recognition/page_draft.h"
#include "document/recognition/paper_rules.h"

enum { SHEET_PAPERS_MAX = 8 };

struct sheet_papers {
    struct page_text list[SHEET_PAPERS_MAX]; /* drafts */
    size_t           n;
};
void        sheet_papers_fini(struct sheet_papers *s); /* for DEFER */
/* Takes the draft, and cuts it along white bands that part papers which are known by themselves:
 * from the top, and from the left. Without any it is the one paper. */
enum gz_err sheet_cut(struct page_text *draft, const struct paper_rules *rules,
                      struct sheet_papers *out);
/* Lines beyond a wide band of a certificate's draft on which none of its fields rests, and that are
 * enough for a paper of their own. *out is {0} before, and has no lines where there are none. */
enum gz_err sheet_find_rest(struct page_text *draft, const struct paper_kind *kind,
                            struct page_text *out);
