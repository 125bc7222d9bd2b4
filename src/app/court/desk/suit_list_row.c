#include "app/court/desk/suit_list_row.h"

#include <stdio.h>

#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/desk/appeal_list.h"
#include "app/court/desk/case_next_steps.h"
#include "app/court/desk/clerk_file_import_reminder.h"
#include "app/court/desk/suit_supervision.h"
#include "app/court/desk/defendant_related_tasks.h"
#include "app/court/desk/cases_heard_together.h"
#include "app/court/desk/pretrial_steps.h"
#include "app/court/desk/suit_search_terms.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/filing_review_checklist.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing_status.h"
#include "app/court/filing_text_cache.h"
#include "app/court/party/case_with_defendants.h"
#include "app/court/cases_lost_in_restore.h"
#include "base/beijing.h"
#include "base/check_digit.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/case_registration_correction.h"
#include "store/court/suit_evidence_comparison.h"
#include "store/court/defendant_case_data.h"

enum { PREPARED_AT_ONCE = 64, DAY_S = 24 * 60 * 60 };

void suit_list_context_fini(struct suit_list_context *l)
{
    court_filer_fini(&l->filer);
    json_decref(l->policy);
    buf_fini(&l->common_cache_key);
    wiped_buf_fini(&l->text);
}

/* Starts listing a court's suits, and builds the part of the cache key that all rows share. */
enum gz_err suit_list_context_begin(struct suit_list_context *l, struct bytes court)
{
    DEFER(json_unref) json_t *cases = NULL;
    (void)snprintf(l->court, sizeof l->court, "%.*s", (int)court.n, (const char *)court.p);
    l->common_cache_key.n = 0;
    TRY(lost_cases_list(l->desk.db, court, &cases));
    return json_add_text(cases, &l->common_cache_key);
}

struct decrypted_suit {
    struct filing_row          row;
    json_t                    *filing_json, *status; /* NULL until the suit has been decrypted */
    const struct decoded_suit *decoded; /* borrowed; NULL unless the caller has loaded the case */
};
static void decrypted_suit_fini(struct decrypted_suit *s)
{
    filing_row_fini(&s->row);
    json_decref(s->filing_json);
    json_decref(s->status);
}

/* Loads the suit's database row and the filer's encryption key. The row may be newer than the
 * in-memory index of suits; data cached from the row is then rebuilt when the index catches up. */
static enum gz_err load_suit_row_and_filer_key(struct suit_list_context *l, int64_t id,
                                               struct decrypted_suit *s)
{
    if (s->row.id == id) return GZ_OK;
    TRY(filing_row_get_by_id(l->desk.db, id, &s->row));
    if (l->filer.id != s->row.filer_id) {
        court_filer_fini(&l->filer);
        TRY(court_filer_load_by_id(l->desk.court, l->desk.db, s->row.filer_id, &l->filer));
    }
    l->desk.filer = &l->filer;
    return GZ_OK;
}

static enum gz_err decrypt_listed_suit(struct suit_list_context *l, int64_t id,
                                       struct decrypted_suit *s)
{
    if (s->filing_json != NULL) return GZ_OK;
    TRY(load_suit_row_and_filer_key(l, id, s));
    if (s->decoded != NULL) {
        s->status = json_incref(s->decoded->status.stored);
        s->filing_json = json_incref(s->decoded->filing.stored);
        return GZ_OK;
    }
    s->status = filing_status_load(&s->row);
    return s->status == NULL ? GZ_CORRUPT : merged_filing_json(&l->desk, &s->row, &s->filing_json);
}

/* --- caching and matching the terms by which staff search for a suit -------------------------- */

/* Reads the suit's search terms into l->text, from the cache if possible. The suit's change number
 * is enough as the cache key, because supplements and clerks' corrections increase it too. */
static enum gz_err read_cached_search_terms(struct suit_list_context     *l,
                                            const struct filing_list_row *r,
                                            struct decrypted_suit        *s)
{
    struct text_cache_key key = {.filed_id = r->id, .kind = CACHED_SEARCH_TERMS};
    memcpy(key.inputs_hash.b, &r->change_number, sizeof r->change_number);
    l->text.n = 0;
    const enum gz_err e = filing_text_cache_get(l->desk.court->kept, &key, &l->text);
    if (e != GZ_MISSING) return e;
    TRY(decrypt_listed_suit(l, r->id, s));
    TRY(suit_search_write_terms(&s->row, s->filing_json, s->status, &l->text));
    return filing_text_cache_put(l->desk.court->kept, &key, buf_bytes(&l->text));
}

