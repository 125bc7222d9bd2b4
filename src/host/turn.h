/* A mutex by which callers go one at a time, held to the end of a block. */
#pragma once
#include <pthread.h>

#include "base/err.h"

static inline void turn_give(pthread_mutex_t **turn) /* for DEFER */
{
    pthread_mutex_unlock(*turn);
}
#define TURN_TAKE(mutex)                                                                           \
    DEFER(turn_give) pthread_mutex_t *turn_ = &(mutex);                                            \
    pthread_mutex_lock(turn_)
