/* Parses a defendant's action, such as submitting an answer, from a request into an event for the
 * state machine that tracks him. Also provides the error messages for refused actions. */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* An event as parsed from a request body. The struct points into itself, so it must not be
 * copied. */
struct parsed_defendant_event {
    /* The event for the defendant's state machine. Parsing leaves two members for the caller to
     * set: the hash of the submitted file, and the highest item number in the plaintiff's
     * evidence. */
    struct defendant_event      event;
    enum evidence_dispute_point points[DISPUTE_RELEVANCE + 1];
    struct submitted_document
        paper; /* The newly submitted document; only its kind, content and is_hard_copy are set. */
    /* The submitted document's content; NULL if the event submits none */
    json_t *content;
    json_t *reason; /* the judge's reason; may be NULL */
};
enum gz_err defendant_event_parse_from_request(const struct court_staff_context *d,
                                               const json_t                     *body,
                                               struct parsed_defendant_event *out, struct buf *why);
/* Frees its contents. Use with DEFER. */
void        parsed_defendant_event_fini(struct parsed_defendant_event *t);

/* Applies an event, such as a submitted document, to the defendant's procedural state. If the event
 * is not allowed, *why explains it to the user. */
enum gz_err defendant_apply_event_or_explain_refusal(struct defendant_litigation_status  *d,
                                                     const struct defendant_event        *e,
                                                     struct defendant_event_side_effects *effects,
                                                     struct buf                          *why);
