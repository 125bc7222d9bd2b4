#include "app/privacy/personal_data_report.h"

#include "app/loan/loan_claim_calculation.h"
#include "app/loan/party_visible_records.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/loan_chain.h"
#include "litigation/suit_field_schema.h"
#include "store/evidence/search.h"
#include "store/people/loan_access_audit_trail.h"

/* --- the kinds of stored personal data and their retention periods ---------------------------- */

struct retention_end_date_calculation {
    const struct catalog *catalog;
    int64_t               last_id, last_retention_day, records_n;
};

static enum gz_err extend_retention_end_for_record(void *period, const struct record *r)
{
    struct retention_end_date_calculation *p = period;
    const struct kind                     *kind = catalog_kind(p->catalog, bytes_str(r->kind));
    const int64_t day = date_to_days(date_in_beijing((struct time){.s = r->received_ms / 1000})) +
                        (kind == NULL ? 0 : (int64_t)kind->retention_days);
    if (day > p->last_retention_day && strcmp(r->kind, LOAN_TALLY_KIND) != 0)
        p->last_retention_day = day;
    p->last_id = r->id;
    p->records_n++;
    return GZ_OK;
}

enum gz_err loan_get_retention_end_date(const struct privacy_request_context *x, int64_t loan_id,
                                        struct date *out)
{
    struct retention_end_date_calculation p = {.catalog = x->bank->catalog};
    for (int64_t after = -1; after != p.last_id;) {
        after = p.last_id;
        TRY(search_by_loan(x->db, loan_id, after, extend_retention_end_for_record, &p));
    }
    *out = date_of_days(p.last_retention_day);
    return GZ_OK;
}

/* Returns whether the record's kind concerns a single person. All other records concern everyone in
 * the loan. */
static bool is_record_about_single_person(const struct voucher_record *r)
{
    return spaced_list_contains_word(
        BYTES_LIT("loan.party consent.grant consent.withdrawal identity.check "
                  "image.recognition credit.personal_inquiry credit.enterprise_inquiry"),
        r->kind);
}

static bool is_record_of_data_subject(const struct data_subject *s, const struct voucher_record *r)
{
    return party_may_see_record(s->loan, &s->party, r) &&
           (!s->has_ambiguous_borrower || is_record_about_single_person(r));
}

static enum gz_err add_stored_data_category(const struct privacy_request_context *x,
                                            const struct data_subject *s, const struct kind *kind,
                                            json_t *list)
{
    static const char *const              grounds[] = {[BASIS_NONE] = "保障系统安全",
                                                       [BASIS_CONSENT] = "您的授权",
                                                       [BASIS_CONTRACT] = "订立、履行合同",
                                                       [BASIS_DUTY] = "法律的要求"};
    struct retention_end_date_calculation p = {.catalog = x->bank->catalog};
    for (size_t i = 0; i < s->loan->rows.records_n; i++) {
        const struct voucher_record *r = &s->loan->rows.records[i];
        if (bytes_eq(r->kind, kind->name) &&
            (r == s->party.party || is_record_of_data_subject(s, r)))
            TRY(search_by_uuid(x->db, r->id, extend_retention_end_for_record, &p));
    }
    if (p.records_n == 0) return GZ_OK;
    /* The ledger's own label and ground would reveal a suit. */
    const bool         is_ledger = bytes_eq(kind->name, BYTES_LIT(LEDGER_KIND));
    const struct bytes label = is_ledger ? BYTES_LIT("合同编号和当事人信息") : kind->label,
                       law = is_ledger ? BYTES_LIT("个人信息保护法第十三条第一款第二项")
                                       : kind->legal_ground;
    json_t *row = json_pack("{ss% sI ss ss% so}", "name", label.p, label.n, "count",
                            (json_int_t)p.records_n, "ground", grounds[kind->basis], "law", law.p,
                            law.n, "until", json_of_date(date_of_days(p.last_retention_day)));
    return json_append(list, row);
}

/* --- listing the staff's accesses to a person's data ------------------------------------------ */

/* Returns the purpose shown to the customer for a staff member's access to the customer's data.
 * Viewing a loan and preparing its suit get the same text, so that no suit is revealed. */
