/* Compares a loan's current claim with the one calculated when its suit was drafted. Pure. */
#pragma once
#include "litigation/loan/loan_claim.h"

struct screening_result_in_draft_suit {
    /* `code` identifies the pre-filing problem. `note` is its loan note's number, or empty. */
    struct bytes        code, note;
    size_t              records_n;
    const struct bytes *records; /* the event IDs of the records concerned */
};
/* The parts of a loan's claim calculation that are stored with a drafted suit, to detect later
 * changes. */
struct loan_claim_saved_with_draft_suit {
    struct date                                  day;
    struct hash                                  records_digest;
    struct bytes                                 balances; /* as in struct loan_basis */
    struct loan_sums                             claimed;  /* all zero if there was no claim */
    size_t                                       findings_n, parties_n;
    const struct screening_result_in_draft_suit *findings;
    const struct loan_party                     *parties;
};

/* The ways in which a loan has changed since its suit was drafted: bit flags, in reporting
 * order. */
enum loan_change_kind {
    LOAN_CHANGE_SETTLED = 1 << 0,       /* nothing is overdue any more */
    LOAN_CHANGE_NEWLY_BLOCKED = 1 << 1, /* screening now finds a new problem that blocks the suit */
    LOAN_CHANGE_PARTIES = 1 << 2,
    /* Recalculating the drafted suit's claim from the current records gives other amounts, or no
     * claim. */
    LOAN_CHANGE_AMOUNTS = 1 << 3,
    LOAN_CHANGE_REPAID = 1 << 4, /* new payments total more than LOAN_LITTLE_FEN */
};
struct loan_changes_since_suit_draft {
    /* True if the loan's records have not changed since the suit was drafted; nothing is
     * recalculated then. */
    bool             are_records_unchanged;
    unsigned         change_kinds; /* a mask of enum loan_change_kind; 0: no relevant change */
    int64_t          repaid_since; /* fen repaid on or after the suit's calculation date */
    /* True if the claim could be recalculated from the current records, as of the suit's original
     * calculation date. */
    bool             has_recalculated;
    struct loan_sums recalculated, at_drafting;
};

/* Compares a drafted suit with `now`, the current result of loan_calculate_claim for q. GZ_LIMIT:
 * the loan is too large to recalculate, and *why gives the reason. */
enum gz_err loan_find_changes_since_suit_was_drafted(
    const struct loan_calc_input *q, const struct loan_calc_result *now,
    const struct loan_claim_saved_with_draft_suit *suit, struct loan_changes_since_suit_draft *out,
    const char **why);
/* Whether the new payments are large enough to change the suit. `known` is the part of
 * s->repaid_since, in fen, that has been dealt with. */
bool loan_changes_have_material_payments(const struct loan_changes_since_suit_draft *s,
                                         int64_t                                     known);
/* Whether this screening result blocks the suit and is new since the suit was drafted. Results
 * about a settled loan or a payment made today never count as new, because those changes are
 * reported separately. */
bool loan_problem_newly_blocks_filing(const struct loan_screening_result            *result,
                                      const struct loan_claim_saved_with_draft_suit *at_drafting);
