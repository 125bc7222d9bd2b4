#include "app/procedure/compliance_form_input.h"

#include <stdio.h>

#include "app/loan/loan_facts_from_records.h"
#include "app/loan/loan_access_scope.h"
#include "app/procedure/case_questions.h"
#include "app/procedure/case_recusal.h"
#include "app/procedure/claim_payment.h"
#include "app/record/loan_number.h"
#include "app/record/lookup_hash.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "store/evidence/joined_matter.h"
#include "store/people/exit_customer.h"

enum gz_err compliance_case_check_party(struct db *db, const struct procedure_row *row)
{
    uint8_t person[PERSON_HASH_SIZE];
    int64_t loan_id;
    if (row->matter_id == 0 || row->person[0] == 0) return GZ_OK;
    TRY(text_from_hex(bytes_str(row->person), person, sizeof person));
    TRY(joined_matter_loan(db, row->matter_id, &loan_id));
    return person_loan_check(db, person, loan_id);
}

enum gz_err compliance_case_check_access(const struct compliance_user_context *u,
                                         const struct procedure_row           *row)
{
    const bool is_public = row->kind == PROCEDURE_INCIDENT || row->kind == PROCEDURE_EXIT;
    uint8_t    person[PERSON_HASH_SIZE];
    struct shutdown_notice_counts customer_counts;
    if (!compliance_user_is_customer(u)) {
        if (row->matter_id != 0)
            return loan_check_user_access(u->bank, u->db, &u->permit, row->matter_id);
        return is_public ||
                       permission_target_is_in_scope(&u->permit, &(struct permission_target){0})
                   ? GZ_OK
                   : GZ_MISSING;
    }
    if (row->kind != PROCEDURE_EXIT)
        return strcmp(row->person, u->account->name) == 0 ? compliance_case_check_party(u->db, row)
                                                          : GZ_MISSING;
    TRY(text_from_hex(bytes_str(u->account->name), person, sizeof person));
    TRY(count_customers_by_shutdown_notice_state(u->db, person, &customer_counts));
    return customer_counts.unsent < customer_counts.customers_n ? GZ_OK : GZ_MISSING;
}

enum gz_err append_contract_number_of_loan(const struct compliance_user_context *u,
                                           int64_t matter_id, struct buf *out)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    struct matter                            m;
    TRY(matter_get_id(u->db, matter_id, &m));
    TRY(loan_facts_read_contract(u->bank, u->db, false, bytes_str(m.handle), &facts));
    const struct voucher_record *contract = loan_contract_or_ledger(&facts);
    return contract == NULL ? GZ_OK
                            : buf_add(out, loan_field_value(&facts, contract, "contract_no"));
}

struct loans_of_person {
    size_t  n;
    int64_t ids[PERSON_LOANS_MAX];
};

static enum gz_err add_loan_id_to_list(void *ctx, const struct person_loan *p)
{
    struct loans_of_person *l = ctx;
    if (l->n == 0 || l->ids[l->n - 1] != p->matter_id) l->ids[l->n++] = p->matter_id;
    return GZ_OK;
}

/* Lists the customer's contract numbers. An unreadable loan is left out, because it must not
 * prevent a complaint. */
static enum gz_err list_customer_contract_numbers(const struct compliance_user_context *u,
                                                  json_t                               *out)
{
    struct loans_of_person loans = {0};
    uint8_t                person[PERSON_HASH_SIZE];
    TRY(text_from_hex(bytes_str(u->account->name), person, sizeof person));
    TRY(person_list_loan_roles(u->db, person, add_loan_id_to_list, &loans));
    for (size_t i = 0; i < loans.n; i++) {
        DEFER(buf_fini) struct buf number = {0};
        if (append_contract_number_of_loan(u, loans.ids[i], &number) == GZ_OK && number.n > 0)
            json_array_append_new(out, json_stringn((const char *)number.p, number.n));
    }
    return GZ_OK;
}

/* Converts a typed contract number to the loan's random internal ID. Customers need no access
 * check, because the form offers only their own contracts. */
static enum gz_err parse_contract_number_form_value(struct form_value *v)
{
    const struct compliance_user_context *u = v->form->ctx;
    struct matter                         m;
    int64_t                               id = 0;
    enum gz_err e = loan_number_search(u->bank, u->db, BYTES_LIT(""), v->text, &id);
    if (e == GZ_OK && !compliance_user_is_customer(u))
        e = loan_check_user_access(u->bank, u->db, &u->permit, id);
    if (e == GZ_MISSING) return form_reject_value(v, "不存在，或属于其他支行：请核对");
    TRY(e);
    TRY(matter_get_id(u->db, id, &m));
    return form_set_value(v, json_string(m.handle));
}

