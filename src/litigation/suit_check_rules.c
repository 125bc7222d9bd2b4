/* Checks a suit's amounts, dates and contract clauses before filing. */
#include "litigation/suit_check_rules.h"

#include "litigation/court_document_generator.h"
#include "litigation/suit_claim_amounts.h"

enum {
    CUTOFF_AGE_MAX = 30 /* the most days from the last day of interest to the complaint's date */
};

static enum gz_err add_problem_if_rule_broken(struct suit_document_problems *d, bool is_broken,
                                              enum screening_finding_code rule)
{
    return is_broken ? suit_problem_add(d, rule, (struct bytes){0}, NULL) : GZ_OK;
}

static bool text_contains(struct bytes text, const char *word)
{
    const struct bytes w = bytes_str(word);
    for (size_t i = 0; i + w.n <= text.n; i++)
        if (memcmp(text.p + i, w.p, w.n) == 0) return true;
    return false;
}

static bool suit_has_exhibit_of_kind(const struct suit_facts *s, const char *kind)
{
    const struct suit_exhibit *e = s->evidence.first;
    for (size_t i = 0; i < s->evidence.n; i++)
        if (bytes_eq(e[i].kind, bytes_str(kind)) && e[i].annex.n == 0) return true;
    return false;
}

static bool claim_calculation_has_warning(const struct suit_facts *s, const char *code)
{
    const struct suit_warning *w = s->result->warnings.first;
    for (size_t i = 0; i < s->result->warnings.n; i++)
        if (bytes_eq(w[i].code, bytes_str(code))) return true;
    return false;
}

/* --- checking the claimed amounts ------------------------------------------------------------- */

/* Whether the complaint's total equals the sum of its principal, interest and costs, and also the
 * sum of all steps of the claim calculation. */
static bool claim_total_adds_up(const struct suit_facts *s)
{
    const struct suit_result *r = s->result;
    const struct suit_step   *steps = r->steps.first;
    struct money              sum, up = {0}, down = {0};
    if (money_add(r->principal, s->derived->interest, &sum) != GZ_OK ||
        money_add(sum, r->costs, &sum) != GZ_OK || money_cmp(sum, r->total) != 0)
        return false;
    for (size_t i = 0; i < r->steps.n; i++) {
        struct money *side = bytes_eq(steps[i].kind, BYTES_LIT("payment")) ? &down : &up;
        if (money_add(*side, steps[i].amount, side) != GZ_OK) return false;
    }
    return money_subtract(up, down, &sum) == GZ_OK && money_cmp(sum, r->total) == 0;
}

static enum gz_err check_outstanding_principal(const struct suit_facts       *s,
                                               struct suit_document_problems *d)
{
    const struct suit_note *notes = s->notes.first;
    for (size_t i = 0; i < s->notes.n && i < s->result->notes.n; i++) {
        const struct suit_note    *n = &notes[i];
        DEFER(buf_fini) struct buf left = {0}, calculated = {0};
        struct money               owed = {0};
        const bool is_fine = money_subtract(n->amount, n->paid->principal, &owed) == GZ_OK &&
                             money_subtract(owed, n->judged, &owed) == GZ_OK &&
                             money_cmp(owed, n->result->principal) == 0;
        if (is_fine) continue;
        TRY(money_add_grouped(owed, &left));
        TRY(money_add_grouped(n->result->principal, &calculated));
        const struct bytes fill[] = {n->no, buf_bytes(&left), buf_bytes(&calculated)};
        TRY(suit_problem_add(d, SCREENING_PAPER_LEDGER, (struct bytes){0}, fill));
    }
    return GZ_OK;
}

/* Whether a drawdown precedes the contract or exceeds its amount. For a revolving credit the limit
 * applies to the outstanding principal, not to the sum of all drawdowns. */
static bool drawdowns_violate_contract(const struct suit_facts *s)
{
    const struct suit_contract *c = s->contract;
    const struct suit_note     *notes = s->notes.first;
    const struct money          most = c->revolving ? s->result->principal : s->derived->drawn;
    for (size_t i = 0; i < s->notes.n; i++)
        if (date_to_days(notes[i].drawn_on) < date_to_days(c->signed_on) ||
            money_cmp(notes[i].amount, c->amount) > 0)
            return true;
    return money_cmp(most, c->amount) > 0;
}

static enum gz_err check_claim_amounts(const struct suit_facts *s, struct suit_document_problems *d)
{
    const size_t n = s->notes.n;
    TRY(add_problem_if_rule_broken(d, !claim_total_adds_up(s), SCREENING_PAPER_SUM));
    TRY(check_outstanding_principal(s, d));
    TRY(add_problem_if_rule_broken(d, s->claim->notes.n != n || s->result->notes.n != n,
                                   SCREENING_PAPER_NOTES));
    return add_problem_if_rule_broken(d, drawdowns_violate_contract(s), SCREENING_PAPER_DRAWN);
}

/* --- checking dates and contract clauses ------------------------------------------------------ */

static enum gz_err check_suit_date_consistency(const struct suit_facts       *s,
                                               struct suit_document_problems *d)
{
    const int64_t signed_on = date_to_days(s->contract->signed_on),
                  overdue = date_to_days(s->overdue_since), cutoff = date_to_days(s->claim->cutoff),
                  date = date_to_days(s->date);
    const bool    in_order = signed_on <= overdue && overdue < cutoff && cutoff <= date + 1;
    TRY(add_problem_if_rule_broken(d, !in_order, SCREENING_PAPER_DATES));
    /* A claim on the books ends with their day, whose age the screening judges. */
    return add_problem_if_rule_broken(
        d, s->derived->on_books == NULL && date - cutoff > CUTOFF_AGE_MAX,
        SCREENING_PAPER_OLD_CUTOFF);
}

