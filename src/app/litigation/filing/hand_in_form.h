/* 登记已提交: staff say that they have taken an approved suit, or its supplement, to court
 * themselves, and in which version. This stores the ordinary entry `filed` or `supplemented`, with
 * the defendants, loan notes and collateral of that version. For a suit whose filed version is
 * unknown, the same form asks for the version alone. Call both functions outside a transaction. */
#pragma once
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Gives the form's fields as a new array. *out is NULL if there is no version to name. */
enum gz_err hand_in_form_fields(const struct litigation_context *l, struct loaded_suit *s,
                                struct date today, json_t **out);

struct hand_in_request {
    struct manual_record_context context; /* the caller has checked the access to the suit */
    struct bytes                 reference;
    /* `on`, and optionally `way` and `version`. The version is needed if several are possible. */
    const json_t                *answers;
    struct bytes                 proof; /* the court's receipt; may be empty */
};
/* A refusal is explained in *why. The caller then has the new record sent to the chain. */
enum gz_err hand_in_form_submit(const struct litigation_context *l, const struct hand_in_request *r,
                                struct buf *why);
