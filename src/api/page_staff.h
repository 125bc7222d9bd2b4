/* Staff of a bank, or of the courts, sign in at the pages with name and password. */
#pragma once
#include <pthread.h>

#include "api/page_site.h"
#include "store/db/db_pool.h"

struct page_staff {
    struct db_pool *pool;
    pthread_mutex_t turn; /* to sign in: a wrong password is counted before the next is tried */
};
void               page_staff_init(struct page_staff *s, struct db_pool *pool);
struct page_people page_staff_people(struct page_staff *s);
