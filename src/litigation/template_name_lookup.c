#include "litigation/template_name_lookup.h"

#include "litigation/suit_data_model.h"

static struct bytes take_first_path_segment(struct bytes *path)
{
    const size_t       dot = bytes_find(*path, '.');
    const struct bytes name = bytes_slice(*path, 0, dot);
    *path = bytes_slice(*path, dot + (dot < path->n), path->n);
    return name;
}

static const uint8_t *nested_struct_of_field(const struct suit_field_schema *f, const uint8_t *base)
{
    return base == NULL ? NULL : *(const uint8_t *const *)(const void *)(base + f->offset);
}

static struct template_field_lookup_result follow_dotted_field_path(
    const struct suit_object_schema *group, const uint8_t *base, struct bytes path)
{
    for (;;) {
        const struct suit_field_schema *f =
            suit_schema_find_field(group, take_first_path_segment(&path));
        if (f == NULL || path.n == 0) return (struct template_field_lookup_result){f, base};
        if (f->type != FACT_GROUP) return (struct template_field_lookup_result){0};
        base = nested_struct_of_field(f, base);
        group = f->group;
    }
}

/* Returns the innermost scope that defines the first name of the path, or NULL. */
static const struct template_scope *find_scope_that_defines_path(const struct template_scope *s,
                                                                 struct bytes                 path)
{
    const struct bytes name = take_first_path_segment(&path);
    while (s != NULL && suit_schema_find_field(s->schema, name) == NULL) s = s->outer;
    return s;
}

struct template_field_lookup_result template_scope_look_up(const struct template_scope *s,
                                                           struct bytes                 path)
{
    s = find_scope_that_defines_path(s, path);
    return s == NULL ? (struct template_field_lookup_result){0}
                     : follow_dotted_field_path(s->schema, s->values, path);
}

/* --- testing whether a field meets a template's condition ------------------------------------- */

static bool field_meets_condition(const struct suit_field_schema *f, const uint8_t *base,
                                  const struct template_condition *q)
{
    const void *field = base + f->offset;
    if (q->accepted_values.n > 0)
        return spaced_list_contains_word(q->accepted_values, suit_field_value_as_text(f, field));
    if (f->type == FACT_LIST) return ((const struct suit_struct_array *)field)->n > q->threshold;
    if (f->type == FACT_NUMBER) return *(const uint64_t *)field > q->threshold;
    return suit_field_has_value(f, field);
}

/* Whether the value at `path` meets a template's condition. In a list, any item may meet it. The
 * recursion depth is the number of names in the path. */
static bool any_value_meets_condition(const struct suit_object_schema *group, const uint8_t *base,
                                      struct bytes path, const struct template_condition *q,
                                      bool *is_known)
{
    const struct suit_field_schema *f =
        suit_schema_find_field(group, take_first_path_segment(&path));
    *is_known = f != NULL && (path.n == 0 || f->group != NULL);
    if (!*is_known) return false;
    if (path.n == 0) return base != NULL && field_meets_condition(f, base, q);
    if (f->type == FACT_GROUP)
        return any_value_meets_condition(f->group, nested_struct_of_field(f, base), path, q,
                                         is_known);
    const struct suit_struct_array *list = (const void *)(base == NULL ? NULL : base + f->offset);
    if (list == NULL || list->n == 0)
        return any_value_meets_condition(f->group, NULL, path, q, is_known);
    const uint8_t *entry = list->first;
    for (size_t i = 0; i < list->n; i++, entry += f->group->size)
        if (any_value_meets_condition(f->group, entry, path, q, is_known)) return true;
    return false;
}

bool template_condition_is_true(const struct template_scope *s, const struct template_condition *q,
                                bool *is_known)
{
    *is_known = false;
    s = find_scope_that_defines_path(s, q->path);
    return s != NULL && any_value_meets_condition(s->schema, s->values, q->path, q, is_known);
}

/* --- listing the JSON pointers of the fields that a value comes from -------------------------- */

static bool text_has_line(struct bytes lines, struct bytes line)
{
    for (struct bytes l; bytes_take_line(&lines, &l);)
        if (bytes_eq(l, line)) return true;
    return false;
}

/* Appends the JSON pointer of one field that a template value comes from. A `name` that starts with
 * '/' is absolute. Any other is relative to the object that contains the value, and "." means that
 * object itself. */
static enum gz_err append_json_pointer_to_source_field(const struct template_field_lookup_result *f,
                                                       struct bytes name, struct buf *out)
{
    const size_t             before = out->n;
    const struct suit_party *party = (const void *)f->parent_struct;
    if (name.p[0] != '/') {
        TRY(buf_add(out, *(const struct bytes *)(const void *)f->parent_struct));
        if (f->field_schema->flags & FACT_OF_OPERATOR && party->is_person &&
            party->shop_operator != NULL)
            TRY(buf_add_str(out, "/operator"));
        if (name.p[0] != '.') TRY(buf_add_byte(out, '/'));
    }
    if (name.p[0] != '.') TRY(buf_add(out, name));
    const struct bytes line = {out->p + before, out->n - before};
    if (line.n == 0 || text_has_line((struct bytes){out->p, before}, line)) {
        out->n = before;
        return GZ_OK;
    }
    return buf_add_byte(out, '\n');
}

enum gz_err template_value_append_source_json_pointers(const struct template_field_lookup_result *f,
                                                       struct buf *out)
{
    struct bytes names =
        bytes_str(f->field_schema->from == NULL ? f->field_schema->name : f->field_schema->from);
    while (names.n > 0) {
        const size_t end = bytes_find(names, ' ');
        TRY(append_json_pointer_to_source_field(f, bytes_slice(names, 0, end), out));
        names = bytes_slice(names, end + (end < names.n), names.n);
    }
    return GZ_OK;
}