enum gz_err listed_suit_matches_search(struct suit_list_context *l, const struct filing_list_row *r,
                                       struct bytes text, bool *matches)
{
    DEFER(decrypted_suit_fini) struct decrypted_suit s = {0};
    TRY(read_cached_search_terms(l, r, &s));
    *matches = suit_search_matches(buf_bytes(&l->text), text);
    return GZ_OK;
}

/* --- building and caching a suit's row in the court's list of suits --------------------------- */

/* Returns the checklist rows that need the clerk's attention as JSON, the most serious first. */
static json_t *review_warnings_json(const struct review_checklist *points)
{
    json_t *hints = json_array();
    POOL_EACH(p, *points) {
        if (!checklist_row_needs_attention(p)) continue;
        json_t *hint = json_pack("{s:s, s:s++}", "tone", checklist_row_severity_name(p->severity),
                                 "text", p->label, "：", p->message);
        (void)(p->severity == POINT_BAD ? json_array_insert_new(hints, 0, hint)
                                        : json_array_append_new(hints, hint));
    }
    return hints;
}

static size_t count_verified_evidence(const struct evidence_results *results)
{
    size_t n = 0;
    POOL_EACH(item, *results) n += item->result == GATE_MATCHES || item->result == GATE_LATE;
    return n;
}

/* Counts the items of evidence that are unaltered, but are not known to have been recorded
 * promptly. */
static size_t count_evidence_possibly_recorded_late(const struct evidence_results *results)
{
    size_t n = 0;
    POOL_EACH(item, *results)
        n += item->result == GATE_LATE || (item->result == GATE_MATCHES && !item->is_timely);
    return n;
}

static size_t count_imported_evidence(const struct evidence_results *results)
{
    size_t n = 0;
    POOL_EACH(item, *results) n += item->is_imported;
    return n;
}

static bool was_supplemented(const struct court_status *status)
{
    return docket_count_entries(&status->progress.docket, DOCKET_BIT(RECEIVED)) > 1;
}

static json_t *suit_list_row_json(const struct suit_list_context *l, const struct filing_row *f,
                                  const struct court_status        *status,
                                  const struct filing_review_input *in,
                                  const struct review_checklist    *points)
{
    const struct filing_content *line = in->filing;
    const char                  *kind =
        f->state == COURT_RECEIVED && was_supplemented(status) ? "supplement" : f->kind;
    return JSON_OBJECT_OF(
        PUT("organisation", l->filer.name), PUT("reference", f->reference),
        PUT("version", f->version), PUT("kind", kind),
        PUT("kind_label", label_of_code_in_acceptance_rules(l->policy, kind)),
        PUT("plaintiffs", filing_content_party_names(line, CASE_PLAINTIFF)),
        PUT("defendants", filing_content_party_names(line, CASE_DEFENDANT)),
        PUT_IF(line->amount[0] != 0, "amount", line->amount),
        PUT("received_at", status->received_at),
        PUT_IF_ANY("due", json_of_date_unless_unset(status->accept_by)),
        PUT_IF_ANY("supplement_due", json_of_date_unless_unset(status->supplement.due_by)),
        PUT_IF(status->case_number[0] != 0, "case_number", status->case_number),
        PUT("verified", count_verified_evidence(in->results)), PUT("evidence", in->results->n),
        PUT("untimely", count_evidence_possibly_recorded_late(in->results)),
        PUT("imported", count_imported_evidence(in->results)),
        PUT("hints", review_warnings_json(points)),
        PUT("state_label", suit_judge_referral_state(f) == REFERRAL_DISMISSED
                               ? DISMISSED_WORDS
                               : court_filing_state_label(f->state)));
}

