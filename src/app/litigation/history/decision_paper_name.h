/* What the bank's papers call a suit's decision. A ledger may give its day without its kind. The
 * deadlines then follow a judgment, which is the safer reading, but no paper calls it one. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* An import appends this to the reason of such a decision's entry. */
#define PAPER_UNSTATED_REASON "；结案方式不详"
/* Notes in suit->judgment_json whether the decision's newest entry is of that sort. */
void decision_paper_name_note_unstated(const struct loan_facts *f, struct suit_in_history *suit);
/* Returns 民事判决书, 民事调解书, or 裁判文书 if nobody has said which. */
const char *decision_paper_name(const struct loan_history *h, const char *suit);
