#include "app/court/desk/proposed_judgment.h"

#include <stdlib.h>

#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/desk/judgment_obstacles.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/pleaded_facts.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/case/hearing_attendance.h"

#define ASK(j, ...)                                                                                \
    judgment_questions_ask(&(j)->questions, (struct judgment_question){.kind = __VA_ARGS__})

/* --- listing the obstacles that prevent a judgment -------------------------------------------- */

/* An open question only warns, except that no order against a guarantor can be worded without his
 * limit. */
static enum gz_err add_open_questions_to_obstacles(struct proposed_judgment *j)
{
    POOL_EACH(q, j->questions) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        if (!judgment_questions_is_open(q)) continue;
        TRY(buf_add_all(&text, "“", q->label, "”尚未决定：请在“判决书草稿”中填写"));
        const struct judgment_obstacle o = {
            OBSTACLE_QUESTION, .is_warning = q->kind != QUESTION_LIMIT,
            .text = pool_copy_string(&j->obstacles.pool, buf_bytes(&text))};
        POOL_APPEND(&j->obstacles.pool, j->obstacles, &o);
    }
    return pool_check_for_failed_allocation(&j->obstacles.pool);
}

/* LAW 最高人民法院关于民事诉讼证据的若干规定#95 */
static enum gz_err warn_of_lacking_records(struct proposed_judgment *j)
{
    DEFER(buf_fini) struct buf     text = {0};
    const struct repayment_review *review = &j->award.compared.repayment_review;
    if (review->is_overdue) {
        TRY(loan_records_completeness_append_text(&review->completeness, &text));
        TRY(buf_add_str(&text, "，可能另有还款未扣减：请责令原告提交该笔贷款截至目前的全部记录"));
    } else if (review->completeness.periods_n > 0) {
        TRY(repayment_review_describe_record_gaps(review, &text));
        TRY(buf_add_str(&text, "无法排除遗漏：请向当事人核实该期间有无还款"));
    } else return GZ_OK;
    const struct judgment_obstacle o = {
        OBSTACLE_RECORDS, .is_warning = true, .is_caveat = !review->is_overdue,
        .text = pool_copy_string(&j->obstacles.pool, buf_bytes(&text))};
    POOL_APPEND(&j->obstacles.pool, j->obstacles, &o);
    return pool_check_for_failed_allocation(&j->obstacles.pool);
}

static enum gz_err find_obstacles_to_judgment(struct proposed_judgment *j)
{
    DEFER(wiped_buf_fini) struct buf title = {0};
    const struct case_dispute       *c = j->award.dispute;
    const char **unfound = (const char **)pool_alloc(&j->pool, (c->issues_n + 1) * sizeof *unfound);
    struct inputs_missing_for_award_amount gaps = {
        unfound, .why_no_amount = j->has_operative_part ? NULL : j->award.award.why_no_amount,
        .undecided_repayments_n = j->award.open_repayments_n};
    if (unfound == NULL) return GZ_MEMORY;
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++) {
        if (case_award_issue_outcome(&j->award, issue)->source != OUTCOME_OPEN) continue;
        title.n = 0;
        if (issue->kind == ISSUE_LIABILITY) TRY(buf_add_all(&title, issue->name, "的"));
        TRY(buf_add_str(&title, issue->title));
        unfound[gaps.undecided_issues_n++] = pool_copy_string(&j->pool, buf_bytes(&title));
    }
    TRY(judgment_obstacles_find(&c->court_case, gaps, &j->obstacles));
    /* A missing finding may yet settle a question. */
    if (gaps.undecided_issues_n == 0) TRY(add_open_questions_to_obstacles(j));
    TRY(warn_of_lacking_records(j));
    bool is_clear = true;
    POOL_EACH(o, j->obstacles) is_clear &= o->is_warning || o->kind == OBSTACLE_NO_AMOUNT;
    j->is_ready = is_clear && j->has_operative_part;
    j->is_ready_but_for_amounts = is_clear && !j->has_operative_part;
    return GZ_OK;
}

/* Returns what prevents a judgment, as JSON. Where the obstacle is an issue that the judge has not
 * decided, the issue's key is added. */
