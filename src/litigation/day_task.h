/* What of the suits waits for a person today: the state of each goes in, tasks come out, ordered by
 * what follows if they are missed and not by when they came. Pure. */
#pragma once
#include "base/date.h"
#include "base/money.h"
#include "litigation/day_task_kind.h"
#include "litigation/filing_step.h"
#include "litigation/suit_state.h"

/* How a suit stands. A date of the year 0 is none. */
struct day_case {
    struct bytes    reference; /* borrowed by the tasks */
    enum suit_state suit;
    bool            is_own;      /* whoever asks has drafted it: somebody else approves */
    bool            lacks_facts; /* a rule stops its papers */
    bool            is_changed;  /* its loan's records say something else by now */
    bool            is_filed;    /* something of it went, or goes, to a court */
    bool            is_unknown;  /* no certain answer came */
    uint32_t        told;        /* 1 << enum filing_task: what waits for a person */
    bool            has_reason;  /* another says why it goes on although records have changed */
    struct date     drafted_on, approved_on, told_on;
    struct date     change_due;
    struct date     motion_review_on, motion_work_on;    /* since then a motion waits for that */
    struct date     fee_due, supplement_due, papers_due; /* from the list of last days */
    struct money    total, fee;                          /* claimed; of the fee, what is not paid */
};

enum day_group {
    DAY_DUE,   /* today, or before */
    DAY_WEEK,  /* in the seven days after */
    DAY_OPEN,  /* no date: it waits since one */
    DAY_LATER, /* after these seven days */
    DAY_GROUPS
};
/* Cases that need the same until about the same time. */
struct day_task {
    enum day_task_kind kind;
    enum day_group     group;
    size_t             n;
    struct date        due, since; /* the earliest of them; one of the two */
    struct money       amount;     /* of all */
    struct bytes       first;      /* reference of the one with that date */
};
struct day_list {
    size_t          n;
    struct day_task tasks[DAY_TASK_KINDS * DAY_GROUPS]; /* by group, then by weight */
};

/* What this case needs of this person, as a set of DAY_BIT. */
uint64_t        day_case_needs(const struct day_case *c, enum day_person who, struct date today);
/* One of them, without its group. */
struct day_task day_task_of(const struct day_case *c, enum day_task_kind kind);
/* Adds every task that this case has for this person. */
void            day_add_case(const struct day_case *c, enum day_person who, struct date today,
                             struct day_list *out);

/* Loans that can be sued, and are not yet. */
struct day_loans {
    size_t       n;
    struct money total;
    struct date  first_end; /* on which the first right in one of them ends; year 0: unknown */
};
void day_add_loans(const struct day_loans *l, struct date today, struct day_list *out);

/* n things that wait since a day, and belong to no case: what robots ask, what a restore left. */
void day_add_others(enum day_task_kind kind, size_t n, struct date since, struct day_list *out);

const char *day_task_name(enum day_task_kind k);
const char *day_task_title(enum day_task_kind k);
const char *day_task_consequence(enum day_task_kind k);
const char *day_task_act(enum day_task_kind k);
/* What the amount of day_task_of or day_add_loans is. */
const char *day_task_amount_label(enum day_task_kind k);
