#include "app/litigation/motion/kinds/court_case_file.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/views/entered_suit.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/motion/stored_motion.h"
#include "app/litigation/suit/filing_encryption.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/litigation/suit/suit_versions.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { NUMBER_SIZE = 24 };

void court_case_file_fini(struct court_case_file *f)
{
    json_t *owned[] = {f->sent, f->parties, f->claim, f->filed_evidence, f->evidence, f->assets};
    for (size_t i = 0; i < COUNT_OF(owned); i++) json_decref(owned[i]);
    *f = (struct court_case_file){0};
}

json_int_t court_case_file_next_item_number(const json_t *items_by_number)
{
    json_int_t  last = 0;
    const char *key;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)items_by_number, key, value)
        if (strtoll(key, NULL, 10) > last) last = strtoll(key, NULL, 10);
    return last + 1;
}

bool court_case_file_claims_loan_note(const struct court_case_file *f, struct bytes note_number)
{
    return loan_note_is_in_list(json_object_get(f->claim, "subject"), note_number);
}

json_t *defendants_of_participants(const json_t *participants)
{
    json_t *list = json_array();
    JSON_EACH(p, participants)
        if (json_member_is(p, "role", "defendant")) json_array_append(list, p);
    return list;
}

enum gz_err suit_to_court_filing_json(const json_t *suit, json_t **out)
{
    DEFER(suit_parsed_for_printing_fini) struct suit_parsed_for_printing opened = {0};
    DEFER(json_unref) json_t                                            *line = json_object();
    TRY(suit_parse_for_printing(suit, &opened));
    TRY(filing_add_suit_fields(opened.suit, line));
    *out = json_incref(line);
    return GZ_OK;
}

/* --- applying one filing's data to the court's case file -------------------------------------- */

enum filing_legal_effect { FILING_HAS_NO_EFFECT, FILING_AWAITS_RULING, FILING_IN_EFFECT };

struct court_case_file_builder {
    const struct motion_suit_context *m;
    struct court_case_file           *file;
    json_t *participants;          /* the participants that the court has accepted */
    bool    has_counter_amendment; /* an amendment was submitted at the counter */
};
static void court_case_file_builder_fini(struct court_case_file_builder *x)
{
    json_decref(x->participants);
}

static void set_json_item_by_number(json_t *items_by_number, json_int_t number, json_t *value)
{
    char key[NUMBER_SIZE];
    (void)snprintf(key, sizeof key, "%lld", (long long)number);
    json_object_set_new(items_by_number, key, value);
}

static void index_evidence_and_assets_by_number(struct court_case_file *file,
                                                const json_t           *filing_json)
{
    JSON_EACH(item, json_object_get(filing_json, "evidence"))
        set_json_item_by_number(file->evidence, json_member_int(item, "number"),
                                json_string(json_member_str(item, "sm3")));
    JSON_EACH(item, json_object_get(filing_json, "things"))
        set_json_item_by_number(file->assets, json_member_int(item, "number"), json_incref(item));
}

static enum gz_err mark_evidence_filed(void *filed_set, const char *record)
{
    return json_put(filed_set, record, json_true());
}

static enum gz_err mark_evidence_items_filed(struct court_case_file *file, const json_t *items)
{
    char key[EVIDENCE_KEY_SIZE];
    JSON_EACH(item, items)
        TRY(mark_evidence_filed(file->filed_evidence,
                                evidence_file_unique_id(suit_evidence_item_file(item), key)));
    return GZ_OK;
}

static void update_claim_in_court_case_file(struct court_case_file_builder *x,
                                            const json_t                   *filing_json,
                                            enum filing_legal_effect        effect)
{
    static const char *const members[] = {"amount", "subject", "elements", "participants"};
    json_t                  *participants = json_object_get(filing_json, "participants");
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        json_t *value = json_object_get(filing_json, members[i]);
        if (value != NULL) json_object_set(x->file->claim, members[i], value);
    }
    if (participants == NULL || effect != FILING_IN_EFFECT) return;
    json_decref(x->participants);
    x->participants = json_incref(participants);
}

/* --- applying the suit's filings and motions -------------------------------------------------- */

static enum filing_legal_effect effect_of_filing(const struct loaded_filing *f)
{
    const enum court_filing_state state = f->status.progress.state;
    if (f->row.context.state != FILING_FILED || state == COURT_REFUSED || state == COURT_RETURNED)
        return FILING_HAS_NO_EFFECT;
    return state == COURT_RECEIVED ? FILING_AWAITS_RULING : FILING_IN_EFFECT;
}

