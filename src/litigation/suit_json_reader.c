#include "litigation/suit_json_reader.h"

#include "base/text.h"
#include "litigation/daily_penalty_interest.h"
#include "core/json_tree.h"
#include "litigation/suit_derived_values.h"
#include "litigation/suit_field_schema.h"

enum {
    NODES_MAX = 500 * 1000,
    DEPTH_MAX = 12,
    NAME_MAX = 40, /* the longest unknown field name that an error quotes */
    PAPERS_MEMORY = 32 * 1024 * 1024,
};
#define SUIT_NUMBER_MAX 1000000

static const struct json_limits limits = {NODES_MAX, DEPTH_MAX, 100, true};

size_t suit_json_arena_size(size_t json_size)
{
    return json_tree_memory(json_size, &limits) + 16 * json_size + PAPERS_MEMORY;
}

static enum gz_err add_field_validation_error(struct suit_document_problems *d,
                                              enum screening_finding_code    rule,
                                              struct bytes json_pointer, const char *field_name,
                                              const char *message)
{
    const struct bytes fill = bytes_str(message);
    return suit_problem_add_for_field(d, rule, json_pointer, field_name, &fill);
}

/* --- parsing the texts, amounts and rates in a suit's JSON ------------------------------------ */

/* Rejects control characters, the separators of a document's cells and lines, and private-use
 * characters, which old systems use for rare names but other fonts lack. */
bool suit_text_is_printable(struct bytes text)
{
    for (size_t at = 0; at < text.n;) {
        const uint32_t r = text_next_rune(text, &at);
        if (text_is_hidden_rune(r) || r == '|' || r == 0x23ce || r == 0xfffd) return false;
        if ((r >= 0xe000 && r <= 0xf8ff) || r >= 0xf0000) return false;
    }
    return true;
}

static bool is_blank_text(struct bytes text)
{
    for (size_t at = 0; at < text.n;) {
        const uint32_t r = text_next_rune(text, &at);
        if (r != ' ' && r != 0x3000 && r != 0xa0) return false;
    }
    return true;
}

/* Parses an amount in yuan with zero to two decimals. */
static enum gz_err parse_yuan_amount(struct bytes text, struct money *out)
{
    uint8_t      whole[MONEY_TEXT_SIZE];
    const size_t point = bytes_find(text, '.');
    const size_t places = point < text.n ? text.n - point - 1 : 0;
    if (text.n + 3 > sizeof whole || places > 2 || (point < text.n && places == 0))
        return GZ_MALFORMED;
    memcpy(whole, text.p, text.n);
    memcpy(whole + text.n, places == 0 ? ".00" : "0", places == 0 ? 3 : 1);
    const size_t more = places == 0 ? 3 : 2 - places;
    return money_decode((struct bytes){whole, text.n + more}, out);
}

static enum gz_err parse_percent_rate(struct bytes text, struct bytes *out)
{
    const size_t point = bytes_find(text, '.');
    uint64_t     whole;
    int64_t      rate;
    TRY(text_to_u64(bytes_slice(text, 0, point), 100, &whole));
    TRY(rate_parse_percent(text, &rate));
    const bool has_decimals = !rate_has_decimals_up_to(rate, 0);
    while (has_decimals && text.p[text.n - 1] == '0') text.n--;
    *out = has_decimals ? text : bytes_slice(text, 0, point);
    return GZ_OK;
}

static void strip_formula_left_side(struct bytes *text)
{
    for (size_t i = 0; i + 3 <= text->n; i++) {
        if (memcmp(text->p + i, " = ", 3) != 0) continue;
        *text = bytes_slice(*text, i + 3, text->n);
        return;
    }
}

/* Returns the error message for a value of the wrong JSON type. */
static const char *wrong_type_message(const struct suit_field_schema *f)
{
    switch (f->type) {
    case FACT_TRUTH: return "应为 true 或 false（不加引号）";
    case FACT_NUMBER: return "应为整数（不加引号）";
    case FACT_GROUP: return "应为对象 { }";
    case FACT_LIST: return "应为数组 [ ]";
    default: return "应为文字（加引号）";
    }
}

/* Stores a string value in the field. Returns an error message, or NULL on success. */
static const char *parse_string_into_field(const struct suit_field_schema *f, struct bytes text,
                                           void *field)
{
    switch (f->type) {
    case FACT_DATE: return date_decode(text, field) == GZ_OK ? NULL : "应为日期，如 2026-09-01";
    case FACT_RATE: return parse_percent_rate(text, field) == GZ_OK ? NULL : "应为年利率，如 4.35";
    case FACT_TAKEN:
        if (text.n > 0 && text.p[0] == '-') text = bytes_slice(text, 1, text.n);
        [[fallthrough]];
    case FACT_MONEY:
        if (parse_yuan_amount(text, field) != GZ_OK) return "应为以元计的金额，如 240000.00";
        return f->flags & FACT_ABOVE_ZERO && !suit_field_has_value(f, field) ? "金额应大于零"
                                                                             : NULL;
    case FACT_FORMULA: strip_formula_left_side(&text); [[fallthrough]];
    case FACT_TEXT:
    case FACT_PEOPLE:
        *(struct bytes *)field = text;
        if (text.n > SUIT_TEXT_MAX) return "文字过长，请缩短";
        if (f->choices == NULL || spaced_list_contains_word(bytes_str(f->choices), text))
            return NULL;
        return f->choices;
    default: return wrong_type_message(f);
    }
}

