/* Reads the event of a request body (party_act.h), and puts party_step's refusals into words. */
#pragma once
#include "app/court/party/party_case.h"

/* It points into itself, so it must not be copied. */
struct typed_party_event {
    struct party_event event; /* without a paper's SM3 and the number of the plaintiff's items */
    enum dispute_point points[DISPUTE_RELEVANT + 1];
    struct submitted_paper paper;   /* of a new paper: only its kind, content and is_on_paper */
    json_t                *content; /* NULL: the event brings no paper */
    json_t                *reason;  /* the judge's; may be NULL */
};
enum gz_err party_event_read(const struct court_desk *d, const json_t *body,
                             struct typed_party_event *out, struct buf *why);
void        typed_party_event_fini(struct typed_party_event *t); /* for DEFER */

/* Runs party_step. A refusal has its sentence in *why. */
enum gz_err party_event_apply(struct defendant *d, const struct party_event *e,
                              struct party_effects *effects, struct buf *why);