static bool is_filed_complaint_or_supplement(const struct filing *f)
{
    return f->context.state == FILING_FILED && filing_is_suit_or_supplement(f);
}

/* Returns whether a motion's filing was dropped, or is held back unsent. The evidence and asset
 * numbers in such a filing can be reused. */
static bool was_dropped_or_unsent(const struct filing *f)
{
    return f->context.state == FILING_DROPPED ||
           (f->context.state == FILING_HELD && filing_is_unsent(f));
}

static void set_motion_status_in_court_case_file(struct court_case_file *file,
                                                 enum motion_kind kind, struct date received_on,
                                                 enum filing_legal_effect effect)
{
    file->is_motion_pending[kind] |= effect == FILING_AWAITS_RULING;
    if (received_on.year != 0) file->motion_received_on[kind] = received_on;
}

static enum gz_err add_filing_to_court_case_file(struct court_case_file_builder *x,
                                                 const struct loaded_filing     *loaded)
{
    const struct filing             *f = &loaded->row;
    const struct litigation_context *l = x->m->l;
    DEFER(wiped_buf_fini) struct buf text = {0};
    enum motion_kind                 kind;
    const bool                       is_motion = motion_kind_from_code(bytes_str(f->kind), &kind);
    if (is_motion ? was_dropped_or_unsent(f) : !is_filed_complaint_or_supplement(f)) return GZ_OK;
    TRY(filing_decrypt_data(l->bank, l->db, f, &text));
    DEFER(json_unref) json_t      *line = json_parse(buf_bytes(&text));
    const enum filing_legal_effect effect = is_motion ? effect_of_filing(loaded) : FILING_IN_EFFECT;
    index_evidence_and_assets_by_number(x->file, line);
    if (effect == FILING_HAS_NO_EFFECT) return GZ_OK;
    if (is_motion)
        set_motion_status_in_court_case_file(x->file, kind, loaded->status.received_on, effect);
    if (!is_motion || kind == MOTION_AMENDMENT) update_claim_in_court_case_file(x, line, effect);
    return filing_list_evidence_numbers(l->db, f->id, mark_evidence_filed, x->file->filed_evidence);
}

/* Applies a motion that was filed in person to the bank's copy of the court's case file. Online
 * motions have been applied already. An online amendment that follows an amendment filed in person
 * is applied again, so that the newest claim wins. */
static enum gz_err apply_motion_filed_at_counter(void *ctx, const struct motion *m)
{
    struct court_case_file_builder *x = ctx;
    const json_t                   *line = json_object_get(m->text, "line");
    const bool                      is_filed_at_counter = m->state == MOTION_COUNTER;
    x->has_counter_amendment |= is_filed_at_counter && m->kind == MOTION_AMENDMENT;
    if (x->has_counter_amendment && m->kind == MOTION_AMENDMENT &&
        motion_state_is_at_court(m->state))
        update_claim_in_court_case_file(
            x, line, m->state == MOTION_RECEIVED ? FILING_AWAITS_RULING : FILING_IN_EFFECT);
    /* Mark the evidence listed in the motion as filed, because the stored online filing lists only
     * each record's first file. */
    if (motion_state_is_at_court(m->state))
        TRY(mark_evidence_items_filed(x->file, json_object_get(line, "evidence")));
    if (!is_filed_at_counter) return GZ_OK;
    if (m->kind == MOTION_WITHDRAWAL) x->file->motion_received_on[m->kind] = m->submitted_on;
    index_evidence_and_assets_by_number(x->file, line);
    return GZ_OK;
}

/* --- reading the filed version of the suit ---------------------------------------------------- */

/* Loads the version of the suit that the court has. The suit may have been redrafted since, for a
 * supplement that is not sent yet. */
static enum gz_err load_filed_suit_version(struct court_case_file_builder *x)
{
    DEFER(filed_version_fini) struct filed_version                    filed = {0};
    DEFER(suit_edits_fini) struct suit_manual_edits_and_court_replies edits = {0};
    json_t                                                           *text;
    TRY(suit_versions_open_filed(x->m->loaded, &filed));
    struct loaded_suit *sent = filed.suit;
    x->file->lacks_complaint = filed.is_unknown || suit_reference_is_entered(sent->row->reference);
    TRY(loaded_suit_get_json(sent, &text));
    TRY(loaded_suit_read_manual_edits(sent, &edits));
    x->file->last_edit_id = edits.last_edit_id;
    TRY(json_assign_or_fail_if_null(&x->file->sent, json_deep_copy(text)));
    return loaded_suit_get_last_record_seq(sent, &x->file->seen_seq);
}

