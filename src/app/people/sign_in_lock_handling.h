/* Tracks the lock (or queue slot) that the current thread holds while it checks a user's
 * credentials. The thread releases it while waiting for the LDAP directory, so that a slow
 * directory delays no other user. */
#pragma once
#include "host/turn.h"

struct lock_held_during_sign_in {
    void (*release)(void *ctx);
    void (*retake)(void *ctx);
    void *ctx;
};
/* Registers the lock that this thread holds during a sign-in, so that the lock can be released
 * temporarily. {0} means none. */
void register_lock_held_for_sign_in(struct lock_held_during_sign_in lock);
/* release_lock_held_for_sign_in gives up this thread's sign-in lock, and
 * retake_lock_held_for_sign_in takes it again. Both do nothing if the thread holds no such lock. */
void release_lock_held_for_sign_in(void);
void retake_lock_held_for_sign_in(void);

/* Locks the mutex until the end of the scope, for authenticating a request's user. The mutex is
 * released while the thread waits for the LDAP directory. */
#define SIGN_IN_LOCK_TAKE(mutex)                                                                   \
    DEFER(sign_in_mutex_unlock) pthread_mutex_t *turn_ = &(mutex);                                 \
    sign_in_mutex_lock(turn_)
void sign_in_mutex_lock(pthread_mutex_t *mutex);
void sign_in_mutex_unlock(pthread_mutex_t **mutex);
