/* Finds the obstacles that prevent the court platform from drafting a judgment automatically. A
 * judge may still write one by hand. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"
#include "litigation/memory_pool.h"

/* The reasons why a judgment cannot be drafted yet. Before the hearing, those up to
 * OBSTACLE_UNFORWARDED are only warnings. */
enum judgment_obstacle_kind {
    OBSTACLE_UNSERVED,
    OBSTACLE_ANSWER_OPEN,
    OBSTACLE_NO_HEARING,
    OBSTACLE_SUMMONS,
    OBSTACLE_PUBLICATION,
    OBSTACLE_FEE,
    OBSTACLE_UNFORWARDED,
    OBSTACLE_RETRIAL,
    OBSTACLE_PLAINTIFF_ABSENT,
    OBSTACLE_PENDING,
    OBSTACLE_FINDING,
    OBSTACLE_REPAYMENT,
    OBSTACLE_NO_AMOUNT,
    OBSTACLE_QUESTION, /* The judge has yet to decide a part of the orders. */
    OBSTACLE_RECORDS,  /* The loan's records are missing or stale. It only warns. */
};
/* Returns the API name, such as "answer_open". */
const char *judgment_obstacle_name(enum judgment_obstacle_kind kind);

struct trial_party {
    const char *name;
    /* The party has filed an answer, even if the docket does not show it yet. */
    bool        has_answered;
    /* The plaintiff has not been sent his answer, evidence or objection to evidence. */
    bool        has_unforwarded_paper;
};
/* A party's request that awaits the judge's decision, but that the case's docket does not show as
 * pending. */
struct undecided_request {
    int         party_number; /* the requesting party's participant number; 0 for the plaintiff */
    const char *description;  /* what is requested, such as 申请撤诉 (to withdraw the suit) */
};
/* What is still missing before the amount of a judgment can be fixed. All members are zero if
 * nothing is missing. */
struct inputs_missing_for_award_amount {
    /* The titles of the disputed issues that have neither a proposed finding nor the judge's
     * own. */
    const char *const *undecided_issues;
    size_t             undecided_issues_n;
    /* A message that says why no amount can be awarded and what to do; NULL if there is an
     * amount. */
    const char        *why_no_amount;
    /* The number of repayments in the loan's records that the judge has neither accepted nor
     * rejected. */
    size_t             undecided_repayments_n;
};
/* The input for finding obstacles to a judgment. The struct owns none of the memory it points
 * to. */
struct judgment_obstacle_input {
    const struct court_case_progress *progress;
    struct time                       now;
    /* The case's parties, in the order of their participant numbers; number 1 is parties[0]. */
    const struct trial_party         *parties;
    struct {
        struct undecided_request *all;
        size_t                    n;
    } requests;
    struct inputs_missing_for_award_amount missing_inputs;
};

struct judgment_obstacle {
    enum judgment_obstacle_kind kind;
    int         party_number; /* the participant number of the party concerned, or 0 */
    bool        is_warning;
    const char *text; /* a message for the judge, with the party and what to do */
    bool is_caveat;   /* Nobody can remove it, and the check of the records already states it. */
};
struct judgment_obstacles {
    struct judgment_obstacle *all; /* sorted by enum judgment_obstacle_kind */
    size_t                    n;
    struct memory_pool        pool;
};
void judgment_obstacles_fini(struct judgment_obstacles *o); /* Frees the list and its texts. */
/* Lists the obstacles to drafting a judgment in *out, which must start as {0}. Fails only with
 * GZ_MEMORY. */
enum gz_err judgment_obstacles_collect(const struct judgment_obstacle_input *f,
                                       struct judgment_obstacles            *out);
