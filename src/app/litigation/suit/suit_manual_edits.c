#include "app/litigation/suit/suit_manual_edits.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/suit/apply_record_corrections.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/suit_parties_from_records.h"
#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/security_wording.h"
#include "store/evidence/audit.h"
#include "store/litigation/manual_suit_edit.h"

#define SEALED_AS BYTES_LIT("mending")

/* --- storing and reading manual edits --------------------------------------------------------- */

struct manual_edit_decrypt_context {
    const struct bank *bank;
    struct db         *db;
    json_t            *list;
};

static enum gz_err decrypt_manual_edit(void *ctx, const struct manual_suit_edit *m)
{
    const struct manual_edit_decrypt_context *x = ctx;
    DEFER(wiped_buf_fini) struct buf          text = {0};
    TRY(loan_text_decrypt(x->bank, x->db, m->matter_id, SEALED_AS, m->encrypted_edit, &text));
    json_t *correction = json_parse(buf_bytes(&text));
    if (json_array_append_new(x->list, correction) != 0) return GZ_CORRUPT;
    DEFER(json_unref) json_t *known =
        json_pack("{s:I, s:I, s:o}", "id", (json_int_t)m->id, "at_ms", (json_int_t)m->at_ms, "slot",
                  json_sprintf("%lld", (long long)m->id));
    return json_object_update_missing(correction, known) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err suit_manual_edits_read(const struct bank *bank, struct db *db, int64_t loan_id,
                                   json_t **out)
{
    DEFER(json_unref) json_t              *list = json_array();
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    if (list == NULL) return GZ_MEMORY;
    TRY(manual_suit_edit_list(db, loan_id, decrypt_manual_edit,
                              &(struct manual_edit_decrypt_context){bank, db, list}));
    *out = json_incref(list);
    return GZ_OK;
}

enum gz_err suit_manual_edits_add(const struct bank *bank, struct db *db,
                                  const struct loan_facts *f, const struct account *by,
                                  struct time now, json_t *edit)
{
    DEFER(wiped_buf_fini) struct buf text = {0}, sealed = {0};
    const uint64_t                   seq = loan_facts_newest_record_seq(f);
    if (json_object_set_new(edit, "seq", json_integer((json_int_t)seq)) != 0 ||
        json_object_set_new(edit, "by", json_string(by->person)) != 0)
        return GZ_MEMORY;
    const size_t n = json_dumpb(edit, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(&text, n));
    text.n = json_dumpb(edit, (char *)text.p, n, JSON_COMPACT);
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    TRY(loan_text_encrypt(bank, db, f->matter_id, SEALED_AS, buf_bytes(&text), &sealed));
    const struct manual_suit_edit row = {.matter_id = f->matter_id,
                                         .editor_id = by->id,
                                         .at_ms = time_to_ms(now),
                                         .encrypted_edit = buf_bytes(&sealed)};
    const struct audit            audit_entry = {.at_ms = row.at_ms,
                                                 .action = BYTES_LIT("suit_mended"),
                                                 .matter = bytes_str(f->matter),
                                                 .who = bytes_str(by->name),
                                                 .detail = json_member_bytes(edit, "topic")};
    DB_BEGIN(db);
    TRY(manual_suit_edit_add(db, &row));
    TRY(audit_add(db, &audit_entry));
    return db_commit(db);
}

void suit_manual_edits_keep_before(json_t *edits, uint64_t seq)
{
    for (size_t i = json_array_size(edits); i-- > 0;)
        if ((uint64_t)json_member_int(json_array_get(edits, i), "seq") >= seq)
            (void)json_array_remove(edits, i);
}

int64_t suit_manual_edits_newest_id(const json_t *edits)
{
    const json_t *last = json_array_get(edits, json_array_size(edits) - 1);
    return json_member_int(last, "id");
}

static json_t *steps_of(const json_t *edit)
{
    return json_object_get(edit, "steps");
}

const json_t *suit_manual_edit_that_added_item(const json_t *edits, const json_t *item)
{
    const json_t *found = NULL;
    JSON_EACH(correction, edits)
        JSON_EACH(step, steps_of(correction))
            if (json_equal(json_object_get(step, "add"), item)) found = correction;
    return found;
}

/* --- naming and identifying defendants -------------------------------------------------------- */

const char *defendant_name(const json_t *defendant)
{
    const char *name = json_member_str(defendant, "name");
    return name[0] != 0 ? name : json_member_str(json_object_get(defendant, "operator"), "name");
}

const char *defendant_id_number_or_name(const json_t *defendant)
{
    static const char *const numbers[] = {"credit_code", "id_number", "operator/id_number"};
    for (size_t i = 0; i < COUNT_OF(numbers); i++) {
        const char *number = json_string_value(json_path_get(defendant, numbers[i]));
        if (number != NULL) return number;
    }
    return defendant_name(defendant);
}

json_t *defendant_former_keys(const json_t *defendant)
{
    return json_object_get(defendant, FORMER_KEYS);
}

struct party_namesake_suffix defendant_disambiguating_suffix(const json_t *defendants,
                                                             const json_t *defendant)
{
    struct namesake_label_input own = {bytes_str(defendant_name(defendant)),
                                       bytes_str(defendant_id_number_or_name(defendant)), 0};
    JSON_EACH(other, defendants)
        lengthen_id_suffix_to_distinguish_namesake(&own, bytes_str(defendant_name(other)),
                                                   bytes_str(defendant_id_number_or_name(other)));
    return party_namesake_suffix_of(&own);
}

json_t *defendant_unique_display_name(const json_t *defendants, const json_t *defendant)
{
    return json_sprintf("%s%s", defendant_name(defendant),
                        defendant_disambiguating_suffix(defendants, defendant).text);
}

bool defendant_matches_name(const json_t *defendant, struct bytes text)
{
    const struct bytes name = bytes_str(defendant_name(defendant));
    return bytes_eq(name, text) ||
           party_label_matches(text, name, bytes_str(defendant_id_number_or_name(defendant)));
}

/* Whether the text is the defendant's name, or a former identity number or credit code that has
 * since been corrected. Stored edits may identify a defendant by any of these. They use the name if
 * the defendant had no number at the time. */
static bool defendant_had_id_number_or_name(const struct loan_facts *f, const json_t *defendant,
                                            struct bytes id_number_or_name)
{
    return defendant_had_id_before_correction(f, defendant, "credit_code", id_number_or_name) ||
           defendant_had_id_before_correction(f, defendant, "id_number", id_number_or_name) ||
           defendant_matches_name(defendant, id_number_or_name) ||
           bytes_equal_c_string(id_number_or_name, suit_parties_ledger_key(defendant));
}

size_t defendant_find_index(const struct loan_facts *f, const json_t *defendants,
                            const char *id_number_or_name)
{
    const json_t *d;
    size_t        i;
    json_array_foreach(defendants, i, d)
        if (id_numbers_match(bytes_str(defendant_id_number_or_name(d)),
                             bytes_str(id_number_or_name)))
            return i;
    size_t found = 0, n = 0;
    json_array_foreach(defendants, i, d) {
        if (id_number_or_name[0] == 0 ||
            !defendant_had_id_number_or_name(f, d, bytes_str(id_number_or_name)))
            continue;
        found = i;
        n++;
    }
    return n == 1 ? found : json_array_size(defendants);
}

/* --- applying the steps of a manual edit ------------------------------------------------------ */

/* Returns the name of the JSON field in which an item of this list (collateral or evidence) names
 * the party that it concerns. */
static const char *party_field_of_collateral_or_evidence(const char *list_name)
{
    return strcmp(list_name, "collateral") == 0 ? "owner" : "about";
}

/* One step of an edit, with what it needs from the whole edit. An absent member is "" or NULL. */
struct edit_step {
    const char *party, *list, *member;
    json_t     *parties, *joins, *add, *drop, *value, *seq, *why;
    int         is_mistaken;
    bool        edit_adds_collateral;
    json_t    **dropped; /* the collateral that the edit has dropped last, or NULL */
};

static struct edit_step decode_step(json_t *step)
{
    struct edit_step s = {.party = "", .list = "", .member = ""};
    (void)json_unpack(step, "{s?s, s?s, s?s, s?o, s?o, s?o, s?o, s?o, s?b}", "party", &s.party,
                      "list", &s.list, "member", &s.member, "parties", &s.parties, "joins",
                      &s.joins, "add", &s.add, "drop", &s.drop, "value", &s.value, "is_mistaken",
                      &s.is_mistaken);
    return s;
}

/* Returns a new copy of the item that a step adds or drops. If `party_label` is not NULL, it is
 * written into the item as the name of the party concerned. */
static json_t *item_of_list_step(const struct edit_step *step, json_t *party_label)
{
    json_t *item = json_deep_copy(step->add != NULL ? step->add : step->drop);
    if (party_label != NULL)
        json_object_set(item, party_field_of_collateral_or_evidence(step->list), party_label);
    return item;
}

static size_t index_of_item(const json_t *list, const json_t *item)
{
    size_t at = 0;
    while (at < json_array_size(list) && !json_equal(json_array_get(list, at), item)) at++;
    return at;
}

static enum gz_err apply_add_or_drop_edit_to_list(json_t *list, const struct edit_step *step,
                                                  json_t *party_label)
{
    DEFER(json_unref) json_t *item = item_of_list_step(step, party_label);
    if (step->add != NULL) return json_append(list, json_incref(item));
    (void)json_array_remove(list, index_of_item(list, item));
    return GZ_OK;
}

/* A record of the collateral may have been corrected since the edit. */
static json_t *find_collateral(const json_t *list, json_t *named)
{
    const struct loan_security wanted = loan_obligations_decode_collateral(named);
    json_t                    *found = json_array_get(list, index_of_item(list, named));
    JSON_EACH(item, list) {
        const struct loan_security s = loan_obligations_decode_collateral(item);
        if (found == NULL && s.state == SECURITY_CLAIMED && s.kind == wanted.kind &&
            strcmp(s.object, wanted.object) == 0)
            found = item;
    }
    return found;
}

/* The bank keeps its right to collateral that a suit leaves out, so the item is only marked. */
static enum gz_err mark_collateral_dropped(json_t *list, const struct edit_step *step,
                                           json_t *owners)
{
    DEFER(json_unref) json_t *named = item_of_list_step(step, owners);
    json_t                   *item = find_collateral(list, named);
    const char               *fate = step->edit_adds_collateral ? DROPPED_REPLACED
                                     : step->is_mistaken        ? DROPPED_MISTAKEN
                                                                : DROPPED_LEFT_OUT;
    if (!json_is_object(item)) return GZ_OK;
    *step->dropped = item;
    (void)json_object_set(item, "why", step->why);
    return json_put(item, DROPPED_MEMBER, json_string(fate));
}

json_t *suit_manual_edits_apply_to_costs(const json_t *edits, const json_t *costs)
{
    DEFER(json_unref) json_t *list = json_is_array(costs) ? json_deep_copy(costs) : json_array();
    JSON_EACH(correction, edits)
        JSON_EACH(stored, steps_of(correction)) {
            const struct edit_step step = decode_step(stored);
            if (strcmp(step.list, "costs") == 0 &&
                apply_add_or_drop_edit_to_list(list, &step, NULL) != GZ_OK)
                return NULL;
        }
    return json_incref(list);
}

static json_t *owners_with_new_name(struct bytes owners, const char *old_name, json_t *new_name)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (bytes_eq(owners, bytes_str(old_name))) return json_incref(new_name);
    for (struct bytes one; security_wording_take_owner(&owners, &one);)
        if (buf_add_str(&text, text.n == 0 ? "" : SECURITY_OWNERS_SEPARATOR) != GZ_OK ||
            buf_add(&text, bytes_eq(one, bytes_str(old_name)) ? json_string_bytes(new_name)
                                                              : one) != GZ_OK)
            return NULL;
    return json_of_bytes(buf_bytes(&text));
}

