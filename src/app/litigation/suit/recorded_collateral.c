#include "app/litigation/suit/recorded_collateral.h"

#include "app/litigation/suit/ledger_securities.h"
#include "app/litigation/suit/stated_security.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/party_classification.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "document/imported_record.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan_event.h"
#include "litigation/security_wording.h"

/* Returns 抵押 or 质押 if the record describes collateral, or else NULL. */
static const char *kind_of_collateral(const struct loan_facts *f, const struct voucher_record *r)
{
    if (!record_is_current_and_of_kind(f, r, "loan.party")) return NULL;
    if (loan_field_value(f, r, "security.object").n == 0) return NULL;
    if (record_names_conflicting_borrower(f, r)) return NULL;
    const struct bytes role = loan_field_value(f, r, "role");
    if (bytes_eq(role, BYTES_LIT("抵押人"))) return security_wording_kinds[SECURED_BY_MORTGAGE];
    return bytes_eq(role, BYTES_LIT("出质人")) ? security_wording_kinds[SECURED_BY_PLEDGE] : NULL;
}

static bool describe_same_thing(const struct loan_facts *f, const struct voucher_record *a,
                                const struct voucher_record *b)
{
    return kind_of_collateral(f, a) == kind_of_collateral(f, b) &&
           bytes_eq(loan_field_value(f, a, "security.object"),
                    loan_field_value(f, b, "security.object"));
}

/* `name` stands for an owner who is not among the defendants. */
static enum gz_err add_owner(const struct loan_facts *f, const char *key, struct bytes name,
                             const json_t *defendants, struct buf *owners)
{
    const json_t *owner = json_array_get(defendants, defendant_find_index(f, defendants, key));
    DEFER(json_unref) json_t *label = defendant_unique_display_name(defendants, owner);
    if (owner != NULL) name = json_string_bytes(label);
    if (name.n == 0 || security_wording_has_owner(buf_bytes(owners), name)) return GZ_OK;
    TRY(buf_add_str(owners, owners->n > 0 ? SECURITY_OWNERS_SEPARATOR : ""));
    return buf_add(owners, name);
}

static enum gz_err add_recorded_owner(const struct loan_facts *f, const struct voucher_record *r,
                                      const json_t *defendants, struct buf *owners)
{
    DEFER(wiped_buf_fini) struct buf key = {0};
    const struct bytes               number = party_id_or_credit_code(f, r),
                                     name = loan_field_value(f, r, "name");
    TRY(buf_add(&key, number.n > 0 ? number : name));
    TRY(buf_add_byte(&key, 0));
    return add_owner(f, (const char *)key.p, name, defendants, owners);
}

/* A sheet's row has one maximum for all its things, and gives each of them a record. */
static bool shares_maximum(const struct loan_facts *f, const struct voucher_record *r)
{
    if (!voucher_is_imported(r) || loan_field_value(f, r, "security.max").n == 0) return false;
    LOAN_RECORD_EACH(other, f) {
        bool is_alike = voucher_is_imported(other) &&
                        kind_of_collateral(f, other) == kind_of_collateral(f, r) &&
                        !describe_same_thing(f, other, r);
        for (const char *const *field =
                 WORDS("name", "security.max", "security.signed_on", "security.fixed_on");
             is_alike && *field != NULL; field++)
            is_alike = bytes_eq(loan_field_value(f, other, *field), loan_field_value(f, r, *field));
        if (is_alike) return true;
    }
    return false;
}

/* A complaint denies what its item lacks, and a denial is an admission. So the item says 不详
 * wherever the record is silent. LAW 最高人民法院关于民事诉讼证据的若干规定#3 */
static void set_terms(const struct loan_facts *f, const struct voucher_record *r, json_t *item)
{
    const struct bytes       registered = loan_field_value(f, r, "security.registered");
    const struct bytes       max = loan_field_value(f, r, "security.max");
    const enum stated_answer has_maximum = stated_security_has_maximum(f, r);
    struct date              contracts_day;
    if (stated_security_in_contract(f, r) == STATED_YES) {
        json_object_set_new(item, "in_contract", json_true());
        if (loan_parse_beijing_date(loan_field_value(f, loan_first_contract(f), "occurred_at"),
                                    &contracts_day) == GZ_OK)
            json_object_set_new(item, "signed_on", json_of_date(contracts_day));
    }
    json_member_set(item, "signed_on", loan_field_value(f, r, "security.signed_on"));
    json_member_set(item, "max", max);
    json_member_set(item, "fixed_on", loan_field_value(f, r, "security.fixed_on"));
    if (max.n == 0 && has_maximum != STATED_NO)
        json_member_set(item, "is_max",
                        bytes_str(has_maximum == STATED_YES ? "是" : SECURITY_UNKNOWN));
    if (shares_maximum(f, r)) json_object_set_new(item, "is_max_shared", json_true());
    if (!bytes_eq(registered, BYTES_LIT("未登记")))
        json_member_set(item, "registered",
                        registered.n > 0 ? registered : BYTES_LIT(SECURITY_UNKNOWN));
}

