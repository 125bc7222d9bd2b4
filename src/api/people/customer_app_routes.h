/* The API for borrowers and guarantors in the bank's phone app. Each sees only their own data, and
 * only the fields that the page shows. data/api/pages/phone/ describes the responses.
 *
 *   GET home: the customer's loans and served suits
 *   GET loans/LOAN: one loan; its records and saved evidence are below this path
 *   GET suits/REFERENCE: a suit that was served on the customer
 *   GET suits/REFERENCE/steps: the calculation of its claim, step by step
 *   GET suits/REFERENCE/evidence/N/original: an evidence file; /certificate proves it
 *   GET suits/REFERENCE/complaint: the complaint; also /decision, once that is served
 *   GET settlements/LOAN: the offers and the agreed plan; POST …/events acts on them
 *
 * The demo signs in by identity number and password. In production, the bank's app gets a ticket
 * (app/people/customer_sign_in.h). */
#pragma once
#include "api/page_site.h"
#include "app/litigation/settings_shelf.h"

struct customer_app_context {
    const struct bank      *bank;
    struct settings_shelf  *shelf; /* The current litigation settings; may be NULL. */
    /* The pool of litigation contexts, needed to handle settlement offers; may be NULL. */
    struct litigation_pool *litigations;
    void                   *ctx;
    /* Signals that there is a new record to publish on the chain; may be NULL. */
    void (*recorded)(void *ctx);
};
void customer_app_context_init(struct customer_app_context *s, const struct bank *bank);
struct page_authenticator      customer_app_authenticator(struct customer_app_context *s);
/* The handlers of these routes take a struct customer_app_context * as ctx. */
extern const struct page_route phone_routes[];
extern const size_t            phone_routes_n;
