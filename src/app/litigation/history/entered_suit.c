#include "app/litigation/history/entered_suit.h"

#include <stdio.h>

#include "app/litigation/history/liable_parties_and_collateral.h"
#include "app/litigation/history/manual_loan_events.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_selection.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "litigation/judged/operative_part.h"
#include "store/people/user_account.h"

enum gz_err entered_suit_add(const struct bank *bank, struct db *db, const struct entered_suit *e)
{
    DEFER(suit_fini) struct suit s = {.matter_id = e->loan_id,
                                      .state = SUIT_ENTERED,
                                      .version = 1,
                                      .drafted_by = e->officer_id,
                                      .drafted_ms = e->at_ms};
    DEFER(json_unref) json_t    *summary =
        json_pack("{s:s, s:{s:s}, s:[{s:s}]}", "court", e->court, "contract", "no", e->contract_no,
                  "defendants", "name", e->borrower);
    if (summary == NULL) return GZ_MEMORY;
    (void)snprintf(s.reference, sizeof s.reference, "%s", e->reference);
    TRY(suit_content_encrypt(bank, db, &(struct suit_stored_content){.suit = summary}, &s));
    return suit_add(db, &s);
}

enum gz_err entered_suit_drop(struct db *db, const char *reference)
{
    DEFER(suit_fini) struct suit s = {0};
    const enum gz_err            e = suit_get(db, bytes_str(reference), &s);
    if (e != GZ_OK || s.state != SUIT_ENTERED) return e == GZ_MISSING ? GZ_OK : e;
    s.state = SUIT_DROPPED;
    (void)snprintf(s.note, sizeof s.note, "起诉的登记已撤销");
    return suit_update(db, &s);
}

static enum gz_err add_row_for_stored_filing(const struct litigation_context *l,
                                             struct entered_suit              suit)
{
    DEFER(loan_facts_fini) struct loan_facts         f = {0};
    DEFER(manual_entries_fini) struct manual_entries entries = {0};
    struct account                                   officer;
    TRY(loan_history_read_records(l, suit.loan_id, &f));
    TRY(manual_entries_read(l->db, &f, &entries));
    POOL_EACH(e, entries) {
        if (e->kind != EVENT_FILED || e->state != ENTERED_IN_FORCE ||
            strcmp(e->suit, suit.reference) != 0)
            continue;
        TRY(account_get(l->db, bytes_str(e->entered_by), &officer));
        suit.officer_id = officer.id;
        suit.at_ms = time_to_ms(e->on.year != 0 ? beijing_midnight(e->on) : clock_now());
        DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
        DB_BEGIN(l->db);
        TRY(entered_suit_add(l->bank, l->db, &suit));
        return db_commit(l->db);
    }
    return GZ_OK;
}

enum gz_err entered_suit_add_missing(const struct litigation_context *l, int64_t loan_id,
                                     const struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        DEFER(suit_fini) struct suit row = {0};
        enum gz_err                  e =
            suit->is_entered ? suit_get(l->db, bytes_str(suit->reference), &row) : GZ_OK;
        if (e == GZ_MISSING)
            e = add_row_for_stored_filing(
                l, (struct entered_suit){loan_id, .reference = suit->reference, h->contract_no,
                                         h->borrower, suit->court});
        if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    }
    return GZ_OK;
}

/* A ledger lists a loan's parties, and its import presumes that all were sued. Once its suit has
 * ended without a judgment, an omission concerns the next one. */
static bool is_wrongly_listed(const struct loan_history *h, const char *suit, struct bytes key)
{
    const struct party_in_history *p =
        loan_history_party_by_key(h, loan_event_text_as_c_string(key));
    return p->is_mistaken || (p->is_omitted && suit_reference_is_imported(suit) &&
                              suit_event_ending_without_judgment(h, suit) == NULL);
}

void entered_suit_correct_defendants(struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        const char *suit = loan_event_text_as_c_string(e->suit);
        size_t      kept = 0;
        if (e->kind != EVENT_FILED || !suit_reference_is_entered(suit)) continue;
        POOL_EACH(key, e->parties)
            if (!is_wrongly_listed(h, suit, *key)) e->parties.all[kept++] = *key;
        e->parties.n = kept;
    }
}

