#include "app/court/answer/statement_of_defence.h"

#include <stdio.h>

#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

const struct answerable_complaint_row defence_rows[DEFENCE_ROWS] = {
    {"B1", "本金", 6},
    {"B2", "利息", 6},
    {"B3", "提前还款或解除合同", 3},
    {"B4", "担保权利", 7},
    {"B5", "实现债权的费用", 8},
    {"B7", "其他请求", 8},
    {"B8", "标的总额", 6},
    {"D1", "合同签订情况", 1},
    {"D2", "合同主体", 1},
    {"D3", "借款金额", 2},
    {"D4", "借款期限", 3},
    {"D5", "借款利率", 4},
    {"D6", "借款发放时间", 2},
    {"D7", "还款方式", 3},
    {"D8", "还款情况", 5},
    {"D9", "逾期情况", 5},
    {"D10", "抵押、质押合同", 7},
    {"D11", "担保人、担保物", 7},
    {"D12", "最高额担保", 7},
    {"D13", "抵押、质押登记", 7},
    {"D14", "保证合同", 7},
    {"D15", "保证方式", 7},
    {"D16", "其他担保方式", 7},
};

/* A defendant's choices on whether to mediate, in the order of enum defence_mediation_choice from
 * DEFENCE_MEDIATION_YES on. */
static const struct form_choice mediations[] = {
    {"愿意", "yes"}, {"不愿意", "no"}, {"暂不确定", "unsure"}, {0}};

int defence_find_complaint_row_index(const char *key)
{
    for (int i = 0; i < DEFENCE_ROWS; i++)
        if (strcmp(defence_rows[i].key, key) == 0) return i;
    return -1;
}

bool defence_row_is_claim_for_relief(int row_index)
{
    return defence_rows[row_index].key[0] == 'B';
}

void defence_fini(struct statement_of_defence *d)
{
    pool_fini(&d->pool);
    *d = (struct statement_of_defence){0};
}

/* --- encoding and decoding the defendant's answer as JSON ------------------------------------- */

static const char *copy_json_text_to_pool(struct statement_of_defence *d, const json_t *object,
                                          const char *name)
{
    return pool_copy_string(&d->pool, bytes_str(json_member_str(object, name)));
}

static struct defence_reply_to_allegation decode_reply(struct statement_of_defence *d,
                                                       const json_t                *reply)
{
    const json_t *agrees = json_object_get(reply, "agrees");
    if (json_is_false(agrees))
        return (struct defence_reply_to_allegation){DEFENCE_OBJECTS,
                                                    copy_json_text_to_pool(d, reply, "text")};
    return (struct defence_reply_to_allegation){
        json_is_true(agrees) ? DEFENCE_AGREES : DEFENCE_SILENT, ""};
}

enum gz_err defence_decode(const json_t *stored, struct statement_of_defence *out)
{
    const json_t *rows = json_object_get(stored, "rows");
    const json_t *paid = json_object_get(json_object_get(rows, DEFENCE_PAID_ROW), "paid");
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        out->row_replies[i] = decode_reply(out, json_object_get(rows, defence_rows[i].key));
    out->acceleration_notice = decode_reply(out, json_object_get(stored, "notice"));
    out->further_defences = decode_reply(out, json_object_get(stored, "other"));
    out->grounds = copy_json_text_to_pool(out, stored, "grounds");
    out->remarks = copy_json_text_to_pool(out, stored, "remarks");
    for (int i = 0; mediations[i].code != NULL; i++)
        if (json_member_is(stored, "mediation", mediations[i].code))
            out->mediation = (enum defence_mediation_choice)(DEFENCE_MEDIATION_YES + i);
    if (json_array_size(paid) > DEFENCE_PAID_MAX) return GZ_MALFORMED;
    for (out->alleged_repayments_n = 0; out->alleged_repayments_n < json_array_size(paid);
         out->alleged_repayments_n++) {
        const json_t *one = json_array_get(paid, out->alleged_repayments_n);
        TRY(date_decode(json_member_bytes(one, "on"),
                        &out->alleged_repayments[out->alleged_repayments_n].on));
        TRY(money_decode(json_member_bytes(one, "amount"),
                         &out->alleged_repayments[out->alleged_repayments_n].amount));
    }
    return pool_check_for_failed_allocation(&out->pool);
}

bool defence_json_admits_complaint_row(const json_t *answer, const char *row_key)
{
    const json_t *reply = json_object_get(json_object_get(answer, "rows"), row_key);
    return json_member_bool(reply, "agrees");
}

static const char *null_if_empty_text(const char *text)
{
    return text == NULL || text[0] == 0 ? NULL : text;
}

static bool add_reply_to_json(json_t *to, const char *key,
                              const struct defence_reply_to_allegation *r)
{
    if (r->stance == DEFENCE_SILENT) return true;
    json_t *reply = json_pack("{s:b, s:s*}", "agrees", r->stance == DEFENCE_AGREES, "text",
                              null_if_empty_text(r->text));
    return json_object_set_new(to, key, reply) == 0;
}

static bool add_repayments_to_json(json_t *row, const struct statement_of_defence *d)
{
    char on[DATE_TEXT_SIZE], amount[MONEY_TEXT_SIZE];
    if (d->alleged_repayments_n > 0 && json_object_set_new(row, "paid", json_array()) != 0)
        return false;
    for (size_t i = 0; i < d->alleged_repayments_n; i++) {
        json_t *one = json_pack("{s:s, s:s}", "on", date_encode(d->alleged_repayments[i].on, on),
                                "amount", money_encode(d->alleged_repayments[i].amount, amount));
        if (json_array_append_new(json_object_get(row, "paid"), one) != 0) return false;
    }
    return true;
}

