#include "litigation/court_filing_rules.h"

#include "base/text.h"
#include "core/json_tree.h"
#include "litigation/award_elements.h"

enum { DEPTH_MAX = 16, NUMBER_MAX = 16, NUMBERS_END = 10000 };

static const struct json_limits limits = {
    .nodes_max = 100000, .depth_max = DEPTH_MAX, .number_max = NUMBER_MAX, .no_nul = true};

static struct bytes json_field_as_string(const struct json_node *object, const char *name)
{
    const struct json_node *n = json_tree_get(object, bytes_str(name));
    return n != NULL && n->kind == JSON_STRING ? n->text : (struct bytes){NULL, 0};
}

static uint64_t json_field_as_uint(const struct json_node *object, const char *name)
{
    const struct json_node *n = json_tree_get(object, bytes_str(name));
    uint64_t                v = 0;
    return n != NULL && n->kind == JSON_NUMBER && text_to_u64(n->text, INT32_MAX, &v) == GZ_OK ? v
                                                                                               : 0;
}

static const struct json_node *first_item_of_json_array(const struct json_node *object,
                                                        const char             *name)
{
    const struct json_node *n = json_tree_get(object, bytes_str(name));
    return n == NULL ? NULL : n->first;
}

/* Returns the object in the filing rules' array `array_name` whose field `field_name` equals the
 * text, or NULL. */
static const struct json_node *find_rules_row_by_field(const struct court_filing_rules *p,
                                                       const char                      *array_name,
                                                       const char *field_name, struct bytes value)
{
    const struct json_node *n = first_item_of_json_array(p->root, array_name);
    while (n != NULL && !bytes_eq(json_field_as_string(n, field_name), value)) n = n->next;
    return n;
}

static bool json_array_has_text(const struct json_node *first, struct bytes text)
{
    while (first != NULL && !bytes_eq(first->text, text)) first = first->next;
    return first != NULL;
}

/* --- decoding the JSON document with the courts' filing rules --------------------------------- */

size_t filing_rules_decode_arena_size(size_t json_size)
{
    return json_tree_memory(json_size, &limits);
}

static enum gz_err report_field_if_invalid(bool is_valid, const char *path, const char *field_name,
                                           const char *expected_format, struct buf *why)
{
    return is_valid
               ? GZ_OK
               : buf_add_all(why, path, field_name, ": 缺失或有误：请写成", expected_format, "\n");
}

static enum gz_err read_positive_limit(const struct json_node *node, const char *name,
                                       uint64_t *out, struct buf *why)
{
    *out = json_field_as_uint(node, name);
    return report_field_if_invalid(*out > 0, "limits/", name, "正整数", why);
}

static enum gz_err read_court_api_limits(const struct json_node *node, struct court_limits *out,
                                         struct buf *why)
{
    TRY(read_positive_limit(node, "batch_lines", &out->batch_lines, why));
    TRY(read_positive_limit(node, "batch_bytes", &out->batch_bytes, why));
    TRY(read_positive_limit(node, "line_bytes", &out->line_bytes, why));
    TRY(read_positive_limit(node, "chunk_bytes", &out->chunk_bytes, why));
    TRY(read_positive_limit(node, "parallel_requests", &out->parallel_requests, why));
    TRY(read_positive_limit(node, "requests_per_second", &out->requests_per_second, why));
    if (out->line_bytes <= FILING_LINE_MAX) return GZ_OK;
    return buf_addf(why, "limits/line_bytes: 太大：请不要超过 %d\n", FILING_LINE_MAX);
}

