#include "app/court/filing/merge_later_filings.h"

#include <string.h>

#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/check_supplement_against_request.h"
#include "app/court/filing_status.h"
#include "app/court/receive_plaintiff_responses.h"
#include "app/docket_decoding.h"
#include "app/case_participant_roster.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct filing_merge_context {
    const struct court_staff_context *desk;
    json_t                           *filing_json;
    int64_t                           excluded_id;
    struct filing_content
        *responses_out; /* gets the plaintiff's responses to defendants; may be NULL */
};

static json_t *participants_of(const json_t *filing_json)
{
    return json_object_get(filing_json, "participants");
}

static json_t *get_or_create_json_array(json_t *filing_json, const char *member)
{
    json_t *list = json_object_get(filing_json, member);
    if (list != NULL) return list;
    list = json_array();
    return json_object_set_new(filing_json, member, list) == 0 ? list : NULL;
}

int evidence_list_add_or_replace(json_t *list, json_t *item)
{
    size_t  i;
    json_t *old;
    json_array_foreach(list, i, old)
        if (json_equal(json_object_get(old, "number"), json_object_get(item, "number")))
            return json_array_set(list, i, item);
    return json_array_append(list, item);
}

static int merge_filing_field(json_t *filing_json, const char *member, json_t *value)
{
    static const char *const own[] = {"reference", "kind", "court", "about", "batch", "replies"};
    int                      failed = 0;
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (strcmp(member, own[i]) == 0) return 0;
    if (strcmp(member, "documents") == 0)
        return json_array_extend(get_or_create_json_array(filing_json, member), value);
    if (strcmp(member, "evidence") != 0) return json_object_set(filing_json, member, value);
    JSON_EACH(item, value)
        failed |= evidence_list_add_or_replace(get_or_create_json_array(filing_json, member), item);
    return failed;
}

static bool is_plaintiff_response(const struct filing_row *later)
{
    return plaintiff_response_kind_from_code(bytes_str(later->kind)) != RESPONSE_KINDS;
}

bool filing_changes_suit(const struct filing_row *later)
{
    return strcmp(later->kind, "supplement") == 0 || strcmp(later->kind, "evidence") == 0 ||
           is_plaintiff_response(later) ||
           (strcmp(later->kind, "amendment") == 0 && later->state == COURT_ACCEPTED);
}

/* Whether a later filing may change this field of its suit. A supplement may change any field.
 * Other filings may only add documents and evidence, and an amendment may also change the amount
 * and the complaint's fields. This keeps a filer from bypassing the judge. */
static bool filing_may_change_suit_field(const struct filing_row *f, const char *member)
{
    if (strcmp(f->kind, "supplement") == 0) return true;
    if (strcmp(member, "documents") == 0 || strcmp(member, "evidence") == 0) return true;
    return strcmp(f->kind, "amendment") == 0 &&
           (strcmp(member, "amount") == 0 || strcmp(member, "elements") == 0);
}

static enum gz_err merge_later_filing(void *ctx, const struct filing_row *f)
{
    struct filing_merge_context *j = ctx;
    DEFER(json_unref) json_t    *later = NULL;
    const char                  *member;
    json_t                      *value;
    if (!filing_changes_suit(f) || f->id == j->excluded_id) return GZ_OK;
    TRY(staff_decrypt_filing_json(j->desk, f, &later));
    json_object_foreach(later, member, value)
        if (filing_may_change_suit_field(f, member) &&
            merge_filing_field(j->filing_json, member, value) != 0)
            return GZ_MEMORY;
    if (is_plaintiff_response(f) && j->responses_out != NULL)
        return plaintiff_responses_add_to_suit(j->responses_out, f, later);
    const json_t *amended = participants_of(later);
    if (amended == NULL || strcmp(f->kind, "amendment") != 0) return GZ_OK;
    json_t *suit_parties =
        case_participants_apply_amendment(participants_of(j->filing_json), amended);
    return json_put(j->filing_json, "participants", suit_parties);
}

/* Sets "is_dropped" on each party whom the docket shows as dropped from the suit. Few suits have
 * such a party, so a quick text search comes first, to avoid parsing the docket. */
