#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_yaml_writer.h"
#include "robot/recorder_form_steps.h"
#include "robot/flow_recorder_internal.h"

#define LAST_STEP "提交立案申请"

/* Returns the label of the page element that the step clicks on, or NULL. */
static const char *element_clicked_by_step(const json_t *step)
{
    const char *name = json_string_value(json_object_get(step, "点击"));
    return name == NULL ? json_string_value(json_object_get(step, "读完")) : name;
}

json_t *recorder_describe_first_step(const struct flow_recorder *r)
{
    const json_t *step = json_array_get(r->steps, 0);
    const char   *click = json_string_value(json_array_get(json_object_get(step, "悬停"), 0));
    if (click == NULL) click = element_clicked_by_step(step);
    if (click == NULL) click = json_string_value(json_object_get(step, "下载"));
    const char *field = json_object_iter_key(json_object_iter(json_object_get(step, "填写")));
    if (click == NULL && field == NULL) return NULL;
    return json_pack("{s:s, s:b, s:O?}", "name", click == NULL ? field : click, "isField",
                     click == NULL, "page", json_object_get(step, "@page"));
}

size_t recorder_step_count(const struct flow_recorder *r)
{
    return json_array_size(r->login) + json_array_size(r->per_session_steps) +
           json_array_size(r->steps);
}

size_t recorder_dropped_count(const struct flow_recorder *r)
{
    return json_array_size(r->dropped_actions);
}

json_t *recorder_fields_with_constant_values(const struct flow_recorder *r)
{
    json_t     *names = json_array(), *value;
    const char *name;
    JSON_EACH(step, r->steps) {
        json_object_foreach(json_object_get(step, "填写"), name, value)
            if (strncmp(json_string_value(value), "${", 2) != 0)
                json_array_append_new(names, json_string(name));
    }
    return names;
}

const json_t *recorder_files_to_upload(const struct flow_recorder *r)
{
    return r->upload_files;
}

bool recorder_uses_parameter(const struct flow_recorder *r, const char *name)
{
    DEFER(json_unref) json_t *written = recorder_group_forms_and_loops(r->steps);
    char                     *steps = json_dumps(written, JSON_COMPACT);
    const char               *at = steps;
    const size_t              n = strlen(name);
    bool                      is_used = false;
    while (at != NULL && !is_used && (at = strstr(at, "${")) != NULL) {
        at += 2;
        is_used = strncmp(at, name, n) == 0 && (at[n] == '}' || at[n] == '.');
    }
    free(steps);
    return is_used;
}

static json_t *used_parameter_names(const struct flow_recorder *r)
{
    json_t     *names = json_array(), *value;
    const char *name;
    json_object_foreach((json_t *)(uintptr_t)r->parameter_values, name, value)
        if (recorder_uses_parameter(r, name)) json_array_append_new(names, json_string(name));
    if (r->upload_files != NULL) json_array_append_new(names, json_string(RECORDER_PAPERS));
    return names;
}

json_t *recorder_convert_to_flow_steps(const json_t *steps, size_t from, size_t to,
                                       const char *start_url)
{
    DEFER(json_unref) json_t *some = json_array();
    for (size_t i = from; i < to && i < json_array_size(steps); i++) {
        json_t *step = json_array_get(steps, i);
        if (!recorded_step_has_key(step, "@begin")) json_array_append(some, step);
        else if (start_url != NULL)
            json_array_append_new(some, json_pack("{s:s}", "打开", start_url));
    }
    return recorder_group_forms_and_loops(some);
}

/* Counts the recorded steps that a dry run may execute: those before the click that submits the
 * filing, or all if there is no such click. For safety, the first submit-like button on the last
 * filled-in form is taken as the submitting click. */
static size_t count_steps_before_submit(const struct flow_recorder *r)
{
    size_t prepared = json_array_size(r->steps);
    bool   is_new_form = true;
    for (size_t i = 0; i < json_array_size(r->steps); i++) {
        const json_t *step = json_array_get(r->steps, i);
        const char   *name = element_clicked_by_step(step);
        if (name != NULL && strcmp(name, LAST_STEP) == 0) return i;
        is_new_form |= recorded_step_has_key(step, "填写") || recorded_step_has_key(step, "上传");
        if (!is_new_form || !recorded_step_has_key(step, "@submits")) continue;
        prepared = i;
        is_new_form = false;
    }
    return prepared;
}

static bool recording_has_submit_click(const struct flow_recorder *r)
{
    return count_steps_before_submit(r) < json_array_size(r->steps);
}

