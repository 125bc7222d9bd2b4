#include "app/people/staff_account_form.h"

#include <ctype.h>
#include <stdio.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "store/people/closed_sub_branch_registry.h"

/* Two ways to say that a sub-branch is newly founded: a choice in the web form (OTHER_UNIT), and a
 * suffix to its name in an imported file (NEW_UNIT_MARK). */
#define OTHER_UNIT    "其他机构（新设）"
#define NEW_UNIT_MARK "（新设）"

static void copy_in_lower_case(struct bytes text, char out[ACCOUNT_NAME_MAX + 1])
{
    size_t n = 0;
    for (; n < text.n && n < ACCOUNT_NAME_MAX; n++) out[n] = (char)tolower(text.p[n]);
    out[n] = 0;
}

static enum gz_err check_staff_number(struct form_value *v)
{
    return account_is_valid_staff_number(bytes_str(json_string_value(v->json)))
               ? GZ_OK
               : form_reject_value(v, v->field->error_message);
}

static enum gz_err check_login_name(struct form_value *v)
{
    char name[ACCOUNT_NAME_MAX + 1];
    copy_in_lower_case(v->text, name);
    if (account_is_valid_login_name(bytes_str(name))) return form_set_value(v, json_string(name));
    return form_reject_value(v, "只能使用字母、数字、点和连字符");
}

static enum gz_err check_name_length_and_characters(struct form_value *v)
{
    if (v->text.n > ACCOUNT_PERSON_MAX) return form_reject_value(v, "至多 32 个汉字");
    for (size_t at = 0; at < v->text.n;)
        if (text_is_hidden_rune(text_next_rune(v->text, &at)))
            return form_reject_value(v, "不能含有换行等不可见字符");
    return GZ_OK;
}

/* Any other unknown name is accepted, because real names often differ by one character. The
 * approver sees a warning with the nearest known name. */
static enum gz_err reject_closed_sub_branch(struct form_value           *v,
                                            const struct known_branches *units)
{
    DEFER(buf_fini) struct buf message = {0};
    const int                  n = (int)v->text.n;
    const char                *unit = (const char *)v->text.p;
    if (known_branches_is_in_contracts_or_config(units, v->text) ||
        json_object_getn(units->from_accounts, unit, v->text.n) != NULL)
        return GZ_OK;
    const struct bytes successor =
        sub_branch_successor(&closed_sub_branch_registry_get()->closed, v->text);
    if (bytes_eq(successor, v->text)) return GZ_OK;
    TRY(buf_addf(&message, "%.*s已撤并：请填写%.*s", n, unit, (int)successor.n,
                 (const char *)successor.p));
    TRY(buf_add_byte(&message, 0));
    return form_reject_value(v, (const char *)message.p);
}

static void strip_new_sub_branch_suffix(struct bytes *unit)
{
    static const char *const marks[] = {NEW_UNIT_MARK, "(新设)"};
    for (size_t i = 0; i < COUNT_OF(marks); i++) {
        if (unit->n <= strlen(marks[i]) || !bytes_ends(*unit, bytes_str(marks[i]))) continue;
        *unit = form_trim_whitespace(bytes_slice(*unit, 0, unit->n - strlen(marks[i])));
    }
}

/* Validates the name of a staff member's branch, sub-branch or court. A shortened name of the
 * top-level branch also grants branch-wide access, so it is replaced by that branch's standard name
 * for the approver to see. */
static enum gz_err validate_branch_or_court_name(struct form_value *v)
{
    const struct staff_organisation *site = v->form->ctx;
    TRY(check_name_length_and_characters(v));
    TRY(form_set_value(v, json_stringn((const char *)v->text.p, v->text.n)));
    if (site->branch_or_court_name == NULL || bytes_eq(v->text, site->top_unit)) return GZ_OK;
    const struct bytes name = site->branch_or_court_name(site->ctx, v->text);
    if (site->is_court && bytes_eq(name, site->branch_or_court_name(site->ctx, BYTES_LIT(""))))
        return form_reject_value(v, "不是本平台的法院代字：请填写如 鲁9902");
    if (!site->is_court && bytes_ends(name, v->text) && bytes_ends(name, site->top_unit))
        return form_set_value(v, json_stringn((const char *)site->top_unit.p, site->top_unit.n));
    return site->units == NULL ? GZ_OK : reject_closed_sub_branch(v, site->units);
}

static enum gz_err validate_staff_branch_field(struct form_value *v)
{
    const struct staff_organisation *site = v->form->ctx;
    if (site->units == NULL) return validate_branch_or_court_name(v);
    if (bytes_eq(v->text, BYTES_LIT(OTHER_UNIT))) return GZ_OK;
    strip_new_sub_branch_suffix(&v->text);
    return validate_branch_or_court_name(v);
}