/* Only a person can judge whether a supplement meets the court's request. */
static enum batch_exclusion find_batch_exclusion(const struct court_status        *status,
                                                 const struct filing_review_input *in,
                                                 const struct review_checklist    *points)
{
    POOL_EACH(p, *points)
        if (checklist_row_needs_attention(p)) return BATCH_WARNED;
    if (was_supplemented(status)) return BATCH_SUPPLEMENTED;
    if (in->results->n == 0) return BATCH_WITHOUT_EVIDENCE;
    const bool is_verified = count_verified_evidence(in->results) == in->results->n;
    return is_verified && in->comparisons != NULL ? BATCH_ELIGIBLE : BATCH_UNVERIFIED;
}

static struct suit_summary_for_batch_acceptance summarise_batch_eligibility(
    const struct suit_list_context *l, const struct court_status *status,
    const struct filing_review_input *in, const struct review_checklist *points)
{
    struct suit_summary_for_batch_acceptance s = {.exclusion =
                                                      find_batch_exclusion(status, in, points)};
    memcpy(s.filer, l->filer.name, sizeof s.filer);
    if (money_decode(bytes_str(in->filing->amount), &s.claim) != GZ_OK) s.claim = (struct money){0};
    return s;
}

/* Returns the last day on which a list row that is built today is valid. The date affects a row in
 * two ways: it selects the acceptance rules, and a birth date must not lie in the future. */
static int64_t last_valid_day_of_list_row(const struct court_filing_rule_versions *rules,
                                          const struct filing_content *filing, struct date today)
{
    POOL_EACH(party, filing->parties)
        if (party->is_person &&
            id_number_check(bytes_str(party->id_number), today) == CHECK_DIGIT_BIRTH)
            return date_to_days(today);
    const struct court_filing_rules *next = court_rules_next_version(rules, today);
    return next == NULL ? INT64_MAX : date_to_days(next->effective_from) - 1;
}

/* Appends the suit's struct batch_acceptance_summary, followed by its row as JSON. */
static enum gz_err build_suit_list_cache_entry(struct suit_list_context    *l,
                                               const struct decrypted_suit *s, struct buf *out,
                                               int64_t *last_valid_day)
{
    const struct court_staff_context *d = &l->desk;
    const struct date                 today = date_in_beijing(d->now);
    const struct bytes                rules = court_rules_in_force_on(d->court->rules, today)->text;
    const struct suit_to_compare      suit = {&s->row, s->status, s->filing_json};
    DEFER(json_unref) json_t         *cases = NULL, *asked = NULL, *compared = NULL;
    DEFER(review_checklist_fini) struct review_checklist points = {0};
    DEFER(filing_content_fini) struct filing_content     line = {0};
    DEFER(court_status_fini) struct court_status         status = {0};
    DEFER(evidence_results_fini) struct evidence_results results = {0};
    TRY(filing_content_decode(s->filing_json, &line));
    TRY(court_status_decode(s->status, NULL, &status));
    TRY(evidence_results_decode(s->status, &results));
    if (l->policy == NULL) l->policy = json_parse(rules);
    if (l->policy == NULL) return GZ_MEMORY;
    TRY(lost_cases_list_matching_suit(d->db, &s->row, &cases));
    TRY(compare_newest_supplement_with_request(d, &s->row, &status, l->policy, &asked));
    TRY(suit_comparison_read_cached(d, &suit, &compared));
    const struct filing_review_input in = {.filing = &line,
                                           .results = &results,
                                           .acceptance_rules = l->policy,
                                           .similar_cases = cases,
                                           .supplement_result = asked,
                                           .comparisons = compared,
                                           .today = today};
    TRY(review_checklist_build(&in, &points));
    DEFER(json_unref) json_t *entry = suit_list_row_json(l, &s->row, &status, &in, &points);
    TRY(json_put(entry, "is_compared", json_boolean(compared != NULL)));
    const struct suit_summary_for_batch_acceptance summary =
        summarise_batch_eligibility(l, &status, &in, &points);
    *last_valid_day = last_valid_day_of_list_row(d->court->rules, &line, today);
    TRY(buf_add(out, (struct bytes){(const uint8_t *)&summary, sizeof summary}));
    return json_add_text(entry, out);
}

/* Reads the suit's batch acceptance summary and list row into l->text, from the cache if possible.
 * The row's warnings can change while the suit does not. So the cache key also covers the
 * comparison of the complaint with its evidence, other suits about the same loan, and cases whose
 * filing was lost in a restore from backup. */
