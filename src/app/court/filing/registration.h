/* What the court has registered of a case: cause, amount, and who the parties are. A clerk may
 * correct these values. The line that was handed in stays as it is; corrections lie sealed beside
 * it and are laid over it for whoever looks. */
#pragma once
#include "app/court/court_desk.h"

/* line: as supplemented.h. A new list [{"at": JSON pointer, "label", "value"}]; NULL: no memory. */
json_t     *registration_values(const json_t *line);
/* In a transaction. changes: {pointer: value}; line gets them too. GZ_MALFORMED, with *why: there
 * is no such value, it cannot be so, or it is so already. */
enum gz_err registration_correct(const struct court_desk *d, const struct filing_row *f,
                                 json_t *line, const json_t *changes, struct buf *why);
/* [{"at_ms", "changes": [{"at", "label", "before", "value"}]}], the oldest first. */
enum gz_err registration_corrections(const struct court_desk *d, const struct filing_row *f,
                                     json_t **out);
/* A correction gives way where an amendment has changed that value since. */
enum gz_err registration_lay_over(const struct court_desk *d, const struct filing_row *f,
                                  json_t *line);
/* In a transaction: the suit is known again by the parties of this line. */
enum gz_err registration_mark_parties(const struct court_desk *d, const struct filing_row *f,
                                      json_t *line);
/* A reason goes into the status, which has no personal data: in text the names, numbers and
 * addresses of line's parties become words such as 被告一. */
enum gz_err registration_mask(const json_t *line, struct buf *text);

/* Where the question stands whether it should have been accepted, by the docket. */
enum referral { REFERRAL_NONE, REFERRAL_OPEN, REFERRAL_DISMISSED };
enum referral registration_referral(const struct filing_row *f);
