#include "robot/flow_download_step.h"

#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/download_unpacking.h"

struct download {
    struct flow_runner       *runner;
    const struct flow_action *action;
    json_t                   *options; /* Of robot.file in web/robot/files.js. */
    json_t                   *files;
};

static enum gz_err receive_files(const struct download *d, json_t **files, struct buf *why)
{
    const struct flow_execution_inputs *run = d->runner->execution;
    DEFER(buf_fini) struct buf          path = {0}, name = {0};
    TRY(browser_await_download(run->browser, flow_action_timeout_ms(d->action), &path, &name, why));
    flow_runner_mark_login_successful(d->runner);
    const enum gz_err e = download_move_or_unzip((const char *)path.p, (const char *)name.p,
                                                 run->callbacks->download_folder, files, why);
    /* A damaged download is reported as GZ_MISSING, which makes the robot retry, because the next
     * download may be intact. */
    return e == GZ_MALFORMED ? GZ_MISSING : e;
}

static enum gz_err keep_file(struct download *d, struct buf *why)
{
    DEFER(buf_fini) struct buf cause = {0};
    DEFER(json_unref) json_t  *files = NULL;
    const enum gz_err          e = receive_files(d, &files, &cause);
    /* A file's name may be a person's, so the reason gives its place in the list instead. */
    if (cause.n > 0 && json_array_size(d->files) > 0)
        TRY(buf_addf(why, "第 %zu 个文件：", json_array_size(d->files) + 1));
    TRY(buf_add(why, buf_bytes(&cause)));
    TRY(e);
    if (json_array_extend(d->files, files) != 0) return GZ_MEMORY;
    if (json_array_size(d->files) <= DOWNLOAD_FILES_MAX) return GZ_OK;
    return refusef(why, GZ_CONFLICT, "文件超过 %d 个，请先在系统中缩小查询范围",
                   DOWNLOAD_FILES_MAX);
}

/* Downloads the files that the page shows now. If they turn out to be those of a table, downloads
 * nothing and sets *heading to a new reference. */
static enum gz_err download_shown_files(struct download *d, json_t **heading, struct buf *why)
{
    for (json_int_t nth = 0, count = 1; nth < count; nth++) {
        DEFER(json_unref) json_t *found = NULL;
        json_object_set_new(d->options, "nth", json_integer(nth));
        TRY(browser_click_for_download(d->runner->execution->browser, d->options,
                                       flow_action_timeout_ms(d->action), &found, why));
        *heading = json_incref(json_object_get(found, "list"));
        if (*heading != NULL) return GZ_OK;
        if (nth == 0) count = json_member_int(found, "count");
        TRY(keep_file(d, why));
    }
    return GZ_OK;
}

static enum gz_err download_rows(void *ctx, const json_t *part, bool is_scrolled, struct buf *why)
{
    DEFER(json_unref) json_t *none = NULL;
    if (json_array_size(json_object_get(part, "rows")) == 0) return GZ_OK;
    if (!is_scrolled) return download_shown_files(ctx, &none, why);
    return refuse(why, GZ_CONFLICT,
                  "文件列表须滚动才显示其余的行，机器人无法逐行下载：请改用批量下载，或人工下载");
}

/* Makes the page script take links only from the tables that have this heading. */
static void name_list(struct download *d, const json_t *heading)
{
    json_object_set_new(d->options, "list",
                        label_dictionary_list_synonyms(d->runner->execution->dictionary,
                                                       json_string_bytes(heading)));
}

/* Goes through the table as the step 读表 does, so that the rows are this loan's, and are all. */
static enum gz_err download_table(struct download *d, const json_t *heading, struct buf *why)
{
    name_list(d, heading);
    DEFER(json_unref) json_t *options =
        json_pack("{s:[{s:O, s:O}], s:i}", "names", "name", heading, "words",
                  json_object_get(d->options, "list"), "least", 1);
    if (options == NULL) return GZ_MEMORY;
    const struct flow_table_visitor visitor = {.visit = download_rows, .ctx = d, .clicks = true};
    return flow_runner_walk_table(d->runner, d->action, options, &visitor, why);
}

static enum gz_err download_all(struct download *d, struct buf *why)
{
    DEFER(json_unref) json_t *found = NULL;
    const json_t             *heading = json_object_get(d->action->options, "列表");
    if (heading != NULL && !json_member_bool(d->options, "isFirstOnly"))
        return download_table(d, heading, why);
    if (heading != NULL) name_list(d, heading);
    TRY(download_shown_files(d, &found, why));
    return found == NULL ? GZ_OK : download_table(d, found, why);
}

enum gz_err flow_download_files(struct flow_runner *p, const struct flow_action *a,
                                const json_t *click_options, json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *options = flow_runner_build_script_options(p, click_options);
    DEFER(json_unref) json_t *files = json_array();
    struct download           d = {p, a, options, files};
    json_object_set_new(
        options, "next",
        label_dictionary_list_synonyms(p->execution->dictionary, BYTES_LIT("下一页")));
    json_object_set_new(options, "isFirstOnly",
                        json_boolean(json_object_get(a->options, "只取首行") != NULL));
    const enum gz_err e = download_all(&d, why);
    if (e == GZ_OK) *answer = json_incref(files);
    else download_delete_files(files);
    return e;
}
