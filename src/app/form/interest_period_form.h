/* Reads the interest of the form for an operative part: the choice `runs` with the rows `periods`.
 */
#pragma once
#include "app/form/input_form.h"
#include "litigation/judged/operative_part.h"

/* Sets p->periods. The sums, their day and the day base must be set. Wrong fields are added to
 * form->errors. */
void interest_period_form_read(struct form *form, struct memory_pool *pool,
                               struct operative_part *p);

#define USUAL_RATE  "须为折合年利率不超过 24% 的利率，如 4.35%、月利率16.1‰、日万分之五、LPR的1.5倍"
#define HIGHER_RATE "文书确定的利率更高的，请写明年、月或日，如 年利率27%，最高 100%"
#define INTEREST_RATE_ADVICE USUAL_RATE "；" HIGHER_RATE
