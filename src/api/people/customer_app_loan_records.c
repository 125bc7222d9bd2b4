/* Lets a customer list the evidence records of their loan, and download the certificates and
 * original files that the mobile app verifies. */
#include "api/people/customer_app_loan_page.h"
#include "app/loan/party_visible_records.h"
#include "app/loan/verify_evidence.h"
#include "app/record/issue_certificate.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static json_t *record_schema_for_customer_json(const struct kind *kind)
{
    json_t *fields = json_array();
    for (const struct kind_field *x = kind->fields; x < kind->fields + kind->fields_n; x++)
        if (party_may_see_record_field(kind->name, x->name))
            json_array_append_new(
                fields, json_pack("{s:o, s:o, s:s, s:b}", "name", json_of_bytes_or_null(x->name),
                                  "label", json_of_bytes_or_null(x->label), "type",
                                  field_type_name(x->type), "optional", !x->required));
    return json_pack("{s:o, s:o}", "label", json_of_bytes_or_null(kind->label), "fields", fields);
}

/* Returns the text that distinguishes a record from others of the same kind and date. */
static struct bytes text_distinguishing_similar_records(const struct loan_facts     *f,
                                                        const struct voucher_record *r)
{
    static const char *const fields[] = {"agreement", "notice_kind", "image_kind", "title"};
    for (size_t i = 0; i < COUNT_OF(fields); i++)
        if (loan_field_value(f, r, fields[i]).n > 0) return loan_field_value(f, r, fields[i]);
    return r->corrected_label;
}

enum gz_err customer_app_get_loan_records(void *site, struct page_call *call, json_t **answer)
{
    DEFER(customer_app_loan_fini) struct customer_app_loan l = {0};
    DEFER(json_unref) json_t *records = json_array(), *kinds = json_object();
    TRY(customer_app_loan_open(site, call, RECORDS_PUBLISHED, &l));
    for (size_t i = 0; i < l.facts.rows.records_n; i++) {
        const struct voucher_record *r = &l.facts.rows.records[i];
        const struct kind           *kind = catalog_kind(l.request.bank->catalog, r->kind);
        if (kind == NULL || !party_may_see_record(&l.facts, &l.customer, r)) continue;
        if (json_object_getn(kinds, (const char *)r->kind.p, r->kind.n) == NULL)
            json_object_setn_new(kinds, (const char *)r->kind.p, r->kind.n,
                                 record_schema_for_customer_json(kind));
        const struct bytes due = loan_field_value(&l.facts, r, "due_date");

        json_t *row = json_pack(
            "{s:o, s:o, s:o, s:o, s:o}", "id", json_of_bytes_or_null(r->id), "kind",
            json_of_bytes_or_null(r->kind), "at",
            json_of_bytes_or_null(due.n > 0 ? due : loan_field_value(&l.facts, r, "occurred_at")),
            "about", json_of_bytes_or_null(text_distinguishing_similar_records(&l.facts, r)),
            "corrects", json_of_bytes_or_null(r->corrects));
        TRY(json_append(records, row));
    }
    return json_assign_or_fail_if_null(answer,
                                       json_pack("{s:O, s:O}", "records", records, "kinds", kinds));
}

static enum gz_err open_loan_and_check_record_access(void *site, struct page_call *call,
                                                     struct customer_app_loan *l)
{
    TRY(customer_app_loan_open(site, call, RECORDS_PUBLISHED, l));
    for (size_t i = 0; i < l->facts.rows.records_n; i++) {
        const struct voucher_record *r = &l->facts.rows.records[i];
        if (bytes_eq(r->id, call->path_values[1]) &&
            party_may_see_record(&l->facts, &l->customer, r))
            return GZ_OK;
    }
    return refuse(&call->why, GZ_MISSING, "没有找到这条记录。请返回上一页再看一次。");
}

enum gz_err customer_app_get_record_certificate(void *site, struct page_call *call, json_t **)
{
    DEFER(customer_app_loan_fini) struct customer_app_loan l = {0};
    TRY(open_loan_and_check_record_access(site, call, &l));
    TRY(issue_record_certificate_for_party(l.request.bank, l.request.db, call->path_values[1],
                                           &call->reply->body));
    call->reply->content_type = "application/octet-stream";
    call->reply->status = 200;
    return GZ_OK;
}

enum gz_err customer_app_get_record_file(void *site, struct page_call *call, json_t **)
{
    DEFER(customer_app_loan_fini) struct customer_app_loan l = {0};
    uint64_t                                               n = 0;
    TRY(open_loan_and_check_record_access(site, call, &l));
    if (text_to_u64(call->path_values[2], CERTIFICATE_FILES_MAX, &n) != GZ_OK || n == 0)
        return GZ_MISSING;
    TRY(evidence_read_file(l.request.bank, l.request.db, call->path_values[1], (unsigned)n,
                           &call->reply->body));
    const char *type = content_type_of(buf_bytes(&call->reply->body));
    call->reply->content_type = type[0] == 0 ? "application/octet-stream" : type;
    call->reply->status = 200;
    return GZ_OK;
}
