/* Turns the court's record of one suit (its date of receipt and its docket) into loan events
 * (docs/dev/deadlines.md). A docket entry that cannot be understood causes no error and no event;
 * it is only counted. Pure. */
#pragma once
#include "base/money.h"
#include "litigation/correcting_ruling.h"
#include "litigation/loan_event.h"

enum {
    /* The most loan events per suit. Docket entries beyond this limit are counted as unreadable. */
    DOCKET_EVENTS_MAX = 1000,
    /* The usual period for supplying missing material, assumed if the court sets no deadline. */
    DOCKET_SUPPLEMENT_DAYS = 7
};

/* Whether deadlines are calculated for the bank or for a defendant. The two differ when the court's
 * docket says that documents were served, but not on whom. */
enum side_that_deadlines_are_calculated_for {
    /* Calculates the bank's deadlines. If the docket does not say who was served, all defendants
     * count as served once it has as many service entries as there are defendants. */
    VIEWPOINT_OF_BANK,
    /* Calculates a defendant's deadlines. If the docket does not say who was served, the defendant
     * counts as served only if there is no co-defendant. */
    VIEWPOINT_OF_PARTY,
};

struct optional_amount {
    bool         is_known;
    struct money sum;
};

/* The court's list of a suit's participants, as it stood from a given moment on. */
struct participant_list_snapshot {
    int64_t                valid_from_ms;
    struct date            valid_from_day;
    /* One identifier per participant in the suit. A defendant has their own ID, the bank's side has
     * the constant EVENT_BANK, and anybody else has an empty one. */
    struct identifier_list party_ids;
};
/* A suit as the court has recorded it. A date in the year 0 is absent. */
struct suit_as_recorded_by_court {
    const char            *reference;
    struct date            received_on;
    enum docket_entry_code state; /* the suit's state at the court, such as DOCKET_ACCEPTED */
    struct docket          docket;
    struct optional_amount fee, fee_paid;
    struct date            fee_due_by, supplement_due_by;
    struct identifier_list loan_notes,
        collateral; /* the loan notes and collateral that the suit covers */
    struct {
        /* The successive lists of participants, starting with that of the original filing. */
        struct participant_list_snapshot *all;
        size_t                            n;
    } participant_lists;
    /* A defendant has backed out of the court-approved settlement (调解书). */
    bool is_mediation_void;
};

struct frozen_asset_label {
    /* The identifier that loan events use for the asset, and its display name. */
    const char *key, *name;
};
struct frozen_asset_label_list {
    struct frozen_asset_label *all;
    size_t                     n;
};
struct unserved_party {
    const char *party_id; /* the party's identifier, or "" if the court has not named the party */
    struct date since;
};
/* The information that a docket gives besides loan events, such as the judge and the frozen assets.
 * An unknown text is "". */
struct docket_summary {
    const char               *room, *judge;
    struct date               concluded_on, mediated_on, appeal_decided_on;
    struct correcting_rulings corrections;
    enum docket_entry_outcome appeal_result;                /* `result` in struct case_decisions */
    const char               *appeal_court, *appeal_number; /* These two are NULL if unknown. */
    enum docket_entry_outcome appeal_paper_says; /* `paper_says` of the newest appeal decision */
    bool        is_result_asked; /* The court's platform has offered every result of an appeal. */
    /* The day on which the case last went back to the first instance, and the second at which the
     * court recorded that. */
    struct date remanded_on;
    int64_t     remanded_s;
    /* If the court has asked for missing material without setting a deadline, the deadline that is
     * assumed instead. */
    struct date assumed_until;
    int64_t     unread; /* the number of docket entries that were not understood */
    /* The result of the newest ruling on jurisdiction. */
    enum docket_entry_outcome      jurisdiction_outcome;
    bool                           is_jurisdiction_final;
    struct frozen_asset_label_list frozen_assets;
    struct {
        struct unserved_party *all; /* the defendants on whom the latest service failed */
        size_t                 n;
    } unserved;
    /* The day on which the court failed to serve documents on the first defendant in the list
     * `unserved`. Unset once the bank has amended its suit. */
    struct date unserved_on;
};

/* Returns the event by which an appeal's result ends a suit, without its day and suit. */
struct loan_event     docket_event_of_ending_appeal(enum docket_entry_outcome result);
/* Appends a loan event for the suit's filing and for each step in its docket. Appends nothing if
 * the day on which the court received the suit is unknown. The summary is allocated in `pool`. The
 * caller must check `pool` and the event list for failed allocations. */
struct docket_summary docket_to_loan_events(const struct suit_as_recorded_by_court     *suit,
                                            enum side_that_deadlines_are_calculated_for viewpoint,
                                            struct memory_pool                         *pool,
                                            struct loan_event_list                     *events);
