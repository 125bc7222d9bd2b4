/* Whose is a scanned paper, and does it agree with what was fixed of the loan? Pure. */
#pragma once
#include <jansson.h>

#include "app/loan/collected_card.h"
#include "app/loan/loan_facts.h"

/* Texts live with the facts. Where the loan has nobody of that paper, the subject is the borrower
 * and result 不通过: then it shows nothing of him. */
struct scan_subject {
    struct bytes name, id_number, credit_code;
    const char  *result; /* 通过, 不通过, or 未比对 where there is nothing to compare */
    const char  *doubt;  /* why a person has to decide, as a sentence; NULL: nobody has to */
};
/* read: the JSON of recognition.h. */
struct scan_subject scan_subject_of(const struct loan_facts *f, const json_t *read);

/* What was read under this name; "": nothing. */
const char                  *scan_value(const json_t *read, const char *name);
/* The party whose number and name a card or licence has, but for rare characters; texts:
 * {name: text}. NULL: nobody. */
const struct voucher_record *scan_holder(const struct loan_facts *f, const struct card_paper *c,
                                         const json_t *texts);
/* Appends a sentence for each paper of the file but the first: where it lies and whose it is. */
enum gz_err scan_tell_further(const struct loan_facts *f, const json_t *read, struct buf *out);

/* The newest picture of the identity card of a person, or of the licence of a firm, with this
 * number; one that was fixed with the loan before one that was found for the suit. NULL: none. */
enum image_owner { IMAGE_OF_PERSON, IMAGE_OF_FIRM };
const struct voucher_record *identity_image(const struct loan_facts *f, enum image_owner owner,
                                            struct bytes number);
/* May that be why there is none: a party has none, and one was fixed that agrees with nobody? */
bool identity_image_is_misread(const struct loan_facts *f, enum image_owner owner);
/* As record_holds, for the two kinds of scanned papers, which take each other's place. */
bool scan_holds(const struct loan_facts *f, const struct voucher_record *r, const char *kind);
