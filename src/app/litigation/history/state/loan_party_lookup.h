/* Looks up a loan's parties by identity number, display label or name. A name matches only if
 * exactly one party has it. Each lookup returns the party's identifier, or NULL. */
#pragma once
#include "app/litigation/history/state/history.h"

struct party_lookup_matches {
    size_t      n;
    /* The keys of the first matching party, and of the first matching party who is not a
     * guarantor. */
    const char *first_key, *first_debtor_key;
};

/* Finds the parties that have this name or identity number. Former names and numbers are tried only
 * if no party's current name or number matches. */
struct party_lookup_matches match_parties_by_name_or_id(const struct loan_history *h,
                                                        struct bytes               text);

/* Whether the record has a party's name with a whole number that is not that party's, nor its
 * representative's. */
bool has_strangers_number(const struct loan_history *h, const struct loan_facts *f,
                          const struct voucher_record *r);

/* Returns the identifier of the party who has, or had, this identity number, display label or name.
 * Returns NULL unless exactly one party matches. */
const char *loan_history_find_party_key(const struct loan_history *h, struct bytes name_or_id);
/* Finds a party by identifier or identity number (`number`), or else by name. Returns the party's
 * identifier, or NULL. */
const char *party_key_by_number_or_name(const struct loan_history *h, struct bytes number,
                                        struct bytes name);
/* Returns the identifier of the borrower whom the loan contract names. */
const char *loan_history_borrower_key(const struct loan_history *h);
/* Returns the identifier of the party that a notice, repayment or status record names, or "" if the
 * record names nobody. */
const char *key_of_party_named_in_record(const struct loan_history *h, const struct loan_facts *f,
                                         const struct voucher_record *r);

/* Sets each party's display label, which tells apart parties with the same name. */
void loan_history_label_parties(struct loan_history *h);

/* These name what a record only mentions. Waivers and cached deadlines refer to them. */
#define UNKNOWN_GUARANTOR "待查明的保证人"
#define UNKNOWN_MORTGAGE  "待查明的抵押物"