static enum gz_err read_cached_list_row(struct suit_list_context     *l,
                                        const struct filing_list_row *r, struct decrypted_suit *s)
{
    l->text.n = 0;
    TRY(buf_addf(&l->text, "%llu %d ", (unsigned long long)r->change_number, r->is_approved));
    TRY(buf_add(&l->text, buf_bytes(&l->common_cache_key)));
    TRY(build_cache_key_of_suit_evidence_check(l->desk.db, r->id, &l->text));
    const struct text_cache_key key = {r->id, CACHED_LIST_ROW,
                                       hash_of(SUITE_INTL, buf_bytes(&l->text)),
                                       date_to_days(date_in_beijing(l->desk.now))};
    int64_t                     last_valid_day = 0;
    l->text.n = 0;
    const enum gz_err e = filing_text_cache_get(l->desk.court->kept, &key, &l->text);
    if (e != GZ_MISSING) return e;
    TRY(decrypt_listed_suit(l, r->id, s));
    TRY(build_suit_list_cache_entry(l, s, &l->text, &last_valid_day));
    return filing_text_cache_put_until(l->desk.court->kept, &key, buf_bytes(&l->text),
                                       last_valid_day);
}

enum gz_err listed_suit_foresee_row(struct suit_list_context *l, int64_t suit_id)
{
    l->text.n = 0;
    return build_cache_key_of_suit_evidence_check(l->desk.db, suit_id, &l->text);
}

/* Appends the suit's list row. The field "view" is added to the cached row each time, because it
 * differs between clerks and judges. */
enum gz_err listed_suit_write_row(struct suit_list_context *l, const struct filing_list_row *r,
                                  const char *view, struct buf *out)
{
    DEFER(decrypted_suit_fini) struct decrypted_suit s = {0};
    TRY(read_cached_list_row(l, r, &s));
    TRY(buf_add_all(out, "{\"view\":\"", view, "\","));
    return buf_add(out,
                   bytes_slice(buf_bytes(&l->text),
                               sizeof(struct suit_summary_for_batch_acceptance) + 1, l->text.n));
}

enum gz_err listed_suit_read_batch_eligibility(struct suit_list_context                 *l,
                                               const struct filing_list_row             *r,
                                               struct suit_summary_for_batch_acceptance *out)
{
    DEFER(decrypted_suit_fini) struct decrypted_suit s = {0};
    TRY(read_cached_list_row(l, r, &s));
    memcpy(out, l->text.p, sizeof *out);
    return GZ_OK;
}

/* --- building and caching each case's list of next steps for court staff ---------------------- */

bool suit_belongs_in_active_case_list(const struct filing_list_row *r)
{
    return r->has_pending_follow_up || r->has_case_system_task || r->was_appealed ||
           r->state == COURT_ACCEPTED || r->state == COURT_CONCLUDED;
}

/* Puts its length before each run of digits, so that 民初9号 sorts before 民初10号. */
static enum gz_err add_sortable_case_number(const char *number, struct buf *out)
{
    while (*number != 0) {
        const int digits = (int)strspn(number, "0123456789");
        const int n = digits + (int)strcspn(number + digits, "0123456789");
        TRY(buf_addf(out, "%02d%.*s", digits, n, number));
        number += n;
    }
    return GZ_OK;
}

/* Writes the members of struct cached_case_task in order, each terminated by a NUL. */
enum gz_err case_task_serialise_for_cache(json_t *case_summary, json_t *task, struct buf *out)
{
    const char       *on = json_member_str(task, "on");
    const char *const members[] = {json_member_str(task, "group"), json_member_str(task, "whose"),
                                   json_member_str(case_summary, "judge")};
    DEFER(json_unref) json_t *row = json_copy(task);
    (void)json_object_del(row, "group");
    (void)json_object_del(row, "whose");
    if (json_object_update(row, case_summary) != 0) return GZ_MEMORY;
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        TRY(buf_add_str(out, members[i]));
        TRY(buf_add_byte(out, 0));
    }
    TRY(buf_add_all(out, on[0] == 0 ? "~" : on, " ", json_member_str(row, "at"), " "));
    TRY(add_sortable_case_number(json_member_str(row, "case_number"), out));
    TRY(buf_add_all(out, " ", json_member_str(row, "reference")));
    TRY(buf_add_byte(out, 0));
    TRY(json_add_text(row, out));
    return buf_add_byte(out, 0);
}

