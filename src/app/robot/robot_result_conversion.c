#include "app/robot/robot_result_conversion.h"

#include <string.h>

#include "app/record/robot_collected_data.h"
#include "base/beijing.h"
#include "base/time.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_runner.h"

/* Maps the name of each result that a robot's script returns to the type of collected item that
 * each of its rows becomes. */
static const struct {
    const char              *name;
    enum collected_item_type about;
} results[] = {{"合同", CARD_LOAN},      {"借据", CARD_NOTE},   {"还款", CARD_REPAYMENT},
               {"担保", CARD_GUARANTOR}, {"催收", CARD_NOTICE}, {"客户", CARD_CUSTOMER}};

/* --- finding the page on which a robot read a value ------------------------------------------- */

static bool was_value_read_from_page(const json_t *page_report, const json_t *value)
{
    const json_t *fields = json_object_get(page_report, "fields");
    if (json_is_array(value)) return json_equal(json_object_get(page_report, "rows"), value) != 0;
    if (json_array_size(fields) != json_object_size(value) || json_object_size(value) == 0)
        return false;
    JSON_EACH(field, fields)
        if (!json_equal(json_object_get(field, "value"),
                        json_object_get(value, json_member_str(field, "name"))))
            return false;
    return true;
}

/* Builds the JSON that says where a robot read a value: {"page", "at" (time), "picture"
 * (screenshot)}. `page_report` is what the robot reported about that page. */
static json_t *describe_source_page_of_value_as_json(const char *page, const json_t *page_report)
{
    const int64_t     ms = json_member_int(page_report, "at");
    const struct time then = {ms / 1000, (int32_t)(ms % 1000) * 1000000};
    char              at[TIME_TEXT_SIZE];
    return json_pack("{s:s, s:s, s:I}", "page", page, "at",
                     ms == 0 ? "" : time_encode(then, BEIJING_MINUTES, at), "picture",
                     json_member_int(page_report, "picture"));
}

static const json_t *find_reading_of_value(const json_t *result, const json_t *value)
{
    JSON_EACH(r, json_object_get(result, "readings"))
        if (was_value_read_from_page(r, value)) return r;
    return NULL;
}

/* Returns the page, time and screenshot at which the robot read this value. */
static json_t *find_source_page_of_value(const json_t *result, const json_t *value)
{
    const json_t *reading = find_reading_of_value(result, value);
    json_t       *source =
        describe_source_page_of_value_as_json(json_member_str(reading, "title"), reading);
    if (json_array_size(json_object_get(reading, "doubts")) > 0)
        json_object_set_new(source, "has_doubts", json_true());
    return source;
}

/* Returns a copy of a page's values or a table's rows without those whose two labels disagree.
 * They are neither compared nor printed. */
static json_t *copy_without_doubts(const json_t *result, const json_t *value)
{
    json_t *copy = json_deep_copy(value);
    JSON_EACH(doubt, json_object_get(find_reading_of_value(result, value), "doubts")) {
        const size_t row = (size_t)json_member_int(doubt, "row");
        json_object_del(row == 0 ? copy : json_array_get(copy, row - 1),
                        json_member_str(doubt, "name"));
    }
    return copy;
}

/* --- adding rows of a result to the collected data -------------------------------------------- */

static enum gz_err add_robot_result_rows_to_collected_data(
    const struct values_read_from_pages_and_scans *c, const char *item_type, const char *system,
    const json_t *result, const json_t *rows)
{
    DEFER(json_unref) json_t *where = find_source_page_of_value(result, rows);
    DEFER(json_unref) json_t *sure = copy_without_doubts(result, rows);
    JSON_EACH(row, sure)
        TRY(add_values_read_from_page_or_scan(c, item_type, "", system, where, json_copy(row)));
    return GZ_OK;
}

/* --- adding customers and their addresses to the collected data ------------------------------- */

/* Reports all of a customer's addresses when none is usable. The cause may be an unknown word for
 * an address's type or status. */
