/* Reads the title and case number from the heading of a court document. The heading ends where the
 * parties are named, so a case number cited in the body is never taken for the document's own.
 * Pure. */
#pragma once
#include "base/buf.h"
#include "base/case_number.h"

enum { OTHER_TITLE_SIZE = 96, PAPER_OPENING_SIZE = 16 * 1024 };
enum paper_title { TITLE_OTHER, TITLE_JUDGMENT, TITLE_RULING, TITLE_MEDIATION };
struct judgment_heading {
    enum paper_title   title;
    /* The title of a paper that is no decision, such as 传票 (summons), or "". */
    char               other_title[OTHER_TITLE_SIZE];
    /* The heading says 草稿 (draft), or the text has a gap marked 【请补充】 (please complete). */
    bool               is_draft;
    struct case_number number;
    /* The number of another case whose paper follows in the same file, or "". */
    char               further_number[CASE_NUMBER_SIZE];
    char opening[PAPER_OPENING_SIZE]; /* the first pages, in half width and without blanks */
};
/* Reads the heading from `pages`, the text of a PDF with a form feed after each page. */
struct judgment_heading judgment_heading_read(struct bytes pages);
/* GZ_MALFORMED, with *why: the file holds the papers of several cases. */
enum gz_err judgment_heading_check_one_case(const struct judgment_heading *head, struct buf *why);
/* Returns 判决书, 裁定书 or 调解书, or "" for TITLE_OTHER. */
const char *judgment_heading_title_label(enum paper_title title);
/* Whether the document's first pages hold these words. False for "". */
bool        judgment_heading_mentions(const struct judgment_heading *head, const char *words);
/* Whether they hold this name, and not only a longer one that begins with it. */
bool        judgment_heading_names_party(const struct judgment_heading *head, const char *name);
/* Whether they hold this whole name where a notice names a defendant: after 被告, 与 or 诉, or in
 * a list. The cause of action may follow it directly, as in 唐雨金融借款合同纠纷. */
bool        judgment_heading_names_defendant(const struct judgment_heading *head, const char *name);

struct pdf_page_position {
    size_t page;    /* the page number, from 1; 0: the position was not found */
    size_t percent; /* how far down the page the position is, in percent of its lines */
};
/* Finds where a decision's first order is in its PDF: after the last 判决如下 or 如下协议. */
struct pdf_page_position judgment_first_order_position(struct bytes pages);
