/* Who reaches a case, and how the form that they fill in becomes an event. Call these outside the
 * key gate. */
#pragma once
#include "app/procedure/procedure_file.h"
#include "store/people/account.h"

struct procedure_user {
    const struct bank    *bank;
    struct db            *db;
    const struct account *who;
    struct permit         permit;
};
static inline bool procedure_user_is_customer(const struct procedure_user *u)
{
    return role_is_customer(u->who->role);
}
static inline struct step_actor procedure_actor(const struct procedure_user *u, struct time at)
{
    return (struct step_actor){at, bytes_str(u->who->name), u->who->role};
}
/* The role as a stored event names it. */
static inline const char *procedure_role_word(const struct procedure_user *u)
{
    return procedure_user_is_customer(u) ? "customer" : role_name(u->who->role);
}

/* GZ_MISSING: the case is another customer's or another sub-branch's. */
enum gz_err procedure_user_admit(const struct procedure_user *u, const struct procedure_row *row);
enum gz_err procedure_contract_number(const struct procedure_user *u, int64_t matter_id,
                                      struct buf *out);

/* Offers this user's fields in form->fields, and reads them if the form has a body. */
enum gz_err procedure_entry_ask(const struct procedure_user *u, const struct procedure_form *f,
                                struct form *form);
/* Adds the answers of the body to the event. */
enum gz_err procedure_entry_read(const struct procedure_user *u, const struct procedure_form *f,
                                 const json_t *body, json_t *event, struct buf *why);