bool cached_case_task_read_next(struct bytes *tasks, struct cached_case_task *out)
{
    const char **members[] = {&out->group, &out->assignee_role, &out->judge, &out->sort_key,
                              &out->json};
    if (tasks->n == 0) return false;
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        *members[i] = (const char *)tasks->p;
        *tasks = bytes_slice(*tasks, strlen(*members[i]) + 1, tasks->n);
    }
    return true;
}

static enum gz_err write_task_row_for_joint_hearing(const struct decoded_suit *c,
                                                    json_t *case_summary, struct buf *out)
{
    const struct docket     *docket = &c->status.progress.docket;
    const enum hearing_stage stage = hearing_stage_of_case(c);
    if (stage >= HEARING_STAGE_DONE) return GZ_OK;
    const struct date on = stage >= HEARING_STAGE_JUDGED
                               ? docket_entry_event_date(docket_find_current_judgment(docket))
                               : docket_find_last_dated_hearing(docket)->occurs_on;
    DEFER(json_unref) json_t *row =
        JSON_OBJECT_OF(PUT("group", hearing_stage_name(stage)), PUT("on", on));
    return case_task_serialise_for_cache(case_summary, row, out);
}

/* A later entry of acceptance only changes the procedure. */
static struct date registration_day(const struct court_status *status)
{
    DOCKET_EACH(e, &status->progress.docket)
        if (e->code == DOCKET_ACCEPTED) return docket_entry_event_date(e);
    return status->received_on;
}

static enum gz_err write_task_row_before_hearing(const struct decoded_suit *c, json_t *case_summary,
                                                 struct buf *out)
{
    struct pretrial_steps steps;
    TRY(pretrial_steps_find(c, &steps));
    json_t *due = pretrial_steps_json(&steps);
    if (due == NULL) return GZ_OK;
    DEFER(json_unref) json_t *row = JSON_OBJECT_OF(
        PUT("group", "pretrial"), PUT("on", registration_day(&c->status)), PUT("pretrial", due));
    return case_task_serialise_for_cache(case_summary, row, out);
}

static enum gz_err write_task_row_for_applications(const struct next_steps *steps,
                                                   json_t *case_summary, struct buf *out)
{
    bool has_any = false;
    POOL_EACH(step, *steps) has_any |= step->kind == NEXT_APPLICATION;
    if (!has_any) return GZ_OK;
    DEFER(json_unref) json_t *row = JSON_OBJECT_OF(PUT("group", "applications"));
    return case_task_serialise_for_cache(case_summary, row, out);
}

static enum gz_err write_case_task_list_rows(const struct decoded_suit *c, struct buf *out,
                                             int64_t *last_valid_day)
{
    DEFER(json_unref) json_t                *head = NULL;
    DEFER(next_steps_fini) struct next_steps steps = {0};
    TRY(decoded_suit_summary_json(c, &head));
    TRY(case_next_steps_list(c, &steps));
    POOL_EACH(step, steps) {
        DEFER(json_unref) json_t *row = next_step_json(step);
        TRY(case_task_serialise_for_cache(head, row, out));
    }
    *last_valid_day = next_steps_last_valid_day(c, &steps);
    TRY(write_task_row_before_hearing(c, head, out));
    TRY(write_task_row_for_applications(&steps, head, out));
    return write_task_row_for_joint_hearing(c, head, out);
}

/* Writes the case's next steps. An address that a defendant has confirmed can affect them, so the
 * defendants' data is loaded too if any defendant has acted. */
static enum gz_err load_case_and_write_next_steps(struct suit_list_context *l,
                                                  const struct filing_row *suit, struct buf *out,
                                                  int64_t *last_valid_day)
{
    DEFER(decoded_suit_fini) struct decoded_suit                 plain = {0};
    DEFER(case_with_defendants_fini) struct case_with_defendants whole = {0};
    int64_t                                                      changes = 0;
    TRY(count_changes_to_defendants_of_suit(l->desk.db, suit->id, &changes));
    TRY(changes == 0 ? decoded_suit_init(&plain, &l->desk, suit)
                     : case_with_defendants_load(&whole, &l->desk, suit->id));
    return write_case_task_list_rows(changes == 0 ? &plain : &whole.decoded, out, last_valid_day);
}

