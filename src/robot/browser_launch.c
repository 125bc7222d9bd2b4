#include "robot/browser_launch.h"

#include "host/json_value.h"
#include "robot/site_roots.h"

enum { ALLOW = 1 /* of Chromium's ContentSetting */ };

enum gz_err browser_launch_driver(const struct browser_options *o, const char *profile,
                                  struct driver_process *out, struct buf *why)
{
    const bool has_roots = o->site_roots != NULL && *o->site_roots != 0;
    if (has_roots) TRY(site_roots_install(o->site_roots, profile, why));
    return driver_process_start(o->driver, has_roots ? profile : NULL, out, why);
}

enum gz_err browser_launch_add(json_t *capabilities)
{
    static const char *const switches[] = {
        /* Sites with two languages go by this, not by the language of the browser's menus. */
        "--accept-lang=zh-CN,zh",
        /* The driver reaches only the frames of a window's own process. The browser without a
         * window is so anyway; pages of different addresses still cannot look into each other. */
        "--disable-site-isolation-trials",
    };
    json_t *chromium = json_object_get(capabilities, "goog:chromeOptions");
    for (size_t i = 0; i < COUNT_OF(switches); i++)
        TRY(json_append(json_object_get(chromium, "args"), json_string(switches[i])));
    /* A file that a page by plain HTTP gives would wait for a person to keep it. Pages by HTTPS are
     * left as strict as they are. */
    const int failed = json_object_set_new(json_object_get(chromium, "prefs"),
                                           "profile.content_settings.exceptions.mixed_script",
                                           json_pack("{s:{s:i}}", "http://*,*", "setting", ALLOW));
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}
