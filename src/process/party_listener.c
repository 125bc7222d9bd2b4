#include "process/party_listener.h"

#include "api/page_form.h"
#include "api/problem.h"
#include "app/court/party/party_file.h"
#include "host/host.h"
#include "process/pages.h"
#include "process/process.h"

enum { PARTY_THREADS = 8 };
#define API_PREFIX  "/party/api/"
#define FORM_PREFIX API_PREFIX "with-files/"

static enum gz_err open_party_form(void *ctx, const struct http_request *r,
                                   struct http_reply *reply, void **state)
{
    return page_form_open(&((struct party_listener *)ctx)->api, r, reply, state);
}

static enum gz_err end_party_form(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    return page_form_end(&((struct party_listener *)ctx)->api, r, reply);
}

static enum gz_err handle_party_api(void *ctx, const struct http_request *r,
                                    struct http_reply *reply)
{
    return page_site_handle(&((struct party_listener *)ctx)->api, r, reply);
}

static enum gz_err handle_open_api(void *ctx, const struct http_request *r,
                                   struct http_reply *reply)
{
    return open_pages_handle(((struct party_listener *)ctx)->public, r, reply);
}

static enum gz_err send_party_file(void *ctx, const struct http_request *r,
                                   struct http_reply *reply)
{
    static const struct page_entry entries[] = {
        {"/party", "/party.html"}, {"/verify", "/open.html"}, {"/chain", "/open.html"}};
    (void)ctx;
    return page_files_handle(&(struct page_entries){COUNT_OF(entries), entries}, r, reply);
}

static const struct http_route party_routes[] = {
    {"GET", API_PREFIX, handle_party_api, 0},
    {"POST", API_PREFIX, handle_party_api, PAGE_BODY_MAX},
    {"POST", FORM_PREFIX, end_party_form, SIZE_MAX}, /* page_form.c has the limit */
    {"GET", "/party", send_party_file, 0},
    {"GET", "/party/", send_party_file, 0},
    {"GET", "/open/api/", handle_open_api, 0},
    {"GET", "/verify", send_party_file, 0},
    {"GET", "/chain", send_party_file, 0},
    {"GET", "/open.html", send_party_file, 0},
    {"GET", "/open-worker.js", send_party_file, 0},
    {"GET", "/assets/", send_party_file, 0},
    {"GET", "/help/", send_party_file, 0},
    {"GET", "/seal.svg", send_party_file, 0},
};
static const struct http_upload party_upload = {FORM_PREFIX, open_party_form, page_form_take,
                                                page_form_close, false};

enum gz_err party_listener_open(struct party_listener *l, const struct court *court,
                                struct page_house house, const struct config *config)
{
    const int64_t port = config_integer(config, "party_port");
    if (port == 0) return GZ_OK;
    l->site = (struct party_site){court, config_text(config, "identity_url")};
    l->api =
        (struct page_site){.door = AT_PARTY_PAGES,
                           .prefix = API_PREFIX,
                           .cookie = "party_session",
                           .is_https = bytes_starts(bytes_str(config_text(config, "party_url")),
                                                    BYTES_LIT("https://")),
                           .people = party_site_people(&l->site),
                           .house = house,
                           .pool = court->records->pool,
                           .form_max = (size_t)PARTY_FILE_MAX + PAGE_BODY_MAX,
                           .form_too_large = PARTY_FILE_TOO_LARGE,
                           .parts_n = 1,
                           .parts = {{&l->site, party_page_routes_n, party_page_routes}}};
    pages_assert_routed(&(struct page_uploads){0}, &l->api);
    const struct http_options o = {.address = "127.0.0.1",
                                   .port = (uint16_t)port,
                                   .threads = PARTY_THREADS,
                                   .spares_gone = true,
                                   .ctx = l,
                                   .routes = party_routes,
                                   .routes_n = COUNT_OF(party_routes),
                                   .uploads = &party_upload,
                                   .uploads_n = 1,
                                   .write_refusal = problem_write_refusal};
    const enum gz_err         e = http_server_open(&o, &l->server);
    if (e != GZ_OK) process_say_not_listening("court", &o, e);
    TRY(e);
    log_line(LOG_INFO, "court", "party page open port=%u", http_server_port(l->server));
    return GZ_OK;
}

void party_listener_close(struct party_listener *l)
{
    http_server_close(&l->server);
}
