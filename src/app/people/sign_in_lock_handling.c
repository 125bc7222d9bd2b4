#include "app/people/sign_in_lock_handling.h"

static thread_local struct lock_held_during_sign_in held;

void register_lock_held_for_sign_in(struct lock_held_during_sign_in lock)
{
    held = lock;
}

void release_lock_held_for_sign_in(void)
{
    if (held.release != NULL) held.release(held.ctx);
}

void retake_lock_held_for_sign_in(void)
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
    register_lock_held_for_sign_in(
        (struct lock_held_during_sign_in){release_mutex, retake_mutex, mutex});
}

void sign_in_mutex_unlock(pthread_mutex_t **mutex)
{
    register_lock_held_for_sign_in((struct lock_held_during_sign_in){0});
    pthread_mutex_unlock(*mutex);
}
