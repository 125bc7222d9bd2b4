#include "robot/suit_term_translation.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "robot/simplified_chinese.h"

struct value_translation_rule {
    struct bytes            name, source_field;
    /* `translations` maps each lawsuit term to the bank's values for it, and `ignored_values` lists
     * the bank's values that get no term. Either may be NULL. */
    const struct yaml_node *translations, *ignored_values;
    bool                    keeps_unlisted_values;
};
struct suit_term_translations {
    struct yaml_tree             *tree;
    const struct yaml_node       *address_rules;
    size_t                        n;
    struct value_translation_rule rules[];
};

static struct bytes json_string_bytes_or_empty(const json_t *text)
{
    return text == NULL ? (struct bytes){0} : json_string_bytes(text);
}

static enum gz_err report_yaml_error(const char *path, const struct yaml_node *node,
                                     const char *message, struct buf *why)
{
    return refusef(why, GZ_MALFORMED, "%s:%u: %.*s：%s\n", path, node->line, (int)node->key.n,
                   (const char *)node->key.p, message);
}

static enum gz_err read_value_translation_rule(const char *path, const struct yaml_node *node,
                                               struct value_translation_rule *out, struct buf *why)
{
    *out = (struct value_translation_rule){.name = node->key};
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next) {
        if (bytes_eq(m->key, BYTES_LIT("取自")) && m->kind == YAML_SCALAR)
            out->source_field = m->text;
        else if (bytes_eq(m->key, BYTES_LIT("写成")) && m->kind == YAML_MAP) out->translations = m;
        else if (bytes_eq(m->key, BYTES_LIT("不写")) && m->kind == YAML_SEQUENCE)
            out->ignored_values = m;
        else if (bytes_eq(m->key, BYTES_LIT("其他")) && bytes_eq(m->text, BYTES_LIT("照写")))
            out->keeps_unlisted_values = true;
        else
            return report_yaml_error(path, m, "只能写 取自、写成 (对照)、不写 (列表)、其他: 照写",
                                     why);
    }
    return out->source_field.n > 0 ? GZ_OK : report_yaml_error(path, node, "须写明取自哪一项", why);
}

enum gz_err suit_term_translations_parse(const char *path, struct bytes text,
                                         struct suit_term_translations **out, struct buf *why)
{
    DEFER(yaml_tree_free) struct yaml_tree *tree = NULL;
    DEFER(buf_fini) struct buf              yaml_errors = {0};
    enum gz_err e = yaml_tree_new(text, YAML_REFUSE_DUPLICATES, &tree, &yaml_errors);
    TRY(yaml_tell(path, buf_bytes(&yaml_errors), why));
    TRY(e);
    const struct yaml_node                                           *root = yaml_tree_root(tree);
    DEFER(suit_term_translations_free) struct suit_term_translations *t =
        calloc(1, sizeof *t + root->count * sizeof *t->rules);
    if (t == NULL) return GZ_MEMORY;
    for (const struct yaml_node *m = root->first; m != NULL; m = m->next) {
        if (bytes_eq(m->key, BYTES_LIT("地址"))) t->address_rules = m;
        else if (read_value_translation_rule(path, m, &t->rules[t->n++], why) != GZ_OK)
            e = GZ_MALFORMED;
    }
    TRY(e);
    t->tree = tree;
    tree = NULL;
    *out = t;
    t = NULL;
    return GZ_OK;
}

void suit_term_translations_free(struct suit_term_translations **t)
{
    if (*t == NULL) return;
    yaml_tree_free(&(*t)->tree);
    free(*t);
    *t = NULL;
}

/* Normalises brackets and removes spaces, which differ between systems and carry no meaning. Also
 * accepts the full-width wildcard that Chinese input methods type. */
static enum gz_err append_normalised_punctuation(struct bytes text, struct buf *out)
{
    static const struct {
        const char *from, *to;
    } same[] = {{"（", "("}, {"）", ")"}, {"，", ","}, {" ", ""},  {"\t", ""},
                {"　", ""},  {"\n", ""},  {"＊", "*"}, {"﹡", "*"}};
    for (size_t at = 0; at < text.n;) {
        const struct bytes rest = bytes_slice(text, at, text.n);
        size_t             i = 0;
        while (i < COUNT_OF(same) && !bytes_starts(rest, bytes_str(same[i].from))) i++;
        if (i < COUNT_OF(same)) TRY(buf_add_str(out, same[i].to));
        else TRY(buf_add_byte(out, *rest.p));
        at += i < COUNT_OF(same) ? strlen(same[i].from) : 1;
    }
    return GZ_OK;
}

