/* The page 人员与权限 as a worklist (data/api/pages/bank/process.json). */
#pragma once
#include "app/people/staff_form.h"

/* The office has been read, and its `by` is the viewer. */
enum gz_err accounts_view(const struct staff_office *o, const struct staff_site *site,
                          json_t **out);
/* The Chinese name of the event with this code, or NULL. */
const char *accounts_event_label(const char *code);
/* True if the office's person could cause this event now, given suitable answers. */
bool        accounts_offer(const struct staff_office *o, const struct staff *s,
                           enum account_event_kind kind);
/* The same for an action on the whole list, which covers only accounts that were never activated.
 */
bool        accounts_offer_together(const struct staff_office *o, const struct staff *s,
                                    enum account_event_kind kind);