static void rename_party_in_list(json_t *suit, const char *list, const char *old_name,
                                 json_t *new_name)
{
    const char *field = party_field_of_collateral_or_evidence(list);
    JSON_EACH(item, json_object_get(suit, list)) {
        const struct bytes names = json_member_bytes(item, field);
        if (security_wording_has_owner(names, bytes_str(old_name)))
            json_object_set_new(item, field, owners_with_new_name(names, old_name, new_name));
    }
}

static enum gz_err apply_set_field_step(json_t *owner, const struct edit_step *step)
{
    const char *member = step->member;
    json_t     *value = step->value;
    if (value == NULL) (void)json_object_del(owner, member);
    /* Setting the field fails if its path leads through a value that is not a JSON object. That
     * error is ignored, because the suit's validation reports it. */
    const enum gz_err e =
        value == NULL ? GZ_OK : json_path_set(owner, member, json_deep_copy(value));
    return e == GZ_MALFORMED ? GZ_OK : e;
}

enum gz_err defendant_merge(json_t *defendant, const json_t *more)
{
    const bool becomes_successor = json_object_get(more, "stands_for") != NULL &&
                                   json_object_get(defendant, "stands_for") == NULL;
    if (becomes_successor && json_object_get(defendant, "is_mistaken") == NULL)
        (void)json_object_set(defendant, "own_role", json_object_get(defendant, "role"));
    DEFER(json_unref) json_t *own = json_deep_copy(more);
    return json_object_update_recursive(defendant, own) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Returns the current labels of the parties that a list's step names, or NULL if it names none. */
static json_t *labels_of_step(const struct loan_facts *f, const json_t *defendants,
                              const struct edit_step *step)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t        *keys =
        step->party[0] != 0 ? json_pack("[s]", step->party) : json_incref(step->parties);
    JSON_EACH(key, keys) {
        const json_t *d =
            json_array_get(defendants, defendant_find_index(f, defendants, json_string_value(key)));
        if (d == NULL) return NULL;
        if (buf_add_all(&text, text.n == 0 ? "" : SECURITY_OWNERS_SEPARATOR, defendant_name(d),
                        defendant_disambiguating_suffix(defendants, d).text) != GZ_OK)
            return NULL;
    }
    return keys == NULL ? NULL : json_of_bytes(buf_bytes(&text));
}

