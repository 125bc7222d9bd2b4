/* Collects the changes that were requested to a suit's draft, and staff's answers to them. A
 * request comes from a reviewer who returns the draft, or from a court that asks for a supplement
 * or rejects a filing. A reason for overriding a screening result is stored as an answer too.
 * Answers belong to the loan, so they can be given before any draft, and the next draft includes
 * them. * An answer is stored as {"key","words","by","at_ms"} with one of "why" (a reason to change
 * nothing), "changes" (rows of loan_snapshot_diff.h) and "did" (a sentence on what was done, with
 * its method in "way"). */
#pragma once
#include "app/litigation/suit/answers_to_suit_draft_problems.h"
#include "app/litigation/draft/screen_loan_for_suit.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Staff's decoded answer to a change that a court or a reviewer has requested. The texts belong to
 * struct draft_change_requests, and are NULL if the answer lacks them. */
struct change_request_answer {
    bool        is_given; /* false if staff have not answered; the other fields are then empty */
    const char *text, *by, *why, *action, *method;
    int64_t     at_ms;
    json_t     *changes;
};

enum change_request_source {
    REQUESTED_BY_COURT,
    REQUESTED_BY_COURT_VALIDATION,
    REQUESTED_BY_REVIEWER
};
const char *change_request_source_name(enum change_request_source from);

struct draft_change_request {
    enum change_request_source   from;
    const char                  *key, *code, *title, *detail;
    struct change_request_answer answer;
};

struct draft_change_requests {
    /* The requested changes, first the court's and then the reviewer's. If the suit was redrafted
     * and awaits review, the reviewer's earlier requests are still listed, with their answers. */
    struct {
        struct draft_change_request *all;
        size_t                       n;
    } items;
    json_t *retained_texts; /* owns the strings to which the requests point */
    json_t *answers;        /* all answers that staff have given for the loan, by request key */
    /* Staff's replies to the court's requests, as sentences for the supplement's cover letter. */
    json_t *replies;
    bool    is_version_submitted; /* the court has this version of the suit */
    /* True if staff have changed their answers to the court's requests since the draft was made,
     * and the court has not received that draft yet. */
    bool    replies_differ_from_draft;
};
void change_requests_fini(struct draft_change_requests *requests);

/* Reads the changes that courts and reviewers have requested to the loan's suit, with staff's
 * answers. `s` is that suit, or has the id 0 if there is none. An answer whose edits were all
 * reverted counts as not given. Call this outside a transaction. */
enum gz_err change_requests_read_with_answers(const struct litigation_context *l, int64_t matter_id,
                                              struct loaded_suit           *s,
                                              struct draft_change_requests *out);
/* Returns the stored answer with this key. Its is_given is false if there is none. */
struct change_request_answer change_requests_find_answer(
    const struct draft_change_requests *requests, const char *key);
/* Returns the number of change requests that staff have not answered. */
size_t      change_requests_count_unanswered(const struct draft_change_requests *d);
/* Answers every open request of the suit with this reason to change nothing. GZ_MALFORMED, with
 * *why: the reason is blank or too long. */
enum gz_err change_requests_explain_open(const struct litigation_context *l,
                                         const struct account *by, struct loaded_suit *s,
                                         struct bytes reason, struct buf *why);
/* GZ_CONFLICT, with *why: a request is open and the loan is unchanged, so that a new draft would
 * equal the one that was sent back. */
enum gz_err change_requests_check_redraft(const struct litigation_context *l, struct loaded_suit *s,
                                          struct buf *why);
/* Returns true if staff have answered a change request since the suit was drafted, or if an answer
 * has become void since then. */
bool        is_draft_outdated_by_staff_answers(const struct draft_change_requests *d,
                                               const struct suit                  *s);
/* Filters `changes`, the edits made since the suit was drafted. Returns a new array without the
 * edits that answer a reviewer's or a court's change request. */
json_t *edits_not_answering_any_request(const struct draft_change_requests *d, const struct suit *s,
                                        const json_t *changes);

/* Returns, as a new JSON string, the current text of the results with this code. An override
 * lapses when that text changes. */
json_t *screening_join_texts_of_results_with_code(const struct screening_results *findings,
                                                  enum screening_finding_code     id);
/* Returns the reason that staff gave for overriding this screening result. The result is zeroed if
 * no reason was given, or the screening result's text has changed since. */
struct change_request_answer screening_find_override_reason(
    const struct draft_change_requests *d, const struct screening_results *findings,
    enum screening_finding_code id);

/* Turns each blocking screening result into a warning if staff have stored a reason for overriding
 * it. */
void screening_apply_stored_overrides(const struct draft_change_requests *d,
                                      struct screening_results           *results);

/* Applies staff's answers to change requests, and their overrides of screening results, to a new
 * draft. Replies to a court are added to the suit for the supplement's cover letter (补正说明), and
 * are also saved in `stored_edits`. */
enum gz_err change_requests_apply_answers_to_draft(const struct litigation_context *l,
                                                   struct screened_loan            *loan,
                                                   json_t                          *stored_edits);
/* Returns an answer's wording in the supplement's cover letter (补正说明), as a new reference. */
json_t     *change_request_answer_text_for_court(const struct change_request_answer *answer);

/* Returns staff's answers to the court's requests as a supplement's field "replies":
 * [{"code","text"}]. The caller owns the result. */
json_t *change_requests_court_replies_json(const struct draft_change_requests *d);

enum { CHANGE_REQUEST_REASON_MAX = 1500 }; /* in bytes */
/* Adds a reason to change nothing to an answer. GZ_MALFORMED, with *why: it is blank, or has more
 * than `max` bytes. */
enum gz_err change_request_answer_put_reason(json_t *answer, struct bytes reason, size_t max,
                                             struct buf *why);

/* Converts a text to one trimmed line that court documents can print, and returns it as a new JSON
 * string. */
json_t *printable_single_line_json_string(struct bytes text);
