#include "app/litigation/settings/suit_settings_form.h"

#include <string.h>

#include "app/litigation/settings/bank_licence.h"
#include "app/litigation/settings/electronic_service.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/field_value.h"
#include "intake/typed_cell.h"
#include "litigation/loan/loan_claim.h"
#include "litigation/court_document_generator.h"
#include "litigation/suit_json_reader.h"
#include "store/people/bank_identity.h"

enum { LINE_MAX_CHARACTERS = 200, LONG_MAX_CHARACTERS = 1000, VALUE_ROOM = 1024 };
enum { HOTLINE_MIN = 5 };

const struct settings_form_definition setting_forms[] = {
    {SETTING_BANK_FORM, "本行名称和客服电话", "bank",
     "显示在工作台、证书和客户网页上。起诉状上的名称在“原告”中修改。", .is_needed = true},
    {"lender", "原告", "branches", "按营业执照填写。", .is_needed = true},
    {"head", "负责人", "branches", "写入起诉状和负责人身份证明书。", .is_needed = true},
    {"service", "送达地址", "branches", "法院文书的收件地址。", .is_needed = true},
    {"agents", "代理人", "branches", "最多两名。如需删除某一代理人，请清空其各项信息。",
     .is_needed = true},
    {"court", "法院", "branches", "该支行的贷款均向此法院起诉。", .is_needed = true},
    {"terms", "计息规则", "branches",
     .hint = "合同记录未载明的，按此处设置计算；保存后将重新计算欠款。"},
    {"account", "收款账户", "branches",
     .hint = "本行接收还款、执行款和退费的账户，写入执行、调解和撤诉申请书。"
             "通知和手机页面向担保人、有裁判的借款人和未记录还款账号的借款人显示。"},
    {BANK_LICENCE_FORM, "营业执照", "branches",
     .hint = "随强制执行申请书提交。换发执照后请重新上传。"},
    {"text", "名称和条款", "texts", "条款编号按合同原文填写，例如“第五条”。", .is_needed = true},
    {"penalty", "罚息", "texts", .hint = "适用于使用该文本的全部贷款；保存后将重新计算欠款。"},
    {"payments", "回款登记", "bank",
     .hint = "本行自该日起在本系统登记每一笔回款。此后的收回按已登记的回款计，不再写作“不详”。"},
};
const size_t setting_forms_n = COUNT_OF(setting_forms);

