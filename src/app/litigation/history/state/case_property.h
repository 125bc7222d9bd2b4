/* The property from which a loan may be recovered: one row for each thing. The rows are built from
 * the loan's securities, leads, freezes and measures. Two of those are one thing only if they have
 * the same text or the same number at the court, or if staff have said so. An absent text is "". */
#pragma once
#include "app/litigation/history/state/history.h"

enum auction_step {
    AUCTION_ABSENT,
    AUCTION_VALUED,
    AUCTION_LISTED,
    AUCTION_OFFERED, /* for a private sale (变卖) */
    AUCTION_LIFTED,  /* Nobody has said whether it was unsold or called off. */
    AUCTION_UNSOLD,
    AUCTION_SOLD,
    AUCTION_TAKEN /* in payment (以物抵债) */
};

/* Caches store the numbers of the next three enums. */
enum property_security { PROPERTY_UNSECURED, PROPERTY_MORTGAGED, PROPERTY_PLEDGED, PROPERTY_GIVEN };
enum freeze_end {
    FREEZE_ABSENT,
    FREEZE_END_STATED,
    FREEZE_END_LONGEST, /* Nobody has stated it, so `until` is the end of the longest term. */
    FREEZE_END_UNKNOWN, /* Nor is its start known. */
    FREEZE_END_RELEASED /* `until` is the day of the release. */
};

/* A thing's newest freeze. Of a thing with several, it is the one that lasts longest. */
struct property_freeze {
    enum freeze_end end;
    struct date     until;
    const char     *key, *suit, *word; /* word: 查封, 冻结 or both */
};
struct property {
    const char            *key, *name, *owners; /* owners: security_wording.h */
    enum property_security security;
    bool                   is_undescribed; /* A record only mentions this security. */
    bool                   is_lead;
    struct property_freeze freeze;
    enum auction_step      auction;
    struct date            auction_on; /* of a listing, the day of the auction if that is known */
    int64_t                value_fen, cash_fen, in_kind_fen; /* 0: none is known */
    /* The rest is not cached. */
    struct date            lead_on; /* when staff last entered it as a lead after the decision */
    struct identifier_list keys;    /* all keys by which events name the thing */
};
struct properties {
    struct property *all;
    size_t           n;
};

struct property *case_property_find_row(struct properties rows, const char *key);
/* Two keys that name one thing. `record` is staff's entry, or "" if the court's number says so. */
struct property_link {
    const char *key, *other_key, *other_name, *record;
};
/* An entry of staff about a thing's value or the outcome of its auction. */
struct property_fact {
    const char       *key, *record;
    struct date       on;
    int64_t           value_fen;
    enum auction_step outcome; /* AUCTION_ABSENT for a value */
};
struct case_property {
    struct properties rows;
    /* The rest is not cached. */
    struct {
        struct property_link *all;
        size_t                n;
    } links;
    struct {
        struct property_fact *all; /* in the order of entry */
        size_t                n;
    } facts;
};

struct properties      case_property_rows(const struct loan_history *h);
/* Returns the row that has this among its keys, or NULL. A cached history finds none. */
const struct property *case_property_find(const struct loan_history *h, const char *key);

enum freeze_state { FREEZE_NONE, FREEZE_STANDS, FREEZE_LAPSED, FREEZE_RELEASED };
enum freeze_state  property_freeze_state(const struct property *p, struct date day);
/* Whether the thing is sold or taken in payment, and so no longer the debtor's. */
static inline bool property_is_gone(const struct property *p)
{
    return p->auction == AUCTION_SOLD || p->auction == AUCTION_TAKEN;
}
/* These return "" for a thing that is no security, or has no auction. */
const char *property_security_label(const struct property *p);
const char *property_auction_label(const struct property *p);

/* Returns the history's list, which it creates if need be; NULL if out of memory. */
struct case_property *case_property_open(struct loan_history *h);
