#include "app/court/desk/judgment_draft.h"

#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/desk/judgment_draft_pleadings.h"
#include "app/court/desk/judgment_orders.h"
#include "app/court/desk/mainland_domicile_check.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_event.h"
#include "litigation/payment_parts.h"
#include "litigation/statutory_rates.h"

/* --- the structs whose values fill the draft judgment's template ------------------------------ */

struct drafted_reason {
    struct bytes topic, what, text, result;
    bool         needs_text;
};
struct drafted_defendant {
    struct bytes who, part, text;
    bool         needs_text;
    bool         is_debtor; /* the judgment orders this defendant to pay */
    bool         is_heir, is_guarantor, is_general;
    struct money limit;
    bool         is_principal_limit;
    /* The terms of the guarantee. This member and the following ones are set only for a
     * guarantor. */
    struct bytes terms;
    struct date  signed_on, demanded_on, period_until;
    bool         is_missed;
};
struct drafted_collateral {
    struct bytes what, provider, kind, registration, verdict, share_of;
    struct date  signed_on;
    struct money limit;
};
struct drafted_sums {
    struct money principal, interest, penalty, compound, costs, total, not_due, excess;
    struct date  until;
    bool         is_over_limit, is_reduced, has_penalty, has_compound;
    bool         orders_payment, lacks_debt, lacks_costs;
    struct bytes why_no_amount;
};
struct drafted_repayment {
    struct date  on;
    struct money amount;
    struct bytes channel, payer, parts, cause, text;
};
struct drafted_findings {
    /* The result code of the judge's finding on each subject: the loan's term, the interest rate,
     * repayments, costs and security. */
    struct bytes             term, rate, repayment, costs, security;
    /* Three lists of repayments for the judgment: those that the complaint omitted, those made
     * after its cutoff date, and those that the judge has rejected. */
    struct suit_struct_array repayments, later, declined;
    struct suit_struct_array admitted; /* those that are admitted late, and not deducted */
    struct bytes             annual_rate, penalty_rate;
    bool                     refuses_compound, is_moved, is_rejected;
    bool                     is_lent; /* The contract and the drawdown are both found as claimed. */
    struct date              accelerated_on;
    /* The judge's answers: "yes", "no" or "open", and empty if he was not asked. */
    struct bytes             recourse, termination, other;
    struct suit_struct_array open; /* List of struct draft_list_item: the open questions. */
    /* The balance that he has found in place of the books'. */
    struct date              balance_on;
    struct money             principal, interest;
};
struct drafted_balance {
    struct date  on;
    struct money principal, interest;
    bool         is_partial; /* it does not cover all claimed notes */
};
struct drafted_books {
    struct suit_struct_array balances; /* one for each day */
    bool                     is_lump, reserves_interest, has_current_rate;
};
struct judgment_facts {
    const struct judgment_pleadings *trial;
    const struct drafted_findings   *found;
    const struct drafted_sums       *owed;
    struct suit_struct_array         reasons, defendants, things;
    /* List of struct draft_list_item: parties with their appeal periods. */
    struct suit_struct_array         appeals;
    const struct drafted_books      *books; /* NULL unless the claim starts from the books */
    struct bytes                     orders;
    bool                             is_anybody_liable, lacks_domicile;
};

#define REASON(...) DRAFT_FACT(drafted_reason, __VA_ARGS__)
static const struct suit_field_schema  reason_facts[] = {REASON(TEXT, topic), REASON(TEXT, what),
                                                         REASON(TEXT, text), REASON(TEXT, result),
                                                         REASON(TRUTH, needs_text)};
static const struct suit_object_schema reason_group = DRAFT_GROUP(drafted_reason, reason_facts);

