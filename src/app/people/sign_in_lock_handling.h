/* Tracks the lock (or queue slot) that the current thread holds while it checks a user's
 * credentials. The thread releases it while waiting for the LDAP directory, so that a slow
 * directory delays no other user. */
#pragma once
#include "host/turn.h"

struct held_sign_in_lock {
    void (*release)(void *ctx);
    void (*retake)(void *ctx);
    void *ctx;
};
/* Notes which lock this thread holds while it checks credentials. {0} means none. */
void sign_in_lock_set_held(struct held_sign_in_lock lock);
/* sign_in_lock_release gives up this thread's sign-in lock, and sign_in_lock_retake takes it again.
 * Both do nothing if the thread holds no such lock. */
void sign_in_lock_release(void);
void sign_in_lock_retake(void);

/* Locks the mutex until the end of the scope, for authenticating a request's user. The mutex is
 * released while the thread waits for the LDAP directory. */
#define SIGN_IN_LOCK_TAKE(mutex)                                                                   \
    DEFER(sign_in_mutex_unlock) pthread_mutex_t *turn_ = &(mutex);                                 \
    sign_in_mutex_lock(turn_)
void sign_in_mutex_lock(pthread_mutex_t *mutex);
void sign_in_mutex_unlock(pthread_mutex_t **mutex);
