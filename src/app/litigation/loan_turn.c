#include "app/litigation/loan_turn.h"

#include "host/turn.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/search.h"
#include "store/litigation/suit_table.h"

static pthread_mutex_t   turns_lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t    turn_has_ended = PTHREAD_COND_INITIALIZER;
static struct loan_turn *held_turns;

/* Returns the link to the loan's turn, or the one at the end of the list. */
static struct loan_turn **link_to_turn(int64_t loan_id)
{
    struct loan_turn **link = &held_turns;
    while (*link != NULL && (*link)->loan_id != loan_id) link = &(*link)->next;
    return link;
}

static enum gz_err find_named_loan(struct db *db, struct bytes name, int64_t *loan_id)
{
    DEFER(suit_fini) struct suit suit = {0};
    enum gz_err                  e = suit_get(db, name, &suit);
    int64_t                      matter_id = suit.matter_id;
    if (e == GZ_MISSING) e = search_matter(db, name, &matter_id);
    return e == GZ_OK ? joined_matter_loan(db, matter_id, loan_id) : e;
}

enum gz_err loan_turn_take(struct db *db, struct bytes name, struct loan_turn *out)
{
    int64_t           loan_id = 0;
    const enum gz_err e = find_named_loan(db, name, &loan_id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TURN_TAKE(turns_lock);
    while (*link_to_turn(loan_id) != NULL) pthread_cond_wait(&turn_has_ended, &turns_lock);
    *out = (struct loan_turn){loan_id, NULL};
    *link_to_turn(loan_id) = out;
    return GZ_OK;
}

void loan_turn_end(struct loan_turn *turn)
{
    if (turn->loan_id == 0) return;
    TURN_TAKE(turns_lock);
    *link_to_turn(turn->loan_id) = turn->next;
    turn->loan_id = 0;
    pthread_cond_broadcast(&turn_has_ended);
}
