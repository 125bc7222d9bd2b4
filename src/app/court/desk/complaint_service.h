/* Finds in the docket when the complaint reached the borrower. A loan that the complaint declares
 * due falls due on that day. The bank follows the same rule (history/due_by_complaint.h). */
#pragma once
#include "app/court/desk/case_disputed_issues.h"

/* Returns the day of the first service on the contract's borrower. If others are sued in his place,
 * it is the day by which all of them were served. The day is absent until then. */
struct date complaint_service_on_borrower(const struct case_dispute *c);
