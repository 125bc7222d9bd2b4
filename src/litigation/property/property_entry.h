/* What is known of a case's property: one entry for each act, whoever has reported it. Pure.
 *
 * A thing, a freeze and a measure each get an identifier from the entry that first names them.
 * Later entries pick them by it, and nothing is joined afterwards by text or day. So two accounts
 * that are both called 工资账户 are two things with two reminders. An entry stays on its loan and
 * repeats the thing's name, so revoking the first entry loses nothing. */
#pragma once
#include "litigation/loan_event.h"

/* Within one day, the entries of a thing apply in this order. */
enum property_act {
    PROPERTY_SECURITY,  /* a mortgage or pledge of the loan */
    PROPERTY_REQUESTED, /* The bank has asked a court to freeze the thing. */
    PROPERTY_LEAD,
    PROPERTY_FREEZE,   /* A freeze is made or renewed. */
    PROPERTY_PROMOTED, /* A waiting freeze becomes the first (转为首封). */
    PROPERTY_RELEASED,
    PROPERTY_VALUED,  /* by anybody; a court's appraisal is a measure */
    PROPERTY_MEASURE, /* from MEASURE_SEARCH to MEASURE_IN_KIND */
    PROPERTY_UNSOLD,
    PROPERTY_SOLD,
    PROPERTY_RULED,  /* The ruling that confirms a sale takes effect (成交裁定). */
    PROPERTY_LIFTED, /* A measure has fallen through, or brings nothing more. */
    PROPERTY_JOINED, /* `thing` and `other` are one. */
    PROPERTY_PARTED, /* They are two, although a rule has joined them. */
};
/* Caches store these numbers. */
enum property_security { PROPERTY_UNSECURED, PROPERTY_MORTGAGED, PROPERTY_PLEDGED, PROPERTY_GIVEN };

/* An absent text is NULL or "". */
struct property_entry {
    enum property_act act;
    const char       *loan, *suit;
    /* The evidence numbers of staff's entry, and of its first version, which tells the order of
     * entry. A docket, a security and a request have neither. */
    const char       *record, *origin;
    struct date       on;    /* absent if a sheet has not given it */
    struct date       place; /* the day of the import that had no `on` */
    struct date       until; /* the end of a freeze or measure, or the day of an auction */

    const char *thing, *name, *owner;
    const char *party;   /* the debtor against whom a measure is taken, by his label */
    const char *freeze;  /* of a release, a ruling or 以物抵债: all that it ends, between spaces */
    const char *measure; /* of a sale: its own, or that of the measure that becomes the sale */
    const char *other;   /* In any entry but a joining, a thing that this one is not. */
    /* The text from which the identifiers follow, if the entry has none of its own: the court's
     * number, or the name in a stored entry. */
    const char *key;

    /* FROZEN_DEPOSIT to FROZEN_OTHER, or CHOICE_NONE if nobody has stated it. */
    enum loan_event_multiple_choice_value kind;
    enum loan_event_multiple_choice_value measure_kind;
    enum property_security                security;
    int64_t                               fen; /* a value or a price; 0: none */

    bool is_undescribed; /* A record only mentions this security. */
    bool is_waiting;     /* 轮候 */
    bool is_whole;       /* A ruling or 以物抵债 concerns all of the thing. */
    /* Staff made the entry before things had identifiers, so the rules of that time apply to it. */
    bool is_stored;
    /* A ledger keeps a renewed freeze's first day, so its end cannot be held against that day. */
    bool is_from_sheet;
    bool is_revoked; /* or corrected. It then only shows that a row of a list is known. */
};
struct property_entries {
    struct property_entry *all; /* loan by loan, each in the order of entry */
    size_t                 n;
};

struct property_id {
    char text[17];
};
/* Returns the identifier that follows from a loan and a text. It consists of letters, so that
 * nothing takes it for a personal number. */
struct property_id property_id_of(const char *loan, const char *text);

/* Whether the kind of measure is taken on a thing, and so belongs to the list. */
static inline bool property_has_measure_kind(enum loan_event_multiple_choice_value kind)
{
    return kind >= MEASURE_SEARCH && kind <= MEASURE_IN_KIND;
}
