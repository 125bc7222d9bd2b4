#include "api/people/consent_and_privacy_view.h"

#include "app/litigation/suit/loan_parties.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/party_visible_records.h"
#include "app/record/intake_closed.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"

json_t *privacy_masked_text_json(const struct privacy_request_context *x, enum mask mask,
                                 struct bytes text)
{
    DEFER(wiped_buf_fini) struct buf shown = {0};
    const bool is_clear = x->is_on_phone || account_role_allows(x->user, ACT_CONSENT_ANSWER);
    if (mask_add(is_clear ? MASK_NONE : mask, text, &shown) != GZ_OK) return NULL;
    return json_of_bytes(buf_bytes(&shown));
}

struct loan_ids_of_person {
    int64_t ids[PERSON_LOANS_MAX];
    size_t  n;
};

static enum gz_err collect_loan_id_of_person(void *loans, const struct person_loan *p)
{
    struct loan_ids_of_person *l = loans;
    if (l->n == 0 || l->ids[l->n - 1] != p->matter_id) l->ids[l->n++] = p->matter_id;
    return GZ_OK;
}

enum gz_err data_subject_loans_json(const struct privacy_request_context *x,
                                    const uint8_t person[PERSON_HASH_SIZE], json_t **out)
{
    struct loan_ids_of_person loans = {0};
    TRY(person_list_loan_roles(x->db, person, collect_loan_id_of_person, &loans));
    *out = json_pack("{s[]}", "loans");
    for (size_t i = 0; i < loans.n; i++) {
        DEFER(loan_facts_fini) struct loan_facts         f = {0};
        DEFER(loan_customers_fini) struct loan_customers customers = {0};
        struct matter                                    m;
        TRY(matter_get_id(x->db, loans.ids[i], &m));
        TRY(loan_facts_read_party_records(x->bank, x->db, bytes_str(m.handle), &f));
        TRY(loan_customers_read(x->bank, x->db, &f, &customers));
        const struct person_role_in_loan *me = loan_customers_find(x->bank, &customers, person);
        if (me == NULL) continue;
        json_t *one = json_pack("{ss}", "id", m.handle);
        json_member_set(one, "contract_no", loan_field_value(&f, me->party, "contract_no"));
        TRY(json_append(json_object_get(*out, "loans"), one));
    }
    return GZ_OK;
}

static json_t *consent_items_json(struct consent_items items)
{
    json_t *list = json_array();
    POOL_EACH(item, items)
        json_array_append_new(list, json_stringn((const char *)item->p, item->n));
    return list;
}

/* Returns one version of a consent agreement's text, or NULL if the bank has not released that
 * version to customers. */
static json_t *agreement_text_json(struct all_consent_agreement_versions *texts, enum agreement a,
                                   struct bytes version)
{
    const struct consent_agreement_version *r = find_published_agreement_version(texts, a, version);
    if (r == NULL) return NULL;
    const struct agreement_version t = agreement_version_from_database_row(r, &texts->pool);
    return json_pack("{ss ss% ss ss ss so so}", "version", r->version, "sm3", t.sm3.p, t.sm3.n,
                     "scope", r->scope, "receivers", r->receivers, "body", r->body, "needed",
                     consent_items_json(t.required_items), "free",
                     consent_items_json(t.optional_items));
}

/* Adds to `out` the version and text of an agreement that the customer signed, and the ID of its
 * evidence record. Returns `out`. */
static json_t *add_agreement_version_and_text_to_json(const struct data_subject             *s,
                                                      struct all_consent_agreement_versions *texts,
                                                      enum agreement                         a,
                                                      const struct voucher_record *r, json_t *out)
{
    const struct bytes version =
        loan_field_value(s->loan, r, a == AGREEMENT_CONTRACT ? "template_version" : "version");
    json_t *text = agreement_text_json(texts, a, version);
    json_member_set(out, "version", version);
    json_member_set(out, "sm3", loan_field_value(s->loan, r, "template_sm3"));
    if (!s->has_ambiguous_borrower && party_may_see_record(s->loan, &s->party, r))
        json_member_set(out, "record", r->id);
    if (text != NULL) json_object_set_new(out, "text", text);
    return out;
}

