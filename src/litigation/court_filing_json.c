#include "litigation/court_filing_json.h"

#include "base/ascii.h"
#include "base/text.h"
#include "core/json_tree.h"
#include "litigation/json_value_parsers.h"

enum {
    DEPTH_MAX = 16,
    MONEY_TEXT_MAX = 15, /* an amount has at most twelve digits, a point and two decimals */
    ELEMENTS_MAX = 400,
    ELEMENT_TEXT_MAX = 20000, /* the longest text of one fact in a complaint, in characters */
    FIELDS_MAX = 17,
    /* The arena bytes needed per byte of a filing's JSON. The factor is high because every value
     * may cause a validation error, whose JSON pointer repeats the names of the value's parents. */
    MEMORY_A_BYTE = 192,
    /* The minimum arena size for decoding a filing, in bytes. It suffices even if every list in the
     * filing is full of empty items, each with its own errors. */
    MEMORY_LEAST = 2 * 1024 * 1024,
};

/* --- validating the formats of values --------------------------------------------------------- */

static bool is_ascii_lowercase(uint8_t c)
{
    return c >= 'a' && c <= 'z';
}

static bool is_alnum(uint8_t c)
{
    return ascii_is_digit(c) || is_ascii_lowercase(c) || (c >= 'A' && c <= 'Z');
}

bool filing_reference_is_valid(struct bytes text)
{
    if (text.n == 0 || text.n > FILING_REFERENCE_MAX || !is_alnum(text.p[0])) return false;
    for (size_t i = 1; i < text.n; i++)
        if (!is_alnum(text.p[i]) && text.p[i] != '.' && text.p[i] != '_' && text.p[i] != '-')
            return false;
    return true;
}

static bool is_lowercase_identifier(struct bytes text)
{
    if (text.n == 0 || text.n > FILING_CODE_MAX || !is_ascii_lowercase(text.p[0])) return false;
    for (size_t i = 1; i < text.n; i++)
        if (!is_ascii_lowercase(text.p[i]) && !ascii_is_digit(text.p[i]) && text.p[i] != '_')
            return false;
    return true;
}

/* Whether the text is a valid key for one of the facts in a complaint: a code with an optional
 * number, such as "principal" or "drawdown_date.2". */
static bool is_valid_complaint_fact_key(struct bytes text)
{
    const size_t dot = bytes_find(text, '.');
    if (!is_lowercase_identifier(bytes_slice(text, 0, dot))) return false;
    if (dot == text.n) return true;
    const struct bytes number = bytes_slice(text, dot + 1, text.n);
    if (number.n == 0 || number.n > 3 || number.p[0] == '0') return false;
    for (size_t i = 0; i < number.n; i++)
        if (!ascii_is_digit(number.p[i])) return false;
    return true;
}

bool filing_text_is_sm3_hex(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (text_hex_digit(text.p[i]) < 0) return false;
    return text.n == 2 * HASH_SIZE;
}

/* Accepts a court code (法院代字), such as 鲁0102. */
static bool is_court_code(struct bytes text)
{
    size_t at = 0;
    if (text.n == 0) return false;
    const uint32_t first = text_next_rune(text, &at);
    if (first < 0x4e00 || first > 0x9fa5 || text.n - at > 4) return false;
    while (at < text.n)
        if (!ascii_is_digit(text.p[at++])) return false;
    return true;
}

static bool is_valid_money_text(struct bytes text)
{
    struct money m;
    return text.n <= MONEY_TEXT_MAX && money_decode(text, &m) == GZ_OK;
}

static bool is_positive_money_text(struct bytes text)
{
    struct money m;
    return is_valid_money_text(text) && money_decode(text, &m) == GZ_OK && money_fen(m) > 0;
}

static bool is_valid_date_text(struct bytes text)
{
    struct date day;
    return date_decode(text, &day) == GZ_OK && input_date_is_in_accepted_years(day);
}

static size_t count_utf8_characters(struct bytes text)
{
    size_t n = 0;
    for (size_t at = 0; at < text.n; n++) (void)text_next_rune(text, &at);
    return n;
}

static bool is_valid_file_name(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] < 0x20 || text.p[i] == '/' || text.p[i] == '\\') return false;
    return text.n > 0 && count_utf8_characters(text) <= 128;
}

/* --- defining which JSON fields a court filing may have --------------------------------------- */