json_t *proposed_judgment_obstacles_json(const struct proposed_judgment *j)
{
    json_t                      *list = judgment_obstacles_json(&j->obstacles);
    const struct disputed_issue *issue = j->award.dispute->issues;
    for (size_t i = 0; i < j->obstacles.n; i++) {
        if (j->obstacles.all[i].kind == OBSTACLE_REPAYMENT)
            (void)json_object_set_new(json_array_get(list, i), "issue",
                                      json_sprintf("topic-%d", TOPIC_REPAYMENT));
        if (j->obstacles.all[i].kind != OBSTACLE_FINDING) continue;
        while (case_award_issue_outcome(&j->award, issue)->source != OUTCOME_OPEN) issue++;
        (void)json_object_set_new(json_array_get(list, i), "issue", json_string(issue++->key));
    }
    return list;
}

/* --- deciding the plaintiff's priority over each item of collateral --------------------------- */

static const struct award_defendant *find_award_defendant(const struct judgment_award *award,
                                                          int                          position)
{
    for (size_t i = 0; i < award->parties_n; i++)
        if (award->parties[i].party_number == position) return &award->parties[i];
    return NULL;
}

/* Decides whether the plaintiff has priority over an item of collateral. The judge's findings on
 * the loan's security and on the liability of the item's provider both count. If they are missing
 * or contradict each other, the result is "doubtful". */
static enum collateral_priority_verdict decide_collateral_priority(
    const struct award_defendant *provider, enum docket_entry_outcome security)
{
    if (provider != NULL && provider->found_liability == LIABLE_NONE) return SECURITY_REFUSED;
    if (provider != NULL && provider->found_liability == LIABLE_COLLATERAL && !provider->is_heir)
        return security == RESULT_NOT_PROVED ? SECURITY_DOUBTFUL : SECURITY_GRANTED;
    if (security == RESULT_NOT_PROVED) return SECURITY_REFUSED;
    return provider != NULL && security == RESULT_PROVED ? SECURITY_GRANTED : SECURITY_DOUBTFUL;
}

/* If several defendants have provided the same collateral, the verdict most favourable to the
 * plaintiff counts. If one of them is freed, the judge must say whether the others could burden
 * their shares without him. LAW 民法典#301 */
static void decide_priority_and_add_collateral(struct proposed_judgment *j, size_t index,
                                               struct filed_collateral_item filed)
{
    const struct case_with_defendants *c = &j->award.dispute->court_case;
    const enum docket_entry_outcome    security =
        case_award_finding_on_dispute_topic(&j->award, TOPIC_GUARANTEE);
    struct judged_collateral collateral_item = {filed, .verdict = SECURITY_REFUSED};
    bool                     was_sued = false, is_sued = false;
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++) {
        const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, d->position);
        const struct award_defendant *provider = find_award_defendant(&j->award.award, d->position);
        if (!filed_suit_collateral_item_at(&suit, index, &filed) || !filed.is_from_defendant)
            continue;
        was_sued = true;
        is_sued |= provider != NULL;
        if (provider != NULL &&
            decide_collateral_priority(provider, security) > collateral_item.verdict)
            collateral_item.verdict = decide_collateral_priority(provider, security);
    }
    if (!was_sued) collateral_item.verdict = decide_collateral_priority(NULL, security);
    if (was_sued && !is_sued) return;
    collateral_item.is_provider_sued = is_sued;
    collateral_item.share_of =
        ancillary_orders_share_owners(c, &j->operative_part, &filed, &j->pool);
    const bool is_share = collateral_item.share_of.n > 0;
    if (is_share && collateral_item.verdict == SECURITY_GRANTED)
        collateral_item.verdict = SECURITY_DOUBTFUL;
    if (collateral_item.verdict == SECURITY_DOUBTFUL) {
        const struct judgment_answer answer =
            ASK(j, QUESTION_PRIORITY, (int)index + 1, filed.asset[0] != 0 ? filed.asset : "担保物",
                .pleaded = filed.asset[0] != 0 ? NULL : filed.provider);
        if (answer.is_given)
            collateral_item.verdict = answer.is_yes ? SECURITY_GRANTED : SECURITY_REFUSED;
    }
    const struct collateral_priority priority = {(int)index + 1,
                                                 collateral_item.verdict == SECURITY_GRANTED};
    POOL_APPEND(&j->pool, j->collateral, &collateral_item);
    if (collateral_item.verdict != SECURITY_DOUBTFUL)
        POOL_APPEND(&j->pool, j->operative_part.priorities, &priority);
    j->operative_part.dismisses_rest |= collateral_item.verdict == SECURITY_REFUSED || is_share;
}

