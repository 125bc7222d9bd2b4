#include "app/operation/declaration_to_regulator.h"

#include "base/date.h"

#define DECLARED_TEXT(key, says)                                                                   \
    {.name = (key), .type = CONFIG_STRING, .min = 1, .max = 3000, .sentence = (says)}

enum { DECLARED_LIST_MAX = 100 };

static const struct config_row risk_fields[] = {DECLARED_TEXT("risk", "风险"),
                                                DECLARED_TEXT("measure", "防范措施")};
static const struct config_row change_fields[] = {DECLARED_TEXT("on", "变更日期"),
                                                  DECLARED_TEXT("what", "变更内容")};
static const struct config_row declaration_rows[] = {
    DECLARED_TEXT("number", "应用编号"),
    DECLARED_TEXT("name", "应用名称"),
    DECLARED_TEXT("operator", "运营机构"),
    DECLARED_TEXT("purpose", "服务内容"),
    {"users", CONFIG_INTEGER, .max = INT32_MAX, .sentence = "声明的用户数"},
    {"suits_a_year", CONFIG_INTEGER, .max = INT32_MAX, .sentence = "声明的每年诉讼数"},
    {"risks", CONFIG_MAPS, .max = DECLARED_LIST_MAX, .sentence = "风险与防范措施",
     .fields = risk_fields, .fields_n = COUNT_OF(risk_fields)},
    {"changes", CONFIG_MAPS, .max = DECLARED_LIST_MAX, .preset = "", .sentence = "变更记录",
     .fields = change_fields, .fields_n = COUNT_OF(change_fields)},
    {"assessments", CONFIG_STRINGS, .max = DECLARED_LIST_MAX, .sentence = "各项评估的名称"}};

const char *config_earliest_expiry_date(const struct config *bank, const char *keyword)
{
    const char *earliest = NULL;
    for (size_t i = 0; i < config_count(bank, "expires"); i++) {
        const struct config *row = config_map_at(bank, "expires", i);
        const char          *until = config_text(row, "until");
        if (until[0] == 0 || strstr(config_text(row, "what"), keyword) == NULL) continue;
        if (earliest == NULL || strcmp(until, earliest) < 0) earliest = until;
    }
    return earliest;
}

static json_t *config_list_of_pairs_to_json(const struct config *c, const char *name,
                                            const struct config_row fields[2])
{
    json_t *list = json_array();
    for (size_t i = 0; i < config_count(c, name); i++) {
        const struct config *row = config_map_at(c, name, i);
        (void)json_array_append_new(
            list, json_pack("{ss ss}", fields[0].name, config_text(row, fields[0].name),
                            fields[1].name, config_text(row, fields[1].name)));
    }
    return list;
}

static json_t *declared_assessments_to_json(const struct config *c, const struct config *bank)
{
    json_t *list = json_array();
    for (size_t i = 0; i < config_count(c, "assessments"); i++) {
        const char *name = config_text_at(c, "assessments", i);
        (void)json_array_append_new(list, json_pack("{ss ss*}", "name", name, "until",
                                                    config_earliest_expiry_date(bank, name)));
    }
    return list;
}

static enum gz_err validate_dates_of_declared_changes(const struct config *c, const char *path,
                                                      struct buf *why)
{
    const size_t before = why->n;
    for (size_t i = 0; i < config_count(c, "changes"); i++) {
        const struct config *row = config_map_at(c, "changes", i);
        struct date          day;
        if (date_decode(bytes_str(config_text(row, "on")), &day) != GZ_OK)
            TRY(buf_addf(why, "%s:%u: on 须为日期，如 2026-01-05\n", path, config_line(row, "on")));
    }
    return why->n == before ? GZ_OK : GZ_MALFORMED;
}

enum gz_err regulatory_declaration_read(const struct config *bank, json_t **out, struct buf *why)
{
    DEFER(config_free) struct config *c = NULL;
    const char                       *path = config_text(bank, "declaration");
    *out = NULL;
    if (path[0] == 0) return GZ_OK;
    TRY(config_read(path, declaration_rows, COUNT_OF(declaration_rows), &c, why));
    TRY(validate_dates_of_declared_changes(c, path, why));
    *out = json_pack("{ss ss ss ss sI sI so so so}", "number", config_text(c, "number"), "name",
                     config_text(c, "name"), "operator", config_text(c, "operator"), "purpose",
                     config_text(c, "purpose"), "users", (json_int_t)config_integer(c, "users"),
                     "suits_a_year", (json_int_t)config_integer(c, "suits_a_year"), "risks",
                     config_list_of_pairs_to_json(c, "risks", risk_fields), "changes",
                     config_list_of_pairs_to_json(c, "changes", change_fields), "assessments",
                     declared_assessments_to_json(c, bank));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
