#include "store/db/pg_read_connections.h"

#include <pthread.h>
#include <stdlib.h>

#include "host/cond.h"
#include "host/host.h"

/* A full connection pooler lets each attempt to connect wait for seconds, so attempts are rare. */
enum { OPEN_AGAIN_MS = 30 * 1000, NO_PLACE = -1 };
enum { ANY_WITHOUT_CURSOR = PG_ANY_CONNECTION - 1 };

/* It lives on the stack of the waiting thread. */
struct connection_waiter {
    struct connection_waiter *next;
    int                       wanted, granted;
    pthread_cond_t            was_granted;
};
struct pg_read_connections {
    const struct pg_link *writer;
    pthread_mutex_t       lock; /* Protects the members below. */
    struct {
        struct pg_link *keeper; /* Has the connection while it is not lent. NULL: not opened yet. */
        bool            is_taken;
    } places[PG_READ_CONNECTIONS_MAX];
    struct connection_waiter *waiters; /* in order of arrival */
    int64_t                   next_opening_ms;
};

enum gz_err pg_read_connections_open(const struct pg_link *writer, int first_n,
                                     struct pg_read_connections **out)
{
    assert(first_n > 0 && first_n <= PG_READ_CONNECTIONS_MAX);
    DEFER(pg_read_connections_close) struct pg_read_connections *all = calloc(1, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    all->writer = writer;
    (void)pthread_mutex_init(&all->lock, NULL);
    for (int i = 0; i < first_n; i++)
        TRY(pg_link_open_second_connection(writer, &all->places[i].keeper));
    *out = all;
    all = NULL;
    return GZ_OK;
}

void pg_read_connections_close(struct pg_read_connections **all)
{
    if (*all == NULL) return;
    for (int i = 0; i < PG_READ_CONNECTIONS_MAX; i++) pg_link_close(&(*all)->places[i].keeper);
    (void)pthread_mutex_destroy(&(*all)->lock);
    free(*all);
    *all = NULL;
}

/* --- Finding a connection; the caller holds the lock ------------------------------------------ */

static bool is_wanted_place(const struct pg_read_connections *all, int wanted, int place)
{
    if (wanted == ANY_WITHOUT_CURSOR) return all->places[place].keeper->cursors_n == 0;
    return wanted == PG_ANY_CONNECTION || wanted == place;
}

/* Prefers the first connections, which have most statements prepared. */
static int take_idle_place(struct pg_read_connections *all, int wanted)
{
    for (int i = 0; i < PG_READ_CONNECTIONS_MAX; i++) {
        if (all->places[i].is_taken || all->places[i].keeper == NULL) continue;
        if (!is_wanted_place(all, wanted, i)) continue;
        all->places[i].is_taken = true;
        return i;
    }
    return NO_PLACE;
}

/* Releases the lock while it connects. */
static int open_another_place(struct pg_read_connections *all)
{
    struct pg_link *opened = NULL;
    int             i = 0;
    while (i < PG_READ_CONNECTIONS_MAX && (all->places[i].is_taken || all->places[i].keeper)) i++;
    if (i == PG_READ_CONNECTIONS_MAX || clock_monotonic_ms() < all->next_opening_ms)
        return NO_PLACE;
    all->places[i].is_taken = true;
    pthread_mutex_unlock(&all->lock);
    const enum gz_err e = pg_link_open_second_connection(all->writer, &opened);
    pthread_mutex_lock(&all->lock);
    all->places[i].keeper = opened;
    if (e == GZ_OK) return i;
    all->places[i].is_taken = false;
    all->next_opening_ms = clock_monotonic_ms() + OPEN_AGAIN_MS;
    return NO_PLACE;
}

/* A connection with a cursor comes last, because a slow query there would hold up its reader. */
static int take_best_place(struct pg_read_connections *all)
{
    int place = take_idle_place(all, ANY_WITHOUT_CURSOR);
    if (place == NO_PLACE) place = open_another_place(all);
    return place != NO_PLACE ? place : take_idle_place(all, PG_ANY_CONNECTION);
}

static int wait_for_place(struct pg_read_connections *all, int wanted)
{
    const int64_t until_ms =
        clock_monotonic_ms() + (wanted == PG_ANY_CONNECTION ? DB_BUSY_MS : DB_SERVER_PATIENCE_MS);
    struct connection_waiter   own = {.wanted = wanted, .granted = NO_PLACE};
    struct connection_waiter **at = &all->waiters;
    cond_init(&own.was_granted);
    while (*at != NULL) at = &(*at)->next;
    *at = &own;
    while (own.granted == NO_PLACE && clock_monotonic_ms() < until_ms)
        (void)cond_wait_until(&own.was_granted, &all->lock, until_ms);
    for (at = &all->waiters; *at != &own;) at = &(*at)->next;
    *at = own.next;
    (void)pthread_cond_destroy(&own.was_granted);
    return own.granted;
}

static void pass_place_on(struct pg_read_connections *all, int place)
{
    for (struct connection_waiter *w = all->waiters; w != NULL; w = w->next) {
        if (w->granted != NO_PLACE || !is_wanted_place(all, w->wanted, place)) continue;
        w->granted = place;
        pthread_cond_signal(&w->was_granted);
        return;
    }
    all->places[place].is_taken = false;
}

/* --- Lending ---------------------------------------------------------------------------------- */

enum gz_err pg_read_connections_lend(struct pg_link *link, int place, struct pg_link **lent)
{
    struct pg_read_connections *all = link->lender;
    if (all == NULL || link->is_lent_connection) return GZ_OK;
    pthread_mutex_lock(&all->lock);
    int taken = place == PG_ANY_CONNECTION ? take_best_place(all) : take_idle_place(all, place);
    if (taken == NO_PLACE) taken = wait_for_place(all, place);
    pthread_mutex_unlock(&all->lock);
    if (taken == NO_PLACE) {
        log_line(LOG_WARNING, "store", "database: no connection became free");
        return GZ_BUSY;
    }
    link->place = taken;
    link->is_lent_connection = true;
    pg_link_move_connection(all->places[taken].keeper, link);
    *lent = link;
    return GZ_OK;
}

void pg_read_connections_take_back(struct pg_link **lent)
{
    struct pg_link *link = *lent;
    if (link == NULL) return;
    struct pg_read_connections *all = link->lender;
    link->is_lent_connection = false;
    pg_link_move_connection(link, all->places[link->place].keeper);
    pthread_mutex_lock(&all->lock);
    pass_place_on(all, link->place);
    pthread_mutex_unlock(&all->lock);
    *lent = NULL;
}