const char *defence_mediation_code(enum defence_mediation_choice m)
{
    return m == DEFENCE_MEDIATION_UNSTATED ? NULL : mediations[m - DEFENCE_MEDIATION_YES].code;
}

json_t *defence_encode(const struct statement_of_defence *d)
{
    DEFER(json_unref) json_t *all = json_pack(
        "{s:{}, s:s*, s:s*, s:s*}", "rows", "grounds", null_if_empty_text(d->grounds), "remarks",
        null_if_empty_text(d->remarks), "mediation", defence_mediation_code(d->mediation));
    json_t *rows = json_object_get(all, "rows");
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        if (!add_reply_to_json(rows, defence_rows[i].key, &d->row_replies[i])) return NULL;
    if (!add_repayments_to_json(json_object_get(rows, DEFENCE_PAID_ROW), d)) return NULL;
    if (!add_reply_to_json(all, "notice", &d->acceleration_notice)) return NULL;
    return add_reply_to_json(all, "other", &d->further_defences) ? json_incref(all) : NULL;
}

/* --- validating the answer that a defendant or clerk has typed -------------------------------- */

static bool is_missing_or_null(const json_t *value)
{
    return value == NULL || json_is_null(value);
}

static enum gz_err reject_defence_field(const char *field_label, const char *message,
                                        struct buf *why)
{
    return refuse_all(why, GZ_MALFORMED, "“", field_label, "”", message);
}

static const struct form_field payment_columns[] = {
    {"on", "还款日期", .type = TYPED_DAY}, {"amount", "还款金额", .type = TYPED_MONEY}, {0}};
static const struct form_field payments_field = {"paid",
                                                 "未计入的还款",
                                                 .type = TYPED_ROWS,
                                                 .is_optional = true,
                                                 .lines_max = DEFENCE_PAID_MAX,
                                                 .columns = payment_columns};

/* Validates a defendant's reply to one row of the complaint, and stores it in `to` under the row's
 * key. An objection needs no reason. */
static enum gz_err parse_reply_to_complaint_row(const json_t                          *typed,
                                                const struct answerable_complaint_row *row,
                                                const struct form *parent_form, json_t *to,
                                                struct buf *why)
{
    DEFER(form_fini) struct form form = form_make_nested(parent_form, typed);
    json_t                      *agrees = json_object_get(typed, "agrees");
    char                         label[64];
    if (is_missing_or_null(typed)) return GZ_OK;
    if (!json_is_object(typed) || !(is_missing_or_null(agrees) || json_is_boolean(agrees)))
        return reject_defence_field(row->label, "的意见无法识别：请重新选择有无异议", why);
    (void)snprintf(label, sizeof label, "%s的理由", row->label);
    form_read_field(&form, &(struct form_field){"text", label, .type = TYPED_LONG,
                                                .is_optional = true, .max = DEFENCE_TEXT_MAX});
    form_read_field(&form, &payments_field);
    TRY(form_finish_and_report_errors(&form, why));
    if (json_object_get(form.values, "paid") != NULL && strcmp(row->key, DEFENCE_PAID_ROW) != 0)
        return reject_defence_field(row->label, "不能填写还款：请填在“还款情况”中", why);
    if (json_object_size(form.values) > 0 && !json_is_false(agrees))
        return reject_defence_field(row->label, "填写了理由或还款：请选择有异议，或删除所填内容",
                                    why);
    if (agrees != NULL && json_object_set(form.values, "agrees", agrees) != 0) return GZ_MEMORY;
    return json_object_set(to, row->key, form.values) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err defence_parse_input(const json_t *typed, struct date today, enum form_author author,
                                struct statement_of_defence *out, struct buf *why)
{
    static const struct answerable_complaint_row other = {.key = "other",
                                                          .label = "其他免责、减责事由"};
    static const struct answerable_complaint_row notice = {.key = "notice",
                                                           .label = DEFENCE_NOTICE};

    static const struct form_field fields[] = {
        {"grounds", "答辩依据", .type = TYPED_LONG, .is_optional = true, .max = DEFENCE_TEXT_MAX},
        {"remarks", "其他说明", .type = TYPED_LONG, .is_optional = true, .max = DEFENCE_TEXT_MAX},
        {"mediation", "调解意愿", .type = TYPED_CHOICE, .is_optional = true, .choices = mediations},
        {0}};
    DEFER(form_fini) struct form form = {.body = typed, .today = today, .author = author};
    json_t                      *rows = json_object_get(typed, "rows"), *reply;
    const char                  *key;
    if (!json_is_object(typed) || !(is_missing_or_null(rows) || json_is_object(rows)))
        return reject_defence_field("答辩内容", "无法识别：请刷新页面后重试", why);
    TRY(form_read(&form, fields, why));
    TRY(json_put(form.values, "rows", json_object()));
    json_object_foreach(rows, key, reply) {
        const int row = defence_find_complaint_row_index(key);
        if (row < 0)
            return reject_defence_field("答辩内容", "含有起诉状中没有的项目：请刷新页面后重试",
                                        why);
        TRY(parse_reply_to_complaint_row(reply, &defence_rows[row], &form,
                                         json_object_get(form.values, "rows"), why));
    }
    TRY(parse_reply_to_complaint_row(json_object_get(typed, "notice"), &notice, &form, form.values,
                                     why));
    TRY(parse_reply_to_complaint_row(json_object_get(typed, "other"), &other, &form, form.values,
                                     why));
    return defence_decode(form.values, out);
}
