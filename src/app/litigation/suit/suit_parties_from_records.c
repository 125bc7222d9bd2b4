#include "app/litigation/suit/suit_parties_from_records.h"

#include <stdlib.h>
#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/stated_security.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/ledger_conflict.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/loan_paper.h"
#include "app/loan/party_classification.h"
#include "base/text.h"
#include "base/words.h"
#include "document/imported_record.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/repayment_method_wording.h"

static void copy_person_fields(json_t *to, const struct loan_facts *f,
                               const struct voucher_record *r, const char *name_field)
{
    json_member_set(to, "name", loan_field_value(f, r, name_field));
    json_member_set(to, "id_number", loan_field_value(f, r, "id_number"));
    json_member_set(to, "people", loan_field_value(f, r, "people"));
    json_member_set(to, "address", loan_field_value(f, r, "address"));
}

static json_t *legal_representative_of_firm(const struct loan_facts     *f,
                                            const struct voucher_record *r)
{
    json_t *head = json_object();
    json_member_set(head, "name", loan_field_value(f, r, "person.name"));
    json_member_set(head, "post", loan_field_value(f, r, "person.post"));
    json_member_set(head, "phone", loan_field_value(f, r, "phone"));
    return head;
}

static bool is_record_field_corrected(const struct loan_facts *f, const struct voucher_record *r,
                                      const char *field)
{
    const struct voucher_text value = loan_field_value_and_its_correction(f, r, field);
    return value.by != NULL && !bytes_eq(value.text, value.original);
}

static json_t *build_defendant_from_record(const struct loan_facts     *f,
                                           const struct voucher_record *r, const char *role,
                                           const char *kind)
{
    json_t *d = json_pack("{s:s, s:s}", "role", role, "kind", kind);
    if (strcmp(kind, "person") == 0) copy_person_fields(d, f, r, "name");
    else {
        json_member_set(d, "name", loan_field_value(f, r, "name"));
        json_member_set(d, "credit_code", loan_field_value(f, r, "credit_code"));
        json_member_set(d, "address", loan_field_value(f, r, "address"));
    }
    if (strcmp(kind, "firm") == 0) {
        json_object_set_new(d, "head", legal_representative_of_firm(f, r));
        json_member_set(d, "type", loan_field_value(f, r, "enterprise.type"));
        json_member_set(d, "ownership", loan_field_value(f, r, "enterprise.ownership"));
    }
    if (strcmp(kind, "trader") == 0) {
        /* If a sole trader's licence has no trade name (字号), the record repeats the owner's name
         * there. */
        if (bytes_eq(loan_field_value(f, r, "name"), loan_field_value(f, r, "person.name")))
            json_object_del(d, "name");
        json_t                     *proprietor = json_object();
        const struct recorded_field number = party_find_operator_number(f, r);
        copy_person_fields(proprietor, f, r, "person.name");
        json_member_set(proprietor, "id_number", loan_field_value(f, number.record, number.field));
        json_object_set_new(d, "operator", proprietor);
    }
    json_member_set(d, "phone", loan_field_value(f, r, "phone"));
    json_member_set(d, "service_address", stated_security_text(f, r, "service_address"));
    json_member_set(d, "e_service", loan_field_value(f, r, "e_service"));
    /* Flag corrected contact details. Court documents normally call the telephone number and
     * service address "agreed in the contract", which may be untrue after a correction. */
    if (is_record_field_corrected(f, r, "phone") ||
        is_record_field_corrected(f, r, "service_address"))
        json_object_set_new(d, "is_contact_corrected", json_true());
    return d;
}

/* Returns the guarantee's terms from the guarantor's record, or NULL if the record lacks the mode
 * (joint or general). */
static json_t *guarantee_terms_from_record(const struct loan_facts     *f,
                                           const struct voucher_record *r)
{
    const struct bytes mode = loan_field_value(f, r, "guarantee.mode");
    const struct bytes recorded_day = loan_field_value(f, r, "guarantee.signed_on");
    uint64_t           months = 0;
    struct date        day;
    if (mode.n == 0) return NULL;
    json_t *g =
        json_pack("{s:s}", "mode", bytes_eq(mode, BYTES_LIT("一般保证")) ? "general" : "joint");
    /* A source system names a guarantee's title and day if they are not the loan contract's, and
     * the reviewer confirms that. A sheet's silence says nothing. LAW 民法典#685 */
    const enum stated_answer in_contract = stated_security_in_contract(f, r);
    const bool               is_imported = voucher_is_imported(r);
    const bool               is_clause =
        in_contract == STATED_YES || (in_contract == STATED_NOTHING && !is_imported);
    const bool has_contracts_day = recorded_day.n == 0 && (is_clause || !is_imported);
    if (is_clause) json_object_set_new(g, "in_contract", json_true());
    if (in_contract == STATED_NO)
        json_member_set(g, "title", bytes_str(loan_paper_labels[LOAN_PAPER_GUARANTEE]));
    json_member_set(g, "title", stated_security_text(f, r, "guarantee.title"));
    json_member_set(g, "max", loan_field_value(f, r, "guarantee.max"));
    if (loan_field_value(f, r, "guarantee.max").n == 0 &&
        stated_security_has_maximum(f, r) == STATED_YES)
        json_object_set_new(g, "lacks_max", json_true());
    if (loan_parse_beijing_date(has_contracts_day
                                    ? loan_field_value(f, loan_first_contract(f), "occurred_at")
                                    : recorded_day,
                                &day) == GZ_OK)
        json_object_set_new(g, "signed_on", json_of_date(day));
    if (text_to_u64(loan_field_value(f, r, "guarantee.months"), INT32_MAX, &months) == GZ_OK)
        json_object_set_new(g, "months", months == 0 ? json_null() : json_integer((int)months));
    return g;
}

