/* The stage of one of the bank's suits, from 起草 to 已结清. */
#pragma once
#include "app/docket.h"
#include "app/litigation/board/suit_standing.h"
#include "app/litigation/history/loan_history.h"
#include "store/litigation/suit.h"

/* Gathers the bank's facts for case_standing_on. The history is as of that day. s is the stored
 * suit, or has the id 0 if only entered events know the reference. Only the stage and its detail
 * are set. */
enum gz_err suit_stage_read(struct loaded_suit *s, const char *reference,
                            const struct loan_history *h, struct date day,
                            struct case_standing *out);
/* The same for a loaded suit. It sets the member "progress" of a page. */
enum gz_err suit_stage_set(struct loaded_suit *s, const struct loan_history *h, struct date day,
                           json_t *page);

/* Lists hold the two sources of a stage apart, because they change at different times. The first
 * is what the loan's history says of the suit on this day; it leaves `draft` unset. */
enum gz_err suit_stage_facts(const struct loan_history *h, const char *reference, struct date day,
                             struct case_bank_facts *out);
/* The second is what the bank knows from its own filings before the docket does. */
struct stage_filing {
    bool is_given_up, is_supplement_sent;
};
struct stage_filing  suit_stage_filing(const struct suit_standing *at);
struct case_standing suit_stage_of(struct case_bank_facts facts, enum suit_state draft,
                                   struct stage_filing filing, struct date day);

/* {party's key: the day of service, or ""} for the present defendants. A new reference. */
json_t *suit_stage_services(const struct loan_history *h, const char *reference);
/* Whether the suit is undecided, and its complaint has not been served on every defendant. */
bool    suit_stage_awaits_service(const struct loan_history *h, const char *reference);
