#include "app/litigation/motion/kinds/enforcement_instalments.h"

#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define SOME_NOT_DUE "尚有未到期的"

enum gz_err enforcement_instalments_ask(struct motion_builder *d, const struct motion_builder *loan)
{
    static const struct form_choice answers[] = {{"已全部到期", NULL}, {SOME_NOT_DUE, NULL}, {0}};
    if (!loan->debt.operative_part->is_stand_in ||
        loan->debt.decision_kind != DECIDED_BY_SETTLEMENT)
        return GZ_OK;
    const char               *other = loan == d ? "" : loan->context->history->contract_no;
    DEFER(json_unref) json_t *key =
        json_sprintf("all_due%s", loan == d ? "" : loan->context->suit->reference);
    DEFER(json_unref) json_t *label = json_sprintf(
        "调解书的各期款项%s%s%s", loan == d ? "" : "（合同", other, loan == d ? "" : "）");
    if (key == NULL || label == NULL) return GZ_MEMORY;
    const struct form_field field = {
        json_string_value(key), json_string_value(label), TYPED_CHOICE, .choices = answers,
        .hint = "请对照调解书选择。不分期的，或约定一期违约即全部到期的，请选“已全部到期”。"};
    TRY(motion_add_form_field(d, &field, NULL));
    if (!json_member_is(d->values, field.key, SOME_NOT_DUE)) return GZ_OK;
    return refuse_all(d->why, GZ_CONFLICT, "未到期的款项不能申请执行：请先对照调解书，为合同 ",
                      loan->context->history->contract_no, " “登记判项”");
}
