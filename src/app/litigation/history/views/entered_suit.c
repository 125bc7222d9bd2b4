#include "app/litigation/history/views/entered_suit.h"

#include <stdio.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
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

enum gz_err entered_suit_complete(const struct litigation_context *l, struct loaded_suit *s,
                                  const struct loan_history *h)
{
    DEFER(loan_facts_fini) struct loan_facts             f = {0};
    DEFER(loan_history_free) struct loan_history        *own = NULL;
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    json_t                                              *suit;
    if (!suit_reference_is_entered(s->row->reference) || s->is_completed) return GZ_OK;
    TRY(loan_history_read_records(l, s->row->matter_id, &f));
    if (h == NULL) TRY(loan_history_build_from_records(l, &f, date_in_beijing(clock_now()), &own));
    TRY(liable_parties_read(l, &f, NULL, &o));
    TRY(entered_suit_compose(&o, suit_settings_for_branch(l->settings, &f), h != NULL ? h : own,
                             s->row->reference, &suit));
    json_decref(s->json);
    s->json = suit;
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
