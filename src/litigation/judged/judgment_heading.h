/* Reads the title and case number from the heading of a court document. The heading ends where the
 * parties are named, so a case number cited in the body is never taken for the document's own.
 * Pure. */
#pragma once
#include "base/bytes.h"

enum { PAPER_NUMBER_SIZE = 128, OTHER_TITLE_SIZE = 96, PAPER_OPENING_SIZE = 16 * 1024 };
enum paper_title { TITLE_OTHER, TITLE_JUDGMENT, TITLE_RULING, TITLE_MEDIATION };
struct judgment_heading {
    enum paper_title title;
    /* The title of a paper that is no decision, such as 传票 (summons), or "". */
    char             other_title[OTHER_TITLE_SIZE];
    /* The heading says 草稿 (draft), or the text has a gap marked 【请补充】 (please complete). */
    bool             is_draft;
    /* The case number, with half-width brackets and digits and without blanks; "" if there is
     * none. */
    char             case_number[PAPER_NUMBER_SIZE];
    char opening[PAPER_OPENING_SIZE]; /* the first pages, written like the case number */
};
/* Reads the heading from `pages`, the text of a PDF with a form feed after each page. */
struct judgment_heading judgment_heading_read(struct bytes pages);
/* Returns 判决书, 裁定书 or 调解书, or "" for TITLE_OTHER. */
const char             *judgment_heading_title_label(enum paper_title title);
/* Whether the heading has this case number, ignoring bracket styles, blanks and character width. */
bool judgment_heading_has_case_number(const struct judgment_heading *head, const char *case_number);
/* Whether the short `text` holds the heading's case number, apart from a suffix such as 之一. */
bool judgment_heading_is_numbered_in(const struct judgment_heading *head, const char *text);
/* Whether the document's first pages hold this number. False for "". */
bool judgment_heading_mentions(const struct judgment_heading *head, const char *words);
/* Whether they hold this name, and not only a longer one that begins with it. */
bool judgment_heading_names_party(const struct judgment_heading *head, const char *name);
/* Whether they hold this whole name where a notice names a defendant: after 被告, 与 or 诉, or in
 * a list. The cause of action may follow it directly, as in 唐雨金融借款合同纠纷. */
bool judgment_heading_names_defendant(const struct judgment_heading *head, const char *name);
/* Whether `text` holds a case number that contains `kind`, such as 终. */
bool judgment_heading_text_has_number(const char *text, const char *kind);

struct pdf_page_position {
    size_t page;    /* the page number, from 1; 0: the position was not found */
    size_t percent; /* how far down the page the position is, in percent of its lines */
};
/* Finds where a decision's first order is in its PDF: after the last 判决如下 or 如下协议. */
struct pdf_page_position judgment_first_order_position(struct bytes pages);