#define DEFENDANT(...) DRAFT_FACT(drafted_defendant, __VA_ARGS__)
static const struct suit_field_schema defendant_facts[] = {
    DEFENDANT(TEXT, who),           DEFENDANT(TEXT, part),
    DEFENDANT(TEXT, text),          DEFENDANT(TRUTH, needs_text),
    DEFENDANT(TRUTH, is_debtor),    DEFENDANT(TRUTH, is_heir),
    DEFENDANT(TRUTH, is_guarantor), DEFENDANT(TRUTH, is_general),
    DEFENDANT(MONEY, limit),        DEFENDANT(TRUTH, is_principal_limit),
    DEFENDANT(TEXT, terms),         DEFENDANT(DATE, signed_on),
    DEFENDANT(DATE, demanded_on),   DEFENDANT(DATE, period_until),
    DEFENDANT(TRUTH, is_missed),
};
static const struct suit_object_schema defendant_group =
    DRAFT_GROUP(drafted_defendant, defendant_facts);

#define COLLATERAL_FACT(...) DRAFT_FACT(drafted_collateral, __VA_ARGS__)
static const struct suit_field_schema collateral_fields[] = {
    COLLATERAL_FACT(TEXT, what),    COLLATERAL_FACT(TEXT, provider),
    COLLATERAL_FACT(TEXT, kind),    COLLATERAL_FACT(TEXT, registration),
    COLLATERAL_FACT(TEXT, verdict), COLLATERAL_FACT(DATE, signed_on),
    COLLATERAL_FACT(MONEY, limit),  COLLATERAL_FACT(TEXT, share_of),
};
static const struct suit_object_schema collateral_schema =
    DRAFT_GROUP(drafted_collateral, collateral_fields);

#define OWED(...) DRAFT_FACT(drafted_sums, __VA_ARGS__)
static const struct suit_field_schema sum_facts[] = {
    OWED(MONEY, principal),     OWED(MONEY, interest),       OWED(MONEY, penalty),
    OWED(MONEY, compound),      OWED(MONEY, costs),          OWED(MONEY, total),
    OWED(MONEY, not_due),       OWED(MONEY, excess),         OWED(DATE, until),
    OWED(TRUTH, is_over_limit), OWED(TRUTH, is_reduced),     OWED(TRUTH, has_penalty),
    OWED(TRUTH, has_compound),  OWED(TRUTH, orders_payment), OWED(TRUTH, lacks_debt),
    OWED(TRUTH, lacks_costs),   OWED(TEXT, why_no_amount),
};
static const struct suit_object_schema sums_group = DRAFT_GROUP(drafted_sums, sum_facts);

#define PAID(...) DRAFT_FACT(drafted_repayment, __VA_ARGS__)
static const struct suit_field_schema repayment_facts[] = {
    PAID(DATE, on),    PAID(MONEY, amount), PAID(TEXT, channel), PAID(TEXT, payer),
    PAID(TEXT, parts), PAID(TEXT, cause),   PAID(TEXT, text)};
static const struct suit_object_schema repayment_group =
    DRAFT_GROUP(drafted_repayment, repayment_facts);

#define FOUND(...) DRAFT_FACT(drafted_findings, __VA_ARGS__)
static const struct suit_field_schema finding_facts[] = {
    FOUND(TEXT, term),
    FOUND(TEXT, rate),
    FOUND(TEXT, repayment),
    FOUND(TEXT, costs),
    FOUND(TEXT, security),
    FOUND(LIST, repayments, .group = &repayment_group),
    FOUND(LIST, later, .group = &repayment_group),
    FOUND(LIST, declined, .group = &repayment_group),
    FOUND(LIST, admitted, .group = &repayment_group),
    FOUND(TEXT, annual_rate),
    FOUND(TEXT, penalty_rate),
    FOUND(TRUTH, refuses_compound),
    FOUND(TRUTH, is_lent),
    FOUND(TRUTH, is_moved),
    FOUND(TRUTH, is_rejected),
    FOUND(DATE, accelerated_on),
    FOUND(TEXT, recourse),
    FOUND(TEXT, termination),
    FOUND(TEXT, other),
    FOUND(LIST, open, .group = &draft_list_item_group),
    FOUND(DATE, balance_on),
    FOUND(MONEY, principal),
    FOUND(MONEY, interest),
};
static const struct suit_object_schema findings_group =
    DRAFT_GROUP(drafted_findings, finding_facts);

