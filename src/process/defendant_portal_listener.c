#include "process/defendant_portal_listener.h"

#include "app/court/party/defendant_document_files.h"

enum gz_err defendant_listener_open(struct defendant_listener *l, const struct court *court,
                                    struct page_house name_lookup, const struct config *config)
{
    const int64_t port = config_integer(config, "party_port");
    if (port == 0) return GZ_OK;
    l->listener.paths = (struct public_app_paths)PUBLIC_PATHS("/party");
    l->site = (struct defendant_portal_context){court, config_text(config, "identity_url")};
    l->api =
        (struct page_site){.listener = AT_PARTY_PAGES,
                           .prefix = l->listener.paths.api,
                           .cookie_name = "party_session",
                           .is_https = bytes_starts(bytes_str(config_text(config, "party_url")),
                                                    BYTES_LIT("https://")),
                           .authenticator = defendant_portal_authenticator(&l->site),
                           .house = name_lookup,
                           .pool = court->records->pool,
                           .form_max = (size_t)PARTY_FILE_MAX + PAGE_BODY_MAX,
                           .form_too_large_message = PARTY_FILE_TOO_LARGE,
                           .route_lists_n = 1,
                           .route_lists = {{&l->site, party_page_routes_n, party_page_routes}}};
    l->listener.app_api = &l->api;
    return public_listener_open(&l->listener, "court", (uint16_t)port);
}

void defendant_listener_close(struct defendant_listener *l)
{
    public_listener_close(&l->listener);
}