/* --- the other parts of the orders that the findings may leave open --------------------------- */

static void decide_unread_limit(struct proposed_judgment *j, struct award_defendant *p)
{
    const struct case_with_defendants *c = &j->award.dispute->court_case;
    if (!p->has_unread_limit || p->found_liability <= LIABLE_NONE) return;
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, p->party_number);
    const char                  *name = decoded_suit_party_name(&c->decoded, p->party_number);
    const char                  *terms = filed_suit_guarantee_field(&suit, "guarantee_content");
    const struct judgment_answer whole = ASK(j, QUESTION_LIMIT, p->party_number, name, terms);
    const struct judgment_answer principal =
        ASK(j, QUESTION_PRINCIPAL_LIMIT, p->party_number, name, terms);
    p->has_unread_limit = !whole.is_given && !principal.is_given;
    p->is_principal_limit = principal.is_given;
    p->limit = principal.is_given ? principal.number : whole.number;
}

/* Until the judge answers, interest runs on as it was recalculated from the loan's records. */
static void decide_day_base(struct proposed_judgment *j)
{
    struct operative_part *p = &j->operative_part;
    if (p->periods.n == 0 ||
        pleaded_facts_day_base(j->award.dispute->court_case.decoded.filing.elements) == p->day_base)
        return;
    const struct judgment_answer answer = ASK(j, QUESTION_DAY_BASE);
    if (answer.is_given) p->day_base = j->award.award.day_base = (int)answer.number;
}

/* Until the judge answers, the statutory order applies, which grants less. LAW 民法典#392 */
static void decide_order_of_recourse(struct proposed_judgment *j, const char *borrower)
{
    bool has_own_collateral = false, has_guarantor = false;
    POOL_EACH(item, j->collateral)
        has_own_collateral |= !item->is_provider_sued && item->verdict == SECURITY_GRANTED &&
                              strcmp(item->filed.provider, borrower) == 0;
    POOL_EACH(p, j->operative_part.liable) {
        const struct ordered_capacity capacity =
            ancillary_orders_capacity(&j->award.dispute->court_case, p);
        has_guarantor |= capacity.is_surety;
        POOL_EACH(item, j->collateral)
            has_own_collateral |=
                capacity.is_debtor && item->verdict == SECURITY_GRANTED &&
                ancillary_orders_is_provider(&j->award.dispute->court_case, &item->filed, p);
    }
    if (!has_own_collateral || !has_guarantor) return;
    const struct judgment_answer answer = ASK(j, QUESTION_RECOURSE);
    j->operative_part.is_collateral_first = answer.is_yes || !answer.is_given;
    j->operative_part.dismisses_rest |= answer.is_yes;
}

static bool is_anybody_found_liable(const struct judgment_award *award)
{
    for (size_t i = 0; i < award->parties_n; i++)
        if (award->parties[i].found_liability != LIABLE_NONE) return true;
    return false;
}

static void decide_termination(struct proposed_judgment               *j,
                               const struct filed_suit_defendant_view *suit)
{
    struct operative_part *p = &j->operative_part;
    if (strcmp(filed_suit_element(suit, "termination"), "是") != 0) return;
    p->terminates_contract =
        is_anybody_found_liable(&j->award.award) &&
        case_award_finding_on_dispute_topic(&j->award, TOPIC_TERM) == RESULT_PROVED;
    if (p->terminates_contract) return;
    const struct judgment_answer answer = ASK(j, QUESTION_TERMINATION);
    p->terminates_contract = answer.is_yes;
    p->dismisses_rest |= answer.is_given && !answer.is_yes;
}