/* Reads the case's next steps into l->text. The cache key includes whether a request is pending,
 * because a request can be resolved by an existing docket entry without any change to the suit's
 * row. The key misses that change while another request is pending, so such steps last only for
 * the day. */
static enum gz_err read_cached_case_tasks(struct suit_list_context     *l,
                                          const struct filing_list_row *r, struct decrypted_suit *s)
{
    struct text_cache_key key = {.filed_id = r->id,
                                 .kind = CACHED_NEXT_STEPS,
                                 .day = date_to_days(date_in_beijing(l->desk.now))};
    const int64_t         basis[] = {(int64_t)r->change_number, r->has_pending_follow_up};
    int64_t               last_valid_day = 0;
    memcpy(key.inputs_hash.b, basis, sizeof basis);
    l->text.n = 0;
    const enum gz_err e = filing_text_cache_get(l->desk.court->kept, &key, &l->text);
    if (e != GZ_MISSING) return e;
    TRY(load_suit_row_and_filer_key(l, r->id, s));
    TRY(s->decoded != NULL ? write_case_task_list_rows(s->decoded, &l->text, &last_valid_day)
                           : load_case_and_write_next_steps(l, &s->row, &l->text, &last_valid_day));
    return filing_text_cache_put_until(l->desk.court->kept, &key, buf_bytes(&l->text),
                                       r->has_pending_follow_up ? key.day : last_valid_day);
}

enum gz_err listed_suit_read_next_steps(struct suit_list_context     *l,
                                        const struct filing_list_row *r, struct bytes *out)
{
    DEFER(decrypted_suit_fini) struct decrypted_suit s = {0};
    TRY(read_cached_case_tasks(l, r, &s));
    *out = buf_bytes(&l->text);
    return GZ_OK;
}

/* --- caching suits' list rows before a clerk asks for them ------------------------------------ */

static enum gz_err precache_all_list_rows_of_suit(struct suit_list_context *l, int64_t id)
{
    DEFER(decrypted_suit_fini) struct decrypted_suit             s = {0};
    DEFER(case_with_defendants_fini) struct case_with_defendants whole = {0};
    DEFER(filing_row_fini) struct filing_row                     f = {0};
    struct filing_list_row                                       r;
    TRY(filing_list_row_get(l->desk.db, id, &r));
    TRY(filing_row_get_by_id(l->desk.db, id, &f));
    if (strcmp(f.court, l->court) != 0) TRY(suit_list_context_begin(l, bytes_str(f.court)));
    TRY(defendant_tasks_precache(&l->desk, &r, &whole));
    if (whole.suit.id != 0) s.decoded = &whole.decoded;
    TRY(read_cached_search_terms(l, &r, &s));
    TRY(read_cached_list_row(l, &r, &s));
    TRY(supervision_precache_suit_events(&l->desk, &r));
    TRY(appeal_list_precache_row(&l->desk, &r));
    TRY(case_file_import_task_precache(&l->desk, id));
    return suit_belongs_in_active_case_list(&r) ? read_cached_case_tasks(l, &r, &s) : GZ_OK;
}

/* A suit whose row cannot be built is skipped. The error is reported when somebody lists that
 * suit. */
enum gz_err listed_suits_fill_cache(const struct court *c, struct db *db, uint64_t until,
                                    uint64_t *change_position)
{
    DEFER(suit_list_context_fini) struct suit_list_context today = {
        .desk = {.court = c, .db = db, .now = clock_now()}};
    DEFER(suit_list_context_fini) struct suit_list_context tomorrow = {.desk = today.desk};
    tomorrow.desk.now = time_add_s(today.desk.now, DAY_S);
    TRY(filing_list_index_update(c->index, db));
    for (size_t i = 0; i < PREPARED_AT_ONCE; i++) {
        uint64_t next = *change_position;
        int64_t  id = 0;
        TRY(next_changed_suit_id(db, &next, &id));
        if (next > until) return GZ_MISSING;
        *change_position = next;
        if (precache_all_list_rows_of_suit(&today, id) != GZ_OK ||
            precache_all_list_rows_of_suit(&tomorrow, id) != GZ_OK)
            return GZ_OK;
    }
    return GZ_OK;
}