static const char *read_boolean_or_number_field(const struct suit_field_schema *f,
                                                const struct json_node *node, void *field)
{
    if (f->type == FACT_TRUTH && node->kind == JSON_BOOL) {
        *(bool *)field = bytes_eq(node->text, BYTES_LIT("true"));
        return NULL;
    }
    if (f->type != FACT_NUMBER) return wrong_type_message(f);
    if (node->kind == JSON_NULL) return NULL;
    if (node->kind != JSON_NUMBER || text_to_u64(node->text, SUIT_NUMBER_MAX, field) != GZ_OK)
        return wrong_type_message(f);
    return f->flags & FACT_ABOVE_ZERO && !suit_field_has_value(f, field) ? "应大于零" : NULL;
}

/* --- reading the JSON objects and arrays of a suit into structs ------------------------------- */

static enum gz_err read_suit_object(struct suit_document_problems   *d,
                                    const struct suit_object_schema *schema,
                                    const struct json_node *node, struct bytes json_pointer,
                                    void *out);

/* Reads one item of a list in a suit's JSON. The item must be an object, or a plain string if the
 * schema's only field has the source path ".". */
static enum gz_err read_suit_list_item(struct suit_document_problems   *d,
                                       const struct suit_object_schema *schema,
                                       const struct json_node *node, struct bytes json_pointer,
                                       uint8_t *out)
{
    const struct suit_field_schema *only = schema->facts;
    const struct bytes wrong = BYTES_LIT("此项的类型有误，请核对 docs/dev/documents.md"),
                       label = bytes_str(only->label);
    const bool         is_text = only->from != NULL && only->from[0] == '.';
    if (node->kind == JSON_OBJECT && !is_text)
        return read_suit_object(d, schema, node, json_pointer, out);
    if (node->kind != JSON_STRING || !is_text)
        return suit_problem_add(d, SCREENING_PAPER_FORM, json_pointer, &wrong);
    if (!suit_text_is_printable(node->text))
        return suit_problem_add(d, SCREENING_PAPER_TEXT, json_pointer, NULL);
    if (is_blank_text(node->text))
        return suit_problem_add(d, SCREENING_PAPER_MISSING, json_pointer, &label);
    *(struct bytes *)out = json_pointer;
    *(struct bytes *)(void *)(out + only->offset) = node->text;
    return GZ_OK;
}

static enum gz_err read_suit_list_field(struct suit_document_problems  *d,
                                        const struct suit_field_schema *f,
                                        const struct json_node *node, struct bytes json_pointer,
                                        struct suit_struct_array *out)
{
    const struct suit_object_schema *group = f->group;
    if (node->count > group->max) {
        const struct bytes fill = BYTES_LIT("项数过多，请分案或减少");
        return suit_problem_add(d, SCREENING_PAPER_FORM, json_pointer, &fill);
    }
    uint8_t *entry = arena_array(d->arena, node->count, group->size);
    if (entry == NULL) return GZ_MEMORY;
    *out = (struct suit_struct_array){entry, node->count};
    size_t i = 0;
    for (const struct json_node *n = node->first; n != NULL; n = n->next, entry += group->size) {
        char         digits[TEXT_U64_SIZE];
        struct bytes place;
        TRY(suit_json_pointer_of_field(d->arena, json_pointer, bytes_str(text_of_u64(i++, digits)),
                                       &place));
        TRY(read_suit_list_item(d, group, n, place, entry));
    }
    return GZ_OK;
}

