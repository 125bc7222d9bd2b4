#include "robot/browser_resend_prevention.h"

#include "host/json_ref.h"

enum { NEVER_PREDICT = 2 /* Chromium's NetworkPredictionOptions value for "never". */ };

enum gz_err browser_add_options_to_prevent_resends(json_t *capabilities)
{
    static const char no_spare[] = "--disable-features=PermitTcpSocketPoolConnectBackupJobs";
    json_t           *chromium = json_object_get(capabilities, "goog:chromeOptions");
    json_t           *arguments = json_object_get(chromium, "args");
    json_t           *settings = json_object_get(chromium, "prefs");
    const bool failed = json_array_append_new(arguments, json_string("--disable-http2")) != 0 ||
                        json_array_append_new(arguments, json_string(no_spare)) != 0 ||
                        json_object_set_new(settings, "net.network_prediction_options",
                                            json_integer(NEVER_PREDICT)) != 0;
    return failed ? GZ_MEMORY : GZ_OK;
}

enum gz_err browser_disable_keep_alive(struct webdriver *w, struct buf *why)
{
    DEFER(json_unref) json_t *close =
        json_pack("{s:[{s:s, s:{s:s, s:s}}]}", "headers", "name", "Connection", "value", "type",
                  "string", "value", "close");
    const enum gz_err e = webdriver_send_bidi(w, "network.setExtraHeaders", close);
    if (e != GZ_OK)
        (void)buf_add_str(why, "该浏览器无法保证提交仅发出一次，不予用于提交。请同时更新："
                               "apt install chromium chromium-driver");
    return e == GZ_MALFORMED ? GZ_MISSING : e;
}
