#include "app/litigation/history/liable_parties_and_collateral.h"

#include <string.h>

#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/party_classification.h"
#include "app/litigation/suit/suit_parties_from_records.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/lenient_text_compare.h"

struct party_and_collateral_collector {
    const struct loan_facts *facts;
    struct loan_history     *history;
    struct date              security_date;
};

static bool defendant_json_has_role(const json_t *defendant, const char *role)
{
    return strcmp(json_member_str(defendant, "role"), role) == 0;
}

/* --- collecting the parties and collateral in the JSON format of a suit ----------------------- */

static void strip_asset_removals_from_corrections(json_t *corrections)
{
    JSON_EACH(correction, corrections) {
        json_t *steps = json_object_get(correction, "steps");
        for (size_t k = json_array_size(steps); k-- > 0;)
            if (json_object_get(json_array_get(steps, k), "drop") != NULL)
                (void)json_array_remove(steps, k);
    }
}

/* Sets *out to the defendants and the collateral of the loan's newest suit, if that can be read.
 * The defendants are copied, because merge_drafted_parties edits them. */
static enum gz_err copy_drafted_parties(const struct litigation_context *l, int64_t loan_id,
                                        struct loaded_suit *already_loaded, json_t **out)
{
    DEFER(key_gate_leave) struct key_gate     *gate = key_gate_enter(l->bank->gate);
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit other = loaded_suit_init(l->bank, l->db, &s);
    json_t                                    *suit = NULL;
    enum gz_err                                e = suit_get_newest_of_loan(l->db, loan_id, &s);
    if (e == GZ_OK)
        e = loaded_suit_get_json(
            loaded_suit_is_same_version(already_loaded, &s) ? already_loaded : &other, &suit);
    if (e == GZ_OK)
        *out = json_pack("{s:o*, s:O*}", "defendants",
                         json_deep_copy(json_object_get(suit, "defendants")), "collateral",
                         json_object_get(suit, "collateral"));
    return e == GZ_MISSING || e == GZ_CORRUPT ? GZ_OK : e;
}

/* Merges the defendants and collateral of the newest drafted suit into the JSON `liable_parties`.
 * The draft may contain more than the loan's records, because staff may have supplied details for
 * that draft only. */
static void merge_parties_from_draft_suit(const struct loan_facts *f, const json_t *draft_suit,
                                          json_t *liable_parties)
{
    json_t *defendants = json_object_get(liable_parties, "defendants");
    JSON_EACH(d, json_object_get(draft_suit, "defendants")) {
        size_t at = defendant_find_index(f, defendants, defendant_id_number_or_name(d));
        if (at == json_array_size(defendants))
            at = defendant_find_index(f, defendants, defendant_name(d));
        json_t *known = json_array_get(defendants, at), *terms = json_object_get(d, "guarantee");
        json_t *recorded = json_object_get(known, "guarantee");
        if (known == NULL) json_array_append(defendants, d);
        else if (recorded == NULL) json_object_set(known, "guarantee", terms);
        else json_object_update_missing(recorded, terms);
    }
    if (!json_is_array(json_object_get(liable_parties, "collateral")))
        json_object_set_new(liable_parties, "collateral", json_array());
    json_array_extend(json_object_get(liable_parties, "collateral"),
                      json_object_get(draft_suit, "collateral"));
}

enum gz_err liable_parties_compose(const struct litigation_context *l, const struct loan_facts *f,
                                   struct loaded_suit *already_loaded, json_t **out)
{
    DEFER(json_unref) json_t *corrections = NULL, *collected = NULL, *drafted = NULL;
    TRY(suit_manual_edits_read(l->bank, l->db, f->matter_id, &corrections));
    strip_asset_removals_from_corrections(corrections);
    TRY(loan_collected_data_read(l, f, &collected));
    TRY(copy_drafted_parties(l, f->matter_id, already_loaded, &drafted));
    TRY(suit_compose_liable_parties(f, l->settings, collected, corrections, out));
    merge_parties_from_draft_suit(f, drafted, *out);
    return GZ_OK;
}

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

