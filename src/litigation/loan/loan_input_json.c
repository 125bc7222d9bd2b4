/* Decodes the JSON input of a loan's claim calculation, and the result stored when a suit was
 * drafted. An unreadable value in a record is not rejected here; the calculation reports it
 * later. */
#include "base/text.h"
#include "core/json_tree.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan/loan_calculation_json.h"

/* A JSON value and its location. `node` is NULL if the value is absent. */
struct loan_json_cursor {
    const struct json_node   *node;
    struct json_location      at;
    struct json_input_errors *refusals;
    bool                      is_root;
};

static enum gz_err add_json_value_error(const struct loan_json_cursor *g,
                                        enum json_input_error_code code, const char *detail)
{
    return json_input_errors_add(g->refusals, g->is_root ? NULL : &g->at, code, detail);
}

static struct loan_json_cursor reader_for_child_node(const struct loan_json_cursor *g,
                                                     const struct json_node *node, size_t index)
{
    const struct bytes name = g->node->kind == JSON_OBJECT ? node->key : (struct bytes){0};
    return (struct loan_json_cursor){
        .node = node,
        .at = {.parent = g->is_root ? NULL : &g->at, .name = name, .index = index},
        .refusals = g->refusals};
}

static struct loan_json_cursor reader_for_object_field(const struct loan_json_cursor *g,
                                                       const char                    *name)
{
    const struct json_node *node = json_tree_get(g->node, bytes_str(name));
    return (struct loan_json_cursor){
        .node = node == NULL || node->kind == JSON_NULL ? NULL : node,
        .at = {.parent = g->is_root ? NULL : &g->at, .name = bytes_str(name)},
        .refusals = g->refusals};
}

/* Ignores GZ_MALFORMED, so that the other values are still read after one has been rejected. */
static enum gz_err ignore_malformed_error(enum gz_err e)
{
    return e == GZ_MALFORMED ? GZ_OK : e;
}

static enum gz_err report_json_error_and_fail(const struct loan_json_cursor *g,
                                              enum json_input_error_code code, const char *detail)
{
    TRY(add_json_value_error(g, code, detail));
    return GZ_MALFORMED;
}

static enum gz_err expect_json_type(const struct loan_json_cursor *g, enum json_kind kind)
{
    static const char *const details[] = {[JSON_STRING] = "请写成带引号的文字",
                                          [JSON_OBJECT] = "请写成对象，即花括号里的各项",
                                          [JSON_ARRAY] = "请写成列表，即方括号里的各项"};
    if (g->node == NULL) return report_json_error_and_fail(g, REFUSAL_REQUIRED, NULL);
    return g->node->kind == kind ? GZ_OK
                                 : report_json_error_and_fail(g, REFUSAL_TYPE, details[kind]);
}

/* Checks for an object without duplicate keys. `allowed_keys` is a NULL-terminated list of the
 * allowed keys, or NULL to allow any. */
static enum gz_err expect_json_object(const struct loan_json_cursor *g,
                                      const char *const             *allowed_keys)
{
    TRY(expect_json_type(g, JSON_OBJECT));
    assert(g->node != NULL);
    for (const struct json_node *n = g->node->first; n != NULL; n = n->next) {
        const struct loan_json_cursor member = reader_for_child_node(g, n, 0);
        const char *const            *name = allowed_keys;
        while (name != NULL && *name != NULL && !bytes_eq(n->key, bytes_str(*name))) name++;
        if (n->duplicate) continue;
        if (n->repeated) TRY(add_json_value_error(&member, REFUSAL_DUPLICATE_MEMBER, NULL));
        else if (name != NULL && *name == NULL)
            TRY(add_json_value_error(&member, REFUSAL_UNKNOWN_MEMBER, NULL));
    }
    return GZ_OK;
}

static enum gz_err read_json_string(const struct loan_json_cursor *g, void *out)
{
    TRY(expect_json_type(g, JSON_STRING));
    assert(g->node != NULL);
    *(struct bytes *)out = g->node->text;
    return GZ_OK;
}

static enum gz_err read_json_string_member(const struct loan_json_cursor *g, const char *name,
                                           struct bytes *out)
{
    const struct loan_json_cursor member = reader_for_object_field(g, name);
    return ignore_malformed_error(read_json_string(&member, out));
}

