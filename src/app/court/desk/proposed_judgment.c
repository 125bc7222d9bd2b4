#include "app/court/desk/proposed_judgment.h"

#include <stdlib.h>

#include "app/court/desk/judgment_obstacles.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

/* --- listing the obstacles that prevent a judgment -------------------------------------------- */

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
    j->is_ready = true;
    POOL_EACH(o, j->obstacles) j->is_ready &= o->is_warning;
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
 * plaintiff counts. */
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
            collateral_item = (struct judged_collateral){
                filed, d->position, decide_collateral_priority(provider, security)};
    }
    if (!was_sued) collateral_item.verdict = decide_collateral_priority(NULL, security);
    if (is_sued || !was_sued) POOL_APPEND(&j->pool, j->collateral, &collateral_item);
}

/* --- deriving the judgment's operative part from the award ------------------------------------ */

static enum gz_err append_judgment_order_text(struct buf *out, const char *prefix,
                                              const char *party_name, const char *suffix)
{
    return buf_add_all(out, out->n == 0 ? "" : "；", prefix, party_name, suffix);
}

/* Writes as free text the judgment's orders on limits of liability and on priority over collateral,
 * since these have no structured fields. The items of collateral are not listed. */
static enum gz_err describe_liability_limits_and_collateral(const struct proposed_judgment *j,
                                                            struct buf                     *out)
{
    const struct decoded_suit   *c = &j->award.dispute->court_case.decoded;
    const struct judgment_award *award = &j->award.award;
    for (const struct award_defendant *p = award->parties; p < award->parties + award->parties_n;
         p++) {
        const char *name = decoded_suit_party_name(c, p->party_number);
        bool        has_collateral_item = false;
        POOL_EACH(collateral_item, j->collateral)
            has_collateral_item |= collateral_item->provider_position == p->party_number;
        if (award_party_is_liable_as_heir(p))
            TRY(append_judgment_order_text(out, "", name, "在所得遗产实际价值范围内承担责任"));
        if (p->has_unread_limit && p->found_liability > LIABLE_NONE)
            TRY(append_judgment_order_text(out, "", name, "在判决书载明的最高额内承担责任"));
        if (has_collateral_item)
            TRY(append_judgment_order_text(out, "原告就", name, "提供的担保物优先受偿"));
    }
    return GZ_OK;
}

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
    DEFER(wiped_buf_fini) struct buf       other = {0};
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&j->award.dispute->court_case, 0);
    struct filed_collateral_item filed;
    j->operative_part = award_to_operative_part(&j->award.award, j->choices, &j->pool);
    if (j->award.award.total == 0) return GZ_OK;
    for (size_t i = 0; filed_suit_collateral_item_at(&suit, i, &filed); i++)
        decide_priority_and_add_collateral(j, i, filed);
    TRY(describe_liability_limits_and_collateral(j, &other));
    j->operative_part.other = pool_copy_string(&j->pool, buf_bytes(&other));
    return GZ_OK;
}

enum gz_err proposed_judgment_derive_operative_part(struct proposed_judgment *j)
{
    j->choices = resolve_payment_and_fee_choices(j);
    j->has_operative_part = j->award.award.why_no_amount[0] == 0;
    if (j->has_operative_part) TRY(derive_operative_part(j));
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
    judgment_obstacles_fini(&j->obstacles);
    case_award_fini(&j->award);
}

/* --- the judge's choices of payment period and fee split -------------------------------------- */

static enum gz_err check_defendants_fee_share(struct form_value *v)
{
    const struct proposed_judgment *j = v->form->ctx;
    if (!j->has_operative_part) return form_reject_value(v, "暂不能填写：判决金额尚无法确定");
    return v->number <= j->operative_part.fee_total
               ? GZ_OK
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
    const bool has_share = json_object_get(form.values, "fee") != NULL;
    *out = (struct judge_payment_and_fee_choices){
        .are_chosen = true,
        .days_to_pay = (int)strtol(json_member_str(form.values, "days"), NULL, 10),
        .defendants_fee_share = money_fen(json_member_money(form.values, "fee")),
        .court_fee = has_share ? j->operative_part.fee_total : 0,
        .is_fee_paid_to_plaintiff = json_is_true(direct)};
    return GZ_OK;
}
