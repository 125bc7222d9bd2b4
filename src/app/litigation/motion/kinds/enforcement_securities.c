#include "app/litigation/motion/kinds/enforcement_securities.h"

#include <string.h>

#include "app/form/unstated_priority.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "app/litigation/judged/open_priorities.h"
#include "app/litigation/judged/outstanding_orders.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/property/property_entry.h"
#include "litigation/suit_draft_state.h"

/* A new draft starts with the last one's answers, and an entered suit's items may have moved. */
static json_t *question_key(const struct motion_builder *loan, int item)
{
    const char *suit = loan->context->suit->reference;
    if (!suit_reference_is_entered(suit)) return json_sprintf("priority.%s.%d", suit, item);
    return json_sprintf("priority.%s.%d.%s", suit, item,
                        property_id_of(suit, loan->debt.claim.collateral.all[item - 1]).text);
}

static bool is_open(const struct judgment_debt_summary *debt, const struct outstanding_security *s)
{
    return s->item > 0 && open_priorities_include(&debt->claim, debt->operative_part, s->item);
}

enum gz_err enforcement_securities_ask(struct motion_builder *d, const struct motion_builder *loan)
{
    const bool               is_agreed = loan->debt.decision_kind == DECIDED_BY_SETTLEMENT;
    const struct form_choice verdicts[] = {{priority_labels[true], NULL},
                                           {priority_labels[false], NULL},
                                           {is_agreed ? PRIORITY_UNSTATED : NULL, NULL},
                                           {0}};
    POOL_EACH(s, loan->debt.left->securities) {
        if (!is_open(&loan->debt, s) || !outstanding_security_is_left(s)) continue;
        DEFER(json_unref) json_t *key = question_key(loan, s->item);
        DEFER(json_unref) json_t *label = json_sprintf("%s的优先受偿权", s->name);
        if (key == NULL || label == NULL) return GZ_MEMORY;
        const struct form_field field = {
            json_string_value(key), json_string_value(label), TYPED_CHOICE, .choices = verdicts,
            .hint = is_agreed ? "请对照调解书选择。未写明的，不能凭调解书申请优先受偿。"
                              : "判项未登记此项，请对照文书选择。文书未写明的，请选“不予支持”。"};
        TRY(motion_add_form_field(d, &field, NULL));
    }
    return GZ_OK;
}

enum gz_err enforcement_securities_list_changes(const struct motion_builder *d, json_t *facts)
{
    POOL_EACH(s, d->debt.left->securities)
        if (is_open(&d->debt, s) && s->standing != SECURITY_STANDS)
            TRY(json_append(facts, json_pack("[i, i]", s->item, (int)s->standing)));
    return GZ_OK;
}

/* A paper that does not state a priority is no title for it, so that answer counts as a refusal. */
static enum gz_err add_answer(struct motion_builder *d, const struct outstanding_security *s,
                              struct operative_part *answered)
{
    DEFER(json_unref) json_t *key = question_key(d, s->item);
    if (key == NULL) return GZ_MEMORY;
    const char *answer = json_member_str(d->values, json_string_value(key));
    const bool  has_verdict = answer[0] != 0 && strcmp(answer, PRIORITY_UNSTATED) != 0;
    const struct collateral_priority stated = {s->item, strcmp(answer, priority_labels[true]) == 0};
    POOL_APPEND(&d->debt.pool, answered->priorities, &stated);
    motion_add_reviewer_warning(
        d, json_sprintf("判项未登记%s的优先受偿权，%s：请对照文书核对。", s->name,
                        !has_verdict        ? "申请书未列入"
                        : stated.is_granted ? "经办人确认文书支持，申请书已列入"
                                            : "经办人确认文书不予支持，申请书未列入"));
    return GZ_OK;
}

static void warn_of_standing(struct motion_builder *d, const struct outstanding_security *s)
{
    static const char *const warnings[] = {
        [SECURITY_IS_PROCEEDS] = "已处置，价款尚未全部到账，申请书仅就未发放的价款请求受偿："
                                 "不再有款项的，请为该次成交登记“解除执行措施”后重新起草。",
        [SECURITY_IS_GONE] = "已处置，申请书不再列入。",
        [SECURITY_IS_CLEARED] = "的所有人已无应付款项，申请书不再列入。"};
    if (s->standing != SECURITY_STANDS && (s->item > 0 || s->givers.n > 0))
        motion_add_reviewer_warning(d,
                                    json_sprintf("担保物“%s”%s", s->name, warnings[s->standing]));
}

enum gz_err enforcement_securities_apply(struct motion_builder *d)
{
    struct judgment_debt_summary *debt = &d->debt;
    struct operative_part        *answered = pool_alloc(&debt->pool, sizeof *answered);
    if (answered == NULL) return GZ_MEMORY;
    *answered = *debt->operative_part;
    answered->priorities = (struct collateral_priorities){0};
    POOL_EACH(one, debt->operative_part->priorities)
        POOL_APPEND(&debt->pool, answered->priorities, one);
    POOL_EACH(s, debt->left->securities) {
        if (is_open(debt, s) && outstanding_security_is_left(s)) TRY(add_answer(d, s, answered));
        warn_of_standing(d, s);
    }
    debt->operative_part = answered;
    TRY(outstanding_orders_find(d->context->history, debt));
    json_decref(debt->orders);
    return enforcement_requests_write_sentences(debt);
}
