/* The suits that a supervisor monitors, in the supervisor's own court and the courts below it. */
#pragma once
#include "app/court/court_staff_context.h"
#include "store/court/filing_list_index.h"

enum { WATCH_DAYS = 30 };

enum reason_to_flag_suit_for_supervisor {
    /* The first group of reasons, down to WATCH_UNIMPORTED, concerns tasks that the court must
     * finish by a deadline. */
    WATCH_UNDER_REVIEW, /* the court is still reviewing whether to accept the suit */
    /* The deadline for reviewing the suit has passed, and it has no case number */
    WATCH_REVIEW_OVERDUE,
    WATCH_UNSERVED,    /* past the deadline for serving the complaint */
    WATCH_UNFORWARDED, /* past the deadline for forwarding a defendant's document */
    /* Past the deadline for serving an appeal, or for sending the case to the appellate court */
    WATCH_APPEAL_OVERDUE,
    WATCH_UNIMPORTED, /* past the deadline for importing files into the case system */
    /* The remaining reasons flag a suit for a recent event (within WATCH_DAYS days), not for a
     * deadline. */
    WATCH_REGISTERED, /* the suit was registered automatically when its review deadline passed */
    /* The court has asked the plaintiff more than once to supplement the filing */
    WATCH_REPEAT_SUPPLEMENT,
    WATCH_RETURNED, /* the suit was returned to the filer, or a judge refused to accept it */
    WATCH_TRANSFERRED_OUT,
    WATCH_TRANSFERRED_IN,
    WATCH_KINDS
};

struct suit_flagged_for_supervisor {
    enum reason_to_flag_suit_for_supervisor kind;
    int64_t                                 suit_id;
    /* The suit's court and, for a transfer, the other court involved; borrowed */
    struct bytes                            court, other_court;
    int64_t due_day; /* for an ongoing condition: its deadline in days since 1970; else 0 */
    int64_t at_ms;   /* for a past event: the time of its docket entry; else 0 */
    /* For an overdue appeal: true if serving it is overdue, false if sending the case file to the
     * appellate court is. */
    bool    is_appeal_unserved;
};
typedef enum gz_err (*supervised_suit_visitor)(void                                     *ctx,
                                               const struct suit_flagged_for_supervisor *s);
/* Visits the supervised suits of one court, in no particular order. The caller has checked that the
 * user may access the court. */
enum gz_err supervision_visit_court_suits(const struct court_staff_context *d, struct bytes court,
                                          supervised_suit_visitor visit, void *ctx);
/* Calls `visit` twice for each recent transfer of a suit: once for the old court and once for the
 * new one. This includes courts that the user may not access. */
enum gz_err supervision_visit_court_transfers(const struct court_staff_context *d,
                                              supervised_suit_visitor visit, void *ctx);
/* Visits the suits of all courts whose files are overdue for import into the case system, including
 * courts that the user may not access. */
enum gz_err supervision_visit_suits_with_overdue_import(const struct court_staff_context *d,
                                                        supervised_suit_visitor visit, void *ctx);
/* Appends the name of the staff member responsible for a flagged suit, if there is one. That is
 * whoever took the flagged action, such as returning the suit, or else the clerk who handled it
 * last. */
enum gz_err supervision_append_responsible_staff_name(const struct court_staff_context         *d,
                                                      const struct suit_flagged_for_supervisor *s,
                                                      struct buf *out);

/* Notes that the user has opened this suit, if the user is a clerk and the suit is under review. */
enum gz_err supervision_record_reviewing_clerk(const struct court_staff_context *d,
                                               const struct filing_row          *f);
/* Caches a suit's docket events in advance, so that the supervisor's page loads quickly. */
enum gz_err supervision_precache_suit_events(const struct court_staff_context *d,
                                             const struct filing_list_row     *r);
