/* A judgment's operative part, as a court has sent it in machine-readable form
 * (app/operative_part_json.h). It only prefills the officer's form: no debt is calculated from it
 * until the officer has accepted it. An absent text is "". */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/history.h"
#include "litigation/judged/interest_period.h"

bool court_operative_part_is_in_state(const struct suit_in_history   *suit,
                                      enum court_operative_part_state state);

const char *court_operative_part_file_digest(const struct suit_in_history *suit);

#define PART_DIFFERS_WORDS                                                                         \
    "法院重新核对后发现，文书的金额、期限或当事人与其此前发来的判项数据不同。"

/* Returns the digest of the file in which the court has sent the operative part, or "" if no such
 * file is available. A new entry by staff stores this digest, to show which version the officer has
 * seen. A part that the court warns of counts as a new version. */
const char                  *court_operative_part_digest(const struct suit_in_history *suit);
/* Returns the court's part for the standing decision, or NULL if there is no usable one. */
const struct operative_part *court_operative_part_if_ready(const struct suit_in_history *suit);
/* Returns that part only if it has the sums of `own`, since its repayments explain no others. */
const struct operative_part *court_operative_part_with_sums_of(const struct suit_in_history *suit,
                                                               const struct operative_part  *own);
/* Returns the court's operative part that should prefill the officer's form now, or NULL if there
 * is none or the officer has dealt with it. */
const struct court_operative_part *court_operative_part_to_prefill(
    const struct suit_in_history *suit);
/* Whether the court warns that the paper contradicts its part, and `entry` (which may be NULL) was
 * not made in view of that warning. */
bool court_operative_part_has_unseen_warning(const struct suit_in_history *suit,
                                             const struct judgment_entry  *entry);

/* Describes how the operative part that staff have entered differs from the one that the court has
 * sent. */

/* Appends a sentence for each difference between the suit's entered operative part and the court's.
 * Rates are compared by value, so "the contract's rate" equals the same rate in figures. */
enum gz_err operative_part_describe_differences(const struct loan_history    *h,
                                                const struct suit_in_history *suit,
                                                struct buf                   *out);
/* Whether the entered periods are the court's, with what those leave to the contract filled in. */
bool operative_part_follows_periods(struct interest_periods court, struct interest_periods entered);
