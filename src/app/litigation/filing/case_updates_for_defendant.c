#include "app/litigation/filing/case_updates_for_defendant.h"

#include <stdlib.h>
#include <string.h>

#include "app/loan/books_claim.h"
#include "base/beijing.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/enforcement_number.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/suit_field_schema.h"
#include "litigation/appeal_withdrawal.h"

bool filing_kind_affects_defendant_updates(const char *kind)
{
    return spaced_list_contains_word(BYTES_LIT("amendment withdrawal preservation"),
                                     bytes_str(kind));
}

static json_t *json_field_as_date(const json_t *object, const char *member)
{
    struct date day;
    return loan_parse_beijing_date(json_member_bytes(object, member), &day) == GZ_OK
               ? json_of_date(day)
               : json_null();
}

/* --- selecting the docket steps that a defendant is shown ------------------------------------- */

static bool is_hearing_rescheduled(const struct docket *d, const struct docket_entry *hearing)
{
    for (const struct docket_entry *later = hearing + 1; later < d->entries + d->n; later++) {
        if (docket_entry_decides_claim(later)) return false;
        if (later->code == DOCKET_HEARING)
            return docket_hearing_reschedules_earlier(later, hearing);
    }
    return false;
}

static bool is_step_visible_to_defendant(const struct inputs_for_updates_shown_to_defendant *f,
                                         const struct docket_entry                          *e)
{
    if (e->is_interlocutory || enforcement_number_follows_start(f->docket, e)) return false;
    if (e->code == DOCKET_DECISION && e->is_from_bank && e->occurs_on.year == 0) return false;
    if (e->code == DOCKET_HEARING) return !is_hearing_rescheduled(f->docket, e);
    if (docket_entry_has_code(e, DOCKET_BIT(DECISION_SERVED) | DOCKET_BIT(FINAL_SERVED) |
                                     DOCKET_BIT(DEFENCE)))
        return docket_entry_names_party_in_mask(e, f->defendant_bits);
    return docket_entry_decides_claim(e) || docket_entry_starts_enforcement(e) ||
           docket_entry_has_code(e, DOCKET_BIT(EVIDENCE) | DOCKET_BIT(APPEAL) |
                                        DOCKET_BIT(CONCLUDED) | DOCKET_BIT(EFFECTIVE) |
                                        DOCKET_BIT(ENFORCEMENT_ENDED));
}

static bool is_decision_served_on_defendant(const struct inputs_for_updates_shown_to_defendant *f,
                                            const struct defendant_case_status *status,
                                            const struct docket_entry          *decision)
{
    if (!docket_entry_is_remand(decision)) return status->may_see_decision;
    DOCKET_EACH(e, f->docket)
        if (e > decision && e->code == DOCKET_FINAL_SERVED &&
            docket_entry_names_party_in_mask(e, f->defendant_bits))
            return true;
    return false;
}

/* Lists the procedural steps that the defendant is shown. The steps' texts are hidden, because they
 * could reveal the outcome. Only the decision's own text is shown, once the decision was served on
 * the defendant. */
static json_t *docket_steps_for_defendant_json(
    const struct inputs_for_updates_shown_to_defendant *f,
    const struct defendant_case_status                 *status)
{
    json_t *list = json_array();
    char    hour[TIME_TEXT_SIZE];
    DOCKET_EACH(e, f->docket) {
        if (!is_step_visible_to_defendant(f, e) || e->on.year == 0) continue;
        const bool has_hour = e->code == DOCKET_HEARING && e->has_occurs_at;
        const bool has_text = docket_entry_decides_claim(e) && e->text[0] != 0 &&
                              is_decision_served_on_defendant(f, status, e);
        json_array_append_new(
            list, json_pack("{s:s, s:o, s:s?, s:s?}", "code", docket_code_name(e->code), "on",
                            json_of_date(e->on), "at",
                            has_hour ? time_encode(e->occurs_at, BEIJING_MINUTES, hour) : NULL,
                            "text", has_text ? e->text : NULL));
    }
    return list;
}

/* Returns who appealed, as seen by the defendant: "me", "bank" or "other". Returns NULL if the
 * docket entry does not say. */
