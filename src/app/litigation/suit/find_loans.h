/* Searches loans for staff by the beginning of a name, or by a contract, loan note, identity,
 * licence or telephone number. A firm's leading place name may be omitted, and a number's last four
 * digits are enough. Spaces, dashes, brackets, character width, case and variant Chinese characters
 * make no difference.
 * The search index only yields candidates, which are then matched against sought_values.h.
 * Callers must not hold the lock against encryption key changes. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "compliance/permission_table.h"
#include "store/people/loan_index.h"

enum {
    FIND_TEXT_MAX = 300, /* The longest search text, in bytes. */
    FIND_LOANS_MAX = 50, /* The most search results that a page shows. */
};

/* Appends the normalised form of the text, which the search compares. */
enum gz_err loan_search_normalise_text(struct bytes text, struct buf *out);

/* The value of a loan that matched the search. */
struct loan_search_match {
    /* Describes the match to the user, such as a guarantor's name and masked phone number. */
    struct bytes display_text;
    struct bytes evidence_number; /* of the matching record, or empty */
    /* The field (sought_values.h) whose value `display_text` shows masked, or NULL. */
    const char  *masked_field;
};
struct loan_search {
    const struct bank               *bank;
    struct db                       *db;
    const struct permission_request *permit; /* Limits the results to the user's access scope. */
    void                            *ctx;
    /* Called for each result. f holds the loan's contracts, parties and drawdowns. */
    enum gz_err (*found)(void *ctx, const struct loan_facts *f,
                         const struct loan_search_match *match);
    size_t loans_max;
};
/* Calls s->found for at most s->loans_max matching loans: full matches before partial ones, newest
 * first. *has_more: further loans may match. GZ_MALFORMED (see *why): the text is too short. */
enum gz_err loans_find(const struct loan_search *s, struct bytes text, bool *has_more,
                       struct buf *why);

/* Calls s->found, without a match, for each loan whose index entry has this whole number. It calls
 * it for none if more than s->loans_max have it. */
enum gz_err loans_find_by_whole_number(const struct loan_search *s, struct bytes number);

/* A loan stays under the number that was first recorded. If a correction has given a loan this
 * contract number, this appends the first one. It checks nobody's access. */
enum gz_err loan_search_undo_correction(const struct bank *bank, struct db *db,
                                        struct bytes contract_no, struct buf *out);

/* Indexes the next few loans that have changed. *is_behind: more loans may be waiting. */
enum gz_err loan_search_index_update(const struct bank *bank, struct db *db, bool *is_behind);
/* Like loan_search_index_update, for read-only requests. If the database cannot be written at the
 * moment, it sets *is_behind instead of failing. */
enum gz_err loan_search_index_update_if_writable(const struct bank *bank, struct db *db,
                                                 bool *is_behind);
