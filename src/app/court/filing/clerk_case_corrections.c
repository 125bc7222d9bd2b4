#include "app/court/filing/clerk_case_corrections.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/evidence/validate_submitted_filing.h"
#include "app/court/filing_content.h"
#include "app/court/filer_encryption_key.h"
#include "app/court/filing_status.h"
#include "app/docket_decoding.h"
#include "base/beijing.h"
#include "base/check_digit.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case_registration_correction.h"
#include "store/court/case_system_sync_state.h"
#include "store/court/court_staff_action_history.h"

#define CORRECTION_ABOUT BYTES_LIT("correction")
#define PARTY_POINTER    "/participants/"

/* --- listing the values of a filing that a clerk may correct ---------------------------------- */

/* The fields that a clerk may correct. `max` is the longest value in characters, as in the filing
 * API. */
static const struct correctable_field {
    const char *name, *label;
    size_t      max;
} party_members[] = {{"name", "名称", 200},
                     {"id_number", "证件号码", 64},
                     {"address", "住所地", 500},
                     {"phone", "电话", 32}},
  case_members[] = {{"cause", "案由", 64}, {"amount", "标的额", 15}};

enum { PARTY_WORD_SIZE = 48 };

/* Writes the party's label by role and order, such as 被告二 for the second defendant. */
static const char *write_party_label(const json_t *parties, size_t index, char out[PARTY_WORD_SIZE])
{
    static const char *const role_labels[][2] = {
        {"plaintiff", "原告"}, {"defendant", "被告"}, {"third_party", "第三人"}};
    static const char *const places[] = {"一", "二", "三", "四", "五",
                                         "六", "七", "八", "九", "十"};
    const char *role = json_member_str(json_array_get(parties, index), "role"), *word = "代理人";
    size_t      place = 0;
    for (size_t i = 0; i < index; i++)
        place += strcmp(json_member_str(json_array_get(parties, i), "role"), role) == 0;
    for (size_t i = 0; i < COUNT_OF(role_labels); i++)
        if (strcmp(role_labels[i][0], role) == 0) word = role_labels[i][1];
    if (place < COUNT_OF(places)) (void)snprintf(out, PARTY_WORD_SIZE, "%s%s", word, places[place]);
    else (void)snprintf(out, PARTY_WORD_SIZE, "%s%zu", word, place + 1);
    return out;
}

/* A value that a clerk may correct. */
struct correctable_value {
    const struct correctable_field *field;
    char                            json_pointer[PARTY_WORD_SIZE], label[2 * PARTY_WORD_SIZE];
    const char                     *text;
};

/* Gets the filing's correctable value with this index, counting the parties' values first and then
 * those of the case. Returns false if the index is past the end. */
static bool correctable_value_at_index(const json_t *filing_json, size_t index,
                                       struct correctable_value *out)
{
    const json_t *parties = json_object_get(filing_json, "participants");
    const size_t  of_parties = json_array_size(parties) * COUNT_OF(party_members);
    const size_t  party = index / COUNT_OF(party_members);
    const bool    is_of_party = index < of_parties;
    char          word[PARTY_WORD_SIZE];
    if (index >= of_parties + COUNT_OF(case_members)) return false;
    const struct correctable_field *m = is_of_party
                                            ? &party_members[index % COUNT_OF(party_members)]
                                            : &case_members[index - of_parties];
    out->field = m;
    out->text =
        json_member_str(is_of_party ? json_array_get(parties, party) : filing_json, m->name);
    if (is_of_party) {
        (void)snprintf(out->json_pointer, sizeof out->json_pointer, PARTY_POINTER "%zu/%s", party,
                       m->name);
        (void)snprintf(out->label, sizeof out->label, "%s的%s",
                       write_party_label(parties, party, word), m->label);
    } else {
        (void)snprintf(out->json_pointer, sizeof out->json_pointer, "/%s", m->name);
        (void)snprintf(out->label, sizeof out->label, "%s", m->label);
    }
    return true;
}

json_t *case_correctable_values_json(const json_t *filing_json)
{
    json_t                  *list = json_array();
    struct correctable_value v;
    for (size_t i = 0; correctable_value_at_index(filing_json, i, &v); i++)
        (void)json_array_append_new(list, json_pack("{s:s, s:s, s:s}", "at", v.json_pointer,
                                                    "label", v.label, "value", v.text));
    return list;
}