static enum gz_err mark_dropped_parties(const struct filing_row *f, json_t *filing_json)
{
    static const char                code[] = "\"dropped\"";
    DEFER(docket_fini) struct docket d = {0};
    json_t                          *one;
    size_t                           i;
    if (memmem(f->status.p, f->status.n, code, sizeof code - 1) == NULL) return GZ_OK;
    DEFER(json_unref) json_t *status = filing_status_load(f);
    TRY(docket_decode(status, &d));
    json_array_foreach(participants_of(filing_json), i, one) {
        const struct docket_entry *last =
            docket_find_last_entry(&d, DOCKET_BIT(JOINED) | DOCKET_BIT(DROPPED), (int)i + 1);
        if (!docket_entry_has_code(last, DOCKET_BIT(DROPPED))) continue;
        TRY(json_put(one, "is_dropped", json_true()));
    }
    return GZ_OK;
}

static enum gz_err merge_later_filings(struct filing_merge_context j, const struct filing_row *f,
                                       json_t **out)
{
    DEFER(json_unref) json_t *filing_json = NULL;
    TRY(staff_decrypt_filing_json(j.desk, f, &filing_json));
    j.filing_json = filing_json;
    TRY(filing_row_list_follow_ups(j.desk->db, f->id, merge_later_filing, &j));
    TRY(mark_dropped_parties(f, filing_json));
    *out = json_incref(filing_json);
    return GZ_OK;
}

enum gz_err merged_filing_json_omitting_one_filing(const struct court_staff_context *d,
                                                   const struct filing_row          *f,
                                                   int64_t excluded_filing_id, json_t **out)
{
    return merge_later_filings((struct filing_merge_context){d, .excluded_id = excluded_filing_id},
                               f, out);
}

enum gz_err merged_filing_decode(const struct court_staff_context *d, const struct filing_row *f,
                                 struct filing_content *out)
{
    DEFER(json_unref) json_t *filing_json = NULL;
    TRY(merge_later_filings((struct filing_merge_context){d, .responses_out = out}, f,
                            &filing_json));
    TRY(case_corrections_apply_stored(d, f, filing_json));
    return filing_content_decode(filing_json, out);
}

enum gz_err merged_filing_json(const struct court_staff_context *d, const struct filing_row *f,
                               json_t **out)
{
    DEFER(json_unref) json_t *filing_json = NULL;
    TRY(merged_filing_json_omitting_one_filing(d, f, 0, &filing_json));
    TRY(case_corrections_apply_stored(d, f, filing_json));
    *out = json_incref(filing_json);
    return GZ_OK;
}

enum gz_err merged_filing_json_if_amended(const struct court_staff_context *d,
                                          const struct filing_row          *f,
                                          const struct filing_row *amendment, json_t **out)
{
    DEFER(json_unref) json_t *filing_json = NULL, *later = NULL;
    const char               *member;
    json_t                   *value;
    TRY(merged_filing_json(d, f, &filing_json));
    TRY(staff_decrypt_filing_json(d, amendment, &later));
    json_object_foreach(later, member, value)
        if ((filing_may_change_suit_field(amendment, member) ||
             strcmp(member, "participants") == 0) &&
            merge_filing_field(filing_json, member, value) != 0)
            return GZ_MEMORY;
    return json_assign_or_fail_if_null(out, filing_without_dropped_parties(filing_json));
}

json_t *filing_without_dropped_parties(const json_t *filing_json)
{
    json_t *copy = json_copy((json_t *)(uintptr_t)filing_json), *left = json_array();
    if (participants_of(filing_json) == NULL) {
        json_decref(left);
        return copy;
    }
    JSON_EACH(one, participants_of(filing_json))
        if (json_object_get(one, "is_dropped") == NULL) (void)json_array_append(left, one);
    (void)json_object_set_new(copy, "participants", left);
    return copy;
}

/* --- masking the parties' personal data ------------------------------------------------------- */

struct party_masking_context {
    const struct court_staff_context *desk;
    const json_t                     *suit_parties;
    struct buf                       *text;
};

/* Replaces the personal data of this filing's parties with labels such as "first defendant". The
 * labels follow the order of the parties in the suit, even if a follow-up filing lists them
 * differently. */
static enum gz_err mask_parties_of_filing(void *ctx, const struct filing_row *f)
{
    const struct party_masking_context *m = ctx;
    DEFER(json_unref) json_t           *filing_json = NULL;
    TRY(staff_decrypt_filing_json(m->desk, f, &filing_json));
    const json_t *named = participants_of(filing_json);
    if (named == NULL) return GZ_OK;
    if (f->parent_filing_id != 0 &&
        json_object_set_new(filing_json, "participants",
                            case_participants_apply_amendment(m->suit_parties, named)) != 0)
        return GZ_MEMORY;
    return mask_party_personal_data(filing_json, m->text);
}

