/* Applies the appeals in a court's docket to the events that staff have entered. While an appeal is
 * pending or the case is remanded, the judgment's effective date as entered by staff is ignored and
 * flagged for verification. A date in the year 0 is absent. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/suit/suit_as_filed.h"

struct struck_judgment {
    bool        is_of_appeal, is_settlement;
    struct date on, struck_on;
    int64_t     struck_ms;
};
/* What a suit's docket has made void. */
struct void_papers {
    struct struck_judgment *all;
    size_t                  n;
    struct identifier_list  part_digests;
    int64_t                 restarted_ms; /* when the time to appeal was last restarted, or 0 */
};

struct reported_appeal {
    const char        *suit;
    /* When an appeal against the newest decision was lodged, withdrawn and decided. */
    struct date        lodged_on, withdrawn_on, decided_on;
    struct date        remanded_on;
    /* The day on which the opposing parties' last pending appeal was withdrawn, leaving the bank no
     * appeal to answer. */
    struct date        no_appeal_to_answer_on;
    struct void_papers void_papers;
    struct {
        struct loan_event *all; /* the services that the court's publications are to become */
        size_t             n;
    } publications;
};
struct reported_appeals {
    struct reported_appeal *all; /* the array is allocated in the loan history's memory pool */
    size_t                  n;
};

/* Reads the dates of a suit's appeal from the court's docket. The result borrows `suit`, the suit's
 * reference. */
struct reported_appeal reported_appeal_from_docket(const char                 *suit,
                                                   const struct suit_as_filed *on_file);
/* Adds the court's running publications, which overrule earlier services and effects by hand. */
void reported_appeal_add_publications(const struct suit_as_filed *on_file, struct memory_pool *pool,
                                      struct reported_appeal *a);

/* Raises the conflict `text` between an entered event and the court's step of that day. Returns
 * false instead if a reviewer has preferred the entry. */
bool reported_appeal_overrules(struct loan_history *h, const struct reported_appeal *a,
                               const struct loan_event *entered, struct date on, const char *text);

/* Removes from the history the manually entered events that the reported appeals contradict or
 * supersede, and applies the results that staff have entered where the court states none. */
enum gz_err drop_staff_events_contradicted_by_appeals(struct reported_appeals appeals,
                                                      struct loan_history    *h);

/* Staff's entries that rest on a decision that the court has struck, or on orders that the
 * result of an appeal contradicts. They stay recorded, but give no period and no sum. */

struct void_papers void_entries_read_docket(const struct docket *d, struct memory_pool *pool);
/* A suit that was paid before an upgrade keeps its entries (upgrade_mark.h). */
void               void_entries_spare_marked_suits(struct reported_appeals   *appeals,
                                                   const struct loan_history *h);
/* Gives the void events the kind EVENT_UNKNOWN and asks staff about each day. */
void void_entries_mark_events(const struct loan_facts *f, const struct reported_appeals *appeals,
                              struct loan_history *h);
/* Takes the void operative parts out of force. */
void void_entries_mark_parts(const struct reported_appeals *appeals, struct loan_history *h);