/* Returns the JSON object within the filing `filing_json` that holds the field at the JSON pointer
 * `json_pointer`: a participant, or the filing itself. */
static json_t *find_object_holding_field(json_t *filing_json, const char *json_pointer)
{
    if (!bytes_starts(bytes_str(json_pointer), BYTES_LIT(PARTY_POINTER))) return filing_json;
    return json_array_get(json_object_get(filing_json, "participants"),
                          strtoul(json_pointer + strlen(PARTY_POINTER), NULL, 10));
}

static const char *field_name_of_json_pointer(const char *json_pointer)
{
    return strrchr(json_pointer, '/') + 1;
}

static enum gz_err apply_corrections_to_filing(const json_t *changes, json_t *filing_json)
{
    JSON_EACH(change, changes) {
        const char *at = json_member_str(change, "at");
        json_t     *owner = find_object_holding_field(filing_json, at);
        if (!json_member_is(owner, field_name_of_json_pointer(at),
                            json_member_str(change, "before")))
            continue;
        if (owner != NULL && json_object_set(owner, field_name_of_json_pointer(at),
                                             json_object_get(change, "value")) != 0)
            return GZ_MEMORY;
    }
    return GZ_OK;
}

/* --- validating and storing a clerk's corrections --------------------------------------------- */

static bool is_visible_text_within_length(size_t max_length, struct bytes text)
{
    size_t characters = 0;
    for (size_t at = 0; at < text.n; characters++)
        if (text_is_hidden_rune(text_next_rune(text, &at))) return false;
    return characters <= max_length;
}

static bool is_valid_amount_text(struct bytes text)
{
    struct money m;
    return text.n > 3 && text.p[text.n - 3] == '.' && money_decode(text, &m) == GZ_OK &&
           money_fen(m) > 0;
}

/* Verifies the check digit of an 18-character number. Documents other than identity cards and
 * business licences have shorter numbers without a check digit. */
static bool is_valid_party_id_number(struct bytes text, struct date today)
{
    return text.n != ID_NUMBER_SIZE || check_digit_passes(id_number_check(text, today)) ||
           check_digit_passes(credit_code_check(text));
}

/* Returns an error message for the new value, or NULL if it is valid. */
static const char *corrected_value_error(const struct court_staff_context *d,
                                         const struct correctable_value   *current,
                                         struct bytes                      new_text)
{
    const struct date today = date_in_beijing(d->now);
    const char       *name = current->field->name;
    if (!text_says_something(new_text)) return "不能为空";
    if (!is_visible_text_within_length(current->field->max, new_text))
        return "内容过长或含有不可见字符";
    if (bytes_eq(new_text, bytes_str(current->text))) return "与当前登记内容相同，无需更正";
    if (strcmp(name, "id_number") == 0 && !is_valid_party_id_number(new_text, today))
        return "校验码错误：请对照证件逐位核对";
    if (strcmp(name, "amount") == 0 && !is_valid_amount_text(new_text))
        return "请以元为单位填写，保留两位小数，如 1200.00";
    if (strcmp(name, "cause") == 0 &&
        !filing_rules_allow_cause_of_action(court_rules_in_force_on(d->court->rules, today),
                                            new_text))
        return "不属于受理规则所列案由";
    return NULL;
}

static bool find_correctable_value(const json_t *filing_json, const char *json_pointer,
                                   struct correctable_value *out)
{
    for (size_t i = 0; correctable_value_at_index(filing_json, i, out); i++)
        if (strcmp(out->json_pointer, json_pointer) == 0) return true;
    return false;
}

static enum gz_err validate_clerk_corrections(const struct court_staff_context *d,
                                              const json_t *filing_json, const json_t *changes,
                                              json_t *valid_changes, struct buf *why)
{
    const char *at;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)changes, at, value) {
        struct correctable_value known;
        if (!find_correctable_value(filing_json, at, &known) || !json_is_string(value))
            return refuse(why, GZ_MALFORMED,
                          "可更正的项目为 /cause、/amount，以及 /participants/序号/ 下的 name、"
                          "id_number、address、phone，均须为文本");
        const char *defect = corrected_value_error(d, &known, bytes_str(json_string_value(value)));
        if (defect != NULL) return refuse_all(why, GZ_MALFORMED, known.label, defect);
        json_t *one = json_pack("{s:s, s:s, s:s, s:O}", "at", at, "label", known.label, "before",
                                known.text, "value", value);
        TRY(json_append(valid_changes, one));
    }
    return GZ_OK;
}

