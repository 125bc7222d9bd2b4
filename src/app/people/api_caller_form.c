#include "app/people/api_caller_form.h"

#include <stdio.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/json_type_conversions.h"
#include "intake/item_builder.h"

enum { VKEY_TEXT_MAX = 1000, KEY_USUAL_DAYS = 365 };

const struct api_caller_right_label caller_right_names[3] = {
    {CALLER_MAY_PUSH, "events", "推送记录"},
    {CALLER_MAY_READ, "read", "读取记录"},
    {CALLER_MAY_GET_TICKETS, "tickets", "申请登录票据"},
};

const char *api_caller_format_source_systems(const struct api_caller_permissions *a,
                                             char out[CALLER_SOURCES_MAX + 1])
{
    memcpy(out, a->sources, sizeof a->sources);
    for (char *at = strchr(out, '\n'); at != NULL; at = strchr(at, '\n'))
        *at = at[1] == 0 ? 0 : ' ';
    return out;
}

static bool is_list_separator(uint32_t r)
{
    return r == ' ' || r == ',' || r == ';' || r == U'，' || r == U'；' || r == U'、' || r == U'　';
}

/* Validates the typed names of the source systems and converts them to the stored form, one per
 * line. */
static enum gz_err check_source_system_names(struct form_value *v)
{
    DEFER(buf_fini) struct buf lines = {0};
    struct bytes               source;
    for (size_t at = 0, from = 0; at < v->text.n; from = at) {
        if (!is_list_separator(text_next_rune(v->text, &at)))
            TRY(buf_add(&lines, bytes_slice(v->text, from, at)));
        else if (lines.n > 0 && lines.p[lines.n - 1] != '\n') TRY(buf_add_byte(&lines, '\n'));
    }
    if (lines.n == 0 || lines.p[lines.n - 1] != '\n') TRY(buf_add_byte(&lines, '\n'));
    for (struct bytes rest = buf_bytes(&lines); bytes_take_line(&rest, &source);) {
        if (!item_is_source(source))
            return form_reject_value(v, "须由字母、数字、点、连字符或下划线组成，如 core");
        if (bytes_eq(source, BYTES_LIT("page")))
            return form_reject_value(v, "不能是 page：该来源仅供网页登记使用");
    }
    return form_set_value(v, json_stringn((const char *)lines.p, lines.n));
}

static enum gz_err check_quota_value(struct form_value *v)
{
    return v->number == 0 ? form_reject_value(v, "须大于 0")
                          : form_set_value(v, json_integer(v->number));
}

static void add_yes_no_field(struct form *f, const char *field_name, const char *label,
                             bool initial_value)
{
    const struct form_field field = {field_name, label, .type = TYPED_CHOICE,
                                     .choices = FORM_CHOICES({"是", "yes"}, {"否", "no"})};
    form_declare_and_read_field(f, &field, initial_value ? "是" : "否");
}

static void add_quota_field(struct form *f, const char *field_name, const char *label, unsigned max,
                            uint64_t initial_value)
{
    const struct form_field field = {field_name, label, .type = TYPED_WHOLE, .max = max,
                                     .check = check_quota_value};
    char                    digits[TEXT_U64_SIZE];
    form_declare_and_read_field(f, &field, text_of_u64(initial_value, digits));
}

void api_caller_form_add_rights_and_quotas(struct form                      *f,
                                           const struct api_caller_settings *initial_values)
{
    static const struct form_field purpose = {"purpose", "用途", .max = CALLER_TEXT_MAX};
    static const struct form_field agreement = {"agreement", "接入协议编号",
                                                .max = CALLER_TEXT_MAX};
    static const struct form_field sources = {
        "sources",
        "来源代号",
        .is_optional = true,
        .max = CALLER_SOURCES_MAX - 1,
        .hint = "授予推送或读取权限时必填，仅限这些来源；多个以空格分隔",
        .check = check_source_system_names};
    char text[CALLER_SOURCES_MAX + 1];
    form_declare_and_read_field(f, &purpose, initial_values->purpose);
    form_declare_and_read_field(f, &agreement, initial_values->agreement);
    form_declare_and_read_field(f, &sources,
                                api_caller_format_source_systems(&initial_values->access, text));
    for (size_t i = 0; i < COUNT_OF(caller_right_names); i++) {
        const struct api_caller_right_label *r = &caller_right_names[i];
        add_yes_no_field(f, r->key, r->label, (initial_values->access.rights & r->right) != 0);
    }
    add_yes_no_field(f, "sealed", "请求体必须加密", initial_values->access.must_encrypt_body);
    add_quota_field(f, "per_second", "每秒请求数", 100000,
                    initial_values->quota.requests_per_second);
    add_quota_field(f, "at_once", "并发请求数", 64, initial_values->quota.concurrent);
    add_quota_field(f, "mib_per_day", "每日数据量（MiB）", 10000000,
                    initial_values->quota.mib_per_day);
}

