/* The questions that staff answer before they enter an assignment or a hearing by hand. A court may
 * sit on a Sunday or have a judge without an account, but a slip is likelier: a case that is
 * assigned to 方正铭 never reaches the list of the judge 方正明. What the case system reports has
 * happened, so it is never asked about. */
#pragma once
#include "app/court/desk/pretrial_steps.h"

/* The refusal names the tick box that confirms the step. */
#define CONFIRM_HEARING_LABEL    "仍按该日排期"
#define CONFIRM_ASSIGNMENT_LABEL "仍按该姓名分案"

/* What has not been typed yet is unknown or empty, and raises no doubt. */
struct typed_step {
    enum docket_entry_code code;
    struct date            on;
    struct bytes           hour; /* such as 09:30 */
    struct bytes           judge;
};

/* Appends the names of the judges who have an account at the user's court to a JSON array. */
enum gz_err step_doubts_list_judges(const struct court_staff_context *d, json_t *names);
/* Appends a sentence for each doubt that would arise in any case to a JSON array. */
enum gz_err step_doubts_list(const struct court_staff_context *d, const struct typed_step *step,
                             json_t *doubts);
/* Whether a defendant might still be able to answer on that day, and so could not be judged by
 * default. Until he is served, that may be any day. LAW 民事诉讼法#128 */
bool        step_doubts_is_hearing_early(struct date on, const struct answer_periods *periods);
/* Appends nothing if every defendant has answered. */
enum gz_err step_doubts_describe_periods(struct date on, const struct answer_periods *periods,
                                         struct buf *out);
/* GZ_CONFLICT: the step needs a confirmation, and *why names every doubt. */
enum gz_err step_doubts_check(const struct decoded_suit *c, const struct typed_step *step,
                              struct buf *why);
