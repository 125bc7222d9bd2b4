/* Looks up a loan's parties by identity number, display label or name. A name matches only if
 * exactly one party has it. Each lookup returns the party's identifier, or NULL. */
#pragma once
#include "app/loan/loan_claim_calculation.h"
#include "litigation/loan_event.h"

struct loan_history;
struct party_in_history {
    const char                           *key, *name; /* events refer to the party by `key` */
    const char                           *label; /* the display name, which tells namesakes apart */
    bool                                  is_guarantor;
    bool                                  is_owner; /* He has only provided collateral. */
    /* Staff have marked him 不列为被告, and perhaps as entered by mistake. He then is no party, and
     * stays in the list only because stored entries name him. */
    bool                                  is_omitted, is_mistaken;
    /* His identity number or credit code today, as a court lists him, or NULL. It is not cached. */
    const char                           *number;
    enum loan_event_multiple_choice_value mode; /* joint or general guarantee */
    /* The guarantee's maximum amount in fen, or 0 if it has none. The field is not stored in the
     * history's cache. */
    int64_t                               max_guarantee_fen;
    /* The latest maturity to which a guarantor has consented in writing. It is not cached. */
    struct date                           consented_until;
    /* The day of the last demand for payment to this party, if its delivery is unproved. */
    struct date                           unproved_on;
    /* The day of the party's death or deregistration. It is set only once a suit about the loan is
     * decided. */
    struct date                           gone_on;
    /* The party's aliases: other and former names and identity numbers. */
    struct identifier_list                known_as;
};
/* A record that names a party by a name that several parties share, or with a stranger's number.
 * Since it is unclear who is meant, the record does not restart any limitation period. */
struct ambiguous_party_record {
    /* The record's evidence number, the display name of the record's kind, and the party's name
     * that is ambiguous. */
    const char *record_id, *kind_label, *name;
    struct date on;
    /* True if the record is a money transfer entered by staff. Such a record cannot be corrected;
     * it must be entered again. */
    bool        is_transfer;
};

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

/* Sets each party's display label, which tells apart parties with the same name. Call this once all
 * parties are known. */
void loan_history_label_parties(struct loan_history *h);
/* Finds the loan's records that use a name shared by several parties, and stores them and their
 * earliest date in `h`. Call this after staff's entries have been added to the suits. */
void find_records_naming_party_ambiguously(struct loan_history *h, const struct loan_facts *f,
                                           const struct loan_calc_result *a);
