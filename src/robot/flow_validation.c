#include <string.h>

#include "base/text.h"
#include "intake/sheet_currency_unit.h"
#include "host/yaml_mend.h"
#include "robot/flow_definition.h"

enum { NAMES_MAX = 512, TIMES_MAX = 100000 };

/* The state of a flow's validation: the variables that its steps have set so far, and whether an
 * error was found. */
struct flow_validation_state {
    const struct flow *flow;
    struct buf        *why;
    bool               has_error;
    size_t             declared_variables_n;
    struct bytes       declared_variables[NAMES_MAX];
    unsigned           once_only_step_count;
};

static enum gz_err report_flow_error(struct flow_validation_state *c, unsigned line,
                                     struct bytes subject, const char *message)
{
    c->has_error = true;
    return buf_addf(c->why, "%s:%u: %.*s：%s\n", c->flow->path, line, (int)subject.n,
                    (const char *)subject.p, message);
}

static void declare_variable(struct flow_validation_state *c, struct bytes name)
{
    if (c->declared_variables_n < NAMES_MAX)
        c->declared_variables[c->declared_variables_n++] = name;
}

static void declare_flow_variables(struct flow_validation_state *c, const struct yaml_node *list)
{
    for (const struct yaml_node *m = list == NULL ? NULL : list->first; m != NULL; m = m->next)
        declare_variable(c, m->text);
}

static bool is_variable_declared(const struct flow_validation_state *c, struct bytes name)
{
    for (size_t i = 0; i < c->declared_variables_n; i++)
        if (bytes_eq(c->declared_variables[i], name)) return true;
    return false;
}

/* Declares a variable that a step sets. It must not have the name of a script parameter, because
 * parameters are reset to their original values when another robot resumes the run. */
static enum gz_err declare_step_variable(struct flow_validation_state *c, unsigned line,
                                         struct bytes name)
{
    const struct yaml_node *p = c->flow->parameters == NULL ? NULL : c->flow->parameters->first;
    while (p != NULL && !bytes_eq(p->text, name)) p = p->next;
    if (p != NULL)
        return report_flow_error(c, line, name, "该名称是参数，步骤不能改写：请更换变量名");
    declare_variable(c, name);
    return GZ_OK;
}

/* Detects full-width punctuation, as in $｛合同编号｝. That is not a variable, and would be typed
 * literally into the system. */
static bool has_full_width_variable_syntax(const char *text)
{
    static const char *const fronts[] = {"$｛", "＄{", "＄｛"};
    for (size_t i = 0; i < COUNT_OF(fronts); i++)
        if (strstr(text, fronts[i]) != NULL) return true;
    const char *at = strstr(text, "${");
    return at != NULL && strstr(at, "｝") != NULL && strchr(at, '}') == NULL;
}

/* Checks that each ${…} variable in a text has been declared. For a dotted path such as
 * ${contract.number}, only the part before the first dot is checked. */
static enum gz_err check_text_variables_are_declared(struct flow_validation_state *c,
                                                     const struct yaml_node       *node)
{
    const char *at = (const char *)node->text.p;
    if (at != NULL && has_full_width_variable_syntax(at))
        return report_flow_error(c, node->line, node->text,
                                 "变量中有全角的“｛｝”或“＄”：须用英文标点，如 ${合同编号}");
    while (at != NULL && (at = strstr(at, "${")) != NULL) {
        const size_t       length = strcspn(at + 2, ".?}");
        const struct bytes name = {(const uint8_t *)at + 2, length};
        if (strchr(at, '}') == NULL)
            return report_flow_error(c, node->line, node->text, "${ 未以 } 结束");
        const char *end = strchr(at, '}');
        if (end[-1] != '?' && !is_variable_declared(c, name))
            TRY(report_flow_error(c, node->line, name, "该变量此前未出现过"));
        at += 2 + length;
    }
    return GZ_OK;
}

static enum gz_err check_node_variables_are_declared(struct flow_validation_state *c,
                                                     const struct yaml_node       *node)
{
    if (node->kind == YAML_SCALAR) return check_text_variables_are_declared(c, node);
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next)
        TRY(check_node_variables_are_declared(c, m));
    return GZ_OK;
}