/* Appends the text with traditional characters simplified, brackets normalised and spaces
 * removed. */
static enum gz_err append_text_normalised_for_matching(struct bytes text, struct buf *out)
{
    DEFER(buf_fini) struct buf simple = {0};
    TRY(append_simplified_chinese(text, &simple));
    return append_normalised_punctuation(buf_bytes(&simple), out);
}

/* Matches a pattern in which `*` is a wildcard. */
static bool matches_wildcard_pattern(struct bytes pattern, struct bytes text)
{
    const size_t star = bytes_find(pattern, '*');
    if (star == pattern.n) return bytes_eq(pattern, text);
    const struct bytes prefix = bytes_slice(pattern, 0, star),
                       rest = bytes_slice(pattern, star + 1, pattern.n);
    if (!bytes_starts(text, prefix)) return false;
    for (size_t at = prefix.n; at <= text.n; at++)
        if (matches_wildcard_pattern(rest, bytes_slice(text, at, text.n))) return true;
    return false;
}

static enum gz_err matches_any_wildcard_pattern(const struct yaml_node *list, struct bytes text,
                                                bool *matches)
{
    for (const struct yaml_node *m = list == NULL ? NULL : list->first; m != NULL && !*matches;
         m = m->next) {
        DEFER(buf_fini) struct buf pattern = {0};
        TRY(append_text_normalised_for_matching(m->text, &pattern));
        *matches = matches_wildcard_pattern(buf_bytes(&pattern), text);
    }
    return GZ_OK;
}

/* Looks up the lawsuit term for the bank's value `text`. *out is borrowed from the translation
 * table, and is empty if the value has no term. */
static enum gz_err translate_bank_value(const struct value_translation_rule *t, struct bytes text,
                                        struct bytes *out, bool *is_known)
{
    DEFER(buf_fini) struct buf plain = {0};
    TRY(append_text_normalised_for_matching(text, &plain));
    *out = (struct bytes){0};
    *is_known = plain.n == 0;
    if (!*is_known)
        TRY(matches_any_wildcard_pattern(t->ignored_values, buf_bytes(&plain), is_known));
    if (*is_known || t->translations == NULL) return GZ_OK;
    for (const struct yaml_node *m = t->translations->first; m != NULL && !*is_known; m = m->next) {
        *is_known = bytes_eq(m->key, buf_bytes(&plain));
        if (!*is_known) TRY(matches_any_wildcard_pattern(m, buf_bytes(&plain), is_known));
        if (*is_known) *out = m->key;
    }
    return GZ_OK;
}

enum gz_err translate_bank_values_to_suit_terms(const struct suit_term_translations *t,
                                                json_t *values, json_t *untranslated)
{
    for (size_t i = 0; i < t->n; i++) {
        const struct value_translation_rule *term = &t->rules[i];
        char                                 from[128], name[128];
        struct bytes                         written;
        bool                                 is_known;
        (void)snprintf(from, sizeof from, "%.*s", (int)term->source_field.n,
                       (const char *)term->source_field.p);
        (void)snprintf(name, sizeof name, "%.*s", (int)term->name.n, (const char *)term->name.p);
        const json_t *text = json_object_get(values, from);
        if (json_string_length(text) == 0) continue;
        TRY(translate_bank_value(term, json_string_bytes_or_empty(text), &written, &is_known));
        if (!is_known && term->keeps_unlisted_values) written = json_string_bytes_or_empty(text);
        if (!is_known && !term->keeps_unlisted_values)
            json_array_append_new(
                untranslated,
                json_pack("[s, O, s]", from, text,
                          "请在“当事人和担保”中手工填写；如需今后自动采用，请运维人员添加对照"));
        if (written.n == 0) continue;
        TRY(json_put(values, name, json_stringn((const char *)written.p, written.n)));
    }
    return GZ_OK;
}

