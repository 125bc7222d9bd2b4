/* One event in the history of a loan or of its suits, and lists of events. Pure. */
#pragma once
#include "base/date.h"
#include "litigation/loan_event_kinds.h"
#include "litigation/memory_pool.h"

#define EVENT_BANK "bank" /* the bank as the party of an event */
/* The code of a freeze's event if nobody has stated its kind. Its term is then that of a deposit.
 */
#define UNKNOWN_KIND_CODE "kind_unknown"

enum { EVENT_NUMBER_LIMIT = 1200 }; /* the most days or months that a loan event may state */

struct identifier_list {
    /* The identifiers of parties, loan notes or assets; NULL if the event has no such list. An
     * event that lists no notes or assets applies to all of them. */
    struct bytes *all;
    size_t        n;
};
/* One event in the history of a loan or its suits. Absent fields are zero, and an absent date has
 * the year 0. */
struct loan_event {
    enum loan_event_kind kind;
    struct date          on, until;
    /* The identifiers of the loan note, party, suit and asset that the event concerns. */
    struct bytes         note, party, suit, asset;
    /* `code` names the deadline that was waived, or holds the case number of an enforcement. `time`
     * is the start of a hearing, such as "09:00". */
    struct bytes         code, time;
    struct identifier_list
        parties; /* the defendants, or the guarantors who agreed to an extension */
    struct identifier_list                notes, assets;
    enum loan_event_multiple_choice_value choice;
    int         number; /* a guarantee's length in months, or the days allowed for payment */
    bool        has_number;
    bool        is_delivered; /* a demand for payment is known to have arrived */
    /* is_per_instalment: the guarantee period runs per instalment. has_max_amount: the guarantee
     * has a maximum amount. */
    bool        is_per_instalment, has_max_amount;
    /* If staff entered the event by hand, the evidence number under which their entry was recorded;
     * otherwise NULL. It is ignored when events are encoded or compared. */
    const char *record;
    /* The event's party was inferred, because the docket records a service without naming the
     * party. This flag is ignored when events are encoded or compared. */
    bool        is_assumed;
    struct date place; /* If `on` is unknown, the day by which the event is ordered. Never shown. */
};

extern const struct loan_event_kind_schema {
    const char *name;
    unsigned    required_field_mask,
        optional_field_mask; /* the JSON fields that the event may have, as a bit mask */
    bool party_may_be_bank;
} event_shapes[EVENT_UNKNOWN + 1];
extern const struct json_field_and_value_of_event_choice {
    /* How one multiple-choice value of a loan event is written in JSON. For example, the
     * small-claims procedure is written {"way":"small"}. Both texts are "" for CHOICE_NONE. */
    const char *json_field, *json_value;
} event_choices[EVENT_CHOICES];
enum loan_event_kind loan_event_kind_from_name(struct bytes name);

/* Whether the deadline rules can use the event: it has the fields that its kind requires, and its
 * dates and number are within bounds. */
bool loan_event_is_valid(const struct loan_event *e);
bool loan_events_are_equal(const struct loan_event *a, const struct loan_event *b);
bool identifier_list_contains(struct identifier_list list, struct bytes name);

/* Converts a date to days since 1970. An absent date gives 0. */
static inline int32_t days_since_1970_or_zero(struct date d)
{
    return d.year == 0 ? 0 : (int32_t)date_to_days(d);
}
/* Holds a date as text, such as "2026-01-05", or "" if the date is absent. */
struct iso_date_text {
    char text[DATE_TEXT_SIZE];
} iso_date_text_of(struct date d);

/* Whether the event's kind is in the bit mask. False if `e` is NULL. */
static inline bool loan_event_kind_is_in(const struct loan_event *e, loan_event_set kind_mask)
{
    return e != NULL && (kind_mask >> e->kind & 1) != 0;
}
static inline bool loan_event_has_choice_value(const struct loan_event              *e,
                                               enum loan_event_multiple_choice_value choice)
{
    return e != NULL && e->choice == choice;
}
static inline struct date loan_event_date(const struct loan_event *e)
{
    return e == NULL ? (struct date){0} : e->on;
}
/* Returns the day by which the event is ordered, even if its own is unknown; 0 if `e` is NULL. */
static inline int32_t loan_event_days_since_1970(const struct loan_event *e)
{
    return e == NULL ? 0 : days_since_1970_or_zero(e->on.year != 0 ? e->on : e->place);
}

static inline bool bytes_equal_c_string(struct bytes name, const char *text)
{
    return bytes_eq(name, bytes_str(text));
}
/* Returns a text field of a loan event as a C string, or "" if it is absent. The event must be in a
 * loan_event_list, which stores its texts with a final NUL. */
static inline const char *loan_event_text_as_c_string(struct bytes text)
{
    return text.n == 0 ? "" : (const char *)text.p;
}

/* Events in recording order, which breaks ties within a day. {0} is an empty list. */
struct loan_event_list {
    struct loan_event *all;
    size_t             n;
    struct memory_pool
        pool; /* holds the events and their texts; check it for failed allocations after adding */
};
void loan_event_list_fini(struct loan_event_list *list); /* Frees the events and their texts. */
/* Inserts a copy of the event at index `index`. Like loan_event_list_add, it copies the event's
 * texts into the list's pool. */
void loan_event_list_insert(struct loan_event_list *list, size_t index, struct loan_event e);
void loan_event_list_add(struct loan_event_list *list, struct loan_event e);
