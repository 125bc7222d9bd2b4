/* Determines which party a letter (loan.notice), repayment or status record is about. The number in
 * `party.id_number` decides. The name in `party.name` decides only if exactly one party has it. The
 * module does no I/O. */
#pragma once
#include "app/loan/loan_party_roles.h"
#include "litigation/memory_pool.h"

#define PARTY_NUMBER_FIELD "party.id_number"

/* Returns whether two of the loan's parties have this name. A sole trader also goes by its
 * operator's name. */
bool loan_has_two_parties_named(const struct loan_facts *f, struct bytes name);
bool loan_has_parties_with_same_name(const struct loan_facts *f);

/* Returns the identity number of the party that the record is about, or an empty value. If a
 * letter's record has only an ambiguous name, the number is taken from another record of the same
 * letter. */
struct bytes record_party_id_number(const struct loan_facts *f, const struct voucher_record *r);
/* Returns the name of the record's party, with a suffix if needed to tell namesakes apart. The
 * result is the bare name if the record has no identity number, and "" if the record names
 * nobody. */
const char  *record_party_display_name(const struct loan_facts *f, const struct voucher_record *r,
                                       struct memory_pool *pool);

enum record_person_match {
    RECORD_NAMES_NOBODY, /* The record names no party, so it is taken to be about the borrower. */
    RECORD_NAMES_PERSON, /* The record names this person or this person's firm. */
    RECORD_NAMES_PERSON_OR_NAMESAKE,
    RECORD_NAMES_ANOTHER
};
enum record_person_match record_match_against_person(const struct loan_facts          *f,
                                                     const struct voucher_record      *r,
                                                     const struct person_role_in_loan *person);