static enum gz_err read_calculation_day_json(const struct loan_json_cursor *object,
                                             struct date                   *out)
{
    const struct loan_json_cursor g = reader_for_object_field(object, "day");
    struct bytes                  text = {0};
    TRY(read_json_string(&g, &text));
    return input_date_decode(text, out) ? GZ_OK : add_json_value_error(&g, REFUSAL_DATE, NULL);
}

struct json_list_item_reader {
    size_t size;
    enum gz_err (*read_entry)(const struct loan_json_cursor *g, void *out);
};

/* Reads a JSON list's items or an object's fields into a new array. array_out is the address of the
 * pointer that receives the array. */
static enum gz_err read_child_nodes_into_array(const struct loan_json_cursor *g,
                                               struct json_list_item_reader   item_reader,
                                               void *array_out, size_t *n)
{
    uint8_t *entries = arena_array(g->refusals->arena, g->node->count, item_reader.size);
    if (entries == NULL) return GZ_MEMORY;
    memcpy(array_out, (const void *)&entries, sizeof entries);
    for (const struct json_node *node = g->node->first; node != NULL; node = node->next, ++*n) {
        const struct loan_json_cursor entry = reader_for_child_node(g, node, *n);
        TRY(ignore_malformed_error(
            item_reader.read_entry(&entry, entries + *n * item_reader.size)));
    }
    return GZ_OK;
}

static enum gz_err read_json_list_member(const struct loan_json_cursor *object, const char *name,
                                         struct json_list_item_reader item_reader, void *array_out,
                                         size_t *n)
{
    const struct loan_json_cursor g = reader_for_object_field(object, name);
    enum gz_err                   e = expect_json_type(&g, JSON_ARRAY);
    assert(e != GZ_OK || g.node != NULL);
    if (e == GZ_OK && g.node->count > LOAN_RECORDS_MAX)
        e = report_json_error_and_fail(&g, REFUSAL_LENGTH,
                                       "最多 20000 条：这样大的贷款请改由人工办理");
    return e == GZ_OK ? read_child_nodes_into_array(&g, item_reader, array_out, n)
                      : ignore_malformed_error(e);
}

/* --- reading the calculation result that was stored when a suit was drafted ------------------- */

static enum gz_err read_screening_result_json(const struct loan_json_cursor *g, void *out)
{
    struct screening_result_in_draft_suit *f = out;
    TRY(expect_json_object(g, NULL));
    TRY(read_json_string_member(g, "code", &f->code));
    if (reader_for_object_field(g, "note").node != NULL)
        TRY(read_json_string_member(g, "note", &f->note));
    return read_json_list_member(
        g, "records", (struct json_list_item_reader){sizeof(struct bytes), read_json_string},
        (void *)&f->records, &f->records_n);
}

static enum gz_err read_party_json(const struct loan_json_cursor *g, void *out)
{
    struct loan_party  *p = out;
    struct bytes *const parts[] = {&p->role, &p->name, &p->number};
    size_t              i = 0;
    TRY(expect_json_type(g, JSON_ARRAY));
    if (g->node->count != COUNT_OF(parts))
        return add_json_value_error(g, REFUSAL_LENGTH, "请写身份、名称、号码三项，照先前的回答");
    for (const struct json_node *n = g->node->first; n != NULL && i < COUNT_OF(parts);
         n = n->next, i++) {
        const struct loan_json_cursor part = reader_for_child_node(g, n, i);
        TRY(read_json_string(&part, parts[i]));
    }
    return GZ_OK;
}

static enum gz_err read_money_member(const struct loan_json_cursor *result, const char *name,
                                     int64_t *out)
{
    const struct loan_json_cursor g = reader_for_object_field(result, name);
    struct money                  m = {0};
    struct bytes                  text = {0};
    TRY(read_json_string(&g, &text));
    if (!input_money_decode(text, &m) && money_decode(text, &m) != GZ_OK)
        return add_json_value_error(&g, REFUSAL_MONEY, NULL);
    *out = money_fen(m);
    return GZ_OK;
}