static enum gz_err validate_new_sub_branch_name(struct form_value *v)
{
    strip_new_sub_branch_suffix(&v->text);
    return validate_branch_or_court_name(v);
}

static void add_staff_identity_fields(struct form *form, const struct staff_member *existing_staff)
{
    static const struct form_field person = {"person", "姓名",
                                             .check = check_name_length_and_characters};
    static const struct form_field number = {"number", "工号", .type = TYPED_NUMBER,
                                             .error_message = "须为 1 至 20 位字母或数字",
                                             .check = check_staff_number};
    static const struct form_field name = {"name",
                                           "登录名",
                                           .is_optional = true,
                                           .hint = "留空则使用工号。已有账号的，填写原登录名。",
                                           .max = ACCOUNT_NAME_MAX,
                                           .check = check_login_name};
    form_declare_and_read_field(form, &person,
                                existing_staff == NULL ? NULL : existing_staff->account.person);
    form_declare_and_read_field(form, &number, NULL);
    form_declare_and_read_field(form, &name,
                                existing_staff == NULL ? NULL : existing_staff->account.name);
}

enum gz_err staff_append_role_labels(const struct staff_organisation *organisation,
                                     const char *separator, struct buf *out)
{
    const char *before = "";
    for (enum role r = ROLE_NOBODY; r < ROLES; r++) {
        if ((account_invitable_roles(organisation->is_court) & STEP_BIT(r)) == 0) continue;
        TRY(buf_add_all(out, before, role_label(r)));
        before = separator;
    }
    return GZ_OK;
}

static void add_staff_role_field(struct form *form, const struct staff_organisation *organisation,
                                 const struct staff_member *existing_staff)
{
    struct form_choice         roles[ROLES + 1] = {{0}};
    /* The error message lists the valid roles, because an imported staff file has no drop-down list
     * to show them. */
    DEFER(buf_fini) struct buf advice = {0};
    size_t                     n = 0;
    for (enum role r = ROLE_NOBODY; r < ROLES; r++)
        if ((account_invitable_roles(organisation->is_court) & STEP_BIT(r)) != 0)
            roles[n++] = (struct form_choice){role_label(r), role_name(r)};
    if (buf_add_str(&advice, "只能是") != GZ_OK ||
        staff_append_role_labels(organisation, "、", &advice) != GZ_OK ||
        buf_add_byte(&advice, 0) != GZ_OK) {
        form->failure = GZ_MEMORY;
        return;
    }
    form_declare_and_read_field(
        form,
        &(struct form_field){"role", "角色", TYPED_CHOICE, .choices = roles,
                             .error_message = (const char *)advice.p},
        existing_staff == NULL ? NULL : role_label(existing_staff->lifecycle.post.role));
}

/* Adds the field for the person's branch or sub-branch. A web page offers the known ones, but an
 * imported file or a program may name any. */
static void add_staff_branch_field(struct form *form, const struct staff_organisation *organisation,
                                   const struct staff_member *existing_staff)
{
    static const struct form_field_display_condition if_other = {"unit", {OTHER_UNIT}};
    enum role                                        chosen = ROLE_NOBODY;
    const bool                                       is_chosen =
        role_parse_account_role(json_member_str(form->values, "role"), &chosen) == GZ_OK;
    const bool                is_offered = organisation->units != NULL && form->body == NULL;
    DEFER(json_unref) json_t *options =
        is_offered ? json_copy(organisation->units->form_options) : NULL;
    if (is_offered) json_array_append_new(options, json_string(OTHER_UNIT));
    const struct form_field unit = {
        "unit",
        "机构",
        is_offered ? TYPED_CHOICE : TYPED_TEXT,
        .options = options,
        .is_optional = !is_chosen || role_is_branch_wide(chosen),
        .hint = organisation->is_court ? "法院人员必填法院代字，如 鲁9902；平台管理员留空。"
                                       : "经办、复核必选；其他角色属于分行，可不选。",
        .check = validate_staff_branch_field};
    form_declare_and_read_field(
        form, &unit, existing_staff == NULL ? NULL : existing_staff->lifecycle.post.unit);
    if (is_offered ||
        (organisation->units != NULL && json_member_is(form->values, "unit", OTHER_UNIT)))
        form_declare_and_read_field(
            form,
            &(struct form_field){"new_unit", "机构名称", .when = &if_other,
                                 .is_optional = is_offered,
                                 .hint = "新设机构必填，须与今后借款合同记载的支行名称一致。",
                                 .check = validate_new_sub_branch_name},
            NULL);
}

