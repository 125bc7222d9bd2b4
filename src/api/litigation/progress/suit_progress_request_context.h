/* The request context of the routes for a suit's progress and hearing. It holds the suit, its
 * loan's deadlines, its next hearing, and the list of all hearings. */
#pragma once
#include "api/litigation/suit_list_page.h"
#include "app/litigation/lists/hearing_list.h"
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

struct suit_progress_request {
    struct litigation_context *l;
    struct loan_deadlines      loan;
    const char                *reference;
    bool        may_lack_suit; /* The caller sets this if the reference "" may stand for no suit. */
    /* The suit's database row. Its id is 0 if the suit is known only from manually entered
     * events. */
    struct suit suit;
    struct loaded_suit  loaded;
    /* The next hearing. If there is none, hearing.suit is NULL, and the list of hearings and the
     * attendee choices are empty. */
    struct hearing      hearing;
    struct hearing_list all_hearings;
    json_t    *suit_json;        /* The suit's stored JSON, borrowed from `loaded`; NULL if none. */
    struct buf attendee_choices; /* The possible attendees (choose_hearing_attendee.h). */
};
void        suit_progress_request_fini(struct suit_progress_request *c);
/* Loads the suit that the URL path names. If the path names a loan instead, `suit_reference`
 * selects one of its suits. GZ_MISSING, with call->why: the suit does not exist or is outside the
 * user's access scope. */
enum gz_err suit_progress_request_open(const struct litigation_pages_context *p,
                                       struct page_call *call, const char *suit_reference,
                                       struct suit_progress_request *out);