static const char *access_purpose_text_for_customer(enum act staff_action)
{
    static const char *const purposes[][2] = {
        {"consent.", "办理授权或个人信息请求"}, {"grievance.", "处理投诉"},
        {"compensation.", "办理补偿"},          {"process.", "查看投诉或补偿"},
        {"evidence.", "查阅或出具存证"},        {"export.", "经审批导出"},
        {"reveal", "查看完整的号码或地址"}};
    for (size_t i = 0; staff_action != ACT_NONE && i < COUNT_OF(purposes); i++)
        if (bytes_starts(bytes_str(permission_of(staff_action)->name), bytes_str(purposes[i][0])))
            return purposes[i][1];
    return "贷后管理";
}

static enum gz_err add_staff_access_to_list(void *list, const struct audited_loan_access *access)
{
    DEFER(json_unref) json_t *row = json_pack(
        "{so ss ss ss}", "on", json_of_date(access->date), "unit", "银行", "role",
        role_label(access->role), "purpose", access_purpose_text_for_customer(access->act));
    json_member_set(row, "unit", access->sub_branch);
    for (size_t i = json_array_size(list); i-- > 0;) {
        const json_t *earlier = json_array_get(list, i);
        if (json_equal(earlier, row)) return GZ_OK;
        if (!json_member_is(earlier, "on", json_member_str(row, "on"))) break;
    }
    return json_array_append(list, row) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err personal_data_build_summary_json(const struct privacy_request_context *x,
                                             const struct data_subject *s, json_t **out)
{
    *out = json_pack("{s[] s[]}", "kept", "looks");
    if (*out == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < catalog_count_kinds(x->bank->catalog); i++)
        TRY(add_stored_data_category(x, s, catalog_kind_at(x->bank->catalog, i),
                                     json_object_get(*out, "kept")));
    return audit_visit_accesses_to_loan(x->db, bytes_str(s->loan->matter), add_staff_access_to_list,
                                        json_object_get(*out, "looks"));
}

/* --- the customer's copy of personal data ----------------------------------------------------- */

/* Files and the fields that name staff are left out of the copy of personal data that a customer
 * receives. */
static bool is_field_in_personal_data_export(const struct voucher_record *r,
                                             const struct kind_field     *f)
{
    if (f->type == FIELD_FILE ||
        spaced_list_contains_word(BYTES_LIT("collected_by corrected_by operator"), f->name))
        return false;
    return is_record_about_single_person(r) || party_may_see_record_field(r->kind, f->name);
}

static enum gz_err add_record_to_personal_data_export(const struct privacy_request_context *x,
                                                      const struct data_subject            *s,
                                                      const struct voucher_record *r, json_t *list)
{
    DEFER(wiped_buf_fini) struct buf    certificate = {0};
    DEFER(pool_fini) struct memory_pool names = {0};
    const struct kind                  *kind = catalog_kind(x->bank->catalog, r->kind);
    json_t *copy = json_pack("{ss% ss% ss% s[]}", "id", r->id.p, r->id.n, "kind", r->kind.p,
                             r->kind.n, "name", r->kind_label.p, r->kind_label.n, "fields");
    TRY(json_append(list, copy));
    for (size_t i = 0; kind != NULL && i < kind->fields_n; i++) {
        const struct kind_field *f = &kind->fields[i];
        const char              *name = pool_copy_string(&names, f->name);
        const struct bytes       value = loan_field_value(s->loan, r, name);
        if (value.n == 0 || !is_field_in_personal_data_export(r, f)) continue;
        json_t *field = json_pack("{ss ss% ss%}", "name", name, "label", f->label.p, f->label.n,
                                  "value", value.p, value.n);
        TRY(json_append(json_object_get(copy, "fields"), field));
    }
    const enum gz_err e = issue_record_certificate_for_party(x->bank, x->db, r->id, &certificate);
    json_member_set(copy, "certificate", buf_bytes(&certificate));
    return e == GZ_OK || e == GZ_BUSY ? pool_check_for_failed_allocation(&names) : e;
}

enum gz_err personal_data_build_export_json(const struct privacy_request_context *x,
                                            const struct data_subject *s, json_t **out)
{
    TRY(personal_data_build_summary_json(x, s, out));
    json_member_set(*out, "name", s->name);
    json_member_set(*out, "contract_no", data_subject_contract_no(s));
    TRY(json_put(*out, "records", json_array()));
    for (size_t i = 0; i < s->loan->rows.records_n; i++) {
        const struct voucher_record *r = &s->loan->rows.records[i];
        if (is_record_of_data_subject(s, r))
            TRY(add_record_to_personal_data_export(x, s, r, json_object_get(*out, "records")));
    }
    return GZ_OK;
}
