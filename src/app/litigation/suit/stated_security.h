/* What the records and scans say about one security, and what they leave open. `r` is always the
 * party's record of a guarantor, a mortgagor or a pledgor. */
#pragma once
#include "app/loan/loan_facts_from_records.h"

#define SECURITY_MAXIMUM_WORD "最高额"

enum stated_answer { STATED_NOTHING, STATED_YES, STATED_NO };

/* Whether the security is a clause of the loan contract. A title or a scan of its own says no, and
 * so does another day in a sheet. Otherwise the record's field `in_contract` decides. */
enum stated_answer stated_security_in_contract(const struct loan_facts     *f,
                                               const struct voucher_record *r);
/* Whether it has a maximum amount, even if the amount is not recorded. */
enum stated_answer stated_security_has_maximum(const struct loan_facts     *f,
                                               const struct voucher_record *r);

/* What the scans of a mortgagor or a pledgor hold, as far as their names tell. */
struct security_scans {
    bool has_contract, has_registration, has_title_deed;
    bool has_unnamed; /* a person has assigned a file whose name tells nothing */
};
struct security_scans stated_security_read_name(struct bytes path); /* of one scan */
struct security_scans stated_security_scans(const struct loan_facts *f, struct bytes number);

/* Whether a text such as 未约定 or 未签订 says that there is nothing to name. */
bool         stated_security_is_denial(struct bytes text);
/* Returns a party's agreed title or address, or an empty text if the field denies it. */
struct bytes stated_security_text(const struct loan_facts *f, const struct voucher_record *r,
                                  const char *field);