static enum gz_err report_unusable_addresses(const struct values_read_from_pages_and_scans *c,
                                             const char *system, const json_t *source,
                                             const json_t *rows)
{
    DEFER(json_unref) json_t *card = json_copy((json_t *)(uintptr_t)source);
    json_object_set_new(card, "system", json_string(system));
    JSON_EACH(row, rows) {
        DEFER(json_unref) json_t *text =
            json_sprintf("%s（%s，%s）", json_member_str(row, "详细地址"),
                         json_member_str(row, "地址类型"), json_member_str(row, "地址状态"));
        TRY(report_unconvertible_page_value(
            c, card, "详细地址", text,
            "该客户无可用地址：地址已失效，或其类型、状态无对应关系。"
            "请在“当事人和担保”中手工填写，或请运维人员补入 suit-terms.yaml"));
    }
    return GZ_OK;
}

/* Chooses which of the customer's dated addresses a suit states as the habitual residence, the
 * registered address and the place of household registration. */
static enum gz_err choose_addresses_for_suit(const struct values_read_from_pages_and_scans *c,
                                             const char *customer_id, const char *system,
                                             const json_t *source, const json_t *rows)
{
    static const char *const uses[] = {"经常居住地", "登记地址", "户籍所在地"};
    const size_t             cards_before = json_array_size(c->pages);
    for (size_t i = 0; i < COUNT_OF(uses); i++) {
        DEFER(buf_fini) struct buf whole = {0};
        const json_t              *row = suit_choose_customer_address(c->terms, uses[i], rows);
        const char                *remedy;
        if (row == NULL) continue;
        TRY(suit_normalise_postal_address(c->terms, bytes_str(json_member_str(row, "详细地址")),
                                          &whole, &remedy));
        json_t *values = json_pack("{s:s%}", uses[i], whole.p, whole.n);
        TRY(add_values_read_from_page_or_scan(c, collected_item_type_name(CARD_CUSTOMER),
                                              customer_id, system, source, values));
    }
    return json_array_size(c->pages) > cards_before
               ? GZ_OK
               : report_unusable_addresses(c, system, source, rows);
}

static enum gz_err add_addresses_to_collected_data(const struct values_read_from_pages_and_scans *c,
                                                   const char *customer_id, const char *system,
                                                   const json_t *source, const json_t *rows)
{
    JSON_EACH(row, rows) {
        json_t *values = json_copy((json_t *)(uintptr_t)row);
        json_object_set_new(
            values, "是否有效",
            json_string(customer_address_status_is_valid(c->terms, row) ? "是" : "否"));
        TRY(add_values_read_from_page_or_scan(c, collected_item_type_name(CARD_ADDRESS),
                                              customer_id, system, source, values));
    }
    return GZ_OK;
}

/* Returns a person's identity number or a firm's credit code. The identity number wins for a
 * person, whose profile may also hold the credit code of the person's firm. */
static const char *customer_id_or_credit_code(const json_t *profile)
{
    const bool  is_person = json_object_get(profile, "工作单位") != NULL ||
                            json_object_get(profile, "名下企业") != NULL;
    const char *code = json_member_str(profile, "信用代码"),
               *id = json_member_str(profile, "证件号码");
    return (is_person && id[0] != 0) || code[0] == 0 ? id : code;
}

/* Adds a customer to the collected data. The JSON object `customer` holds the profile (档案), the
 * list of addresses (地址) and the status (状态). */
static enum gz_err add_customer_to_collected_data(const struct values_read_from_pages_and_scans *c,
                                                  const char *system, const json_t *result,
                                                  const json_t *customer)
{
    const json_t             *file = json_object_get(customer, "档案");
    const json_t             *addresses = json_object_get(customer, "地址");
    DEFER(json_unref) json_t *where = find_source_page_of_value(result, file);
    DEFER(json_unref) json_t *list_at = find_source_page_of_value(result, addresses);
    DEFER(json_unref) json_t *profile = copy_without_doubts(result, file);
    DEFER(json_unref) json_t *sure_addresses = copy_without_doubts(result, addresses);
    const char               *of = customer_id_or_credit_code(profile);
    json_t                   *values = json_copy(profile);
    /* Some systems show a customer's status only in the list of customers, not in the profile. */
    if (json_member_str(file, "客户状态")[0] == 0 && json_member_str(customer, "状态")[0] != 0)
        json_object_set(values, "客户状态", json_object_get(customer, "状态"));
    TRY(add_values_read_from_page_or_scan(c, collected_item_type_name(CARD_CUSTOMER), of, system,
                                          where, values));
    TRY(choose_addresses_for_suit(c, of, system, list_at, sure_addresses));
    return add_addresses_to_collected_data(c, of, system, list_at, sure_addresses);
}