static json_t *granted_consent_json(const struct data_subject             *s,
                                    struct all_consent_agreement_versions *texts,
                                    const struct granted_consent          *g)
{
    json_t *out = json_pack("{ss so so* so*}", "state", grant_state_keys[g->state], "from",
                            json_of_date(g->from), "until", json_of_date_unless_unset(g->until),
                            "withdrawn_on", json_of_date_unless_unset(g->withdrawn_on));
    json_member_set(out, "purposes", voucher_recorded(g->record, BYTES_LIT("purposes")));
    return add_agreement_version_and_text_to_json(s, texts, g->agreement, g->record, out);
}

static json_t *agreement_consents_json(const struct data_subject             *s,
                                       struct all_consent_agreement_versions *texts,
                                       enum agreement a, struct date today)
{
    /* Without a current text, no page offers the authorisation. */
    const struct agreement_version *current =
        intake_is_closed() ? NULL : agreement_version_in_force(texts->published, a, today);
    const struct granted_consent *first = data_subject_latest_consent(s, a);
    json_t                       *grants = json_array();
    POOL_EACH(g, s->grants)
        if (g->agreement == a && g != first)
            json_array_insert_new(grants, 0, granted_consent_json(s, texts, g));
    if (first != NULL) json_array_insert_new(grants, 0, granted_consent_json(s, texts, first));
    return json_pack("{ss ss ss so so*}", "key", agreement_keys[a], "name", agreement_title(a),
                     "state", grant_state_keys[first == NULL ? GRANT_NONE : first->state], "grants",
                     grants, "current",
                     current == NULL ? NULL : agreement_text_json(texts, a, current->version));
}

/* Says what an authorisation governs here: the kinds of record that intake refuses without it. The
 * sentence comes from the catalog that intake uses, so it promises nothing that is not enforced. */
static enum gz_err describe_governed_records(const struct catalog *catalog, enum agreement a,
                                             const char *opening, const char *otherwise,
                                             struct buf *out)
{
    for (size_t i = 0; i < catalog_count_kinds(catalog); i++) {
        const struct kind *k = catalog_kind_at(catalog, i);
        if (k->consent.agreement != a) continue;
        TRY(buf_add_str(out, out->n == 0 ? opening : "、"));
        TRY(buf_add(out, k->label));
        if (k->consent.contract_carries) TRY(buf_add_str(out, "（合同履行期间的除外）"));
    }
    return buf_add_str(out, out->n > 0 ? "。" : otherwise);
}

enum gz_err data_subject_consents_json(const struct privacy_request_context *x,
                                       const struct data_subject *s, json_t **out)
{
    DEFER(all_agreement_versions_fini) struct all_consent_agreement_versions texts = {0};
    const struct voucher_record *contract = loan_first_contract(s->loan);
    TRY(all_agreement_versions_read(x->db, &texts));
    *out = json_pack(
        "{so so s[]}", "name", privacy_masked_text_json(x, MASK_NAME, s->name), "contract_no",
        privacy_masked_text_json(x, MASK_LAST6, data_subject_contract_no(s)), "authorisations");
    TRY(json_put(*out, "party", json_string(data_subject_key_of(s).text)));
    json_member_set(*out, "role", s->party.role_label);
    if (intake_is_closed()) TRY(json_put(*out, "has_service_ended", json_true()));
    for (enum agreement a = AGREEMENT_BUSINESS; a < AGREEMENTS; a++) {
        DEFER(buf_fini) struct buf governs = {0};
        if (!data_subject_may_consent_to(s, a)) continue;
        TRY(describe_governed_records(x->bank->catalog, a, "有这项授权，本服务才接收这些记录：",
                                      "本服务只保存这项授权的记录，没有哪项功能取决于它。",
                                      &governs));
        json_t *one = agreement_consents_json(s, &texts, a, date_in_beijing(x->now));
        json_member_set(one, "governs", buf_bytes(&governs));
        TRY(json_append(json_object_get(*out, "authorisations"), one));
    }
    if (contract != NULL && !s->has_ambiguous_borrower && !s->party.has_no_record)
        json_object_set_new(*out, "contract",
                            add_agreement_version_and_text_to_json(s, &texts, AGREEMENT_CONTRACT,
                                                                   contract, json_object()));
    TRY(pool_check_for_failed_allocation(&texts.pool));
    return data_subject_add_privacy_requests(x, s, *out);
}

