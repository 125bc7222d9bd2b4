/* Decides who gets a message about an alarm, and when (docs/ops/monitoring.md). Times are Unix
 * seconds, with 0 for never, and days are Beijing days. A set of roles is a bit mask. Pure. */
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
/* Returns the roles to notify of an alarm now. It starts with one role, and adds the next after
 * each escalation delay without an acknowledgement.
 * - At a bank: officer, reviewer, manager (chief); or operator, manager.
 * - At the court platform: operator, security administrator, supervisor. An alarm that is not meant
 * for the operator starts with the security administrator.
 * Roles that cannot get messages (not in `reachable_roles`) are skipped at once. If no role is
 * left, all of `reachable_roles` are notified. */
unsigned alarm_roles_to_notify(const struct alarm_escalation_state *w, unsigned reachable_roles,
                               int64_t now_s);

/* A recipient of alarm messages, and when it was last notified of this alarm at its current level.
 * A mailbox has its owner's role, and the group chat has all roles. */
struct alarm_recipient {
    unsigned roles;
    int64_t  notified_s;
    /* Which of the recipient's roles the last message was meant for (a bit mask). */
    unsigned notified_roles;
};
/* Returns whether to send the recipient a message about the alarm now. One is due whenever the
 * alarm reaches another of the recipient's roles. After that, one reminder is due each day,
 * `daily_reminder_minute` minutes after midnight. */
bool alarm_is_message_due(const struct alarm_recipient *r, unsigned roles_to_notify, int64_t now_s,
                          int daily_reminder_minute);