static bool is_record_of_party(const struct loan_facts *f, const struct voucher_record *r,
                               const json_t *defendant)
{
    const struct bytes key = bytes_str(defendant_id_number_or_name(defendant));
    return record_is_current_and_of_kind(f, r, "loan.party") &&
           (id_numbers_match(party_id_or_credit_code(f, r), key) ||
            bytes_eq(loan_field_value(f, r, "name"), key));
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

/* Converts a suit's defendant to a party. A sole trader's business and its owner are one party. */
static struct party_in_history party_of_defendant(const struct party_and_collateral_collector *x,
                                                  const json_t *defendant)
{
    const bool              is_person = json_member_is(defendant, "kind", "person");
    struct memory_pool     *pool = &x->history->pool;
    const struct bytes      number = bytes_str(defendant_id_number_or_name(defendant));
    const struct bytes      imported = json_member_bytes(defendant, LEDGER_PARTY_KEY);
    struct party_in_history party =
        new_party(pool, imported.n > 0 ? imported : number, bytes_str(defendant_name(defendant)));
    if (imported.n > 0) add_party_alias(pool, &party, number);
    party.is_guarantor = defendant_json_has_role(defendant, "guarantor");
    party.is_owner = defendant_json_has_role(defendant, "owner");
    const json_t *proprietor = json_object_get(defendant, "operator");
    add_party_alias(pool, &party, json_member_bytes(proprietor, "name"));
    add_party_alias(pool, &party, json_member_bytes(proprietor, "id_number"));
    for (size_t i = 0; i < x->facts->rows.records_n; i++) {
        const struct voucher_record *r = &x->facts->rows.records[i];
        if (!is_record_of_party(x->facts, r, defendant)) continue;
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

/* Adds the contract's borrower, who may have no loan.party record, or a different name in that
 * record. */
static void add_contract_borrower(const struct party_and_collateral_collector *x)
{
    const struct voucher_record *r = loan_newest_record_of_kind(x->facts, "loan.contract", 0);
    if (r == NULL) return;
    const struct bytes name = loan_field_value(x->facts, r, "borrower.name");
    const struct bytes code = loan_field_value(x->facts, r, "borrower.credit_code");
    const bool is_person = code.n == 0 || bytes_eq(loan_field_value(x->facts, r, "borrower.kind"),
                                                   BYTES_LIT("小微企业主"));
    const struct bytes number =
        is_person ? loan_field_value(x->facts, r, "borrower.id_number") : code;
    const char              *key = party_key_by_number_or_name(x->history, number, name);
    struct party_in_history *party = key == NULL ? NULL : find_party(x->history, key);
    const bool               is_namesake = party != NULL && party->is_guarantor && number.n > 0 &&
                             loan_history_find_party_key(x->history, number) != key;
    if (party == NULL || is_namesake) {
        const struct party_in_history first = new_party(&x->history->pool, number, name);
        if (first.key[0] == 0) return;
        POOL_APPEND(&x->history->pool, x->history->parties, &first);
        if (x->history->pool.has_failed) return;
        party = x->history->parties.all;
        memmove(party + 1, party, (x->history->parties.n - 1) * sizeof first);
        *party = first;
    }
    if (!party->is_guarantor) add_former_values_as_aliases(x, r, "borrower.name", party);
}

/* --- adding guarantors and their guarantees --------------------------------------------------- */

/* Returns the field's value from the defendant's newest record that has the field. */
static struct bytes newest_party_field_value(const struct loan_facts *f, const json_t *defendant,
                                             const char *field)
{
    for (size_t i = f->rows.records_n; i-- > 0;) {
        const struct voucher_record *r = &f->rows.records[i];
        if (is_record_of_party(f, r, defendant) && loan_field_value(f, r, field).n > 0)
            return loan_field_value(f, r, field);
    }
    return (struct bytes){0};
}

/* Sets the length of the guarantee period, in months, in the guarantee's event `e`. The length
 * comes from the defendant's JSON or, if it is missing there, from the party's newest record that
 * states it. */
static void set_guarantee_months(const struct loan_facts *f, const json_t *defendant,
                                 struct loan_event *e)
{
    const json_t *months_json = json_path_get(defendant, "guarantee/months");
    uint64_t      months = (uint64_t)json_integer_value(months_json);
    const bool    is_known = json_is_null(months_json) || json_is_integer(months_json) ||
                          text_to_u64(newest_party_field_value(f, defendant, "guarantee.months"),
                                      INT32_MAX, &months) == GZ_OK;
    e->has_number = is_known && months <= EVENT_NUMBER_LIMIT;
    if (e->has_number) e->number = (int)months;
}

/* Adds to the loan's history an event for the guarantee, and one for any demand for payment that
 * staff have reported. Such a demand has no proof of delivery, so it counts as unproved. */
static void add_guarantee_events(const struct party_and_collateral_collector *x,
                                 const json_t *defendant, struct party_in_history *party)
{
    const json_t *terms = json_object_get(defendant, "guarantee");
    if (json_member_is(terms, "mode", "joint")) party->mode = GUARANTEE_MODE_JOINT;
    if (json_member_is(terms, "mode", "general")) party->mode = GUARANTEE_MODE_GENERAL;
    struct bytes max = json_member_bytes(terms, "max");
    struct money limit;
    if (max.n == 0) max = newest_party_field_value(x->facts, defendant, "guarantee.max");
    if (money_decode(max, &limit) == GZ_OK) party->max_guarantee_fen = money_fen(limit);
    struct loan_event demand = {.kind = EVENT_DEMAND, .party = bytes_str(party->key)};
    struct loan_event e = {
        .kind = EVENT_GUARANTEE,
        .on = x->security_date,
        .party = demand.party,
        .choice = party->mode,
        .is_per_instalment = bytes_eq(
            newest_party_field_value(x->facts, defendant, "guarantee.each"), BYTES_LIT("是")),
        .has_max_amount = max.n > 0};
    set_guarantee_months(x->facts, defendant, &e);
    loan_event_list_add(&x->history->events, e);
    if (input_date_decode(json_member_bytes(terms, "demanded_on"), &demand.on))
        loan_event_list_add(&x->history->events, demand);
}

static void add_defendant_as_party(const struct party_and_collateral_collector *x,
                                   const json_t                                *defendant)
{
    struct party_in_history party = party_of_defendant(x, defendant);
    if (party.key[0] == 0 || find_party(x->history, party.key) != NULL) return;
    if (party.is_guarantor) add_guarantee_events(x, defendant, &party);
    POOL_APPEND(&x->history->pool, x->history->parties, &party);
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

/* Adds a placeholder asset to the history if the loan's records name a mortgagor but do not
 * describe the mortgaged property. */
static enum gz_err add_placeholder_for_undescribed_collateral(
    const struct party_and_collateral_collector *x, const json_t *collateral,
    const struct voucher_record *party)
{
    DEFER(wiped_buf_fini) struct buf name = {0};
    const struct bytes               owner = loan_field_value(x->facts, party, "name");
    const char                      *key =
        party_key_by_number_or_name(x->history, party_id_or_credit_code(x->facts, party), owner);
    JSON_EACH(asset, collateral)
        if (loan_history_find_party_key(x->history, json_member_bytes(asset, "owner")) == key)
            return GZ_OK;
    TRY(buf_add(&name, owner));
    TRY(buf_add_str(&name, "提供的抵押物"));
    add_mortgaged_asset(x, buf_bytes(&name));
    return GZ_OK;
}

/* Adds the loan's collateral to its history. Unregistered pledges are skipped, because a pledge in
 * the bank's possession does not expire.
 * LAW 担保解释#44 */
static enum gz_err add_collateral_to_history(const struct party_and_collateral_collector *x,
                                             const json_t *collateral)
{
    JSON_EACH(asset, collateral)
        if (strcmp(json_member_str(asset, "kind"), "质押") != 0 ||
            json_member_bytes(asset, "registered").n > 0)
            add_mortgaged_asset(x, json_member_bytes(asset, "object"));
    for (size_t i = 0; i < x->facts->rows.records_n; i++) {
        const struct voucher_record *r = &x->facts->rows.records[i];
        if (record_is_current_and_of_kind(x->facts, r, "loan.party") &&
            bytes_eq(loan_field_value(x->facts, r, "role"), BYTES_LIT("抵押人")))
            TRY(add_placeholder_for_undescribed_collateral(x, collateral, r));
    }
    return GZ_OK;
}

enum gz_err loan_history_add_parties_and_assets(const struct litigation_context *l,
                                                const struct loan_facts         *f,
                                                struct loaded_suit              *already_loaded,
                                                struct date                      security_date,
                                                struct loan_history             *history)
{
    DEFER(json_unref) json_t                   *liable = NULL;
    const struct party_and_collateral_collector x = {f, history, security_date};
    TRY(liable_parties_compose(l, f, already_loaded, &liable));
    JSON_EACH(d, json_object_get(liable, "defendants")) add_defendant_as_party(&x, d);
    add_contract_borrower(&x);
    return add_collateral_to_history(&x, json_object_get(liable, "collateral"));
}
