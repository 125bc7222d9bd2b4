#include "litigation/json_to_struct_reader.h"

#include "base/money.h"
#include "litigation/json_value_parsers.h"

/* The field being read, with its JSON value, location and destination. */
struct json_field_read_state {
    const struct json_field_schema *field;
    const struct json_node         *value;
    const struct json_location     *at;
    struct json_input_errors       *errors;
    void                           *out;
};

static enum gz_err add_field_error(const struct json_field_read_state *r,
                                   enum json_input_error_code code, const char *detail)
{
    return json_input_errors_add(r->errors, r->at, code, detail);
}

bool json_field_is_present(const struct json_node *object, const char *name)
{
    const struct json_node *node = json_tree_get(object, bytes_str(name));
    return node != NULL && (node->kind != JSON_NULL || node->repeated);
}

/* --- reading JSON fields that hold a single value --------------------------------------------- */

static int find_choice_index(const struct json_field_schema *field, struct bytes text)
{
    for (int i = 0; field->choices[i] != NULL; i++)
        if (bytes_eq(text, bytes_str(field->choices[i]))) return i;
    return -1;
}

static enum gz_err read_money_rate_or_date(const struct json_field_read_state *r)
{
    static const enum json_input_error_code codes[] = {
        [FORM_MONEY] = REFUSAL_MONEY, [FORM_RATE] = REFUSAL_RATE, [FORM_DATE] = REFUSAL_DATE};
    const struct bytes text = r->value->text;
    bool               fits = false;
    if (r->value->kind != JSON_STRING)
        return add_field_error(r, REFUSAL_TYPE, "请写成带引号的文字");
    switch (r->field->type) {
    case FORM_MONEY: fits = input_money_decode(text, r->out); break;
    case FORM_RATE: fits = input_rate_decode(text, r->out); break;
    default: fits = input_date_decode(text, r->out); break;
    }
    if (!fits) return add_field_error(r, codes[r->field->type], NULL);
    if (r->field->type != FORM_MONEY || money_fen(*(struct money *)r->out) > 0) return GZ_OK;
    return add_field_error(r, REFUSAL_POSITIVE, NULL);
}

static enum gz_err read_enum_choice(const struct json_field_read_state *r)
{
    if (r->value->kind != JSON_STRING)
        return add_field_error(r, REFUSAL_TYPE, "请写成带引号的文字");
    const int which = find_choice_index(r->field, r->value->text);
    if (which < 0) return add_field_error(r, REFUSAL_ENUM, r->field->hint);
    *(int *)r->out = which; /* the field is an int-sized enum without negative values */
    return GZ_OK;
}

static enum gz_err read_string_field(const struct json_field_read_state *r)
{
    if (r->value->kind != JSON_STRING)
        return add_field_error(r, REFUSAL_TYPE, "请写成带引号的文字");
    if (!input_text_has_valid_length(r->value->text))
        return add_field_error(r, REFUSAL_LENGTH, "请写 1 至 100 个字符");
    *(struct bytes *)r->out = r->value->text;
    return GZ_OK;
}

static enum gz_err read_boolean_field(const struct json_field_read_state *r)
{
    if (r->value->kind != JSON_BOOL)
        return add_field_error(r, REFUSAL_TYPE, "请写 true 或 false，不带引号");
    *(bool *)r->out = bytes_eq(r->value->text, BYTES_LIT("true"));
    return GZ_OK;
}

static enum gz_err read_integer_field(const struct json_field_read_state *r)
{
    int64_t v = 0;
    if (r->value->kind != JSON_NUMBER || !input_integer_decode(r->value->text, &v))
        return add_field_error(r, REFUSAL_TYPE, "请写成不带引号、小数点和指数的整数");
    if (!r->field->fits(v)) return add_field_error(r, REFUSAL_ENUM, r->field->hint);
    *(int *)r->out = (int)v;
    return GZ_OK;
}

/* --- reading JSON fields that hold an array --------------------------------------------------- */

static enum gz_err read_priority_order_field(const struct json_field_read_state *r)
{
    unsigned seen = 0, all = 0;
    int     *out = r->out;
    if (r->value->kind != JSON_ARRAY) return add_field_error(r, REFUSAL_TYPE, "请写成数组");
    for (const struct json_node *n = r->value->first; n != NULL; n = n->next)
        if (n->kind != JSON_STRING)
            return add_field_error(r, REFUSAL_TYPE, "数组里请只写带引号的文字");
    while (r->field->choices[all] != NULL) all++;
    if (r->value->count != all) return add_field_error(r, REFUSAL_ENUM, r->field->hint);
    for (const struct json_node *n = r->value->first; n != NULL; n = n->next) {
        const int which = find_choice_index(r->field, n->text);
        if (which < 0 || (seen >> which & 1) != 0)
            return add_field_error(r, REFUSAL_ENUM, r->field->hint);
        seen |= 1u << which;
        *out++ = which;
    }
    return GZ_OK;
}

