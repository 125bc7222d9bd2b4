/* What a supervisor watches in his court and the courts below it. */
#pragma once
#include "app/court/court_desk.h"
#include "store/court/desk_row.h"

enum { WATCH_DAYS = 30 };

enum watch_kind {
    /* As things stand today. */
    WATCH_OPEN,        /* under review */
    WATCH_LATE,        /* the time for review is over, and it has no case number */
    WATCH_UNSERVED,    /* the time to serve the complaint is over */
    WATCH_UNFORWARDED, /* the time to forward a defendant's paper is over */
    /* In the last WATCH_DAYS days. */
    WATCH_REGISTERED, /* by the platform, because time ran out */
    WATCH_TWICE,      /* a second or further supplement was asked for */
    WATCH_RETURNED,   /* or refused by a judge */
    WATCH_OUT,
    WATCH_INTO,
    WATCH_KINDS
};

struct watched_suit {
    enum watch_kind kind;
    int64_t         filed_id;
    struct bytes    court, other_court; /* borrowed; the other end of a transfer, or empty */
    int64_t         due_day;            /* of today's kinds, as date_to_days; else 0 */
    int64_t         at_ms; /* of the other kinds: the time of the docket's entry; else 0 */
};
typedef enum gz_err (*watched_suit_visitor)(void *ctx, const struct watched_suit *s);
/* Visits the suits of one court, in no order. The caller has checked that d reaches the court. */
enum gz_err desk_watch_court(const struct court_desk *d, struct bytes court,
                             watched_suit_visitor visit, void *ctx);
/* Visits both ends of all transfers, also at courts that d does not reach. */
enum gz_err desk_watch_transfers(const struct court_desk *d, watched_suit_visitor visit, void *ctx);
/* Appends the name of the person who took the step, or else of the clerk who last opened or
 * accepted the suit. Appends nothing if there is none. */
enum gz_err desk_watch_person(const struct court_desk *d, const struct watched_suit *s,
                              struct buf *out);

/* Notes that d has opened this suit, if he is a clerk and it is under review. */
enum gz_err desk_watch_note_reader(const struct court_desk *d, const struct filing_row *f);
/* Reads a suit's docket before a supervisor asks for it. */
enum gz_err desk_watch_prepare(const struct court_desk *d, const struct desk_row *r);