enum gz_err merged_filing_mask_parties(const struct court_staff_context *d,
                                       const struct filing_row *suit, const json_t *filing_json,
                                       struct buf *text)
{
    struct party_masking_context m = {d, participants_of(filing_json), text};
    TRY(mask_party_personal_data(filing_json, text));
    if (m.suit_parties == NULL) return GZ_OK;
    TRY(mask_parties_of_filing(&m, suit));
    return filing_row_list_follow_ups(d->db, suit->id, mask_parties_of_filing, &m);
}

/* --- comparing a suit's newest supplement with what the court asked for ----------------------- */

struct supplement_replay_state {
    const struct court_staff_context *desk;
    json_t                           *suit_before, *earlier_files;
    json_t *last_supplement; /* the latest supplement, not yet merged into the suit's JSON */
    int64_t last_received_ms;
};
static void supplement_replay_state_fini(struct supplement_replay_state *a)
{
    json_decref(a->suit_before);
    json_decref(a->earlier_files);
    json_decref(a->last_supplement);
}

static enum gz_err record_file_receipt_times(json_t *received_at_by_hash, const json_t *filing_json,
                                             int64_t received_ms)
{
    static const char *const lists[] = {"documents", "evidence"};
    char                     at[TIME_TEXT_SIZE];
    int                      failed = 0;
    (void)time_encode((struct time){received_ms / 1000, 0}, BEIJING_MINUTES, at);
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        JSON_EACH(file, json_object_get(filing_json, lists[i])) {
            const char *sm3 = json_member_str(file, "sm3");
            if (json_object_get(received_at_by_hash, sm3) == NULL)
                failed |= json_object_set_new(received_at_by_hash, sm3, json_string(at));
        }
    return failed != 0 ? GZ_MEMORY : GZ_OK;
}

static enum gz_err merge_previous_supplement_and_load_next(void *ctx, const struct filing_row *f)
{
    struct supplement_replay_state *a = ctx;
    const char                     *member;
    json_t                         *value;
    if (strcmp(f->kind, "supplement") != 0) return GZ_OK;
    TRY(record_file_receipt_times(a->earlier_files, a->last_supplement, a->last_received_ms));
    json_object_foreach(a->last_supplement, member, value)
        if (merge_filing_field(a->suit_before, member, value) != 0) return GZ_MEMORY;
    json_decref(a->last_supplement);
    a->last_supplement = NULL;
    a->last_received_ms = f->received_ms;
    return staff_decrypt_filing_json(a->desk, f, &a->last_supplement);
}

enum gz_err compare_newest_supplement_with_request(const struct court_staff_context *d,
                                                   const struct filing_row          *f,
                                                   const struct court_status        *status,
                                                   const json_t *policy, json_t **out)
{
    DEFER(supplement_replay_state_fini) struct supplement_replay_state a = {.desk = d};
    const struct docket       *docket = &status->progress.docket;
    const struct docket_entry *asked =
        docket_find_last_entry(docket, DOCKET_BIT(SUPPLEMENT_DUE), 0);
    const struct docket_entry *received = docket_find_last_entry(docket, DOCKET_BIT(RECEIVED), 0);
    const json_t              *came = docket_entry_stored_json(status->stored, received);
    *out = NULL;
    if (asked == NULL || received == NULL || asked > received) return GZ_OK;
    a.earlier_files = json_object();
    TRY(staff_decrypt_filing_json(d, f, &a.suit_before));
    TRY(record_file_receipt_times(a.earlier_files, a.suit_before, f->received_ms));
    TRY(filing_row_list_follow_ups(d->db, f->id, merge_previous_supplement_and_load_next, &a));
    if (a.last_supplement == NULL) return GZ_OK;
    DEFER(filing_content_fini) struct filing_content     before = {0}, answer = {0};
    DEFER(evidence_results_fini) struct evidence_results results = {0};
    TRY(filing_content_decode(a.suit_before, &before));
    TRY(filing_content_decode(a.last_supplement, &answer));
    TRY(evidence_results_decode(status->stored, &results));
    const struct supplement_comparison_input in = {.suit_before = &before,
                                                   .supplement = &answer,
                                                   .earlier_files = a.earlier_files,
                                                   .reason_codes = json_object_get(came, "reasons"),
                                                   .results = &results,
                                                   .acceptance_rules = policy};
    TRY(supplement_compare_with_request(&in, out));
    json_t *times =
        json_pack("{s:s, s:s}", "asked_at",
                  json_member_str(docket_entry_stored_json(status->stored, asked), "at"), "came_at",
                  json_member_str(came, "at"));
    return json_object_update_new(*out, times) == 0 ? GZ_OK : GZ_MEMORY;
}
