/* The part of the bank process that serves borrowers in the bank's phone app (/phone/api/) and
 * indexes loans by person. Without customer_port, it serves no pages. */
#pragma once
#include "api/people/customer_app_routes.h"
#include "api/people/consent_and_privacy_pages.h"
#include "host/config.h"
#include "jobs/customer_service_jobs.h"
#include "process/pages.h"
#include "process/public_web_listener.h"

struct bank_phone {
    struct privacy_pages        privacy; /* The privacy pages, for both customers and staff. */
    struct page_site            pages;
    struct customer_app_context site;
    struct job                 *job;

    struct signer *signer; /* Signs messages to the bank's app. */
    struct job    *messages;

    struct public_listener listener;
};

/* Prepares the pages that customers use in the bank's phone app. name_lookup provides the bank's
 * name for those pages. */
enum gz_err bank_phone_open(const struct config *config, const struct bank *bank,
                            struct page_house name_lookup, struct bank_phone *out);
void        bank_phone_close(struct bank_phone *p);

/* Opens the staff's web listener, and a separate one for customers if customer_port is set. */
enum gz_err bank_phone_open_pages(struct bank_phone *p, struct pages *pages,
                                  const struct pages_owner *owner, const struct config *config);
/* Returns a message about an error in the settings customer_port and customer_url, with its remedy,
 * or NULL if they are valid. */
const char *customer_address_config_error(const struct config *config);
/* Whether staff have their pages, and customers do not. */
bool        bank_phone_lacks_port(const struct config *config);

/* Starts the job that sends messages to customers through the bank's app. First set p->site.shelf
 * to the store of lawsuit settings. Prints configuration errors to standard error. */
enum gz_err bank_phone_open_messages(const struct config *config, const struct bank *bank,
                                     struct bank_phone *p);
bool        is_http_url_without_trailing_slash(const char *url);
#define APP_URL_ADVICE "须以 http:// 开头，末尾不带 /：请填写本机网关的地址"