static bool claim_has_bankruptcy_date(const struct suit_facts *s)
{
    const struct suit_claim_note *notes = s->claim->notes.first;
    bool                          is_so = s->claim->bankruptcy_on.year > 0;
    for (size_t i = 0; i < s->claim->notes.n; i++) is_so |= notes[i].bankruptcy_on.year > 0;
    return is_so;
}

/* Principal that is not due may be claimed only by a complaint that declares it due. Without a
 * clause, that right rests on the borrower's breach alone. LAW 民法典#563, 565 */
static enum gz_err check_declaration_by_complaint(const struct suit_facts       *s,
                                                  struct suit_document_problems *d)
{
    const bool declares = s->derived->declares_due;
    const bool was_served = s->derived->complaint_served_on.year > 0;
    const bool has_clause = s->contract->clauses->acceleration.n > 0;
    TRY(add_problem_if_rule_broken(d, claim_calculation_has_warning(s, "not_due") && !declares,
                                   SCREENING_PAPER_NOT_DUE));
    TRY(add_problem_if_rule_broken(d, declares, SCREENING_PAPER_DECLARES_DUE));
    TRY(add_problem_if_rule_broken(d, was_served, SCREENING_PAPER_DUE_BY_SERVICE));
    return add_problem_if_rule_broken(d, (declares || was_served) && !has_clause,
                                      SCREENING_PAPER_ACCELERATION_CLAUSE);
}

static enum gz_err check_claim_is_due_and_lawful(const struct suit_facts       *s,
                                                 struct suit_document_problems *d)
{
    const struct suit_clauses *clauses = s->contract->clauses;
    const bool                 is_accelerated = s->derived->accelerated_on.year > 0;
    const bool                 is_proved =
        clauses->acceleration.n > 0 && suit_has_exhibit_of_kind(s, "acceleration");
    TRY(check_declaration_by_complaint(s, d));
    TRY(add_problem_if_rule_broken(d, is_accelerated && !is_proved, SCREENING_PAPER_ACCELERATION));
    TRY(add_problem_if_rule_broken(d, claim_calculation_has_warning(s, "overpaid"),
                                   SCREENING_PAPER_OVERPAID));
    TRY(add_problem_if_rule_broken(d, claim_has_bankruptcy_date(s), SCREENING_PAPER_BANKRUPTCY));
    TRY(add_problem_if_rule_broken(d, claim_calculation_has_warning(s, "over_24"),
                                   SCREENING_PAPER_OVER_24));
    return add_problem_if_rule_broken(d, claim_calculation_has_warning(s, "surcharge_high"),
                                      SCREENING_PAPER_SURCHARGE);
}

/* LAW 诉讼费用交纳办法#6: fees paid to the court cannot be claimed as costs of enforcing the
 * debt. */
bool suit_cost_is_court_fee(struct bytes cost_name)
{
    return text_contains(cost_name, "诉讼费") || text_contains(cost_name, "受理费") ||
           text_contains(cost_name, "保全费");
}

static enum gz_err check_claimed_costs(const struct suit_facts *s, struct suit_document_problems *d)
{
    const struct suit_step *costs = s->derived->costs.first;
    const bool is_proved = s->contract->clauses->costs.n > 0 && suit_has_exhibit_of_kind(s, "cost");
    bool       is_fee = false;
    for (size_t i = 0; i < s->derived->costs.n; i++)
        is_fee |= suit_cost_is_court_fee(costs[i].name);
    TRY(add_problem_if_rule_broken(d, is_fee, SCREENING_PAPER_COURT_FEE));
    return add_problem_if_rule_broken(d, s->derived->costs.n > 0 && !is_proved,
                                      SCREENING_PAPER_COSTS);
}

static enum gz_err check_no_arbitration_clause(const struct suit_facts       *s,
                                               struct suit_document_problems *d)
{
    const struct suit_jurisdiction *j = s->contract->clauses->jurisdiction;
    return add_problem_if_rule_broken(d, j != NULL && text_contains(j->text, "仲裁"),
                                      SCREENING_PAPER_ARBITRATION);
}

static enum gz_err check_complaint_template_version(const struct suit_facts       *s,
                                                    struct suit_document_problems *d)
{
    DEFER(buf_fini) struct buf message = {0};
    if (s->form.n == 0 || complaint_template_has_version(s->form)) return GZ_OK;
    TRY(buf_add_str(&message, "没有这一版起诉状表格，可填："));
    TRY(complaint_template_append_version_list(&message));
    const struct bytes fill = buf_bytes(&message);
    return suit_problem_add_for_field(d, SCREENING_PAPER_FORM, s->at, "form", &fill);
}

enum gz_err suit_check_all_rules(const struct suit_facts *s, struct suit_document_problems *defects)
{
    const struct suit_plaintiff *p = s->plaintiff;
    TRY(check_complaint_template_version(s, defects));
    TRY(suit_check_party_id_numbers(s, defects));
    if (s->derived != NULL) {
        TRY(check_claim_amounts(s, defects));
        TRY(check_suit_date_consistency(s, defects));
        TRY(check_claim_is_due_and_lawful(s, defects));
        TRY(check_claimed_costs(s, defects));
        TRY(suit_check_defendant_liability(s, defects));
        TRY(check_no_arbitration_clause(s, defects));
        TRY(suit_check_evidence(s, defects));
    }
    return add_problem_if_rule_broken(defects, p != NULL && p->agents.n > 2,
                                      SCREENING_PAPER_AGENTS);
}
