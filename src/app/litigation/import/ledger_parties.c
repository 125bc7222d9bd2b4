#include "app/litigation/import/ledger_parties.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_parties_from_records.h"
#include "base/heap_cleanup.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static json_t *encode_party(const struct imported_party *p, struct date today)
{
    const bool  is_firm = imported_case_is_firm(p, today);
    const char *number = p->of[PARTY_NUMBER], *address = p->of[PARTY_ADDRESS];
    const char *mode = p->of[PARTY_GUARANTEE], *limit = p->of[PARTY_LIMIT];
    return JSON_OBJECT_OF(PUT("role", loan_obligations_roles[p->ground]),
                          PUT("kind", is_firm ? "firm" : "person"), PUT("name", p->of[PARTY_NAME]),
                          PUT_IF(number[0] != 0, is_firm ? "credit_code" : "id_number", number),
                          PUT_IF(address[0] != 0, "address", address),
                          PUT_IF(p->of[PARTY_PHONE][0] != 0, "phone", p->of[PARTY_PHONE]),
                          PUT_IF(mode[0] != 0 || limit[0] != 0, "guarantee",
                                 JSON_OBJECT_OF(PUT_IF(mode[0] != 0, "mode", mode),
                                                PUT_IF(limit[0] != 0, "max", limit))));
}

static const char *text_at(const json_t *details, const char *path)
{
    const char *text = json_string_value(json_path_get(details, path));
    return text == NULL ? "" : text;
}

/* `details` is a party of the ledger, or a suit's defendant. */
static struct imported_party decode_party(const json_t *details, struct memory_pool *pool)
{
    const char *name = defendant_name(details), *key = defendant_id_number_or_name(details);
    const char *role = text_at(details, "role"), *address = text_at(details, "address"),
               *mode = text_at(details, "guarantee/mode"), *phone = text_at(details, "phone");
    struct imported_party p = {{name, strcmp(key, name) == 0 ? "" : key, address, mode, phone,
                                text_at(details, "guarantee/max")},
                               .ground = GROUND_BORROWER};
    for (enum obligation_ground ground = 0; ground < GROUNDS; ground++)
        if (strcmp(role, loan_obligations_roles[ground]) == 0) p.ground = ground;
    for (size_t i = 0; i < PARTY_FIELDS; i++) p.of[i] = pool_copy_string(pool, bytes_str(p.of[i]));
    return p;
}

static const char *dump_parties(const json_t *parties, struct memory_pool *pool)
{
    DEFER(free_secret_text) char *text = json_dumps(parties, JSON_COMPACT);
    pool->has_failed |= text == NULL;
    return text == NULL ? "" : pool_copy_string(pool, bytes_str(text));
}

const char *ledger_parties_encode(const struct imported_case *c)
{
    DEFER(json_unref) json_t *parties = json_array();
    POOL_EACH(p, c->parties)
        c->pool->has_failed |= json_append(parties, encode_party(p, c->today)) != GZ_OK;
    return dump_parties(parties, c->pool);
}

/* Returns the party's index, or the list's length. */
static size_t find_in_ledger(const json_t *parties, const char *ledger_key)
{
    size_t i = 0;
    while (i < json_array_size(parties) &&
           strcmp(suit_parties_ledger_key(json_array_get(parties, i)), ledger_key) != 0)
        i++;
    return i;
}

/* --- reading ---------------------------------------------------------------------------------- */

/* Whatever differs from the ledger, staff have corrected on the case's page. */
static void compare_with_ledger(struct stored_case *s, struct stored_party *p)
{
    const struct loan_facts *f = &s->facts;
    LOAN_RECORD_EACH(r, f) {
        if (!record_is_current_and_of_kind(f, r, LEDGER_KIND)) continue;
        DEFER(json_unref) json_t *parties = json_parse(loan_field_value(f, r, "parties"));
        json_t *details = json_array_get(parties, find_in_ledger(parties, p->ledger_key));
        if (details == NULL) continue;
        p->in_ledger = decode_party(details, &s->pool);
        for (size_t i = 0; i < PARTY_FIELDS; i++)
            p->setters[i] =
                strcmp(p->in_ledger.of[i], p->party.of[i]) == 0 ? SET_BY_IMPORT : SET_BY_STAFF;
        return;
    }
}

