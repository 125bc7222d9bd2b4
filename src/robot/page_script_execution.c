#include "robot/page_script_execution.h"

#include <unistd.h>

#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/embedded_page_scripts.h"

static const char world_name[] = "guzheng";

enum gz_err page_script_install_activity_monitor(struct webdriver *w, struct buf *why)
{
    const struct bytes        script = witness_script[0].content;
    DEFER(json_unref) json_t *params =
        json_pack("{s:s+%+}", "functionDeclaration", "() => {\n", script.p, script.n, "\n}");
    const enum gz_err e = webdriver_send_bidi(w, "script.addPreloadScript", params);
    if (e != GZ_MALFORMED) return e;
    return refuse(why, GZ_MISSING,
                  "该浏览器无法监测网页的请求。请同时更新：apt install chromium chromium-driver");
}

enum gz_err page_script_inject_on_every_load(struct webdriver *w, struct bytes script)
{
    json_t *params = json_pack("{s:s%, s:b, s:s}", "source", (const char *)script.p, script.n,
                               "runImmediately", 1, "worldName", world_name);
    return webdriver_call_devtools(w, "Page.addScriptToEvaluateOnNewDocument", params, NULL);
}

/* Gets the ID of the isolated JavaScript context ("world") in which the robot's scripts run. The ID
 * is looked up before each call, because an earlier page's ID may now belong to another context. */
static enum gz_err get_isolated_context_id(struct webdriver *w, const char *window,
                                           json_int_t *context_id)
{
    DEFER(json_unref) json_t *found = NULL;
    json_t *params = json_pack("{s:s, s:s}", "frameId", window, "worldName", world_name);
    TRY(webdriver_call_devtools(w, "Page.createIsolatedWorld", params, &found));
    *context_id = json_member_int(found, "executionContextId");
    return *context_id == 0 ? GZ_BUSY : GZ_OK;
}

/* Calls a function with Runtime.callFunctionOn. An exception's text becomes the driver's error
 * message. */
static enum gz_err call_in_isolated_context(struct webdriver *w, json_int_t context_id,
                                            struct bytes function, json_t *arguments,
                                            json_t **result)
{
    DEFER(json_unref) json_t *answer = NULL;
    json_t *params = json_pack("{s:I, s:s%, s:O, s:b, s:b}", "executionContextId", context_id,
                               "functionDeclaration", (const char *)function.p, function.n,
                               "arguments", arguments, "awaitPromise", 1, "returnByValue", 1);
    TRY(webdriver_call_devtools(w, "Runtime.callFunctionOn", params, &answer));
    const json_t *fault = json_object_get(json_object_get(answer, "exceptionDetails"), "exception");
    if (fault != NULL)
        return webdriver_fail_with_message(
            w, json_string_value(json_object_get(fault, "description")));
    json_t *value = json_object_get(json_object_get(answer, "result"), "value");
    *result = value == NULL ? json_null() : json_incref(value);
    return GZ_OK;
}

enum gz_err page_script_call(struct webdriver *w, const char *window, const char *function,
                             const json_t *arguments, json_t **value)
{
    static const char          ask[] = "(...all) => window.__robot?.carry?.(...all) ?? 0";
    DEFER(buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t  *first = NULL;
    DEFER(json_unref) json_t  *given =
        json_pack("[{s:s}, {s:O}]", "value", function, "value", arguments);
    json_int_t world = 0;
    TRY(get_isolated_context_id(w, window, &world));
    TRY(call_in_isolated_context(w, world, bytes_str(ask), given, &first));
    if (!json_is_integer(first)) {
        *value = json_incref(first);
        return GZ_OK;
    }
    TRY(buf_add_str(&text, "(...all) => {\n"));
    for (size_t i = 0; i < page_scripts_n; i++) TRY(buf_add(&text, page_scripts[i].content));
    TRY(buf_add_str(&text, "\nreturn __robot.carry(...all) }"));
    return call_in_isolated_context(w, world, buf_bytes(&text), given, value);
}

enum gz_err page_script_attach_files(struct webdriver *w, const char *window, const json_t *paths,
                                     struct buf *why)
{
    DEFER(json_unref) json_t *given = json_pack("[O]", paths);
    DEFER(json_unref) json_t *all = NULL;
    DEFER(json_unref) json_t *field = NULL;
    json_int_t                world = 0;
    /* Checks that each file is readable, because the browser would upload a missing file as an
     * empty one. */
    JSON_EACH(item, paths) {
        const char *path = json_string_value(item);
        if (path == NULL || path[0] != '/' || access(path, R_OK) != 0)
            return refuse(why, GZ_CONFLICT, "待上传的文件无法读取：请给出其完整路径");
    }
    TRY(page_script_call(w, window, "keptFiles", given, &all));
    if (json_is_false(all))
        return refuse(why, GZ_CONFLICT,
                      "网站的该栏仅接受一个文件，其余文件无法上传。尚未提交：请到立案窗口提交");
    TRY(get_isolated_context_id(w, window, &world));
    TRY(webdriver_call_devtools(
        w, "Runtime.evaluate",
        json_pack("{s:s, s:I}", "expression", "window.__robot?.kept()", "contextId", world),
        &field));
    json_t *id = json_object_get(json_object_get(field, "result"), "objectId");
    if (!json_is_array(all) || id == NULL) return GZ_MISSING;
    return webdriver_call_devtools(w, "DOM.setFileInputFiles",
                                   json_pack("{s:O, s:O}", "files", all, "objectId", id), NULL);
}

enum gz_err page_script_element_bounds(struct webdriver *w, const char *window, json_t **box)
{
    DEFER(json_unref) json_t *none = json_array();
    TRY(page_script_call(w, window, "keptBox", none, box));
    return json_is_object(*box) ? GZ_OK : GZ_MISSING;
}
