#include "app/litigation/correction/next_draft_preview.h"

#include <string.h>

#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/correction/suit_correction_forms.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/party_classification.h"
#include "host/json_member.h"
#include "host/json_path.h"

void next_draft_preview_fini(struct next_draft_preview *m)
{
    json_decref(m->suit);
    json_decref(m->last_draft);
    json_decref(m->costs);
    json_decref(m->collected);
    json_decref(m->corrections);
    loan_facts_fini(&m->facts);
    *m = (struct next_draft_preview){0};
}

static enum gz_err open_last_draft(const struct litigation_context *l, struct loaded_suit *loaded,
                                   struct next_draft_preview *m)
{
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit other = loaded_suit_init(l->bank, l->db, &s);
    json_t                                    *draft;
    const enum gz_err e = suit_get_newest_of_loan(l->db, m->facts.matter_id, &s);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(loaded_suit_get_json(loaded_suit_is_same_version(loaded, &s) ? loaded : &other, &draft));
    m->last_draft = json_incref(draft);
    return GZ_OK;
}

static enum gz_err compose_corrected_suit(const struct litigation_context *l, const char *handle,
                                          struct loaded_suit *loaded, struct next_draft_preview *m)
{
    DEFER(buf_fini) struct buf why = {0};
    const char                *sentence;
    TRY(loan_facts_read_with_unpublished_records(l->bank, l->db, false, bytes_str(handle),
                                                 &m->facts, &sentence));
    TRY(suit_manual_edits_read(l->bank, l->db, m->facts.matter_id, &m->corrections));
    TRY(loan_collected_data_read(l, &m->facts, &m->collected));
    TRY(open_last_draft(l, loaded, m));
    m->costs = suit_manual_edits_apply_to_costs(
        m->corrections, json_object_get(suit_settings_for_loan(l->settings, &m->facts), "costs"));
    return suit_compose(&m->facts, &(struct loan_claim){0}, l->settings, m->collected,
                        &(struct suit_staff_input){.edits = m->corrections}, m->today, &m->suit,
                        &why);
}

enum gz_err next_draft_preview_open(const struct litigation_context *l, const char *handle,
                                    struct loaded_suit *loaded, struct date today,
                                    struct next_draft_preview *out)
{
    DEFER(next_draft_preview_fini) struct next_draft_preview m = {.today = today};
    const enum gz_err e = compose_corrected_suit(l, handle, loaded, &m);
    if (e != GZ_MISSING && e != GZ_MALFORMED && e != GZ_LIMIT) TRY(e);
    *out = m;
    m = (struct next_draft_preview){0};
    return GZ_OK;
}

json_t *next_draft_find_defendant(const struct next_draft_preview *m, const char *key)
{
    const json_t *defendants = json_object_get(m->suit, "defendants");
    return key[0] == 0
               ? NULL
               : json_array_get(defendants, defendant_find_index(&m->facts, defendants, key));
}

json_t *next_draft_field_value(const struct next_draft_preview *m, const json_t *defendant,
                               const char *member)
{
    const json_t *drafted = json_object_get(m->last_draft, "defendants");
    json_t       *own = json_path_get(defendant != NULL ? defendant : m->suit, member);
    if (own != NULL) return own;
    if (defendant == NULL) return json_path_get(m->last_draft, member);
    const size_t at =
        defendant_find_index(&m->facts, drafted, defendant_id_number_or_name(defendant));
    return json_path_get(json_array_get(drafted, at), member);
}

/* If the party has several records, the last one with the same role as the defendant is preferred,
 * as when the suit is drafted. */
const struct voucher_record *next_draft_party_record(const struct next_draft_preview *m,
                                                     const json_t                    *defendant)
{
    const struct loan_facts     *f = &m->facts;
    const struct voucher_record *found = NULL;
    bool                         has_role = false;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, "loan.party")) continue;
        const struct party_role_and_type k = party_role_and_type_of(f, r);
        if (k.role == NULL || strcmp(k.kind, json_member_str(defendant, "kind")) != 0 ||
            !bytes_eq(party_id_or_credit_code(f, r),
                      bytes_str(defendant_id_number_or_name(defendant))))
            continue;
        const bool is_role = strcmp(k.role, json_member_str(defendant, "role")) == 0;
        if (is_role || !has_role) found = r;
        has_role |= is_role;
    }
    return found;
}

json_t *draft_value_replaced_by_correction(const struct next_draft_preview *m,
                                           const json_t                    *correction_request)
{
    static const char *const               groups[][2] = {{"preserved", "preserved"},
                                                          {"no_preserved", "preserved"},
                                                          {"property", "preserve"},
                                                          {"no_property", "preserve"},
                                                          {"guarantee", "guarantee"}};
    const char                            *form = json_member_str(correction_request, "form");
    const struct complaint_custom_section *part =
        complaint_custom_section_find(json_member_str(correction_request, "part"));
    const json_t *party =
        next_draft_find_defendant(m, json_member_str(correction_request, "party"));
    const char *member = strcmp(form, "own") == 0 && part != NULL ? part->suit_field : NULL;
    for (size_t i = 0; i < COUNT_OF(groups); i++)
        if (strcmp(form, groups[i][0]) == 0) member = groups[i][1];
    if (member == NULL) return NULL;
    json_t *value = json_object_get(party != NULL ? party : m->suit, member);
    return value != NULL ? value : json_null();
}
