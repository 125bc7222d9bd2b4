#include "app/litigation/litigation.h"

#include <time.h>

void litigation_pause(const struct litigation *l, int ms)
{
    const struct timespec pause = {.tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000L};
    if (l->turn != NULL) pthread_mutex_unlock(l->turn);
    (void)nanosleep(&pause, NULL);
    if (l->turn != NULL) pthread_mutex_lock(l->turn);
}
