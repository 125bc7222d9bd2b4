#include "app/litigation/litigation_context.h"

#include <time.h>

void litigation_sleep_with_lock_released(const struct litigation_context *l, int ms)
{
    const struct timespec pause = {.tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000L};
    if (l->serial_lock != NULL) pthread_mutex_unlock(l->serial_lock);
    (void)nanosleep(&pause, NULL);
    if (l->serial_lock != NULL) pthread_mutex_lock(l->serial_lock);
}
