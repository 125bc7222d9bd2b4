#include "robot/flow_variable_expansion.h"

#include <string.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

json_t *flow_look_up_variable(const json_t *vars, struct bytes path)
{
    const json_t *at = vars;
    for (size_t from = 0; at != NULL && from <= path.n;) {
        const struct bytes rest = bytes_slice(path, from, path.n);
        const struct bytes name = bytes_slice(rest, 0, bytes_find(rest, '.'));
        uint64_t           index;
        if (!json_is_array(at)) at = json_object_getn(at, (const char *)name.p, name.n);
        else if (text_to_u64(name, json_array_size(at), &index) != GZ_OK) return NULL;
        else at = json_array_get(at, index);
        from += name.n + 1;
    }
    return (json_t *)(uintptr_t)at;
}

enum gz_err flow_append_value_as_text(const json_t *value, struct buf *out)
{
    if (json_is_string(value)) return buf_add(out, json_string_bytes(value));
    if (json_is_integer(value)) return buf_addf(out, "%lld", (long long)json_integer_value(value));
    if (json_is_boolean(value)) return buf_add_str(out, json_is_true(value) ? "是" : "否");
    return GZ_OK;
}

/* Looks up the name from inside ${…}. A final ? makes the variable optional. */
static enum gz_err resolve_flow_variable(const json_t *vars, struct bytes name, json_t **out,
                                         struct buf *why)
{
    const bool is_optional = name.n > 0 && name.p[name.n - 1] == '?';
    if (is_optional) name.n--;
    *out = flow_look_up_variable(vars, name);
    if (*out != NULL || is_optional) return GZ_OK;
    return refusef(why, GZ_MISSING, "变量“%.*s”没有值", (int)name.n, (const char *)name.p);
}

/* Finds the next ${…} from offset `at`, and returns the text before it and the variable's name. */
static bool find_next_variable(struct bytes text, size_t at, struct bytes *before,
                               struct bytes *name)
{
    for (size_t i = at; i + 1 < text.n; i++) {
        if (text.p[i] != '$' || text.p[i + 1] != '{') continue;
        const struct bytes rest = bytes_slice(text, i + 2, text.n);
        const size_t       length = bytes_find(rest, '}');
        if (length == rest.n) return false;
        *before = bytes_slice(text, at, i);
        *name = bytes_slice(rest, 0, length);
        return true;
    }
    return false;
}

/* Appends a value as part of an element name. Values may come from a page, so this neutralises '|'
 * and a leading "css=", which would start another name or a selector. */
static enum gz_err append_escaped_element_name(const json_t *value, struct buf *out)
{
    const bool   is_first = out->n == 0 || out->p[out->n - 1] == '|';
    const size_t from = out->n;
    if (is_first) TRY(buf_add_byte(out, ' '));
    TRY(flow_append_value_as_text(value, out));
    for (size_t i = from; i < out->n; i++)
        if (out->p[i] == '|') out->p[i] = ' ';
    const struct bytes expanded = {out->p + from, out->n - from};
    if (!is_first || bytes_starts(expanded, BYTES_LIT(" css="))) return GZ_OK;
    memmove(out->p + from, out->p + from + 1, expanded.n - 1);
    out->n--;
    return GZ_OK;
}

static enum gz_err substitute_flow_variables(const json_t *vars, struct bytes text,
                                             enum gz_err (*append_value)(const json_t *value,
                                                                         struct buf   *out),
                                             struct buf *expanded, struct buf *why)
{
    struct bytes before, name;
    json_t      *value;
    size_t       at = 0;
    while (find_next_variable(text, at, &before, &name)) {
        TRY(resolve_flow_variable(vars, name, &value, why));
        TRY(buf_add(expanded, before));
        TRY(append_value(value, expanded));
        at += before.n + name.n + 3;
    }
    return buf_add(expanded, bytes_slice(text, at, text.n));
}

enum gz_err flow_expand_variables_in_text(const json_t *vars, struct bytes text, json_t **out,
                                          struct buf *why)
{
    DEFER(buf_fini) struct buf expanded = {0};
    struct bytes               before, name;
    json_t                    *value = NULL;
    if (find_next_variable(text, 0, &before, &name) && before.n == 0 && name.n + 3 == text.n)
        TRY(resolve_flow_variable(vars, name, &value, why));
    *out = json_incref(value);
    if (value != NULL) return GZ_OK;
    TRY(substitute_flow_variables(vars, text, flow_append_value_as_text, &expanded, why));
    return json_assign_or_fail_if_null(out, json_of_bytes(buf_bytes(&expanded)));
}

enum gz_err flow_expand_variables_in_labels(const json_t *vars, struct bytes text, json_t **out,
                                            struct buf *why)
{
    DEFER(buf_fini) struct buf expanded = {0};
    TRY(substitute_flow_variables(vars, text, append_escaped_element_name, &expanded, why));
    return json_assign_or_fail_if_null(out, json_of_bytes(buf_bytes(&expanded)));
}

enum gz_err flow_expand_variables_in_yaml(const json_t *vars, const struct yaml_node *node,
                                          json_t **out, struct buf *why)
{
    if (node->kind == YAML_SCALAR) return flow_expand_variables_in_text(vars, node->text, out, why);
    DEFER(json_unref) json_t *all = node->kind == YAML_MAP ? json_object() : json_array();
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next) {
        json_t *one = NULL;
        TRY(flow_expand_variables_in_yaml(vars, m, &one, why));
        const int failed = node->kind == YAML_MAP
                               ? json_object_setn_new(all, (const char *)m->key.p, m->key.n, one)
                               : json_array_append_new(all, one);
        if (failed != 0) return GZ_MEMORY;
    }
    *out = json_incref(all);
    return GZ_OK;
}