static enum gz_err validate_court_in_filing_rules(const struct json_node *court, size_t index,
                                                  struct buf *why)
{
    DEFER(buf_fini) struct buf place = {0};
    const size_t               code_n = json_field_as_string(court, "code").n;
    TRY(buf_addf(&place, "courts/%zu/", index));
    TRY(buf_add_byte(&place, 0));
    const char *at = (const char *)place.p;
    TRY(report_field_if_invalid(code_n > 0 && code_n <= FILING_COURT_MAX, at, "code",
                                "法院代字，如 鲁9902", why));
    TRY(report_field_if_invalid(json_field_as_string(court, "name").n > 0, at, "name", "法院的全称",
                                why));
    TRY(report_field_if_invalid(json_field_as_uint(court, "file_bytes") > 0, at, "file_bytes",
                                "正整数", why));
    TRY(report_field_if_invalid(json_field_as_uint(court, "filing_bytes") > 0, at, "filing_bytes",
                                "正整数", why));
    return report_field_if_invalid(first_item_of_json_array(court, "formats") != NULL, at,
                                   "formats", "非空列表", why);
}

enum gz_err filing_rules_decode(struct bytes text, struct arena *arena,
                                struct court_filing_rules *out, struct buf *why)
{
    struct court_filing_rules p = {.text = text};
    const size_t              before = why->n;
    size_t                    i = 0;
    const enum gz_err         e = json_tree_read_within(text, &limits, arena, &p.root);
    if (e != GZ_OK) TRY(buf_add_str(why, "it is no JSON object\n"));
    TRY(e);
    p.version = json_field_as_uint(p.root, "version");
    const struct json_node *sandbox = json_tree_get(p.root, BYTES_LIT("sandbox"));
    p.is_sandbox = sandbox != NULL && bytes_eq(sandbox->text, BYTES_LIT("true"));
    const struct json_node *records = json_tree_get(p.root, BYTES_LIT("takes_records"));
    p.accepts_loan_records = records != NULL && bytes_eq(records->text, BYTES_LIT("true"));
    TRY(report_field_if_invalid(p.version > 0, "", "version", "正整数", why));
    TRY(report_field_if_invalid(
        date_decode(json_field_as_string(p.root, "effective_from"), &p.effective_from) == GZ_OK, "",
        "effective_from", "日期，如 2026-01-01", why));
    TRY(report_field_if_invalid(first_item_of_json_array(p.root, "courts") != NULL, "", "courts",
                                "非空列表", why));
    for (const struct json_node *n = first_item_of_json_array(p.root, "courts"); n != NULL;
         n = n->next)
        TRY(validate_court_in_filing_rules(n, i++, why));
    TRY(report_field_if_invalid(first_item_of_json_array(p.root, "kinds") != NULL, "", "kinds",
                                "非空列表", why));
    TRY(read_court_api_limits(json_tree_get(p.root, BYTES_LIT("limits")), &p.limits, why));
    if (why->n > before) return GZ_MALFORMED;
    *out = p;
    return GZ_OK;
}

static bool read_court_from_rules_json(const struct json_node *node, struct filing_rules_court *out)
{
    if (node == NULL) return false;
    *out =
        (struct filing_rules_court){.code = json_field_as_string(node, "code"),
                                    .name = json_field_as_string(node, "name"),
                                    .court_level = json_field_as_string(node, "tier"),
                                    .max_file_bytes = json_field_as_uint(node, "file_bytes"),
                                    .max_filing_bytes = json_field_as_uint(node, "filing_bytes")};
    return true;
}

bool filing_rules_find_court(const struct court_filing_rules *p, struct bytes code,
                             struct filing_rules_court *out)
{
    return code.n > 0 &&
           read_court_from_rules_json(find_rules_row_by_field(p, "courts", "code", code), out);
}

bool filing_rules_find_high_court(const struct court_filing_rules *p,
                                  struct filing_rules_court       *out)
{
    return read_court_from_rules_json(
        find_rules_row_by_field(p, "courts", "tier", BYTES_LIT("high")), out);
}

