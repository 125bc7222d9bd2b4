/* Finds challenges to the court's jurisdiction (管辖权异议), and the rulings on them, in a docket.
 * The docket code `jurisdiction_ruled` means that a ruling was served, not that it was made. If the
 * ruling itself is missing, its first service stands in for it, with an unknown outcome. Returned
 * entries point into the docket. Pure. */
#pragma once
#include "litigation/case_docket.h"

/* Whether the docket entry is a ruling on jurisdiction. If the same ruling was recorded twice, only
 * the entry that has its outcome and PDF counts. */
bool entry_is_jurisdiction_ruling(const struct docket *d, const struct docket_entry *e);
/* Whether the ruling on jurisdiction was made on appeal, and so is final. */
bool jurisdiction_ruling_is_final(const struct docket_entry *ruling);
/* Whether the ruling's outcome is known: a rejection, or a transfer to a named court. */
bool jurisdiction_ruling_has_outcome(const struct docket_entry *ruling);
/* Whether the ruling has both its outcome and its PDF. */
bool jurisdiction_ruling_has_outcome_and_pdf(const struct docket_entry *ruling);
/* Whether the plaintiff may appeal against the ruling, provided that the case is not a small claim.
 * The other parties may appeal against any ruling that is not final. */
bool jurisdiction_ruling_lets_plaintiff_appeal(const struct docket_entry *ruling);

/* Returns the docket's newest ruling on jurisdiction, or NULL if there is none. */
const struct docket_entry *jurisdiction_find_newest_ruling(const struct docket *d);
const struct docket_entry *jurisdiction_ruling_for_service_entry(
    const struct docket *d, const struct docket_entry *service);
/* Returns the docket entry for the service of the ruling on this party, which starts the party's
 * appeal period. Returns NULL if there is none. */
const struct docket_entry *jurisdiction_find_ruling_service(const struct docket       *d,
                                                            const struct docket_entry *ruling,
                                                            int party_number);
/* Whether the case was transferred after the ruling, to a court on this platform or outside it. */
bool case_was_transferred_after_ruling(const struct docket *d, const struct docket_entry *ruling);
/* Whether the case was transferred to a court that does not use this filing platform. */
bool case_was_moved_to_off_platform_court(const struct docket *d);

struct jurisdiction_challenge {
    int party_number; /* the challenging party's number; 0: the court has not named the party */
    struct date received_on;
    struct time recorded_at; /* when the challenge was recorded */
    /* A defendant submitted the challenge as a document. Each defendant can submit only one such
     * challenge. */
    bool        is_submitted_document;
};
struct jurisdiction_challenge jurisdiction_challenge_from_entry(
    const struct docket_entry *objection);

/* The ruling, withdrawal or transfer that has ended the challenge. NULL: there is none. */
const struct docket_entry *jurisdiction_challenge_find_outcome(
    const struct docket *d, struct jurisdiction_challenge challenge);