static enum gz_err read_suit_field(struct suit_document_problems  *d,
                                   const struct suit_field_schema *f, const struct json_node *node,
                                   struct bytes json_pointer, void *field)
{
    void        *group;
    const char  *wrong;
    struct bytes place;
    if (f->type == FACT_GROUP && node->kind == JSON_OBJECT) {
        TRY(suit_json_pointer_of_field(d->arena, json_pointer, bytes_str(f->name), &place));
        group = arena_alloc(d->arena, f->group->size);
        if (group == NULL) return GZ_MEMORY;
        *(const void **)field = group;
        return read_suit_object(d, f->group, node, place, group);
    }
    if (f->type == FACT_LIST && node->kind == JSON_ARRAY) {
        TRY(suit_json_pointer_of_field(d->arena, json_pointer, bytes_str(f->name), &place));
        return read_suit_list_field(d, f, node, place, field);
    }
    if (node->kind != JSON_STRING) wrong = read_boolean_or_number_field(f, node, field);
    else if (!suit_text_is_printable(node->text))
        return add_field_validation_error(d, SCREENING_PAPER_TEXT, json_pointer, f->name, "");
    else wrong = parse_string_into_field(f, node->text, field);
    if (wrong == NULL) return GZ_OK;
    return add_field_validation_error(
        d, wrong == f->choices ? SCREENING_PAPER_CHOICE : SCREENING_PAPER_FORM, json_pointer,
        f->name, wrong);
}

/* Whether the field is required, which may depend on the JSON object's members "role" and
 * "kind". */
static bool field_is_required(const struct suit_field_schema *f, const struct json_node *object)
{
    if (f->needed == NULL || f->needed[0] == '*') return f->needed != NULL;
    static const struct bytes by[] = {BYTES_LIT("role"), BYTES_LIT("kind")};
    for (size_t i = 0; i < COUNT_OF(by); i++) {
        const struct json_node *n = json_tree_get(object, by[i]);
        if (n != NULL && spaced_list_contains_word(bytes_str(f->needed), n->text)) return true;
    }
    return false;
}

static bool field_is_given(const struct suit_field_schema *f, const struct json_node *node)
{
    if (node == NULL) return false;
    const bool may_be_none = f->flags & FACT_NONE_ALLOWED;
    if (node->kind == JSON_NULL) return may_be_none && f->type == FACT_NUMBER;
    if (node->kind == JSON_ARRAY) return node->count > 0 || may_be_none;
    return node->kind != JSON_STRING || !is_blank_text(node->text);
}

static bool is_safe_to_quote_field_name(struct bytes name)
{
    for (size_t i = 0; i < name.n; i++) {
        const uint8_t c = name.p[i];
        if ((c < 'a' || c > 'z') && (c < '0' || c > '9') && c != '_') return false;
    }
    return name.n > 0 && name.n <= NAME_MAX;
}

/* Rejects unknown and duplicate fields, so that a misspelt name is not taken for an absent
 * field. */
static enum gz_err refuse_unknown_fields(struct suit_document_problems   *d,
                                         const struct suit_object_schema *schema,
                                         const struct json_node *node, struct bytes json_pointer)
{
    for (const struct json_node *n = node->first; n != NULL; n = n->next) {
        const struct suit_field_schema *f = suit_schema_find_field(schema, n->key);
        const bool                      is_known = f != NULL && f->label != NULL;
        if (is_known ? !n->duplicate : schema->allows_unknown_fields) continue;
        const struct bytes fill =
            is_known ? BYTES_LIT("同一成员写了两次，请删去一个")
                     : BYTES_LIT("没有这个成员，请核对名称（docs/dev/documents.md）或删去");
        struct bytes place = json_pointer;
        if (is_safe_to_quote_field_name(n->key))
            TRY(suit_json_pointer_of_field(d->arena, json_pointer, n->key, &place));
        TRY(suit_problem_add(d, SCREENING_PAPER_FORM, place, &fill));
    }
    return GZ_OK;
}

static enum gz_err read_suit_object(struct suit_document_problems   *d,
                                    const struct suit_object_schema *schema,
                                    const struct json_node *node, struct bytes json_pointer,
                                    void *out)
{
    *(struct bytes *)out = json_pointer;
    for (size_t i = 0; i < schema->facts_n; i++) {
        const struct suit_field_schema *f = &schema->facts[i];
        if (f->label == NULL) continue;
        const struct json_node *member = json_tree_get(node, bytes_str(f->name));
        uint8_t                *field = (uint8_t *)out + f->offset;
        if (field_is_given(f, member)) TRY(read_suit_field(d, f, member, json_pointer, field));
        else if (field_is_required(f, node))
            TRY(add_field_validation_error(d, SCREENING_PAPER_MISSING, json_pointer, f->name,
                                           f->label));
    }
    return refuse_unknown_fields(d, schema, node, json_pointer);
}

enum gz_err suit_read_from_json(struct bytes json, struct suit_document_problems *defects,
                                struct suit_facts *out)
{
    const struct json_node *root;
    struct suit_facts       facts = {0};
    if (json.n > SUIT_JSON_MAX) return GZ_LIMIT;
    TRY(json_tree_read_within(json, &limits, defects->arena, &root));
    if (root->kind != JSON_OBJECT) return GZ_MALFORMED;
    TRY(read_suit_object(defects, &suit_group, root, (struct bytes){0}, &facts));
    if (defects->n == 0) TRY(suit_compute_derived_values(defects->arena, &facts));
    *out = facts;
    return GZ_OK;
}