void staff_form_add_fields(struct form *form, const struct staff_organisation *organisation,
                           enum account_event_kind kind, const struct staff_member *existing_staff)
{
    const struct form_field   training = {"until", "培训有效期", TYPED_ANY_DAY,
                                          .is_optional = kind == ACCOUNT_INVITE};
    const bool                is_new = kind == ACCOUNT_CREATE_FIRST || kind == ACCOUNT_INVITE;
    struct staff_organisation context = *organisation;
    form->ctx = &context;
    if (is_new) add_staff_identity_fields(form, existing_staff);
    if (is_new || kind == ACCOUNT_MOVE) {
        add_staff_role_field(form, organisation, existing_staff);
        add_staff_branch_field(form, organisation, existing_staff);
    }
    if (kind == ACCOUNT_INVITE || kind == ACCOUNT_TRAIN)
        form_declare_and_read_field(form, &training, NULL);
    form->ctx = NULL;
}

enum gz_err staff_form_read(const struct staff_organisation *organisation,
                            enum account_event_kind kind, const json_t *body,
                            struct staff_form_answers *out, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = body};
    struct account_event        *e = &out->event;
    struct date                  until;
    *out = (struct staff_form_answers){.event.kind = kind};
    staff_form_add_fields(&form, organisation, kind, NULL);
    TRY(form_finish_and_report_errors(&form, why));
    const struct bytes name = json_member_bytes(form.values, "name");
    struct bytes       unit = json_member_bytes(form.values, "new_unit");
    if (unit.n == 0) unit = json_member_bytes(form.values, "unit");
    if (unit.n == 0) unit = organisation->top_unit;
    (void)snprintf(e->number, sizeof e->number, "%s", json_member_str(form.values, "number"));
    (void)snprintf(out->person, sizeof out->person, "%s", json_member_str(form.values, "person"));
    copy_in_lower_case(name.n > 0 ? name : bytes_str(e->number), out->name);
    if (date_decode(json_member_bytes(form.values, "until"), &until) == GZ_OK)
        e->trained_until = date_to_days(until);
    if (role_parse_account_role(json_member_str(form.values, "role"), &e->post.role) != GZ_OK)
        return GZ_OK;
    (void)snprintf(e->post.unit, sizeof e->post.unit, "%.*s", (int)unit.n, (const char *)unit.p);
    if (!organisation->is_court || role_is_branch_wide(e->post.role) ||
        !bytes_eq(unit, organisation->top_unit))
        return GZ_OK;
    return refuse(why, GZ_MALFORMED, "“机构”须为所在法院的代字，如 鲁9902");
}

static const char *without_leading_zeros(const char *number)
{
    return number + strspn(number, "0");
}

enum gz_err staff_find_by_staff_number(const struct staff_change_context *o,
                                       const struct staff_form_answers   *a,
                                       enum staff_employment_status       status,
                                       struct staff_member               *out)
{
    const char *number = a->event.number, *digits = without_leading_zeros(number);
    enum gz_err found = GZ_MISSING;
    for (size_t i = 0; i < o->roster.n; i++) {
        const struct staff_account_status *l = &o->roster.all[i];
        struct staff_member                s;
        if ((l->state == ACCOUNT_LEFT) != (status == STAFF_DEPARTED) ||
            strcmp(without_leading_zeros(l->number), digits) != 0)
            continue;
        TRY(staff_account_get(o->db, bytes_str(l->name), &s));
        const bool is_exact = status == STAFF_CURRENT && strcmp(l->number, number) == 0;
        if (!is_exact && strcmp(s.account.person, a->person) != 0) continue;
        *out = s;
        found = GZ_OK;
        if (is_exact) break;
    }
    return found;
}

enum gz_err staff_invite(struct staff_change_context *o, const struct staff_form_answers *a,
                         struct buf *why)
{
    struct staff_member s;
    if (a->event.trained_until != 0 &&
        a->event.trained_until < date_to_days(date_in_beijing(o->now)))
        return refuse(why, GZ_CONFLICT, "“培训有效期”早于今日：请核对日期，尚未培训的留空");
    const enum gz_err e = staff_find_by_staff_number(o, a, STAFF_CURRENT, &s);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK && strcmp(s.lifecycle.number, a->event.number) != 0)
        return refuse_all(why, GZ_CONFLICT, a->person, "已有工号为 ", s.lifecycle.number,
                          " 的账号，两个工号仅开头的 0 不同：一人只能有一个账号");
    TRY(staff_prepare_account_for_login_name(o->db, a->name, a->person, &s, why));
    s.lifecycle.trained_until = a->event.trained_until;
    return staff_apply_account_event(o, &s, a->event, why);
}