static const char *validate_step_argument(const struct yaml_node *m, enum flow_argument_type wanted)
{
    uint64_t   v;
    const bool is_text = m->kind == YAML_SCALAR && m->text.n > 0;
    switch (wanted) {
    case FLOW_NOTHING: return m->kind == YAML_SCALAR && m->text.n == 0 ? NULL : "其后不应有内容";
    case FLOW_TEXT: return is_text ? NULL : "后面须写一段文字";
    case FLOW_MAP: return m->kind == YAML_MAP && m->count > 0 ? NULL : "后面须写“名称: 值”";
    case FLOW_LIST: return m->kind == YAML_SEQUENCE && m->count > 0 ? NULL : "后面须是列表";
    case FLOW_NUMBER:
        return is_text && text_to_u64(m->text, TIMES_MAX, &v) == GZ_OK && v > 0 ? NULL
                                                                                : "须是正整数";
    case FLOW_VALUE:
        return is_text && bytes_starts(m->text, BYTES_LIT("${")) ? NULL : "须是变量，如 ${被告}";
    }
    return NULL;
}

static bool is_positive_integer_up_to(const struct yaml_node *node, uint64_t max)
{
    uint64_t v = 0;
    return node->kind == YAML_SCALAR && text_to_u64(node->text, max, &v) == GZ_OK && v > 0;
}

static bool is_map_of_texts(const struct yaml_node *node)
{
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next)
        if (m->kind != YAML_SCALAR || m->text.n == 0) return false;
    return node->kind == YAML_MAP;
}

/* `argument` is the step's argument. */
static const char *validate_numeric_option(const struct yaml_node *argument,
                                           const struct yaml_node *option)
{
    const char *key = (const char *)option->key.p;
    if (strcmp(key, "最多") == 0)
        return is_positive_integer_up_to(option, FLOW_WAIT_S_MAX) ? NULL
                                                                  : "须是秒数，1 到 600 的整数";
    if (strcmp(key, "过") == 0)
        return is_positive_integer_up_to(option, FLOW_LATER_MINUTES_MAX)
                   ? NULL
                   : "须是分钟数，1 到 10080 的整数";
    if (strcmp(key, "至少") == 0)
        return is_positive_integer_up_to(option, argument->count)
                   ? NULL
                   : "须是整数，不超过该步骤读取的名称数量";
    return NULL;
}

/* Returns the error message for a step's option, or NULL if the option is valid. */
static const char *validate_step_option(const struct yaml_node *argument,
                                        const struct yaml_node *option)
{
    const char *key = (const char *)option->key.p;
    if (space_separated_list_contains("可没有 不猜测 不查请求 数据随页面 只取首行", key))
        return bytes_eq(option->text, BYTES_LIT("是")) ? NULL : "只可写“是”；不需要时请删去该行";
    if (strcmp(key, "单位") == 0)
        return sheet_unit_parse(option->text).says == UNIT_YUAN ? NULL
                                                                : "须是金额的单位，如 元、万元";
    if (space_separated_list_contains("必有 可缺 悬停", key))
        return option->kind == YAML_SEQUENCE ? NULL : "须是列表：[甲, 乙]";
    if (strcmp(key, "核对") == 0) return option->kind == YAML_MAP ? NULL : "须写“名称: 值”";
    if (strcmp(key, "标签") == 0)
        return is_map_of_texts(option) ? NULL : "须写“名称: 页面上的标签”，如 {欠息: 拖欠利息}";
    if (space_separated_list_contains("存为 叫 凭", key))
        return option->kind == YAML_SCALAR && option->text.n > 0 ? NULL : "须写变量名";
    return validate_numeric_option(argument, option);
}

/* Returns true if `name` is a key of the map or an item of the list. */
static bool yaml_has_key_or_item(const struct yaml_node *node, struct bytes name)
{
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next)
        if (bytes_eq(node->kind == YAML_MAP ? m->key : m->text, name)) return true;
    return false;
}