static enum gz_err parse_person_id_form_value(struct form_value *v)
{
    const struct compliance_user_context *u = v->form->ctx;
    struct loans_of_person                loans = {0};
    uint8_t                               person[PERSON_HASH_SIZE];
    char                                  hex[2 * PERSON_HASH_SIZE + 1];
    if (text_from_hex(v->text, person, sizeof person) != GZ_OK)
        lookup_hash_person(u->bank, v->text, person);
    text_to_hex(BYTES_OF(person), hex);
    TRY(person_list_loan_roles(u->db, person, add_loan_id_to_list, &loans));
    for (size_t i = 0; i < loans.n; i++)
        if (loan_check_user_access(u->bank, u->db, &u->permit, loans.ids[i]) == GZ_OK)
            return form_set_value(v, json_string(hex));
    return form_reject_value(v, "不属于本机构的借款人或担保人：请核对");
}

struct staff_name_search {
    struct bytes   name;
    size_t         n;
    struct account found;
};

static enum gz_err count_account_if_name_matches(void *ctx, const struct account *a)
{
    struct staff_name_search *s = ctx;
    if (role_is_customer_or_party(a->role)) return GZ_OK;
    if (!bytes_eq(s->name, bytes_str(a->name)) && !bytes_eq(s->name, bytes_str(a->person)))
        return GZ_OK;
    s->found = *a;
    s->n++;
    return GZ_OK;
}

static enum gz_err find_staff_by_name(struct form_value *v, struct staff_name_search *s)
{
    const struct compliance_user_context *u = v->form->ctx;
    TRY(account_list_staff(u->db, count_account_if_name_matches, s));
    return s->n == 1 ? GZ_OK : form_reject_value(v, "查无此人，或有重名：请填写登录名");
}

static enum gz_err read_case_handler_name(struct form_value *v)
{
    struct staff_name_search s = {.name = v->text};
    TRY(find_staff_by_name(v, &s));
    if (s.found.is_disabled || !account_role_allows(&s.found, ACT_GRIEVANCE_HANDLE))
        return form_reject_value(v, "须为在用的消保岗或负责人账号");
    return form_set_value(v, json_string(s.found.name));
}

/* Returns the text from *at up to the next separator of names, and moves *at past it. */
static struct bytes take_name(struct bytes text, size_t *at)
{
    static const uint32_t separators[] = {' ', ',', ';', U'、', U'，', U'；', 0x3000};
    const size_t          from = *at;
    while (*at < text.n) {
        const size_t   end = *at;
        const uint32_t rune = text_next_rune(text, at);
        for (size_t i = 0; i < COUNT_OF(separators); i++)
            if (rune == separators[i]) return bytes_slice(text, from, end);
    }
    return bytes_slice(text, from, text.n);
}

static enum gz_err read_staff_names(struct form_value *v)
{
    DEFER(json_unref) json_t *names = json_array();
    const bool                is_nobody = bytes_eq(v->text, BYTES_LIT("无"));
    for (size_t at = 0; !is_nobody && at < v->text.n;) {
        struct staff_name_search s = {.name = take_name(v->text, &at)};
        if (s.name.n == 0) continue;
        TRY(find_staff_by_name(v, &s));
        json_array_append_new(names, json_string(s.found.name));
    }
    return form_set_value(v, json_incref(names));
}

static enum gz_err check_account_digits(struct form_value *v)
{
    const char *digits = json_string_value(v->json);
    if (strlen(digits) == CLAIM_ACCOUNT_DIGITS && strspn(digits, "0123456789") == strlen(digits))
        return GZ_OK;
    return form_reject_value(v, "应为账号的后 4 位数字");
}

static enum gz_err parse_time_form_value(struct form_value *v)
{
    char        text[TIME_TEXT_SIZE] = "";
    struct time at;
    if (v->text.n == strlen("2026-03-05 09:30"))
        (void)snprintf(text, sizeof text, "%.10sT%.5s:00+08:00", (const char *)v->text.p,
                       (const char *)v->text.p + DATE_TEXT_SIZE);
    if (time_decode(bytes_str(text), &at) != GZ_OK || at.s <= 0)
        return form_reject_value(v, "应写作 2026-03-05 09:30");
    return form_set_value(v, json_string(text));
}

static enum gz_err parse_integer_form_value(struct form_value *v)
{
    return form_set_value(v, json_integer(v->number));
}

static enum gz_err parse_boolean_form_value(struct form_value *v)
{
    return form_set_value(v, json_boolean(v->number != 0));
}