static const struct suit_field_schema appeal_facts[] = {
    DRAFT_FACT(draft_list_item, TEXT, what), DRAFT_FACT(draft_list_item, NUMERAL, number)};
static const struct suit_object_schema appeal_group = DRAFT_GROUP(draft_list_item, appeal_facts);

#define BALANCE(...) DRAFT_FACT(drafted_balance, __VA_ARGS__)
static const struct suit_field_schema balance_facts[] = {
    BALANCE(DATE, on), BALANCE(MONEY, principal), BALANCE(MONEY, interest),
    BALANCE(TRUTH, is_partial)};
static const struct suit_object_schema balance_group = DRAFT_GROUP(drafted_balance, balance_facts);

#define BOOKS(...) DRAFT_FACT(drafted_books, __VA_ARGS__)
static const struct suit_field_schema books_facts[] = {
    BOOKS(LIST, balances, .group = &balance_group), BOOKS(TRUTH, is_lump),
    BOOKS(TRUTH, reserves_interest), BOOKS(TRUTH, has_current_rate)};
static const struct suit_object_schema books_group = DRAFT_GROUP(drafted_books, books_facts);

#define JUDGED(...) DRAFT_FACT(judgment_facts, __VA_ARGS__)
static const struct suit_field_schema judgment_fact_list[] = {
    JUDGED(GROUP, trial, .group = &judgment_pleadings_group),
    JUDGED(GROUP, found, .group = &findings_group),
    JUDGED(GROUP, owed, .group = &sums_group),
    JUDGED(GROUP, books, .group = &books_group),
    JUDGED(LIST, reasons, .group = &reason_group),
    JUDGED(LIST, defendants, .group = &defendant_group),
    JUDGED(LIST, things, .group = &collateral_schema),
    JUDGED(LIST, appeals, .group = &appeal_group),
    JUDGED(TEXT, orders),
    JUDGED(TRUTH, is_anybody_liable),
    JUDGED(TRUTH, lacks_domicile),
};
static const struct suit_object_schema judgment_group =
    DRAFT_GROUP(judgment_facts, judgment_fact_list);

static struct money money_from_fen_amount(fen amount)
{
    return money_of_fen((int64_t)amount);
}

/* Formats an annual interest rate, which is given in units of 10⁻¹². */
static struct bytes rate_as_text(struct memory_pool *pool, int64_t rate)
{
    char text[RATE_TEXT_SIZE];
    return bytes_str(pool_copy_string(pool, bytes_str(rate_format_as_percent(rate, text))));
}

/* --- adding the judge's findings and reasons to the draft judgment ---------------------------- */

static struct bytes dispute_topic_result_code(const struct case_award_calculation *a,
                                              enum loan_dispute_topic              topic)
{
    const enum docket_entry_outcome result = case_award_finding_on_dispute_topic(a, topic);
    if (result == RESULT_NOT_PROVED) return BYTES_LIT("not_proved");
    return result == RESULT_PARTLY ? BYTES_LIT("partly") : BYTES_LIT("proved");
}

static struct bytes name_parts(const struct recorded_repayment *r, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf names = {0};
    POOL_EACH(part, r->parts)
        pool->has_failed |=
            payment_parts_add_name(part->note, money_fen(part->paid.amount), &names) != GZ_OK;
    return draft_sanitise_line(pool, pool_copy_string(pool, buf_bytes(&names)));
}

static void add_recorded_repayment_to_draft(const struct recorded_repayment *r,
                                            struct memory_pool *pool, struct drafted_findings *out)
{
    const struct repayment_words cause = repayment_review_describe_cause(r);
    struct drafted_repayment     paid = {
        r->paid.date,
        r->paid.amount,
        r->channel,
        .payer = draft_sanitise_line(pool, pool_copy_string(pool, r->payer)),
        .parts = name_parts(r, pool),
        .cause = bytes_str(pool_copy_string(pool, bytes_str(cause.text)))};
    if (r->ruling == REPAYMENT_DECLINED) {
        paid.text = draft_sanitise_sentences(pool, r->reason);
        DRAFT_APPEND(pool, out->declined, &paid);
    } else if (r->is_small && r->ruling == REPAYMENT_UNDECIDED) return;
    else if (r->is_admitted_late) DRAFT_APPEND(pool, out->admitted, &paid);
    else if (r->relation == REPAYMENT_LATER) DRAFT_APPEND(pool, out->later, &paid);
    else if (r->relation == REPAYMENT_OMITTED || r->ruling == REPAYMENT_ADOPTED)
        DRAFT_APPEND(pool, out->repayments, &paid);
}