/* Checks that the options 必有 (required), 可缺 (optional), 核对 (verify) and 标签 (label) list
 * only fields that the step reads. */
static enum gz_err check_option_names_are_read_fields(struct flow_validation_state *c,
                                                      const struct yaml_node       *read_fields,
                                                      const struct yaml_node       *option)
{
    for (const struct yaml_node *m = option->first; m != NULL; m = m->next) {
        const struct bytes name = option->kind == YAML_MAP ? m->key : m->text;
        if (!yaml_has_key_or_item(read_fields, name))
            TRY(report_flow_error(c, m->line, name, "该步骤未读取此项：请加入待读取的名称"));
    }
    return GZ_OK;
}

/* Returns true if any text inside the node contains a ${name}. */
static bool yaml_node_uses_variable(const struct yaml_node *node)
{
    if (node->kind == YAML_SCALAR) return memmem(node->text.p, node->text.n, "${", 2) != NULL;
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next)
        if (yaml_node_uses_variable(m)) return true;
    return false;
}

static const char *validate_step_condition(const struct yaml_node *m)
{
    const char *key = (const char *)m->key.p;
    if (space_separated_list_contains("有 没有 相同 不同 包含 不包含 属于 不属于", key) &&
        !yaml_node_uses_variable(m))
        return "条件中无变量，结果恒定";
    if (space_separated_list_contains("看到 没看到 能点 有 没有", key))
        return m->kind == YAML_SCALAR ? NULL : "后面须写一段文字";
    if (space_separated_list_contains("相同 不同 包含 不包含", key))
        return m->kind == YAML_SEQUENCE && m->count == 2 ? NULL : "后面须是两个值：[甲, 乙]";
    if (space_separated_list_contains("属于 不属于", key))
        return m->kind == YAML_SEQUENCE && m->count >= 2 ? NULL : "后面须写 [值, 甲, 乙, …]";
    return "条件可写 看到、没看到、能点、有、没有、相同、不同、包含、不包含、属于、不属于";
}

static enum gz_err validate_step_conditions(struct flow_validation_state *c,
                                            const struct yaml_node       *map)
{
    if (map->kind != YAML_MAP)
        return report_flow_error(c, map->line, map->key, "条件须写“看到: 文字”等");
    for (const struct yaml_node *m = map->first; m != NULL; m = m->next) {
        const char *wrong = validate_step_condition(m);
        if (wrong != NULL) TRY(report_flow_error(c, m->line, m->key, wrong));
    }
    return GZ_OK;
}

static enum gz_err validate_step_list(struct flow_validation_state *c, const struct yaml_node *list,
                                      bool is_top_level, bool *ends_run);

/* Validates one member of a robot script's step: an option, or a nested list of steps. Increments
 * *run_ending_list_count for a nested list that always ends the script. */
static enum gz_err validate_step_option_or_sublist(struct flow_validation_state      *c,
                                                   const struct yaml_node            *step,
                                                   const struct flow_verb_definition *definition,
                                                   const struct yaml_node            *member,
                                                   int *run_ending_list_count)
{
    const char *key = (const char *)member->key.p;
    if (space_separated_list_contains(definition->nested_list_keys, key)) {
        bool ends = false;
        if (member->kind != YAML_SEQUENCE)
            return report_flow_error(c, member->line, member->key, "须是步骤的列表");
        TRY(validate_step_list(c, member, false, &ends));
        *run_ending_list_count += ends ? 1 : 0;
        return GZ_OK;
    }
    if (!space_separated_list_contains(definition->allowed_options, key))
        return report_flow_error(c, member->line, member->key, "该步骤无此选项");
    const char *wrong = validate_step_option(step->first, member);
    if (wrong != NULL) return report_flow_error(c, member->line, member->key, wrong);
    TRY(check_node_variables_are_declared(c, member));
    if (space_separated_list_contains("必有 可缺 核对 标签", key))
        return check_option_names_are_read_fields(c, step->first, member);
    if (strcmp(key, "存为") == 0 || strcmp(key, "叫") == 0)
        return declare_step_variable(c, member->line, member->text);
    if (strcmp(key, "直到") == 0) return validate_step_conditions(c, member);
    return GZ_OK;
}

