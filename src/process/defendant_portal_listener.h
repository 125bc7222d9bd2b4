/* The court's pages for defendants have their own listener, so that a gateway can expose them to
 * the public without exposing the staff's web UI. */
#pragma once
#include "api/court/defendant_portal_pages.h"
#include "host/config.h"
#include "process/public_web_listener.h"

struct defendant_listener {
    struct defendant_portal_context site;
    struct page_site                api;
    /* The caller must set listener.public_pages, which serves the pages that QR codes link to. */
    struct public_listener          listener;
};
/* Opens the listener for the defendants' pages, unless party_port is 0. Explains errors on standard
 * error. */
enum gz_err defendant_listener_open(struct defendant_listener *l, const struct court *court,
                                    struct page_house name_lookup, const struct config *config);
void        defendant_listener_close(struct defendant_listener *l);
