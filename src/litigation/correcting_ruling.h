/* A correcting ruling (补正裁定) is a further paper of its decision. An operative part covers only
 * the rulings that the judge had when he confirmed it. LAW 民事诉讼法#157 民诉解释#245. Pure. */
#pragma once
#include "litigation/case_docket.h"
#include "litigation/memory_pool.h"

/* An absent text is "". */
struct correcting_ruling {
    struct date on;
    int64_t     recorded_ms;
    /* Names the ruling in stored answers. It has no spaces, and differs for another PDF. */
    const char *key;
    const char *pdf_hash;
    const char *record;           /* the evidence number of the bank's own entry of this ruling */
    bool        is_in_court_part; /* The court's operative part was confirmed against it. */
};
struct correcting_rulings {
    struct correcting_ruling *all;
    size_t                    n;
};

/* Lists the rulings on the standing decision and on the judgment that it reviews, in the pool. */
struct correcting_rulings correcting_ruling_list(const struct docket *d, struct memory_pool *pool);
/* Whether the court has an operative part that such a ruling has followed. */
bool                      correcting_ruling_outdates_part(const struct docket *d);
/* Returns the day of the newest ruling, which is absent if there is none. */
struct date               correcting_ruling_last_day(struct correcting_rulings list);
