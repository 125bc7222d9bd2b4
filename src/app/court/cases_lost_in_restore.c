#include "app/court/cases_lost_in_restore.h"

#include "base/case_number.h"
#include "base/date.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/case_lost_in_restore.h"

enum { NAMED_MAX = 3 };

/* --- storing events of unknown filings -------------------------------------------------------- */

enum gz_err lost_cases_queue_event_of_unknown_filing(struct db *db, struct new_case_system_event e,
                                                     const char *event_time)
{
    struct date  day;
    struct bytes text = event_time == NULL ? (struct bytes){NULL, 0} : bytes_str(event_time);
    if (e.case_number.n > CASE_NUMBER_MAX) e.case_number.n = 0;
    if (text.n > DAY_TEXT_MAX) text.n = DAY_TEXT_MAX;
    const struct case_number number = case_number_read(case_number_find(e.case_number));
    e.court = bytes_str(strlen(number.court) <= FILING_COURT_MAX ? number.court : "");
    e.registration_day = date_decode(text, &day) == GZ_OK ? text : (struct bytes){NULL, 0};
    return case_event_enqueue(db, &e);
}

/* --- listing the lost cases ------------------------------------------------------------------- */

static enum gz_err append_lost_case_json(void *ctx, const struct case_lost_in_restore *c)
{
    json_t *row = json_pack("{s:s, s:s*}", "number", c->case_number, "day",
                            c->registration_day[0] == 0 ? NULL : c->registration_day);
    return json_append(ctx, row);
}

enum gz_err lost_cases_list(struct db *db, struct bytes court, json_t **out)
{
    *out = json_array();
    return *out == NULL ? GZ_MEMORY
                        : lost_case_visit_all_at_court(db, court, append_lost_case_json, *out);
}

enum gz_err lost_cases_list_matching_suit(struct db *db, const struct filing_row *suit,
                                          json_t **out)
{
    struct case_system_queued_suit link;
    *out = json_array();
    if (*out == NULL) return GZ_MEMORY;
    if (suit->parent_filing_id != 0) return GZ_OK;
    if (suit->state != COURT_RECEIVED && suit->state != COURT_SUPPLEMENT_DUE) return GZ_OK;
    const enum gz_err e = case_system_queue_get_suit(db, suit->id, &link);
    return e == GZ_MISSING
               ? lost_case_visit_possible_matches_for_suit(db, suit, append_lost_case_json, *out)
               : e;
}

enum gz_err lost_cases_write_warning(const json_t *cases, struct buf *out)
{
    const size_t n = json_array_size(cases);
    TRY(buf_addf(out, "办案系统中有 %zu 件本院案件无对应申请：", n));
    for (size_t i = 0; i < n && i < NAMED_MAX; i++)
        TRY(buf_addf(out, "%s%s", i == 0 ? "" : "、",
                     json_string_value(json_object_get(json_array_get(cases, i), "number"))));
    return buf_addf(out, "%s。%s可能与本申请为同一案件，请先核对", n > NAMED_MAX ? " 等" : "",
                    n == 1 ? "该案" : "其中一件");
}

/* --- matching a new suit to a case lost in a database restore --------------------------------- */

struct search_for_case_lost_in_restore {
    struct bytes                clerk_answer;
    json_t                     *cases;
    /* Sequence number of the case system event that reported the newest of the lost cases. */
    uint64_t                    last_event_seq;
    /* The lost case whose number the clerk entered. Its event_seq is 0 if no such case was
     * found. */
    struct case_lost_in_restore found;
};

static enum gz_err collect_and_match_lost_case(void *ctx, const struct case_lost_in_restore *c)
{
    struct search_for_case_lost_in_restore *a = ctx;
    a->last_event_seq = c->event_seq;
    if (bytes_eq(a->clerk_answer, bytes_str(c->case_number))) a->found = *c;
    return append_lost_case_json(a->cases, c);
}

static enum gz_err require_clerk_to_match_lost_case(const json_t *cases, struct buf *why)
{
    if (json_array_size(cases) == 0) return GZ_OK;
    TRY(lost_cases_write_warning(cases, why));
    return refuse(why, GZ_CONFLICT,
                  "：如为同一案件，请写明其案号 (--case 案号)；如均不是，请用 --case new");
}

enum gz_err lost_cases_apply_match_chosen_by_clerk(struct db *db, const struct filing_row *suit,
                                                   struct bytes                    answer,
                                                   struct case_system_queued_suit *handover,
                                                   struct buf                     *why)
{
    DEFER(json_unref) json_t              *cases = json_array();
    struct search_for_case_lost_in_restore a = {.clerk_answer = answer, .cases = cases};
    if (cases == NULL) return GZ_MEMORY;
    TRY(lost_case_visit_possible_matches_for_suit(db, suit, collect_and_match_lost_case, &a));
    if (answer.n == 0) return require_clerk_to_match_lost_case(cases, why);
    handover->last_warned_event_seq = a.last_event_seq;
    handover->is_declared_new = bytes_eq(answer, BYTES_LIT("new"));
    if (handover->is_declared_new) return GZ_OK;
    if (a.found.event_seq == 0)
        return refuse(why, GZ_MISSING, "待匹配申请的案件中无此案号：请核对案号，或刷新后重试");
    handover->is_received = true;
    /* The suit's case number is already known, so never poll the case management system for it. */
    handover->next_ms = INT64_MAX;
    return lost_case_link_to_suit(db, &a.found, suit->id);
}

enum gz_err lost_cases_check_for_new_match_to_suit(struct db *db, const struct filing_row *suit,
                                                   const struct case_system_queued_suit *handover,
                                                   bool                                 *out)
{
    DEFER(json_unref) json_t              *cases = json_array();
    struct search_for_case_lost_in_restore a = {.cases = cases};
    if (cases == NULL) return GZ_MEMORY;
    TRY(lost_case_visit_possible_matches_for_suit(db, suit, collect_and_match_lost_case, &a));
    *out = a.last_event_seq > handover->last_warned_event_seq;
    return GZ_OK;
}