/* --- converting a robot task's whole result --------------------------------------------------- */

static enum gz_err convert_result_value_to_collected_items(
    const struct values_read_from_pages_and_scans *c, enum collected_item_type item_type,
    const char *system, const json_t *result, const json_t *value)
{
    const char *word = collected_item_type_name(item_type);
    if (item_type == CARD_CUSTOMER) {
        JSON_EACH(item, value) TRY(add_customer_to_collected_data(c, system, result, item));
        return GZ_OK;
    }
    if (json_is_array(value))
        return add_robot_result_rows_to_collected_data(c, word, system, result, value);
    if (!json_is_object(value)) return GZ_OK;
    DEFER(json_unref) json_t *where = find_source_page_of_value(result, value);
    return add_values_read_from_page_or_scan(c, word, "", system, where,
                                             copy_without_doubts(result, value));
}

static enum gz_err report_value_robot_could_not_parse(
    const struct values_read_from_pages_and_scans *c, const char *system, const json_t *remark,
    const json_t *text, const char *advice)
{
    DEFER(json_unref) json_t *card =
        describe_source_page_of_value_as_json(json_member_str(remark, "page"), remark);
    DEFER(buf_fini) struct buf label = {0};
    const char                *own = json_member_str(remark, "label");
    const int                  row = (int)json_member_int(remark, "row");
    json_object_set_new(card, "system", json_string(system));
    TRY(buf_add_str(&label, own[0] == 0 ? json_member_str(remark, "name") : own));
    if (row > 0) TRY(buf_addf(&label, "（第 %d 行）", row));
    TRY(buf_add_byte(&label, 0));
    return report_unconvertible_page_value(c, card, (const char *)label.p, text, advice);
}

static json_t *advice_on_unknown_value(const json_t *remark)
{
    const json_t *rival = json_object_get(remark, "rival");
    if (rival == NULL)
        return json_string("请在“当事人和担保”中手工填写；如需今后自动采用，请运维人员补入词典");
    return json_sprintf(
        "页面上另有“%s”为 %s，无法确定哪一项是%s：请对照截图核实，并请运维人员在流程中写明标签",
        json_member_str(rival, "label"), json_member_str(rival, "text"),
        json_member_str(remark, "name"));
}

/* Reports the values that the robot could not interpret, such as an unknown code, and the fields
 * that the robot's script expected but the page lacked. */
static enum gz_err report_values_robot_could_not_read(
    const struct values_read_from_pages_and_scans *c, const char *system, const json_t *result)
{
    DEFER(json_unref) json_t *nothing = json_string("");
    JSON_EACH(one, json_object_get(result, "unknown")) {
        const json_t             *text = json_object_get(one, "text");
        DEFER(json_unref) json_t *advice = advice_on_unknown_value(one);
        if (advice == NULL) return GZ_MEMORY;
        TRY(report_value_robot_could_not_parse(c, system, one, text == NULL ? nothing : text,
                                               json_string_value(advice)));
    }
    JSON_EACH(one, json_object_get(result, "lacking")) {
        DEFER(buf_fini) struct buf advice = {0};
        TRY(flow_write_missing_label_advice(one, &advice));
        TRY(buf_add_byte(&advice, 0));
        TRY(report_value_robot_could_not_parse(c, system, one, nothing, (const char *)advice.p));
    }
    return GZ_OK;
}

enum gz_err collected_data_add_task_result(const struct values_read_from_pages_and_scans *c,
                                           const char *system, const json_t *result)
{
    const json_t *values = json_object_get(result, "values");
    for (size_t i = 0; i < COUNT_OF(results); i++)
        TRY(convert_result_value_to_collected_items(c, results[i].about, system, result,
                                                    json_object_get(values, results[i].name)));
    return report_values_robot_could_not_read(c, system, result);
}