static enum gz_err read_sums_claimed_in_draft_suit(const struct loan_json_cursor *suit,
                                                   struct loan_sums              *out)
{
    const struct loan_json_cursor g = reader_for_object_field(suit, "result");
    if (g.node == NULL) return GZ_OK;
    TRY(expect_json_object(&g, NULL));
    TRY(ignore_malformed_error(read_money_member(&g, "principal", &out->principal)));
    TRY(ignore_malformed_error(read_money_member(&g, "interest", &out->interest)));
    TRY(ignore_malformed_error(read_money_member(&g, "penalty", &out->penalty)));
    return read_money_member(&g, "compound", &out->compound);
}

static enum gz_err read_claim_saved_with_draft(const struct loan_json_cursor           *g,
                                               struct loan_claim_saved_with_draft_suit *out)
{
    *out = (struct loan_claim_saved_with_draft_suit){0};
    TRY(expect_json_object(g, NULL));
    TRY(ignore_malformed_error(read_calculation_day_json(g, &out->day)));
    TRY(ignore_malformed_error(read_sums_claimed_in_draft_suit(g, &out->claimed)));
    TRY(read_json_list_member(
        g, "findings",
        (struct json_list_item_reader){sizeof *out->findings, read_screening_result_json},
        (void *)&out->findings, &out->findings_n));
    TRY(read_json_list_member(g, "parties",
                              (struct json_list_item_reader){sizeof *out->parties, read_party_json},
                              (void *)&out->parties, &out->parties_n));
    if (reader_for_object_field(g, "basis").node != NULL)
        TRY(read_json_string_member(g, "basis", &out->balances));
    const struct loan_json_cursor facts = reader_for_object_field(g, "facts");
    struct bytes                  hex = {0};
    TRY(read_json_string(&facts, &hex));
    if (text_from_hex(hex, out->records_digest.b, HASH_SIZE) == GZ_OK) return GZ_OK;
    return add_json_value_error(&facts, REFUSAL_LENGTH, "请照先前的回答写 64 位小写十六进制数");
}

/* --- reading the JSON input of a loan's calculation ------------------------------------------- */

static enum gz_err read_record_field_json(const struct loan_json_cursor *g, void *out)
{
    const bool is_text = g->node->kind == JSON_STRING;
    *(struct loan_field_name_and_value *)out = (struct loan_field_name_and_value){
        g->node->key, is_text ? g->node->text : (struct bytes){0}};
    return GZ_OK;
}

static enum gz_err read_loan_record_json(const struct loan_json_cursor *g, void *out)
{
    static const char *const names[] = {"event", "source", "kind", "fields", NULL};
    struct loan_record      *r = out;
    r->is_typed = false;
    TRY(expect_json_object(g, names));
    TRY(read_json_string_member(g, "event", &r->event_id));
    TRY(read_json_string_member(g, "source", &r->source));
    TRY(read_json_string_member(g, "kind", &r->kind));
    const struct loan_json_cursor fields = reader_for_object_field(g, "fields");
    const enum loan_record_kind   kind = loan_record_kind_from_name(r->kind);
    TRY(expect_json_object(&fields, NULL));
    assert(fields.node != NULL);
    for (const struct json_node *n = fields.node->first; n != NULL; n = n->next) {
        const struct loan_json_cursor field = reader_for_child_node(&fields, n, 0);
        if (n->kind != JSON_STRING && n->kind != JSON_NULL &&
            loan_field_from_name(kind, n->key) != LOAN_FIELDS_N)
            TRY(ignore_malformed_error(expect_json_type(&field, JSON_STRING)));
    }
    return read_child_nodes_into_array(
        &fields, (struct json_list_item_reader){sizeof *r->fields, read_record_field_json},
        (void *)&r->fields, &r->fields_n);
}

static enum gz_err read_default_for_missing_contract_term(const struct loan_json_cursor *g,
                                                          void                          *out)
{
    struct loan_field_name_and_value *setting = out;
    setting->name = g->node->key;
    if (!loan_contract_term_default_is_valid(*setting))
        return add_json_value_error(g, REFUSAL_UNKNOWN_MEMBER, NULL);
    if (g->node->kind != JSON_NULL) TRY(read_json_string(g, &setting->value));
    return loan_contract_term_default_is_valid(*setting)
               ? GZ_OK
               : add_json_value_error(g, REFUSAL_ENUM, loan_settings_hint);
}