static enum gz_err check_required_step_options(struct flow_validation_state *c,
                                               const struct yaml_node *step, enum flow_verb verb)
{
    static const struct {
        enum flow_verb verb;
        const char    *name, *wrong;
    } needs[] = {
        {VERB_READ, "存为", "须写 存为: 变量名"},
        {VERB_TABLE, "存为", "须写 存为: 变量名"},
        {VERB_DOWNLOAD, "存为", "须写 存为: 变量名"},
        {VERB_ASK, "存为", "须写 存为: 变量名"},
        {VERB_IF, "那么", "须写 那么: 步骤"},
        {VERB_EACH, "叫", "须写 叫: 变量名"},
        {VERB_EACH, "步骤", "须写 步骤"},
        {VERB_REPEAT, "步骤", "须写 步骤"},
        {VERB_ONCE, "先查", "须写 先查: 判断是否已执行的步骤"},
        {VERB_ONCE, "步骤", "须写 步骤"},
        {VERB_ONCE, "凭", "须写 凭: 执行成功后才有的变量，如 收件编号"},
    };
    for (size_t i = 0; i < COUNT_OF(needs); i++)
        if (needs[i].verb == verb && yaml_get(step, needs[i].name) == NULL)
            TRY(report_flow_error(c, step->first->line, step->first->key, needs[i].wrong));
    return GZ_OK;
}

/* Returns true if any step in the list, including nested ones, sets this variable. */
static bool steps_set_variable(const struct yaml_node *list, struct bytes name)
{
    for (const struct yaml_node *step = list->first; step != NULL; step = step->next)
        for (const struct yaml_node *m = step->first; m != NULL && m->key.p != NULL; m = m->next) {
            const char *key = (const char *)m->key.p;
            if (space_separated_list_contains("存为 叫", key) && bytes_eq(m->text, name))
                return true;
            if (space_separated_list_contains("记下 记入", key) && yaml_has_key_or_item(m, name))
                return true;
            if (m->kind == YAML_SEQUENCE && steps_set_variable(m, name)) return true;
        }
    return false;
}

/* Recognises a list with only a stop step. The recorder leaves that as a placeholder for a person
 * to fill in. */
static bool has_only_stop_step(const struct yaml_node *list)
{
    enum flow_verb verb;
    return list->count == 1 && flow_verb_of_step(list->first, &verb) && verb == VERB_STOP;
}

/* Checks that a step that must not be repeated, such as submitting a filing, sets its receipt
 * variable (option 凭). Both the check for an earlier submission (先查) and the nested steps must
 * set the variable, because the step counts as done only then. */
static enum gz_err check_submit_step_sets_receipt_variable(struct flow_validation_state *c,
                                                           const struct yaml_node       *step)
{
    const struct yaml_node *proof = yaml_get(step, "凭"), *precheck = yaml_get(step, "先查"),
                           *steps = yaml_get(step, "步骤");
    if (proof == NULL || precheck == NULL || steps == NULL || has_only_stop_step(steps))
        return GZ_OK;
    const struct bytes name = bytes_slice(proof->text, 0, bytes_find(proof->text, '.'));
    if (!has_only_stop_step(precheck) && !steps_set_variable(precheck, name))
        TRY(report_flow_error(c, proof->line, name,
                              "“先查”中未得出该变量，无法判断是否已执行，将重复执行"));
    if (!steps_set_variable(steps, name))
        TRY(report_flow_error(c, proof->line, name,
                              "“步骤”中未得出该变量，无法判断是否执行成功，将重复执行"));
    return GZ_OK;
}

