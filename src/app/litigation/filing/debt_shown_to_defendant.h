/* The amounts that one defendant is shown. They follow the contract while the suit is undecided.
 * Afterwards they follow the judgment or are absent, so that the sum claimed is never mistaken for
 * the sum awarded. The result is JSON: *
 * - payments: [{"on", "amount", "is_remitted"}], those that the complaint has not counted.
 * - owed: {"today", "tomorrow", "delay"}, where delay is the doubled interest for late payment in
 * today's sum. It is null if the sum is unknown, the debt is sold, or the defendant is not liable
 * or has paid up to the limit of liability.
 * - judged: {"part", "limit", "limit_left"?, "total", "asked", "fee", "pay_by", "remitted"?}, as in
 * judgment_debt_summary.h. It is null if the decision is not served on the defendant, is not
 * entered, or does not name the defendant. */
#pragma once
#include "app/litigation/filing/payment_instructions.h"
#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/litigation_context.h"

/* Calculates the amounts that one defendant is shown. *out receives them as a new JSON reference.
 * The caller must be in no transaction and must not hold the lock on the keys (bank->gate). */
enum gz_err defendant_debt_calculate_json(const struct litigation_context     *l,
                                          const struct loan_as_seen_by_debtor *loan, json_t **out);

struct defendant_judgment_debt {
    const struct judgment_debt_summary *debt_today;
    struct money                total_tomorrow; /* the total under the judgment as of tomorrow */
    struct party_keys_of_person keys;
};
/* Sets the amounts in the JSON object `debt` from the judgment, leaving out those that this
 * defendant may not know. */
enum gz_err defendant_debt_set_judgment_fields(const struct defendant_judgment_debt *judgment_debt,
                                               const struct defendant_case_status   *status,
                                               json_t                               *debt);