/* The decision outweighs an omission. */
static bool is_party_to_suit(const struct loan_history *h, const char *reference, const char *key)
{
    const struct operative_part   *part = loan_history_suit_by_reference(h, reference)->part;
    const struct party_in_history *party = loan_history_party_by_key(h, key);
    if (part != NULL && party->is_omitted && !party->is_mistaken)
        POOL_EACH(one, part->liable)
            if (one->liability != LIABLE_NONE && strcmp(one->key, key) == 0) return true;
    return suit_has_current_defendant(h, reference, key);
}

/* Sets *out to a new suit with the entered defendants and the loan's collateral. */
static enum gz_err compose_parties_of_suit(const struct litigation_context *l,
                                           const struct loan_facts *f, const struct loan_history *h,
                                           const char *reference, json_t **out)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    DEFER(json_unref) json_t *defendants = json_array(), *collateral = json_array();
    TRY(liable_parties_read(l, f, NULL, &o));
    POOL_EACH(p, o.persons) {
        const char *key = loan_history_find_party_key(h, bytes_str(p->key));
        if (!p->is_only_in_contract && key != NULL && is_party_to_suit(h, reference, key))
            TRY(json_append(defendants, suit_selection_defendant(&o, p)));
    }
    POOL_EACH(s, o.securities)
        if (s->state == SECURITY_CLAIMED) TRY(json_append(collateral, json_incref(s->details)));
    *out = json_incref(o.merged);
    TRY(json_put(*out, "defendants", json_incref(defendants)));
    return json_put(*out, "collateral", json_incref(collateral));
}

enum gz_err entered_suit_complete(const struct litigation_context *l, struct loaded_suit *s,
                                  const struct loan_history *h)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(loan_history_free) struct loan_history *own = NULL;
    DEFER(json_unref) json_t                     *suit = NULL;
    const char                                   *reference = s->row->reference;
    if (!suit_reference_is_entered(reference) || s->is_completed) return GZ_OK;
    TRY(loan_history_read_records(l, s->row->matter_id, &f));
    if (h == NULL) {
        TRY(loan_history_build_from_records(l, &f, date_in_beijing(clock_now()), &own));
        h = own;
    }
    TRY(compose_parties_of_suit(l, &f, h, reference, &suit));
    const json_t *branch = suit_settings_for_branch(l->settings, &f);
    if (json_object_update_new(
            suit, JSON_OBJECT_OF(PUT("court", loan_history_suit_by_reference(h, reference)->court),
                                 PUT("contract", JSON_OBJECT_OF(PUT("no", h->contract_no))),
                                 PUT_IF_ANY("plaintiff", json_deep_copy(json_object_get(
                                                             branch, "plaintiff"))))) != 0)
        return GZ_MEMORY;
    json_decref(s->json);
    s->json = json_incref(suit);
    s->is_completed = true;
    return GZ_OK;
}

static json_t *participant_of(const json_t *party, const char *role)
{
    static const char *const members[][2] = {{"address", "operator/address"},
                                             {"address", "address"},
                                             {"phone", "head/phone"},
                                             {"phone", "phone"},
                                             {"id_number", "id_number"},
                                             {"id_number", "credit_code"},
                                             {"elements/ethnicity", "people"},
                                             {"elements/representative", "operator/name"},
                                             {"elements/representative", "head/name"},
                                             {"elements/representative_title", "head/post"}};
    const char              *kind = json_member_str(party, "kind");
    json_t                  *p =
        JSON_OBJECT_OF(PUT("role", role), PUT("name", defendant_name(party)),
                       PUT("type", strcmp(kind, "person") == 0 ? "person" : "organisation"));
    if (strcmp(kind, "trader") == 0)
        (void)!json_path_set(p, "elements/representative_title", json_string("经营者"));
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        json_t *value = json_path_get(party, members[i][1]);
        if (value != NULL) (void)!json_path_set(p, members[i][0], json_incref(value));
    }
    return p;
}

json_t *entered_suit_participants(const json_t *suit)
{
    json_t       *list = json_array();
    const json_t *plaintiff = json_object_get(suit, "plaintiff");
    if (plaintiff != NULL) json_array_append_new(list, participant_of(plaintiff, "plaintiff"));
    JSON_EACH(d, json_object_get(suit, "defendants"))
        json_array_append_new(list, participant_of(d, "defendant"));
    return list;
}