static void add_question_to_draft(const struct judgment_question *q, struct memory_pool *pool,
                                  struct drafted_findings *out)
{
    struct bytes answer = bytes_str(q->answer.is_yes ? "yes" : "no");
    if (judgment_questions_is_open(q)) {
        const struct draft_list_item open = {.what = draft_sanitise_line(pool, q->label)};
        DRAFT_APPEND(pool, out->open, &open);
        answer = BYTES_LIT("open");
    }
    if (q->kind == QUESTION_RECOURSE) out->recourse = answer;
    if (q->kind == QUESTION_TERMINATION) out->termination = answer;
    if (q->kind == QUESTION_OTHER) out->other = answer;
}

static struct drafted_findings build_findings_for_draft(const struct proposed_judgment *j,
                                                        struct memory_pool             *pool)
{
    const struct case_award_calculation *a = &j->award;
    const struct judge_findings_of_fact *facts = &a->claim.facts;

    struct drafted_findings out = {.term = dispute_topic_result_code(a, TOPIC_TERM),
                                   .rate = dispute_topic_result_code(a, TOPIC_RATE),
                                   .repayment = dispute_topic_result_code(a, TOPIC_REPAYMENT),
                                   .costs = dispute_topic_result_code(a, TOPIC_COSTS),
                                   .security = dispute_topic_result_code(a, TOPIC_GUARANTEE),
                                   .refuses_compound = facts->refuses_compound,
                                   .is_moved = facts->acceleration == ACCELERATION_MOVED &&
                                               a->claim.accelerated_on.year != 0,
                                   .is_rejected = facts->acceleration == ACCELERATION_REJECTED,
                                   .accelerated_on = a->claim.accelerated_on};
    out.is_lent = bytes_eq(dispute_topic_result_code(a, TOPIC_CONTRACT), BYTES_LIT("proved")) &&
                  bytes_eq(dispute_topic_result_code(a, TOPIC_DRAWDOWN), BYTES_LIT("proved"));
    out.balance_on = a->claim.found_balance.on;
    out.principal = money_of_fen(a->claim.found_balance.parts[BALANCE_PRINCIPAL]);
    out.interest = money_of_fen(opening_balance_all_interest(a->claim.found_balance));
    if (facts->has_rate) out.annual_rate = rate_as_text(pool, facts->rate);
    if (facts->has_penalty_rate) out.penalty_rate = rate_as_text(pool, facts->penalty_rate);
    for (size_t i = 0; i < facts->repayments_n - facts->adopted_n; i++) {
        const struct drafted_repayment paid = {.on = facts->repayments[i].date,
                                               .amount = facts->repayments[i].amount};
        DRAFT_APPEND(pool, out.repayments, &paid);
    }
    const struct recorded_repayments payments =
        recorded_repayments_join(&a->compared.repayment_review.repayments, pool);
    POOL_EACH(r, payments) add_recorded_repayment_to_draft(r, pool, &out);
    POOL_EACH(q, j->questions) add_question_to_draft(q, pool, &out);
    return out;
}

/* Adds the reasoning on one issue to the draft judgment. A finding needs written reasons if it
 * rejects part of the plaintiff's case, overrules a defendant's objection, or stands despite a
 * doubt about its evidence. A finding on costs is always stated. */
