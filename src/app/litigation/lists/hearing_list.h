/* The upcoming hearings of the whole bank, with their attendees. One person may attend for several
 * sub-branches, so the list includes hearings outside the viewer's access scope. The viewer is
 * shown only their place and time. */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "litigation/hearing_conflict.h"
#include "store/litigation/hearing_goer.h"

struct hearing {
    int64_t             loan_id;
    /* The hearing's time and place. The strings are borrowed from this struct's buffer `texts`. */
    struct hearing_slot slot;
    struct hearing_goer attendee;
    bool                is_in_viewer_scope;
    /* The suit is known only from manual entries. */
    bool                is_manually_entered;

    /* These three texts are NULL in a zeroed struct, which means "no hearing". */
    const char *loan, *suit, *borrower;
    /* Each of these texts is "" if unknown. */
    const char *hour, *court, *room, *judge, *case_number;
    struct buf  texts; /* owns the strings above */
};
void        hearing_fini(struct hearing *h); /* Wipes and frees the hearing. Use with DEFER. */
/* Reads the hearing of a deadline row, whose code must be LAST_DAY_HEARING. */
enum gz_err hearing_read(struct db *db, int64_t loan_id, const struct loan_history *history,
                         const struct deadline *row, struct hearing *out);

struct hearing_list {
    struct db                       *db;
    /* The viewer's access rights, which decide each hearing's `is_in_viewer_scope`; NULL: access to
     * all. */
    const struct permission_request *who;
    struct buf                       hearings;
};
void        hearing_list_fini(struct hearing_list *l); /* Frees the list. Use with DEFER. */
/* Builds the list, sorted by date and time. The caller sets l->db and l->who, and zeroes the
 * rest. */
enum gz_err hearing_list_read(struct hearing_list *l, struct deadline_cache *deadlines,
                              struct date today);
/* Adds one loan's hearings to the list. After the last loan, hearing_list_finish sorts the list and
 * reads all attendees together. */
enum gz_err hearing_list_add_loan(void *list, const struct loan_deadlines_view *loan);
enum gz_err hearing_list_finish(struct hearing_list *l);

static inline size_t hearing_list_items(const struct hearing_list *l, const struct hearing **out)
{
    *out = (const void *)l->hearings.p;
    return l->hearings.n / sizeof **out;
}
/* Returns the suit's hearing on that date, or NULL. */
const struct hearing *hearing_list_find(const struct hearing_list *l, int64_t loan_id,
                                        const char *suit, struct date on);
/* Returns the attendee's other hearing that clashes worst with h, or NULL if none clashes. */
const struct hearing *hearing_list_find_clash(const struct hearing_list *l, const struct hearing *h,
                                              const struct hearing_goer *attendee);
/* Appends a Chinese sentence that gives the time and court of the `other` hearing, which clashes
 * with h. */
enum gz_err           hearing_describe_clash(const struct hearing *h, const struct hearing *other,
                                             struct buf *out);
