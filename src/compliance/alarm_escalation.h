/* Decides who gets a message about an alarm, and when (docs/ops/monitoring.md). Times are Unix
 * seconds, and 0 means never. Days follow Beijing time. A set of roles is a bit mask. No I/O. */
#pragma once
#include "compliance/alarm_codes_and_levels.h"
#include "compliance/user_roles.h"

#define ALARM_ALL_ROLES (~0U)

/* Returns the role at the bank that is notified first of this alarm: the system operator, the
 * officer who drafts suits, or else the manager in charge (chief). */
enum role alarm_first_notified_bank_role(enum alarm_code code);
/* Returns how long an alarm of this level may stay unacknowledged before it is escalated. */
int64_t   alarm_escalation_delay_s(enum alarm_level level);

struct alarm_escalation_state {
    enum alarm_code  code;
    enum alarm_level level;
    int64_t          since_s; /* when the alarm rose to this level */
    bool             is_acknowledged;
    bool             is_at_court;
};
/* Returns the roles to notify of an alarm now. One more role is added each time the escalation
 * delay passes without an acknowledgement, in this order:
 * - at a bank: officer, reviewer, manager; or operator, manager;
 * - at a court: operator (if the alarm concerns operations), security administrator, supervisor.
 * Roles outside `reachable_roles` are skipped. If none is left, all reachable roles are
 * notified. */
unsigned alarm_roles_to_notify(const struct alarm_escalation_state *w, unsigned reachable_roles,
                               int64_t now_s);

/* A recipient of alarm messages, and when it was last notified of this alarm. The recipient is a
 * person's email address, with that person's role, or the group chat, which counts for all
 * roles. */
struct alarm_recipient {
    unsigned roles;
    int64_t  notified_s;
    /* Which of the recipient's roles the last message was meant for (a bit mask). */
    unsigned notified_roles;
};
/* Returns whether to send the recipient a message about the alarm now. A message is due when the
 * alarm first escalates to one of the recipient's roles. A reminder is then due every day,
 * `daily_reminder_minute` minutes after midnight. */
bool alarm_is_message_due(const struct alarm_recipient *r, unsigned roles_to_notify, int64_t now_s,
                          int daily_reminder_minute);