static void add_issue_reasoning_to_draft(const struct case_award_calculation *a,
                                         const struct disputed_issue         *issue,
                                         struct memory_pool *pool, struct suit_struct_array *out)
{
    static const char *const topics[TOPIC_COSTS + 1] = {
        "item", "contract", "drawdown", "term", "rate", "repayment", "sum", "security", "costs"};
    const struct issue_finding  found = findings_decode_for_issue(&a->findings, issue);
    const struct drafted_reason reason = {
        .topic = bytes_str(topics[issue->kind == ISSUE_TOPIC ? issue->number : 0]),
        .what = issue->kind == ISSUE_TOPIC ? bytes_str(issue->title)
                                           : draft_sanitise_line(pool, issue->name),
        .text = draft_sanitise_sentences(pool, found.reason),
        .result = bytes_str(docket_outcome_label(found.result)),
        .needs_text = found.result != RESULT_PROVED ||
                      case_award_issue_outcome(a, issue)->remark != NULL ||
                      dispute_combined_defendants_stance(a->dispute, issue) == DEFENCE_OBJECTS};
    if (found.result != RESULT_ABSENT && (reason.text.n > 0 || reason.needs_text ||
                                          issue_is_about_dispute_topic(issue, TOPIC_COSTS)))
        DRAFT_APPEND(pool, *out, &reason);
}

/* --- adding each defendant's liability and the collateral to the draft judgment --------------- */

static void add_guarantee_to_draft(const struct case_award_calculation *a,
                                   const struct case_defendant *d, struct memory_pool *pool,
                                   struct drafted_defendant *out)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&a->dispute->court_case, d->position);
    const struct guarantee_period period =
        guarantee_period_check_expiry(a->dispute, &a->evidence, d, a->claim.all_due_on);
    out->is_guarantor = true;
    out->terms = draft_sanitise_sentences(pool, period.terms);
    (void)input_date_decode(bytes_str(filed_suit_guarantee_field(&suit, "guarantee_date")),
                            &out->signed_on);
    out->demanded_on = period.demanded_on;
    out->period_until = period.until;
    out->is_missed = period.is_missed;
}

/* Adds a defendant and his liability to the draft judgment. The template has standard reasoning
 * only for a borrower, guarantor or owner of collateral who is found liable as claimed. For any
 * other finding the judge must write the reasons. */
static void add_defendant_to_draft(const struct case_award_calculation *a,
                                   const struct disputed_issue         *issue,
                                   const struct award_defendant *p, struct memory_pool *pool,
                                   struct suit_struct_array *out)
{
    const struct case_defendant *d =
        case_defendant_at_position(&a->dispute->court_case, p->party_number);
    const struct ordered_capacity capacity = ancillary_orders_capacity(
        &a->dispute->court_case,
        &(struct liable_party){.liability = p->found_liability, .party_number = p->party_number});

    struct drafted_defendant one = {
        .who = draft_party_label(pool, &a->dispute->court_case, p->party_number),
        .part = bytes_str(liability_codes[p->found_liability]),
        .text =
            draft_sanitise_sentences(pool, findings_decode_for_issue(&a->findings, issue).reason),
        .needs_text = p->found_liability != p->claimed_liability,
        .is_debtor = capacity.is_debtor,
        .is_heir = capacity.is_heir,
        .is_general = capacity.is_general,
        .limit = money_from_fen_amount(p->limit),
        .is_principal_limit = p->is_principal_limit};

    if (capacity.is_guarantor) add_guarantee_to_draft(a, d, pool, &one);
    DRAFT_APPEND(pool, *out, &one);
}

static void add_drafted_collateral(const struct judged_collateral *collateral,
                                   struct memory_pool *pool, struct suit_struct_array *out)
{
    static const char *const  kinds[] = {"", "抵押", "质押"};
    static const char *const  verdicts[] = {"refused", "doubtful", "granted"};
    struct drafted_collateral one = {
        .what = draft_sanitise_line(pool, collateral->filed.asset),
        .provider = draft_sanitise_line(pool, collateral->filed.provider),
        .kind = bytes_str(kinds[collateral->filed.kind]),
        .registration = draft_sanitise_line(pool, collateral->filed.registration),
        .verdict = bytes_str(verdicts[collateral->verdict]),
        .share_of = collateral->share_of,
        .signed_on = collateral->filed.signed_on,
        .limit = money_from_fen_amount(collateral->filed.secured_limit_fen)};
    DRAFT_APPEND(pool, *out, &one);
}