enum filing_field_type {
    TEXT,   /* a string of limited length and format, stored as struct bytes */
    DIGEST, /* an SM3 hash in hex, stored as struct filing_optional_sm3_hash */
    NUMBER, /* an integer from 1 to the field's maximum, stored as uint64_t */
    FLAG,   /* true or false, stored as bool */
    WORD,   /* one of a fixed list of strings, stored as its position (uint64_t, from 1) */
    NAMED,  /* an object of the complaint's facts, keyed by name; left as JSON */
    LIST,   /* an array of limited length, stored as a pointer and a size_t count */
    OBJECT, /* a nested object, stored as a struct that begins with the bool is_given */
};
struct filing_field_schema {
    const char            *name;
    enum filing_field_type kind;
    bool                   required;
    size_t                 at, max;
    const char            *hint;
    bool (*fits)(struct bytes text);
    const char *const                 *words;
    const struct filing_object_schema *of;
    size_t                             count_at;
    bool                               may_be_empty;
};
struct filing_object_schema {
    /* An object's fields. A list of plain values is described by a single field without a name. */
    const struct filing_field_schema *fields;
    size_t                            n, struct_size, index_offset;
};

#define F(type, member) offsetof(struct type, member)
#define CODE_HINT       "请写小写字母开头、由小写字母、数字和下划线组成的代码，至多 64 个字符"
#define REFERENCE_HINT                                                                             \
    "请写字母或数字开头、由字母、数字、点、下划线和连字符组成的编号，至多 64 个字符"
#define DIGEST_HINT "请写文件 SM3 杂凑的 64 位小写十六进制"
#define LENGTH_HINT "请填写内容，并不超过接口说明所定的长度"

#define TEXT_ROW(word, must, place, longest, says, form)                                           \
    {.name = word,                                                                                 \
     .kind = TEXT,                                                                                 \
     .required = must,                                                                             \
     .at = place,                                                                                  \
     .max = longest,                                                                               \
     .hint = says,                                                                                 \
     .fits = form}
#define DIGEST_ROW(word, must, place)                                                              \
    {.name = word, .kind = DIGEST, .required = must, .at = place, .hint = DIGEST_HINT}
#define WORD_ROW(word, place, list, says)                                                          \
    {.name = word, .kind = WORD, .required = true, .at = place, .words = list, .hint = says}