#define FIELD(form_, path_, label_, type_, ...)                                                    \
    {.form = (form_), .path = path_, .label = label_, .type = SETTING_##type_, __VA_ARGS__}
#define MAY_LACK .need = SETTING_OPTIONAL
#define ASKED    .at_first = SETTING_ASKED
#define OFFERED  .at_first = SETTING_OFFERED
#define AGENT_FIELD(at, who, first, member, label, type, ...)                                      \
    FIELD("agents", "plaintiff/agents/" at "/" member, who label, type, .need = SETTING_TOGETHER,  \
          .at_first = (first), __VA_ARGS__)
#define AGENT(at, who, first)                                                                      \
    AGENT_FIELD(at, who, first, "name", "姓名", TEXT),                                             \
        AGENT_FIELD(at, who, first, "employer", "单位", TEXT),                                     \
        AGENT_FIELD(at, who, first, "post", "职务", TEXT),                                         \
        AGENT_FIELD(at, who, first, "phone", "电话", PHONE,                                        \
                    .hint = "通过法院网站立案须使用代理人本人的手机号，不能与负责人的相同。"),     \
        AGENT_FIELD(at, who, first, "id_number", "身份证号", ID_NUMBER),                           \
        AGENT_FIELD(at, who, first, "special", "权限", TRUTH, .choices = "特别授权、一般授权")
#define TERM(name, label, words, advice)                                                           \
    FIELD("terms", "terms/" name, label, CHOICE, MAY_LACK, OFFERED,                                \
          .choices = SETTING_UNSET "、" words, .hint = (advice))

const struct settings_form_field_definition setting_fields[] = {
    FIELD(SETTING_BANK_FORM, "name", "本行名称", BANK_NAME,
          .hint = "营业执照上的全称，也是默认的原告和贷款人。"),
    FIELD(SETTING_BANK_FORM, "hotline", "客服电话", HOTLINE, MAY_LACK,
          .hint = "向客户公示；不填则不显示。"),
    FIELD("lender", SETTING_PLAINTIFF_NAME, "原告名称", TEXT),
    FIELD("lender", "plaintiff/address", "原告住所地", TEXT),
    FIELD("lender", "plaintiff/registered", "原告登记地", TEXT, MAY_LACK),
    FIELD("lender", "plaintiff/credit_code", "原告信用代码", CREDIT_CODE),
    FIELD("lender", "plaintiff/type", "原告类型", TEXT, .hint = "例如股份有限公司。"),
    FIELD("lender", "plaintiff/ownership", "原告所有制", CHOICE,
          .choices = "国有、国有控股、国有参股、民营、其他"),
    FIELD("head", "plaintiff/head/name", "负责人姓名", TEXT),
    FIELD("head", "plaintiff/head/post", "负责人职务", TEXT),
    FIELD("head", "plaintiff/head/phone", "负责人电话", PHONE),
    FIELD("head", "plaintiff/head/id_number", "负责人身份证号", ID_NUMBER),
    FIELD("service", "plaintiff/service/address", "原告送达地址", TEXT),
    FIELD("service", "plaintiff/service/receiver", "收件人", TEXT),
    FIELD("service", "plaintiff/service/phone", "收件电话", PHONE,
          .hint = "同意电子送达的，法院向该号码发送短信，请填写手机号。"),
    FIELD("service", "plaintiff/service/email", "电子邮箱", EMAIL, MAY_LACK),
    FIELD("service", ELECTRONIC_SERVICE_PATH, "同意电子送达", CHOICE, MAY_LACK, OFFERED,
          .choices = SETTING_UNSET "、是、否",
          .hint = "未设置时：文书上留空，盖章时手工勾选；机器人立案时填“不同意”。"),
    AGENT("0", "代理人一", SETTING_ASKED),
    AGENT("1", "代理人二", SETTING_LATER),
    FIELD("court", "court", "受诉法院", COURT),
    FIELD("court", "form", "起诉状表格", FORM, .hint = "受诉法院采用的示范文本的发布年份。",
          .proposed = "2025-07"),
    FIELD("court", "mediation", "考虑先行调解", CHOICE, .choices = "是、否、暂不确定",
          .hint = "法院网站只有同意和不同意两项，“暂不确定”在网站上填“不同意”。"),
    TERM("rest_days", "还款日遇节假日", "顺延、仅到期日顺延、不顺延", "未设置时：顺延。"),
    FIELD("terms", "terms/grace_days", "宽限期天数", DAYS, MAY_LACK, OFFERED),
    TERM("allocation", "还款顺序", "费用利息本金、先本后息、逾期90天后先本后息",
         "未设置时：费用利息本金。"),
    TERM("compound_rule", "复利", "计收、不计收、按罚息利率计收",
         "“计收”指借款到期前按合同利率、到期后按罚息利率。未设置时：计收，并提醒复核人。"),
    TERM("day_base", "计息年天数", "360、365", "未设置时：根据还款计划判断，无法判断时按 360。"),
    FIELD("account", "account/name", "户名", TEXT, .need = SETTING_TOGETHER),
    FIELD("account", "account/number", "账号", ACCOUNT, .need = SETTING_TOGETHER),
    FIELD("account", "account/bank", "开户行", TEXT, .need = SETTING_TOGETHER),
    FIELD(BANK_LICENCE_FORM, BANK_LICENCE_PATH, "执照扫描件", FILE, MAY_LACK,
          .hint = "加盖公章的复印件，PDF、JPEG 或 PNG，不超过 5 MB。"),
    FIELD("text", "contract/title", "合同名称", TEXT),
    FIELD("text", "contract/place", "合同签订地点", TEXT, MAY_LACK, ASKED,
          .hint = "手机银行、网上银行签订的合同以记录为准；其他合同缺少此项则无法起诉。"),
    FIELD("text", "contract/revolving", "是循环额度", TRUTH, .choices = "是、否"),
    FIELD("text", "contract/clauses/rate", "利率条款", TEXT, .hint = "条款编号，例如“第五条”。"),
    FIELD("text", "contract/clauses/penalty", "罚息条款", TEXT),
    FIELD("text", "contract/clauses/compound", "复利条款", TEXT, MAY_LACK, OFFERED),
    FIELD("text", "contract/clauses/acceleration", "提前到期条款", TEXT, MAY_LACK, OFFERED,
          .hint = "合同有此条款的请务必填写，否则起诉未到期的贷款时逐件提醒。"),
    FIELD("text", "contract/clauses/costs", "费用承担条款", TEXT, MAY_LACK, OFFERED,
          .hint = "约定律师费等由借款人承担的条款，是请求这些费用的依据。"),
    FIELD("text", "contract/clauses/service", "送达条款", TEXT, MAY_LACK, OFFERED,
          .hint = "约定诉讼文书送达地址的条款。合同有此条款的请务必填写。"),
    FIELD("text", "contract/clauses/guarantee", "保证条款", TEXT, MAY_LACK),
    FIELD("text", "contract/clauses/jurisdiction/no", "管辖条款", TEXT, .need = SETTING_TOGETHER,
          OFFERED, .hint = "合同有此条款的请务必填写编号和原文，否则起诉状写作“无”。"),
    FIELD("text", "contract/clauses/jurisdiction/text", "管辖条款原文", LONG,
          .need = SETTING_TOGETHER, OFFERED),
    FIELD("penalty", "terms/" LOAN_SURCHARGE_SETTING, "罚息上浮幅度（%）", SURCHARGE, MAY_LACK,
          OFFERED,
          .hint =
              "按罚息条款填写，例如 50。合同记录未载明罚息年利率或其低于借款利率的，按此计算。"),
    FIELD("payments", "payments_since", "逐笔登记的起始日", DATE, MAY_LACK,
          .hint = "该日以后尚未登记的回款，请先补登。留空的，最近一份台账之后的收回不详。"),
};
const size_t setting_fields_n = COUNT_OF(setting_fields);

const struct settings_form_definition *setting_form_named(const char *key)
{
    for (size_t i = 0; i < setting_forms_n; i++)
        if (strcmp(setting_forms[i].key, key) == 0) return &setting_forms[i];
    return NULL;
}

bool setting_form_has_field(const struct settings_form_definition       *form,
                            const struct settings_form_field_definition *f)
{
    return strcmp(f->form, form->key) == 0;
}

/* --- displaying setting values ---------------------------------------------------------------- */

static const char *boolean_choice_label(const struct settings_form_field_definition *f, bool value)
{
    static const char *const labels[][2] = {{"否", "是"}, {"一般授权", "特别授权"}};
    return labels[strstr(f->choices, labels[1][1]) != NULL][value];
}

const char *setting_value_as_text(const struct settings_form_field_definition *f,
                                  const json_t                                *settings_row)
{
    const json_t *value = json_path_get(settings_row, f->path);
    if (f->type == SETTING_TRUTH && json_is_boolean(value))
        return boolean_choice_label(f, json_is_true(value));
    return json_is_string(value) ? json_string_value(value) : "";
}

const char *setting_value_or_default(const struct settings_form_field_definition *f,
                                     const json_t                                *settings_row)
{
    const char *own = setting_value_as_text(f, settings_row);
    if (own[0] != 0) return own;
    if (f->proposed != NULL) return f->proposed;
    return f->type == SETTING_CHOICE && f->need == SETTING_OPTIONAL ? SETTING_UNSET : "";
}

static json_t *collect_form_values(
    const struct settings_form_definition *form, const json_t *row,
    const char *(*text_of)(const struct settings_form_field_definition *, const json_t *))
{
    json_t *values = json_object();
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++)
        if (setting_form_has_field(form, f))
            json_object_set_new(values, f->path, json_string(text_of(f, row)));
    return values;
}

