#include "app/litigation/history/gather/liable_parties_and_collateral.h"

#include "app/litigation/history/gather/property_entries.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/namesake_party_labels.h"
#include "litigation/security_wording.h"

struct party_and_collateral_collector {
    const struct loan_facts       *facts;
    const struct loan_obligations *obligations;
    struct loan_history           *history;
    struct date                    security_date;
};

/* --- creating parties with their names and aliases -------------------------------------------- */

static void add_party_alias(struct memory_pool *pool, struct party_in_history *party,
                            struct bytes text)
{
    if (text.n == 0 || bytes_equal_c_string(text, party->name) ||
        bytes_equal_c_string(text, party->key) || identifier_list_contains(party->known_as, text))
        return;
    const struct bytes copy = bytes_str(pool_copy_string(pool, text));
    POOL_APPEND(pool, party->known_as, &copy);
}

/* Adds each value that the record's field has ever had, before or after a correction, to the
 * party's aliases. */
static void add_former_values_as_aliases(const struct party_and_collateral_collector *x,
                                         const struct voucher_record *r, const char *field,
                                         struct party_in_history *party)
{
    const struct loan_facts *f = x->facts;
    add_party_alias(&x->history->pool, party, loan_field_value(f, r, field));
    add_party_alias(&x->history->pool, party, voucher_recorded(r, bytes_str(field)));
    for (size_t i = 0; r->corrected_by.n > 0 && i < f->rows.records_n; i++) {
        const struct voucher_record *c = &f->rows.records[i];
        if (bytes_eq(c->corrects, r->id) && bytes_eq(c->corrected_name, bytes_str(field)))
            add_party_alias(&x->history->pool, party, voucher_recorded(c, BYTES_LIT("value")));
    }
}

/* Creates a party whose key is the identity number, or else the name, or "" if both are empty. */
static struct party_in_history new_party(struct memory_pool *pool, struct bytes number,
                                         struct bytes name)
{
    const struct note_asset_or_party_key key =
        note_asset_or_party_key_from_name(number.n > 0 ? number : name);
    return (struct party_in_history){.key = pool_copy_string(pool, bytes_str(key.text)),
                                     .name = pool_copy_string(pool, name)};
}

/* A sole trader's business and its owner are one party. */
static struct party_in_history party_of_person(const struct party_and_collateral_collector *x,
                                               const struct loan_person                    *p)
{
    const bool              is_person = json_member_is(p->details, "kind", "person");
    const bool              is_imported = p->ledger_key[0] != 0;
    struct memory_pool     *pool = &x->history->pool;
    struct party_in_history party =
        new_party(pool, bytes_str(is_imported ? p->ledger_key : p->key), bytes_str(p->name));
    if (is_imported) add_party_alias(pool, &party, bytes_str(p->key));
    JSON_EACH(key, p->former_keys) add_party_alias(pool, &party, json_string_bytes(key));
    party.is_omitted = p->is_omitted;
    party.is_mistaken = p->is_mistaken;
    party.is_guarantor = loan_obligations_main_ground(x->obligations, p) == GROUND_GUARANTOR;
    party.is_owner = loan_obligations_main_ground(x->obligations, p) == GROUND_PROVIDER;
    const json_t      *proprietor = json_object_get(p->details, "operator");
    const struct bytes owner = json_member_bytes(proprietor, "name"),
                       owners_number = json_member_bytes(proprietor, "id_number");
    add_party_alias(pool, &party, owner);
    add_party_alias(pool, &party, owners_number);
    /* A shop without a trade name is sued in its owner's name. */
    const struct bytes number =
        bytes_equal_c_string(owner, p->name) ? owners_number : bytes_str(p->key);
    if (number.n > 0 && !bytes_equal_c_string(number, p->name))
        party.number = pool_copy_string(pool, number);
    for (size_t i = 0; i < x->facts->rows.records_n; i++) {
        const struct voucher_record *r = &x->facts->rows.records[i];
        if (!loan_obligations_is_record_of(x->facts, r, p)) continue;
        add_former_values_as_aliases(x, r, "name", &party);
        add_former_values_as_aliases(x, r, is_person ? "id_number" : "credit_code", &party);
    }
    return party;
}

