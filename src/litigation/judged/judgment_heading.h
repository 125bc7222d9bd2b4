/* Reads the title and case number from the heading of a court document. The heading ends where the
 * parties are named, so a case number cited in the body is never taken for the document's own.
 * Pure. */
#pragma once
#include "base/bytes.h"

enum { PAPER_NUMBER_SIZE = 128 };
struct paper_head {
    bool is_judgment; /* the document's title is 判决书 (judgment) */
    /* The heading says 草稿 (draft), or the text has a gap marked 【请补充】 (please complete). */
    bool is_draft;
    /* The case number, with half-width brackets and digits and without blanks; "" if there is
     * none. */
    char case_number[PAPER_NUMBER_SIZE];
};
/* Reads the heading from `pages`, the text of a PDF with a form feed after each page. */
struct paper_head judgment_heading_read(struct bytes pages);
/* Whether the heading has this case number, ignoring bracket styles, blanks and character width. */
bool judgment_heading_has_case_number(const struct paper_head *head, const char *case_number);

struct pdf_page_position {
    size_t page;    /* the page number, from 1; 0: the position was not found */
    size_t percent; /* how far down the page the position is, in percent of its lines */
};
/* Finds where a judgment's first order is in its PDF: after the last 判决如下 (it is ordered). */
struct pdf_page_position judgment_first_order_position(struct bytes pages);
