/* Prevents one loan from getting two case numbers after a database restore. The court's case
 * management system may still hold cases that this platform has lost. A filer normally resubmits
 * such a suit, but one who has lost it too files a new one. So while such cases exist, a clerk who
 * accepts a suit must first say whether the suit is one of them. */
#pragma once
#include <jansson.h>

#include "store/court/case_event_queue.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/filing_row.h"

/* Stores an event that the court's case management system reports for a filing unknown to this
 * platform. Its court comes from its case number, and its day from `event_time` ("YYYY-MM-DD …" or
 * NULL). Call inside a transaction. */
enum gz_err lost_cases_queue_event_of_unknown_filing(struct db *db, struct new_case_system_event e,
                                                     const char *event_time);
/* Lists the cases that a court's case system has and this platform has lost in a restore, as
 * [{"number", "day"}]. */
enum gz_err lost_cases_list(struct db *db, struct bytes court, json_t **out);
/* Lists the cases lost in a database restore that may be duplicates of this suit. The list is empty
 * once the court has approved the suit. */
enum gz_err lost_cases_list_matching_suit(struct db *db, const struct filing_row *suit,
                                          json_t **out);
/* Appends a warning to the clerk that the case system has these cases without a matching filing,
 * and that the new suit may be one of them. The list must not be empty. */
enum gz_err lost_cases_write_warning(const json_t *cases, struct buf *out);

/* Applies the clerk's decision on whether a new suit is the same as a case lost in a database
 * restore. `answer` is the lost case's number, "new", or empty. A match is marked in *handover, so
 * that it is not registered a second time. Call inside a transaction.
 * GZ_CONFLICT: an answer is required. GZ_MISSING: no lost case has this number. */
enum gz_err lost_cases_apply_match_chosen_by_clerk(struct db *db, const struct filing_row *suit,
                                                   struct bytes                    answer,
                                                   struct case_system_queued_suit *handover,
                                                   struct buf                     *why);
/* Sets *out to true if the case management system has reported a possible duplicate of this suit
 * since the clerk approved it. Such duplicates are cases that this platform lost in a database
 * restore. */
enum gz_err lost_cases_check_for_new_match_to_suit(struct db *db, const struct filing_row *suit,
                                                   const struct case_system_queued_suit *handover,
                                                   bool                                 *out);
