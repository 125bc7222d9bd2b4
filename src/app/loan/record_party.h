/* Whom a notice, a repayment or a status is about. The number in `party.id_number` decides. The
 * name in `party.name` decides only if exactly one party has it. Pure. */
#pragma once
#include "app/loan/loan_people.h"
#include "litigation/pool.h"

#define PARTY_NUMBER_FIELD "party.id_number"

/* Whether the records of the loan's parties give this name to two of them. A shop also has the name
 * of its operator. */
bool party_name_is_shared(const struct loan_facts *f, struct bytes name);
bool loan_has_namesakes(const struct loan_facts *f);

/* Empty if the record has no number. A delivery report with a shared name has the number of another
 * report on the same letter. */
struct bytes record_party_number(const struct loan_facts *f, const struct voucher_record *r);
/* The label (party_label.h) of the record's party. It is the bare name if the record has no number,
 * and "" if it names nobody. */
const char  *record_party_label(const struct loan_facts *f, const struct voucher_record *r,
                                struct pool *pool);

enum record_naming {
    NAMES_NOBODY, /* the record is about the borrower */
    NAMES_PERSON, /* or the firm for which he stands */
    NAMES_PERSON_OR_NAMESAKE,
    NAMES_ANOTHER
};
enum record_naming record_names_person(const struct loan_facts *f, const struct voucher_record *r,
                                       const struct loan_person *me);