static enum gz_err read_object_list_field(const struct json_field_read_state *r, void *object)
{
    const struct json_field_schema *m = r->field;
    size_t                          i = 0;
    if (r->value->kind != JSON_ARRAY) return add_field_error(r, REFUSAL_TYPE, "请写成数组");
    if (r->value->count < m->min_items || r->value->count > m->most)
        return add_field_error(r, REFUSAL_LENGTH, m->hint);
    uint8_t *entries = arena_array(r->errors->arena, r->value->count, m->of->size);
    if (entries == NULL) return GZ_MEMORY;
    for (const struct json_node *n = r->value->first; n != NULL; n = n->next, i++) {
        const struct json_location at = {.parent = r->at, .index = i};
        TRY(json_schema_read_struct(m->of, n, &at, r->errors, entries + i * m->of->size));
    }
    *(const void **)r->out = entries;
    *(size_t *)((uint8_t *)object + m->count_at) = r->value->count;
    return GZ_OK;
}

/* --- reading a JSON object into a struct, field by field -------------------------------------- */

static enum gz_err read_field_by_type(const struct json_field_read_state *r, void *object)
{
    switch (r->field->type) {
    case FORM_NUMBER: return read_integer_field(r);
    case FORM_TRUTH: return read_boolean_field(r);
    case FORM_CHOICE: return read_enum_choice(r);
    case FORM_ORDER: return read_priority_order_field(r);
    case FORM_TEXT: return read_string_field(r);
    case FORM_LIST: return read_object_list_field(r, object);
    case FORM_NODE: *(const struct json_node **)r->out = r->value; return GZ_OK;
    default: return read_money_rate_or_date(r);
    }
}

static const struct json_field_schema *find_field_schema_by_name(
    const struct json_struct_schema *schema, struct bytes name)
{
    for (size_t i = 0; i < schema->members_n; i++)
        if (bytes_eq(name, bytes_str(schema->members[i].name))) return &schema->members[i];
    return NULL;
}

enum gz_err json_schema_read_struct(const struct json_struct_schema *schema,
                                    const struct json_node *node, const struct json_location *at,
                                    struct json_input_errors *errors, void *out)
{
    bool given[FORM_MEMBERS_MAX] = {0};
    assert(schema->members_n <= FORM_MEMBERS_MAX);
    if (node->kind != JSON_OBJECT)
        return json_input_errors_add(errors, at, REFUSAL_TYPE, "请写成对象，即花括号里的各项");
    if (schema->defaults != NULL) memcpy(out, schema->defaults, schema->size);
    else memset(out, 0, schema->size);
    for (const struct json_node *n = node->first; n != NULL; n = n->next) {
        const struct json_location here = {.parent = at, .name = n->key};
        if (n->duplicate) continue; /* A duplicate key is reported once, at its first occurrence. */
        const struct json_field_schema *m = find_field_schema_by_name(schema, n->key);
        const bool                      is_there = n->repeated || n->kind != JSON_NULL;
        if (m != NULL) given[m - schema->members] = is_there;
        if (n->repeated) TRY(json_input_errors_add(errors, &here, REFUSAL_DUPLICATE_MEMBER, NULL));
        else if (m == NULL) TRY(json_input_errors_add(errors, &here, REFUSAL_UNKNOWN_MEMBER, NULL));
        else if (is_there)
            TRY(read_field_by_type(
                &(struct json_field_read_state){m, n, &here, errors, (uint8_t *)out + m->at}, out));
    }
    for (size_t i = 0; i < schema->members_n; i++) {
        const struct json_location here = {.parent = at,
                                           .name = bytes_str(schema->members[i].name)};
        if (schema->members[i].required && !given[i])
            TRY(json_input_errors_add(errors, &here, REFUSAL_REQUIRED, NULL));
    }
    return GZ_OK;
}

enum gz_err json_input_parse_tree(struct bytes text, struct json_input_errors *errors,
                                  const struct json_node **root)
{
    static const struct json_limits limits = {
        .nodes_max = FORM_DOCUMENT_MAX / 2 + 1, /* a JSON node takes at least two bytes */
        .depth_max = 100,
        .number_max = 100,
        .no_nul = true};
    const enum gz_err e = text.n > FORM_DOCUMENT_MAX
                              ? GZ_LIMIT
                              : json_tree_read_within(text, &limits, errors->arena, root);
    if (e == GZ_OK || e == GZ_MEMORY) return e;
    TRY(json_input_errors_add(errors, NULL, REFUSAL_JSON, NULL));
    return GZ_MALFORMED;
}
