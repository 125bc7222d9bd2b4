/* A suit's filing and status, decrypted and decoded once so that several functions can share
 * them. */
#pragma once
#include "app/court/evidence/evidence_verification_results.h"
#include "app/court/filing_content.h"
#include "app/decoded_filing_status.h"
#include "litigation/case/defendant_case_stage.h"

struct decoded_suit {
    const struct court_staff_context *desk;
    const struct filing_row          *suit;
    struct court_status               status;
    struct evidence_results           results;
    /* The filing's content, including its supplements (merge_later_filings.h). */
    struct filing_content             filing;
    struct case_status                case_status;
    struct date                       today;
    /* For each defendant, by position: when he last gave the court an address outside the mainland,
     * or 0. Only case_with_defendants_load sets it. */
    int64_t                           outside_address_ms[PARTY_PLACE_MAX + 1];
    /* A bit set, by party position, of the parties whose late appeal awaits the judge's decision.
     * Only case_with_defendants_load sets it. */
    uint64_t                          waiting_appeals;
};
/* Decrypts and decodes the suit and its status. `d` and `suit` are borrowed. To use
 * decoded_suit_summary_json later, d->filer must be the suit's filer. */
enum gz_err decoded_suit_init(struct decoded_suit *c, const struct court_staff_context *d,
                              const struct filing_row *suit);
void        decoded_suit_fini(struct decoded_suit *c); /* Frees its contents. Use with DEFER. */

/* Returns the name of the participant at this 1-based position. */
const char  *decoded_suit_party_name(const struct decoded_suit *c, json_int_t party_position);
/* The first plaintiff's name. */
const char  *decoded_suit_plaintiff_name(const struct decoded_suit *c);
/* Returns the Chinese name of the newest decision: 判决 (judgment), 调解书 (mediation
 * statement) or 裁定 (ruling). */
const char  *decoded_suit_decision_label(const struct decoded_suit *c);
/* Returns the name of the court that hears appeals in this case, or "" if the acceptance rules name
 * none. */
struct bytes decoded_suit_appeal_court_name(const struct decoded_suit *c);

/* Returns the case number of the newest appeal that was sent up. It is "" until one is entered. */
struct appeal_citation decoded_suit_cite_appeal(const struct decoded_suit *c);
/* Whether the appeal's paper contradicts its entered result, and no other result replaces that. */
bool                   decoded_suit_is_appeal_contradicted(const struct decoded_suit *c);

/* Sets *out to a new object that identifies the case in lists: {"organisation", "reference",
 * "case_number", "defendants", "amount", "judge"}, plus "is_above" if the user is at the higher
 * court. */
enum gz_err decoded_suit_summary_json(const struct decoded_suit *c, json_t **out);
