/* The bank's claim as it now stands at the court: the complaint, updated by each supplement and
 * each amendment that the court has received and not refused. Amounts are in fen. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/state/history.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/judged/sued_notes.h"

struct claim_papers;
struct loan_obligations;
struct loan_sources;

struct sued_party {
    const char    *key, *name;
    enum liability liability;
    const char *max_liability; /* the guarantee's maximum, as written in the suit; NULL if none */
    /* The total of the maximums of his collateral. 0: an item has none; -1: he has no item. */
    int64_t     secured_max;
};
struct unamended_claim {
    struct awarded_sums sums;
    int64_t             total;
    struct date         interest_until; /* absent if no amendment has changed the sums */
};
struct filed_claim {
    /* The sums claimed. Their field `fee` is the court fee that the court has charged. */
    struct awarded_sums sums;
    /* The total claimed now, and the total before any amendment. */
    int64_t             total, original_total;
    struct date         interest_until;
    /* The complaint's calculation. A note that is still running falls due on `due_on`, which is the
     * day of the complaint's service or else of the decision. */
    struct sued_notes   notes;
    int32_t             due_on;
    /* The yearly rates in 10⁻¹² once all is due. The single ones are -1 if the notes' rates differ,
     * and compound_rate is 0 if no compound interest is claimed. */
    bool                has_rates;
    struct rate_range   penalty_rates;
    int64_t             penalty_rate, compound_rate;
    /* If the complaint declares the loan due, it claims the penalty rate only from this day of its
     * service, and at least `lowest_rate` before. LOAN_NEVER: the day is unknown; 0: from the
     * start. */
    int32_t             penalty_from;
    int64_t             lowest_rate;
    /* These five members are those of struct contract_interest. */
    int32_t             unpaid_from, overdue_from;
    int64_t             loan_rate;
    struct dated_sums   repaid;
    bool                has_paid_interest;
    int                 days_per_year;
    int         days_to_pay; /* days that the court has allowed for payment; -1 if unknown */
    /* The wording of the claim to priority payment from the collateral, or "" if there is no
     * collateral. */
    const char *collateral_claim;
    struct collateral_names collateral, collateral_owners; /* owners as in security_wording.h */
    /* The suit was entered, or its filed version is unknown, so no sum or rate is known. */
    bool                    lacks_complaint;
    /* An amendment was filed as a PDF only, so its amounts are unknown. */
    bool                    has_unread_amendment;
    /* The loan's newest record when the complaint was drafted, and when the last amendment was. The
     * latter is 0 if there is none. */
    uint64_t                drafted_seq, amended_seq;
    struct unamended_claim  unamended;
    /* Staff added a claim in their own words, which no operative part can be compared with. */
    bool                    has_own_claims;
    bool                    is_on_books;
    const char             *plaintiff; /* its name; "" if unknown */
    struct {
        struct sued_party *all; /* the parties who are still sued */
        size_t             n;
    } liable;
};
/* Calculates the bank's current claim in a suit. The strings and lists in *out point into `history`
 * and `pool`. Whoever has a loaded suit calls filed_claim_read (suit_papers.h). */
enum gz_err filed_claim_of_papers(const struct claim_papers *papers,
                                  const struct loan_history *history, const char *reference,
                                  struct memory_pool *pool, struct filed_claim *out);
/* Does the same while a history is built. GZ_MISSING: the suit has no stored row. */
enum gz_err filed_claim_of_sources(const struct loan_sources *s, const struct loan_history *h,
                                   const char *reference, struct memory_pool *pool,
                                   struct filed_claim *out);
struct pleaded_sums           filed_claim_sums(const struct filed_claim *claim);
struct judged_sums            filed_claim_judged_sums(const struct filed_claim    *claim,
                                                      const struct operative_part *p);
/* Returns how a part would continue the complaint, without the loan's later terms and payments. It
 * is NULL if the part has its own periods. */
const struct continued_claim *filed_claim_continue(const struct filed_claim    *claim,
                                                   const struct operative_part *p,
                                                   struct memory_pool          *pool);
bool                          filed_claim_is_known(const struct filed_claim *claim);
/* Returns the day up to which the complaint, without any amendment, counts interest. */
static inline struct date     filed_claim_day_of_complaint(const struct filed_claim *claim)
{
    return claim->unamended.interest_until.year != 0 ? claim->unamended.interest_until
                                                     : claim->interest_until;
}
bool    filed_claim_loses_priority(const struct filed_claim *claim, const struct operative_part *p);
/* Returns the claim as a new JSON object, in the format of a judgment that grants the claim in
 * full. The parties' identifiers are left out, because they contain identity numbers. */
json_t *filed_claim_encode(const struct filed_claim *a);

/* Reads the notes of a complaint's calculation from a suit's JSON, and writes them in the same
 * shape for the cache. */

/* Reads the members "claim" and "notes". Returns no notes if the suit lacks its calculation. */
struct sued_notes sued_notes_decode(const json_t *suit, struct memory_pool *pool);
/* Returns a new object, or NULL if out of memory. */
json_t           *sued_notes_encode(struct sued_notes notes);

/* Sets *out to the new JSON of an entered suit, with today's court, plaintiff, defendants and
 * collateral. `branch` has the settings of the loan's sub-branch. */
enum gz_err entered_suit_compose(const struct loan_obligations *o, const json_t *branch,
                                 const struct loan_history *h, const char *reference, json_t **out);