static enum import_setter setter_of_person(const struct loan_facts *f, const struct loan_person *p)
{
    enum import_setter setter = SET_BY_STAFF;
    LOAN_RECORD_EACH(r, f)
        if (loan_obligations_is_record_of(f, r, p) && import_comparison_setter(r) == SET_BY_FEED)
            setter = SET_BY_FEED;
    return setter;
}

enum gz_err ledger_parties_read(struct stored_case *s, const struct litigation_context *l)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    const struct loan_history                           *h = s->history;
    TRY(liable_parties_read(l, &s->facts, NULL, &o));
    POOL_EACH(person, o.persons) {
        const char         *key = loan_history_find_party_key(h, bytes_str(person->key));
        struct stored_party p = {decode_party(person->details, &s->pool),
                                 .ledger_key =
                                     pool_copy_string(&s->pool, bytes_str(person->ledger_key))};
        p.party.key = key != NULL ? key : pool_copy_string(&s->pool, bytes_str(person->key));
        /* The next sheet still lists whom staff have taken out, and must not add him again. */
        p.is_sued =
            person->is_omitted || suit_has_current_defendant(h, s->row.reference, p.party.key);
        for (size_t i = 0; i < PARTY_FIELDS; i++)
            p.setters[i] = setter_of_person(&s->facts, person);
        if (p.ledger_key[0] != 0) compare_with_ledger(s, &p);
        if (loan_obligations_has_record(&s->facts, person))
            p.setters[PARTY_NAME] = p.setters[PARTY_NUMBER] = setter_of_person(&s->facts, person);
        /* A borrower who differed from the contract's would make it another loan's. */
        if (person == o.contracts_borrower && p.setters[PARTY_NAME] == SET_BY_IMPORT)
            p.setters[PARTY_NAME] = p.setters[PARTY_NUMBER] = SET_BY_FEED;
        POOL_APPEND(&s->pool, s->parties, &p);
    }
    return GZ_OK;
}

/* --- correcting ------------------------------------------------------------------------------- */

static enum gz_err apply_party_change(json_t *parties, const struct ledger_party_change *change,
                                      struct date today)
{
    if (change->stored == NULL) return json_append(parties, encode_party(&change->party, today));
    const size_t at = find_in_ledger(parties, change->stored->ledger_key);
    if (at == json_array_size(parties)) return GZ_OK;
    json_t *details = encode_party(&change->party, today);
    if (json_array_set_new(parties, at, details) != 0) return GZ_MEMORY;
    return json_put(details, LEDGER_PARTY_KEY, json_string(change->stored->ledger_key));
}

static enum gz_err correct_ledger_record(const struct stored_case   *s,
                                         struct ledger_party_changes changes,
                                         struct import_correction c, struct import_records *out)
{
    const struct loan_facts  *f = &s->facts;
    DEFER(json_unref) json_t *before = json_parse(loan_field_value(f, c.record, "parties"));
    DEFER(json_unref) json_t *parties = json_deep_copy(before);
    POOL_EACH(change, changes) {
        TRY(apply_party_change(parties, change, s->in_force.today));
        if (change->stored == NULL || change->party.ground != GROUND_BORROWER) continue;
        const struct bytes borrower = loan_field_value(f, c.record, "borrower.name");
        c.field = "borrower.name";
        c.value = change->party.of[PARTY_NAME];
        if (bytes_equal_c_string(borrower, change->stored->in_ledger.of[PARTY_NAME]) &&
            !bytes_equal_c_string(borrower, c.value))
            TRY(import_records_correct(out, &c));
    }
    c.field = "parties";
    c.value = dump_parties(parties, s->in_force.pool);
    return json_equal(before, parties) ? GZ_OK : import_records_correct(out, &c);
}

enum gz_err ledger_parties_correct(const struct stored_case *s, struct ledger_party_changes changes,
                                   const char *reason, struct import_records *out)
{
    LOAN_RECORD_EACH(r, &s->facts)
        if (changes.n > 0 && record_is_current_and_of_kind(&s->facts, r, LEDGER_KIND))
            TRY(correct_ledger_record(s, changes, (struct import_correction){r, .reason = reason},
                                      out));
    return GZ_OK;
}