json_t *setting_form_values(const struct settings_form_definition *form, const json_t *row)
{
    return collect_form_values(form, row, setting_value_or_default);
}

static const json_t *agents_of(const json_t *row)
{
    return json_path_get(row, "plaintiff/agents");
}

static bool has_chosen_no_agents(const json_t *row)
{
    const json_t *agents = agents_of(row);
    return json_is_array(agents) && json_array_size(agents) == 0;
}

bool setting_form_is_given(const struct settings_form_definition *form, const json_t *row)
{
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++) {
        /* The blank file of a new installation has values in these fields. */
        const bool is_preset = f->proposed != NULL || f->type == SETTING_TRUTH;
        if (setting_form_has_field(form, f) && !is_preset && setting_value_as_text(f, row)[0] != 0)
            return true;
    }
    return form == setting_form_named("agents") && has_chosen_no_agents(row);
}

json_t *setting_masked_display_value(const struct settings_form_field_definition *f,
                                     const json_t                                *row)
{
    DEFER(buf_fini) struct buf text = {0};
    const enum mask            mask = f->type == SETTING_ID_NUMBER ? MASK_ID : MASK_NONE;
    if (mask_add(mask, bytes_str(setting_value_as_text(f, row)), &text) != GZ_OK) return NULL;
    return json_of_bytes(buf_bytes(&text));
}

