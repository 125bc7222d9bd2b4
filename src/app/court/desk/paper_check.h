/* The court's side of the form beside the paper (app/form/paper_form.h): the case's fields and
 * names, and the comparison of the texts. */
#pragma once
#include "app/court/desk/decision_orders.h"
#include "app/form/paper_form.h"

/* It points into itself, so it must not be copied after paper_check_init. */
struct paper_check {
    const struct case_with_defendants *court_case;
    struct bytes                       text;
    struct memory_pool                *pool;
    struct operative_part_form         definition;
    struct paper_claim                 claim;
    struct paper_form                  paper; /* The caller sets has_paper and is_recognised. */
    struct orders_comparison           comparison;
    const struct standing_papers      *papers; /* The caller sets them if there are several. */
};
/* `definition` has the kind of paper and its day, and gets the rest. `text` is the paper's. */
void        paper_check_init(struct paper_check *check, const struct case_with_defendants *c,
                             struct operative_part_form definition, struct bytes text,
                             struct memory_pool *pool);
/* Reads the paper's orders, unless that was done before. */
enum gz_err paper_check_read(struct paper_check *check);
/* Compares the text that `p` prints. The paper is read too, unless equal text settles everything.
 */
enum gz_err paper_check_compare(struct paper_check *check, const struct operative_part *p);
/* Writes the outcome into *p, which was read from the request. GZ_MALFORMED: *why names the reasons
 * and answers that are missing. */
enum gz_err paper_check_conclude(const struct paper_check *check, const json_t *request,
                                 struct operative_part *p, struct buf *why);
