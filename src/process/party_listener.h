/* The court's page for defendants has a listener of its own, so that a gateway can open it to the
 * public without opening the desk. */
#pragma once
#include "api/consortium/open_pages.h"
#include "api/court/party_pages.h"
#include "host/config.h"

struct party_listener {
    struct party_site site;
    struct page_site  api;
    struct open_pages *public;  /* the caller sets it; QR codes lead to these pages */
    struct http_server *server; /* NULL: party_port is not set */
};
/* Says what is wrong on standard error. */
enum gz_err party_listener_open(struct party_listener *l, const struct court *court,
                                struct page_house house, const struct config *config);
void        party_listener_close(struct party_listener *l);
