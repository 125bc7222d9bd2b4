/* Turns the clicks that have brought files into download steps. The clicks in the rows of one list
 * become one step, because another loan has other files. A click's note "@files" says how a step
 * names all such rows (robot.nameFiles in web/robot/names.js). */
#include "robot/flow_recorder_internal.h"

#include "host/json_ref.h"

static bool is_of_same_list(const json_t *step, const json_t *files)
{
    static const char *const members[] = {"name", "near", "list"};
    const json_t            *own = json_object_get(step, "@files");
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (strcmp(json_member_str(own, members[i]), json_member_str(files, members[i])) != 0)
            return false;
    return own != NULL;
}

static json_t *build_download_step(const struct flow_recorder *r, const json_t *click)
{
    json_t *files = json_object_get(click, "@files");
    json_t *name = files == NULL ? json_object_get(click, "点击") : json_object_get(files, "name");
    json_t *near = files == NULL ? json_object_get(click, "在") : json_object_get(files, "near");
    return json_pack(
        "{s:O, s:O*, s:O*, s:O*, s:s, s:o, s:O*, s:O*, s:O*}", "下载", name, "在", near, "列表",
        json_object_get(files, "list"), "悬停", json_object_get(click, "悬停"), "最多", "60",
        "存为", recorder_unique_output_name(r, "文件"), "@page", json_object_get(click, "@page"),
        "@heads", json_object_get(click, "@heads"), "@files", files);
}

/* A list of exports has the newest at the top, and other loans' files below it. */
static bool is_first_of_several(const json_t *files)
{
    return json_member_int(files, "nth") == 0 && json_member_int(files, "count") > 1;
}

static enum gz_err add_download_of_rows(struct flow_recorder *r, const json_t *click)
{
    const json_t *files = json_object_get(click, "@files");
    bool          is_first_only = true;
    /* A person may click on the next row before the file of this one has begun to come. */
    while (is_click(last_recorded_step(r->steps)) &&
           is_of_same_list(last_recorded_step(r->steps), files))
        truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
    json_t *step = last_recorded_step(r->steps);
    if (is_of_same_list(step, files)) is_first_only = recorded_step_has_key(step, "只取首行");
    else TRY(add_step(r->steps, step = build_download_step(r, click)));
    if (is_first_only && is_first_of_several(files))
        return json_put(step, "只取首行", json_string("是"));
    json_object_del(step, "只取首行");
    return GZ_OK;
}

enum gz_err recorder_add_download(struct flow_recorder *r, const json_t *)
{
    const bool                is_dropped = r->dropped_click != NULL;
    DEFER(json_unref) json_t *click =
        json_incref(is_dropped ? r->dropped_click : last_recorded_step(r->steps));
    if (recorded_step_has_key(click, "下载")) return GZ_OK;
    if (recorded_step_has_key(click, "@files")) {
        if (is_dropped) json_array_remove(r->dropped_actions, recorder_dropped_count(r) - 1);
        json_decref(r->dropped_click);
        r->dropped_click = NULL;
        return add_download_of_rows(r, click);
    }
    if (is_dropped) return GZ_OK;
    if (!recorded_step_has_key(click, "点击"))
        return json_append(r->dropped_actions, json_string("下载文件"));
    truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
    return add_step(r->steps, build_download_step(r, click));
}
