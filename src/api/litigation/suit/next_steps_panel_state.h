/* Internal to next_steps_panel.h: the state from which a suit's "next steps" panel is built. It is
 * loaded once per request, for the current user. */
#pragma once
#include "api/litigation/suit/suit_view.h"
#include "api/page_site.h"
#include "app/litigation/correction/next_draft_preview.h"
#include "app/litigation/filing/requested_changes_to_draft.h"

struct next_steps_panel_state {
    const struct litigation_context *l;
    const struct page_call          *call;
    struct suit_view                *view;
    struct draft_change_requests     open_items;
    /* The result of checking today whether the bank can sue. Empty if no draft can be made. */
    struct screened_loan             screening_today;
    /* The pre-suit checks that still fail but that staff have overridden in the current draft, each
     * with the reason given. */
    json_t                          *screening_overrides;
    /* How the loan has changed since the suit was drafted, except for changes that staff made at
     * the request of a reviewer or court. */
    json_t                          *loan_changes;
    /* True if the court has the suit and expects nothing from the bank. */
    bool                             is_at_court;
    /* Why the suit may not leave the bank, unless a new draft is needed for changed records. */
    enum suit_hold                   hold;
    /* True if the suit is queued, and waits at the bank for that hold to end. */
    bool                             is_waiting;
    /* True if neither the platform nor a robot takes the suit, so that staff hand it in. */
    bool                             is_by_hand;
    /* The fields of 登记已提交, or NULL if no version can be named. */
    json_t                          *hand_in_fields;
    /* True if the court awaits corrected documents, and none are approved yet. */
    bool                             court_awaits_corrections;
    bool                             is_outdated, is_settled;
    /* True if the suit must be drafted (again) before it can proceed. */
    bool                             needs_new_draft;
    struct next_draft_preview        next_draft;
    bool                             has_next_draft;
    /* The problems and requested changes to resolve, as JSON for the page. */
    json_t                          *problems_json;
    size_t blocking_count; /* The number of unresolved problems that block a new draft. */
};

void next_steps_panel_fini(struct next_steps_panel_state *n);

/* Loads the state of a suit's "next steps" panel into *n. The caller first sets n->l, n->call and
 * n->view. */
enum gz_err next_steps_panel_load(struct next_steps_panel_state *n);
/* Returns whether the bank still has work to do on the suit's documents. */
bool        next_steps_panel_has_work_left(const struct next_steps_panel_state *n);
/* Counts the failed pre-suit checks that prevent suing. Evidence that is merely waiting to go on
 * the blockchain does not count as a failure. */
size_t      count_blocking_screening_results(const struct screening_results *findings);

/* Fills n->problems_json with the suit's problems and requested changes, and sets n->blocking_count
 * to the number that block a draft. This function and the next are in
 * problems_in_suit_draft_json.c. */
enum gz_err next_steps_panel_list_problems(struct next_steps_panel_state *n);
/* Returns the whole panel as JSON, for a loan on which staff have decided not to sue through this
 * system. */
json_t     *next_steps_panel_json_if_not_suing(const struct next_steps_panel_state *n,
                                               const struct change_request_answer  *decision);
