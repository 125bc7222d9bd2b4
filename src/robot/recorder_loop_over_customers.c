/* During a recording, the person demonstrates reading one customer's file, but a loan has several
 * customers (borrower and guarantors). This turns those steps into a loop over the list of
 * customers, with results in the form that the bank expects. */
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_recorder_internal.h"

#define CUSTOMERS "客户"

/* The range of steps that read one customer. Empty if from == to. */
struct steps_that_read_one_customer {
    size_t        from, to;
    /* The table from which the person opened one customer's details, as JSON; NULL if the details
     * were not opened from a table. */
    const json_t *customer_list;
};

static bool step_reads_customer_details(const struct flow_recorder *r, const json_t *step)
{
    return strcmp(json_member_str(recorder_find_matching_built_in_step(r, step), "result"),
                  CUSTOMERS) == 0;
}

static struct steps_that_read_one_customer find_steps_that_read_one_customer(
    const struct flow_recorder *r)
{
    struct steps_that_read_one_customer t = {0};
    bool                                is_left = false;
    for (size_t i = 0; i < json_array_size(r->steps); i++) {
        const json_t *step = json_array_get(r->steps, i);
        const json_t *list = json_object_get(step, "@list");
        if (t.to == 0 &&
            (list != NULL || (t.customer_list == NULL && step_reads_customer_details(r, step)))) {
            t.from = i;
            t.customer_list = list;
        }
        is_left = t.to > 0 &&
                  (is_left || is_back_or_close_step(step) || recorded_step_has_key(step, "填写"));
        if (step_reads_customer_details(r, step) ||
            (t.to > 0 && !is_left && is_read_or_upload(step)))
            t.to = i + 1;
    }
    return t.to == 0 ? (struct steps_that_read_one_customer){0} : t;
}

json_t *recorder_output_variable_names(const struct flow_recorder *r)
{
    const struct steps_that_read_one_customer t = find_steps_that_read_one_customer(r);
    json_t                                   *names = json_array();
    for (size_t i = 0; i < json_array_size(r->steps); i++) {
        if (i < t.from || i >= t.to)
            json_array_append(names, json_object_get(json_array_get(r->steps, i), "存为"));
        else if (i == t.from) json_array_append_new(names, json_string(CUSTOMERS));
    }
    return names;
}

static void append_and_release_steps(json_t *all, json_t *steps)
{
    json_array_extend(all, steps);
    json_decref(steps);
}

/* Builds the step that appends everything read about one customer to the results. */
static json_t *build_append_customer_data_step(const struct flow_recorder                *r,
                                               const struct steps_that_read_one_customer *t)
{
    json_t *entry = json_object();
    for (size_t i = t->from; i < t->to; i++) {
        const char *name = json_member_str(json_array_get(r->steps, i), "存为");
        if (*name != 0) json_object_set_new(entry, name, json_sprintf("${%s}", name));
    }
    if (t->customer_list != NULL)
        json_object_set_new(entry, "状态", json_string("${一位.客户状态?}"));
    return json_pack("{s:{s:o}}", "记入", CUSTOMERS, entry);
}

/* Builds the steps that return to the list of customers by repeating the clicks that first led
 * there. The website's own back button is avoided, because it may lose the list. */
static json_t *build_steps_back_to_customer_list(const struct flow_recorder                *r,
                                                 const struct steps_that_read_one_customer *t,
                                                 const char *start_url)
{
    DEFER(json_unref) json_t *route = json_pack("[{s:s}, {s:b}]", "关闭窗口", "", "@begin", 1);
    for (size_t i = 0; i < t->from; i++)
        if (!is_read_or_upload(json_array_get(r->steps, i)))
            json_array_append(route, json_array_get(r->steps, i));
    return json_pack("{s:{s:s}, s:o}", "如果", "有", "${" CUSTOMERS "?}", "那么",
                     recorder_convert_to_flow_steps(route, 0, SIZE_MAX, start_url));
}

static void add_customer_loop(const struct flow_recorder                *r,
                              const struct steps_that_read_one_customer *t, const char *start_url,
                              json_t *out_steps)
{
    const json_t *model =
        flow_find_built_in_read_step(r->built_in_flows, json_member_str(t->customer_list, "as"));
    json_t *body = recorder_convert_to_flow_steps(r->steps, t->from, t->to, start_url);
    json_t *open = json_array_get(body, 0);
    if (json_member_bool(t->customer_list, "isOnName"))
        json_object_set_new(open, "点击", json_string("${一位.客户名称}"));
    json_object_set_new(open, "在", json_pack("[s, s]", "${一位.客户名称}", "${一位.证件号码?}"));
    json_array_insert_new(body, 0, build_steps_back_to_customer_list(r, t, start_url));
    json_array_append_new(body, build_append_customer_data_step(r, t));
    append_and_release_steps(out_steps,
                             json_pack("[{s:O, s:O, s:s}, {s:{s:s}, s:[{s:s}]}, {s:s, s:s, s:o}]",
                                       "读表", json_object_get(model, "names"), "必有",
                                       json_object_get(model, "must"), "存为", "名单", "如果",
                                       "没有", "${名单}", "那么", "停止", "系统中未查到客户",
                                       "逐个", "${名单}", "叫", "一位", "步骤", body));
}

json_t *recorder_build_data_collection_steps(const struct flow_recorder *r, const char *start_url)
{
    const struct steps_that_read_one_customer t = find_steps_that_read_one_customer(r);
    size_t                                    end = json_array_size(r->steps);
    if (t.to == 0) return recorder_convert_to_flow_steps(r->steps, 0, end, start_url);
    json_t *all = recorder_convert_to_flow_steps(
        r->steps, 0, t.customer_list == NULL ? t.to : t.from, start_url);
    if (t.customer_list == NULL) json_array_append_new(all, build_append_customer_data_step(r, &t));
    else add_customer_loop(r, &t, start_url, all);
    /* Drop the trailing steps that read nothing. They only visited other customers, whom the flow
     * does not need to open again. */
    while (end > t.to && !is_read_or_upload(json_array_get(r->steps, end - 1))) end--;
    append_and_release_steps(all, recorder_convert_to_flow_steps(r->steps, t.to, end, start_url));
    if (recorded_step_has_key(last_recorded_step(r->steps), "关闭窗口"))
        json_array_append(all, last_recorded_step(r->steps));
    return all;
}
