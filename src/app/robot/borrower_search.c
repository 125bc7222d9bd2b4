#include "app/robot/borrower_search.h"

#include "app/loan/party_classification.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

#define NUMBERS "party_numbers"

bool borrower_search_is_used_by(const struct flow *flow)
{
    return flow_has_parameter(flow, "客户名称") || flow_has_parameter(flow, "借款人") ||
           flow_has_parameter(flow, "证件号码");
}

static enum gz_err give_parameter(const struct flow *flow, const char *name, struct bytes value,
                                  json_t *task_json)
{
    if (!flow_has_parameter(flow, name) || value.n == 0) return GZ_OK;
    return json_put(json_object_get(task_json, "parameters"), name, json_of_bytes(value));
}

enum gz_err borrower_search_prepare_task(const struct loan_facts *f, const struct flow *flow,
                                         json_t *task_json)
{
    const struct voucher_record *contract = loan_contract_or_ledger(f);
    struct bytes                 name = loan_field_value(f, contract, "borrower.name");
    struct bytes                 number = loan_field_value(f, contract, "borrower.id_number");
    const struct bytes           code = loan_field_value(f, contract, "borrower.credit_code");
    json_t *numbers = json_pack("[o, o]", json_of_bytes(number), json_of_bytes(code));
    TRY(json_put(task_json, NUMBERS, numbers));
    if (number.n == 0) number = code;
    LOAN_RECORD_EACH(r, f) {
        if (!record_is_current_and_of_kind(f, r, "loan.party")) continue;
        TRY(json_append(numbers, json_of_bytes(party_id_or_credit_code(f, r))));
        if (!party_role_and_type_of(f, r).is_main_borrower) continue;
        name = loan_field_value(f, r, "name");
        number = party_id_or_credit_code(f, r);
    }
    TRY(give_parameter(flow, "客户名称", name, task_json));
    TRY(give_parameter(flow, "借款人", name, task_json));
    return give_parameter(flow, "证件号码", number, task_json);
}

static bool is_same_number(struct bytes a, struct bytes b)
{
    return a.n > 0 && texts_compare_leniently(a, b) == TEXTS_SAME;
}

static bool is_about_party(const json_t *task_json, const json_t *values)
{
    JSON_EACH(number, json_object_get(task_json, NUMBERS))
        if (is_same_number(json_string_bytes(number), json_member_bytes(values, "证件号码")) ||
            is_same_number(json_string_bytes(number), json_member_bytes(values, "信用代码")))
            return true;
    return false;
}

static bool is_this_loan(const json_t *task_json, const json_t *contract)
{
    return is_about_party(task_json, contract) &&
           is_same_number(json_member_bytes(task_json, "contract_no"),
                          json_member_bytes(contract, "合同编号"));
}

bool borrower_search_drop_strangers(json_t *task_json)
{
    static const char *const of_loan[] = {"合同", "借据", "还款", "担保", "催收"};
    json_t *values = json_object_get(json_object_get(task_json, "result"), "values");
    json_t *customers = json_object_get(values, "客户");
    bool    has_dropped = false;
    if (json_object_get(task_json, NUMBERS) == NULL) return false;
    for (size_t i = json_array_size(customers); i > 0; i--)
        if (!is_about_party(task_json, json_object_get(json_array_get(customers, i - 1), "档案")))
            has_dropped |= json_array_remove(customers, i - 1) == 0;
    if (is_this_loan(task_json, json_object_get(values, "合同"))) return has_dropped;
    for (size_t i = 0; i < COUNT_OF(of_loan); i++)
        has_dropped |= json_object_del(values, of_loan[i]) == 0;
    return has_dropped;
}
