#include "app/court/desk/appeal_list.h"

#include <endian.h>

#include "app/court/desk/suit_list_row.h"
#include "app/court/desk/top_n_rows.h"
#include "app/court/desk/suit_search_terms.h"
#include "app/court/filing/confirmed_operative_part.h"
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing_text_cache.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/case/appeal_status.h"
#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"

/* --- building and caching one suit's row in the appeal list ----------------------------------- */

/* The header that precedes a list row's JSON in the cache. The cache entry is empty if the suit has
 * not been sent to the higher court. */
struct cached_appeal_row_header {
    int32_t sent_day, is_pending;
};

bool remand_ruling_awaits_service_on_party(const struct court_case_progress *c, int position)
{
    return remand_is_pending(&c->docket) && court_case_has_party(c, position) &&
           remand_find_service_on_party(
               &c->docket, remand_find_newest_in_docket(&c->docket).remand_entry, position) == NULL;
}

static bool is_remand_ruling_unserved(const struct court_case_progress *c)
{
    for (int place = 1; place <= c->participants_n; place++)
        if (remand_ruling_awaits_service_on_party(c, place)) return true;
    return false;
}

/* Returns a label for the step that the appellate court has yet to enter in the docket, or NULL if
 * none is left. */
static const char *pending_appeal_step_label(const struct decoded_suit  *c,
                                             const struct appeal_status *s)
{
    const enum docket_entry_outcome result = c->status.progress.appeal_result;
    const bool has_new_orders = result == RESULT_CHANGED || result == RESULT_SETTLED;
    if (s->sent_up == NULL) return NULL;
    if (decoded_suit_is_appeal_contradicted(c)) return "二审结果与文书不符";
    if (c->case_status.finality.stage == FINALITY_CONFIRMED) return NULL;
    if (s->stage == APPEAL_STAGE_SENT_UP) return "待二审立案";
    if (s->stage == APPEAL_STAGE_ACCEPTED) return "二审审理中";
    const bool is_unserved = c->case_status.finality.stage == FINALITY_UNSERVED ||
                             is_remand_ruling_unserved(&c->status.progress);
    if (s->stage != APPEAL_STAGE_DECIDED) return NULL;
    if (is_unserved) return "二审裁判待送达";
    return has_new_orders && case_operative_part_needs_confirming(c) ? "二审判项待确认" : NULL;
}

static json_t *appellants_json(const struct decoded_suit *c)
{
    json_t *names = json_array();
    for (int place = 1; place <= c->status.progress.participants_n; place++) {
        const struct party_appeal_status p = appeal_status_of_party(&c->status.progress, place);
        if (p.appeal != NULL && p.withdrawal == NULL)
            (void)json_array_append_new(names, json_string(decoded_suit_party_name(c, place)));
    }
    return names;
}

static enum gz_err write_appeal_row(const struct decoded_suit *c, struct buf *out)
{
    DEFER(json_unref) json_t  *row = NULL;
    const struct docket_entry *sent_up =
        appeal_find_referral_to_higher_court(&c->status.progress.docket);
    const struct appeal_status s = appeal_status_of(&c->status.progress);
    struct filing_rules_court  court = {.name = bytes_str(c->suit->court)};
    if (sent_up == NULL) return GZ_OK;
    const char *step = pending_appeal_step_label(c, &s);
    const char *end = s.stage == APPEAL_STAGE_WITHDRAWN ? "上诉已撤回" : "已办结";
    const struct cached_appeal_row_header tag = {
        days_since_1970_or_zero(docket_entry_event_date(sent_up)), step != NULL};
    (void)filing_rules_find_court(court_rules_in_force_on(c->desk->court->rules, c->today),
                                  court.name, &court);
    TRY(decoded_suit_summary_json(c, &row));
    const struct appeal_citation cited = decoded_suit_cite_appeal(c);

    json_t *members = JSON_OBJECT_OF(
        PUT_IF(cited.number[0] != 0, "appeal_number", cited.number), PUT("court", court.name),
        PUT("sent_on", docket_entry_event_date(sent_up)), PUT("next", step != NULL ? step : end),
        PUT("plaintiff", decoded_suit_plaintiff_name(c)), PUT("appellants", appellants_json(c)),
        PUT("is_above", json_true()));
    if (json_object_update_new(row, members) != 0) return GZ_MEMORY;
    TRY(buf_add(out, (struct bytes){(const uint8_t *)&tag, sizeof tag}));
    return json_add_text(row, out);
}

/* Replaces *out with the suit's row in the appeal list, taken from the cache if possible. The cache
 * key includes the version of the rules, because they give the court's name. */
