/* A judgment's operative part, as a court has sent it in machine-readable form
 * (app/operative_part_json.h). It only prefills the officer's form: no debt is calculated from it
 * until the officer has accepted it. An absent text is "". */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/history/operative_part_record.h"
#include "app/litigation/suit/suit_as_filed.h"

#define PART_DIFFERS_WORDS                                                                         \
    "法院重新核对后发现，文书的金额、期限或当事人与其此前发来的判项数据不同。"

enum court_operative_part_state {
    /* The operative part belongs to a judgment that a later decision has replaced. */
    COURT_PART_SUPERSEDED,
    COURT_PART_NOT_DOWNLOADED, /* the bank has not downloaded the operative part's file yet */
    COURT_PART_UNUSABLE,
    COURT_PART_READY,
};
struct court_operative_part {
    enum court_operative_part_state state;
    const char                     *digest; /* the SM3 digest of the operative part's file */
    struct date confirmed_on; /* the day on which the judge confirmed the operative part */
    /* The docket entry's text, such as why this operative part replaces another. */
    const char *remark;
    bool        is_of_first_judgment;
    int64_t     filing_id;
    const char *decision_digest; /* The SM3 digest of the PDF that contains the court's decision. */
    /* A sentence on why this operative part cannot be used to prefill the form. */
    const char *unusable_reason;
    /* As part_differs_since and differing_part in the court's status. */
    struct date differs_since;
    const char *differing_digest;
    /* Stands for that file together with the court's warning; "" while there is no warning. */
    char        warned_digest[2 * HASH_SIZE + 1];

    /* The remaining fields are set only if the court's file was parsed and matches the suit
     * (COURT_PART_READY). */
    /* The court's operative part, converted to the JSON format in which staff's entries are stored
     * (staff_judgment_entries.h). This struct owns the JSON. */
    json_t                    *entry_json;
    struct operative_part      part;
    struct judgment_debt_terms terms;
    /* The court fee, in fen, that the defendants pay to the court instead of the bank. */
    int64_t                    fee_payable_to_court;
    /* Sentences on how the operative part that staff entered differs from the court's. */
    const char                *differences;
};

/* Sets suit->court_part if the court has sent the decision's operative part in machine-readable
 * form. The defendants in `on_file` must already be matched to the loan's parties. */
enum gz_err court_operative_part_add_to_suit(const struct suit_as_filed *on_file,
                                             struct loan_history *h, struct suit_in_history *suit);
/* Compares the judgment's orders as staff entered them with those that the court sent. Flags the
 * suit if staff must enter or recheck the orders. If staff knowingly deviated from the court's
 * data, a reviewer must verify the entry. Call this after staff's entries are added to the suit. */
enum gz_err compare_staff_and_court_operative_parts(struct loan_history    *h,
                                                    struct suit_in_history *suit);
/* Stops the sum of an unpaid suit if the court warns that its paper contradicts the data. */
void        court_operative_part_heed_warning(struct loan_history *h, struct suit_in_history *suit);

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
