/* The payment plan that a plaintiff asks the court to confirm in a settlement (调解书). The plan is
 * sent as the JSON field `settlement` of a filing (app/requested_settlement_json.h). Amounts are in
 * fen, and days count from 1970. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/case/court_case_progress.h"
#include "litigation/judged/operative_part.h"

struct requested_settlement_plan {
    /* The requested terms, in the same format as a judgment's. A request has only instalments, the
     * consequence of default, the liable parties, other clauses, the last day of interest and
     * optionally the principal. It states no interest or penalty. */
    struct operative_part terms;
    bool                  names_principal;
    struct date           agreed_on;
    /* The item number of the settlement agreement in the request's evidence list. */
    int64_t               agreement_exhibit_no;
};

int64_t             settlement_instalments_total_fen(const struct operative_part *t);
/* Returns the liability of participant number `party_number` under the terms. It is LIABLE_UNNAMED
 * if the terms do not name that party. */
struct liable_party settlement_liability_of_party(const struct operative_part *t, int party_number);

/* Whether the settlement terms that the court approved match those that the plaintiff requested.
 * The judge may break the total down and allocate the court fee without causing a mismatch.
 * Defendants who were dropped from the suit are not compared. */
bool settlement_terms_match_request(const struct operative_part      *requested,
                                    const struct operative_part      *approved,
                                    const struct court_case_progress *c);

/* Returns the Chinese clause on what follows if an instalment is missed, without a full stop. */
const char *settlement_missed_instalment_clause(const struct operative_part *t);
/* Appends the Chinese clause that states a defendant's liability and follows the name, such as
 * 对上述款项承担连带责任 (is jointly liable for the above sums). */
enum gz_err liable_party_append_liability_text(struct liable_party p, struct buf *out);
/* Appends the instalments as Chinese text of the form "on DATE repay AMOUNT yuan", separated by
 * semicolons. Settlement records store their payment plan in this form. */
enum gz_err settlement_instalments_append_text(struct dated_sums instalments, struct buf *out);
