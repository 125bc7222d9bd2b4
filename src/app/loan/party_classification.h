/* Classifies a loan's party as a person, sole trader or firm. Having an identity number or a credit
 * code does not settle this, because records of both firms and persons may carry both. */
#pragma once
#include "app/loan/loan_facts_from_records.h"

struct party_role_and_type {
    /* The party's role in a suit: "borrower", "guarantor" or "owner" (of collateral). NULL: not a
     * party to the contract. */
    const char *role;
    const char *kind;             /* "person", "firm" or "trader". */
    bool        is_main_borrower; /* The main borrower, as opposed to a co-borrower or surety. */
};
struct party_role_and_type party_role_and_type_of(const struct loan_facts     *f,
                                                  const struct voucher_record *party);
/* Returns the credit code of a firm or sole trader, or the identity number of a person. */
struct bytes               party_id_or_credit_code(const struct loan_facts     *f,
                                                   const struct voucher_record *party);

struct recorded_field {
    const struct voucher_record *record;
    const char                  *field;
};
/* Finds the identity number of a sole trader's operator. A party's record for the business licence
 * need not have it, since the contract does. Returns the party's own field if no record has it. */
struct recorded_field party_find_operator_number(const struct loan_facts     *f,
                                                 const struct voucher_record *shop);

/* Finds the record, pushed together with the contract, that names this person a co-borrower. NULL:
 * there is none. */
const struct voucher_record *party_find_signing_co_borrower(const struct loan_facts *f,
                                                            struct bytes             id_number);