static enum gz_err apply_list_step(const struct loan_facts *f, const struct edit_step *step,
                                   const json_t *defendants, json_t *suit)
{
    DEFER(json_unref) json_t *labels = labels_of_step(f, defendants, step);
    json_t                   *list = json_object_get(suit, step->list);
    if (!json_is_array(list)) TRY(json_put(suit, step->list, list = json_array()));
    if (strcmp(step->list, "collateral") == 0) {
        if (step->add == NULL) return mark_collateral_dropped(list, step, labels);
        json_object_set_new(*step->dropped, DROPPED_SUCCESSOR,
                            json_integer((json_int_t)json_array_size(list)));
        *step->dropped = NULL;
    }
    return apply_add_or_drop_edit_to_list(list, step, labels);
}

/* His records, and the entries about him, still have the key from before the edit. */
static enum gz_err apply_step_to_party(json_t *party, const struct edit_step *step)
{
    DEFER(json_unref) json_t *before = json_string(defendant_id_number_or_name(party));
    json_t                   *former = defendant_former_keys(party);
    TRY(apply_set_field_step(party, step));
    if (bytes_equal_c_string(json_string_bytes(before), defendant_id_number_or_name(party)))
        return GZ_OK;
    if (!json_is_array(former)) TRY(json_put(party, FORMER_KEYS, former = json_array()));
    return json_append(former, json_incref(before));
}