/* Returns a new array of the values that a user may choose for the field, or NULL for free text. */
static json_t *setting_choices(const struct settings_form_field_definition *f)
{
    DEFER(buf_fini) struct buf versions = {0};
    const char                *labels = f->choices;
    if (f->type == SETTING_FORM && complaint_template_append_version_list(&versions) == GZ_OK &&
        buf_add_byte(&versions, 0) == GZ_OK)
        labels = (const char *)versions.p;
    json_t *list = labels == NULL ? NULL : json_array();
    while (labels != NULL) {
        const char *end = strstr(labels, "、");
        json_array_append_new(
            list, json_stringn(labels, end == NULL ? strlen(labels) : (size_t)(end - labels)));
        labels = end == NULL ? NULL : end + strlen("、");
    }
    return list;
}

/* --- validating one setting value ------------------------------------------------------------- */

static bool is_email(struct bytes text)
{
    const size_t       at = bytes_find(text, '@');
    const struct bytes host = bytes_slice(text, at, text.n);
    return at > 0 && bytes_find(host, '.') + 1 < host.n && text_is_plain(text) &&
           bytes_find(text, ' ') == text.n;
}

static bool is_hotline(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] != '-' && (text.p[i] < '0' || text.p[i] > '9')) return false;
    return text.n >= HOTLINE_MIN && text.n <= BANK_HOTLINE_MAX;
}

/* Applies the checks that are specific to settings, such as the form of a court's name. Returns an
 * error message, or NULL if the text is valid. */
static const char *setting_text_error(const struct settings_form_field_definition *f,
                                      struct bytes                                 text)
{
    const struct loan_field_name_and_value days = {BYTES_LIT("grace_days"), text};
    const struct loan_field_name_and_value surcharge = {BYTES_LIT(LOAN_SURCHARGE_SETTING), text};
    if (!suit_text_is_printable(text)) return "含有无法打印的字符，请删除或改用常用字";
    if (f->type == SETTING_COURT && !bytes_ends(text, BYTES_LIT("法院")))
        return "请填写法院全称，例如“云汀市青棠区人民法院”";
    if (f->type == SETTING_HOTLINE && !is_hotline(text))
        return "请只填写一个号码，只含数字和连字符";
    if (f->type == SETTING_BANK_NAME && text.n > BANK_NAME_MAX) return "请填写 32 字以内的名称";
    if (f->type == SETTING_EMAIL && !is_email(text)) return "格式应为 name@example.com";
    if (f->type == SETTING_SURCHARGE && !loan_contract_term_default_is_valid(surcharge))
        return "请填写 0 至 100 的数字，至多两位小数，不带百分号，例如 50";
    return f->type == SETTING_DAYS && !loan_contract_term_default_is_valid(days)
               ? "请只填写天数，例如 3"
               : NULL;
}

/* The context for the callbacks that validate a setting's value as entered by the user. */
struct setting_validation_context {
    const struct settings_form_field_definition *field;
    struct time                                  now;
};

/* Normalises and validates a setting by the same rules as a field of an incoming record, so that
 * names and identity numbers are written alike in both. */
