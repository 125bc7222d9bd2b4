/* Lets a customer upload evidence files for a loan (留存我的证据, "save my evidence"). */
#include "api/page_form_upload.h"
#include "api/people/customer_app_loan_page.h"
#include "app/form/input_form.h"
#include "app/people/customer_evidence_upload.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"

enum { TITLE_MAX = 60 };

/* Returns the court's public key and the other values that the mobile app needs to encrypt a file
 * for the court. *out stays NULL if the bank has no such key. */
static enum gz_err read_court_encryption_key_json(const struct customer_app_loan *l, json_t **out)
{
    DEFER(buf_fini) struct buf vkey = {0};
    struct key                 key;
    const enum gz_err          e = customer_evidence_get_court_public_key(l->request.db, &key);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(key_encode(&key, &vkey));
    const struct evidence_owner_hash tag = evidence_owner_hash_of(
        l->customer.id_number, loan_field_value(&l->facts, l->customer.party, "credit_code"));
    *out = json_pack("{s:o, s:s, s:i}", "key", json_of_bytes_or_null(buf_bytes(&vkey)), "holder",
                     tag.text, "file_bytes", DEPOSIT_FILE_MAX);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err open_loan_for_evidence_upload(void *site, struct page_call *call,
                                                 struct customer_app_loan *l)
{
    TRY(customer_app_loan_open(site, call, RECORDS_ALL, l));
    if (l->customer.id_number.n > 0) return GZ_OK;
    return refuse(&call->why, GZ_MISSING, "企业的证据，请由在银行登记的法定代表人或者经营者留存。");
}

enum gz_err customer_app_list_uploaded_evidence(void *site, struct page_call *call, json_t **answer)
{
    DEFER(customer_app_loan_fini) struct customer_app_loan l = {0};
    DEFER(json_unref) json_t                              *kept = json_array(), *sealing = NULL;
    TRY(open_loan_for_evidence_upload(site, call, &l));
    TRY(read_court_encryption_key_json(&l, &sealing));
    for (size_t i = 0; i < l.facts.rows.records_n; i++) {
        const struct voucher_record *r = &l.facts.rows.records[i];
        if (!is_evidence_uploaded_by_customer(&l.facts, &l.customer, r)) continue;
        json_t *row =
            json_pack("{s:o, s:o, s:o, s:b}", "record", json_of_bytes_or_null(r->id), "title",
                      json_of_bytes_or_null(voucher_recorded(r, BYTES_LIT("title"))), "at",
                      json_of_bytes_or_null(voucher_recorded(r, BYTES_LIT("occurred_at"))),
                      "is_published", !r->is_unpublished);
        TRY(json_append(kept, row));
    }
    return json_assign_or_fail_if_null(answer,
                                       json_pack("{s:O, s:O*}", "kept", kept, "sealing", sealing));
}

enum gz_err customer_app_upload_evidence(void *site, struct page_call *call, json_t **)
{
    /* Serialises uploads, because a file's number is derived from the count of earlier files. */
    static pthread_mutex_t         lock = PTHREAD_MUTEX_INITIALIZER;
    static const struct form_field fields[] = {
        {"title", "名字", .is_optional = true, .max = TITLE_MAX}, {0}};
    const struct customer_app_context                     *s = site;
    DEFER(customer_app_loan_fini) struct customer_app_loan l = {0};
    DEFER(form_fini) struct form                           form = {.body = call->body};
    TURN_TAKE(lock);
    TRY(open_loan_for_evidence_upload(site, call, &l));
    TRY(form_read(&form, fields, &call->why));
    struct customer_evidence_upload k = {
        s->bank,         l.request.db, &l.facts, &l.customer, json_member_str(form.values, "title"),
        .now = call->now};
    (void)page_call_get_uploaded_file(call, "file", 1, &k.encrypted_file);
    TRY(customer_evidence_record_upload(&k, &call->why));
    if (s->recorded != NULL) s->recorded(s->ctx);
    return GZ_OK;
}
