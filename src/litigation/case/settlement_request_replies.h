/* Finds in a docket the plaintiff's request for a court-approved settlement (调解书), the
 * defendants' replies, and the plaintiff's consent to other terms. A reply or consent belongs to
 * the newest request recorded before it, so a new request needs new replies. Lookups return NULL if
 * they find nothing. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"

#define SETTLEMENT_KIND "settlement" /* the kind of filing that requests a settlement */

/* Returns the docket entry of the plaintiff's newest settlement request. The entry's text is the
 * filing's reference. */
const struct docket_entry *settlement_find_request_entry(const struct docket *d);
/* Returns the defendant's current reply to the settlement request: the reply with the latest date,
 * and within a day the one recorded last. Its result is RESULT_CONFIRMED or RESULT_DECLINED. */
const struct docket_entry *settlement_find_party_reply(const struct docket *d, int party_number);
/* Counts the replies of participant number `party_number` to the newest settlement request. */
size_t                     settlement_count_party_replies(const struct docket *d, int party_number);
/* Returns the docket entry recording that the plaintiff agreed to settlement terms at a hearing.
 * The hearing's transcript is attached to it. The plaintiff need not have requested a settlement
 * before. */
const struct docket_entry *settlement_find_plaintiff_consent(const struct docket *d);

/* Whether the party has refused the settlement (调解书) after the court issued it. The refusal no
 * longer counts once the party is served or the settlement is recorded as effective. */
bool settlement_party_has_backed_out(const struct court_case_progress *c, int party_number);
/* Whether any defendant has backed out of the court-approved settlement (调解书), so that it has no
 * effect and the case is still to be decided. */
bool settlement_is_void(const struct court_case_progress *c);
/* Returns the docket entry of the newest refusal of the settlement by a defendant, if that refusal
 * still applies; otherwise NULL. Does not read c->roles. */
const struct docket_entry *settlement_find_refusal_still_in_effect(
    const struct court_case_progress *c);
/* Whether the court has yet to act on the settlement request, and participant number `party_number`
 * has not replied to that request. */
bool settlement_awaits_party_reply(const struct court_case_progress *c, int party_number);

/* Returns why a defendant cannot reply to the settlement request, or NULL if a reply is possible.
 * `given_on` is the reply's date; the year 0 means now. */
const char *settlement_why_reply_barred(const struct court_case_progress *c, struct date given_on);
