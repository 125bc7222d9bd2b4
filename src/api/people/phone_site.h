/* What borrowers and guarantors ask in the bank's phone app, each about himself alone. The page
 * gets the few fields that it shows. data/api/pages/phone/ describes the answers.
 *
 *   GET home                                 my loans, and whether I am sued
 *   GET loans/LOAN                           one loan; below it its records and kept evidence
 *   GET suits/REFERENCE                      a suit that was served on me
 *   GET suits/REFERENCE/steps                how its claim is calculated, step by step
 *   GET suits/REFERENCE/evidence/N/original  the file; also /certificate, which proves it
 *   GET suits/REFERENCE/complaint            the paper; also /decision, once it is served
 *   GET settlements/LOAN                     offers and the agreed plan; POST …/events acts
 *
 * In the demonstration one signs in by identity number and password; in production the bank's app
 * gets a ticket (app/people/customer_entry.h). */
#pragma once
#include "api/page_site.h"
#include "app/litigation/settings_shelf.h"

struct phone_site {
    const struct bank      *bank;
    struct settings_shelf  *shelf;       /* for the lender's terms; may be NULL */
    struct litigation_pool *litigations; /* for settlements; may be NULL */
    void                   *ctx;
    void (*recorded)(void *ctx); /* wakes the publisher; may be NULL */
};
void                           phone_site_init(struct phone_site *s, const struct bank *bank);
struct page_people             phone_site_people(struct phone_site *s);
extern const struct page_route phone_routes[]; /* ctx = struct phone_site * */
extern const size_t            phone_routes_n;