static void add_incident_fact_fields(struct form *form)
{
    json_t *facts = json_object();
    for (size_t i = 0; i < INCIDENT_FACTS; i++) {
        const struct incident_fact_definition *x = &incident_facts[i];

        const struct form_field f = {
            x->key,
            x->label,
            .type = x->is_flag ? TYPED_CHOICE : TYPED_WHOLE,
            .is_optional = true,
            .choices = x->is_flag ? yes_no_choices : NULL,
            .max = i == INCIDENT_FACT_ORDERED ? INCIDENT_LOWEST_GRADE - 1 : INT32_MAX,
            .check = x->is_flag ? parse_boolean_form_value : parse_integer_form_value};
        form_declare_and_read_field(form, &f, NULL);
        json_object_set(facts, x->key, json_object_get(form->values, x->key));
        json_object_del(form->values, x->key);
    }
    json_object_set_new(form->values, "facts", facts);
}

static enum gz_err offer_question(const struct compliance_user_context *u,
                                  const struct compliance_case         *c,
                                  const struct compliance_event_field *m, struct form *form)
{
    DEFER(case_question_offer_fini) struct case_question_offer o = {0};
    struct form_field                                          f = m->field;
    TRY(case_questions_offer(u, c, m->question, &o));
    if (!o.is_asked) return GZ_OK;
    f.is_optional = !o.is_required;
    f.options = o.options;
    if (o.options != NULL) f.type = TYPED_CHOICE;
    TRY(buf_add_byte(&o.initial, 0));
    form_declare_and_read_field(form, &f, o.initial.n > 1 ? (const char *)o.initial.p : NULL);
    return GZ_OK;
}

static enum gz_err add_event_field_to_form(const struct compliance_user_context *u,
                                           const struct compliance_case         *c,
                                           const struct compliance_event_field  *m,
                                           struct form                          *form)
{
    static enum gz_err (*const readers[])(struct form_value *) = {
        [SLOT_ACCOUNT] = check_account_digits,      [SLOT_LOAN] = parse_contract_number_form_value,
        [SLOT_PERSON] = parse_person_id_form_value, [SLOT_LOSS] = parse_boolean_form_value,
        [SLOT_INTEGER] = parse_integer_form_value,  [SLOT_TIME] = parse_time_form_value,
        [SLOT_ASSIGNEE] = read_case_handler_name,   [SLOT_AGAINST] = read_staff_names,
        [SLOT_CLEARED] = read_staff_names};
    DEFER(json_unref) json_t *contracts = json_array();
    struct form_field         f = m->field;
    f.check = readers[m->slot];
    if (c != NULL && m->question != QUESTION_NONE) return offer_question(u, c, m, form);
    if (compliance_user_is_customer(u) && m->customer_default != NULL) {
        const char *answer = m->slot == SLOT_PERSON ? u->account->name : m->customer_default;
        if (answer[0] != 0) json_object_set_new(form->values, f.key, json_string(answer));
        return GZ_OK;
    }
    if (compliance_user_is_customer(u) && m->slot == SLOT_LOAN) {
        TRY(list_customer_contract_numbers(u, contracts));
        if (json_array_size(contracts) == 0) return GZ_OK;
        f.type = TYPED_CHOICE;
        f.options = contracts;
    }
    const bool proposes_user =
        m->slot == SLOT_ASSIGNEE && c != NULL && !case_recusal_entered_case(c, u->account);
    form_declare_and_read_field(form, &f,
                                proposes_user ? u->account->name
                                              : json_string_value(json_array_get(contracts, 0)));
    return GZ_OK;
}

/* Answers are read without a case. The step then checks them against the case in its transaction.
 */
enum gz_err compliance_form_add_fields(const struct compliance_user_context *u,
                                       const struct compliance_case         *c,
                                       const struct compliance_event_form *f, struct form *form)
{
    static const struct form_field remark = {"reason", "备注", .is_optional = true, .max = 500};
    bool                           has_reason = false;
    form->values = json_object();
    for (const struct compliance_event_field *m = f->fields; m->field.key != NULL; m++) {
        struct compliance_event_field shown = *m;
        has_reason |= m->slot == SLOT_REASON;
        if (m->slot == SLOT_REASON && f->shows_reason_to_customer)
            shown.field.hint = "客户将看到原文";
        if (m->slot == SLOT_INCIDENT_FACTS) add_incident_fact_fields(form);
        else if (m->field.label != NULL) TRY(add_event_field_to_form(u, c, &shown, form));
    }
    if (!has_reason && !compliance_user_is_customer(u))
        form_declare_and_read_field(form, &remark, NULL);
    return form->failure;
}

enum gz_err compliance_form_read_answers(const struct compliance_user_context *u,
                                         const struct compliance_event_form *f, const json_t *body,
                                         json_t *event, struct buf *why)
{
    struct compliance_user_context reader = *u;
    DEFER(form_fini) struct form   form = {
        .body = body, .today = date_in_beijing(clock_now()), .ctx = &reader};
    TRY(compliance_form_add_fields(u, NULL, f, &form));
    TRY(form_finish_and_report_errors(&form, why));
    return json_object_update(event, form.values) == 0 ? GZ_OK : GZ_MEMORY;
}
