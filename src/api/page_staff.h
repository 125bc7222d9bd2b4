/* Staff of a bank, or of the courts, sign in at the pages with name and password. */
#pragma once
#include "api/page_site.h"
#include "store/db/db_pool.h"

struct page_people page_staff_people(struct db_pool *pool);
