#include "app/litigation/suit/loan_obligations.h"

#include <string.h>

#include "app/litigation/suit/mentioned_securities.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_parties_from_records.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/party_classification.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/person_identity.h"

const char *const loan_obligations_roles[GROUNDS] = {"borrower", "guarantor", "owner"};
const char *const loan_obligations_labels[GROUNDS] = {"借款人", "保证人", "抵押人或出质人"};

void loan_obligations_fini(struct loan_obligations *o)
{
    json_decref(o->merged);
    json_decref(o->details_from_contract);
    pool_fini(&o->pool);
    *o = (struct loan_obligations){0};
}

/* --- questions -------------------------------------------------------------------------------- */

const struct loan_obligation *loan_obligations_find(const struct loan_obligations *o,
                                                    const struct loan_person      *p,
                                                    enum obligation_ground         ground)
{
    POOL_EACH(one, o->obligations)
        if (one->person == p && one->ground == ground) return one;
    return NULL;
}

enum obligation_ground loan_obligations_main_ground(const struct loan_obligations *o,
                                                    const struct loan_person      *p)
{
    enum obligation_ground ground = 0;
    while (ground < GROUNDS && loan_obligations_find(o, p, ground) == NULL) ground++;
    return ground;
}

bool loan_obligations_is_succeeded(const struct loan_obligations *o, const struct loan_person *p)
{
    POOL_EACH(one, o->obligations)
        if (one->predecessor == p && !one->person->is_omitted) return true;
    return false;
}

bool loan_obligations_is_record_of(const struct loan_facts *f, const struct voucher_record *r,
                                   const struct loan_person *p)
{
    if (!record_is_current_and_of_kind(f, r, "loan.party")) return false;
    const struct bytes number = party_id_or_credit_code(f, r);
    JSON_EACH(key, p->former_keys)
        if (id_numbers_match(json_string_bytes(key), number)) return true;
    return person_identity_compare(person_identity_of(loan_field_value(f, r, "name"), number),
                                   person_identity_of(bytes_str(p->name), bytes_str(p->key))) ==
           PERSONS_SAME;
}

bool loan_obligations_has_record(const struct loan_facts *f, const struct loan_person *p)
{
    LOAN_RECORD_EACH(r, f)
        if (loan_obligations_is_record_of(f, r, p)) return true;
    return false;
}

const struct loan_person *loan_obligations_person_of_record(const struct loan_obligations *o,
                                                            const struct loan_facts       *f,
                                                            const struct voucher_record   *r)
{
    POOL_EACH(p, o->persons)
        if (loan_obligations_is_record_of(f, r, p)) return p;
    return NULL;
}

/* --- persons ---------------------------------------------------------------------------------- */

/* The members of a person's details that say why he owes. Staff's files may hold anything in them,
 * and the suit's validation reports that. */
struct stated_grounds {
    const char *role, *own_role, *predecessor;
    json_t     *guarantee;
};

static struct stated_grounds grounds_stated_for(const struct loan_person *p)
{
    return (struct stated_grounds){
        json_member_str(p->details, "role"), json_member_str(p->details, "own_role"),
        json_member_str(json_object_get(p->details, "stands_for"), "name"),
        json_object_get(p->details, "guarantee")};
}

static void add_person(const json_t *everybody, json_t *details, struct loan_obligations *o)
{
    DEFER(json_unref) json_t *label = defendant_unique_display_name(everybody, details);
    const bool                is_omitted = json_is_false(json_object_get(details, "sued"));
    const struct loan_person  p = {.details = details,
                                   .key = defendant_id_number_or_name(details),
                                   .ledger_key = json_member_str(details, LEDGER_PARTY_KEY),
                                   .former_keys = defendant_former_keys(details),
                                   .name = defendant_name(details),
                                   .label = pool_copy_string(&o->pool, json_string_bytes(label)),
                                   .omitted_because = json_member_str(details, "why"),
                                   .is_omitted = is_omitted,
                                   .is_mistaken =
                                       is_omitted && json_member_bool(details, "is_mistaken")};
    POOL_APPEND(&o->pool, o->persons, &p);
}

static bool has_or_had_number(const struct loan_facts *f, const struct loan_person *p,
                              struct bytes number)
{
    if (number.n == 0) return false;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!loan_obligations_is_record_of(f, r, p)) continue;
        const bool is_firm = strcmp(party_role_and_type_of(f, r).kind, "firm") == 0;
        if (id_numbers_match(voucher_recorded(r, BYTES_LIT("credit_code")), number) && is_firm)
            return true;
        if (id_numbers_match(voucher_recorded(r, BYTES_LIT("id_number")), number) && !is_firm)
            return true;
    }
    return id_numbers_match(bytes_str(p->key), number) ||
           id_numbers_match(bytes_str(p->ledger_key), number);
}

