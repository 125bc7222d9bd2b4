#include "app/litigation/motion/kinds/enforcement_securities.h"

#include <string.h>

#include "app/form/unstated_priority.h"
#include "app/litigation/judged/open_priorities.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static json_t *question_key(const struct motion_builder *loan, int item)
{
    return json_sprintf("priority.%s.%d", loan->context->suit->reference, item);
}

enum gz_err enforcement_securities_ask(struct motion_builder *d, const struct motion_builder *loan)
{
    const struct collateral_names claimed = loan->debt.claim.collateral;
    const bool                    is_agreed = loan->debt.decision_kind == DECIDED_BY_SETTLEMENT;
    const struct form_choice      verdicts[] = {{priority_labels[true], NULL},
                                                {priority_labels[false], NULL},
                                                {is_agreed ? PRIORITY_UNSTATED : NULL, NULL},
                                                {0}};
    for (int item = 1; (size_t)item <= claimed.n; item++) {
        if (!open_priorities_include(&loan->debt.claim, loan->debt.operative_part, item)) continue;
        DEFER(json_unref) json_t *key = question_key(loan, item);
        DEFER(json_unref) json_t *label = json_sprintf("%s的优先受偿权", claimed.all[item - 1]);
        if (key == NULL || label == NULL) return GZ_MEMORY;
        const struct form_field field = {
            json_string_value(key), json_string_value(label), TYPED_CHOICE, .choices = verdicts,
            .hint = is_agreed ? "请对照调解书选择。未写明的，不能凭调解书申请优先受偿。"
                              : "判项未登记此项，请对照文书选择。文书未写明的，请选“不予支持”。"};
        TRY(motion_add_form_field(d, &field, NULL));
    }
    return GZ_OK;
}

void enforcement_securities_apply(struct motion_builder *d, struct memory_pool *pool,
                                  struct operative_part *out)
{
    const struct operative_part  *entered = d->debt.operative_part;
    const struct collateral_names claimed = d->debt.claim.collateral;
    *out = *entered;
    out->priorities = (struct collateral_priorities){0};
    POOL_EACH(one, entered->priorities) POOL_APPEND(pool, out->priorities, one);
    for (int item = 1; (size_t)item <= claimed.n; item++) {
        if (!open_priorities_include(&d->debt.claim, entered, item)) continue;
        DEFER(json_unref) json_t *key = question_key(d, item);
        pool->has_failed |= key == NULL;
        const char *answer = key == NULL ? "" : json_member_str(d->values, json_string_value(key));
        const bool  has_verdict = answer[0] != 0 && strcmp(answer, PRIORITY_UNSTATED) != 0;
        const struct collateral_priority stated = {item,
                                                   strcmp(answer, priority_labels[true]) == 0};
        if (has_verdict) POOL_APPEND(pool, out->priorities, &stated);
        motion_add_reviewer_warning(
            d, json_sprintf("判项未登记%s的优先受偿权，%s：请对照文书核对。", claimed.all[item - 1],
                            !has_verdict        ? "申请书未列入"
                            : stated.is_granted ? "经办人确认文书支持，申请书已列入"
                                                : "经办人确认文书不予支持，申请书未列入"));
    }
}
