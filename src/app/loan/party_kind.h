/* What somebody is whom a record of the loan names as its party: person, shop or firm. A firm's row
 * has its head's number, and that of a person who keeps a firm may have its code. Pure. */
#pragma once
#include "app/loan/loan_facts.h"

struct party_kind {
    const char *role;    /* of a suit: borrower guarantor owner; NULL: no party to the contract */
    const char *kind;    /* person firm trader */
    bool        is_main; /* the contract is his, not one's who owes beside him */
};
struct party_kind party_kind_of(const struct loan_facts *f, const struct voucher_record *party);
/* A firm or shop is known by its credit code, a person by the number of his card. */
struct bytes      party_number(const struct loan_facts *f, const struct voucher_record *party);