bool filing_rules_find_appeal_court(const struct court_filing_rules *p,
                                    struct bytes lower_court_code, struct filing_rules_court *out)
{
    struct filing_rules_court own;
    if (!filing_rules_find_court(p, lower_court_code, &own)) return false;
    const char *tier = bytes_eq(own.court_level, BYTES_LIT("basic")) ? "intermediate" : "high";
    while (--lower_court_code.n > 0)
        if (filing_rules_find_court(p, lower_court_code, out) &&
            bytes_eq(out->court_level, bytes_str(tier)))
            return true;
    return false;
}

bool filing_rules_accept_media_type(const struct court_filing_rules *p, struct bytes court_code,
                                    const char *media_type)
{
    return json_array_has_text(
        first_item_of_json_array(find_rules_row_by_field(p, "courts", "code", court_code),
                                 "formats"),
        bytes_str(media_type));
}

bool filing_rules_find_missing_material_reason(const struct court_filing_rules  *p,
                                               struct bytes                      code,
                                               struct supplement_request_reason *out)
{
    const struct json_node *n = find_rules_row_by_field(p, "reasons", "code", code);
    if (n == NULL || code.n == 0) return false;
    *out = (struct supplement_request_reason){json_field_as_string(n, "pointer"),
                                              json_field_as_string(n, "detail")};
    return true;
}

/* --- checking a filing against the courts' filing rules --------------------------------------- */

static enum gz_err add_filing_field_error(struct filing_validation_errors *d,
                                          const char *field_name, const char *code,
                                          const char *detail)
{
    const struct json_location at = {.name = bytes_str(field_name)};
    return filing_errors_add(d, &at, code, detail, BLOCKS_RECEIPT);
}

/* Reports each fact in a filing's standard table of facts (要素) whose name the courts' rules do
 * not list. A number appended to a name, as in principal.2, is ignored. The elements of
 * award_elements.h need not be listed, but must be well-formed. */
static enum gz_err report_facts_unknown_to_court_rules(const struct court_filing_rules *p,
                                                       const struct json_node          *elements,
                                                       const struct json_location      *parent,
                                                       struct filing_validation_errors *d)
{
    const struct json_location at = {.parent = parent, .name = BYTES_LIT("elements")};
    for (const struct json_node *m = elements == NULL ? NULL : elements->first; m != NULL;
         m = m->next) {
        const struct json_location here = {.parent = &at, .name = m->key};
        if (find_rules_row_by_field(p, "elements", "name",
                                    bytes_slice(m->key, 0, bytes_find(m->key, '.'))) != NULL)
            continue;
        const enum award_element e = award_elements_find(m->key);
        if (e == AWARD_ELEMENTS || parent != NULL)
            TRY(filing_errors_add(d, &here, "element_unknown",
                                  "受理规则中没有这项要素：请核对名称，或写入其他说明",
                                  BLOCKS_ACCEPTANCE));
        else if (award_elements_decode(e, m->text) < 0)
            TRY(filing_errors_add(d, &here, "format", award_elements_hint(e), BLOCKS_RECEIPT));
    }
    return GZ_OK;
}

static enum gz_err report_unknown_facts_in_whole_filing(const struct court_filing_rules *p,
                                                        const struct filing             *f,
                                                        struct filing_validation_errors *d)
{
    const struct json_location at = {.name = BYTES_LIT("participants")};
    TRY(report_facts_unknown_to_court_rules(p, f->elements, NULL, d));
    for (size_t i = 0; i < f->parties_n; i++) {
        const struct json_location here = {.parent = &at, .index = i};
        TRY(report_facts_unknown_to_court_rules(p, f->parties[i].elements, &here, d));
    }
    return GZ_OK;
}

static enum gz_err check_required_filing_fields(const struct json_node          *kind_rules,
                                                const struct filing             *f,
                                                struct filing_validation_errors *d)
{
    for (const struct json_node *m = first_item_of_json_array(kind_rules, "members"); m != NULL;
         m = m->next) {
        const struct json_location at = {.name = m->text};
        if (json_tree_get(f->root, m->text) == NULL)
            TRY(filing_errors_add(d, &at, "required", "这一种类的申请须有这一项：请补上",
                                  BLOCKS_RECEIPT));
    }
    return GZ_OK;
}

