/* Finds the rulings (裁定) in a docket, and what each means for one party: whether it was served on
 * the party, and until when the party may appeal. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"

enum ruling_kind {
    RULING_NONE,
    RULING_JURISDICTION,
    RULING_JURISDICTION_FINAL,
    RULING_DISMISSAL,
    RULING_WITHDRAWAL,
    RULING_DEEMED_WITHDRAWAL,
    RULING_REMAND,
    RULING_APPEAL_DISMISSAL, /* These two also set the first judgment aside. */
    RULING_APPEAL_WITHDRAWAL,
    RULING_CORRECTION,
    RULING_OTHER, /* any other ruling; only its text and PDF say what it is about */
};
enum ruling_kind ruling_kind_of(const struct court_case_progress *c, const struct docket_entry *e);
/* Whether `e` is a ruling that follows the standing decision, and whose service names it. */
bool ruling_follows_decision(const struct court_case_progress *c, const struct docket_entry *e);
static inline bool ruling_is_of_appeal_court(enum ruling_kind kind)
{
    return kind >= RULING_REMAND && kind <= RULING_APPEAL_WITHDRAWAL;
}
/* Returns the API name, such as "jurisdiction". */
const char *ruling_kind_name(enum ruling_kind kind);

/* A court ruling as it concerns one party. A date in the year 0 is absent. The pointers point into
 * the docket. */
struct party_ruling_status {
    enum ruling_kind           kind;
    const struct docket_entry *entry;
    const char                *pdf_hash; /* the SM3 hash of the ruling's PDF, or "" */
    /* The ruling was served on the party, was appealed by the party, or has taken effect. Until
     * then the party must not be shown what the ruling says. */
    bool                       is_visible_to_party;
    /* Whether the party may appeal the ruling. Also false for an unclassified ruling
     * (RULING_OTHER), where that is unknown. */
    bool                       is_appealable;
    /* Some party has appealed the ruling and has not withdrawn the appeal. */
    bool                       is_appealed;
    struct date                served_on, appeal_by, appealed_on;
};
/* Returns the status of the ruling in docket entry `e` for one party: whether it was served, and
 * until when it can be appealed. If the entry is no ruling, the result has the kind RULING_NONE. */
struct party_ruling_status ruling_status_for_party(const struct court_case_progress *c,
                                                   const struct docket_entry *e, int party_number);
/* Returns what the ruling in docket entry `e` means for a defendant with several participant
 * numbers, given as the bit mask `party_mask`. The earliest service counts. */
struct party_ruling_status ruling_status_for_party_mask(const struct court_case_progress *c,
                                                        const struct docket_entry        *e,
                                                        uint64_t party_mask);
/* Returns the newest ruling that a defendant may see. party_mask has a bit for each of the
 * defendant's participant numbers. Rulings of unknown type are hidden, as they could reveal an
 * asset freeze. */
struct party_ruling_status ruling_find_newest_visible_to_party(const struct court_case_progress *c,
                                                               uint64_t party_mask);
