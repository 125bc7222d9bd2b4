/* Carries out one event. Its record, the new state, the deadline and the customers' messages are
 * one transaction. The caller has the record published. */
#pragma once
#include "app/procedure/procedure_entry.h"

struct procedure_request {
    struct procedure_row row; /* A new case has only its kind, and gets the rest. */
    unsigned             event;
    const json_t        *body; /* the answers of the event's form */
    struct bytes         attachment;
    int64_t              undone; /* what stands in the way of the exit's next step */
};
/* The caller has admitted the user to the case. Call it outside the key gate. */
enum gz_err procedure_act(const struct procedure_user *u, struct procedure_request *r,
                          struct buf *why);
/* The cause and remedy of a refusal. */
const char *procedure_refusal_text(enum step_refusal refusal);
