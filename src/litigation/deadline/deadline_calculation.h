/* Calculates a loan's legal deadlines: when the bank's rights expire, and when procedural steps in
 * its suits are due. The loan's events are the only input (docs/dev/deadlines.md). Pure. */
#pragma once
#include "litigation/deadline/deadline_types.h"
#include "litigation/loan_event.h"
#include "litigation/json_input_error.h"

enum {
    DEADLINE_EVENTS_MAX = 10000,
    DEADLINE_NAME_MAX = 64,   /* the longest name of a party, note, suit or asset, in characters */
    DEADLINE_NAMES_MAX = 100, /* the most names in an event's list of parties, notes or assets */
    /* Caps the work of one deadline calculation, measured as (guarantors + assets) × defaulted loan
     * notes × events. Each guarantor and asset needs a pass over all events per note. */
    DEADLINE_WORK_MAX = 200 * 1000 * 1000,
};

enum deadline_owner { DEADLINE_OF_BANK, DEADLINE_OF_COURT, DEADLINE_OF_PARTY };
enum deadline_state {
    DEADLINE_RUNNING,
    DEADLINE_SUSPENDED_BY_SUIT,
    DEADLINE_DOUBTFUL,
    DEADLINE_EXPIRED
};
enum deadline_warning_level { DEADLINE_QUIET, DEADLINE_YELLOW, DEADLINE_ORANGE, DEADLINE_RED };

/* One calculated deadline of a loan. A text field that does not apply has a NULL pointer. */
struct deadline_row {
    enum deadline_code          code;
    enum deadline_owner         owner;
    struct bytes                note, party, suit, asset;
    struct date                 from;
    /* Staff must act by `safe_end`. After `latest_end` the right is certainly lost. Year 0: no
     * end. */
    struct date                 safe_end, latest_end;
    enum deadline_state         state;
    /* The number of the bank's rights that would expire if the suit ended because this deadline was
     * missed. */
    size_t                      rights_lost_if_missed;
    enum deadline_warning_level level;
    struct bytes                hearing_time; /* the time of day, if the deadline is a hearing */
    bool                        is_provisional;
};
struct deadline_list {
    const struct deadline_row *rows; /* sorted by date, the earliest first */
    size_t                     n;
};

/* Calculates deadlines from a JSON request with the fields "day", "events" and optionally "years".
 * The result, a struct deadline_list, points into the request and the arena of `refusals`.
 * GZ_MALFORMED: `refusals` lists every error in the request. */
enum gz_err deadline_list_calculate_from_json(struct bytes              request_json,
                                              struct json_input_errors *refusals,
                                              void                     *deadline_list);

/* The input for calculating a loan's deadlines from events stored at the bank. The size limits for
 * JSON input do not apply here, so that a large loan is not rejected and left without deadlines. */
struct deadline_query {
    struct date                   day;
    const struct loan_event_list *events;
    const struct loan_event *extra_event; /* an extra event, treated as the newest; may be NULL */
    const char              *suit;        /* only this suit's events are used; NULL: all events */
};
/* Calculates a loan's deadlines. The list points into `memory` and the events. GZ_MALFORMED: an
 * event is invalid (loan_event_is_valid), or the loan is too large to calculate
 * (DEADLINE_WORK_MAX). */
enum gz_err deadline_list_calculate(const struct deadline_query *q, struct buf *memory,
                                    struct deadline_list *out);

/* The day on which a suit's judgment takes effect, and the payment deadline; year 0 while unknown.
 * Both may be in the future. Calculating them gives GZ_MALFORMED if an event is invalid or the loan
 * is too large. */
struct judgment_effective_dates {
    struct date effective_on, pay_by;
};
enum gz_err judgment_effective_dates_of(const struct deadline_query *q, struct buf *memory,
                                        struct judgment_effective_dates *out);

const char                 *deadline_owner_name(enum deadline_owner who);
const char                 *deadline_state_name(enum deadline_state state);
/* Returns the warning colour, such as "red", or NULL for DEADLINE_QUIET. */
const char                 *deadline_warning_level_name(enum deadline_warning_level level);
enum deadline_warning_level deadline_level_for_days_left(int32_t left);
