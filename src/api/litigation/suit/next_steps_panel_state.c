#include "api/litigation/suit/next_steps_panel_state.h"

#include "app/litigation/draft/draft_forecast.h"
#include "app/loan/books_claim.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

void next_steps_panel_fini(struct next_steps_panel_state *n)
{
    change_requests_fini(&n->open_items);
    screened_loan_fini(&n->screening_today);
    next_draft_preview_fini(&n->next_draft);
    json_decref(n->screening_overrides);
    json_decref(n->loan_changes);
    json_decref(n->problems_json);
    json_decref(n->hand_in_fields);
}

size_t count_blocking_screening_results(const struct screening_results *findings)
{
    size_t stops = 0;
    POOL_EACH(f, *findings)
        stops += f->level == SCREENING_STOP && f->id != SCREENING_SCREEN_UNPUBLISHED;
    return stops;
}

bool next_steps_panel_has_work_left(const struct next_steps_panel_state *n)
{
    return !n->is_at_court && n->view->row.state != SUIT_DROPPED;
}

static void copy_check_overrides_to_new_draft(struct next_steps_panel_state *n)
{
    const struct screening_results *own = &n->view->problems.findings,
                                   *todays = &n->screening_today.findings;
    POOL_EACH(f, *own) {
        /* Copy only the checks that staff overrode in the old draft and for which they have not
         * given a new reason since. A new draft picks up a new reason automatically. */
        if (f->override_reason == NULL ||
            screening_find_override_reason(&n->open_items, todays, f->id).is_given)
            continue;
        DEFER(json_unref) json_t *then = screening_join_texts_of_results_with_code(own, f->id);
        DEFER(json_unref) json_t *today = screening_join_texts_of_results_with_code(todays, f->id);
        if (json_equal(then, today))
            json_object_set_new(n->screening_overrides,
                                screening_finding_definition_of(f->id)->code,
                                json_string(f->override_reason));
    }
    screening_results_override(&n->screening_today.findings, n->screening_overrides);
}

/* Whether the old draft's choice of the books answers a stop of the new one. */
static bool needs_earlier_choice_of_books(const struct next_steps_panel_state *n)
{
    if (n->view->row.id == 0 ||
        screening_results_find(&n->view->problems.findings, SCREENING_LOAN_BOOKS) == NULL)
        return false;
    POOL_EACH(f, n->screening_today.findings)
        if (f->offers_books && f->level == SCREENING_STOP &&
            !screening_find_override_reason(&n->open_items, &n->screening_today.findings, f->id)
                 .is_given)
            return true;
    return false;
}

/* Checks whether the bank could sue on the loan today. It is a quick preview: unlike real drafting
 * (suit_draft_prepare), it never waits and records nothing. */
static enum gz_err screen_loan_for_new_draft(struct next_steps_panel_state *n)
{
    DEFER(buf_fini) struct buf          why = {0};
    const struct litigation_context    *l = n->l;
    struct screened_loan               *s = &n->screening_today;
    const struct loan_screening_request asked = {
        bytes_str(n->view->facts.matter), date_in_beijing(n->call->now),
        .loaded_suit = &n->view->loaded, .override_reasons = n->screening_overrides};
    TRY(loan_screen_for_suit(l, &asked, s, &why));
    if (needs_earlier_choice_of_books(n)) {
        TRY(json_put(n->screening_overrides,
                     screening_finding_definition_of(SCREENING_LOAN_BALANCE)->code,
                     json_string(BOOKS_CLAIM_CHOICE)));
        screened_loan_fini(s);
        *s = (struct screened_loan){0};
        TRY(loan_screen_for_suit(l, &asked, s, &why));
    }
    TRY(draft_forecast_add(l, n->call->now, s));
    screening_apply_stored_overrides(&n->open_items, &s->findings);
    copy_check_overrides_to_new_draft(n);
    return GZ_OK;
}

/* A court may ask for nothing but the bank's missing stamp on the documents. This marks such a
 * request as fulfilled once the documents have been stamped again. */
static void mark_court_stamp_request_as_fulfilled(struct next_steps_panel_state *n)
{
    if (n->open_items.items.n == 0 || n->open_items.items.all[0].answer.is_given) return;
    if (n->view->status.has_new_seal &&
        court_status_asks_only_for_missing_seal(n->view->status.status))
        n->open_items.items.all[0].answer =
            (struct change_request_answer){.is_given = true, .action = "已盖章。"};
}

static bool is_queued(const struct suit_view *v)
{
    return filed_suit_is_being_sent(v->status.progress) &&
           hash_eq(v->row.content_hash, v->status.submitted_version_hash);
}

/* The sender takes such a filing out of the queue at its next look. */
static bool is_held_filing_redrafted(const struct suit_view *v)
{
    return v->status.progress.is_on_hold && !is_queued(v);
}

enum gz_err next_steps_panel_load(struct next_steps_panel_state *n)
{
    const struct suit *s = &n->view->row;
    TRY(change_requests_read_with_answers(n->l, n->view->facts.matter_id, &n->view->loaded,
                                          &n->open_items));
    const bool wants_papers = suit_needs_corrected_documents(&n->view->status);
    const bool is_sent = n->view->status.is_filed && !wants_papers && s->state != SUIT_DROPPED;
    n->hold = suit_gate_hold(&n->view->problems, SUIT_WAY_FILING);
    if (n->hold == SUIT_HOLD_OUTDATED || n->view->problems.is_version_at_court)
        n->hold = SUIT_HOLD_NONE;
    n->is_waiting = is_sent && is_queued(n->view) && n->hold != SUIT_HOLD_NONE;
    n->is_at_court = is_sent && !n->is_waiting && !is_held_filing_redrafted(n->view);
    n->court_awaits_corrections =
        wants_papers && !suit_has_requested_corrections(s, &n->view->status);
    n->is_outdated =
        n->view->problems.changes.rows != NULL && !filed_suit_is_over(n->view->status.progress);
    n->is_settled = n->is_outdated && n->view->problems.changes.is_settled;
    n->screening_overrides = json_object();
    if (!next_steps_panel_has_work_left(n)) n->open_items.items.n = 0;
    if (!n->court_awaits_corrections) mark_court_stamp_request_as_fulfilled(n);
    n->needs_new_draft = next_steps_panel_has_work_left(n) && !n->is_settled &&
                         (s->id == 0 || s->state == SUIT_RETURNED || n->is_outdated ||
                          (s->state == SUIT_APPROVED && n->court_awaits_corrections) ||
                          count_blocking_screening_results(&n->view->problems.findings) > 0 ||
                          is_draft_outdated_by_staff_answers(&n->open_items, s));
    if (n->needs_new_draft ||
        (next_steps_panel_has_work_left(n) && account_role_allows(&n->call->who, ACT_SUIT_DRAFT)))
        TRY(screen_loan_for_new_draft(n));
    n->loan_changes =
        edits_not_answering_any_request(&n->open_items, s, n->view->problems.changes.rows);
    return GZ_OK;
}