static const char *appellant_as_seen_by_defendant(
    const struct inputs_for_updates_shown_to_defendant *f, const struct docket_entry *e)
{
    const struct party_as_filed *p = suit_as_filed_party_of_docket_entry(f->suit_on_file, e);
    if (e->actor == BY_FILER) return "bank";
    if (docket_entry_names_party_in_mask(e, f->defendant_bits)) return "me";
    return p == NULL ? NULL : p->role == ON_FILE_DEFENDANT ? "other" : "bank";
}

static json_t *appellants_of_newest_judgment_json(
    const struct inputs_for_updates_shown_to_defendant *f)
{
    DEFER(json_unref) json_t *seen = json_object();
    json_t                   *list = json_array(), *entry;
    const char               *who;
    DOCKET_EACH(e, f->docket) {
        if (docket_entry_decides_claim(e)) json_object_clear(seen);
        who = e->code == DOCKET_APPEAL && !e->is_interlocutory &&
                      appeal_find_withdrawal(f->docket, e) == NULL
                  ? appellant_as_seen_by_defendant(f, e)
                  : NULL;
        if (who != NULL) json_object_set_new(seen, who, json_true());
    }
    json_object_foreach(seen, who, entry) json_array_append_new(list, json_string(who));
    return list;
}

/* --- describing the bank's amendments and withdrawals ----------------------------------------- */

static bool motion_has_kind_and_state(const struct bank_motion_at_court *r, const char *kind,
                                      enum court_filing_state state)
{
    return strcmp(r->kind, kind) == 0 && r->state == state;
}

static bool has_bank_asked_to_withdraw_suit(const struct inputs_for_updates_shown_to_defendant *f)
{
    POOL_EACH(request, f->requests)
        if (motion_has_kind_and_state(request, "withdrawal", COURT_RECEIVED)) return true;
    return false;
}

/* Returns the amounts of an amended claim (principal, interest and so on), under the field names of
 * an original claim. An amount that the filing's `elements` omit is 0.00. */
static json_t *amended_claim_amounts(const json_t *elements)
{
    static const char *const names[][2] = {{"principal", "principal"},
                                           {"interest", "term_interest"},
                                           {"penalty", "penalty_interest"},
                                           {"compound", "compound_interest"},
                                           {"costs", "costs"}};
    if (json_member_is(elements, "principal", "")) return json_null();
    json_t *parts = json_pack("{s:o}", "until", json_field_as_date(elements, "interest_until"));
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        const bool is_lump =
            strcmp(names[i][0], "interest") == 0 && books_claim_is_filed_as_lump(elements);
        const char *sum = json_member_str(elements, is_lump ? "interest" : names[i][1]);
        json_object_set_new(parts, names[i][0], json_string(sum[0] == 0 ? "0.00" : sum));
    }
    return parts;
}

/* Lists the amendments to the claim, and updates *total with each granted amendment. Amendments
 * that leave the sum unchanged are hidden, because they may contain another defendant's personal
 * details. */
static json_t *claim_amendments_json(const struct inputs_for_updates_shown_to_defendant *f,
                                     json_t                                            **total)
{
    json_t *list = json_array();
    POOL_EACH(request, f->requests) {
        const bool is_granted = motion_has_kind_and_state(request, "amendment", COURT_ACCEPTED);
        json_t    *after = json_object_get(request->filing_json, "amount");
        if (!is_granted && !motion_has_kind_and_state(request, "amendment", COURT_RECEIVED))
            continue;
        if (after == NULL ? json_object_get(request->filing_json, "participants") != NULL
                          : json_equal(after, *total))
            continue;
        json_array_append_new(
            list,
            json_pack("{s:o, s:O, s:O?, s:b, s:o}", "on",
                      json_of_date_or_null(request->received_on), "before", *total, "after", after,
                      "is_granted", is_granted, "parts",
                      amended_claim_amounts(json_object_get(request->filing_json, "elements"))));
        if (is_granted && after != NULL) *total = after;
    }
    return list;
}

/* --- listing the defendant's frozen assets ---------------------------------------------------- */