/* Appends what the complaint asks for in `element`, unless the finding on `topic` rejects it. */
static enum gz_err add_unrejected_claims(const struct proposed_judgment *j, const char *element,
                                         enum loan_dispute_topic topic, struct buf *out)
{
    const char *key;
    json_t     *value;
    if (case_award_finding_on_dispute_topic(&j->award, topic) == RESULT_NOT_PROVED) return GZ_OK;
    json_object_foreach(j->award.dispute->court_case.decoded.filing.elements, key, value)
        if (is_field_or_numbered_variant(key, element) && json_string_length(value) > 0 &&
            strcmp(json_string_value(value), "无") != 0)
            TRY(buf_add_all(out, out->n == 0 ? "" : "；", json_string_value(value)));
    return GZ_OK;
}

static enum gz_err decide_other_orders(struct proposed_judgment *j)
{
    DEFER(wiped_buf_fini) struct buf claims = {0};
    if (is_anybody_found_liable(&j->award.award))
        TRY(add_unrejected_claims(j, "other_claims", TOPIC_COSTS, &claims));
    if (award_orders_payment(&j->award.award))
        TRY(add_unrejected_claims(j, "other_security", TOPIC_GUARANTEE, &claims));
    if (claims.n == 0) return GZ_OK;
    const struct judgment_answer answer =
        ASK(j, QUESTION_OTHER, .pleaded = pool_copy_string(&j->pool, buf_bytes(&claims)));
    if (answer.is_yes) j->operative_part.other = pool_copy_string(&j->pool, bytes_str(answer.text));
    j->operative_part.dismisses_rest |= answer.is_given && !answer.is_yes;
    return GZ_OK;
}

/* A notice costs its fee, even if the party was then served in another way. */
static bool was_published(const struct docket *docket)
{
    DOCKET_EACH(e, docket)
        if (service_method_of_entry(e) == SERVICE_PUBLICATION) return true;
    return false;
}

/* The parties share 保全费 and 公告费 as they share 受理费. The plaintiff has paid 公告费 to the
 * newspaper, so the court neither collects nor refunds it. LAW 诉讼费用交纳办法#12 */
static void decide_further_fees(struct proposed_judgment               *j,
                                const struct filed_suit_defendant_view *suit)
{
    const struct docket   *docket = &j->award.dispute->court_case.decoded.status.progress.docket;
    const char            *before_suit = filed_suit_element(suit, "preservation");
    struct operative_part *p = &j->operative_part;
    if (docket_find_last_entry(docket, DOCKET_BIT(PRESERVED), 0) != NULL ||
        (before_suit[0] != 0 && strcmp(before_suit, "无") != 0 && strcmp(before_suit, "否") != 0))
        p->preservation_fee = ASK(j, QUESTION_PRESERVATION_FEE).number;
    if (was_published(docket)) p->publication_fee = ASK(j, QUESTION_PUBLICATION_FEE).number;
    j->defendants_court_fee = p->sums.fee;
    p->fee_total += p->preservation_fee + p->publication_fee;
    if (!j->has_operative_part) return;
    p->sums.fee =
        (int64_t)divide_round_half_up((fen)p->fee_total * p->sums.fee, j->award.award.fee);
    if (!p->is_fee_paid_to_plaintiff)
        operative_part_set_fee_to_plaintiff(
            p, named_fees_share_of_outlays(p->publication_fee, p->sums.fee));
}

/* --- deriving the judgment's operative part from the award ------------------------------------ */

/* Returns the payment period and fee split for the judgment. The payment period is the first of
 * these that exists: the days typed in with the decision's docket entry, the judge's saved choice,
 * the days that the case system reported, or the usual period. */
static struct judge_payment_and_fee_choices resolve_payment_and_fee_choices(
    const struct proposed_judgment *j)
{
    const struct docket_entry *decision =
        j->award.dispute->court_case.decoded.status.progress.decision;
    struct judge_payment_and_fee_choices choices = j->award.findings.choices;
    if (!choices.are_chosen) choices.days_to_pay = JUDGMENT_USUAL_DAYS;
    if (decision != NULL && decision->days >= 0 && (decision->is_entered || !choices.are_chosen))
        choices.days_to_pay = decision->days;
    return choices;
}

