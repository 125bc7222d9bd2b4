#include "process/bank_phone.h"

#include <string.h>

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
        .is_https = strncmp(config_text(config, "pages_url"), "https://", 8) == 0,
        .house = house,
        .pool = bank->pool,
        .people = phone_site_people(&out->site),
        .parts_n = 1,
        .parts = {{&out->site, phone_routes_n, phone_routes}}};
    return GZ_OK;
}

void bank_phone_close(struct bank_phone *p)
{
    people_job_close(&p->job);
}