static json_t *defendant_from_party_record(const struct loan_facts     *f,
                                           const struct voucher_record *r)
{
    const struct party_role_and_type k = party_role_and_type_of(f, r);
    if (k.role == NULL) return NULL;
    json_t *d = build_defendant_from_record(f, r, k.role, k.kind);
    json_t *guarantee = strcmp(k.role, "guarantor") == 0 ? guarantee_terms_from_record(f, r) : NULL;
    if (guarantee != NULL) json_object_set_new(d, "guarantee", guarantee);
    return d;
}

static enum obligation_ground ground_of_defendant(const json_t *defendant)
{
    enum obligation_ground ground = 0;
    while (ground < GROUNDS && !json_member_is(defendant, "role", loan_obligations_roles[ground]))
        ground++;
    return ground;
}

/* Staff type in what is missing, so a field that they leave empty erases nothing. */
static bool is_typed_by_staff(const struct voucher_record *r)
{
    return bytes_eq(voucher_recorded(r, BYTES_LIT("source_system")), BYTES_LIT(ENTERED_SYSTEM));
}

static void fill_gaps(json_t *defendant, const json_t *from)
{
    const char *guarantee = ground_of_defendant(defendant) == GROUND_GUARANTOR ? "guarantee" : NULL;
    for (const char *const *member =
             WORDS("address", "phone", "service_address", "people", guarantee);
         *member != NULL; member++) {
        json_t *own = json_object_get(defendant, *member), *other = json_object_get(from, *member);
        if (own == NULL) (void)json_object_set(defendant, *member, other);
        else (void)json_object_update_missing(own, other);
    }
}

/* Returns the defendant's identity number or credit code, as `id_field` selects. A sole trader
 * without a trade name is sued in the owner's name, and so has the owner's identity number. */
static const char *defendant_id_number(const json_t *defendant, const char *id_field)
{
    const json_t *proprietor = json_object_get(defendant, "operator");
    const bool    uses_operator_id =
        json_object_get(defendant, "name") == NULL && strcmp(id_field, "id_number") == 0;
    return json_string_value(
        json_object_get(uses_operator_id && proprietor != NULL ? proprietor : defendant, id_field));
}

/* Adds a defendant to the list. A party with several records appears once, with the data last
 * recorded. A borrower who also gave security keeps the role of borrower. */
static void add_or_update_defendant(json_t *defendants, json_t *defendant, bool is_typed)
{
    static const char *const numbers[] = {"credit_code", "id_number"};
    for (size_t i = 0; i < json_array_size(defendants); i++)
        for (size_t k = 0; k < COUNT_OF(numbers); k++) {
            const char *number = defendant_id_number(defendant, numbers[k]);
            const char *other = defendant_id_number(json_array_get(defendants, i), numbers[k]);
            if (number == NULL || other == NULL || strcmp(number, other) != 0) continue;
            const json_t *known = json_array_get(defendants, i);
            if (is_typed) fill_gaps(defendant, known);
            if (ground_of_defendant(known) < ground_of_defendant(defendant)) json_decref(defendant);
            else json_array_set_new(defendants, i, defendant);
            return;
        }
    json_array_append_new(defendants, defendant);
}

const char *suit_parties_ledger_key(const json_t *party)
{
    const char *kept = json_member_str(party, LEDGER_PARTY_KEY);
    return kept[0] != 0 ? kept : defendant_id_number_or_name(party);
}

static json_t *find_defendant_of_record(const struct loan_facts *f, const struct voucher_record *r,
                                        const json_t *list)
{
    if (!record_is_current_and_of_kind(f, r, "loan.party")) return NULL;
    const struct bytes number = party_id_or_credit_code(f, r);
    JSON_EACH(d, list)
        if (id_numbers_match(bytes_str(defendant_id_number_or_name(d)),
                             number.n > 0 ? number : loan_field_value(f, r, "name")))
            return d;
    return NULL;
}

/* A ledger may know a party by name alone, which a correction of his record may have changed. */
static json_t *find_ledger_party(const struct loan_facts *f, const json_t *list, const char *key)
{
    json_t *known = json_array_get(list, defendant_find_index(f, list, key));
    JSON_EACH(d, list)
        if (known == NULL && strcmp(defendant_name(d), key) == 0) known = d;
    LOAN_RECORD_EACH(r, f)
        if (known == NULL && bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("name")), key))
            known = find_defendant_of_record(f, r, list);
    return known;
}

