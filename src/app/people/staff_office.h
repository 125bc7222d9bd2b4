/* Applies account events to the database. The caller holds one transaction from staff_office_read
 * until its last event, so many events are stored together or not at all. */
#pragma once
#include "store/people/staff.h"

enum { ACTIVATION_CODE_SIZE = 20, FORMER_ACCOUNT_DAYS = 30 };

/* The code exists only here, and is shown once. */
struct invitation {
    struct account account;
    char           code[ACTIVATION_CODE_SIZE];
    int64_t        last_day;
};
struct staff_office {
    /* The caller sets these, and house.name for the events begin, invite and move. */
    struct db            *db;
    struct time           now;
    const struct account *by;     /* NULL: the program itself */
    struct bytes          reason; /* for the account's history */
    struct account_house  house;

    struct buf lives;
    struct buf invitations; /* an array of those that the events have issued */
};
/* Reads all accounts. The events accept, wrong and right do not need them. */
enum gz_err staff_office_read(struct staff_office *o);
void        staff_office_fini(struct staff_office *o);
/* Sets e.by, applies the event, and stores *s. GZ_CONFLICT with *why: the event is refused. */
enum gz_err staff_apply(struct staff_office *o, struct staff *s, struct account_event e,
                        struct buf *why);
/* Prepares *out for begin or invite: a new account, or the one that this person had from before.
 * GZ_CONFLICT with *why: the name belongs to somebody else. */
enum gz_err staff_claim_name(struct db *db, const char *name, const char *person, struct staff *out,
                             struct buf *why);
/* False for an account that nobody has ever been able to use. */
bool        staff_has_password(const struct staff *s);
/* Ignores case, blanks and hyphens. */
struct hash activation_code_hash(struct bytes typed);

/* Puts unused accounts to sleep, and disables those from before once their time is over. It works
 * once a day, in a transaction of its own, and only under `people: named`. The last administrator
 * of a role stays awake, because two sleeping administrators could never be rescued. */
enum gz_err staff_sweep_dormant(struct db *db, struct time now);