static bool begins_with_any_list_item(const struct yaml_node *list, struct bytes text)
{
    for (const struct yaml_node *m = list == NULL ? NULL : list->first; m != NULL; m = m->next)
        if (bytes_starts(text, m->text)) return true;
    return false;
}

/* Returns the text's index in the list, or SIZE_MAX. */
static size_t index_of_text_in_yaml_list(const struct yaml_node *list, struct bytes text)
{
    DEFER(buf_fini) struct buf simple = {0};
    size_t                     place = 0;
    if (append_simplified_chinese(text, &simple) != GZ_OK) return SIZE_MAX;
    for (const struct yaml_node *m = list == NULL ? NULL : list->first; m != NULL; m = m->next) {
        if (bytes_eq(text, m->text) || bytes_eq(buf_bytes(&simple), m->text)) return place;
        place++;
    }
    return SIZE_MAX;
}

static bool contains_any_of(const struct yaml_node *list, struct bytes text)
{
    for (const struct yaml_node *m = list == NULL ? NULL : list->first; m != NULL; m = m->next)
        if (memmem(text.p, text.n, m->text.p, m->text.n) != NULL) return true;
    return false;
}

enum gz_err suit_normalise_postal_address(const struct suit_term_translations *t, struct bytes text,
                                          struct buf *out, const char **missing_part_advice)
{
    DEFER(buf_fini) struct buf plain = {0};
    *missing_part_advice = NULL;
    TRY(append_text_normalised_for_matching(text, &plain));
    const struct bytes      address = buf_bytes(&plain);
    const struct yaml_node *provinces = yaml_get(t->address_rules, "补省份");
    const bool is_whole = begins_with_any_list_item(yaml_get(t->address_rules, "省份"), address);
    bool       is_completed = false;
    for (const struct yaml_node *m = provinces == NULL ? NULL : provinces->first;
         m != NULL && !is_whole && !is_completed; m = m->next)
        if (bytes_starts(address, m->key)) {
            TRY(buf_add(out, m->text));
            is_completed = true;
        }
    if (!is_whole && !is_completed)
        *missing_part_advice =
            "地址未从省份写起：请核实后在“当事人和担保”中更正；如需今后自动补全，请运维人员添加";
    else if (!contains_any_of(yaml_get(t->address_rules, "门牌"), address))
        *missing_part_advice = "地址未具体到门牌号：请核实后补全";
    return buf_add(out, address);
}

bool customer_address_status_is_valid(const struct suit_term_translations *t,
                                      const json_t                        *address_row)
{
    const struct bytes state = json_string_bytes_or_empty(json_object_get(address_row, "地址状态"));
    return state.n == 0 ||
           index_of_text_in_yaml_list(yaml_get(t->address_rules, "有效"), state) != SIZE_MAX;
}

/* Returns the position of the row's address type in the list of preferred types (0 is best), or
 * SIZE_MAX if the type is not listed. */
static size_t address_type_rank(const struct yaml_node *address_types, const json_t *row)
{
    return index_of_text_in_yaml_list(address_types,
                                      json_string_bytes_or_empty(json_object_get(row, "地址类型")));
}

static int compare_address_update_dates(const json_t *a, const json_t *b)
{
    const char *x = json_string_value(json_object_get(a, "更新日期")),
               *y = json_string_value(json_object_get(b, "更新日期"));
    return strcmp(x == NULL ? "" : x, y == NULL ? "" : y);
}

const json_t *suit_choose_customer_address(const struct suit_term_translations *t,
                                           const char *address_purpose, const json_t *address_rows)
{
    const struct yaml_node *sorts = yaml_get(t->address_rules, address_purpose);
    const json_t           *best = NULL;
    size_t                  rank = SIZE_MAX;
    JSON_EACH(row, address_rows) {
        const size_t own =
            customer_address_status_is_valid(t, row) ? address_type_rank(sorts, row) : SIZE_MAX;
        if (own == SIZE_MAX || own > rank) continue;
        if (own == rank && compare_address_update_dates(row, best) <= 0) continue;
        best = row;
        rank = own;
    }
    return best;
}
