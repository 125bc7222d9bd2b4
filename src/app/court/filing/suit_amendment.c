#include "app/court/filing/suit_amendment.h"

#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/case_participant_roster.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/case_system_sync_state.h"

enum gz_err suit_status_add_evidence_results(json_t *status, const json_t *results)
{
    JSON_EACH(item, results)
        if (evidence_list_add_or_replace(json_object_get(status, "evidence"), item) != 0)
            return GZ_MEMORY;
    return GZ_OK;
}

/* Returns "joined" or "dropped" for the defendant at index `index`, or NULL if nothing changes. */
static const char *defendant_joined_or_dropped_code(const json_t *before, const json_t *after,
                                                    const json_t *amended, size_t index)
{
    const json_t *old = json_array_get(before, index), *now = json_array_get(after, index);
    const bool    was_named = old != NULL && json_object_get(old, "is_dropped") == NULL;
    const bool    is_named = case_participant_position(amended, now) != 0;
    if (!json_member_is(now, "role", "defendant") || was_named == is_named) return NULL;
    return is_named ? "joined" : "dropped";
}

static enum gz_err add_defendant_changes_to_docket(const json_t *before, const json_t *amended,
                                                   const struct docket_entry_draft *cause,
                                                   struct filing_row *suit, json_t *status)
{
    DEFER(json_unref) json_t *after = case_participants_apply_amendment(before, amended);
    if (after == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < json_array_size(after); i++) {
        DEFER(json_unref) json_t *more =
            json_pack("{s:I, s:b}", "party", (json_int_t)i + 1, DOCKET_ENTERED, 1);
        const struct docket_entry_draft e = {
            .by = cause->by,
            .code = defendant_joined_or_dropped_code(before, after, amended, i),
            .at = cause->at,
            .when = cause->when,
            .extra_fields = more};
        if (more == NULL) return GZ_MEMORY;
        if (e.code != NULL) TRY(filing_status_apply_change(suit, status, &e));
    }
    return GZ_OK;
}

enum gz_err suit_amendment_apply(const struct court_staff_context *d,
                                 const struct filing_row          *amendment,
                                 const struct docket_entry_draft *cause, struct filing_row *suit,
                                 json_t *status)
{
    DEFER(json_unref) json_t *own = filing_status_load(amendment), *line = NULL, *before = NULL;
    if (own == NULL) return GZ_CORRUPT;
    TRY(suit_status_add_evidence_results(status, json_object_get(own, "evidence")));
    TRY(case_system_schedule_suit_update(d->db, suit->id, time_to_ms(cause->at)));
    TRY(staff_decrypt_filing_json(d, amendment, &line));
    const json_t *amended = json_object_get(line, "participants");
    if (amended == NULL) return GZ_OK;
    TRY(merged_filing_json_omitting_one_filing(d, suit, amendment->id, &before));
    TRY(suit_update_party_id_hashes(d, suit, line));
    return add_defendant_changes_to_docket(json_object_get(before, "participants"), amended, cause,
                                           suit, status);
}
