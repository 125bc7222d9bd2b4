#include "robot/flow_file_upload_step.h"

#include <string.h>

#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { UPLOAD_MS = 60000, LISTEN_MS = 2000 };

/* Returns the website's dialog text if it rejects the uploaded files for good, for example for
 * their number or format. Returns NULL for any other text, such as a network error. */
static const char *find_upload_rejection_text(const struct flow_runner *p)
{
    static const char *const rejection_phrases[] = {"最多",   "超过", "只能",
                                                    "仅支持", "格式", "请先删除"};
    const char              *dialog_text = json_string_value(json_object_get(p->vars, "提示"));
    if (dialog_text == NULL || strstr(dialog_text, "成功") != NULL) return NULL;
    for (size_t i = 0; i < COUNT_OF(rejection_phrases); i++)
        if (strstr(dialog_text, rejection_phrases[i]) != NULL) return dialog_text;
    return NULL;
}

static enum gz_err wait_for_upload_to_finish(struct flow_runner *p, const json_t *options,
                                             unsigned wait_ms, struct buf *why)
{
    const int64_t until = clock_monotonic_ms() + wait_ms;
    const size_t  why_length = why->n;
    for (;;) {
        DEFER(json_unref) json_t *seen = NULL;
        const enum gz_err         e =
            flow_runner_run_page_action(p, "sent", options, LISTEN_MS, &seen, why);
        if (e != GZ_MISSING) TRY(e);
        if (json_is_object(seen) && json_object_get(seen, "missing") == NULL) return GZ_OK;
        if (find_upload_rejection_text(p) != NULL) break;
        /* The page neither lists all files as uploaded nor rejects them. Assume that the website
         * will receive the files when the form is submitted. */
        if (json_is_object(seen)) return GZ_OK;
        if (clock_monotonic_ms() >= until) return GZ_MISSING;
        why->n = why_length;
    }
    why->n = why_length;
    return refuse_all(why, GZ_CONFLICT, "网站未接收全部文件（网站提示：",
                      find_upload_rejection_text(p), "）。尚未提交：请到立案窗口提交");
}

/* Uploads the files all at once, or one by one if the field takes only one. */
static enum gz_err upload_files_into_field(struct flow_runner *p, const char *field_name,
                                           const json_t *files, unsigned wait_ms, struct buf *why)
{
    DEFER(json_unref) json_t *options = json_pack(
        "{s:o, s:[]}", "words",
        label_dictionary_list_synonyms(p->execution->dictionary, bytes_str(field_name)), "names");
    for (size_t i = 0; i < json_array_size(files);) {
        DEFER(json_unref) json_t *found = NULL;
        DEFER(json_unref) json_t *some = json_array();
        TRY(flow_runner_run_page_action(p, "slot", options, FLOW_WAIT_MS, &found, why));
        const bool takes_many = json_member_bool(found, "takesMany");
        for (const size_t end = takes_many ? json_array_size(files) : i + 1; i < end; i++) {
            const char *path = json_string_value(json_array_get(files, i));
            const char *slash = path == NULL ? NULL : strrchr(path, '/');
            json_array_append(some, json_array_get(files, i));
            json_array_append_new(json_object_get(options, "names"),
                                  json_string(slash == NULL ? "" : slash + 1));
        }
        TRY(browser_attach_files(p->execution->browser, some, why));
        TRY(wait_for_upload_to_finish(p, options, wait_ms, why));
    }
    return GZ_OK;
}

enum gz_err flow_run_file_upload_step(struct flow_runner *p, const struct flow_action *a, json_t **,
                                      struct buf *why)
{
    const bool     has_timeout_option = json_object_get(a->options, "最多") != NULL;
    const unsigned wait_ms = has_timeout_option ? flow_action_timeout_ms(a) : UPLOAD_MS;
    const char    *slot;
    json_t        *value;
    json_object_foreach(a->argument, slot, value) {
        DEFER(json_unref) json_t *files =
            json_is_array(value) ? json_incref(value) : json_pack("[O]", value);
        TRY(buf_addf(why, "（%s）", slot));
        TRY(upload_files_into_field(p, slot, files, wait_ms, why));
        why->n = 0;
    }
    return GZ_OK;
}
