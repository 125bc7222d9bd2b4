/* What the routes of a suit's course and of its hearing work with: one suit of a loan, the loan's
 * last days, and the suit's coming hearing among all others. */
#pragma once
#include "api/litigation/suits_page.h"
#include "app/litigation/board/hearing_list.h"
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/suit/loaded_suit.h"

struct course_call {
    struct litigation    *l;
    struct loan_deadlines loan;
    const char           *reference; /* of the suit */
    struct suit           suit;      /* id 0: only entries know it */
    struct loaded_suit    loaded;
    struct hearing        hearing; /* facts NULL: none is coming, and the rest is empty */
    struct hearing_list   all;
    json_t               *text;    /* borrowed from `loaded`; NULL: it has none */
    struct buf            choices; /* of who may go (choose_goer.h) */
};
void        course_call_fini(struct course_call *c); /* for DEFER */
/* The path names the suit; or a loan by its handle, and then `suit` names one of its suits.
 * GZ_MISSING, with call->why: there is none, or he does not reach it. */
enum gz_err course_call_open(const struct suits_page *p, struct page_call *call, const char *suit,
                             struct course_call *out);
