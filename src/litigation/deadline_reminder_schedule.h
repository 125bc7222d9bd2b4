/* Decides who gets a reminder about a deadline, and when (docs/ops/monitoring.md). Times are Unix
 * seconds, with 0 for never. Days and hours are in Beijing time. Pure. */
#pragma once
#include "base/date.h"

enum reminder_urgency { REMINDER_YELLOW, REMINDER_ORANGE, REMINDER_RED };

struct reminder_time_settings {
    int64_t now_s;
    int     earliest_send_minute; /* the minute of the day before which no reminder is sent */
    /* The minute of the day from which a final reminder is sent, on the last working day on which a
     * deadline can be met. That reminder goes out even if staff have seen the deadline. */
    int     final_reminder_minute;
};

struct reminder_deadline {
    struct date           due_on;
    enum reminder_urgency urgency;
    /* The bank has already sued, so it does not lose its right when this deadline passes. */
    bool                  is_preserved_by_suit;
    int     hearing_start_minute; /* a hearing's start, in minutes after midnight; 0: all day */
    /* The account responsible for the deadline; 0: there is none, or it cannot get messages. */
    int64_t responsible_account;
    /* The responsible user (or, if there is none, any user) has seen the deadline at its present
     * urgency level. */
    bool    is_seen_by_staff;
    /* The Unix time since which staff have not looked at this deadline. It is 0 if they have seen
     * it, or if that has not been checked yet. */
    int64_t unseen_since_s;
};

/* A recipient of reminders: the bank's group chat, or a user who may see the deadline's loan. */
struct reminder_recipient {
    int64_t account; /* the recipient's user account; 0: the bank's group chat */
    bool    can_draft, can_review;
    int64_t reminded_at_s;     /* when the recipient was last reminded of this deadline */
    int64_t last_message_at_s; /* when the recipient last got any reminder */
};

/* The reasons for a reminder, in rising urgency. */
enum reminder_reason {
    REMINDER_NONE,
    REMINDER_UNSEEN,          /* nobody has seen the deadline in the to-do list */
    REMINDER_BEFORE_DAYS_OFF, /* the deadline falls during or right after the coming non-working
                                 days */
    REMINDER_LAST_CALL,       /* the final reminder, on the afternoon of the last chance to act */
};
enum reminder_reason reminder_reason_for_deadline(const struct reminder_deadline *d,
                                                  struct reminder_time_settings   times);
/* Returns the Unix time since which staff have left the deadline unacknowledged, or 0 if they have
 * seen it. Store it even if sending the reminder fails, so that the deadline is still escalated to
 * reviewers. */
int64_t              reminder_get_unseen_since_time(const struct reminder_deadline *d,
                                                    struct reminder_time_settings   times);

enum reminder_send_decision {
    REMINDER_SILENT,
    /* Include the deadline in the recipient's next message, but do not send a message only for
     * it. */
    REMINDER_WITH_NEXT_MESSAGE,
    REMINDER_NOW,
};
enum reminder_send_decision reminder_decide_when_to_send(const struct reminder_deadline  *d,
                                                         const struct reminder_recipient *r,
                                                         struct reminder_time_settings    times);