enum gz_err consent_withdrawal_effects_json(const struct privacy_request_context *x, json_t **out)
{
    static const char *const continuing[AGREEMENTS] = {
        [AGREEMENT_ENTERPRISE_CREDIT] = "还款情况仍然依法报送征信。",
        [AGREEMENT_PERSONAL_CREDIT] = "还款情况仍然依法报送征信。",
        [AGREEMENT_SENSITIVE_INFO] = "为了诉讼，银行仍会识别和使用它已经保存的证件照片。",
        [AGREEMENT_ENTITY_INFO] = "为了诉讼，银行仍会查询和使用经营和登记信息。"};
    static const char *const forbidden[AGREEMENTS] = {
        [AGREEMENT_BUSINESS] = "银行不能再凭这项授权，用您的资料办理新的业务。",
        [AGREEMENT_ENTERPRISE_CREDIT] = "银行不能再凭这项授权查企业的征信。",
        [AGREEMENT_PERSONAL_CREDIT] = "银行不能再凭这项授权查您的个人征信。",
        [AGREEMENT_SENSITIVE_INFO] = "银行不能再凭这项授权识别您的证件和人脸。",
        [AGREEMENT_ENTITY_INFO] = "银行不能再凭这项授权查经营和登记信息。"};
    DEFER(buf_fini) struct buf stopped = {0};
    enum agreement             a;
    TRY(agreement_type_from_request(x, &a));
    TRY(describe_governed_records(x->bank->catalog, a, "本服务不再接收撤回以后的这些记录：",
                                  "这件事由银行的其他系统办理，您在这里仍能查看贷款和记录。",
                                  &stopped));
    *out = json_pack(
        "{s[{ss ss+%} {ss ss+} {ss ss} {ss ss} {ss ss}]}", "effects", "name", "会停止的", "says",
        forbidden[a] == NULL ? "" : forbidden[a], stopped.p, stopped.n, "name", "不会变的", "says",
        "合同照常履行。还款、催收和诉讼依据的是合同和法律，不需要授权。",
        continuing[a] == NULL ? "" : continuing[a], "name", "银行的其他系统", "says",
        "本服务会记下您的撤回，但不能让银行的其他系统停下。请同时告诉贷款的支行。", "name",
        "以前的记录", "says", "已经存证的记录继续保存，不会删除。", "name", "其他贷款", "says",
        "其他贷款的授权需要分别撤回。以后再借款，可能要重新同意。");
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- listing a customer's requests about personal data ---------------------------------------- */

struct customer_data_request_collector {
    const struct privacy_request_context *x;
    const uint8_t                        *person;
    json_t                               *list;
};

static enum gz_err append_customer_data_request(void                               *requests,
                                                const struct personal_data_request *r)
{
    const struct customer_data_request_collector *o = requests;
    json_t                                       *answer = NULL;
    if (memcmp(r->row.person_hash, o->person, PERSON_HASH_SIZE) != 0) return GZ_OK;
    if (r->status.state == DATA_REQUEST_CLOSED)
        answer = json_pack("{so ss ss so}", "on",
                           json_of_date(date_in_beijing((struct time){.s = r->row.answered_s})),
                           "outcome", data_request_result_keys[r->row.outcome], "word",
                           wish_outcome_choices[r->row.outcome].word, "text",
                           privacy_masked_text_json(o->x, MASK_HIDDEN, bytes_str(r->answer_text)));
    json_t *one =
        json_pack("{ss ss ss so so so so*}", "number", r->number, "what",
                  data_request_type_keys[r->row.type], "name", data_wish_choices[r->row.type].word,
                  "text", privacy_masked_text_json(o->x, MASK_HIDDEN, bytes_str(r->text)), "on",
                  json_of_date(r->status.asked_on), "due",
                  json_of_date(personal_data_request_deadline(&r->status)), "answer", answer);
    return json_append(o->list, one);
}

enum gz_err data_subject_add_privacy_requests(const struct privacy_request_context *x,
                                              const struct data_subject *s, json_t *answer)
{
    struct customer_data_request_collector o = {x, s->person_hash, json_array()};
    TRY(json_put(answer, "requests", o.list));
    return personal_data_requests_each(x, REQUESTS_BY_LOAN, s->loan->matter_id,
                                       append_customer_data_request, &o);
}
