/* Finds in the docket when the complaint reached the borrower. A loan that the complaint declares
 * due falls due on that day. The rule is shared with the bank (app/pleaded_declaration.h). */
#pragma once
#include "app/court/desk/case_disputed_issues.h"

/* Whether this defendant must be served for that. */
bool        complaint_service_needs(const struct case_dispute *c, const struct case_defendant *d);
/* Returns the day by which all of those were first served. The day is absent until then. */
struct date complaint_service_on_borrower(const struct case_dispute *c);
