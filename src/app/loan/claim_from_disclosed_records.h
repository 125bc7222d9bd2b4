/* Calculates a loan's claim from nothing but its records, for a court to which they were disclosed.
 * The calculation is the same as the bank's. */
#pragma once
#include <jansson.h>

#include "base/date.h"
#include "base/money.h"
#include "document/voucher.h"

/* Calculates the claim from disclosed records, up to the day before `cutoff`. `costs` is a JSON
 * array or NULL. *out is the calculated claim as JSON, with two more fields: "question" is the
 * calculation's input, and "drawn" is the sum lent on the claimed loan notes.
 * `served_on`, unless absent, is the day on which the service of a complaint made the loan due.
 * GZ_MISSING: the records give no claim. GZ_LIMIT: the loan is too large.
 * GZ_MALFORMED: the costs are invalid, or a record hides a needed field. */
enum gz_err claim_from_disclosed_records(const struct voucher *records, struct date cutoff,
                                         struct date served_on, json_t *costs, json_t **out);
/* Return the newest calculation exhibit (利息计算表 or 欠款明细) or NULL, and one of its fields. */
const struct voucher_record *claim_from_disclosed_exhibit(const struct voucher *v);
struct bytes claim_from_disclosed_exhibit_field(const struct voucher *v, const char *field);
/* Whether the penalty interest in `claim` (may be NULL) rests on the surcharge that the calculation
 * exhibit states, which is only the plaintiff's word. */
bool         claim_from_disclosed_uses_stated_surcharge(const json_t *claim);
/* Whether nothing gives or lets one assume the penalty rate, so that `claim` (may be NULL) counts
 * only the contract's rate. */
bool         claim_from_disclosed_lacks_penalty_rate(const json_t *claim);

/* What a court knows of the balances from which a claim starts. */
struct disclosed_books {
    struct bytes balances; /* the text of loan_basis_encode; borrowed */
    struct date  day;      /* of the newest one; absent if all notes start from their records */
    bool         reserves_interest, has_current_rate; /* as in struct suit_on_books */
    struct money unexplained;                         /* as in struct note_books */
};
/* Reads them from `claim`. If that is NULL, the exhibit among `records` gives only their days. */
struct disclosed_books claim_from_disclosed_books(const json_t         *claim,
                                                  const struct voucher *records);
/* Finds a note's index in `claim` (may be NULL). GZ_MISSING: the note is not claimed. */
enum gz_err  claim_from_disclosed_find_note(const json_t *claim, struct bytes normalised_no,
                                            size_t *out);
/* Returns the number of the claim's note with this index, as its record has it. */
struct bytes claim_from_disclosed_note_number(const json_t *claim, size_t index);
