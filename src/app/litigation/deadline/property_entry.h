/* Lets staff enter what only the case's property needs: a thing's value, the result of an auction,
 * the ruling on a sale, a freeze that becomes the first, and that two things are one or two.
 * revoke_manual_loan_event takes such an entry back. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"

/* The input's `event` names one of `property_forms`, and `pick` says what the entry is about
 * (property_naming.h). The optional field `replaces` names the record that it corrects. */
enum gz_err property_entry_enter(struct deadline_action_request *x);
/* Whether staff may correct the entry, which they can otherwise only revoke. */
bool        property_entry_may_be_corrected(const struct manual_entry *entry);