/* A guarantor or provider who has the borrower's name and another number is a namesake. */
static bool has_borrowers_name(const struct loan_person *p, struct bytes name, struct bytes number)
{
    const char *role = grounds_stated_for(p).role;
    const bool  gives_security = strcmp(role, "guarantor") == 0 || strcmp(role, "owner") == 0;
    return texts_compare_leniently(bytes_str(p->name), name) == TEXTS_SAME &&
           !(gives_security && number.n > 0);
}

/* A company's contract without a credit code has only its representative's number. */
static bool is_companys_representative(const struct loan_facts *f, const struct voucher_record *r,
                                       const struct loan_person *p)
{
    const struct bytes id = loan_field_value(f, r, "borrower.id_number");
    return bytes_ends(loan_field_value(f, r, "borrower.kind"), BYTES_LIT("企业")) &&
           id_numbers_match(bytes_str(p->key), id) &&
           texts_compare_leniently(bytes_str(p->name), loan_field_value(f, r, "borrower.name")) ==
               TEXTS_DIFFER;
}

/* Puts the contract's borrower first, if no other source knows him. */
static enum gz_err add_borrower_of_contract(const struct loan_facts *f, struct loan_obligations *o)
{
    const struct voucher_record *r = loan_newest_record_of_kind(f, "loan.contract", 0);
    const struct bytes           name = loan_field_value(f, r, "borrower.name");
    const struct bytes           code = loan_field_value(f, r, "borrower.credit_code");
    const bool                   is_person =
        bytes_eq(loan_field_value(f, r, "borrower.kind"), BYTES_LIT("小微企业主"));
    struct bytes number =
        is_person || code.n == 0 ? loan_field_value(f, r, "borrower.id_number") : code;
    if (name.n == 0 && number.n == 0) return GZ_OK;
    POOL_EACH(p, o->persons)
        if (code.n == 0 && is_companys_representative(f, r, p)) number = (struct bytes){0};
    POOL_EACH(p, o->persons)
        if (has_or_had_number(f, p, number) ||
            (o->contracts_borrower == NULL && has_borrowers_name(p, name, number)))
            o->contracts_borrower = p;
    if (o->contracts_borrower != NULL) return GZ_OK;
    json_t *details = o->details_from_contract =
        JSON_OBJECT_OF(PUT("role", "borrower"), PUT("kind", is_person ? "person" : "firm"),
                       PUT("name", name), PUT("phone", loan_field_value(f, r, "borrower.phone")));
    if (details == NULL) return GZ_MEMORY;
    struct loan_person first = {details, pool_copy_string(&o->pool, number.n > 0 ? number : name),
                                .ledger_key = "", .omitted_because = "",
                                .is_only_in_contract = true};
    first.name = first.label = defendant_name(details);
    POOL_APPEND(&o->pool, o->persons, &first);
    TRY(pool_check_for_failed_allocation(&o->pool));
    memmove(o->persons.all + 1, o->persons.all, (o->persons.n - 1) * sizeof first);
    o->persons.all[0] = first;
    o->contracts_borrower = o->persons.all;
    return GZ_OK;
}

/* --- obligations ------------------------------------------------------------------------------ */

static struct bytes newest_recorded_value(const struct loan_facts *f, const struct loan_person *p,
                                          const char *field)
{
    for (size_t i = f->rows.records_n; i-- > 0;) {
        const struct voucher_record *r = &f->rows.records[i];
        if (loan_obligations_is_record_of(f, r, p) && loan_field_value(f, r, field).n > 0)
            return loan_field_value(f, r, field);
    }
    return (struct bytes){0};
}

struct guarantee_terms loan_obligations_decode_terms(json_t *json)
{
    struct guarantee_terms t = {.json = json};
    json_t *mode = NULL, *title = NULL, *day = NULL, *months = NULL, *max = NULL, *demanded = NULL;
    struct money limit;
    (void)json_unpack(json, "{s?o, s?o, s?o, s?o, s?o, s?o}", "mode", &mode, "title", &title,
                      "signed_on", &day, "months", &months, "max", &max, "demanded_on", &demanded);
    if (bytes_eq(json_string_bytes(mode), BYTES_LIT("joint"))) t.mode = GUARANTEE_MODE_JOINT;
    if (bytes_eq(json_string_bytes(mode), BYTES_LIT("general"))) t.mode = GUARANTEE_MODE_GENERAL;
    t.title = title;
    t.is_whole = mode != NULL && title != NULL && day != NULL && months != NULL;
    const json_int_t n = json_integer_value(months);
    t.has_months =
        json_is_null(months) || (json_is_integer(months) && n >= 0 && n <= EVENT_NUMBER_LIMIT);
    if (t.has_months) t.months = (int)n;
    t.has_max = json_string_length(max) > 0;
    if (money_decode(json_string_bytes(max), &limit) == GZ_OK) t.max_fen = money_fen(limit);
    if (!input_date_decode(json_string_bytes(demanded), &t.demanded_on))
        t.demanded_on = (struct date){0};
    return t;
}

