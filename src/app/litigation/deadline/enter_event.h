/* Staff enter what no interface tells of a loan's last days, take it back, or give up a right,
 * which a second person confirms (docs/dev/deadlines.md). Each is a record of the kind case.event
 * and a line of the audit trail, both or neither. The caller has it published.
 *
 * Refusals have a sentence in *why. GZ_MALFORMED: a member; GZ_CONFLICT: not as things stand;
 * GZ_DENIED: his own waiver; others as of enter_record.h. */
#pragma once
#include "app/evidence/enter_record.h"
#include "app/litigation/deadline/loan_deadlines.h"

enum { ASKED_REST_DAYS = 7 };
/* In the place of a suit: of a filing, and of a preservation. */
#define ENTERED_OTHER_SUIT  "另一件"
#define ENTERED_BEFORE_SUIT "诉前保全"

struct event_entering {
    struct record_entering       by;
    const struct loan_deadlines *loan;
    const json_t *said; /* the members that each function names, as people type them */
    struct bytes  scan; /* empty: none */
    struct buf   *why;
    json_t       *entry;                     /* out, owned: what was recorded */
    char          record[ENTRY_ID_SIZE + 1]; /* out */
};
void event_entering_fini(struct event_entering *x); /* for DEFER */

/* An entry of entered_form.h; `replaces`: the record that it corrects. Its proof is a scan, or a
 * `reason` that says from where it is known. */
enum gz_err enter_event(struct event_entering *x);
/* The body names the entry as `record`, and says why as `reason`. */
enum gz_err take_back_event(struct event_entering *x);
/* `code` and what else tells a row of the court from others; `reason`?: what the court has said. */
enum gz_err note_court_asked(struct event_entering *x);
/* The same of a row of the bank, with a `reason`. */
enum gz_err waive_right(struct event_entering *x);
/* Says which `party` an unclear `record` (loan_history.h) is about, with a `reason`. This corrects
 * the record, and leaves no entry. */
enum gz_err name_record_party(struct event_entering *x);
/* Asks a reviewer for a sale or write-off: an entry of entered_form_of_status. */
enum gz_err ask_for_status(struct event_entering *x);
/* These answer a waiver or a status: `record`; the second with a `reason`. */
enum gz_err confirm_waiver(struct event_entering *x);
enum gz_err send_back_waiver(struct event_entering *x);

/* A reviewer answers a check (open_check.h). take_back_event withdraws his answer.
 * He lets the entry `record` govern against the docket, with a `reason` and a scan. */
enum gz_err prefer_entry(struct event_entering *x);
/* He finds the hand entry `record` right; `reason`?. */
enum gz_err verify_entry(struct event_entering *x);
/* What has not arrived for the `suit` will not arrive; `reason`, and `difference`? as he saw it. */
enum gz_err confirm_difference(struct event_entering *x);
/* Why this reviewer cannot answer the check; NULL: he can. */
const char *check_answer_obstacle(const struct loan_deadlines *loan, const struct open_check *c,
                                  const struct account *who);

/* Why this row of last days cannot be given up; NULL: it can. */
const char *waive_right_obstacle(const struct loan_history *history, const struct last_day *row,
                                 struct date today);
/* The reference of the suit that was drafted here and that no court has yet. A new reference;
 * NULL: there is none. */
json_t     *entered_unfiled_suit(struct db *db, const struct loan_deadlines *loan);