static uint64_t read_quota_field(const struct form *f, const char *field_name)
{
    return (uint64_t)json_member_int(f->values, field_name);
}

enum gz_err api_caller_form_read_rights_and_quotas(const struct form          *f,
                                                   struct api_caller_settings *settings,
                                                   struct buf                 *why)
{
    struct api_caller_permissions *a = &settings->access;
    *a = (struct api_caller_permissions){.must_encrypt_body =
                                             json_member_is(f->values, "sealed", "yes")};
    (void)snprintf(settings->purpose, sizeof settings->purpose, "%s",
                   json_member_str(f->values, "purpose"));
    (void)snprintf(settings->agreement, sizeof settings->agreement, "%s",
                   json_member_str(f->values, "agreement"));
    (void)snprintf(a->sources, sizeof a->sources, "%s", json_member_str(f->values, "sources"));
    for (size_t i = 0; i < COUNT_OF(caller_right_names); i++)
        if (json_member_is(f->values, caller_right_names[i].key, "yes"))
            a->rights |= caller_right_names[i].right;
    settings->quota =
        (struct api_caller_quota){read_quota_field(f, "per_second"), read_quota_field(f, "at_once"),
                                  read_quota_field(f, "mib_per_day")};
    if (a->rights == 0) return refuse(why, GZ_MALFORMED, "请至少授予一项权限");
    if ((a->rights & (CALLER_MAY_PUSH | CALLER_MAY_READ)) != 0 && a->sources[0] == 0)
        return refuse(why, GZ_MALFORMED, "授予推送或读取权限时，请填写“来源代号”");
    return GZ_OK;
}

/* Validates a pasted public key. The key's name becomes the API caller's name, and so must also be
 * valid as a name in a TLS client certificate. */
static enum gz_err check_request_signing_key(struct form_value *v)
{
    struct key key;
    if (key_decode(v->text, &key) != GZ_OK || key.purpose != KEY_HTTP)
        return form_reject_value(
            v, "不是用于请求签名的公钥：请完整粘贴接入方提供的一行，不要粘贴私钥");
    const size_t n = strspn(key.name, "abcdefghijklmnopqrstuvwxyz0123456789.-");
    if (key.name[n] != 0 || n > CALLER_NAME_MAX || key.name[0] == '.' ||
        strcmp(key.name, "local") == 0)
        return form_reject_value(v, "中的名称须为至多 32 个小写字母、数字、点或连字符，"
                                    "且不能是 local：请接入方重新生成");
    return GZ_OK;
}

void api_caller_form_add_key_fields(struct form *f)
{
    static const struct form_field key = {"key",
                                          "公钥",
                                          .type = TYPED_LONG,
                                          .max = VKEY_TEXT_MAX,
                                          .hint = "由接入方提供，以接入方的名称开头",
                                          .check = check_request_signing_key};
    static const struct form_field first = {"first", "密钥生效日", .type = TYPED_ANY_DAY};
    static const struct form_field last = {"last", "密钥到期日", .type = TYPED_ANY_DAY};
    char                           day[DATE_TEXT_SIZE];
    form_declare_and_read_field(f, &key, NULL);
    form_declare_and_read_field(f, &first, date_encode(f->today, day));
    form_declare_and_read_field(
        f, &last, date_encode(date_of_days(date_to_days(f->today) + KEY_USUAL_DAYS), day));
}

enum gz_err api_caller_form_read_public_key(const struct form *f, struct http_signing_key *out,
                                            struct buf *why)
{
    TRY(key_decode(json_member_bytes(f->values, "key"), &out->key));
    TRY(date_decode(json_member_bytes(f->values, "first"), &out->valid_from));
    TRY(date_decode(json_member_bytes(f->values, "last"), &out->valid_until));
    const int64_t last = date_to_days(out->valid_until);
    if (last < date_to_days(out->valid_from) || last < date_to_days(f->today))
        return refuse(why, GZ_MALFORMED, "“密钥到期日”不能早于生效日或今天");
    return GZ_OK;
}