static enum gz_err apply_manual_edit_step(const struct loan_facts *f, const struct edit_step *step,
                                          json_t *defendants, json_t *suit, json_t *edit_seqs)
{
    const size_t at =
        step->party[0] == 0 ? SIZE_MAX : defendant_find_index(f, defendants, step->party);
    json_t *party = json_array_get(defendants, at);
    if (step->joins != NULL)
        return party != NULL ? defendant_merge(party, step->joins)
                             : json_append(defendants, json_deep_copy(step->joins));
    if (strcmp(step->list, "costs") == 0 || (step->party[0] != 0 && party == NULL)) return GZ_OK;
    if (step->list[0] != 0) return apply_list_step(f, step, defendants, suit);
    char place[128];
    if (party == NULL) (void)snprintf(place, sizeof place, "/%s", step->member);
    else (void)snprintf(place, sizeof place, "/defendants/%zu/%s", at, step->member);
    json_object_set(edit_seqs, place, step->seq);
    if (strcmp(step->member, "sued") == 0) {
        (void)json_object_set(party, "why", step->why);
        if (step->is_mistaken) (void)json_object_set(party, "is_mistaken", json_true());
        else (void)json_object_del(party, "is_mistaken");
    }
    return party == NULL ? apply_set_field_step(suit, step) : apply_step_to_party(party, step);
}

/* Applies one step of a manual edit. If that changes a defendant's display name, the collateral and
 * evidence that refer to the defendant are updated too. */
static enum gz_err apply_edit_step_and_update_party_names(const struct loan_facts *f,
                                                          const struct edit_step  *step,
                                                          json_t *suit, json_t *edit_seqs)
{
    DEFER(json_unref) json_t *before = json_array();
    json_t                   *defendants = json_object_get(suit, "defendants");
    JSON_EACH(d, defendants) TRY(json_append(before, defendant_unique_display_name(defendants, d)));
    TRY(apply_manual_edit_step(f, step, defendants, suit, edit_seqs));
    for (size_t i = 0; i < json_array_size(before); i++) {
        const json_t             *old = json_array_get(before, i);
        DEFER(json_unref) json_t *now =
            defendant_unique_display_name(defendants, json_array_get(defendants, i));
        if (json_string_length(old) == 0 || json_equal(old, now)) continue;
        rename_party_in_list(suit, "collateral", json_string_value(old), now);
        rename_party_in_list(suit, "evidence", json_string_value(old), now);
    }
    return GZ_OK;
}

enum gz_err suit_manual_edits_apply(const struct loan_facts *f, const json_t *edits, json_t *suit,
                                    json_t *edit_seqs)
{
    JSON_EACH(edit, edits) {
        json_t *steps = steps_of(edit), *seq = NULL, *why = NULL, *dropped = NULL;
        bool    adds_collateral = false;
        (void)json_unpack(edit, "{s?o, s?o}", "seq", &seq, "why", &why);
        JSON_EACH(stored, steps) {
            const struct edit_step step = decode_step(stored);
            adds_collateral |= step.add != NULL && strcmp(step.list, "collateral") == 0;
        }
        JSON_EACH(stored, steps) {
            struct edit_step step = decode_step(stored);
            step.seq = seq;
            step.why = why;
            step.dropped = &dropped;
            step.edit_adds_collateral = adds_collateral;
            TRY(apply_edit_step_and_update_party_names(f, &step, suit, edit_seqs));
        }
    }
    return GZ_OK;
}
