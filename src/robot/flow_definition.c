#include "robot/flow_definition.h"

#include <stdlib.h>
#include <string.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/yaml_mend.h"

enum { MINUTES_MAX = 600 };

static const char *const purposes[] = {
#define FLOW_PURPOSE_WORD(name, word) [name] = word,
    FLOW_PURPOSES(FLOW_PURPOSE_WORD)
#undef FLOW_PURPOSE_WORD
};

const char *flow_purpose_name(enum flow_purpose purpose)
{
    return purposes[purpose];
}

static bool parse_flow_purpose(struct flow *f, const struct yaml_node *m)
{
    for (size_t i = 0; i < COUNT_OF(purposes); i++)
        if (bytes_eq(m->text, bytes_str(purposes[i]))) {
            f->purpose = (enum flow_purpose)i;
            return true;
        }
    return false;
}

static bool parse_manual_work_minutes(struct flow *f, const struct yaml_node *m)
{
    uint64_t v = 0;
    if (text_to_u64(m->text, MINUTES_MAX, &v) != GZ_OK) return false;
    f->manual_work_minutes = (unsigned)v;
    return true;
}

/* Reads one top-level field of the flow. Returns the error message, or NULL if the field is
 * valid. */
static const char *parse_flow_header_field(struct flow *f, const struct yaml_node *m)
{
    struct {
        const char   *name;
        struct bytes *out;
    } const texts[] = {{"流程", &f->name}, {"说明", &f->description}, {"系统", &f->system}};
    struct {
        const char              *name;
        const struct yaml_node **out;
    } const lists[] = {{"参数", &f->parameters},
                       {"结果", &f->results},
                       {"登录", &f->login},
                       {"会话失效", &f->session_expiry_texts},
                       {"无记录代码", &f->no_record_codes},
                       {"无关请求", &f->unrelated_requests},
                       {"步骤", &f->steps}};
    const char *key = (const char *)m->key.p;
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        if (strcmp(key, texts[i].name) == 0) {
            *texts[i].out = m->text;
            return m->kind == YAML_SCALAR && m->text.n > 0 ? NULL : "须是一段文字";
        }
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        if (strcmp(key, lists[i].name) == 0) {
            *lists[i].out = m;
            return m->kind == YAML_SEQUENCE ? NULL : "须是列表，每项一行，以 - 开头";
        }
    if (strcmp(key, "用途") == 0)
        return parse_flow_purpose(f, m) ? NULL : "须是 采集、立案 或 查询";
    if (strcmp(key, "人工分钟") == 0)
        return parse_manual_work_minutes(f, m) ? NULL : "须是 0 到 600 的整数";
    return "无此项；可用的项：流程 说明 系统 用途 参数 结果 人工分钟 登录 会话失效 无记录代码 "
           "无关请求 步骤";
}

static enum gz_err parse_flow_header(struct flow *f, const struct yaml_node *root, struct buf *why)
{
    enum gz_err e = GZ_OK;
    for (const struct yaml_node *m = root->first; m != NULL; m = m->next) {
        const char *wrong = parse_flow_header_field(f, m);
        const char *hint = m->kind == YAML_SCALAR && m->plain ? yaml_mend_hint(m->text) : NULL;
        if (wrong == NULL) continue;
        if (hint != NULL) wrong = hint;
        TRY(buf_addf(why, "%s:%u: %.*s：%s\n", f->path, m->line, (int)m->key.n,
                     (const char *)m->key.p, wrong));
        e = GZ_MALFORMED;
    }
    TRY(e);
    const char *lacks = f->name.n == 0         ? "流程"
                        : f->system.n == 0     ? "系统"
                        : f->steps == NULL     ? "步骤"
                        : f->steps->count == 0 ? "步骤"
                                               : NULL;
    if (lacks == NULL) return GZ_OK;
    return refusef(why, GZ_MALFORMED, "%s:%u: 缺少“%s”\n", f->path, root->line, lacks);
}

enum gz_err flow_parse_yaml(const char *path, struct bytes text, struct flow **out, struct buf *why)
{
    DEFER(flow_free) struct flow *f = calloc(1, sizeof *f);
    DEFER(buf_fini) struct buf    yaml_errors = {0};
    if (f == NULL) return GZ_MEMORY;
    f->path = strdup(path);
    if (f->path == NULL) return GZ_MEMORY;
    TRY(buf_add(&f->source, text));
    const enum gz_err e = yaml_tree_new(text, YAML_REFUSE_DUPLICATES, &f->tree, &yaml_errors);
    TRY(yaml_tell(path, buf_bytes(&yaml_errors), why));
    TRY(e);
    const struct yaml_node *root = yaml_tree_root(f->tree);
    if (root->kind != YAML_MAP)
        return refusef(why, GZ_MALFORMED, "%s:%u: 流程文件以“流程: 名称”开头\n", path, root->line);
    TRY(parse_flow_header(f, root, why));
    TRY(flow_validate_steps(f, why));
    *out = f;
    f = NULL;
    return GZ_OK;
}

void flow_free(struct flow **f)
{
    if (*f == NULL) return;
    yaml_tree_free(&(*f)->tree);
    buf_fini(&(*f)->source);
    free((*f)->path);
    free(*f);
    *f = NULL;
}

bool flow_has_once_only_step(const struct flow *f)
{
    for (const struct yaml_node *step = f->steps->first; step != NULL; step = step->next) {
        enum flow_verb verb;
        if (flow_verb_of_step(step, &verb) && verb == VERB_ONCE) return true;
    }
    return false;
}

enum gz_err flow_visit_steps(const struct yaml_node *steps, flow_visitor visit, void *ctx)
{
    for (const struct yaml_node *step = steps == NULL ? NULL : steps->first; step != NULL;
         step = step->next) {
        enum flow_verb verb;
        if (!flow_verb_of_step(step, &verb)) continue;
        TRY(visit(ctx, step, verb));
        for (const struct yaml_node *m = step->first->next; m != NULL; m = m->next)
            if (space_separated_list_contains(flow_verb_definition(verb)->nested_list_keys,
                                              (const char *)m->key.p))
                TRY(flow_visit_steps(m, visit, ctx));
    }
    return GZ_OK;
}

bool flow_is_search_button(const char *name)
{
    static const char *const search_labels[] = {"查询", "检索", "搜索", "查找"};
    for (size_t i = 0; i < COUNT_OF(search_labels); i++)
        if (strstr(name, search_labels[i]) != NULL) return true;
    return false;
}

bool flow_has_parameter(const struct flow *f, const char *name)
{
    for (const struct yaml_node *m = f->parameters == NULL ? NULL : f->parameters->first; m != NULL;
         m = m->next)
        if (bytes_eq(m->text, bytes_str(name))) return true;
    return false;
}
