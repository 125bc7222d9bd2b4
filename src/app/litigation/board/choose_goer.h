/* Somebody decides who goes to a suit's hearing: one of its agents, or a colleague who reaches the
 * loan. That holds for the suit, also when the court moves the hearing or sets another. */
#pragma once
#include "app/litigation/board/hearing_list.h"
#include "app/litigation/litigation.h"
#include "store/people/account.h"

#define GOER_NOBODY "还没有人"
enum { GOER_LABEL_SIZE = GOER_NAME_MAX + ACCOUNT_BRANCH_MAX + ACCOUNT_NAME_MAX + 16 };

struct goer_choice {
    struct hearing_goer goer;
    char label[GOER_LABEL_SIZE]; /* "薛丽华（代理人）"; no other has the same */
};
/* Appends each as a struct goer_choice, the agents first. suit: its text, or NULL where it has
 * none. Outside of a transaction. */
enum gz_err goer_choices_read(const struct litigation *l, const struct permit *who,
                              const struct hearing *h, const json_t *suit, struct buf *out);
/* Does the suit's power of attorney name this person? */
bool        goer_is_agent(const json_t *suit, const char *person);
/* With a line of the audit trail. goer: one without a name takes the choice back. */
enum gz_err goer_choose(struct db *db, const struct account *by, const struct hearing *h,
                        struct hearing_goer goer, struct time now);