/* Recomputes the hashes of the parties' identity numbers after a correction, so that duplicate
 * suits are detected by the corrected numbers. */
enum gz_err suit_update_party_id_hashes(const struct court_staff_context *d,
                                        const struct filing_row *f, json_t *filing_json)
{
    struct duplicate_suit_hash                       marks[FILING_PARTIES_MAX];
    size_t                                           n = 0;
    DEFER(filing_content_fini) struct filing_content filed = {0};
    TRY(filing_content_decode(filing_json, &filed));
    POOL_EACH(party, filed.parties) {
        const bool is_plaintiff = party->role == CASE_PLAINTIFF;
        if (party->is_dropped || n == COUNT_OF(marks) ||
            (!is_plaintiff && party->role != CASE_DEFENDANT))
            continue;
        marks[n++] = hash_for_detecting_duplicate_suits(
            d->court, is_plaintiff ? HASH_ROLE_PLAINTIFF : HASH_ROLE_DEFENDANT,
            bytes_str(party->id_number));
    }
    TRY(duplicate_suit_hashes_replace(d->db, f->id, HASH_ROLE_PLAINTIFF, marks, n));
    return duplicate_suit_hashes_replace(d->db, f->id, HASH_ROLE_DEFENDANT, marks, n);
}

static enum gz_err store_clerk_corrections(const struct court_staff_context *d,
                                           const struct filing_row *f, const json_t *changes)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(buf_fini) struct buf                 sealed = {0};
    TRY(court_filer_load_by_id(d->court, d->db, f->filer_id, &filer));
    DEFER(free_secret_text) char *text = json_dumps(changes, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    TRY(vault_seal(&filer.encryption_key, CORRECTION_ABOUT, bytes_str(text), &sealed));
    return clerk_correction_add(d->db, f->id, time_to_ms(d->now), buf_bytes(&sealed));
}

enum gz_err case_corrections_store_and_apply(const struct court_staff_context *d,
                                             const struct filing_row *f, json_t *filing_json,
                                             const json_t *changes, struct buf *why)
{
    DEFER(json_unref) json_t *checked = json_array();
    TRY(validate_clerk_corrections(d, filing_json, changes, checked, why));
    TRY(apply_corrections_to_filing(checked, filing_json));
    TRY(suit_update_party_id_hashes(d, f, filing_json));
    TRY(case_system_schedule_suit_update(d->db, f->id, time_to_ms(d->now)));
    return store_clerk_corrections(d, f, checked);
}

/* --- reading the corrections that clerks have made to a filing -------------------------------- */

struct correction_list_builder {
    const struct court_staff_context *desk;
    int64_t                           filer_id;
    json_t                           *list;
};

static enum gz_err decrypt_and_list_correction(void *ctx, int64_t at_ms, struct bytes ciphertext)
{
    const struct correction_list_builder      *r = ctx;
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(wiped_buf_fini) struct buf           text = {0};
    TRY(court_filer_load_by_id(r->desk->court, r->desk->db, r->filer_id, &filer));
    TRY(vault_unseal(&filer.encryption_key, CORRECTION_ABOUT, ciphertext, &text));
    json_t *one = json_pack("{s:I, s:o}", "at_ms", (json_int_t)at_ms, "changes",
                            json_parse(buf_bytes(&text)));
    return json_array_append_new(r->list, one) == 0 ? GZ_OK : GZ_CORRUPT;
}

enum gz_err case_corrections_list(const struct court_staff_context *d, const struct filing_row *f,
                                  json_t **out)
{
    DEFER(json_unref) json_t      *list = json_array();
    struct correction_list_builder r = {d, f->filer_id, list};
    TRY(clerk_correction_list(d->db, f->id, decrypt_and_list_correction, &r));
    *out = json_incref(list);
    return GZ_OK;
}

