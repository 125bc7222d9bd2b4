/* The elements (要素) of a filing that give as data what the complaint says in sentences, and on
 * which the award depends. A platform with COURT_CAN_TAKE_AWARD_ELEMENTS takes them whatever its
 * filing rules list. Since they are elements, a supplement or amendment replaces them together with
 * the sentences. Pure. */
#pragma once
#include "base/bytes.h"

enum award_element {
    AWARD_ELEMENT_LIMIT,           /* A guarantee's limit in fen; 0: it has none. */
    AWARD_ELEMENT_PRINCIPAL_LIMIT, /* The same, if interest and costs come on top. */
    AWARD_ELEMENT_MONTHS,          /* The guarantee period; 0: none was agreed. */
    AWARD_ELEMENT_HEIRS,           /* Names. From here to the clauses, the values are texts. */
    AWARD_ELEMENT_PAYEE_ACCOUNT,   /* Text that tells a defendant where to pay the award. */
    AWARD_ELEMENT_PAYEE_PHONE,
    AWARD_ELEMENT_ACCELERATION_CLAUSE, /* This and the next name a clause of the contract. */
    AWARD_ELEMENT_COSTS_CLAUSE,
    AWARD_ELEMENT_DAY_BASE,
    AWARD_ELEMENT_NOTICE_DAY, /* The day on which the acceleration notice arrived, from 1970. */
    /* The next two need COURT_CAN_READ_DUE_BY_COMPLAINT as well. */
    AWARD_ELEMENT_DUE_BY_COMPLAINT, /* 1 if this complaint declares the loan due, else 0. */
    AWARD_ELEMENT_SERVICE_DAY,      /* The day on which such a complaint was served, from 1970. */
    AWARD_ELEMENTS,
};
enum { AWARD_ELEMENT_MONTHS_MAX = 1200 };

const char        *award_elements_name(enum award_element e);
/* Returns the Chinese sentence that tells a filer how to write the element. */
const char        *award_elements_hint(enum award_element e);
/* Finds the element of a key such as "guarantee_limit.2". Returns AWARD_ELEMENTS for any other. */
enum award_element award_elements_find(struct bytes key);
/* Returns the element's value, or -1 if the text is not valid for it. */
int64_t            award_elements_decode(enum award_element e, struct bytes text);