/* --- adding the awarded sums to the draft judgment -------------------------------------------- */

static struct judgment_order_gaps find_gaps_in_orders(const struct proposed_judgment *j)
{
    const struct recalculated_claim *claim = &j->award.claim;
    const bool are_costs_refused = claim->facts.has_costs && money_fen(claim->facts.costs) == 0;
    if (j->has_operative_part || !award_orders_payment(&j->award.award))
        return (struct judgment_order_gaps){0};
    return (struct judgment_order_gaps){true, claim->claimed.claims_interest_until_paid,
                                        claim->claimed.parts.costs > 0 && !are_costs_refused};
}

static struct drafted_sums build_awarded_sums_for_draft(const struct proposed_judgment *j)
{
    const int64_t                    highest = (int64_t)LEGAL_SUPPORTED_YEARLY_PPM * PPM;
    const struct awarded_sums        sums = j->operative_part.sums;
    const struct recalculated_claim *claim = &j->award.claim;
    const struct judgment_order_gaps gaps = find_gaps_in_orders(j);
    if (!j->has_operative_part)
        return (struct drafted_sums){.has_penalty = gaps.later_interest,
                                     .orders_payment = gaps.debt,
                                     .lacks_debt = gaps.debt,
                                     .lacks_costs = gaps.costs,
                                     .why_no_amount = bytes_str(j->award.award.why_no_amount)};
    struct drafted_sums out = {
        .orders_payment = awarded_sums_total(sums) > 0,
        .principal = money_from_fen_amount(sums.principal),
        .interest = money_from_fen_amount(sums.interest),
        .penalty = money_from_fen_amount(sums.penalty),
        .compound = money_from_fen_amount(sums.compound),
        .costs = money_from_fen_amount(sums.costs),
        .total = money_from_fen_amount(awarded_sums_total(sums)),
        .not_due = money_from_fen_amount(claim->not_due.principal),
        .excess = money_from_fen_amount(claim_payment_split_total(claim->excess)),
        .until = date_of_days(j->operative_part.counted_until),
        .is_reduced = recalculated_claim_is_reduced(claim),
        .has_penalty = j->award.award.total > 0 && claim->awarded.penalty > 0,
        .has_compound = j->award.award.total > 0 && claim->awarded.compound > 0,
    };
    POOL_EACH(a, j->operative_part.periods) {
        out.is_over_limit |= a->rate.fixed_rate > highest;
        out.has_penalty |= a->base_kind == ACCRUES_ON_PRINCIPAL;
        out.has_compound |= a->base_kind == ACCRUES_ON_INTEREST;
    }
    return out;
}

/* Adds up the balances of one day, as the plaintiff has stated them. */
static struct drafted_balance sum_balances_of_day(const struct claim_input *in, int64_t day)
{
    int64_t principal = 0, interest = 0;
    size_t  n = 0;
    for (const struct claim_loan_note *note = in->notes; note < in->notes + in->notes_n; note++) {
        if (!note->from_books || date_to_days(note->interest_from) != day + 1) continue;
        principal += money_fen(note->principal);
        interest += money_fen(note->books_interest) + money_fen(note->books_penalty) +
                    money_fen(note->books_compound);
        n++;
    }
    return (struct drafted_balance){date_of_days(day), money_of_fen(principal),
                                    money_of_fen(interest), n < in->notes_n};
}

