/* Waiting for a condition until a time of clock_monotonic_ms. */
#pragma once
#include <pthread.h>
#include <stdint.h>

void cond_init(pthread_cond_t *c); /* of cond_wait_until */
/* With the lock held. False: the time is over; INT64_MAX never is. */
bool cond_wait_until(pthread_cond_t *c, pthread_mutex_t *lock, int64_t at_ms);
