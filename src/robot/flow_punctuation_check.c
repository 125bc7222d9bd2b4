#include "robot/flow_punctuation_check.h"

#include "host/yaml.h"

static size_t matching_prefix_length(struct bytes text, const char *const *prefixes, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (bytes_starts(text, bytes_str(prefixes[i]))) return strlen(prefixes[i]);
    return 0;
}

/* Returns the first full-width list separator (such as ， or 、) in the text, or NULL. A separator
 * inside brackets, as in 存续（在营、开业）, is ignored. */
static const char *find_full_width_list_separator(struct bytes text)
{
    static const char *const commas[] = {"，", "、", "；"},
                             *const fronts[] = {"（", "《", "“", "("},
                             *const ends[] = {"）", "》", "”", ")"};
    int                             depth = 0;
    for (size_t i = 0; i < text.n; i++) {
        const struct bytes at = bytes_slice(text, i, text.n);
        if (matching_prefix_length(at, fronts, COUNT_OF(fronts)) > 0) depth++;
        if (matching_prefix_length(at, ends, COUNT_OF(ends)) > 0) depth--;
        for (size_t k = 0; k < COUNT_OF(commas) && depth <= 0; k++)
            if (bytes_starts(at, bytes_str(commas[k]))) return commas[k];
    }
    return NULL;
}

/* Returns true if the text equals the name when commas are ignored. */
static bool equals_ignoring_commas(struct bytes text, struct bytes name)
{
    static const char *const commas[] = {"，", "、", "；"};
    size_t                   k = 0;
    for (size_t i = 0; i < text.n;) {
        const size_t n =
            matching_prefix_length(bytes_slice(text, i, text.n), commas, COUNT_OF(commas));
        if (n == 0 && (k == name.n || name.p[k++] != text.p[i])) return false;
        i += n == 0 ? 1 : n;
    }
    return k == name.n;
}

struct punctuation_check_state {
    const char *path;
    struct buf *errors, *warnings;
};

static enum gz_err report_full_width_comma_in_list(struct punctuation_check_state *t,
                                                   const struct yaml_node         *list,
                                                   const struct yaml_node *item, struct bytes text)
{
    const char *comma = item->bracketed ? find_full_width_list_separator(text) : NULL;
    if (comma == NULL || equals_ignoring_commas(text, list->key)) return GZ_OK;
    const bool is_alone = list->count == 1;
    return buf_addf(is_alone ? t->errors : t->warnings,
                    "%s:%u: %s“%.*s”是一个名称，“%s”不起分隔作用。如为多个名称：请改成英文的“,”；"
                    "如为一个名称：请加英文单引号\n",
                    t->path, item->line, is_alone ? "" : "请注意：", (int)text.n,
                    (const char *)text.p, comma);
}

static enum gz_err check_node_punctuation(struct punctuation_check_state *t,
                                          const struct yaml_node         *node)
{
    if (node->kind == YAML_SCALAR && memmem(node->text.p, node->text.n, "｜", strlen("｜")) != NULL)
        TRY(buf_addf(t->errors, "%s:%u: “｜”是全角的，不能分隔多个别名：请改成英文的“|”\n", t->path,
                     node->line));
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next) {
        if (m->kind == YAML_SCALAR && m->plain && node->kind == YAML_SEQUENCE)
            TRY(report_full_width_comma_in_list(t, node, m, m->text));
        TRY(check_node_punctuation(t, m));
    }
    return GZ_OK;
}

enum gz_err flow_check_full_width_punctuation(const char *path, struct bytes text,
                                              struct buf *errors, struct buf *warnings)
{
    DEFER(yaml_tree_free) struct yaml_tree *tree = NULL;
    DEFER(buf_fini) struct buf              why = {0};
    struct punctuation_check_state          t = {path, errors, warnings};
    const enum gz_err e = yaml_tree_new(text, YAML_REFUSE_DUPLICATES, &tree, &why);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return GZ_OK;
    TRY(e);
    TRY(yaml_tell(path, yaml_tree_mended(tree), errors));
    return check_node_punctuation(&t, yaml_tree_root(tree));
}