static enum gz_err validate_entered_setting_text(struct form_value *v)
{
    const struct setting_validation_context *r = v->form->ctx;
    const enum setting_type                  type = r->field->type;

    struct kind_field field = {
        .max = v->field->max, .not_before = -1, .document = -1, .when_field = -1};
    DEFER(wiped_buf_fini) struct buf room = {0};
    struct conversion                conversion = {.trim = true};
    struct field_value               made = {0};
    struct bytes                     text = v->text;
    enum cell_defect                 defect;
    field.type = type == SETTING_ID_NUMBER     ? FIELD_ID_NUMBER
                 : type == SETTING_CREDIT_CODE ? FIELD_CREDIT_CODE
                 : type == SETTING_ACCOUNT     ? FIELD_ACCOUNT
                                               : FIELD_TEXT;
    TRY(buf_reserve(&room, 12 * text.n + CONVERSION_ROOM + VALUE_ROOM));
    struct arena arena = {.p = room.p, .cap = room.cap};
    typed_cell_enable_lenient_parsing(&field, &conversion);
    TRY(conversion_apply(&conversion, text, &arena, &text, &defect));
    if (text.n == 0 || bytes_eq(text, BYTES_LIT(SETTING_UNSET)))
        return v->field->is_optional ? form_set_value(v, json_null())
                                     : form_reject_value(v, "未填写");
    TRY(field_value_make(&field, text, r->now, &arena, &made));
    const char *wrong = made.defect != CELL_NONE ? made.hint : setting_text_error(r->field, text);
    if (wrong != NULL) return form_reject_value(v, wrong);
    return form_set_value(v, json_stringn((const char *)text.p, text.n));
}

static enum gz_err read_setting_choice(struct form_value *v)
{
    const struct setting_validation_context *r = v->form->ctx;
    if (r->field->type == SETTING_TRUTH) return form_set_value(v, json_boolean(v->number == 0));
    return bytes_eq(v->text, BYTES_LIT(SETTING_UNSET)) ? form_set_value(v, json_null()) : GZ_OK;
}

static struct form_field form_field_for_setting(const struct settings_form_field_definition *f,
                                                const json_t *choices)
{
    const bool is_long = f->type == SETTING_LONG, is_phone = f->type == SETTING_PHONE;
    if (f->type == SETTING_DATE)
        return (struct form_field){f->path, f->label, TYPED_ANY_DAY,
                                   .is_optional = f->need == SETTING_OPTIONAL, .hint = f->hint};
    return (struct form_field){.key = f->path,
                               .label = f->label,
                               .type = choices != NULL ? TYPED_CHOICE
                                       : is_phone      ? TYPED_PHONE
                                       : is_long       ? TYPED_LONG
                                                       : TYPED_TEXT,
                               .is_optional = f->need == SETTING_OPTIONAL,
                               .hint = f->hint,
                               .max = is_long ? LONG_MAX_CHARACTERS : LINE_MAX_CHARACTERS,
                               .options = choices,
                               .check = choices != NULL ? read_setting_choice
                                        : is_phone      ? NULL
                                                        : validate_entered_setting_text};
}

json_t *setting_field_json(const struct settings_form_field_definition *f,
                           const char                                  *initial_value)
{
    DEFER(json_unref) json_t *choices = setting_choices(f);
    struct form_field         field = form_field_for_setting(f, choices);
    field.is_optional = f->need != SETTING_REQUIRED;
    field.initial_value = initial_value;
    if (f->type == SETTING_FILE)
        field = (struct form_field){f->form, f->label, TYPED_FILE, .hint = f->hint};
    return form_field_to_json(&field);
}

/* --- reading and validating a whole settings form --------------------------------------------- */

static struct bytes parent_path_of_field(const struct settings_form_field_definition *f)
{
    return bytes_slice(bytes_str(f->path), 0, (size_t)(strrchr(f->path, '/') - f->path));
}

/* Whether any text field in the same group as `f`, such as one agent's fields, is filled in. A
 * choice does not count, because the page offers no way to clear a choice. */