/* A guarantor's record may state single terms without the mode, which his details then lack. */
static struct guarantee_terms decode_guarantee(const struct loan_facts  *f,
                                               const struct loan_person *p)
{
    struct guarantee_terms t = loan_obligations_decode_terms(grounds_stated_for(p).guarantee);
    const struct bytes     max = newest_recorded_value(f, p, "guarantee.max");
    uint64_t               months;
    struct money           limit;
    const bool states_months = json_is_integer(json_object_get(t.json, "months")) || t.has_months;
    if (!states_months && text_to_u64(newest_recorded_value(f, p, "guarantee.months"),
                                      EVENT_NUMBER_LIMIT, &months) == GZ_OK) {
        t.has_months = true;
        t.months = (int)months;
    }
    if (!t.has_max && money_decode(max, &limit) == GZ_OK) t.max_fen = money_fen(limit);
    t.has_max |= max.n > 0;
    t.is_per_instalment = bytes_eq(newest_recorded_value(f, p, "guarantee.each"), BYTES_LIT("是"));
    return t;
}

static enum obligation_ground ground_of_role(const char *role)
{
    enum obligation_ground ground = 0;
    while (ground < GROUNDS && strcmp(loan_obligations_roles[ground], role) != 0) ground++;
    return ground;
}

/* Finds whom a successor names. A name without a number means nobody if two persons have it. */
static const struct loan_person *find_predecessor(const struct loan_obligations *o,
                                                  struct bytes                   named)
{
    const struct loan_person *found = NULL;
    size_t                    n = 0;
    POOL_EACH(p, o->persons) {
        if (grounds_stated_for(p).predecessor[0] != 0) continue;
        if (party_label_matches(named, bytes_str(p->name), bytes_str(p->key))) return p;
        if (texts_compare_leniently(bytes_str(p->name), named) != TEXTS_SAME) continue;
        found = p;
        n++;
    }
    return n == 1 ? found : NULL;
}

static void add_obligation(const struct loan_facts *f, struct loan_obligation one,
                           const struct loan_person *signer, struct loan_obligations *o)
{
    if (one.ground == GROUND_GUARANTOR) one.guarantee = decode_guarantee(f, signer);
    if (one.ground != GROUNDS) POOL_APPEND(&o->pool, o->obligations, &one);
}

/* The contract's borrower stays one, even if only his record as a provider has arrived. */
static enum obligation_ground own_ground(const struct loan_facts       *f,
                                         const struct loan_obligations *o,
                                         const struct loan_person *p, const char *role)
{
    const enum obligation_ground stated = ground_of_role(role);
    if (stated != GROUND_PROVIDER || p != o->contracts_borrower) return stated;
    const struct bytes name =
        loan_field_value(f, loan_newest_record_of_kind(f, "loan.contract", 0), "borrower.name");
    return texts_compare_leniently(bytes_str(p->name), name) == TEXTS_SAME ? GROUND_BORROWER
                                                                           : stated;
}

/* Succession adds a ground and removes none. A successor's `role` and `guarantee` are his
 * predecessor's, except for what he has signed himself (`own_role`). */
static void add_obligations_of(const struct loan_facts *f, const struct loan_person *p,
                               struct loan_obligations *o)
{
    const struct stated_grounds  stated = grounds_stated_for(p);
    const bool                   is_successor = stated.predecessor[0] != 0;
    const enum obligation_ground own =
        own_ground(f, o, p, is_successor ? stated.own_role : stated.role);
    add_obligation(f, (struct loan_obligation){p, .ground = own}, p, o);
    if (!is_successor) return;
    const struct loan_person *before = find_predecessor(o, bytes_str(stated.predecessor));
    const bool                asks_predecessor = before != NULL && own != GROUNDS;
    const char *role = asks_predecessor ? grounds_stated_for(before).role : stated.role;
    add_obligation(f,
                   (struct loan_obligation){p, ground_of_role(role), .is_inherited = true,
                                            .predecessor = before},
                   before != NULL && own == GROUND_GUARANTOR ? before : p, o);
}

