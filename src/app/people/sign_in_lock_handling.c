#include "app/people/sign_in_lock_handling.h"

static _Thread_local struct held_sign_in_lock held;

void sign_in_lock_set_held(struct held_sign_in_lock lock)
{
    held = lock;
}

void sign_in_lock_release(void)
{
    if (held.release != NULL) held.release(held.ctx);
}

void sign_in_lock_retake(void)
{
    if (held.retake != NULL) held.retake(held.ctx);
}

static void release_mutex(void *mutex)
{
    pthread_mutex_unlock(mutex);
}

static void retake_mutex(void *mutex)
{
    pthread_mutex_lock(mutex);
}

void sign_in_mutex_lock(pthread_mutex_t *mutex)
{
    pthread_mutex_lock(mutex);
    sign_in_lock_set_held((struct held_sign_in_lock){release_mutex, retake_mutex, mutex});
}

void sign_in_mutex_unlock(pthread_mutex_t **mutex)
{
    sign_in_lock_set_held((struct held_sign_in_lock){0});
    pthread_mutex_unlock(*mutex);
}
