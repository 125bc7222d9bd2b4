/* Chooses the attendee of a suit's hearing: one of the suit's agents, or a colleague with access to
 * the loan. The choice stays valid if the court moves the hearing or sets another. */
#pragma once
#include "app/litigation/lists/hearing_list.h"
#include "app/litigation/litigation_context.h"
#include "store/people/user_account.h"

#define ATTENDEE_NOBODY "还没有人"
enum { ATTENDEE_LABEL_SIZE = ATTENDEE_NAME_MAX + ACCOUNT_BRANCH_MAX + ACCOUNT_NAME_MAX + 16 };

struct attendee_choice {
    struct hearing_goer attendee;
    char label[ATTENDEE_LABEL_SIZE]; /* unique display text: the name and role, such as agent */
};
/* Appends a struct attendee_choice for each person who could attend the hearing, starting with the
 * bank's litigation agents. `suit` is the suit's JSON, or NULL. Call this outside a transaction. */
enum gz_err hearing_attendee_choices_read(const struct litigation_context *l,
                                          const struct permission_request *who,
                                          const struct hearing *h, const json_t *suit,
                                          struct buf *out);
/* Returns true if the suit names this person as one of the plaintiff's agents. */
bool        is_plaintiff_agent_in_suit(const json_t *suit, const char *person);
/* Stores who attends the hearing, and writes an audit entry. An attendee without a name cancels the
 * choice. */
enum gz_err hearing_attendee_store_choice(struct db *db, const struct account *by,
                                          const struct hearing *h, struct hearing_goer attendee,
                                          struct time now);
