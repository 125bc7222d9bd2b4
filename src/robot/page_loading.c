#include "robot/page_loading.h"

#include "base/refusal.h"
#include "host/json_ref.h"
#include "robot/website_url_origins.h"
#include "robot/site_ca_certificates.h"

void page_loading_fini(struct stalled_page_resources *l)
{
    json_decref(l->skipped_images);
    json_decref(l->skipped_scripts_and_css);
    *l = (struct stalled_page_resources){0};
}

/* Tests whether the browser is still waiting for a page, by running an empty script. A WebDriver
 * script is used because it can time out, unlike a DevTools command. The result is true only if the
 * script times out or a dialog blocks it. */
bool page_loading_is_pending(struct webdriver *w)
{
    DEFER(json_unref) json_t *nothing = json_pack("{s:s, s:[]}", "script", "", "args");
    const enum gz_err         e = webdriver_send_command(w, "/execute/sync", nothing, NULL);
    return e == GZ_BUSY || (e == GZ_MALFORMED &&
                            bytes_starts(webdriver_error_text(w), BYTES_LIT("script timeout")));
}

enum gz_err page_loading_abort_as_timed_out(struct webdriver *w)
{
    TRY(webdriver_call_devtools(w, "Page.stopLoading", json_object(), NULL));
    return webdriver_fail_with_timeout(w);
}

/* --- Skipping images and scripts that never load ---------------------------------------------- */

json_t *page_loading_stalled_urls_json(const struct stalled_page_resources *l)
{
    return json_pack("{s:O*, s:O*, s:b, s:b}", "pictures", l->skipped_images, "files",
                     l->skipped_scripts_and_css, "isPatient", l->uses_long_timeout, "isWaitedOut",
                     l->has_long_timeout_expired);
}

/* Appends URLs to the list, and drops the oldest ones if it then exceeds
 * PAGE_LOADING_GIVEN_UP_MAX. */
static enum gz_err append_urls_up_to_limit(json_t **urls, json_t *new_urls)
{
    if (json_array_size(new_urls) == 0) return GZ_OK;
    if (*urls == NULL) *urls = json_array();
    if (json_array_extend(*urls, new_urls) != 0) return GZ_MEMORY;
    while (json_array_size(*urls) > PAGE_LOADING_GIVEN_UP_MAX) json_array_remove(*urls, 0);
    return GZ_OK;
}

enum gz_err page_loading_remember_stalled_urls(struct stalled_page_resources *l,
                                               const json_t                  *answer)
{
    json_t *files = json_object_get(answer, "files");
    if (json_array_size(files) > 0) {
        l->is_block_list_outdated = true;
        l->has_long_timeout_expired = l->uses_long_timeout;
    }
    TRY(append_urls_up_to_limit(&l->skipped_scripts_and_css, files));
    return append_urls_up_to_limit(&l->skipped_images, json_object_get(answer, "pictures"));
}

enum gz_err page_loading_block_stalled_urls(struct stalled_page_resources *l, struct webdriver *w)
{
    if (l->is_block_list_outdated && l->skipped_scripts_and_css != NULL) {
        /* While a page is loading, the browser does not accept the list of blocked URLs. The next
         * call will try again. */
        if (page_loading_is_pending(w)) return GZ_OK;
        TRY(webdriver_call_devtools(w, "Network.enable", json_object(), NULL));
        TRY(webdriver_call_devtools(w, "Network.setBlockedURLs",
                                    json_pack("{s:O}", "urls", l->skipped_scripts_and_css), NULL));
    }
    l->is_block_list_outdated = false;
    return GZ_OK;
}

bool page_loading_retry_scripts_and_css(struct stalled_page_resources *l)
{
    if (l->uses_long_timeout || json_array_size(l->skipped_scripts_and_css) == 0) return false;
    json_array_clear(l->skipped_scripts_and_css);
    l->uses_long_timeout = l->is_block_list_outdated = true;
    return true;
}

/* --- Detecting pages that failed to load ------------------------------------------------------ */

/* Returns the origin of a frame that failed to load, as a new reference, or NULL. A child frame
 * counts only if its origin is in `origins`. This ignores, for example, a weather widget in a
 * portal that has no Internet access. */
static json_t *origin_of_failed_frame(const json_t *tree, const json_t *origins, int depth)
{
    const json_t *frames = json_object_get(tree, "childFrames");
    const char   *address =
        json_string_value(json_object_get(json_object_get(tree, "frame"), "unreachableUrl"));
    json_t *found = NULL;
    if (address != NULL) {
        const struct bytes        origin = url_origin_part(bytes_str(address));
        DEFER(json_unref) json_t *text = json_stringn((const char *)origin.p, origin.n);
        return depth == 0 || web_origin_is_in_list(text, origins) ? json_incref(text) : NULL;
    }
    for (size_t i = 0; found == NULL && i < json_array_size(frames); i++)
        found = origin_of_failed_frame(json_array_get(frames, i), origins, depth + 1);
    return found;
}

/* Finds out why a page failed to load. Only a navigation that the driver starts reports its error,
 * so this function navigates again. It goes to the site's root, because the failed page may have
 * been a form that must not be sent twice. */
enum gz_err page_loading_check_error_page(struct webdriver *w, const json_t *origins,
                                          struct buf *why)
{
    DEFER(json_unref) json_t *frames = NULL;
    DEFER(json_unref) json_t *answer = NULL;
    if (webdriver_call_devtools(w, "Page.getFrameTree", json_object(), &frames) == GZ_IO)
        return GZ_IO;
    DEFER(json_unref) json_t *origin =
        origin_of_failed_frame(json_object_get(frames, "frameTree"), origins, 0);
    if (origin == NULL) return GZ_OK;
    if (webdriver_call_devtools(w, "Page.navigate", json_pack("{s:O}", "url", origin), &answer) ==
        GZ_IO)
        return GZ_IO;
    const char *error = json_string_value(json_object_get(answer, "errorText"));
    const char *advice = error == NULL ? NULL : https_error_advice(error);
    why->n = 0;
    if (error == NULL) TRY(buf_add_str(why, "网站出错或无响应"));
    else TRY(buf_addf(why, "网页无法打开（%s，%s）", json_string_value(origin), error));
    if (advice == NULL) return GZ_MALFORMED;
    return refusef(why, GZ_DENIED, "：%s", advice);
}