static enum gz_err read_defaults_for_missing_contract_terms(const struct loan_json_cursor *root,
                                                            struct loan_calc_input        *q)
{
    const struct loan_json_cursor g = reader_for_object_field(root, "settings");
    if (g.node == NULL) return GZ_OK;
    TRY(expect_json_object(&g, NULL));
    return read_child_nodes_into_array(
        &g,
        (struct json_list_item_reader){sizeof *q->settings, read_default_for_missing_contract_term},
        (void *)&q->settings, &q->settings_n);
}

static enum gz_err read_basis(const struct loan_json_cursor *root, struct loan_basis *out)
{
    const struct loan_json_cursor g = reader_for_object_field(root, "basis");
    struct bytes                  word = BYTES_LIT("records");
    if (g.node != NULL) TRY(read_json_string(&g, &word));
    out->rule = bytes_eq(word, BYTES_LIT("books")) ? LOAN_BASIS_BOOKS : LOAN_BASIS_RECORDS;
    if (out->rule == LOAN_BASIS_BOOKS || bytes_eq(word, BYTES_LIT("records"))) return GZ_OK;
    return add_json_value_error(&g, REFUSAL_ENUM, "请写 records（按记录）或 books（按账面余额）");
}

static enum gz_err read_loan_calculation_input(const struct loan_json_cursor   *root,
                                               struct loan_calculation_request *out)
{
    static const char *const names[] = {"day", "records", "settings", "basis", "suit", NULL};
    struct loan_calc_input  *q = &out->input;
    *out = (struct loan_calculation_request){0};
    TRY(expect_json_object(root, names));
    TRY(ignore_malformed_error(read_calculation_day_json(root, &q->day)));
    TRY(read_json_list_member(
        root, "records", (struct json_list_item_reader){sizeof *q->records, read_loan_record_json},
        (void *)&q->records, &q->records_n));
    TRY(ignore_malformed_error(read_defaults_for_missing_contract_terms(root, q)));
    TRY(ignore_malformed_error(read_basis(root, &q->basis)));
    const struct loan_json_cursor suit = reader_for_object_field(root, "suit");
    if (suit.node == NULL) return GZ_OK;
    struct loan_claim_saved_with_draft_suit *earlier =
        arena_alloc(root->refusals->arena, sizeof *earlier);
    out->suit = earlier;
    if (earlier == NULL) return GZ_MEMORY;
    TRY(read_claim_saved_with_draft(&suit, earlier));
    if (q->basis.rule == LOAN_BASIS_BOOKS)
        q->basis = (struct loan_basis){LOAN_BASIS_OF_SUIT, earlier->balances,
                                       (int32_t)date_to_days(earlier->day)};
    return GZ_OK;
}

static enum gz_err parse_loan_input_json(struct bytes text, struct json_input_errors *refusals,
                                         struct loan_json_cursor *out)
{
    static const struct json_limits limits = {
        .nodes_max = 100 * LOAN_RECORDS_MAX, .depth_max = 100, .number_max = 100, .no_nul = true};
    *out = (struct loan_json_cursor){.refusals = refusals, .is_root = true};
    const enum gz_err e = text.n > LOAN_DOCUMENT_MAX
                              ? GZ_LIMIT
                              : json_tree_read_within(text, &limits, refusals->arena, &out->node);
    if (e == GZ_OK || e == GZ_MEMORY) return e;
    return report_json_error_and_fail(
        out, REFUSAL_JSON,
        "不是可以读取的 JSON：请每行写一个对象，用 UTF-8 编码，一行不超过 32 MiB "
        "和 200 万个值，文字里没有 U+0000 和半个代理对");
}

enum gz_err loan_input_decode(struct bytes text, struct json_input_errors *refusals,
                              void *loan_input)
{
    struct loan_json_cursor root;
    TRY(parse_loan_input_json(text, refusals, &root));
    TRY(read_loan_calculation_input(&root, loan_input));
    return refusals->n > 0 ? GZ_MALFORMED : GZ_OK;
}

enum gz_err loan_decode_claim_saved_with_draft(struct bytes              text,
                                               struct json_input_errors *refusals,
                                               void                     *loan_earlier)
{
    struct loan_json_cursor root;
    TRY(parse_loan_input_json(text, refusals, &root));
    TRY(read_claim_saved_with_draft(&root, loan_earlier));
    return refusals->n > 0 ? GZ_MALFORMED : GZ_OK;
}
