/* The actions of clerks and judges on a filing, and the lists from which they choose a filing. */
#pragma once
#include "app/court/court_staff_context.h"

/* Performs a clerk's or judge's action on a filing, and sets *out to the updated filing. Each error
 * comes with a message in *why. GZ_MISSING: no such filing at this court. GZ_DENIED: the user's
 * role may not do this. GZ_CONFLICT: not allowed in this state, or not yet. GZ_MALFORMED: the
 * request is incomplete. */
enum gz_err staff_action_run_and_commit(struct court_staff_context        *d,
                                        const struct staff_action_request *o,
                                        struct filing_row *out, struct buf *why);
/* Performs a clerk's or judge's action in the caller's transaction. After an error the caller must
 * roll back, except when accepting a suit fails with GZ_CONFLICT: nothing is written then. */
enum gz_err staff_action_run_in_transaction(struct court_staff_context        *d,
                                            const struct staff_action_request *o,
                                            struct filing_row *out, struct buf *why);
/* Whether the user's role may perform the action with this name. */
bool        staff_may_perform_action(const struct court_staff_context *d, const char *action_name);
/* Writes the user's action to the audit trail. `case_number` is a case number, or empty. Call
 * inside a transaction. */
enum gz_err staff_action_write_to_audit_log(const struct court_staff_context *d,
                                            const struct filing_row *f, const char *code,
                                            struct bytes case_number);
/* Sets *out to a filing's details for court staff, as JSON: its status, its submitted content, its
 * follow-up filings, its docket with the names of the staff involved, and any docket entries lost
 * in a restore from backup. */
enum gz_err staff_filing_details_json(struct court_staff_context *d, struct bytes reference,
                                      json_t **out, struct buf *why);
/* Lists the statuses of this court's filings that are in the given state, the oldest first. */
enum gz_err staff_list_filings_in_state(struct court_staff_context *d,
                                        enum court_filing_state state, json_t **out);
/* Lists the registered suits whose filer still lacks the acceptance notice (受理案件通知书). */
enum gz_err staff_list_pending_acceptance_notices(struct court_staff_context *d, json_t **out);
/* Automatically registers (先行立案) the suits that are still undecided at their review deadline.
 * Does nothing in the days after a restore, when earlier decisions may be missing. */
enum gz_err staff_auto_register_overdue_suits(const struct court *c, struct db *db,
                                              struct time now);