static bool is_any_field_in_group_filled(const struct settings_form_field_definition *f,
                                         const json_t                                *values)
{
    for (const struct settings_form_field_definition *o = setting_fields;
         o < setting_fields + setting_fields_n; o++)
        if (o->need == SETTING_TOGETHER && o->type != SETTING_TRUTH &&
            bytes_eq(parent_path_of_field(o), parent_path_of_field(f)) &&
            form_trim_whitespace(json_member_bytes(values, o->path)).n > 0)
            return true;
    return false;
}

/* Converts the plaintiff's "agents" into an array. Setting paths such as "agents/0/name" have built
 * it as an object with the keys "0" and "1". */
static enum gz_err convert_plaintiff_agents_to_json_array(json_t *plaintiff)
{
    json_t     *agents = json_object_get(plaintiff, "agents"), *agent;
    const char *place;
    if (agents == NULL) return GZ_OK;
    json_t *list = json_array();
    json_object_foreach(agents, place, agent) {
        if (json_is_string(json_object_get(agent, "name"))) json_array_append(list, agent);
    }
    return json_put(plaintiff, "agents", list);
}

static void read_setting(struct form *typed, const struct settings_form_field_definition *f,
                         struct time now)
{
    if (f->need == SETTING_TOGETHER && !is_any_field_in_group_filled(f, typed->body)) return;
    struct setting_validation_context r = {f, now};
    DEFER(json_unref) json_t         *choices = setting_choices(f);
    const struct form_field           field = form_field_for_setting(f, choices);
    typed->ctx = &r;
    form_read_field(typed, &field);
    typed->ctx = NULL;
}

struct settings_form_field_definition setting_field_at_first(
    const struct settings_form_field_definition *f)
{
    struct settings_form_field_definition first = *f;
    if (f->at_first == SETTING_ASKED) first.need = SETTING_REQUIRED;
    return first;
}

enum gz_err setting_form_check_first_values(const struct settings_form_definition *form,
                                            const json_t *values, struct time now, struct buf *why)
{
    DEFER(form_fini) struct form typed = {.body = values};
    for (size_t i = 0; i < setting_fields_n; i++) {
        const struct settings_form_field_definition f = setting_field_at_first(&setting_fields[i]);
        if (setting_form_has_field(form, &f)) read_setting(&typed, &f, now);
    }
    return form_finish_and_report_errors(&typed, why);
}

enum gz_err setting_form_values_to_json_patch(const struct settings_form_definition *form,
                                              const json_t *values, struct time now, json_t **patch,
                                              struct buf *why)
{
    DEFER(json_unref) json_t    *made = json_object();
    DEFER(form_fini) struct form typed = {.body = values};
    for (const struct settings_form_field_definition *f = setting_fields;
         f < setting_fields + setting_fields_n; f++) {
        if (!setting_form_has_field(form, f)) continue;
        read_setting(&typed, f, now);
        json_t *value = json_object_get(typed.values, f->path);
        TRY(json_path_set(made, f->path, value != NULL ? json_incref(value) : json_null()));
    }
    TRY(form_finish_and_report_errors(&typed, why));
    TRY(convert_plaintiff_agents_to_json_array(json_object_get(made, "plaintiff")));
    *patch = json_incref(made);
    return GZ_OK;
}

enum gz_err setting_form_validate_stored_values(const struct settings_form_definition *form,
                                                const json_t *row, struct time now, json_t **patch,
                                                struct buf *why)
{
    DEFER(json_unref) json_t *values = collect_form_values(form, row, setting_value_as_text);
    return setting_form_values_to_json_patch(form, values, now, patch, why);
}

bool setting_form_is_incomplete(const struct settings_form_definition *form, const json_t *row,
                                struct time now)
{
    DEFER(json_unref) json_t  *patch = NULL;
    DEFER(buf_fini) struct buf why = {0};
    if (setting_form_validate_stored_values(form, row, now, &patch, &why) != GZ_OK) return true;
    /* The settings must have a list of the plaintiff's agents, even an empty one. The list may have
     * at most two agents, because the form has room for only two. */
    const json_t *agents = agents_of(row);
    return agents_of(patch) != NULL && (!json_is_array(agents) || json_array_size(agents) > 2);
}
