#include "process/bank_phone.h"

#include <string.h>

#include "app/kept_holder.h"
#include "host/host.h"
#include "process/process.h"

static bool customer_site_has_separate_port(const struct config *config)
{
    return config_integer(config, "customer_port") != 0;
}

static bool is_https(const char *url)
{
    return bytes_starts(bytes_str(url), BYTES_LIT("https://"));
}

static bool is_bare_origin_url(const char *url)
{
    if (!is_https(url) && !bytes_starts(bytes_str(url), BYTES_LIT("http://"))) return false;
    const char *host = strchr(url, '/') + 2;
    return host[0] != 0 && host[strspn(host, "abcdefghijklmnopqrstuvwxyz0123456789.-:")] == 0;
}

const char *customer_address_config_error(const struct config *config)
{
    const char *url = config_text(config, "customer_url"),
               *staff = config_text(config, "pages_url");
    const size_t n = strlen(url);
    if (customer_site_has_separate_port(config) != (n > 0))
        return "customer_port 与 customer_url 须同时填写：请补上另一项";
    if (n == 0) return NULL;
    if (config_integer(config, "pages_port") == 0)
        return "客户网页须与工作台一同开放：请填写 pages_port";
    if (!is_bare_origin_url(url))
        return "customer_url 只能有小写的主机名和端口：请写成 https://m.bank.example";
    if (strncmp(staff, url, n) == 0 && (staff[n] == 0 || staff[n] == '/'))
        return "customer_url 与 pages_url 相同：请为客户网页另用一个域名";
    return NULL;
}

bool bank_phone_lacks_port(const struct config *config)
{
    return config_integer(config, "pages_port") != 0 && !customer_site_has_separate_port(config);
}

enum gz_err bank_phone_open(const struct config *config, const struct bank *bank,
                            struct page_house name_lookup, struct bank_phone *out)
{
    const char *defect = customer_address_config_error(config);
    if (defect != NULL) return process_say("bank", defect, GZ_MALFORMED, &(struct buf){0});
    TRY(job_open(&person_index_job, bank, NULL, &out->job));
    if (config_integer(config, "pages_port") == 0) return GZ_OK;
    customer_app_context_init(&out->site, bank);
    out->pages = (struct page_site){
        .listener = AT_CUSTOMER_PAGES,
        .prefix = "/phone/api/",
        .cookie_name = "phone_session",
        .form_max = DEPOSIT_SEALED_MAX + PAGE_BODY_MAX,
        .form_too_large_message = "文件不能超过 20 MB。请截图，或者分成几份。",
        .is_https = is_https(config_text(config, "customer_url")),
        .is_ticket_sign_in_only = strcmp(config_text(config, "phone_passwords"), "false") == 0,
        .house = name_lookup,
        .pool = bank->pool,
        .authenticator = customer_app_authenticator(&out->site),
        .route_lists_n = 2,
        .route_lists = {{&out->site, phone_routes_n, phone_routes},
                        {&out->privacy, privacy_phone_routes_n, privacy_phone_routes}}};
    return GZ_OK;
}

enum gz_err bank_phone_open_pages(struct bank_phone *p, struct pages *pages,
                                  const struct pages_owner *owner, const struct config *config)
{
    if (!customer_site_has_separate_port(config))
        return pages_start_web_server(pages, owner, config);
    pages->customer_url = config_text(config, "customer_url");
    TRY(pages_start_web_server(pages, owner, config));
    p->listener = (struct public_listener){.paths = PUBLIC_PATHS("/phone"),
                                           .app_api = &p->pages,
                                           .public_pages = &pages->public,
                                           .about = &pages->staff};
    return public_listener_open(&p->listener, "bank",
                                (uint16_t)config_integer(config, "customer_port"));
}

enum gz_err bank_phone_open_messages(const struct config *config, const struct bank *bank,
                                     struct bank_phone *p)
{
    const char      *url = config_text(config, "app_url"), *base = config_text(config, "app_base");
    const struct buf none = {0};
    if (url[0] != 0) {
        if (!is_http_url_without_trailing_slash(url))
            return process_say("bank", "app_url " APP_URL_ADVICE, GZ_MALFORMED, &none);
        TRY(process_say("bank", "app_key 不可用：须是本套件的私钥，权限 0600",
                        signer_open(config_text(config, "app_key"), bank->suite, KEY_HTTP,
                                    bank->organisation, &p->signer),
                        &none));
        TRY(process_say("bank", "app_key", signer_watch(p->signer), &none));
    }
    return JOB_OPEN(customer_reminder_job, bank, &p->messages, .settings_store = p->site.shelf,
                    .webhook = {url, base[0] == 0 ? url : base, p->signer, NULL},
                    .scan_interval_ms = config_integer(config, "app_look_every"));
}

bool is_http_url_without_trailing_slash(const char *url)
{
    return bytes_starts(bytes_str(url), BYTES_LIT("http://")) && url[strlen(url) - 1] != '/';
}

void bank_phone_close(struct bank_phone *p)
{
    job_close(&p->messages);
    signer_free(&p->signer);
    job_close(&p->job);
}
