#include "app/litigation/import/routine_shelf.h"

#include <stdlib.h>

#include "base/beijing.h"
#include "host/host.h"
#include "host/turn.h"

struct shelved_list {
    struct shelved_list *newer;
    struct routine_list *list;
    int64_t              day;
};
struct routine_shelf {
    pthread_mutex_t      lock;
    struct shelved_list *oldest;
    size_t               rows_n;
};

static int64_t today(void)
{
    return date_to_days(date_in_beijing(clock_now()));
}

static struct shelved_list **find_link(struct routine_shelf *shelf, struct hash digest)
{
    struct shelved_list **link = &shelf->oldest;
    while (*link != NULL && !hash_eq((*link)->list->digest, digest)) link = &(*link)->newer;
    return link;
}

static void unlink_list(struct routine_shelf *shelf, struct shelved_list **link)
{
    struct shelved_list *one = *link;
    if (one == NULL) return;
    *link = one->newer;
    shelf->rows_n -= one->list->rows.n;
    routine_list_release(&one->list);
    free(one);
}

enum gz_err routine_shelf_new(struct routine_shelf **out)
{
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    pthread_mutex_init(&(*out)->lock, NULL);
    return GZ_OK;
}

void routine_shelf_free(struct routine_shelf **shelf)
{
    if (*shelf == NULL) return;
    while ((*shelf)->oldest != NULL) unlink_list(*shelf, &(*shelf)->oldest);
    pthread_mutex_destroy(&(*shelf)->lock);
    free(*shelf);
    *shelf = NULL;
}

enum gz_err routine_shelf_put(struct routine_shelf *shelf, struct routine_list *list)
{
    enum { SHELF_ROWS_MAX = 100000 };
    TURN_TAKE(shelf->lock);
    unlink_list(shelf, find_link(shelf, list->digest));
    if (list->rows.n == 0) return GZ_OK;
    while (shelf->oldest != NULL && shelf->rows_n + list->rows.n > SHELF_ROWS_MAX)
        unlink_list(shelf, &shelf->oldest);
    struct shelved_list *one = malloc(sizeof *one);
    if (one == NULL) return GZ_MEMORY;
    *one = (struct shelved_list){.list = routine_list_hold(list), .day = today()};
    *find_link(shelf, list->digest) = one;
    shelf->rows_n += list->rows.n;
    return GZ_OK;
}

struct routine_list *routine_shelf_hold(struct routine_shelf *shelf, struct hash digest)
{
    TURN_TAKE(shelf->lock);
    const struct shelved_list *one = *find_link(shelf, digest);
    return one == NULL ? NULL : routine_list_hold(one->list);
}

void routine_shelf_drop(struct routine_shelf *shelf, struct hash digest)
{
    TURN_TAKE(shelf->lock);
    unlink_list(shelf, find_link(shelf, digest));
}

void routine_shelf_drop_old(struct routine_shelf *shelf)
{
    TURN_TAKE(shelf->lock);
    while (shelf->oldest != NULL && shelf->oldest->day != today())
        unlink_list(shelf, &shelf->oldest);
}