static enum gz_err check_required_documents(const struct json_node          *kind_rules,
                                            const struct filing             *f,
                                            struct filing_validation_errors *d)
{
    const struct json_location at = {.name = BYTES_LIT("documents")};
    for (const struct json_node *s = first_item_of_json_array(kind_rules, "slots"); s != NULL;
         s = s->next) {
        const bool hinders = bytes_eq(json_field_as_string(s, "hinders"), BYTES_LIT("receipt"));
        size_t     i = 0;
        while (i < f->documents_n &&
               !bytes_eq(f->documents[i].document_type, json_field_as_string(s, "slot")))
            i++;
        if (i < f->documents_n) continue;
        TRY(filing_errors_add(d, &at, "slot_missing",
                              "缺少材料：须有的种类见受理规则的 slots，请逐一核对",
                              hinders ? BLOCKS_RECEIPT : BLOCKS_ACCEPTANCE));
    }
    return GZ_OK;
}

struct seen_list_item_numbers {
    const char *list_name, *error_message;
    uint8_t     seen[NUMBERS_END / 8];
};

static enum gz_err check_item_number_is_unique(struct seen_list_item_numbers *tracker, size_t index,
                                               uint64_t number, struct filing_validation_errors *d)
{
    const struct json_location at = {.name = bytes_str(tracker->list_name)},
                               entry = {.parent = &at, .index = index};
    const struct json_location here = {.parent = &entry, .name = BYTES_LIT("number")};
    const bool is_twice = number > 0 && (tracker->seen[number / 8] & 1U << number % 8) != 0;
    tracker->seen[number / 8] |= (uint8_t)(1U << number % 8);
    if (!is_twice) return GZ_OK;
    return filing_errors_add(d, &here, "number_twice", tracker->error_message, BLOCKS_RECEIPT);
}

static enum gz_err check_evidence_and_asset_numbers_unique(const struct filing             *f,
                                                           struct filing_validation_errors *d)
{
    struct seen_list_item_numbers evidence = {
        "evidence", "序号重复：每件证据须使用不同的序号", {0}};
    struct seen_list_item_numbers assets = {"things", "序号重复：每项财产须使用不同的序号", {0}};
    for (size_t i = 0; i < f->evidence_n; i++)
        TRY(check_item_number_is_unique(&evidence, i, f->evidence[i].number, d));
    for (size_t i = 0; i < f->assets_n; i++)
        TRY(check_item_number_is_unique(&assets, i, f->assets[i].number, d));
    return GZ_OK;
}

bool filing_rules_allow_cause_of_action(const struct court_filing_rules *p, struct bytes cause)
{
    return json_array_has_text(first_item_of_json_array(p->root, "causes"), cause);
}

enum gz_err filing_rules_check_filing(const struct court_filing_rules *p, const struct filing *f,
                                      struct filing_validation_errors *d)
{
    const struct json_node   *kind = find_rules_row_by_field(p, "kinds", "kind", f->kind);
    struct filing_rules_court court;
    if (f->court.n > 0 && !filing_rules_find_court(p, f->court, &court))
        TRY(add_filing_field_error(d, "court", "court_unknown", "受理规则中没有这个法院代字"));
    if (f->kind.n > 0 && kind == NULL)
        TRY(add_filing_field_error(d, "kind", "kind_unknown", "目前不受理这一种类的申请"));
    if (f->cause.n > 0 && !filing_rules_allow_cause_of_action(p, f->cause))
        TRY(add_filing_field_error(d, "cause", "cause_unknown", "受理规则中没有这个案由名称"));
    TRY(report_unknown_facts_in_whole_filing(p, f, d));
    TRY(check_evidence_and_asset_numbers_unique(f, d));
    if (kind == NULL) return GZ_OK;
    TRY(check_required_filing_fields(kind, f, d));
    return check_required_documents(kind, f, d);
}
