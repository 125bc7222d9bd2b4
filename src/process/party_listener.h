/* The court's page for defendants has a listener of its own, so that a gateway can open it to the
 * public without opening the desk. */
#pragma once
#include "api/court/party_pages.h"
#include "host/config.h"
#include "process/public_listener.h"

struct party_listener {
    struct party_site      site;
    struct page_site       api;
    struct public_listener listener; /* the caller sets `open`; QR codes lead to those pages */
};
/* Says what is wrong on standard error. */
enum gz_err party_listener_open(struct party_listener *l, const struct court *court,
                                struct page_house house, const struct config *config);
void        party_listener_close(struct party_listener *l);
