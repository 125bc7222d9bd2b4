#include "app/court/receive_plaintiff_responses.h"

#include <stdio.h>

#include "app/court/filing_json_helpers.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static const struct json_location responses_place = {
    .name = {(const uint8_t *)"responses", sizeof "responses" - 1}};

/* --- validating the plaintiff's responses ----------------------------------------------------- */

static enum gz_err add_response_validation_error(struct filing_validation_errors         *d,
                                                 const struct filing_response_to_defence *r,
                                                 const char *member, const char *code,
                                                 const char *detail)
{
    const struct json_location entry = {.parent = &responses_place, .index = r->at};
    const struct json_location at = {.parent = &entry, .name = bytes_str(member)};
    return filing_errors_add(d, &at, code, detail, BLOCKS_RECEIPT);
}

static struct defendant_document_ref document_ref_of_response(
    const struct filing_response_to_defence *r)
{
    return (struct defendant_document_ref){(int)r->party, (int64_t)r->paper};
}

/* Whether schema validation has already reported an error in this response. If so, the parser may
 * have dropped the invalid value, which must not be reported again as missing. */
static bool response_has_schema_error(const struct filing_response_to_defence *r,
                                      const struct filing_validation_errors   *defects)
{
    char         item[32];
    const size_t n = (size_t)snprintf(item, sizeof item, "/responses/%zu", r->at);
    for (const struct filing_validation_error *d = defects->first; d != NULL; d = d->next)
        if (bytes_starts(d->pointer, bytes_str(item)) &&
            (d->pointer.n == n || d->pointer.p[n] == '/'))
            return true;
    return false;
}

static enum gz_err validate_plaintiff_response(enum plaintiff_response_kind             kind,
                                               const struct filing_response_to_defence *r,
                                               struct filing_validation_errors         *d)
{
    bool needs_text = kind == RESPONSE_REPLY;
    if (response_has_schema_error(r, d)) return GZ_OK;
    for (size_t i = 0; i < OPINION_POINTS; i++) {
        const char *member = opinion_points[i].code;
        const bool  is_given = r->stances[i] != 0;
        if (kind == RESPONSE_OPINION && !is_given)
            TRY(add_response_validation_error(d, r, member, "required",
                                              "须对真实性、合法性和关联性逐一表态：请补上"));
        if (kind == RESPONSE_REPLY && is_given)
            TRY(add_response_validation_error(d, r, member, "unknown_member",
                                              "只有质证意见有这个成员：请删去"));
        needs_text |= r->stances[i] > FILING_ADMITTED;
    }
    if (!needs_text || r->text.n > 0) return GZ_OK;
    return add_response_validation_error(d, r, "text", "required", "须写明理由：请补上");
}

static bool is_duplicate_response(const struct filing                     *f,
                                  const struct filing_response_to_defence *r)
{
    for (const struct filing_response_to_defence *earlier = f->responses; earlier < r; earlier++)
        if (r->paper != 0 && defendant_document_ref_eq(document_ref_of_response(earlier),
                                                       document_ref_of_response(r)))
            return true;
    return false;
}

enum gz_err plaintiff_responses_validate(const struct filing *f, struct filing_validation_errors *d)
{
    const enum plaintiff_response_kind kind = plaintiff_response_kind_from_code(f->kind);
    if (f->responses_n == 0) return GZ_OK;
    if (kind == RESPONSE_KINDS)
        return filing_errors_add(d, &responses_place, "unknown_member",
                                 "这一种类的申请没有这个成员：请删去", BLOCKS_RECEIPT);
    for (size_t i = 0; i < f->responses_n; i++) {
        TRY(validate_plaintiff_response(kind, &f->responses[i], d));
        if (is_duplicate_response(f, &f->responses[i]))
            TRY(add_response_validation_error(d, &f->responses[i], "paper", "number_twice",
                                              "同一份材料出现两次：请合并为一项"));
    }
    if (f->evidence_n == 0) return GZ_OK;
    return filing_errors_add(d, &(struct json_location){.name = BYTES_LIT("evidence")},
                             "unknown_member", "这一种类的申请不能附证据：请另行提交补充证据",
                             BLOCKS_RECEIPT);
}

