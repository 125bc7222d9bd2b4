/* What a complaint pleads about the facts on which the award depends. A fact comes from its element
 * (award_elements.h), or from the sentences if the filing lacks the element. It is unread if
 * neither gives it or if they contradict each other, and the judge must then be asked. */
#pragma once
#include "app/court/defendant_details_in_complaint.h"
#include "app/court/complaint_prose.h"

struct pleaded_limit  pleaded_facts_limit(const struct filed_suit_defendant_view *guarantor);
/* Returns the guarantee period in months, 0 if none was agreed, or PLEADED_UNREAD. */
int                   pleaded_facts_months(const struct filed_suit_defendant_view *guarantor);
/* Returns whether the defendant is sued only up to the estate of a borrower or guarantor. */
enum pleaded_heirship pleaded_facts_heirship(const struct filed_suit_defendant_view *defendant);
/* Returns the days of a year for interest, or 0 if they are unread. */
int                   pleaded_facts_day_base(const json_t *elements);
/* Returns the day on which the acceleration notice arrived. Its year is 0 if it is unread. */
struct date           pleaded_facts_notice_day(const json_t *elements);
/* Whether the plaintiff files a statement of its books (欠款明细) as the ground of its sums. */
struct filing_content;
bool        pleaded_facts_are_on_books(const struct filing_content *filing);
/* Returns the label of a filed document. A claim on the books has a statement of its debt in the
 * slot of the interest calculation. */
const char *pleaded_facts_label_document(const struct filing_content *filing, const char *slot,
                                         const char *usual_label);
