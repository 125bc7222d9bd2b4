/* Works out the judgment that the platform proposes for a case: what it would order, and what still
 * prevents it. This is used for the draft judgment, and to prefill the form in which the judge
 * confirms the orders. */
#pragma once
#include "app/court/desk/judgment_award_calculation.h"
#include "app/court/desk/judgment_questions.h"
#include "litigation/case/judgment_drafting_obstacles.h"

/* An item of collateral over which the complaint claims priority, with the verdict on that claim.
 * Collateral of a dropped defendant is not listed. */
struct judged_collateral {
    struct filed_collateral_item filed;
    bool                         is_provider_sued;
    struct bytes                 share_of; /* as ancillary_orders_share_owners returns it */
    enum collateral_priority_verdict {
        SECURITY_REFUSED,
        /* The findings do not settle the plaintiff's priority over the collateral, and the judge
         * has not answered the question. */
        SECURITY_DOUBTFUL,
        SECURITY_GRANTED,
    } verdict;
};

/* The judgment that the program proposes to the judge. The struct holds pointers to its own members
 * and to the case's issues, so it must not be copied. */
struct proposed_judgment {
    struct case_award_calculation        award;
    struct judgment_obstacles            obstacles;
    /* True if all obstacles are only warnings, so that a draft can be written. */
    bool                                 is_ready;
    /* Only the amounts are missing, so a draft can be written with gaps for them. */
    bool                                 is_ready_but_for_amounts;
    /* Payment period and fee split: as the judge chose, or else the defaults. */
    struct judge_payment_and_fee_choices choices;
    /* The operative part grants nothing that depends on a question which is still open. */
    struct judgment_questions            questions;
    int64_t defendants_court_fee; /* Their share of 受理费 alone, in fen. */

    /* False if the award cannot be calculated. `operative_part` then lacks all amounts, and serves
     * only the draft with gaps. It is provisional while the case is not ready for judgment, and has
     * no case number or PDF yet. Its texts and lists are allocated in `pool`. */
    bool                  has_operative_part;
    struct operative_part operative_part;
    struct {
        struct judged_collateral *all;
        size_t                    n;
    } collateral;
    struct memory_pool pool;
};
/* Calculates the proposed judgment, which only a judge may see. This is slow, because all
 * certificates are verified again. *out starts as {0}, and needs proposed_judgment_fini even after
 * an error. */
enum gz_err proposed_judgment_calculate(const struct case_dispute *c,
                                        struct proposed_judgment  *out);
void proposed_judgment_fini(struct proposed_judgment *j); /* Frees its contents. Use with DEFER. */
/* Derives the judgment's orders, including those on collateral, from the calculated award. Does no
 * I/O. */
enum gz_err proposed_judgment_derive_operative_part(struct proposed_judgment *j);

/* Returns the obstacles to the judgment as a new JSON array of TrialObstacle. An obstacle that is a
 * missing finding names its issue in the field "issue". */
json_t *proposed_judgment_obstacles_json(const struct proposed_judgment *j);

/* Validates the judge's choices of payment period and fee split (JudgmentChoices in
 * data/api/pages/court/judgment.json). GZ_MALFORMED: *why names each wrong field. */
enum gz_err proposed_judgment_parse_choices(const struct proposed_judgment *j, const json_t *body,
                                            struct judge_payment_and_fee_choices *out,
                                            struct buf                           *why);