/* A person's details have one role. A borrower may have a guarantor's record as well. */
static void add_further_guarantee(const struct loan_facts *f, const struct loan_person *p,
                                  struct loan_obligations *o)
{
    if (loan_obligations_main_ground(o, p) != GROUND_BORROWER) return;
    POOL_EACH(one, o->obligations)
        if (one->person == p && one->ground == GROUND_GUARANTOR && !one->is_inherited) return;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!loan_obligations_is_record_of(f, r, p) ||
            !bytes_eq(loan_field_value(f, r, "role"), BYTES_LIT("保证人")) ||
            record_names_conflicting_borrower(f, r))
            continue;
        POOL_APPEND(&o->pool, o->obligations,
                    (&(struct loan_obligation){p, .ground = GROUND_GUARANTOR}));
        return;
    }
}

/* --- securities ------------------------------------------------------------------------------- */

struct loan_security loan_obligations_decode_collateral(json_t *item)
{
    const char          *dropped = json_member_str(item, DROPPED_MEMBER);
    struct loan_security s = {.kind = json_member_is(item, "kind", "质押") ? SECURED_BY_PLEDGE
                                                                           : SECURED_BY_MORTGAGE,
                              .details = item,
                              .owners = json_member_str(item, "owner"),
                              .object = json_member_str(item, "object"),
                              .omitted_because = json_member_str(item, "why"),
                              .may_be_registered = json_member_bytes(item, "registered").n > 0,
                              .is_in_contract = json_member_bool(item, "in_contract")};
    if (strcmp(dropped, DROPPED_LEFT_OUT) == 0) s.state = SECURITY_LEFT_OUT;
    if (strcmp(dropped, DROPPED_REPLACED) == 0) s.state = SECURITY_REPLACED;
    if (strcmp(dropped, DROPPED_MISTAKEN) == 0) s.state = SECURITY_MISTAKEN;
    return s;
}

static bool is_label_of_mistaken(const struct loan_obligations *o, struct bytes label)
{
    POOL_EACH(p, o->persons)
        if (p->is_mistaken && bytes_equal_c_string(label, p->label)) return true;
    return false;
}

static const char *owners_without_mistaken(struct loan_obligations *o, struct bytes owners)
{
    DEFER(wiped_buf_fini) struct buf kept = {0};
    for (struct bytes one; security_wording_take_owner(&owners, &one);) {
        if (is_label_of_mistaken(o, one)) continue;
        o->pool.has_failed |=
            buf_add_str(&kept, kept.n == 0 ? "" : SECURITY_OWNERS_SEPARATOR) != GZ_OK ||
            buf_add(&kept, one) != GZ_OK;
    }
    return pool_copy_string(&o->pool, buf_bytes(&kept));
}

/* What staff have left out and then entered again is described by the later entry. */
static void add_collateral(json_t *item, struct loan_obligations *o)
{
    struct loan_security s = loan_obligations_decode_collateral(item);
    if (s.state == SECURITY_LEFT_OUT) s.owners = owners_without_mistaken(o, bytes_str(s.owners));
    POOL_EACH(earlier, o->securities)
        if (earlier->state == SECURITY_LEFT_OUT && earlier->kind == s.kind &&
            strcmp(earlier->object, s.object) == 0)
            earlier->state = SECURITY_REPLACED;
    POOL_APPEND(&o->pool, o->securities, &s);
}

static void add_obligations_of_providers(struct loan_obligations *o)
{
    POOL_EACH(s, o->securities) {
        if (s->kind == SECURED_BY_GUARANTEE || s->state >= SECURITY_REPLACED) continue;
        POOL_EACH(p, o->persons)
            if (security_wording_has_owner(bytes_str(s->owners), bytes_str(p->label)) &&
                loan_obligations_find(o, p, GROUND_PROVIDER) == NULL)
                POOL_APPEND(&o->pool, o->obligations,
                            (&(struct loan_obligation){p, .ground = GROUND_PROVIDER}));
    }
}

enum gz_err loan_obligations_decode(const struct loan_facts *f, const json_t *collected,
                                    json_t *merged, struct loan_obligations *out)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {.merged = json_copy(merged)};
    const json_t *everybody = json_object_get(merged, "defendants");
    if (o.merged == NULL) return GZ_MEMORY;
    JSON_EACH(details, everybody) add_person(everybody, details, &o);
    TRY(add_borrower_of_contract(f, &o));
    POOL_EACH(p, o.persons) add_obligations_of(f, p, &o);
    POOL_EACH(p, o.persons) add_further_guarantee(f, p, &o);
    JSON_EACH(item, json_object_get(merged, "collateral")) add_collateral(item, &o);
    mentioned_securities_add(f, collected, &o);
    add_obligations_of_providers(&o);
    TRY(pool_check_for_failed_allocation(&o.pool));
    *out = o;
    o = (struct loan_obligations){0};
    return GZ_OK;
}
