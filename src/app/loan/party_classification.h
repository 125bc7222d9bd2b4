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