static enum gz_err build_books_for_draft(const struct case_award_calculation *a,
                                         struct memory_pool *pool, struct drafted_books *out)
{
    DEFER(recalculated_claim_fini) struct recalculated_claim stated = {0};
    const struct disclosed_books                             books =
        claim_from_disclosed_books(a->compared.recalculated_claim, NULL);
    TRY(claim_recalculate_with_findings(buf_bytes(&a->calculation_input), &a->claim.claimed,
                                        &(struct judge_findings_of_fact){0}, &stated));
    *out = (struct drafted_books){.is_lump = stated.is_lump,
                                  .reserves_interest = books.reserves_interest,
                                  .has_current_rate = books.has_current_rate};
    for (int64_t day = date_to_days(stated.first_unpaid_day) - 1;
         day <= date_to_days(stated.books_on); day++) {
        const struct drafted_balance one = sum_balances_of_day(stated.calculated.input, day);
        if (money_fen(one.principal) > 0) DRAFT_APPEND(pool, out->balances, &one);
    }
    return GZ_OK;
}

/* Groups the parties by the length of their appeal period. The list stays empty if all have the
 * usual period. */
static void add_appeal_periods_to_draft(const struct case_with_defendants *c,
                                        struct memory_pool *pool, struct suit_struct_array *out)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    struct draft_list_item usual = {.number = (uint64_t)court_case_appeal_period_days(progress, 0)},
                           longer = {0};
    POOL_EACH(p, c->decoded.filing.parties) {
        if (!court_case_has_party(progress, p->position)) continue;
        const uint64_t days = (uint64_t)court_case_appeal_period_days(progress, p->position);
        struct draft_list_item *period = days == usual.number ? &usual : &longer;
        if (period->what.n > 0)
            period->what = draft_concatenate_texts(pool, period->what, BYTES_LIT("、"));
        period->what =
            draft_concatenate_texts(pool, period->what, draft_party_label(pool, c, p->position));
        period->number = days;
    }
    if (longer.number == 0) return;
    if (usual.what.n > 0) DRAFT_APPEND(pool, *out, &usual);
    DRAFT_APPEND(pool, *out, &longer);
}

/* --- assembling the draft judgment ------------------------------------------------------------ */

/* Adds to the draft judgment the reasoning on each disputed issue, and each defendant's liability.
 * The defendants in j->award are in the same order as the issues about their liability. */
static void add_issues_to_draft(const struct proposed_judgment *j, struct memory_pool *pool,
                                struct judgment_facts *f)
{
    const struct case_dispute    *c = j->award.dispute;
    const struct award_defendant *party = j->award.award.parties;
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++) {
        if (issue->kind != ISSUE_LIABILITY) {
            add_issue_reasoning_to_draft(&j->award, issue, pool, &f->reasons);
            continue;
        }
        f->is_anybody_liable |= party->found_liability != LIABLE_NONE;
        add_defendant_to_draft(&j->award, issue, party++, pool, &f->defendants);
    }
    POOL_EACH(collateral, j->collateral) add_drafted_collateral(collateral, pool, &f->things);
}

const char *judgment_draft_refusal_reason(const struct proposed_judgment *j)
{
    const struct case_dispute *c = j->award.dispute;
    if (findings_current_stage(c, &j->award.findings) == FINDINGS_CLOSED)
        return "本案尚未立案，或未经判决即已终结，不能生成判决书草稿";
    if (case_is_assigned_to_other_judge(&c->court_case.desk,
                                        &c->court_case.decoded.status.progress.docket))
        return "本案由其他法官承办：判决书草稿仅承办法官可以生成";
    return NULL;
}

enum draft_gaps { GAPS_REFUSED, GAPS_ALLOWED };
static enum gz_err require_judgment_draftable(const struct proposed_judgment *j,
                                              enum draft_gaps gaps, struct buf *why)
{
    const char *refusal = judgment_draft_refusal_reason(j);
    const bool  is_closed =
        findings_current_stage(j->award.dispute, &j->award.findings) == FINDINGS_CLOSED;
    if (refusal != NULL) return refuse(why, is_closed ? GZ_CONFLICT : GZ_DENIED, refusal);
    if (j->is_ready || (j->is_ready_but_for_amounts && gaps == GAPS_ALLOWED)) return GZ_OK;
    if (j->is_ready_but_for_amounts)
        return refuse_all(why, GZ_CONFLICT, "判决金额无法确定，金额留空的草稿须在案件页单独生成。",
                          j->award.award.why_no_amount);
    TRY(buf_add_str(why, "暂不能生成判决书草稿"));
    POOL_EACH(o, j->obstacles)
        if (!o->is_warning) TRY(buf_add_all(why, "。", o->text));
    return GZ_CONFLICT;
}