/* Fills gaps in the bank's copy of the court's case file from the stored suit. A suit filed on a
 * website or in person has no structured filing data to read them from. */
static enum gz_err complete_case_file_from_stored_suit(struct court_case_file_builder *x)
{
    struct court_case_file   *file = x->file;
    DEFER(json_unref) json_t *line = NULL, *items = json_object(), *assets = json_object();
    DEFER(json_unref) json_t *evidence = suit_evidence_list_items(file->sent);
    json_t                   *name;
    size_t                    i;
    TRY(mark_evidence_items_filed(file, evidence));
    for (i = 0; i < json_array_size(evidence); i++)
        set_json_item_by_number(items, (json_int_t)i + 1, json_string(""));
    json_array_foreach(json_path_get(file->sent, "preserve/property"), i, name)
        set_json_item_by_number(assets, (json_int_t)i + 1, json_pack("{s:O}", "name", name));
    if (json_object_update_missing(file->evidence, items) != 0 ||
        json_object_update_missing(file->assets, assets) != 0)
        return GZ_MEMORY;
    if (json_object_get(file->claim, "subject") != NULL) return GZ_OK;
    if (file->lacks_complaint)
        return json_assign_or_fail_if_null(&x->participants, entered_suit_participants(file->sent));
    const enum gz_err e = suit_to_court_filing_json(file->sent, &line);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_OK : e;
    if (x->participants == NULL)
        x->participants = json_incref(json_object_get(line, "participants"));
    return json_object_update_missing(file->claim, line) == 0 ? GZ_OK : GZ_MEMORY;
}

static bool is_defendant_dropped_by_court(const struct motion_suit_context *m,
                                          const json_t                     *defendant)
{
    const char *key =
        loan_history_find_party_key(m->history, json_member_bytes(defendant, "id_number"));
    bool is_dropped = false;
    POOL_EACH(e, m->history->events)
        if (key != NULL && loan_event_kind_is_in(e, ON(JOINED) | ON(DROPPED)) &&
            bytes_equal_c_string(e->party, key) &&
            bytes_equal_c_string(e->suit, m->suit->reference))
            is_dropped = e->kind == EVENT_DROPPED;
    return is_dropped;
}

/* Sets the court, case number, plaintiff and defendants in the file. After a transfer of the case,
 * the court differs from the one that the suit names. */
static enum gz_err set_parties_in_court_case_file(struct court_case_file_builder *x)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(x->m->history, x->m->suit->reference);
    DEFER(json_unref) json_t *court = suit->court[0] == 0 ? NULL : json_string(suit->court);
    json_t                   *plaintiff = NULL;
    json_t                   *defendants = defendants_of_participants(x->participants);
    for (size_t i = json_array_size(defendants); i-- > 0;)
        if (is_defendant_dropped_by_court(x->m, json_array_get(defendants, i)))
            json_array_remove(defendants, i);
    JSON_EACH(p, x->participants)
        if (json_member_is(p, "role", "plaintiff")) plaintiff = p;
    x->file->parties =
        json_pack("{s:O*, s:s*, s:O*, s:o}", "court",
                  court != NULL ? court : json_object_get(x->file->sent, "court"), "case_number",
                  suit->case_number[0] == 0 ? NULL : suit->case_number, "plaintiff", plaintiff,
                  "defendants", defendants);
    return x->file->parties == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err build_court_file_from_filings(struct court_case_file_builder *x)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->m->l->bank->gate);
    const struct suit_filings             *filings;
    TRY(loaded_suit_get_filings(x->m->loaded, &filings));
    POOL_EACH(f, *filings) TRY(add_filing_to_court_case_file(x, f));
    TRY(load_filed_suit_version(x));
    return complete_case_file_from_stored_suit(x);
}

enum gz_err court_case_file_of_suit(const struct motion_suit_context *m,
                                    struct court_case_file           *out)
{
    DEFER(court_case_file_fini) struct court_case_file file = {.claim = json_object(),
                                                               .filed_evidence = json_object(),
                                                               .evidence = json_object(),
                                                               .assets = json_object()};
    DEFER(court_case_file_builder_fini) struct court_case_file_builder x = {.m = m, .file = &file};
    TRY(entered_suit_complete(m->l, m->loaded, m->history));
    TRY(build_court_file_from_filings(&x));
    TRY(motions_of_suit(m->l, m->suit, apply_motion_filed_at_counter, &x));
    TRY(set_parties_in_court_case_file(&x));
    *out = file;
    file = (struct court_case_file){0};
    return GZ_OK;
}
