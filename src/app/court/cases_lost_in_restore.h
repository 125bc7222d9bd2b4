/* After a database restore, the courts' case system may have cases whose suits this platform has
 * lost. The filer normally resubmits such a suit. If the filer has lost it too and files a new
 * suit, one loan would get two case numbers. So while such lost cases exist, a clerk who accepts a
 * suit must first say whether it is one of them. */
#pragma once
#include <jansson.h>

#include "store/court/case_event_queue.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/filing_row.h"

/* Stores a case system event about a filing that this platform does not know. It first derives
 * e->court from e->case_number, and e->registration_day from `event_time` ("YYYY-MM-DD …", or
 * NULL). Call inside a transaction. */
enum gz_err lost_cases_queue_event_of_unknown_filing(struct db *db, struct new_case_system_event *e,
                                                     const char *event_time);
/* Lists the cases that a court's case system has and this platform has lost in a restore, as
 * [{"number", "day"}]. */
enum gz_err lost_cases_list(struct db *db, struct bytes court, json_t **out);
/* Lists the cases that this platform has lost in a restore and that may be the same as this suit.
 * The list is empty once the suit is approved. */
enum gz_err lost_cases_list_matching_suit(struct db *db, const struct filing_row *suit,
                                          json_t **out);
/* Appends a warning to the clerk that the case system has these cases without a matching filing,
 * and that the new suit may be one of them. The list must not be empty. */
enum gz_err lost_cases_write_warning(const json_t *cases, struct buf *out);

/* Applies the clerk's answer to whether a new suit is a case lost in a database restore. `answer`
 * is that case's number, "new", or empty. A matched suit is marked in *handover as already sent to
 * the case system. Call inside a transaction. GZ_CONFLICT: an answer is required. GZ_MISSING: no
 * lost case has this number. */
enum gz_err lost_cases_apply_match_chosen_by_clerk(struct db *db, const struct filing_row *suit,
                                                   struct bytes                    answer,
                                                   struct case_system_queued_suit *handover,
                                                   struct buf                     *why);
/* Sets *out if, since the clerk approved this suit, the case system has reported another case that
 * has no filing here and may be the same suit. */
enum gz_err lost_cases_check_for_new_match_to_suit(struct db *db, const struct filing_row *suit,
                                                   const struct case_system_queued_suit *handover,
                                                   bool                                 *out);