/* Returns the bank's description of the asset with this number, or "" if it is unknown. */
static const char *asset_description_by_number(
    const struct inputs_for_updates_shown_to_defendant *f, const char *number)
{
    const long    wanted = strtol(number, NULL, 10);
    const json_t *own = json_path_get(f->suit, "preserve/property");
    if (wanted < 1) return "";
    const char *name = json_string_value(json_array_get(own, (size_t)wanted - 1));
    POOL_EACH(request, f->requests) {
        if (motion_has_kind_and_state(request, "preservation", COURT_REFUSED)) continue;
        JSON_EACH(asset, json_object_get(request->filing_json, "things"))
            if (json_member_int(asset, "number") == wanted) name = json_member_str(asset, "name");
    }
    return name == NULL ? "" : name;
}

/* Returns true if the frozen asset belongs to this defendant. The docket names no owner, so in a
 * suit with several defendants the asset's description must name this defendant and no other.
 * Showing another defendant's asset would disclose private data and warn of further freezes. */
static bool is_defendants_asset(const struct inputs_for_updates_shown_to_defendant *f,
                                const struct docket_entry                          *entry)
{
    const char *asset = asset_description_by_number(f, entry->asset_number);
    const struct participant_list_as_filed *participant_list =
        suit_as_filed_participants_at(f->suit_on_file, entry);
    bool is_named = false, is_alone = true;
    for (size_t i = 0; i < participant_list->n; i++) {
        if (participant_list->all[i].role != ON_FILE_DEFENDANT) continue;
        const char *name = participant_list->all[i].name;
        const bool  has_name = name[0] != 0 && strstr(asset, name) != NULL;
        const bool  is_he = i < PARTY_PLACE_MAX && (f->defendant_bits >> (i + 1) & 1) != 0;
        if (has_name && !is_he) return false;
        is_named |= has_name;
        is_alone &= is_he;
    }
    return is_named || is_alone;
}

/* Adds the asset that a docket entry freezes to the JSON object `assets`. A renewed freeze keeps
 * the original start date. */
static void add_frozen_asset(const struct docket_entry *e, json_t *assets)
{
    json_t    *was = json_object_get(assets, e->asset_number);
    const bool has_kind = e->result == RESULT_DEPOSIT || e->result == RESULT_MOVABLE ||
                          e->result == RESULT_OTHER_PROPERTY;
    const bool is_renewal = json_is_null(json_object_get(was, "released_on"));
    json_object_set_new(assets, e->asset_number,
                        json_pack("{s:s?, s:o, s:o, s:n}", "kind", has_kind ? e->result_name : NULL,
                                  "on",
                                  is_renewal ? json_incref(json_object_get(was, "on"))
                                             : json_of_date_or_null(e->on),
                                  "until", json_of_date_or_null(e->until), "released_on"));
}

static json_t *defendants_frozen_assets_json(const struct inputs_for_updates_shown_to_defendant *f)
{
    DEFER(json_unref) json_t *assets = json_object();
    json_t                   *list = json_array(), *asset;
    const char               *number;
    DOCKET_EACH(e, f->docket) {
        if (e->code == DOCKET_PRESERVED && is_defendants_asset(f, e)) add_frozen_asset(e, assets);
        asset = json_object_get(assets, e->asset_number);
        if (e->code == DOCKET_RELEASED && asset != NULL)
            json_object_set_new(asset, "released_on", json_of_date_or_null(e->on));
    }
    json_object_foreach(assets, number, asset) json_array_append(list, asset);
    return list;
}

enum gz_err case_updates_for_defendant_json(const struct inputs_for_updates_shown_to_defendant *f,
                                            const struct defendant_case_status *party_status,
                                            json_t                            **out)
{
    json_t *total = json_path_get(f->suit, "result/total");
    json_t *amendments = claim_amendments_json(f, &total);
    *out = json_pack("{s:o, s:o, s:O, s:o, s:b, s:o}", "steps",
                     docket_steps_for_defendant_json(f, party_status), "appealed_by",
                     appellants_of_newest_judgment_json(f), "total", total, "amendments",
                     amendments, "is_withdrawal_asked", has_bank_asked_to_withdraw_suit(f),
                     "preserved", defendants_frozen_assets_json(f));
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}
