/* The bank's process serves borrowers in its phone app, at /phone/api/ of its pages' listener, and
 * keeps the index from persons to their loans. */
#pragma once
#include "api/people/phone_site.h"
#include "host/config.h"
#include "jobs/people_job.h"

struct bank_phone {
    struct page_site   pages;
    struct phone_site  site;
    struct people_job *job;
};

/* house: who it is. */
enum gz_err bank_phone_open(const struct config *config, const struct bank *bank,
                            struct page_house house, struct bank_phone *out);
void        bank_phone_close(struct bank_phone *p);
