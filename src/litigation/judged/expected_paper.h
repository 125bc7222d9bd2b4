/* Holds a paper's heading against the step and the case for which it is handed in. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/case_docket.h"
#include "litigation/judged/judgment_heading.h"

/* The field in which a person says why a doubted paper is the right one. */
#define PAPER_REASON_KEY   "paper_reason"
#define PAPER_REASON_LABEL "采用该文书的理由"

struct expected_paper {
    /* The step: DOCKET_DECISION, DOCKET_APPEAL_DECISION, DOCKET_CORRECTING_RULING, … */
    enum docket_entry_code    code;
    /* RESULT_JUDGMENT, RESULT_RULING or RESULT_MEDIATION. With RESULT_UNKNOWN any kind of paper
     * will do. Any other value leaves it to the step. */
    enum docket_entry_outcome kind;
    const char               *case_number;   /* at the first court; NULL or "": it has none yet */
    const char               *appeal_number; /* one that the docket may lack, or NULL */
    const struct docket      *docket;        /* NULL: the court reports none */
    const char *const        *defendants;    /* their names */
    size_t                    defendants_n;
    const char               *reason; /* what the person typed as PAPER_REASON_KEY, or NULL */
};

/* GZ_MALFORMED, with *why: the heading has another kind of paper, the mark of a draft, or another
 * case's number, or another case's paper follows. A paper without a readable heading passes. If the
 * heading came from OCR, or has a number that the case cannot know yet, *needs_reason is set, and
 * the paper passes with a reason. */
enum gz_err expected_paper_check(const struct expected_paper   *expected,
                                 const struct judgment_heading *head, bool is_recognised,
                                 bool *needs_reason, struct buf *why);
