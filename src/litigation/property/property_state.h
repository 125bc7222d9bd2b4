/* Questions about a finished list of property (property_list.h). Pure. */
#pragma once
#include "litigation/property/property_list.h"

/* These return NULL if there is none. A cached list knows a thing only by its own identifier. */
struct property         *property_by_id(const struct property_list *list, const char *id);
struct property         *property_by_row(const struct property_list *list, int32_t row);
struct property_freeze  *property_freeze_by_id(const struct property_list *list, const char *id);
struct property_measure *property_measure_by_id(const struct property_list *list, const char *id);
/* Finds the freeze that a deadline or an event of the loan names. */
const struct property_freeze *property_freeze_by_key(const struct property_list *list,
                                                     const char *loan, const char *key);

/* Loops over the freezes or the measures of one thing. */
#define PROPERTY_EACH(item, list, member, thing)                                                   \
    POOL_EACH(item, (list)->member)                                                                \
        if ((item)->row == (thing) - (list)->rows.all)

/* --- things ----------------------------------------------------------------------------------- */

/* Whether the thing is no longer the debtor's. */
static inline bool property_is_gone(const struct property *p)
{
    return p->auction == AUCTION_SOLD || p->auction == AUCTION_TAKEN;
}
/* These return "" for a thing that is no security, or has no auction. */
const char *property_security_label(const struct property *p);
const char *property_auction_label(const struct property *p);

/* --- freezes ---------------------------------------------------------------------------------- */

enum freeze_state { FREEZE_NONE, FREEZE_STANDS, FREEZE_LAPSED, FREEZE_RELEASED };
/* A waiting freeze never lapses. NULL has the state FREEZE_NONE. */
enum freeze_state property_freeze_state(const struct property_freeze *f, struct date day);
/* Returns the freeze that best tells how the thing is held, or NULL: of those that stand, a first
 * one that ends soonest, and otherwise the last to have lapsed or been released. */
const struct property_freeze *property_main_freeze(const struct property_list *list,
                                                   const struct property *p, struct date day);
/* Returns 冻结 or 查封, or both if the thing's kind is unknown. */
const char *property_freeze_word(enum loan_event_multiple_choice_value kind, const char *name);
/* Returns the last day to which a freeze or its renewal of that day may run. `previous` is its
 * careful end until then, if it has one. A thing of unknown kind gets the longest term. */
struct date property_lawful_end(enum loan_event_multiple_choice_value kind, struct date on,
                                struct date previous);

/* --- measures --------------------------------------------------------------------------------- */

static inline bool property_measure_is_listing(const struct property_measure *m)
{
    return m->kind == MEASURE_AUCTION || m->kind == MEASURE_SALE;
}
/* Whether it is a sale that has not fallen through. */
bool        property_measure_is_sale(const struct property_measure *m);
/* Whether it is a listing without a result or lifting. */
bool        property_measure_is_open_listing(const struct property_measure *m);
/* Returns the first day on which it can have a result, or bring money. */
struct date property_measure_first_day(const struct property_measure *m);
/* Returns the day on which its money stops bearing interest. A sale has none before its ruling. */
struct date property_measure_interest_end(const struct property_measure *m);
/* Returns the label of the person whose money it brings, or "" if that is unknown. */
const char *property_measure_owner(const struct property_list    *list,
                                   const struct property_measure *m);

struct property_task {
    enum { TASK_NOTHING, TASK_RESULT, TASK_RULING, TASK_MONEY, TASK_VALUE } wants;
    struct date since;
};
/* Returns what staff must enter next about the measure, and from which day on. */
struct property_task property_measure_task(const struct property_measure *m);

/* --- a row that has only a name --------------------------------------------------------------- */

/* A line of a pasted list or of a sheet, or a name that is sent to the API. */
struct property_named {
    const char *name, *owner; /* owner: "" if it is not given */
    struct date on, until;
    bool        is_waiting;
};
/* Whether the row may be about the thing: it has its name and no other owner, and the thing was not
 * gone by the row's day. */
bool property_is_namesake(const struct property_list *list, const struct property *p,
                          struct property_named row);
/* Whether the entry, even if it is revoked, is a freeze with the row's name, rank and days, and no
 * other owner. */
bool property_entry_repeats(const struct property_entry *e, struct property_named row);

struct property_match {
    enum { MATCH_NEW_THING, MATCH_THING, MATCH_UNCLEAR } kind;
    const struct property *thing; /* of MATCH_THING: the only namesake, which was never frozen */
};
/* Tells what a freeze with only a name is about. A person must decide an unclear one. */
struct property_match property_match_freeze(const struct property_list *list,
                                            struct property_named       row);