static enum gz_err read_appeal_row(const struct court_staff_context *d,
                                   const struct filing_list_row *r, struct buf *out)
{
    struct text_cache_key key = {.filed_id = r->id, .kind = CACHED_APPEAL_ROW};
    out->n = 0;
    if (!r->was_appealed || r->is_follow_up) return GZ_OK;
    const uint64_t basis[] = {
        r->change_number,
        court_rules_in_force_on(d->court->rules, date_in_beijing(d->now))->version};
    memcpy(key.inputs_hash.b, basis, sizeof basis);
    const enum gz_err e = filing_text_cache_get(d->court->kept, &key, out);
    if (e != GZ_MISSING) return e;
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(court_filer_fini) struct court_filer   filer = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    struct court_staff_context                   own = *d;
    TRY(filing_row_get_by_id(d->db, r->id, &suit));
    TRY(court_filer_load_by_id(d->court, d->db, suit.filer_id, &filer));
    own.filer = &filer;
    TRY(decoded_suit_init(&c, &own, &suit));
    TRY(write_appeal_row(&c, out));
    return filing_text_cache_put(d->court->kept, &key, buf_bytes(out));
}

enum gz_err appeal_list_precache_row(const struct court_staff_context *d,
                                     const struct filing_list_row     *r)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    return read_appeal_row(d, r, &text);
}

/* --- building a court's list of appeals ------------------------------------------------------- */

struct appeal_list_builder {
    struct suit_list_context lister;
    struct buf               normalised_search, cached_row;
    struct top_n_rows        pending, finished;
    bool                     has_lower_court;
};

static void appeal_list_builder_fini(struct appeal_list_builder *g)
{
    suit_list_context_fini(&g->lister);
    wiped_buf_fini(&g->normalised_search);
    wiped_buf_fini(&g->cached_row);
    top_n_rows_fini(&g->pending);
    top_n_rows_fini(&g->finished);
}

/* Pending appeals are sorted with the longest wait first, and finished ones with the newest
 * first. */
static enum gz_err add_appeal_to_list(void *ctx, const struct filing_list_row *r)
{
    struct appeal_list_builder     *g = ctx;
    struct cached_appeal_row_header tag;
    bool                            is_sought = g->normalised_search.n == 0;
    TRY(read_appeal_row(&g->lister.desk, r, &g->cached_row));
    if (g->cached_row.n == 0) return GZ_OK;
    if (!is_sought)
        TRY(listed_suit_matches_search(&g->lister, r, buf_bytes(&g->normalised_search),
                                       &is_sought));
    if (!is_sought) return GZ_OK;
    memcpy(&tag, g->cached_row.p, sizeof tag);
    const uint32_t order =
        htobe32(tag.is_pending ? (uint32_t)tag.sent_day : ~(uint32_t)tag.sent_day);
    return top_n_rows_add(tag.is_pending ? &g->pending : &g->finished,
                          (struct bytes){(const uint8_t *)&order, sizeof order},
                          bytes_slice(buf_bytes(&g->cached_row), sizeof tag, g->cached_row.n));
}

static enum gz_err collect_lower_court_appeals(struct appeal_list_builder *g)
{
    const struct court_staff_context *d = &g->lister.desk;
    const struct court_filing_rules  *policy =
        court_rules_in_force_on(d->court->rules, date_in_beijing(d->now));
    const struct filing_state_range all = {COURT_RECEIVED, COURT_DEEMED_WITHDRAWN};
    DEFER(json_unref) json_t       *rules = json_parse(policy->text);
    if (rules == NULL) return GZ_MEMORY;
    JSON_EACH(court, json_object_get(rules, "courts")) {
        const struct bytes code = json_member_bytes(court, "code");
        if (!staff_court_hears_appeals_from(d, code)) continue;
        g->has_lower_court = true;
        TRY(filing_list_index_each(d->court->index, d->db, code, all, add_appeal_to_list, g));
    }
    return GZ_OK;
}

enum gz_err appeal_list_json(const struct court_staff_context *d, struct bytes search_text,
                             size_t group_max, json_t **out)
{
    DEFER(appeal_list_builder_fini) struct appeal_list_builder g = {
        .lister.desk = *d, .pending.max = group_max, .finished.max = group_max};
    TRY(suit_search_normalise(search_text, &g.normalised_search));
    if (search_text.n == 0 || g.normalised_search.n > 0) TRY(collect_lower_court_appeals(&g));
    return json_assign_or_fail_if_null(out,
                                       JSON_OBJECT_OF(PUT("open", top_n_rows_json(&g.pending)),
                                                      PUT("done", top_n_rows_json(&g.finished))));
}

enum gz_err appeal_list_count_pending(const struct court_staff_context *d, size_t *out)
{
    DEFER(appeal_list_builder_fini) struct appeal_list_builder g = {
        .lister.desk = *d, .pending.max = 1, .finished.max = 1};
    TRY(collect_lower_court_appeals(&g));
    *out = g.pending.total;
    return g.has_lower_court ? GZ_OK : GZ_MISSING;
}
