/* Determines the stage of one of the bank's suits, from 起草 (drafting) to 已结清 (paid off). */
#pragma once
#include "app/docket_decoding.h"
#include "app/litigation/lists/suit_court_status.h"
#include "store/litigation/suit_table.h"

/* Determines the suit's stage on `day`, from the loan's history as of that day. For a suit that is
 * known only from manual entries, pass an `s` with the id 0. Sets only out->stage and
 * out->detail. */
enum gz_err suit_stage_read(struct loaded_suit *s, const char *reference,
                            const struct loan_history *h, struct date day, struct case_status *out);
/* Determines a stored suit's stage on `day`, and writes it to the JSON field "progress" of
 * `page`. */
enum gz_err add_suit_stage_to_page_json(struct loaded_suit *s, const struct loan_history *h,
                                        struct date day, json_t *page);

/* Collects from the loan's history the facts that determine the suit's stage on `day`. Leaves
 * out->draft_state unset. This step is separate from suit_stage_from_facts so that list pages can
 * cache its result, which changes at other times than the filings do. */
enum gz_err suit_stage_facts_from_history(const struct loan_history *h, const char *reference,
                                          struct date day, struct case_status_known_to_bank *out);
/* What the bank knows about a suit's stage before the court's docket shows it: that the bank has
 * given up the filing, or has sent the requested supplement. */
struct filing_steps_not_yet_in_docket {
    bool is_abandoned, is_supplement_sent;
};
struct filing_steps_not_yet_in_docket filing_steps_not_yet_in_docket_of_suit(
    const struct suit_status *status);

struct case_status suit_stage_from_facts(struct case_status_known_to_bank      facts,
                                         enum suit_draft_state                 draft,
                                         struct filing_steps_not_yet_in_docket filing,
                                         struct date                           day);

/* Returns a new JSON object that maps each current defendant's identifier to the date of service,
 * or to "" if not yet served. */
json_t *defendant_service_dates_json(const struct loan_history *h, const char *suit_reference);
/* Whether the suit is undecided, and its complaint has not been served on every defendant. */
bool    suit_awaits_service_on_defendants(const struct loan_history *h, const char *reference);

/* A draft that a finding stops reaches no reviewer, so it is not shown as awaiting review. These
 * return the state from which its stage follows, and its label. */
enum suit_draft_state suit_stage_draft_state(enum suit_draft_state stored, bool has_stop);
const char           *suit_stage_draft_label(enum suit_draft_state stored, bool has_stop);
