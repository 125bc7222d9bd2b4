/* Lets a clerk or judge add a docket entry by hand for a step that the court's case system does not
 * report, or strike out a wrong entry. */
#pragma once
#include "app/court/desk/staff_filing_actions.h"
#include "app/docket_decoding.h"

/* Adds a docket entry by hand, or strikes one out. To strike out an entry, o->entry_id gives its
 * position in the docket, from 1. *out is the updated suit.
 * Each error comes with a message in *why. GZ_MISSING: no such case at this court. GZ_DENIED: only
 * a judge may enter this. GZ_CONFLICT: the case does not allow the step, already has it, or
 * the step needs the field `confirm` (step_doubts.h). GZ_MALFORMED: invalid input. */
enum gz_err manual_docket_entry_add(struct court_staff_context        *d,
                                    const struct staff_action_request *o, struct filing_row *out,
                                    struct buf *why);
/* A callback that runs in the same transaction, after a manual docket entry is stored. If it fails,
 * the entry is rolled back too. */
struct docket_entry_hook {
    enum gz_err (*run)(void *ctx, struct filing_row *suit);
    void *ctx;
};
enum gz_err manual_docket_entry_add_with_hook(struct court_staff_context        *d,
                                              const struct staff_action_request *o,
                                              struct docket_entry_hook hook, struct filing_row *out,
                                              struct buf *why);
/* Adds or strikes a docket entry by hand, inside the caller's transaction. The request must not
 * include a PDF. */
enum gz_err manual_docket_entry_add_in_transaction(struct court_staff_context        *d,
                                                   const struct staff_action_request *o,
                                                   struct filing_row *out, struct buf *why);
/* Whether the user may strike the entry with this index in the stored docket. */
bool docket_user_may_strike_entry(const struct court_staff_context *d, const struct docket *docket,
                                  size_t entry_index);