/* Whether the court has forwarded this defendant's document to the plaintiff. Only the docket is
 * consulted, so that the filer cannot probe for documents that were not forwarded. */
static bool was_forwarded_to_plaintiff(const json_t *status, const struct docket *docket,
                                       enum plaintiff_response_kind  kind,
                                       struct defendant_document_ref key)
{
    DOCKET_EACH(e, docket) {
        const struct defendant_document_docket_entry f = {status, docket, e};
        if (plaintiff_response_kind_for_document(f) == kind &&
            defendant_document_ref_eq(defendant_document_ref_from_docket(f), key))
            return true;
    }
    return false;
}

enum gz_err plaintiff_responses_check_forwarded(const struct filing *f, const json_t *suit_status,
                                                struct filing_validation_errors *d)
{
    DEFER(docket_fini) struct docket   docket = {0};
    const enum plaintiff_response_kind kind = plaintiff_response_kind_from_code(f->kind);
    if (kind == RESPONSE_KINDS) return GZ_OK;
    TRY(docket_decode(suit_status, &docket));
    for (size_t i = 0; i < f->responses_n; i++) {
        const struct filing_response_to_defence *r = &f->responses[i];
        if (r->party != 0 && r->paper != 0 &&
            !was_forwarded_to_plaintiff(suit_status, &docket, kind, document_ref_of_response(r)))
            TRY(add_response_validation_error(
                d, r, "paper", "paper_unknown",
                "本案没有转送这份材料，或者其登记已撤销：请核对流程记录"));
    }
    return GZ_OK;
}

json_t *plaintiff_responses_docket_fields_json(const struct filing *f)
{
    json_t *keys = json_array();
    for (size_t i = 0; i < f->responses_n; i++)
        (void)json_array_append_new(
            keys, defendant_document_ref_json(document_ref_of_response(&f->responses[i])));
    return json_pack("{s:o}", RESPONDS_TO, keys);
}

/* --- adding the responses to the suit for display --------------------------------------------- */

enum gz_err plaintiff_responses_add_to_suit(struct filing_content   *suit_content,
                                            const struct filing_row *f,
                                            const json_t            *later_filing_json)
{
    const json_t *document =
        find_json_row_by_field(json_object_get(later_filing_json, "documents"), "slot", f->kind);
    struct memory_pool *pool = &suit_content->pool;
    JSON_EACH(one, json_object_get(later_filing_json, "responses")) {
        DEFER(json_unref) json_t *stances = evidence_opinion_text(one);
        if (stances == NULL) return GZ_MEMORY;
        const struct filed_response r = {
            .key = defendant_document_ref_decode(one),
            .received_on = date_in_beijing((struct time){f->received_ms / 1000, 0}),
            .stances = pool_copy_string(pool, bytes_str(json_string_value(stances))),
            .text = pool_copy_string(pool, bytes_str(json_member_str(one, "text"))),
            .sm3 = pool_copy_string(pool, bytes_str(filed_document_decode(document).sm3))};
        POOL_APPEND(pool, suit_content->responses, &r);
    }
    return pool_check_for_failed_allocation(pool);
}

const struct filed_response *plaintiff_response_find(const struct filing_content  *content,
                                                     struct defendant_document_ref key)
{
    for (size_t i = content->responses.n; i-- > 0;)
        if (defendant_document_ref_eq(content->responses.all[i].key, key))
            return &content->responses.all[i];
    return NULL;
}

json_t *plaintiff_response_json(const struct filed_response *r)
{
    if (r == NULL) return NULL;
    return JSON_OBJECT_OF(PUT("came_on", r->received_on), PUT("stances", r->stances),
                          PUT("text", r->text), PUT_IF(r->sm3[0] != 0, "sm3", r->sm3));
}