static enum gz_err add_item(const struct loan_facts *f, const struct voucher_record *first,
                            const json_t *defendants, json_t *list)
{
    DEFER(wiped_buf_fini) struct buf owners = {0};
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!describe_same_thing(f, r, first)) continue;
        if (r < first) return GZ_OK; /* it is listed already */
        TRY(add_recorded_owner(f, r, defendants, &owners));
    }
    json_t *item = json_pack("{s:s}", "kind", kind_of_collateral(f, first));
    json_member_set(item, "owner", buf_bytes(&owners));
    json_member_set(item, "object", loan_field_value(f, first, "security.object"));
    set_terms(f, first, item);
    return json_append(list, item);
}

/* --- a ledger's collateral -------------------------------------------------------------------- */

static bool is_in_record(const struct loan_facts *f, const struct ledger_security *s)
{
    LOAN_RECORD_EACH(r, f)
        if (kind_of_collateral(f, r) == security_wording_kinds[s->kind] &&
            texts_compare_leniently(loan_field_value(f, r, "security.object"),
                                    bytes_str(s->object)) == TEXTS_SAME)
            return true;
    return false;
}

static bool is_unregistered(const struct ledger_security *s)
{
    return strcmp(s->terms[SECURITY_TERM_REGISTERED], "未登记") == 0;
}

static bool shares_maximum_in_ledger(struct ledger_securities all, const struct ledger_security *s)
{
    POOL_EACH(other, all) {
        bool is_alike = other != s && other->kind == s->kind && s->terms[SECURITY_TERM_MAX][0] != 0;
        for (size_t term = 0; term < SECURITY_TERMS; term++)
            is_alike &= strcmp(other->terms[term], s->terms[term]) == 0;
        if (is_alike) return true;
    }
    return false;
}

/* The item says 不详 where the ledger is silent, for the reason of set_terms. */
static enum gz_err add_ledger_item(const struct loan_facts *f, struct ledger_securities all,
                                   const struct ledger_security *s, const json_t *defendants,
                                   json_t *list)
{
    DEFER(wiped_buf_fini) struct buf owners = {0};
    POOL_EACH(key, s->owners) TRY(add_owner(f, *key, (struct bytes){0}, defendants, &owners));
    json_t *item = json_pack("{s:s, s:s, s:s}", "kind", security_wording_kinds[s->kind], "object",
                             s->object, "registered", SECURITY_UNKNOWN);
    json_member_set(item, "owner", buf_bytes(&owners));
    for (size_t term = 0; term < SECURITY_TERMS; term++)
        json_member_set(item, security_term_members[term], bytes_str(s->terms[term]));
    if (is_unregistered(s)) (void)json_object_del(item, "registered");
    if (s->terms[SECURITY_TERM_MAX][0] == 0)
        json_member_set(item, "is_max", BYTES_LIT(SECURITY_UNKNOWN));
    if (shares_maximum_in_ledger(all, s)) json_object_set_new(item, "is_max_shared", json_true());
    return json_append(list, item);
}

/* --- all of it -------------------------------------------------------------------------------- */

bool recorded_collateral_is_unregistered(const struct loan_facts *f, struct bytes object)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct ledger_securities      imported = ledger_securities_read(f, &pool);
    POOL_EACH(s, imported)
        if (bytes_equal_c_string(object, s->object) && is_unregistered(s) && !is_in_record(f, s))
            return true;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (kind_of_collateral(f, r) != NULL &&
            bytes_eq(loan_field_value(f, r, "security.object"), object) &&
            bytes_eq(loan_field_value(f, r, "security.registered"), BYTES_LIT("未登记")))
            return true;
    return false;
}

enum gz_err recorded_collateral_add(const struct loan_facts *f, const json_t *defendants,
                                    json_t *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *list = json_array();
    const struct ledger_securities      imported = ledger_securities_read(f, &pool);
    TRY(pool_check_for_failed_allocation(&pool));
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (kind_of_collateral(f, &f->rows.records[i]) != NULL)
            TRY(add_item(f, &f->rows.records[i], defendants, list));
    POOL_EACH(s, imported)
        if (!is_in_record(f, s)) TRY(add_ledger_item(f, imported, s, defendants, list));
    return json_array_size(list) == 0 ? GZ_OK : json_put(suit, "collateral", json_incref(list));
}
