/* Whose personal paper a record is. Identity papers, identity checks, credit reports and signed
 * authorisations carry a person's identity number, so no other party may download them. The court's
 * page and the bank's phone pages both decide by this rule. Pure. */
#pragma once
#include "base/bytes.h"

/* An absent text is empty. */
struct personal_record {
    struct bytes kind, image_kind;
    struct bytes title;     /* of the paper made for the suit that shows the record */
    struct bytes listed_as; /* the item's name in the evidence list */
    struct bytes subject_name, subject_number;
};
struct personal_reader {
    struct bytes number;   /* empty if only his name is known, as of a firm's head */
    struct bytes names[3]; /* his own, and those of the firm for which he stands */
};
enum personal_owner {
    PERSONAL_NOBODY, /* the record is no personal paper */
    PERSONAL_READER,
    PERSONAL_ANOTHER,
    PERSONAL_UNNAMED, /* the record does not say whose it is */
};
enum personal_owner personal_paper_owner(const struct personal_record *r,
                                         const struct personal_reader *reader);
/* Whether a file with this name is a personal paper. */
bool                personal_paper_is_named(struct bytes name);
