/* What a judgment or a settlement in court has given the bank, what has come in since, and what is
 * still owed under it. Money is yuan as text. It is JSON:
 *
 *   paper decided_on    民事判决书 or 民事调解书, and its day
 *   is_entered          staff have entered its operative part (判项). Without that the members
 *                       after `asked` are absent, and no sum may be said to be judged
 *   effective_on pay_by absent while they are not known
 *   asked given         {"principal", "interest", "penalty", "compound", "costs", "total"}: as the
 *                       court last had the claim, and as it was judged; `given` also has `fee`
 *   is_less             less was given than asked, or somebody was freed
 *   liable              [{"key", "name", "part", "max"?}]; key as in loan_life.h; part is debtor,
 *                       joint, general or none
 *   orders              the operative part in sentences, less what was paid
 *   came_in recovered   [{"on", "amount", "way", "by"?}] since the filing, and their sum
 *   owed                on the day: {"principal", "interest", "delay", "costs", "total", "daily"};
 *                       delay is the doubled interest of 民诉法264
 *   leads               [{"party", "says"}]: what is known of property (财产线索) */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation.h"
#include "base/date.h"
#include "store/litigation/suit.h"

/* Outside of a transaction. life: loan_life.h. *out: a new reference. GZ_MISSING: the suit has not
 * been decided on its merits. */
enum gz_err judged_debt_read(const struct litigation *l, const struct suit *s, const json_t *life,
                             struct date day, json_t **out);