/* Whether nothing is left to do or decide. A warning about the loan's records does not count. */
static bool is_trial_over(const struct proposed_judgment *j)
{
    POOL_EACH(o, j->obstacles)
        if (o->kind <= OBSTACLE_QUESTION) return false;
    return true;
}

/* A judgment cannot be older than its hearing, or than the last repayment that it deducts. */
static enum gz_err check_signing_day(const struct proposed_judgment *j, struct date heard_on,
                                     struct date on, struct buf *why)
{
    if (days_since_1970_or_zero(on) < days_since_1970_or_zero(heard_on))
        return refuse_all(why, GZ_CONFLICT, "判决日期早于开庭日", date_in_chinese(heard_on).text,
                          "：请核对");
    if (days_since_1970_or_zero(on) < j->operative_part.counted_until)
        return refuse(why, GZ_CONFLICT, "判决日期早于判项的计息截止日：请核对");
    return GZ_OK;
}

static enum gz_err write_judgment(const struct proposed_judgment *j,
                                  const struct judgment_signing *signing, struct buf *out,
                                  bool *is_final, struct buf *why)
{
    DEFER(award_calculation_sheet_fini) struct award_calculation_sheet sheet = {0};
    DEFER(pool_fini) struct memory_pool                                pool = {0};
    const struct case_with_defendants *c = &j->award.dispute->court_case;
    DEFER(wiped_buf_fini) struct buf   orders = {0};
    TRY(judgment_orders_write_with_gaps(c, &j->operative_part, find_gaps_in_orders(j), &orders));
    struct judgment_pleadings     trial = judgment_pleadings_collect(&j->award, &pool);
    const struct drafted_findings found = build_findings_for_draft(j, &pool);
    const struct drafted_sums     owed = build_awarded_sums_for_draft(j);
    struct judgment_facts         f = {&trial, &found, &owed, .orders = buf_bytes(&orders)};
    struct drafted_books          books;
    if (j->award.claim.books_on.year != 0) {
        TRY(build_books_for_draft(&j->award, &pool, &books));
        f.books = &books;
    }
    if (signing != NULL) TRY(check_signing_day(j, trial.hearing_on, signing->on, why));
    *is_final = signing != NULL && is_trial_over(j);
    /* A loan cannot fall due by a notice that arrives later. */
    if (!found.is_moved && found.accelerated_on.year != 0 &&
        days_since_1970_or_zero(trial.notified_on) > days_since_1970_or_zero(found.accelerated_on))
        trial.notified_on = (struct date){0};
    add_issues_to_draft(j, &pool, &f);
    add_appeal_periods_to_draft(c, &pool, &f.appeals);
    f.lacks_domicile = first_party_with_unchecked_domicile(&c->decoded) != 0;
    TRY(pool_check_for_failed_allocation(&pool));
    const bool has_sheet = f.is_anybody_liable && j->has_operative_part;
    if (has_sheet) TRY(award_calculation_sheet_make(&j->award, &sheet, why));
    return decision_draft_write_docx(c,
                                     &(struct decision_draft){"forms/judgment", &judgment_group, &f,
                                                              has_sheet ? &sheet.paper : NULL,
                                                              signing, is_final},
                                     out);
}

enum gz_err judgment_draft_write(const struct proposed_judgment *j, struct buf *out,
                                 struct buf *why)
{
    TRY(require_judgment_draftable(j, GAPS_ALLOWED, why));
    return write_judgment(j, NULL, out, &(bool){false}, why);
}

enum gz_err judgment_draft_write_signed(const struct proposed_judgment *j,
                                        const struct judgment_signing *signing, struct buf *out,
                                        bool *is_final, struct buf *why)
{
    TRY(require_judgment_draftable(j, GAPS_REFUSED, why));
    return write_judgment(j, signing, out, is_final, why);
}
