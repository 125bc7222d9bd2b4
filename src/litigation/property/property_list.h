/* The life of each thing from which a case may be recovered, from its entries. Pure.
 *
 * One function takes the entries of all the case's loans by their days, and gives the things, their
 * freezes and measures, the doubts, and the events from which reminders are calculated. The order
 * of entry does not matter. A freeze's reminder ends or moves only by an entry that names that
 * freeze, and joining two things changes none.
 *
 * Say a house is sealed until 2027-01-24, and sold on 2026-09-10. Its freeze stands, because the
 * buyer may default. The ruling of 09-25 names the sale and the freeze. The house is then gone, the
 * freeze is released, and the sale's money is awaited, with interest until 09-25.
 *
 * Texts are borrowed from the entries. An absent text is "", and an absent day has the year 0. */
#pragma once
#include "litigation/property/property_entry.h"

enum { PROPERTY_NO_ROW = -1 };

/* Caches store the numbers of the next three enums. */
enum freeze_end {
    FREEZE_END_STATED = 1,
    FREEZE_END_LONGEST, /* Nobody has stated it, so `until` is the end of the longest term. */
    FREEZE_END_UNKNOWN, /* Nor is its start known. */
    FREEZE_END_RELEASED /* `until` is the day of the release. */
};
enum auction_step {
    AUCTION_ABSENT,
    AUCTION_VALUED,
    AUCTION_LISTED,
    AUCTION_OFFERED, /* for a private sale (变卖) */
    AUCTION_LIFTED,  /* Nobody has said whether it was unsold or called off. */
    AUCTION_UNSOLD,
    AUCTION_SOLD,
    AUCTION_TAKEN,     /* in payment (以物抵债) */
    AUCTION_BID,       /* It is sold, and no ruling has transferred it yet. */
    AUCTION_DEFAULTED, /* That sale has fallen through. */
    AUCTION_PART,      /* A part is transferred, and the rest is still the debtor's. */
};
enum measure_result { MEASURE_IS_OPEN, MEASURE_IS_UNSOLD, MEASURE_IS_SOLD, MEASURE_IS_OVERTAKEN };

struct property {
    const char                           *id, *name, *owners; /* owners: security_wording.h */
    const char                           *loan; /* the case's first loan that names it */
    enum property_security                security;
    enum loan_event_multiple_choice_value kind;
    bool                                  is_undescribed, is_lead;
    enum auction_step                     auction;
    struct date            auction_on; /* of a listing, the day of the auction if that is known */
    int64_t                value_fen, price_fen, cash_fen, in_kind_fen; /* 0: none is known */
    /* The rest is not cached. */
    struct date            lead_on;       /* when staff last entered it as a lead */
    struct identifier_list ids;           /* its own, and those of the things joined to it */
    struct identifier_list secured_loans; /* of a security */
};
struct properties {
    struct property *all;
    size_t           n;
};

struct property_freeze {
    const char                           *id;
    const char                           *key;         /* the `asset` of its events and deadlines */
    const char                           *loan, *suit; /* Only this loan has its events. */
    const char                           *name;        /* as its first entry calls the thing */
    int32_t                               row;         /* the thing's index */
    enum freeze_end                       end;
    struct date                           since, until;
    /* The day to which its renewal counts. It is before `until` if that exceeds the lawful term. */
    struct date                           careful;
    enum loan_event_multiple_choice_value kind;
    bool                                  is_waiting;
    /* The rest is not cached. */
    const char                           *record; /* of its newest term; "" if a docket has that */
    const char                           *released_by; /* the entry's evidence number */
};

/* A search, seizure, appraisal, listing, sale or 以物抵债. A sale is an auction or a private sale
 * whose result is MEASURE_IS_SOLD. */
struct property_measure {
    const char                           *id, *loan, *suit, *record;
    const char                           *party; /* as its entry names him */
    int32_t                               row;   /* PROPERTY_NO_ROW if it names no thing */
    enum loan_event_multiple_choice_value kind;
    enum measure_result                   result;
    struct date                           on, until, ended_on, ruled_on, lifted_on;
    bool                                  is_stored;
    /* The rest is not cached. */
    const char                           *key, *lifting_record;
    int64_t                               price_fen;
    bool is_whole, is_part; /* A stored sale or 以物抵债 says neither. */
    bool has_bid;           /* The sale itself is entered, and not only its ruling. */
    bool is_paid;
    /* Stored entries alone show that it brings no money. */
    bool has_stored_end;
};

/* Two things that staff or a rule have found to be one. */
struct property_link {
    const char *thing, *other;
    const char *other_name; /* the name that the row no longer shows */
    const char *origin;     /* of staff's entry; "" for a rule */
    int32_t     row;
};
/* A stored entry that keeps its reminder, although it may be wrong. */
struct property_doubt {
    enum { DOUBT_OVERLONG, DOUBT_TWO_ENDS } kind;
    const struct property_entry *entry;
};
struct property_event {
    const char       *loan;
    struct loan_event event; /* EVENT_PRESERVED or EVENT_RELEASED */
};

struct property_list {
    struct properties rows;
    struct {
        struct property_freeze *all;
        size_t                  n;
    } freezes;
    struct {
        struct property_measure *all;
        size_t                   n;
    } measures;
    /* The rest is not cached. */
    struct property_entries entries; /* a copy without NULL texts, sorted by day */
    struct {
        struct property_link *all;
        size_t                n;
    } links;
    struct {
        struct property_doubt *all;
        size_t                 n;
    } doubts;
    struct {
        struct property_event *all; /* those of one freeze are in their order */
        size_t                 n;
    } events;
};

/* The list is incomplete if the pool has failed. */
struct property_list property_list_build(struct property_entries entries, struct memory_pool *pool);

/* Money from a measure, or from a thing whose measure has been revoked. */
struct property_payment {
    const char *measure, *thing;
    int64_t     fen;
    bool        is_in_kind;
};
void property_list_add_payment(struct property_list *list, struct property_payment paid);