static enum gz_err validate_flow_step(struct flow_validation_state *c, const struct yaml_node *step,
                                      bool is_top_level, bool *ends_run)
{
    enum flow_verb          verb;
    const struct yaml_node *first = step->first;
    int                     ended = 0;
    if (!flow_verb_of_step(step, &verb)) {
        DEFER(buf_fini) struct buf wrong = {0};
        const char *hint = step->kind == YAML_SCALAR ? yaml_mend_hint(step->text) : NULL;
        if (hint != NULL) return report_flow_error(c, step->line, step->text, hint);
        const struct bytes first_key = first == NULL ? BYTES_LIT("空的步骤") : first->key;
        TRY(buf_addf(&wrong, "无此步骤；是否应为“%s”？", flow_closest_step_keyword(first_key)));
        TRY(buf_add_byte(&wrong, 0));
        return report_flow_error(c, step->line, first_key, (const char *)wrong.p);
    }
    const struct flow_verb_definition *row = flow_verb_definition(verb);
    const char                        *wrong = validate_step_argument(first, row->argument);
    if (wrong != NULL) TRY(report_flow_error(c, first->line, first->key, wrong));
    TRY(check_node_variables_are_declared(c, first));
    if (verb == VERB_IF) TRY(validate_step_conditions(c, first));
    if (verb == VERB_NOTE || verb == VERB_ADD)
        for (const struct yaml_node *m = first->first; m != NULL; m = m->next)
            TRY(declare_step_variable(c, m->line, m->key));
    if ((verb == VERB_SAFE || verb == VERB_ONCE) && !is_top_level)
        TRY(report_flow_error(c, first->line, first->key, "只能写在最外层的步骤中"));
    TRY(check_required_step_options(c, step, verb));
    if (verb == VERB_ONCE) {
        c->once_only_step_count++;
        TRY(check_submit_step_sets_receipt_variable(c, step));
    }
    /* Check the step's options first, and its nested steps second. Nested steps may use variables
     * that the options declare, even if the options come later in the file. */
    for (int lists = 0; lists < 2; lists++)
        for (const struct yaml_node *m = first->next; m != NULL; m = m->next)
            if (space_separated_list_contains(row->nested_list_keys, (const char *)m->key.p) ==
                (lists == 1))
                TRY(validate_step_option_or_sublist(c, step, row, m, &ended));
    *ends_run = flow_verb_ends_run(verb) || (verb == VERB_IF && ended == 2);
    return GZ_OK;
}

static enum gz_err validate_step_list(struct flow_validation_state *c, const struct yaml_node *list,
                                      bool is_top_level, bool *ends_run)
{
    bool is_over = false;
    for (const struct yaml_node *m = list->first; m != NULL; m = m->next) {
        if (is_over) {
            const struct bytes first_key = m->first == NULL ? m->text : m->first->key;
            TRY(report_flow_error(c, m->line, first_key, "不可达：上一步已结束"));
            break;
        }
        TRY(validate_flow_step(c, m, is_top_level, &is_over));
    }
    *ends_run = is_over;
    return GZ_OK;
}

enum gz_err flow_validate_steps(const struct flow *f, struct buf *why)
{
    struct flow_validation_state c = {.flow = f, .why = why};
    bool                         ends;
    declare_variable(&c, BYTES_LIT("账号"));
    declare_variable(&c, BYTES_LIT("会话"));
    declare_variable(&c, BYTES_LIT("提示"));
    const size_t always_n = c.declared_variables_n;
    if (f->login != NULL) TRY(validate_step_list(&c, f->login, false, &ends));
    /* Forget the variables that the login steps have set. The other steps can reach them only
     * through ${会话} (session), as in ${会话.name}. */
    c.declared_variables_n = always_n;
    declare_flow_variables(&c, f->parameters);
    TRY(validate_step_list(&c, f->steps, true, &ends));
    for (const struct yaml_node *m = f->results == NULL ? NULL : f->results->first; m != NULL;
         m = m->next)
        if (!is_variable_declared(&c, m->text))
            TRY(report_flow_error(&c, m->line, m->text, "结果中的变量未出现过"));
    if (f->purpose == FLOW_FILE && c.once_only_step_count == 0)
        TRY(report_flow_error(&c, f->steps->line, BYTES_LIT("立案"), "提交须放在“只做一次”中"));
    return c.has_error ? GZ_MALFORMED : GZ_OK;
}
