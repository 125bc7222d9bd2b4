/* Tells whether a first-instance number or paper is of another court than the suit's. A suit that
 * was handed in at 历下区人民法院 may get the number （2026）鲁0112民初7号 from 历城区人民法院,
 * which then decides and enforces it. Pure. LAW 民事诉讼法#37, 235 */
#pragma once
#include "base/buf.h"
#include "base/case_number.h"

/* The field of 法院立案 in which staff name the court that has taken the suit over. */
#define TRANSFER_COURT_LABEL "受移送法院"
#define TRANSFER_ADVICE                                                                            \
    "案件已移送的，请先登记“法院立案”，填写“" TRANSFER_COURT_LABEL "”和该院的案号"

/* Staff abbreviate names, so 青棠法院 does not differ from 山东省云汀市青棠区人民法院. A text that
 * names no court differs from none. */
bool        trial_court_names_differ(const char *a, const char *b);
/* Whether both are first-instance numbers, and have the codes of two courts. */
bool        trial_court_numbers_differ(const char *a, const char *b);
/* Returns the name for a code such as 鲁0112, or "" if data/legal/courts.tbl lacks it. */
const char *trial_court_of_code(const char *code);

/* What the bank knows of a suit's court. Either text may be "". */
struct trial_court {
    const char *name, *case_number;
};
/* Appends a clause that ends in "；" if a paper with this text and number is another court's
 * first-instance paper. The name above the title decides, or else the number's code. */
enum gz_err trial_court_add_doubt(struct trial_court own, struct bytes text,
                                  const struct case_number *number, struct buf *doubts);
