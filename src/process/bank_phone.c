#include "process/bank_phone.h"

#include <string.h>

#include "app/kept_holder.h"
#include "process/process.h"

enum gz_err bank_phone_open(const struct config *config, const struct bank *bank,
                            struct page_house house, struct bank_phone *out)
{
    TRY(people_job_open(bank, &out->job));
    if (config_integer(config, "pages_port") == 0) return GZ_OK;
    phone_site_init(&out->site, bank);
    out->pages = (struct page_site){
        .door = AT_PHONE,
        .prefix = "/phone/api/",
        .cookie = "phone_session",
        .form_max = KEPT_SEALED_MAX + PAGE_BODY_MAX,
        .form_too_large = "文件不能超过 20 MB。请截图，或者分成几份。",
        .is_https = strncmp(config_text(config, "pages_url"), "https://", 8) == 0,
        .takes_only_tickets = strcmp(config_text(config, "phone_passwords"), "false") == 0,
        .house = house,
        .pool = bank->pool,
        .people = phone_site_people(&out->site),
        .parts_n = 2,
        .parts = {{&out->site, phone_routes_n, phone_routes},
                  {&out->privacy, privacy_phone_routes_n, privacy_phone_routes}}};
    return GZ_OK;
}

enum gz_err bank_phone_open_messages(const struct config *config, const struct bank *bank,
                                     struct bank_phone *p)
{
    const char      *url = config_text(config, "app_url"), *base = config_text(config, "app_base");
    const struct buf none = {0};
    if (url[0] != 0) {
        if (!bank_phone_is_app_url(url))
            return process_say("bank", "app_url " APP_URL_ADVICE, GZ_MALFORMED, &none);
        TRY(process_say("bank", "app_key 不可用：须是本套件的私钥，权限 0600",
                        signer_open(config_text(config, "app_key"), bank->suite, KEY_HTTP,
                                    bank->organisation, &p->signer),
                        &none));
    }
    const struct customer_job_options o = {bank,
                                           p->site.shelf,
                                           {url, base[0] == 0 ? url : base, p->signer, NULL},
                                           config_integer(config, "app_look_every")};
    return customer_job_open(&o, &p->messages);
}

bool bank_phone_is_app_url(const char *url)
{
    return bytes_starts(bytes_str(url), BYTES_LIT("http://")) && url[strlen(url) - 1] != '/';
}

void bank_phone_close(struct bank_phone *p)
{
    customer_job_close(&p->messages);
    signer_free(&p->signer);
    people_job_close(&p->job);
}
