/* A filing's status, decoded once. The court keeps and signs it as JSON (`Status` in
 * data/api/court.openapi.json), and the bank keeps the newest one as it came. */
#pragma once
#include "app/docket.h"
#include "base/money.h"

struct court_fee {
    bool         is_charged; /* the court has sent a fee notice; otherwise the rest is empty */
    struct money amount, paid;
    struct date  due_by;
    const char  *payment_code;
};

struct court_supplement {
    bool          is_asked; /* otherwise the rest is empty */
    bool          takes_replies;
    struct date   due_by;
    const json_t *reasons;
};

/* Texts are borrowed from `stored`. A member that is absent or unreadable is "", the year 0, the
 * second 0 or 0.00. */
struct court_status {
    json_t                 *stored; /* owned, for answers that pass it on; NULL: there is none */
    struct case_course      course; /* the state, which is 0 if unknown, and the docket */
    const char             *court, *case_number, *receipt;
    struct time             received_at;
    struct date             accept_by;
    struct court_fee        fee;
    struct court_supplement supplement;
};
void court_status_fini(struct court_status *s); /* for DEFER */

/* Shares `stored`, which may be NULL. `roll` lists the participants, and may be NULL too. The only
 * error is GZ_MEMORY. */
enum gz_err court_status_decode(json_t *stored, const json_t *roll, struct court_status *out);
/* The same from its text. A text that is empty or no JSON gives a status without `stored`. */
enum gz_err court_status_parse(struct bytes text, const json_t *roll, struct court_status *out);

/* What is still to be paid; 0.00 if nothing is. */
struct money court_fee_open(const struct court_fee *fee);
