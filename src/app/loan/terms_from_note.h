/* The terms that an imported contract's record has only from its note, because the sheet lacked
 * them. The calculation may use them, but no paper may state them as agreed. */
#pragma once
#include "app/loan/loan_facts_from_records.h"

#define TERMS_FROM_NOTE_FIELD "from_note" /* it has their labels, separated by 、 */

struct term_from_note {
    const char *field, *label;
    bool        is_in_complaint; /* otherwise a complaint states the note's own */
};
enum { TERMS_FROM_NOTE = 5 };
extern const struct term_from_note terms_from_note[TERMS_FROM_NOTE];

/* Whether the contract's record, which may be NULL, says that it has this field from its note. */
bool terms_from_note_lists(const struct loan_facts *f, const struct voucher_record *contract,
                           const char *field);
/* Whether it does, and only imports have set the field since. */
bool terms_from_note_is_unconfirmed(const struct loan_facts     *f,
                                    const struct voucher_record *contract, const char *field);
