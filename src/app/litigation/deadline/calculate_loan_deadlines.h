/* The deadlines of a loan (docs/dev/deadlines.md), with their display texts. All pages, checks and
 * messages get their deadlines from this module. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/state/history.h"
#include "litigation/deadline/deadline_calculation.h"

/* One deadline of a loan, with its dates, display names and whatever staff have entered about it.
 * An absent text is "", and an absent date has the year 0. */
struct deadline {
    /* The type of deadline, or LAST_DAY_CODES for a custom deadline that has no predefined type. */
    enum deadline_code             code;
    enum deadline_owner            who;
    enum deadline_state            state;
    enum deadline_warning_level    level;
    const struct deadline_wording *wording;
    const char                    *note, *party, *suit, *asset, *time;
    const char                    *party_name, *party_label, *asset_name;
    const char *asset_suit; /* for renewing a freeze: the suit in which the asset was frozen */
    /* For a court fee's deadline: display text that says what the bank has paid so far. */
    const char *fee_sent;
    size_t      rights_at_stake;
    struct date from, last, latest;
    /* After staff have asked the court about this deadline, reminders pause until this day. */
    struct date rests_until;
    bool        is_provisional;
    bool        is_earliest; /* `last` is only the earliest possible day (earliest_deadlines.h) */
    /* The bank has sent the whole court fee, but the court has not confirmed it. */
    bool        is_paid;
    bool        is_early_refund;  /* the refund is only of an overpayment or an appeal's fee */
    bool        waits_for_review; /* a request to waive this right awaits review */
};
extern const struct deadline deadline_blank;

struct deadline_rows {
    struct deadline *all; /* earliest deadline first */
    /* The number of deadlines, and the bytes allocated for them and their texts. */
    size_t           n, size;
};
/* Wipes and frees the list of deadlines. Use with DEFER. */
void        deadline_rows_fini(struct deadline_rows *rows);
/* Calculates the loan's deadlines as of `day`. `extra_event`, unless NULL, is included as if it had
 * happened. GZ_MALFORMED: the deadline calculation (deadline_list_calculate) rejects the loan's
 * events. */
enum gz_err deadline_rows_calculate(const struct loan_history *history, struct date day,
                                    const struct loan_event *extra_event,
                                    struct deadline_rows    *out);
/* Copies n deadlines, together with the strings that they point to, into one block of memory. */
enum gz_err deadline_rows_copy(const struct deadline *all, size_t n, struct deadline_rows *out);
/* Inserts the row in date order, or returns false if it was waived. The list must have room. */
bool        deadline_rows_insert(const struct loan_history *h, struct deadline row,
                                 struct deadline_rows *rows);
/* Returns the first deadline with this code and suit, or NULL. A NULL `suit` matches any suit. */
const struct deadline *deadline_rows_find(const struct deadline_rows *rows, enum deadline_code code,
                                          const char *suit);

/* Returns the reference of the deadline's suit or, if it has none, of the suit in which its asset
 * was frozen. */
const char *deadline_suit_reference(const struct deadline *row);
/* Appends a Chinese sentence that says which deadline this is and when it ends. */
enum gz_err deadline_describe(const struct deadline *row, struct buf *out);

/* Advice to staff that the guarantee period keeps running during a repayment plan, although the
 * plan blocks a suit and a routine demand letter. To preserve the guarantee, staff must give a
 * reason and send a demand letter, or get the other party's written confirmation. */
#define PLAN_LETTER_ADVICE "和解方案履行中，保证期间照常计算：请说明理由后起草催告函，以送达为准。"
#define PLAN_SUIT_ADVICE                                                                           \
    "和解方案履行中，不能起诉，期限照常计算：请取得对方的书面确认或延期同意，并补录。"
/* Returns the text that tells staff what to do about this deadline. */
const char *deadline_todo_text(const struct loan_history *history, const struct deadline *row);

/* Returns a new JSON object with the fields by which a manual entry identifies this deadline
 * (manual_event_forms.h). */
json_t *deadline_identifying_fields_json(const struct deadline *row);
/* Whether the event (a waiver, or an inquiry to the court) refers to this deadline. The event's
 * code, loan note, party, suit and asset must each match or be absent. */
bool    deadline_matches_event(const struct deadline *row, const struct loan_event *e);
/* Returns true if the event concerns this deadline and is dated on or after the start of the
 * deadline's period. */
bool    deadline_matches_event_in_period(const struct deadline *row, const struct loan_event *e);
