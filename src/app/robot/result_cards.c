#include "app/robot/result_cards.h"

#include <string.h>

#include "app/record/collected.h"
#include "base/beijing.h"
#include "base/time.h"
#include "host/json_member.h"
#include "host/json_ref.h"

/* Results of flows by their names (结果), and what each row of them is about. */
static const struct {
    const char         *name;
    enum collected_card about;
} results[] = {{"合同", CARD_LOAN},      {"借据", CARD_NOTE},   {"还款", CARD_REPAYMENT},
               {"担保", CARD_GUARANTOR}, {"催收", CARD_NOTICE}, {"客户", CARD_CUSTOMER}};

/* --- where it stood --------------------------------------------------------------------------- */

static bool is_reading_of(const json_t *reading, const json_t *value)
{
    const json_t *fields = json_object_get(reading, "fields");
    if (json_is_array(value)) return json_equal(json_object_get(reading, "rows"), value) != 0;
    if (json_array_size(fields) != json_object_size(value) || json_object_size(value) == 0)
        return false;
    for (size_t i = 0; i < json_array_size(fields); i++) {
        const json_t *field = json_array_get(fields, i);
        if (!json_equal(json_object_get(field, "value"),
                        json_object_get(value, json_member_str(field, "name"))))
            return false;
    }
    return true;
}

/* {"page","at","picture"} of the reading that gave this value. */
static json_t *place_of(const json_t *result, const json_t *value)
{
    const json_t *readings = json_object_get(result, "readings");
    for (size_t i = 0; i < json_array_size(readings); i++) {
        const json_t *r = json_array_get(readings, i);
        char          at[TIME_TEXT_SIZE];
        if (!is_reading_of(r, value)) continue;
        const int64_t     ms = json_integer_value(json_object_get(r, "at"));
        const struct time then = {ms / 1000, (int32_t)(ms % 1000) * 1000000};
        return json_pack("{s:s, s:s, s:I}", "page", json_member_str(r, "title"), "at",
                         time_encode(then, BEIJING_MINUTES, at), "picture",
                         json_integer_value(json_object_get(r, "picture")));
    }
    return json_pack("{s:s, s:s, s:i}", "page", "", "at", "", "picture", 0);
}

/* --- cards ---------------------------------------------------------------------------------- */

static enum gz_err add_rows(const struct cards *c, const char *about, const char *system,
                            const json_t *result, const json_t *rows)
{
    DEFER(json_unref) json_t *where = place_of(result, rows);
    for (size_t i = 0; i < json_array_size(rows); i++)
        TRY(card_add(c, about, "", system, where, json_copy(json_array_get(rows, i))));
    return GZ_OK;
}

/* --- customers -------------------------------------------------------------------------------- */

/* Of the addresses of several days, those that a suit names. */
static enum gz_err choose_addresses(const struct cards *c, const char *of, const char *system,
                                    const json_t *where, const json_t *rows)
{
    static const char *const uses[] = {"经常居住地", "登记地址", "户籍所在地"};
    for (size_t i = 0; i < COUNT_OF(uses); i++) {
        DEFER(buf_fini) struct buf whole = {0};
        const json_t              *row = suit_terms_choose(c->terms, uses[i], rows);
        const char                *remedy;
        if (row == NULL) continue;
        TRY(suit_terms_address(c->terms, bytes_str(json_member_str(row, "详细地址")), &whole,
                               &remedy));
        json_t *values = json_pack("{s:s%}", uses[i], whole.p, whole.n);
        TRY(card_add(c, collected_card_word(CARD_CUSTOMER), of, system, where, values));
    }
    return GZ_OK;
}

static enum gz_err add_addresses(const struct cards *c, const char *of, const char *system,
                                 const json_t *where, const json_t *rows)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        json_t       *values = json_copy((json_t *)(uintptr_t)row);
        json_object_set_new(values, "是否有效",
                            json_string(suit_terms_holds(c->terms, row) ? "是" : "否"));
        TRY(card_add(c, collected_card_word(CARD_ADDRESS), of, system, where, values));
    }
    return GZ_OK;
}

/* A person's file may name his firm's credit code too. */
static const char *customer_number(const json_t *file)
{
    const bool is_person =
        json_object_get(file, "工作单位") != NULL || json_object_get(file, "名下企业") != NULL;
    const char *code = json_member_str(file, "信用代码"), *id = json_member_str(file, "证件号码");
    return (is_person && id[0] != 0) || code[0] == 0 ? id : code;
}

/* {"档案": {…}, "地址": [{…}], "状态"} */
static enum gz_err add_customer(const struct cards *c, const char *system, const json_t *result,
                                const json_t *customer)
{
    const json_t             *file = json_object_get(customer, "档案");
    const json_t             *addresses = json_object_get(customer, "地址");
    DEFER(json_unref) json_t *where = place_of(result, file);
    DEFER(json_unref) json_t *list_at = place_of(result, addresses);
    const char               *of = customer_number(file);
    json_t                   *values = json_copy((json_t *)(uintptr_t)file);
    /* Some layouts show it in the list of customers alone. */
    if (json_member_str(file, "客户状态")[0] == 0 && json_member_str(customer, "状态")[0] != 0)
        json_object_set(values, "客户状态", json_object_get(customer, "状态"));
    TRY(card_add(c, collected_card_word(CARD_CUSTOMER), of, system, where, values));
    TRY(choose_addresses(c, of, system, list_at, addresses));
    return add_addresses(c, of, system, list_at, addresses);
}

/* --- all -------------------------------------------------------------------------------------- */

static enum gz_err add_result(const struct cards *c, enum collected_card about, const char *system,
                              const json_t *result, const json_t *value)
{
    const char *word = collected_card_word(about);
    if (about == CARD_CUSTOMER) {
        for (size_t i = 0; i < json_array_size(value); i++)
            TRY(add_customer(c, system, result, json_array_get(value, i)));
        return GZ_OK;
    }
    if (json_is_array(value)) return add_rows(c, word, system, result, value);
    if (!json_is_object(value)) return GZ_OK;
    DEFER(json_unref) json_t *where = place_of(result, value);
    return card_add(c, word, "", system, where, json_copy((json_t *)(uintptr_t)value));
}

/* What the robot could not read as its sort wants it, such as a code that no list has. */
static enum gz_err add_unknown(const struct cards *c, const char *system, const json_t *result)
{
    const json_t *list = json_object_get(result, "unknown");
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *u = json_array_get(list, i);
        DEFER(json_unref)
        json_t *card =
            json_pack("{s:s, s:s, s:s, s:i}", "system", system, "page", "", "at", "", "picture", 0);
        const char *label = json_member_str(u, "label");
        TRY(card_tell_unknown(c, card, label[0] == 0 ? json_member_str(u, "name") : label,
                              json_object_get(u, "text"),
                              "请在“当事人”里手工填写；以后要自动采用，请运维人员添进词典"));
    }
    return GZ_OK;
}

enum gz_err result_cards_add(const struct cards *c, const char *system, const json_t *result)
{
    const json_t *values = json_object_get(result, "values");
    for (size_t i = 0; i < COUNT_OF(results); i++)
        TRY(add_result(c, results[i].about, system, result,
                       json_object_get(values, results[i].name)));
    return add_unknown(c, system, result);
}