/* The records that came with the contract describe a party in full, and a ledger adds nothing. */
static bool came_with_contract(const struct loan_facts *f, const json_t *list, const json_t *d)
{
    LOAN_RECORD_EACH(r, f)
        if (loan_first_contract(f) != NULL && !is_typed_by_staff(r) &&
            find_defendant_of_record(f, r, list) == d)
            return true;
    return false;
}

/* A record that makes the ledger's borrower a mortgagor gives him a second role. */
static void add_ledger_defendants(const struct loan_facts *f, const struct voucher_record *r,
                                  json_t *list)
{
    DEFER(json_unref) json_t *named = json_parse(loan_field_value(f, r, "parties"));
    JSON_EACH(d, named) {
        const char *key = defendant_id_number_or_name(d);
        if (key[0] == 0) continue;
        json_t *known = find_ledger_party(f, list, key);
        if (known == NULL) json_array_append(list, known = d);
        else if (came_with_contract(f, list, known)) continue;
        if (ground_of_defendant(d) < ground_of_defendant(known))
            json_member_set(known, "role",
                            bytes_str(loan_obligations_roles[ground_of_defendant(d)]));
        if (known != d) fill_gaps(known, d);
        (void)json_object_update_missing_new(
            known, json_pack("{s:s}", LEDGER_PARTY_KEY, suit_parties_ledger_key(d)));
    }
}

json_t *suit_defendants_from_records(const struct loan_facts *f)
{
    json_t                                            *list = json_array();
    DEFER(ledger_conflict_fini) struct ledger_conflict conflict = ledger_conflict_find(f);
    const struct voucher_record **rows = calloc(f->rows.records_n + 1, sizeof(void *));
    /* Superseded records are skipped, because they may name the wrong person. */
    const size_t n = rows == NULL ? 0 : voucher_list(&f->rows, "loan.party", 0, "", rows);
    for (size_t i = 0; list != NULL && i < n; i++) {
        if (ledger_conflict_excludes(&conflict, rows[i])) continue;
        json_t *d = defendant_from_party_record(f, rows[i]);
        if (d != NULL) add_or_update_defendant(list, d, is_typed_by_staff(rows[i]));
    }
    free((void *)rows);
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (record_is_current_and_of_kind(f, &f->rows.records[i], LEDGER_KIND))
            add_ledger_defendants(f, &f->rows.records[i], list);
    return list;
}

static enum gz_err set_date_field(json_t *object, const char *member, struct bytes text)
{
    struct date day;
    TRY(loan_parse_beijing_date(text, &day));
    return json_put(object, member, json_of_date(day));
}

static json_t *contract_clauses_from_record(const struct loan_facts     *f,
                                            const struct voucher_record *contract)
{
    static const char *const clauses[][2] = {{"acceleration", "clause.acceleration"},
                                             {"costs", "clause.costs"},
                                             {"service", "clause.service"}};
    json_t                  *out = json_object();
    for (size_t i = 0; i < COUNT_OF(clauses); i++)
        json_member_set(out, clauses[i][0], loan_field_value(f, contract, clauses[i][1]));
    return out;
}

static const char *place_of_signing_for_online_channel(struct bytes channel)
{
    if (bytes_eq(channel, BYTES_LIT("手机银行"))) return "手机银行（线上签订）";
    if (bytes_eq(channel, BYTES_LIT("网上银行"))) return "网上银行（线上签订）";
    return NULL; /* for a contract signed in person, staff enter the place */
}

enum gz_err suit_contract_from_record(const struct loan_facts *f, json_t **out)
{
    const struct voucher_record                        *r = loan_first_contract(f);
    const struct repayment_method_as_shown_in_complaint method =
        repayment_method_from_bank_text(loan_field_value(f, r, "repayment_method"));
    const char *place = place_of_signing_for_online_channel(loan_field_value(f, r, "channel"));
    json_t     *c = json_object();
    *out = c;
    if (c == NULL) return GZ_MEMORY;
    if (r == NULL && loan_contract_or_ledger(f) != NULL)
        return json_put(
            c, "no", json_of_bytes(loan_field_value(f, loan_contract_or_ledger(f), "contract_no")));
    json_member_set(c, "no", loan_field_value(f, r, "contract_no"));
    if (place != NULL) json_object_set_new(c, "place", json_string(place));
    json_member_set(c, "amount", loan_field_value(f, r, "amount"));
    json_member_set(c, "method", method.court_form_label);
    json_member_set(c, "bp", loan_field_value(f, r, "rate_bp"));
    json_object_set_new(c, "clauses", contract_clauses_from_record(f, r));
    /* An import may not know the day of signing. The draft's validation then asks for it. */
    const struct bytes signed_on = loan_field_value(f, r, "occurred_at");
    if (r == NULL || signed_on.n > 0) TRY(set_date_field(c, "signed_on", signed_on));
    TRY(set_date_field(c, "from", loan_field_value(f, r, "term.start")));
    return set_date_field(c, "to", loan_field_value(f, r, "term.end"));
}
