/* The sums that one defendant is told. While the suit is undecided they are the contract's; once it
 * is decided they are the judgment's or none, so that what was asked never passes for what was
 * judged. It is JSON:
 *
 *   payments   [{"on", "amount", "is_remitted"}] that the complaint has not counted
 *   owed       {"today", "tomorrow", "delay"}; delay: the doubled interest in today's sum. null:
 *              it cannot be said, the debt is sold, he is freed, or he has paid his limit
 *   judged     {"part", "limit", "limit_left"?, "total", "asked", "fee", "pay_by", "remitted"?},
 *              as in judged_debt.h. null: he does not have the decision, it is not entered,
 *              or does not name him */
#pragma once
#include "app/litigation/filing/party_pay.h"
#include "app/litigation/judged/judged_debt.h"
#include "app/litigation/litigation.h"

/* Outside of a transaction and of the key gate. *out: a new reference. */
enum gz_err party_debt_read(const struct litigation *l, const struct party_loan *loan,
                            json_t **out);

struct party_judgment {
    const struct judged_debt *today;
    struct money              tomorrow; /* what the whole judgment comes to then */
    struct party_keys         keys;
};
/* Sets the members of debt by them, as far as he may be told. */
enum gz_err party_debt_judge(const struct party_judgment *j, const struct party_standing *at,
                             json_t *debt);
