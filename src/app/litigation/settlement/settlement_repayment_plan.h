/* Defines the form for proposing a monthly repayment plan, and describes such plans and their
 * progress for the web UI. */
#pragma once
#include "app/form/input_form.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"

enum { SETTLEMENT_PARTS_MAX = 60, SETTLEMENT_START_DAYS_MAX = 366 };

/* Defines the form fields of a repayment plan: total amount, number of instalments, and the first
 * instalment's date and amount. If the form has a submitted body, reads the fields instead. */
void        settlement_plan_define_form(struct form *form, struct money owed);
/* Reads a repayment plan from the submitted form `body` into *out, with the instalments allocated
 * in `pool`. The instalments are equal, except for a first amount that the form names, and for the
 * last, which takes the remainder. GZ_MALFORMED: *why names the wrong fields. */
enum gz_err settlement_plan_read_form(const json_t *body, struct date today, struct money owed,
                                      struct memory_pool *pool, struct settlement_offer *out,
                                      struct buf *why);

/* Returns the deadline for agreeing: 15 days after the offer, or the first instalment's date if
 * that is earlier. */
struct date settlement_offer_deadline(const struct settlement_offer *o);

/* Appends a description of the repayment plan as one Chinese sentence, without a full stop. */
enum gz_err settlement_plan_describe(const struct settlement_offer *o, struct buf *out);
/* These two functions encode a repayment plan and a settlement as new JSON values, in the schemas
 * SettlementPlan and Settlement of data/api/pages/bank/settlement_terms.json. Neither value holds
 * anything that borrowers may not see. */
json_t     *settlement_plan_json(const struct settlement_offer *o, int64_t paid_fen);
json_t     *settlement_encode_for_web_ui(const struct repayment_settlement *s);
/* Returns the settlement's state for the API: "offered", "agreed" and so on, or "mediated" once a
 * court's mediation statement (调解书) has replaced the repayment plan. */
const char *settlement_state_code(const struct repayment_settlement *s);