#define NAMED_ROW(word, place) {.name = word, .kind = NAMED, .at = place}
#define LIST_ROW(word, form, member, longest, empty, says)                                         \
    {.name = word,                                                                                 \
     .kind = LIST,                                                                                 \
     .at = F(filing, member),                                                                      \
     .count_at = F(filing, member##_n),                                                            \
     .max = longest,                                                                               \
     .may_be_empty = empty,                                                                        \
     .of = &(form),                                                                                \
     .hint = says}

static const char *const roles[] = {"plaintiff", "defendant", "third_party", "agent", NULL};
static const char *const types[] = {"person", "organisation", NULL};

static const struct filing_field_schema text_field =
    TEXT_ROW("", true, F(filing_text_list_item, text), 64, LENGTH_HINT, NULL);
static const struct filing_object_schema texts = {
    &text_field, 1, sizeof(struct filing_text_list_item), F(filing_text_list_item, list_index)};

static const struct filing_field_schema record_field =
    DIGEST_ROW("", true, F(source_record_certificate_hash, certificate));
static const struct filing_object_schema records = {&record_field, 1,
                                                    sizeof(struct source_record_certificate_hash),
                                                    F(source_record_certificate_hash, list_index)};

static const struct filing_field_schema party_fields[] = {
    WORD_ROW("role", F(filing_party, role), roles, "可写 plaintiff、defendant、third_party、agent"),
    WORD_ROW("type", F(filing_party, type), types, "可写 person、organisation"),
    TEXT_ROW("name", true, F(filing_party, name), 200, LENGTH_HINT, NULL),
    TEXT_ROW("id_number", true, F(filing_party, id_number), 64, LENGTH_HINT, NULL),
    TEXT_ROW("address", false, F(filing_party, address), 500, LENGTH_HINT, NULL),
    TEXT_ROW("phone", false, F(filing_party, phone), 32, LENGTH_HINT, NULL),
    NAMED_ROW("elements", F(filing_party, elements)),
};
static const struct filing_object_schema parties = {
    party_fields, COUNT_OF(party_fields), sizeof(struct filing_party), F(filing_party, list_index)};

static const struct filing_field_schema document_fields[] = {
    TEXT_ROW("slot", true, F(filing_attached_document, document_type), FILING_CODE_MAX, CODE_HINT,
             is_lowercase_identifier),
    TEXT_ROW("name", true, F(filing_attached_document, name), 128,
             "请写带后缀、不带目录的文件名，至多 128 个字符", is_valid_file_name),
    DIGEST_ROW("sm3", true, F(filing_attached_document, file_hash)),
};
static const struct filing_object_schema documents = {document_fields, COUNT_OF(document_fields),
                                                      sizeof(struct filing_attached_document),
                                                      F(filing_attached_document, list_index)};

static const struct filing_field_schema scan_fields[] = {
    DIGEST_ROW("sm3", true, F(filing_scan, file_hash)),
    DIGEST_ROW("certificate", true, F(filing_scan, certificate_hash)),
};
static const struct filing_object_schema scans = {
    scan_fields, COUNT_OF(scan_fields), sizeof(struct filing_scan), F(filing_scan, list_index)};

static const struct filing_field_schema evidence_fields[] = {
    {.name = "number",
     .kind = NUMBER,
     .required = true,
     .at = F(filing_evidence, number),
     .max = 9999,
     .hint = "请写 1 至 9999 的序号"},
    TEXT_ROW("name", true, F(filing_evidence, name), 200, LENGTH_HINT, NULL),
    TEXT_ROW("source", true, F(filing_evidence, source), 500, LENGTH_HINT, NULL),
    TEXT_ROW("proves", true, F(filing_evidence, proves), 2000, LENGTH_HINT, NULL),
    DIGEST_ROW("sm3", true, F(filing_evidence, file_hash)),
    DIGEST_ROW("certificate", false, F(filing_evidence, certificate_hash)),
    {.name = "records",
     .kind = LIST,
     .at = F(filing_evidence, records),
     .count_at = F(filing_evidence, records_n),
     .max = FILING_RECORDS_MAX,
     .of = &records,
     .hint = "请列 1 至 1000 份存证证书的杂凑；没有的，不写这一项"},
    {.name = "scans",
     .kind = LIST,
     .at = F(filing_evidence, scans),
     .count_at = F(filing_evidence, scans_n),
     .max = FILING_SCANS_MAX,
     .of = &scans,
     .hint = "请列 1 至 100 份扫描件；没有的，不写这一项"},
};
static const struct filing_object_schema evidence = {evidence_fields, COUNT_OF(evidence_fields),
                                                     sizeof(struct filing_evidence),
                                                     F(filing_evidence, list_index)};

static const char *const                asset_kinds[] = {"deposit", "movable", "other", NULL};
static const struct filing_field_schema asset_fields[] = {
    {.name = "number",
     .kind = NUMBER,
     .required = true,
     .at = F(filing_asset_to_freeze, number),
     .max = 9999,
     .hint = "请写 1 至 9999 的序号"},
    TEXT_ROW("name", true, F(filing_asset_to_freeze, name), 500, LENGTH_HINT, NULL),
    WORD_ROW("kind", F(filing_asset_to_freeze, kind), asset_kinds, "可写 deposit、movable、other"),
    {.name = "is_renewal", .kind = FLAG, .at = F(filing_asset_to_freeze, is_renewal)},
};
static const struct filing_object_schema assets = {asset_fields, COUNT_OF(asset_fields),
                                                   sizeof(struct filing_asset_to_freeze),
                                                   F(filing_asset_to_freeze, list_index)};

static const struct filing_field_schema reply_fields[] = {
    TEXT_ROW("code", true, F(reply_to_missing_material_request, reason_code), FILING_CODE_MAX,
             CODE_HINT, is_lowercase_identifier),
    TEXT_ROW("text", true, F(reply_to_missing_material_request, text), 2000, LENGTH_HINT, NULL),
};
static const struct filing_object_schema replies = {
    reply_fields, COUNT_OF(reply_fields), sizeof(struct reply_to_missing_material_request),
    F(reply_to_missing_material_request, list_index)};

#define SEQUENCE_HINT "请写流程记录所载的序号"
#define RESPONSE_NUMBER_ROW(member)                                                                \
    {.name = #member,                                                                              \
     .kind = NUMBER,                                                                               \
     .required = true,                                                                             \
     .at = F(filing_response_to_defence, member),                                                  \
     .max = 9999,                                                                                  \
     .hint = SEQUENCE_HINT}
#define STANCE_ROW(word, point)                                                                    \
    {.name = word,                                                                                 \
     .kind = WORD,                                                                                 \
     .at = F(filing_response_to_defence, stances[point]),                                          \
     .words = stances,                                                                             \
     .hint = "可写 admitted、denied、unconfirmed"}
static const char *const                stances[] = {"admitted", "denied", "unconfirmed", NULL};
static const struct filing_field_schema response_fields[] = {
    RESPONSE_NUMBER_ROW(party),
    RESPONSE_NUMBER_ROW(paper),
    STANCE_ROW("authenticity", 0),
    STANCE_ROW("legality", 1),
    STANCE_ROW("relevance", 2),
    TEXT_ROW("text", false, F(filing_response_to_defence, text), 10000, LENGTH_HINT, NULL),
};
static const struct filing_object_schema responses = {response_fields, COUNT_OF(response_fields),
                                                      sizeof(struct filing_response_to_defence),
                                                      F(filing_response_to_defence, at)};

#define DAY_ROW(word, place)                                                                       \
    TEXT_ROW(word, true, place, 10, "请写日期，如 \"2026-01-20\"", is_valid_date_text)
#define SUM_ROW(word, must, place)                                                                 \
    TEXT_ROW(word, must, place, MONEY_TEXT_MAX, "请写大于 0、两位小数的金额，如 \"33541.99\"",     \
             is_positive_money_text)
#define PLAN_LIST_ROW(member, longest, says)                                                       \
    {.name = #member,                                                                              \
     .kind = LIST,                                                                                 \
     .required = true,                                                                             \
     .at = F(filing_settlement_plan, member),                                                      \
     .count_at = F(filing_settlement_plan, member##_n),                                            \
     .max = longest,                                                                               \
     .of = &(member),                                                                              \
     .hint = says}
static const struct filing_field_schema instalment_fields[] = {
    DAY_ROW("on", F(filing_settlement_instalment, due_on)),
    SUM_ROW("amount", true, F(filing_settlement_instalment, amount)),
};
static const struct filing_object_schema instalments = {
    instalment_fields, COUNT_OF(instalment_fields), sizeof(struct filing_settlement_instalment),
    F(filing_settlement_instalment, list_index)};

static const struct filing_field_schema liable_fields[] = {
    {.name = "party",
     .kind = NUMBER,
     .required = true,
     .at = F(settlement_liable_party, party_number),
     .max = 9999,
     .hint = "请写被告在 participants 中的序号"},
    TEXT_ROW("part", true, F(settlement_liable_party, liability_type), 16, FILING_LIABLE_HINT,
             NULL),
    SUM_ROW("max", false, F(settlement_liable_party, max_amount)),
};
static const struct filing_object_schema liable = {liable_fields, COUNT_OF(liable_fields),
                                                   sizeof(struct settlement_liable_party),
                                                   F(settlement_liable_party, list_index)};

static const char *const                defaults[] = {"all_due", "due_only", NULL};
static const struct filing_field_schema plan_fields[] = {
    DAY_ROW("agreed_on", F(filing_settlement_plan, agreed_on)),
    DAY_ROW("counted_until", F(filing_settlement_plan, counted_until)),
    {.name = "agreement",
     .kind = NUMBER,
     .required = true,
     .at = F(filing_settlement_plan, agreement),
     .max = 9999,
     .hint = "请写和解协议在 evidence 中的序号"},
    SUM_ROW("principal", false, F(filing_settlement_plan, principal)),
    PLAN_LIST_ROW(instalments, FILING_INSTALMENTS_MAX, "请列 1 至 120 期"),
    WORD_ROW("on_default", F(filing_settlement_plan, on_default), defaults,
             "可写 all_due、due_only"),
    PLAN_LIST_ROW(liable, FILING_PARTIES_MAX, "请列 1 至 100 名被告"),
    TEXT_ROW("other", false, F(filing_settlement_plan, other), FILING_PLAN_OTHER_MAX, LENGTH_HINT,
             NULL),
};
static const struct filing_object_schema plan = {plan_fields, COUNT_OF(plan_fields),
                                                 sizeof(struct filing_settlement_plan), 0};

static const struct filing_field_schema filing_fields[] = {
    TEXT_ROW("reference", true, F(filing, reference), FILING_REFERENCE_MAX, REFERENCE_HINT,
             filing_reference_is_valid),
    TEXT_ROW("kind", true, F(filing, kind), FILING_CODE_MAX, CODE_HINT, is_lowercase_identifier),
    TEXT_ROW("court", true, F(filing, court), 5, "请写法院代字，如 鲁0102", is_court_code),
    TEXT_ROW("about", false, F(filing, about), FILING_REFERENCE_MAX, REFERENCE_HINT,
             filing_reference_is_valid),
    TEXT_ROW("batch", false, F(filing, batch), 64, LENGTH_HINT, NULL),
    TEXT_ROW("cause", false, F(filing, cause), 64, LENGTH_HINT, NULL),
    TEXT_ROW("amount", false, F(filing, amount), MONEY_TEXT_MAX,
             "请写以元为单位、两位小数的金额，如 \"530978.61\"", is_valid_money_text),
    LIST_ROW("subject", texts, subjects, FILING_SUBJECTS_MAX, false,
             "请列 1 至 100 个各不相同的编号"),
    TEXT_ROW("earlier_suit", false, F(filing, earlier_suit), 2000, LENGTH_HINT, NULL),
    LIST_ROW("participants", parties, parties, FILING_PARTIES_MAX, false, "请列 1 至 100 名参与人"),
    NAMED_ROW("elements", F(filing, elements)),
    LIST_ROW("documents", documents, documents, FILING_DOCUMENTS_MAX, true, "至多 100 件材料"),
    LIST_ROW("evidence", evidence, evidence, FILING_EVIDENCE_MAX, true, "至多 1000 件证据"),
    LIST_ROW("things", assets, assets, FILING_ASSETS_MAX, false, "请列 1 至 100 项财产"),
    LIST_ROW("replies", replies, replies, FILING_REPLIES_MAX, false, "请列 1 至 100 项答复"),
    LIST_ROW("responses", responses, responses, FILING_RESPONSES_MAX, false,
             "请列 1 至 100 项意见"),
    {.name = "settlement", .kind = OBJECT, .at = F(filing, plan), .of = &plan},
};
static const struct filing_object_schema whole = {filing_fields, COUNT_OF(filing_fields),
                                                  sizeof(struct filing), 0};
static_assert(COUNT_OF(filing_fields) <= FIELDS_MAX);

/* --- reading a filing's JSON values as their schema prescribes -------------------------------- */

static enum gz_err add_wrong_type_error(struct filing_validation_errors *d,
                                        const struct json_location      *at)
{
    return filing_errors_add(
        d, at, "type", "JSON 类型有误：请对照接口说明；没有的成员不写，不写 null", BLOCKS_RECEIPT);
}

static enum gz_err add_bad_format_error(struct filing_validation_errors *d,
                                        const struct json_location *at, const char *hint)
{
    return filing_errors_add(d, at, "format", hint, BLOCKS_RECEIPT);
}

static enum gz_err read_string_field(struct filing_validation_errors  *d,
                                     const struct filing_field_schema *f,
                                     const struct json_node *node, const struct json_location *at,
                                     void *out)
{
    if (node->kind != JSON_STRING) return add_wrong_type_error(d, at);
    const bool is_long = node->text.n > f->max && count_utf8_characters(node->text) > f->max;
    if (node->text.n == 0 || is_long || (f->fits != NULL && !f->fits(node->text)))
        return add_bad_format_error(d, at, f->hint);
    *(struct bytes *)out = node->text;
    return GZ_OK;
}

static enum gz_err read_sm3_digest_field(struct filing_validation_errors  *d,
                                         const struct filing_field_schema *f,
                                         const struct json_node           *node,
                                         const struct json_location *at, void *out)
{
    struct filing_optional_sm3_hash *to = out;
    if (node->kind != JSON_STRING) return add_wrong_type_error(d, at);
    if (!filing_text_is_sm3_hex(node->text)) return add_bad_format_error(d, at, f->hint);
    to->is_given = true;
    return text_from_hex(node->text, to->sm3.b, HASH_SIZE);
}

static enum gz_err read_positive_integer_field(struct filing_validation_errors  *d,
                                               const struct filing_field_schema *f,
                                               const struct json_node           *node,
                                               const struct json_location *at, void *out)
{
    uint64_t v = 0;
    if (node->kind != JSON_NUMBER) return add_wrong_type_error(d, at);
    if (text_to_u64(node->text, f->max, &v) != GZ_OK || v == 0)
        return add_bad_format_error(d, at, f->hint);
    *(uint64_t *)out = v;
    return GZ_OK;
}

static enum gz_err read_boolean_field(struct filing_validation_errors *d,
                                      const struct json_node *node, const struct json_location *at,
                                      void *out)
{
    const bool is_true = bytes_eq(node->text, BYTES_LIT("true"));
    if (node->kind == JSON_STRING || (!is_true && !bytes_eq(node->text, BYTES_LIT("false"))))
        return add_wrong_type_error(d, at);
    *(bool *)out = is_true;
    return GZ_OK;
}

static enum gz_err read_choice_field(struct filing_validation_errors  *d,
                                     const struct filing_field_schema *f,
                                     const struct json_node *node, const struct json_location *at,
                                     void *out)
{
    if (node->kind != JSON_STRING) return add_wrong_type_error(d, at);
    for (size_t i = 0; f->words[i] != NULL; i++)
        if (bytes_eq(node->text, bytes_str(f->words[i]))) {
            *(uint64_t *)out = i + 1;
            return GZ_OK;
        }
    return add_bad_format_error(d, at, f->hint);
}

static enum gz_err read_complaint_facts_object(struct filing_validation_errors *d,
                                               const struct json_node          *node,
                                               const struct json_location *at, const void **out)
{
    const size_t before = d->n;
    if (node->kind != JSON_OBJECT) return add_wrong_type_error(d, at);
    if (node->count > ELEMENTS_MAX) return add_bad_format_error(d, at, "至多 400 项要素");
    for (const struct json_node *m = node->first; m != NULL; m = m->next) {
        const struct json_location here = {.parent = at, .name = m->key};
        if (!is_valid_complaint_fact_key(m->key))
            TRY(add_bad_format_error(d, &here, "要素名称有误：可用的见受理规则的 elements"));
        else if (m->kind != JSON_STRING) TRY(add_wrong_type_error(d, &here));
        else if (m->text.n > ELEMENT_TEXT_MAX && count_utf8_characters(m->text) > ELEMENT_TEXT_MAX)
            TRY(add_bad_format_error(d, &here, "每项至多 20000 个字符"));
    }
    if (d->n == before) *out = node;
    return GZ_OK;
}

static enum gz_err read_filing_object_fields(struct filing_validation_errors   *d,
                                             const struct filing_object_schema *schema,
                                             const struct json_node            *node,
                                             const struct json_location *at, void *out);

static bool is_duplicate_string_in_list(const struct json_node *list, const struct json_node *item)
{
    for (const struct json_node *m = list->first; m != item; m = m->next)
        if (m->kind == JSON_STRING && bytes_eq(m->text, item->text)) return true;
    return false;
}

static enum gz_err read_filing_list_item(struct filing_validation_errors  *d,
                                         const struct filing_field_schema *f,
                                         const struct json_node *list, const struct json_node *item,
                                         const struct json_location *at, uint8_t *out)
{
    const struct filing_field_schema *first = f->of->fields;
    *(size_t *)(void *)(out + f->of->index_offset) = at->index;
    if (first->name[0] != 0) return read_filing_object_fields(d, f->of, item, at, out);
    if (first->kind == DIGEST) return read_sm3_digest_field(d, first, item, at, out + first->at);
    if (item->kind == JSON_STRING && is_duplicate_string_in_list(list, item))
        return add_bad_format_error(d, at, f->hint);
    return read_string_field(d, first, item, at, out + first->at);
}

static enum gz_err read_array_field(struct filing_validation_errors  *d,
                                    const struct filing_field_schema *f,
                                    const struct json_node *node, const struct json_location *at,
                                    uint8_t *out)
{
    size_t i = 0;
    if (node->kind != JSON_ARRAY) return add_wrong_type_error(d, at);
    if (node->count > f->max || (node->count == 0 && !f->may_be_empty))
        return add_bad_format_error(d, at, f->hint);
    uint8_t *list = arena_array(d->arena, node->count, f->of->struct_size);
    if (list == NULL) return GZ_MEMORY;
    for (const struct json_node *m = node->first; m != NULL; m = m->next, i++) {
        const struct json_location here = {.parent = at, .index = i};
        TRY(read_filing_list_item(d, f, node, m, &here, list + i * f->of->struct_size));
    }
    *(const void **)(void *)(out + f->at) = list;
    *(size_t *)(void *)(out + f->count_at) = node->count;
    return GZ_OK;
}

static enum gz_err read_filing_field_by_type(struct filing_validation_errors  *d,
                                             const struct filing_field_schema *f,
                                             const struct json_node           *node,
                                             const struct json_location *at, uint8_t *out)
{
    switch (f->kind) {
    case TEXT: return read_string_field(d, f, node, at, out + f->at);
    case DIGEST: return read_sm3_digest_field(d, f, node, at, out + f->at);
    case NUMBER: return read_positive_integer_field(d, f, node, at, out + f->at);
    case FLAG: return read_boolean_field(d, node, at, out + f->at);
    case WORD: return read_choice_field(d, f, node, at, out + f->at);
    case NAMED:
        return read_complaint_facts_object(d, node, at, (const void **)(void *)(out + f->at));
    case LIST: return read_array_field(d, f, node, at, out);
    case OBJECT:
        *(bool *)(void *)(out + f->at) = true;
        return read_filing_object_fields(d, f->of, node, at, out + f->at);
    }
    return GZ_OK;
}

static size_t find_schema_field_index(const struct filing_object_schema *schema, struct bytes name)
{
    size_t i = 0;
    while (i < schema->n && !bytes_eq(name, bytes_str(schema->fields[i].name))) i++;
    return i;
}

static enum gz_err read_filing_object_fields(struct filing_validation_errors   *d,
                                             const struct filing_object_schema *schema,
                                             const struct json_node            *node,
                                             const struct json_location *at, void *out)
{
    bool is_given[FIELDS_MAX] = {0};
    if (node->kind != JSON_OBJECT) return add_wrong_type_error(d, at);
    for (const struct json_node *m = node->first; m != NULL; m = m->next) {
        const struct json_location here = {.parent = at, .name = m->key};
        const size_t               i = find_schema_field_index(schema, m->key);
        if (i == schema->n) {
            TRY(filing_errors_add(d, &here, "unknown_member",
                                  "这里没有这个成员：请核对拼写，或者删去", BLOCKS_RECEIPT));
            continue;
        }
        is_given[i] = true;
        TRY(read_filing_field_by_type(d, &schema->fields[i], m, &here, out));
    }
    for (size_t i = 0; i < schema->n; i++) {
        const struct json_location here = {.parent = at, .name = bytes_str(schema->fields[i].name)};
        if (schema->fields[i].required && !is_given[i])
            TRY(filing_errors_add(d, &here, "required", "缺少这一项：请补上", BLOCKS_RECEIPT));
    }
    return GZ_OK;
}

/* --- decoding a whole filing ------------------------------------------------------------------ */

size_t filing_decode_arena_size(size_t json_size)
{
    return MEMORY_LEAST + MEMORY_A_BYTE * json_size;
}

/* Whether any object has a duplicate key. The parser's DEPTH_MAX bounds the recursion. */
static bool json_has_duplicate_key(const struct json_node *node)
{
    for (const struct json_node *m = node->first; m != NULL; m = m->next)
        if (m->duplicate || json_has_duplicate_key(m)) return true;
    return false;
}

enum gz_err filing_decode_json(struct bytes json, struct filing_validation_errors *defects,
                               struct filing *out)
{
    const struct json_limits limits = {
        .nodes_max = json.n + 1, .depth_max = DEPTH_MAX, .number_max = 0, .no_nul = false};
    const struct json_node *root = NULL;
    const enum gz_err       e = json_tree_read_within(json, &limits, defects->arena, &root);
    *out = (struct filing){0};
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK || root->kind != JSON_OBJECT || json_has_duplicate_key(root))
        return filing_errors_add(defects, NULL, "json",
                                 "这一行不是严格的 JSON 对象：请用 UTF-8，同一名称只写一次",
                                 BLOCKS_RECEIPT);
    out->root = root;
    return read_filing_object_fields(defects, &whole, root, NULL, out);
}
