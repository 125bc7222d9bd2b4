/* The rule of duty_holder.h for thousands of duties at once: all handovers are read together, and
 * each account once. */
#pragma once
#include "app/litigation/board/duty_holder.h"

struct duty_roster {
    struct duty_place at;
    struct buf        handovers, accounts; /* arrays of their structs */
    struct stand_ins  absences;
};
/* r->at is set, and the rest is zero. */
enum gz_err duty_roster_read(struct duty_roster *r);
void        duty_roster_fini(struct duty_roster *r);

/* What decides who has a duty. */
struct duty_claim {
    int64_t                   loan_id;
    const char               *code;
    const struct loan_branch *lent_by;
    int64_t                   drafter; /* 0: there is no suit */
};
/* *account 0: nobody has it. */
enum gz_err duty_roster_owner(struct duty_roster *r, const struct duty_claim *c, int64_t *account);
/* The name of somebody whom duty_roster_owner has given. It lives until that is called again. */
const char *duty_roster_person(const struct duty_roster *r, int64_t account);
