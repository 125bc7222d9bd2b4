/* One thing that somebody has to do: a row of the last days, or a task that only waits. */
#pragma once
#include "app/litigation/board/duty_way.h"
#include "app/litigation/board/row_motion.h"
#include "store/litigation/duty.h"

/* In the order of the list. The page shows the procedures' rows in a panel of their own. */
#define DUTY_GROUPS(X)                                                                             \
    X(DUE, "due", "今日到期")                                                                      \
    X(CHANGE, "change", "案件变动，暂缓办理")                                                      \
    X(WEEK, "week", "7 天内到期")                                                                  \
    X(MONTH, "month", "30 天内到期")                                                               \
    X(COURT, "court", "待向法院催办")                                                              \
    X(OPEN, "open", "无期限，待决定")                                                              \
    X(PROCEDURE, "procedure", "工单期限")

enum duty_group {
#define DUTY_GROUP_ENUM(constant, name, title) DUTIES_##constant,
    DUTY_GROUPS(DUTY_GROUP_ENUM)
#undef DUTY_GROUP_ENUM
        DUTY_GROUPS_N
};

/* Where a text begins among those of its list; 0 is the empty one. */
struct duty_texts {
    size_t kind, who, contract_no, loan; /* loan: its handle */
    size_t suit;                         /* a reference that has a page */
    size_t todo, loss, hour, where;      /* where: court, room and who goes; or a payment */
};

/* A date of the year 0 is none. */
struct duty {
    int64_t                  loan_id; /* 0: it belongs to no loan */
    char                     code[DUTY_CODE_MAX + 1];
    const struct duty_way   *way;
    enum duty_group          group;
    enum duty_urgency        urgency;
    const struct row_motion *motion;     /* that keeps it; NULL: none */
    enum day_task_kind       task;       /* where it is waiting; DAY_TASK_KINDS: its way says all */
    bool                     is_waiting; /* it is no row of the last days */
    bool                     is_doubtful, is_held;
    bool                     is_shared; /* whoever has the role does it; it is handed to nobody */
    bool                     is_mine;   /* his, his turn, or nobody's */
    int64_t                  owner;     /* 0: nobody */
    struct date              on, latest, since;
    size_t                   at_stake;
    struct money             amount;
    const char              *amount_label; /* static; what the amount is. NULL: there is none */
    struct duty_texts        text;
};

#define DUTY_DEBT_LABEL "当前欠款"
static inline void duty_set_amount(struct duty *d, struct money amount, const char *label)
{
    d->amount = amount;
    d->amount_label = label;
}

/* Does it count for a day of the calendar, or as due? Nothing can be missed any more of a row that
 * is over, and the court's days are not the bank's. */
static inline bool duty_has_day(const struct duty *d)
{
    return d->on.year != 0 && d->group < DUTIES_COURT;
}
