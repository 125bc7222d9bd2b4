/* The bank's process serves borrowers in its phone app, at /phone/api/ of its pages' listener, and
 * keeps the index from persons to their loans. */
#pragma once
#include "api/people/phone_site.h"
#include "api/people/privacy_pages.h"
#include "host/config.h"
#include "jobs/customer_job.h"
#include "jobs/people_job.h"

struct bank_phone {
    struct privacy_pages privacy; /* also serves the staff's pages */
    struct page_site     pages;
    struct phone_site    site;
    struct people_job   *job;

    struct signer       *signer; /* of messages to the app */
    struct customer_job *messages;
};

/* house: who it is. */
enum gz_err bank_phone_open(const struct config *config, const struct bank *bank,
                            struct page_house house, struct bank_phone *out);
void        bank_phone_close(struct bank_phone *p);

/* Call this once site.shelf is set. It reports a wrong setting itself. */
enum gz_err bank_phone_open_messages(const struct config *config, const struct bank *bank,
                                     struct bank_phone *p);
bool        bank_phone_is_app_url(const char *url);
#define APP_URL_ADVICE "须以 http:// 开头，末尾不带 /：请填写本机网关的地址"
