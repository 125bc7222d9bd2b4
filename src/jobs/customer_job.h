/* Looks through all loans for customers to remind, and sends their messages to the bank's app. */
#pragma once
#include "app/litigation/settings_shelf.h"
#include "app/people/app_webhook.h"

/* Everything is borrowed. Without a URL the job only deletes old messages. */
struct customer_job_options {
    const struct bank     *bank;
    struct settings_shelf *shelf;
    struct app_webhook     webhook; /* without its client */
    int64_t                look_every_ms;
};

struct customer_job;
enum gz_err customer_job_open(const struct customer_job_options *o, struct customer_job **out);
void        customer_job_close(struct customer_job **j); /* for DEFER */
