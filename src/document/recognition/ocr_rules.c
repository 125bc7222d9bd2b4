#include "document/recognition/ocr_rules.h"

#include <stdlib.h>

#include "base/refusal.h"
#include "document/recognition/built_in_ocr_rules.h"
#include "document/recognition/substring_search.h"

struct ocr_rules {
    struct yaml_tree       *tree;
    const struct yaml_node *kinds[RECOGNITION_KINDS_N];
    struct printed_labels   labels[RECOGNITION_KINDS_N];
};

static bool is_yaml_yes(const struct yaml_node *n)
{
    return n != NULL && bytes_eq(n->text, bytes_str("是"));
}

struct document_type_rules ocr_rules_for_type(const struct ocr_rules *r,
                                              enum ocr_document_type  kind)
{
    const struct yaml_node *k = r->kinds[kind];
    if (k == NULL) return (struct document_type_rules){0};
    return (struct document_type_rules){
        .keywords = yaml_get(k, "凭据"),
        .titles = yaml_get(k, "题名"),
        .required_words = yaml_get(k, "必印"),
        .excluding_words = yaml_get(k, "不印"),
        .substitute_words = yaml_get(k, "代印"),
        .foreign_titles = yaml_get(k, "他名"),
        .fields = yaml_get(k, "字段"),
        .clauses = yaml_get(k, "条款"),
        .party_headings = yaml_get(k, "分栏"),
        .labels = (const struct printed_label *)(const void *)r->labels[kind].list.p,
        .labels_n = r->labels[kind].list.n / sizeof(struct printed_label),
        .has_no_colons = is_yaml_yes(yaml_get(k, "紧连"))};
}

struct ocr_field_rule ocr_field_rule_parse(const struct yaml_node *field)
{
    const struct yaml_node *form = yaml_get(field, "类型");
    struct ocr_field_rule   f = {.name = field->key,
                                 .labels = yaml_get(field, "标签"),
                                 .lead_in_phrases = yaml_get(field, "行文"),
                                 .choices = yaml_get(field, "选项"),
                                 .is_required = is_yaml_yes(yaml_get(field, "必有"))};
    f.form = f.choices != NULL ? VALUE_CHOICE
             : form == NULL    ? VALUE_TEXT
                               : value_format_from_name(form->text);
    return f;
}

bool document_type_is_form(const struct document_type_rules *kind)
{
    return kind->has_no_colons || kind->party_headings != NULL;
}

const struct printed_label *find_label_equal_to_line(const struct document_type_rules *kind,
                                                     struct bytes                      line)
{
    for (size_t i = 0; i < kind->labels_n; i++) {
        const struct bytes text = kind->labels[i].text;
        if (bytes_starts(line, text) &&
            (line.n == text.n || offset_after_label_colon(line, text.n) == line.n))
            return &kind->labels[i];
    }
    return NULL;
}

bool is_part_of_payer_or_payee_heading(const struct document_type_rules *kind, struct bytes piece)
{
    for (size_t i = 0; i < kind->labels_n && piece.n > 0; i++) {
        const struct printed_label *l = &kind->labels[i];
        if (l->is_heading && text_find_substring(l->text, piece) != NULL) return true;
    }
    return false;
}

/* --- Validating the OCR rules --- */

static enum gz_err report_rules_error(const struct yaml_node *n, const char *problem,
                                      struct buf *why)
{
    return buf_addf(why, "第 %u 行：“%.*s”%s\n", n->line, (int)n->key.n, (const char *)n->key.p,
                    problem);
}

static enum gz_err check_list_of_strings(const struct yaml_node *list, struct buf *why)
{
    for (const struct yaml_node *t = list->first; t != NULL; t = t->next)
        if (t->kind != YAML_SCALAR || t->text.n == 0)
            TRY(report_rules_error(list, "下面应当是一列文字", why));
    return GZ_OK;
}

/* Checks that each key of `map` is one of `names`, and that each list holds only text. */
static enum gz_err check_allowed_yaml_keys(const struct yaml_node *map, const char *const *names,
                                           size_t n, struct buf *why)
{
    for (const struct yaml_node *m = map->first; m != NULL; m = m->next) {
        size_t i = 0;
        while (i < n && !bytes_eq(m->key, bytes_str(names[i]))) i++;
        if (i == n) TRY(report_rules_error(m, "不是此处可用的项", why));
        if (m->kind != YAML_SEQUENCE) continue;
        if (m->first == NULL) TRY(report_rules_error(m, "下面没有内容", why));
        TRY(check_list_of_strings(m, why));
    }
    return GZ_OK;
}

static bool is_yaml_list_or_absent(const struct yaml_node *n)
{
    return n == NULL || n->kind == YAML_SEQUENCE;
}