static struct party_in_history *find_party(const struct loan_history *history, const char *key)
{
    POOL_EACH(party, history->parties)
        if (id_numbers_match(bytes_str(party->key), bytes_str(key))) return party;
    return NULL;
}

/* The contract may spell its borrower's name otherwise than his own record does. */
static void add_contracts_name_as_alias(const struct party_and_collateral_collector *x)
{
    const struct voucher_record *r = loan_newest_record_of_kind(x->facts, "loan.contract", 0);
    if (x->obligations->contracts_borrower == NULL) return;
    const struct party_in_history wanted = party_of_person(x, x->obligations->contracts_borrower);
    struct party_in_history      *party = find_party(x->history, wanted.key);
    if (party != NULL && !party->is_guarantor)
        add_former_values_as_aliases(x, r, "borrower.name", party);
}

/* --- adding guarantors and their guarantees --------------------------------------------------- */

/* Adds to the loan's history an event for the guarantee, and one for any demand for payment that
 * staff have reported. Such a demand has no proof of delivery, so it counts as unproved. */
static void add_guarantee_events(const struct party_and_collateral_collector *x,
                                 const struct guarantee_terms *terms, const char *party)
{
    loan_event_list_add(&x->history->events,
                        (struct loan_event){.kind = EVENT_GUARANTEE,
                                            .on = x->security_date,
                                            .party = bytes_str(party),
                                            .choice = terms->mode,
                                            .has_number = terms->has_months,
                                            .number = terms->months,
                                            .is_per_instalment = terms->is_per_instalment,
                                            .has_max_amount = terms->has_max});
    if (terms->demanded_on.year != 0)
        loan_event_list_add(
            &x->history->events,
            (struct loan_event){EVENT_DEMAND, terms->demanded_on, .party = bytes_str(party)});
}

/* Whoever has borrowed himself owes everything, whatever becomes of a guarantee. */
static const struct loan_obligation *guarantee_to_watch(const struct loan_obligations *o,
                                                        const struct loan_person      *p)
{
    const struct loan_obligation *debt = loan_obligations_find(o, p, GROUND_BORROWER);
    return debt != NULL && !debt->is_inherited ? NULL
                                               : loan_obligations_find(o, p, GROUND_GUARANTOR);
}

static struct date find_consent_to_extension(const struct loan_facts  *f,
                                             const struct loan_person *p)
{
    struct date until;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (loan_obligations_is_record_of(f, r, p) &&
            date_decode(loan_field_value(f, r, "guarantee.extended_to"), &until) == GZ_OK)
            return until;
    return (struct date){0};
}

/* Returns the sum of the maximums of an owner's securities, or 0 if one of them has none.
 * LAW 担保解释#15 */
static int64_t sum_maximums_of_owner(const struct loan_obligations *o, const struct loan_person *p)
{
    int64_t sum = 0;
    POOL_EACH(s, o->securities) {
        if (s->state == SECURITY_MISTAKEN ||
            !security_wording_has_owner(bytes_str(s->owners), bytes_str(p->name)))
            continue;
        const int64_t max = money_fen(json_member_money(s->details, "max"));
        if (max == 0) return 0;
        sum += max;
    }
    return sum;
}

static void add_person_as_party(const struct party_and_collateral_collector *x,
                                const struct loan_person                    *p)
{
    struct party_in_history       party = party_of_person(x, p);
    const struct loan_obligation *promise = guarantee_to_watch(x->obligations, p);
    if (party.key[0] == 0 || find_party(x->history, party.key) != NULL) return;
    if (promise != NULL) add_guarantee_events(x, &promise->guarantee, party.key);
    if (promise != NULL) party.consented_until = find_consent_to_extension(x->facts, p);
    if (promise != NULL && party.is_guarantor) {
        party.mode = promise->guarantee.mode;
        party.max_guarantee_fen = promise->guarantee.max_fen;
    }
    if (party.is_owner) party.max_guarantee_fen = sum_maximums_of_owner(x->obligations, p);
    POOL_APPEND(&x->history->pool, x->history->parties, &party);
}

