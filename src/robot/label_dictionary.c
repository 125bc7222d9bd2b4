#include "robot/label_dictionary.h"

#include <stdlib.h>
#include <string.h>

#include "base/refusal.h"
#include "host/yaml_mend.h"

struct label_dictionary {
    struct yaml_tree              *tree;
    size_t                         n;
    struct label_dictionary_entry *list;
    char                          *path;
    struct buf                     text;
};

static const char *const sorts[] = {
#define WORD_TYPE_WORD(name, word) [name] = word,
    WORD_TYPES(WORD_TYPE_WORD)
#undef WORD_TYPE_WORD
};

const char *dictionary_value_type_name(enum dictionary_value_type type)
{
    return sorts[type];
}

static enum gz_err report_yaml_error(const char *path, const struct yaml_node *node,
                                     const char *message, struct buf *why)
{
    return refusef(why, GZ_MALFORMED, "%s:%u: %.*s：%s\n", path, node->line, (int)node->key.n,
                   (const char *)node->key.p, message);
}

static bool parse_dictionary_value_type(struct bytes text, enum dictionary_value_type *out)
{
    for (size_t i = 0; i < WORD_TYPES_N; i++)
        if (bytes_eq(text, bytes_str(sorts[i]))) {
            *out = (enum dictionary_value_type)i;
            return true;
        }
    return false;
}

/* Reads the options of one entry in the table of page labels: 又叫 (synonyms), 类型 (value type)
 * and 代码 (codes and their meanings). */
static enum gz_err read_dictionary_entry_options(const char *path, const struct yaml_node *node,
                                                 struct label_dictionary_entry *out,
                                                 struct buf                    *why)
{
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next) {
        if (strcmp((const char *)m->key.p, "又叫") == 0 && m->kind == YAML_SEQUENCE)
            out->synonyms = m;
        else if (strcmp((const char *)m->key.p, "代码") == 0 && m->kind != YAML_SCALAR)
            out->codes = m;
        else if (strcmp((const char *)m->key.p, "类型") != 0 ||
                 !parse_dictionary_value_type(m->text, &out->type))
            return report_yaml_error(path, m, "只能写 又叫 (列表)、类型、代码 (对照或列表)", why);
    }
    if (out->codes != NULL) out->type = WORD_CODE;
    return GZ_OK;
}

static enum gz_err read_dictionary_entry(const char *path, const struct yaml_node *node,
                                         struct label_dictionary_entry *out, struct buf *why)
{
    *out = (struct label_dictionary_entry){.name = node->key, .node = node};
    if (node->kind == YAML_SEQUENCE) out->synonyms = node;
    if (node->kind == YAML_MAP) return read_dictionary_entry_options(path, node, out, why);
    if (node->kind == YAML_SCALAR && node->text.n > 0 &&
        !parse_dictionary_value_type(node->text, &out->type)) {
        const char *hint = yaml_mend_hint(node->text);
        return report_yaml_error(path, node, hint != NULL ? hint : "须是别名的列表，或者类型", why);
    }
    return GZ_OK;
}

enum gz_err label_dictionary_parse(const char *path, struct bytes text,
                                   struct label_dictionary **out, struct buf *why)
{
    DEFER(yaml_tree_free) struct yaml_tree *tree = NULL;
    DEFER(buf_fini) struct buf              yaml_errors = {0};
    enum gz_err e = yaml_tree_new(text, YAML_REFUSE_DUPLICATES, &tree, &yaml_errors);
    TRY(yaml_tell(path, buf_bytes(&yaml_errors), why));
    TRY(e);
    const struct yaml_node                               *root = yaml_tree_root(tree);
    DEFER(label_dictionary_free) struct label_dictionary *w = calloc(1, sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    w->list = calloc(root->count + 1, sizeof *w->list);
    w->path = strdup(path);
    if (w->list == NULL || w->path == NULL) return GZ_MEMORY;
    TRY(buf_add(&w->text, text));
    if (root->kind != YAML_MAP) return report_yaml_error(path, root, "须是一张对照表", why);
    for (const struct yaml_node *m = root->first; m != NULL; m = m->next) {
        const enum gz_err one = read_dictionary_entry(path, m, &w->list[w->n++], why);
        if (one != GZ_OK) e = one;
    }
    TRY(e);
    w->tree = tree;
    tree = NULL;
    *out = w;
    w = NULL;
    return GZ_OK;
}

void label_dictionary_free(struct label_dictionary **w)
{
    if (*w == NULL) return;
    yaml_tree_free(&(*w)->tree);
    buf_fini(&(*w)->text);
    free((*w)->path);
    free((*w)->list);
    free(*w);
    *w = NULL;
}

enum gz_err label_dictionary_reload_from_text(struct label_dictionary *w, struct bytes text)
{
    DEFER(label_dictionary_free) struct label_dictionary *other = NULL;
    DEFER(buf_fini) struct buf                            why = {0};
    TRY(label_dictionary_parse(w->path, text, &other, &why));
    const struct label_dictionary old = *w;
    *w = *other;
    *other = old;
    return GZ_OK;
}

const char *label_dictionary_file_path(const struct label_dictionary *w)
{
    return w->path;
}

struct bytes label_dictionary_file_text(const struct label_dictionary *w)
{
    return buf_bytes(&w->text);
}

size_t label_dictionary_entry_count(const struct label_dictionary *w)
{
    return w->n;
}

const struct label_dictionary_entry *label_dictionary_entry_at(const struct label_dictionary *w,
                                                               size_t                         i)
{
    return &w->list[i];
}

const struct label_dictionary_entry *label_dictionary_find_entry(const struct label_dictionary *w,
                                                                 struct bytes name)
{
    for (size_t i = 0; w != NULL && i < w->n; i++)
        if (bytes_eq(w->list[i].name, name)) return &w->list[i];
    return NULL;
}

static int append_name_and_synonyms(const struct label_dictionary *w, struct bytes name,
                                    json_t *list)
{
    const struct label_dictionary_entry *word = label_dictionary_find_entry(w, name);
    int failed = json_array_append_new(list, json_stringn((const char *)name.p, name.n));
    if (word == NULL || word->synonyms == NULL) return failed;
    for (const struct yaml_node *m = word->synonyms->first; m != NULL; m = m->next)
        failed |= json_array_append_new(list, json_stringn((const char *)m->text.p, m->text.n));
    return failed;
}

json_t *label_dictionary_list_synonyms(const struct label_dictionary *w, struct bytes names)
{
    json_t *list = json_array();
    int     failed = list == NULL;
    for (size_t at = 0; failed == 0 && at <= names.n;) {
        const struct bytes rest = bytes_slice(names, at, names.n);
        const size_t       end = bytes_find(rest, '|');
        failed |= append_name_and_synonyms(w, bytes_slice(rest, 0, end), list);
        at += end + 1;
    }
    if (failed == 0) return list;
    json_decref(list);
    return NULL;
}