static enum gz_err check_field_rule(const struct yaml_node *node, struct buf *why)
{
    static const char *const names[] = {"标签", "行文", "类型", "选项", "必有"};
    if (node->kind != YAML_MAP)
        return report_rules_error(node, "应当写成 {标签: […], 类型: …}", why);
    const struct ocr_field_rule f = ocr_field_rule_parse(node);
    TRY(check_allowed_yaml_keys(node, names, COUNT_OF(names), why));
    if (f.form == VALUE_FORMS_N) TRY(report_rules_error(node, "的类型无法识别", why));
    if (f.labels == NULL && f.lead_in_phrases == NULL)
        TRY(report_rules_error(node, "既没有标签也没有行文", why));
    if (!is_yaml_list_or_absent(f.labels) || !is_yaml_list_or_absent(f.lead_in_phrases) ||
        !is_yaml_list_or_absent(f.choices))
        TRY(report_rules_error(node, "的标签、行文、选项应当写成 […]", why));
    return GZ_OK;
}

/* Checks that `map`, if present, maps names to lists of text. */
static enum gz_err check_map_of_string_lists(const struct yaml_node *map, struct buf *why)
{
    if (map == NULL) return GZ_OK;
    if (map->kind != YAML_MAP) return report_rules_error(map, "应当写成 {名称: […]}", why);
    for (const struct yaml_node *c = map->first; c != NULL; c = c->next)
        TRY(c->kind == YAML_SEQUENCE ? check_list_of_strings(c, why)
                                     : report_rules_error(c, "应当写成 […]", why));
    return GZ_OK;
}

static enum gz_err check_document_type_rules(const struct yaml_node *node, struct buf *why)
{
    /* The first LISTS_N keys in `names` below must have YAML lists as their values. */
    enum { LISTS_N = 8 };
    static const char *const names[] = {"凭据",     "题名",     "必印", "不印", "代印", "他名",
                                        "栏内标签", "其他标签", "字段", "条款", "分栏", "紧连"};
    if (node->kind != YAML_MAP) return report_rules_error(node, "下面没有规则", why);
    TRY(check_allowed_yaml_keys(node, names, COUNT_OF(names), why));
    const struct yaml_node *signs = yaml_get(node, "凭据"), *fields = yaml_get(node, "字段");
    if (signs == NULL || signs->kind != YAML_SEQUENCE || fields == NULL || fields->kind != YAML_MAP)
        return report_rules_error(node, "下面要有凭据 […] 和字段 {…}", why);
    for (size_t i = 1; i < LISTS_N; i++)
        if (!is_yaml_list_or_absent(yaml_get(node, names[i])))
            TRY(report_rules_error(yaml_get(node, names[i]), "应当写成 […]", why));
    for (const struct yaml_node *f = fields->first; f != NULL; f = f->next)
        TRY(check_field_rule(f, why));
    const struct yaml_node *heads = yaml_get(node, "分栏");
    if (heads != NULL && heads->count == 0) TRY(report_rules_error(heads, "下面没有内容", why));
    TRY(check_map_of_string_lists(heads, why));
    return check_map_of_string_lists(yaml_get(node, "条款"), why);
}

enum gz_err ocr_rules_new(struct bytes text, struct ocr_rules **out, struct buf *why)
{
    DEFER(ocr_rules_free) struct ocr_rules *r = calloc(1, sizeof *r);
    const size_t                            before = why->n;
    if (r == NULL) return GZ_MEMORY;
    if (text.n == 0) text = built_in_papers[0].content;
    TRY(yaml_tree_new(text, YAML_REFUSE_DUPLICATES, &r->tree, why));
    const struct yaml_node *root = yaml_tree_root(r->tree);
    if (root->kind != YAML_MAP) return refuse(why, GZ_MALFORMED, "文件里没有规则\n");
    for (const struct yaml_node *k = root->first; k != NULL; k = k->next) {
        const enum ocr_document_type kind = ocr_document_type_from_name(k->key);
        if (kind == RECOGNITION_KINDS_N || kind == RECOGNITION_UNKNOWN) {
            TRY(report_rules_error(k, "不是能识别的材料", why));
            continue;
        }
        TRY(check_document_type_rules(k, why));
        r->kinds[kind] = k;
    }
    if (why->n > before) return GZ_MALFORMED;
    for (enum ocr_document_type k = 0; k < RECOGNITION_KINDS_N; k++)
        TRY(printed_labels_from_rules(r->kinds[k], &r->labels[k]));
    *out = r;
    r = NULL;
    return GZ_OK;
}

void ocr_rules_free(struct ocr_rules **r)
{
    if (*r == NULL) return;
    for (size_t i = 0; i < COUNT_OF((*r)->labels); i++) printed_labels_fini(&(*r)->labels[i]);
    yaml_tree_free(&(*r)->tree);
    free(*r);
    *r = NULL;
}
