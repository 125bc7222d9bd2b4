/* TURN_TAKE locks a mutex until the end of the enclosing block. */
#pragma once
#include <pthread.h>

#include "base/err.h"

static inline void unlock_mutex_on_scope_exit(pthread_mutex_t **mutex) /* Use with DEFER. */
{
    pthread_mutex_unlock(*mutex);
}
#define TURN_TAKE(mutex)                                                                           \
    DEFER(unlock_mutex_on_scope_exit) pthread_mutex_t *turn_ = &(mutex);                           \
    pthread_mutex_lock(turn_)
