/* The forms of account events. Pages, the staff file and the first run all read them here. */
#pragma once
#include "app/form/form.h"
#include "app/people/staff_office.h"

/* Where the accounts belong. */
struct staff_site {
    bool         is_court;
    struct bytes house; /* the unit of the administrators */
    /* Returns a unit's court, or its branch's full name. An unknown court has the name of the empty
     * unit. NULL: the house is the only unit. */
    struct bytes (*name_of)(void *ctx, struct bytes unit);
    void *ctx;
};
/* Offers or reads the fields of the event. known, which may be NULL, fills them in at first. */
void staff_form_ask(struct form *form, const struct staff_site *site, enum account_event_kind kind,
                    const struct staff *known);

struct staff_answers {
    struct account_event event;
    char                 name[ACCOUNT_NAME_MAX + 1], person[ACCOUNT_PERSON_MAX + 1];
};
/* GZ_MALFORMED: *why names every wrong field. */
enum gz_err staff_form_read(const struct staff_site *site, enum account_event_kind kind,
                            const json_t *body, struct staff_answers *out, struct buf *why);
/* Asks for the account, and enters the training that came with it. Fails as staff_apply does. */
enum gz_err staff_invite(struct staff_office *o, const struct staff_answers *a, struct buf *why);
