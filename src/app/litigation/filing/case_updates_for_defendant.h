/* The updates about a suit that one defendant is shown besides its stage: the court's steps, and
 * the bank's requests that the court has received and passes on. Applications for preservation or
 * enforcement, and rulings on them, are never shown, since they would warn the defendant. Uses
 * neither clock nor database. The result is JSON: *
 * - steps: [{"code", "on", "at", "text"}]. "at" is a hearing's time. "text" is null for a decision
 * that was not served on the defendant.
 * - appealed_by: who appealed against the newest judgment; some of "me", "bank", "other".
 * - total: the sum claimed, after the last amendment that was granted.
 * - amendments: [{"on", "before", "after", "is_granted", "parts"}]. "after" and "parts" are null if
 * the new claim appears only in a PDF.
 * - is_withdrawal_asked: the bank has asked to withdraw, and the court has not ruled yet.
 * - preserved: [{"kind", "on", "until", "released_on"}], the defendant's own frozen assets. */
#pragma once
#include "app/docket_decoding.h"
#include "app/litigation/suit/suit_as_filed.h"

/* A motion, such as an amendment or a withdrawal, that the bank has filed in a suit and the court
 * has received. */
struct bank_motion_at_court {
    const char             *kind;
    enum court_filing_state state;
    struct date             received_on;
    const json_t           *filing_json;
};
struct bank_motions_at_court {
    struct bank_motion_at_court *all; /* The bank's motions, oldest first. */
    size_t                       n;
};

/* The inputs for building the updates about a suit that a defendant is shown. All pointers are
 * borrowed. */
struct inputs_for_updates_shown_to_defendant {
    const json_t                *suit; /* the suit's JSON */
    const struct suit_as_filed  *suit_on_file;
    struct bank_motions_at_court requests;
    /* Bit n is set if the defendant who views the case is the suit's participant number n. */
    uint64_t                     defendant_bits;
    const struct docket         *docket; /* the suit's docket */
};
/* Returns true if the updates shown to a defendant depend on the bank's filings of this kind:
 * amendments, withdrawals and applications for preservation. */
bool filing_kind_affects_defendant_updates(const char *kind);

/* Builds the JSON of the updates that one defendant is shown: the court's steps, appeals,
 * amendments and frozen assets. *out is a new reference. */
enum gz_err case_updates_for_defendant_json(const struct inputs_for_updates_shown_to_defendant *f,
                                            const struct defendant_case_status *party_status,
                                            json_t                            **out);
