#include "app/litigation/motion/kinds/motion_applicant.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/user_account.h"

enum gz_err motion_applicant_write_letters(const struct motion_builder *d, json_t *documents)
{
    static const struct {
        const char *title, *slot;
    } wanted[] = {{"负责人身份证明书", "identity"},
                  {"授权委托书", "authority"},
                  {"送达地址确认书", "service_address"}};
    DEFER(json_unref) json_t *letters = NULL;
    TRY(motion_fill_template(d, "forms/letters",
                             json_pack("{s:O}", "applicant", d->applicant.plaintiff), &letters));
    for (size_t i = 0; i < COUNT_OF(wanted); i++)
        JSON_EACH(row, json_object_get(letters, "rows")) {
            if (!bytes_equal_c_string(json_string_bytes(json_array_get(row, 0)), wanted[i].title))
                continue;
            json_t *letter = json_pack("{s:[O], s:s}", "rows", row, "slot", wanted[i].slot);
            TRY(json_append(documents, letter));
            if (json_object_update_missing(letter, letters) != 0) return GZ_MEMORY;
        }
    return GZ_OK;
}

struct named_staff {
    json_t *holder;
    json_t *active, *disabled; /* sets of names; one person may have an account in each */
};

static enum gz_err collect_named_staff(void *ctx, const struct account *a)
{
    const struct named_staff *x = ctx;
    if (!bank_particulars_name_person(x->holder, a->person)) return GZ_OK;
    return json_put(a->is_disabled ? x->disabled : x->active, a->person, json_true());
}

enum gz_err motion_applicant_warn(struct motion_builder *d)
{
    DEFER(json_unref) json_t *holder = json_pack("{s:O*}", "plaintiff", d->applicant.plaintiff);
    DEFER(json_unref) json_t *active = json_object(), *disabled = json_object();
    const char               *name;
    json_t                   *value;
    if (d->applicant.plaintiff == NULL)
        motion_add_reviewer_warning(d, json_string("诉讼设置中的原告信息不全，或不是本案的原告："
                                                   "请核对申请书中的负责人和住所地。"));
    if (d->applicant.is_renamed)
        motion_add_reviewer_warning(
            d, json_string("本行名称与起诉时不同，申请书仍用原名称：请向法院提交名称变更证明。"));
    if (d->applicant.is_changed)
        motion_add_reviewer_warning(
            d, json_string("本行的负责人、代理人或地址与起诉时不同："
                           "已按现行设置起草并重新出具证明文件，须一并盖章。"));
    TRY(account_list_staff(d->context->l->db, collect_named_staff,
                           &(struct named_staff){holder, active, disabled}));
    json_object_foreach(active, name, value) (void)json_object_del(disabled, name);
    json_object_foreach(disabled, name, value)
        motion_add_reviewer_warning(
            d, json_sprintf("代理人或收件人%s的账号已停用：已离职的，请修改诉讼设置后重新起草。",
                            name));
    return GZ_OK;
}