/* Wraps the recorded steps of a filing in a step that may run only once. That step needs a
 * hand-written check for an earlier submission. Until someone writes the check, a placeholder stops
 * the script. */
static json_t *wrap_filing_in_once_only_step(const struct flow_recorder *r)
{
    const size_t prepared = count_steps_before_submit(r);
    json_t      *precheck = json_array(),
           *submit = recorder_convert_to_flow_steps(r->steps, prepared, SIZE_MAX, NULL);
    if (!recording_has_submit_click(r))
        json_array_append_new(
            submit, json_pack("{s:s}", "停止", "提交步骤尚未编写：请先编写“先查”，再在此处编写"));
    else {
        json_array_append_new(
            precheck, json_pack("{s:s}", "停止", "请在此处写明如何判断该申请已提交，再删去本步骤"));
        json_array_append_new(submit, json_pack("{s:[s], s:s, s:s}", "读取", "收件编号", "存为",
                                                "回执", "最多", "60"));
        json_array_append_new(submit,
                              json_pack("{s:{s:s}}", "记下", "收件编号", "${回执.收件编号}"));
    }
    return json_pack("[{s:s, s:s, s:o, s:o, s:o}]", "只做一次", LAST_STEP, "凭", "收件编号", "先查",
                     precheck, "准备", recorder_convert_to_flow_steps(r->steps, 0, prepared, NULL),
                     "步骤", submit);
}

static json_t *build_main_flow_steps(const struct flow_recorder *r, const char *start_url)
{
    json_t *all = json_array(), *steps;
    if (start_url == NULL && json_array_size(r->login) == 0) start_url = "首页";
    if (start_url != NULL) json_array_append_new(all, json_pack("{s:s}", "打开", start_url));
    steps = r->purpose == FLOW_FILE ? wrap_filing_in_once_only_step(r)
                                    : recorder_build_data_collection_steps(r, start_url);
    json_array_extend(all, steps);
    json_decref(steps);
    return all;
}

static json_t *recorded_flow_output_names(const struct flow_recorder *r)
{
    json_t *names = recorder_output_variable_names(r);
    if (r->purpose == FLOW_FILE && recording_has_submit_click(r))
        json_array_insert_new(names, 0, json_string("收件编号"));
    return names;
}

/* Writes the flow's one-sentence description. */
static enum gz_err write_flow_description(const struct flow_recorder *r, const char *system,
                                          const json_t *results, struct buf *out)
{
    if (r->purpose == FLOW_FILE) return buf_addf(out, "在%s填写立案申请", system);
    if (json_array_size(results) == 0) return buf_addf(out, "在%s按录制的步骤执行", system);
    TRY(buf_addf(out, "从%s取", system));
    return name_array_join(results, "、", out);
}

static enum gz_err write_flow_header(const struct flow_recorder        *r,
                                     const struct recorded_flow_header *h, struct buf *out)
{
    DEFER(json_unref) json_t  *parameters = used_parameter_names(r);
    DEFER(json_unref) json_t  *results = recorded_flow_output_names(r);
    DEFER(buf_fini) struct buf about = {0};
    char                       minutes[16];
    TRY(write_flow_description(r, h->system, results, &about));
    (void)snprintf(minutes, sizeof minutes, "%u", h->manual_work_minutes);
    DEFER(json_unref) json_t *map =
        json_pack("{s:s, s:s%, s:s, s:s, s:s}", "流程", h->name, "说明", about.p, about.n, "系统",
                  h->system, "用途", flow_purpose_name(r->purpose), "人工分钟", minutes);
    if (map == NULL) return GZ_MALFORMED;
    if (json_array_size(parameters) > 0) json_object_set(map, "参数", parameters);
    if (json_array_size(results) > 0) json_object_set(map, "结果", results);
    if (json_array_size(r->login) > 0)
        json_object_set_new(map, "会话失效", recorder_session_expiry_phrases(r));
    return flow_write_yaml_map(map, out);
}

enum gz_err recorder_write_flow_yaml(const struct flow_recorder        *r,
                                     const struct recorded_flow_header *h, struct buf *out)
{
    DEFER(json_unref) json_t *login = recorder_build_login_steps(r);
    DEFER(json_unref) json_t *steps = build_main_flow_steps(r, h->start_url);
    TRY(write_flow_header(r, h, out));
    if (json_array_size(r->login) + json_array_size(r->per_session_steps) > 0) {
        TRY(buf_add_str(out, "\n登录:\n"));
        TRY(flow_write_steps(login, 2, out));
    }
    TRY(buf_add_str(out, "\n步骤:\n"));
    return flow_write_steps(steps, 2, out);
}