enum gz_err case_corrections_apply_stored(const struct court_staff_context *d,
                                          const struct filing_row *f, json_t *filing_json)
{
    DEFER(json_unref) json_t *corrections = NULL;
    TRY(case_corrections_list(d, f, &corrections));
    JSON_EACH(one, corrections)
        TRY(apply_corrections_to_filing(json_object_get(one, "changes"), filing_json));
    return GZ_OK;
}

/* --- masking personal data -------------------------------------------------------------------- */

/* Finds the longest name, identity number, address or phone number of a party with which `text`
 * begins. Returns its length, or 0, and sets *label to the text that replaces it. */
static size_t match_personal_data_at_start(const json_t *parties, struct bytes text,
                                           struct buf *label)
{
    enum { SHORTEST = 4 }; /* in bytes; one Chinese character is too short for a name */
    const json_t *party;
    size_t        i, longest = 0;
    char          who[PARTY_WORD_SIZE];
    json_array_foreach(parties, i, party) {
        for (size_t k = 0; k < COUNT_OF(party_members); k++) {
            const struct bytes value = bytes_str(json_member_str(party, party_members[k].name));
            if (value.n < SHORTEST || value.n <= longest || !bytes_starts(text, value)) continue;
            label->n = 0;
            if (buf_add_all(label, write_party_label(parties, i, who), k == 0 ? "" : "的",
                            k == 0 ? "" : party_members[k].label) == GZ_OK)
                longest = value.n;
        }
    }
    return longest;
}

/* People write a role before a name, as in 被告张三 or 被告一张三. The label says it again, so this
 * takes it off the end of `text`. */
static void drop_role_before_label(struct bytes label, struct buf *text)
{
    enum { ROLE_SIZE_MIN = sizeof "被告" - 1 };
    for (size_t n = label.n < text->n ? label.n : text->n; n >= ROLE_SIZE_MIN; n--) {
        if (memcmp(text->p + text->n - n, label.p, n) != 0) continue;
        text->n -= n;
        return;
    }
}

enum gz_err mask_party_personal_data(const json_t *filing_json, struct buf *text)
{
    DEFER(buf_fini) struct buf masked = {0}, word = {0};
    for (struct bytes rest = buf_bytes(text); rest.n > 0;) {
        const size_t n =
            match_personal_data_at_start(json_object_get(filing_json, "participants"), rest, &word);
        if (n > 0) drop_role_before_label(buf_bytes(&word), &masked);
        TRY(n > 0 ? buf_add(&masked, buf_bytes(&word)) : buf_add_byte(&masked, rest.p[0]));
        rest = bytes_slice(rest, n > 0 ? n : 1, rest.n);
    }
    text->n = 0;
    return buf_add(text, buf_bytes(&masked));
}

/* --- determining whether a clerk has referred the suit to a judge ----------------------------- */

enum judge_referral_state suit_judge_referral_state(const struct filing_row *f)
{
    static const char         codes[][16] = {"\"" CORRECTION_CODE "\"", "\"" DISMISSED_CODE "\""};
    enum judge_referral_state referral = REFERRAL_NONE;
    /* Most suits were neither corrected nor dismissed, so a quick text search for those two docket
     * codes usually avoids parsing the JSON. */
    if (memmem(f->status.p, f->status.n, codes[0], strlen(codes[0])) == NULL &&
        memmem(f->status.p, f->status.n, codes[1], strlen(codes[1])) == NULL)
        return REFERRAL_NONE;
    DEFER(json_unref) json_t        *status = filing_status_load(f);
    DEFER(docket_fini) struct docket d = {0};
    if (docket_decode(status, &d) != GZ_OK) return REFERRAL_NONE;
    DOCKET_EACH(e, &d) {
        if (e->code == DOCKET_DISMISSED) return REFERRAL_DISMISSED;
        if (e->code == DOCKET_CORRECTED && e->result == RESULT_REFERRED) referral = REFERRAL_OPEN;
        if (e->code == DOCKET_CORRECTED && e->result == RESULT_UPHELD) referral = REFERRAL_NONE;
    }
    return f->state == COURT_ACCEPTED ? referral : REFERRAL_NONE;
}
