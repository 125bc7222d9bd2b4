#include "robot/browser_launch.h"

#include "host/json_type_conversions.h"
#include "robot/site_ca_certificates.h"

enum { ALLOW = 1 /* Chromium's ContentSetting value for "allow". */ };

enum gz_err browser_launch_driver(const struct browser_options *o, const char *profile,
                                  struct chromedriver_process *out, struct buf *why)
{
    const bool has_roots = o->ca_certificates != NULL && *o->ca_certificates != 0;
    if (has_roots) TRY(site_ca_certificates_install(o->ca_certificates, profile, why));
    return chromedriver_process_start(o->driver, has_roots ? profile : NULL, out, why);
}

enum gz_err browser_launch_add_capabilities(json_t *capabilities)
{
    static const char *const switches[] = {
        /* Bilingual sites choose their language by the Accept-Language header, not by the browser's
         * UI language. */
        "--accept-lang=zh-CN,zh",
        /* Site isolation is disabled because chromedriver can reach only frames in the window's own
         * process. Chromium's headless shell has no site isolation anyway, and the same-origin
         * policy still applies. */
        "--disable-site-isolation-trials",
    };
    json_t *chromium = json_object_get(capabilities, "goog:chromeOptions");
    for (size_t i = 0; i < COUNT_OF(switches); i++)
        TRY(json_append(json_object_get(chromium, "args"), json_string(switches[i])));
    /* Only WebDriver BiDi reaches a pop-up before its first request. */
    TRY(json_put(capabilities, "webSocketUrl", json_true()));
    /* Allow downloads from plain HTTP pages, which would otherwise wait for a person to confirm
     * them. HTTPS pages keep their strict defaults. */
    const int failed = json_object_set_new(json_object_get(chromium, "prefs"),
                                           "profile.content_settings.exceptions.mixed_script",
                                           json_pack("{s:{s:i}}", "http://*,*", "setting", ALLOW));
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}