static enum gz_err derive_operative_part(struct proposed_judgment *j)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&j->award.dispute->court_case, 0);
    struct filed_collateral_item filed;
    const struct judgment_award *award = &j->award.award;
    j->questions.stored = j->award.findings.answers;
    const bool orders_payment = award_orders_payment(award);
    for (size_t i = 0; orders_payment && i < award->parties_n; i++)
        decide_unread_limit(j, &j->award.parties[i]);
    j->operative_part = award_to_operative_part(award, j->choices, &j->pool);
    j->operative_part.dismisses_rest = award->is_less_than_claimed;
    decide_day_base(j);
    for (size_t i = 0; orders_payment && filed_suit_collateral_item_at(&suit, i, &filed); i++)
        decide_priority_and_add_collateral(j, i, filed);
    decide_order_of_recourse(j, filed_suit_element(&suit, "borrower"));
    decide_termination(j, &suit);
    TRY(decide_other_orders(j));
    decide_further_fees(j, &suit);
    return pool_check_for_failed_allocation(&j->questions.pool);
}

enum gz_err proposed_judgment_derive_operative_part(struct proposed_judgment *j)
{
    j->choices = resolve_payment_and_fee_choices(j);
    j->has_operative_part = j->award.award.why_no_amount[0] == 0;
    TRY(derive_operative_part(j));
    return pool_check_for_failed_allocation(&j->pool);
}

enum gz_err proposed_judgment_calculate(const struct case_dispute *c, struct proposed_judgment *out)
{
    TRY(case_award_calculate_from_docketed_findings(c, &out->award));
    TRY(proposed_judgment_derive_operative_part(out));
    TRY(find_obstacles_to_judgment(out));
    return pool_check_for_failed_allocation(&out->pool);
}

void proposed_judgment_fini(struct proposed_judgment *j)
{
    pool_fini(&j->pool);
    pool_fini(&j->questions.pool);
    judgment_obstacles_fini(&j->obstacles);
    case_award_fini(&j->award);
}

/* --- the judge's choices of payment period and fee split -------------------------------------- */

static enum gz_err check_defendants_fee_share(struct form_value *v)
{
    const struct proposed_judgment *j = v->form->ctx;
    if (!j->has_operative_part) return form_reject_value(v, "暂不能填写：判决金额尚无法确定");
    return v->number <= j->award.award.fee ? GZ_OK
                                           : form_reject_value(v, "多于本案的受理费：请核对");
}

enum gz_err proposed_judgment_parse_choices(const struct proposed_judgment *j, const json_t *body,
                                            struct judge_payment_and_fee_choices *out,
                                            struct buf                           *why)
{
    static const struct form_field fields[] = {
        {"days", "履行天数", TYPED_WHOLE, .max = OPERATIVE_DAYS_MAX},
        {"fee", "被告负担的受理费", TYPED_MONEY, true, .may_be_zero = true,
         .check = check_defendants_fee_share},
        {0}};
    DEFER(form_fini) struct form form = {.body = body, .ctx = (void *)(uintptr_t)j};
    const json_t                *direct = json_object_get(body, "direct");
    TRY(form_read(&form, fields, why));
    if (direct != NULL && !json_is_boolean(direct))
        return refuse(why, GZ_MALFORMED, "“直接向原告支付”（direct）须为 true 或 false");
    struct money share = {0};
    const bool   has_share = money_decode(json_member_bytes(form.values, "fee"), &share) == GZ_OK;
    *out = (struct judge_payment_and_fee_choices){
        .are_chosen = true,
        .days_to_pay = (int)strtol(json_member_str(form.values, "days"), NULL, 10),
        .defendants_fee_share = money_fen(share),
        .court_fee = has_share ? j->award.award.fee : 0,
        .is_fee_paid_to_plaintiff = json_is_true(direct)};
    return GZ_OK;
}