/* The earliest possible period is the statutory one, counted from the first missed instalment. */
static void add_undescribed_guarantee(const struct party_and_collateral_collector *x,
                                      struct bytes                                 guarantor)
{
    const struct guarantee_terms earliest = {.is_per_instalment = true};
    POOL_EACH(p, x->obligations->persons) {
        if (guarantor.n == 0 || !bytes_equal_c_string(guarantor, p->name)) continue;
        const struct party_in_history *known = find_party(x->history, party_of_person(x, p).key);
        if (known != NULL && known->is_owner) add_guarantee_events(x, &earliest, known->key);
        return; /* A borrower needs no deadline as a guarantor. */
    }
    struct party_in_history party = new_party(&x->history->pool, guarantor, guarantor);
    party.is_guarantor = true;
    if (guarantor.n > 0) POOL_APPEND(&x->history->pool, x->history->parties, &party);
    add_guarantee_events(x, &earliest, guarantor.n > 0 ? party.key : UNKNOWN_GUARANTOR);
}

void loan_history_mark_demands_not_proved_served(struct loan_history *history)
{
    POOL_EACH(party, history->parties) {
        const struct loan_event *last = NULL;
        POOL_EACH(e, history->events)
            if (e->kind == EVENT_DEMAND && bytes_equal_c_string(e->party, party->key) &&
                loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
                last = e;
        if (party->is_guarantor && last != NULL && !last->is_delivered)
            party->unproved_on = last->on;
    }
}

/* --- adding the loan's collateral ------------------------------------------------------------- */

static void add_mortgaged_asset(const struct party_and_collateral_collector *x, struct bytes name)
{
    const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(name);
    struct memory_pool                  *pool = &x->history->pool;
    if (key.text[0] == 0) return;
    POOL_EACH(known, x->history->things)
        if (id_numbers_match(bytes_str(known->key), bytes_str(key.text))) return;
    const struct frozen_asset_label asset = {pool_copy_string(pool, bytes_str(key.text)),
                                             pool_copy_string(pool, name)};
    POOL_APPEND(pool, x->history->things, &asset);
    loan_event_list_add(&x->history->events, (struct loan_event){EVENT_MORTGAGE, x->security_date,
                                                                 .asset = bytes_str(asset.key)});
}

static enum gz_err add_undescribed_mortgage(const struct party_and_collateral_collector *x,
                                            struct bytes                                 owner)
{
    DEFER(wiped_buf_fini) struct buf name = {0};
    TRY(buf_add(&name, party_label_strip_namesake_suffix(owner)));
    TRY(buf_add_str(&name, owner.n > 0 ? "提供的抵押物" : UNKNOWN_MORTGAGE));
    add_mortgaged_asset(x, buf_bytes(&name));
    return GZ_OK;
}

/* A pledge in the bank's possession does not expire. LAW 担保解释#44 */
static bool can_expire(const struct loan_security *s)
{
    return s->kind == SECURED_BY_MORTGAGE || s->may_be_registered;
}

static enum gz_err add_security(const struct party_and_collateral_collector *x,
                                const struct loan_security                  *s)
{
    property_entries_add_security(x->history, s);
    if (loan_security_may_be_guarantee(s)) add_undescribed_guarantee(x, bytes_str(s->owners));
    if (s->state == SECURITY_MISTAKEN || !can_expire(s)) return GZ_OK;
    if (s->details == NULL) return add_undescribed_mortgage(x, bytes_str(s->owners));
    add_mortgaged_asset(x, bytes_str(s->object));
    return GZ_OK;
}

enum gz_err loan_history_add_parties_and_assets(const struct loan_sources *sources,
                                                struct date                security_date,
                                                struct loan_history       *history)
{
    const struct loan_obligations              *o = &sources->obligations;
    const struct party_and_collateral_collector x = {sources->facts, o, history, security_date};
    POOL_EACH(p, o->persons) add_person_as_party(&x, p);
    add_contracts_name_as_alias(&x);
    POOL_EACH(s, o->securities) TRY(add_security(&x, s));
    return GZ_OK;
}
