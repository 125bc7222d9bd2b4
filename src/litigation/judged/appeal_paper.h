/* What an appeal decision's paper says of its result, and which results that rules out.
 * LAW 民事诉讼法#177 #179 #180. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/case_docket.h"
#include "litigation/memory_pool.h"

/* The field in which a person says why a result holds although the paper was read otherwise. */
#define RESULT_REASON_KEY   "result_reason"
#define RESULT_REASON_LABEL "结果与文书不同的理由"
/* The member in which an entry stores the name of `says`. */
#define PAPER_SAYS_KEY "paper_says"

struct appeal_paper {
    /* One of the appeal results, or less than that:
     * RESULT_ABSENT: nothing was read.
     * RESULT_JUDGMENT, RESULT_RULING: only the kind of paper was read.
     * RESULT_PARTLY: a judgment deals with single orders of the first.
     * RESULT_WITHDRAWN: the appeal is withdrawn.
     * RESULT_REJECTED: a ruling is upheld.
     * RESULT_ORDINARY: it is a first instance's decision. */
    enum docket_entry_outcome says;
    struct bytes              orders; /* in the pool; empty if none were found */
};
/* Reads a paper's text, which has a form feed after each page. The only error is GZ_MEMORY. */
enum gz_err appeal_paper_read(struct bytes pages, struct memory_pool *pool,
                              struct appeal_paper *out);
/* Whether a paper that `says` this rules out `result`. False if that is no appeal result. */
bool appeal_paper_contradicts(enum docket_entry_outcome says, enum docket_entry_outcome result);
/* Returns what was read, in words that follow 文书是. */
const char *appeal_paper_label(enum docket_entry_outcome says);
/* GZ_MALFORMED, with *why: the paper contradicts the result, and `reason` is blank. */
enum gz_err appeal_paper_check(enum docket_entry_outcome says, enum docket_entry_outcome result,
                               struct bytes reason, struct buf *why);
/* GZ_MALFORMED, with *why: the paper decides the appeal, which was therefore not withdrawn. */
enum gz_err appeal_paper_check_withdrawal(enum docket_entry_outcome says, struct buf *why);
/* Returns what two papers of one decision say. A bare title does not displace orders that were
 * read. */
enum docket_entry_outcome appeal_paper_prefer(enum docket_entry_outcome newer,
                                              enum docket_entry_outcome older);
/* Whether the result is not stated, and the paper shows that the first orders do not stand. */
bool                      appeal_paper_unsettles_orders(enum docket_entry_outcome says,
                                                        enum docket_entry_outcome result);
/* Gives all stored entries of one appeal decision what its newest paper says, and takes the result
 * from those that it contradicts without a reason. Struck entries must already be marked. */
void                      appeal_paper_apply_to_docket(struct docket_entry *stored, size_t n);
