#include "api/robot/robot_scripts_json.h"

#include <string.h>

#include "api/robot/robot_task_json.h"
#include "app/robot/robot_accounts_and_permissions.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { WEEK_MS = 7 * 24 * 3600 * 1000 };

/* The recent results of one robot script (flow), counted over the loans that the user may see. */
struct script_run_statistics {
    struct robot_page_request *view;
    struct bytes               flow;
    int64_t                    since_ms, done, stopped, open, robot_ms;
    struct robot_task_metadata last_ended,
        /* The task that ended last and the task that failed last. An id of 0 means none. */
        last_failed;
};

static enum gz_err count_task_in_statistics(void *ctx, const struct robot_task_metadata *h)
{
    struct script_run_statistics *r = ctx;
    if (!bytes_eq(bytes_str(h->script_name), r->flow)) return GZ_OK;
    if (!loan_access_checker_may_see(&r->view->access_checker, h->matter_id)) return GZ_OK;
    if (h->state == ROBOT_WAITING || h->state == ROBOT_RUNNING) r->open++;
    if (h->ended_ms < r->since_ms || h->state == ROBOT_CANCELLED) return GZ_OK;
    if (h->ended_ms > r->last_ended.ended_ms) r->last_ended = *h;
    if (h->state == ROBOT_STOPPED && h->ended_ms > r->last_failed.ended_ms) r->last_failed = *h;
    r->stopped += h->state == ROBOT_STOPPED;
    if (h->state != ROBOT_DONE) return GZ_OK;
    r->done++;
    r->robot_ms += h->ended_ms - h->begun_ms;
    return GZ_OK;
}

static enum gz_err ended_task_json(const struct script_run_statistics *r,
                                   const struct robot_task_metadata *h, json_t **out)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    *out = json_null();
    if (h->id == 0) return GZ_OK;
    TRY(robot_task_get_in_scope(&r->view->task_context, h->id, &t));
    return robot_task_json(&r->view->task_context, &t, out);
}

struct robot_account_list_builder {
    struct bytes system;
    int64_t      now_ms;
    json_t      *list;
};

static enum gz_err add_robot_account_to_list(void *ctx, const struct robot_account *a)
{
    const struct robot_account_list_builder *x = ctx;
    if (!bytes_eq(bytes_str(a->system), x->system)) return GZ_OK;
    const bool is_used = a->reserved_by_robot[0] != 0 && a->reserved_until_ms >= x->now_ms;
    json_t    *row =
        json_pack("{s:s, s:s}", "name", a->name, "robot", is_used ? a->reserved_by_robot : "");
    return json_append(x->list, row);
}

static json_t *time_of_day_json(int minute)
{
    return json_sprintf("%02d:%02d", minute / 60, minute % 60);
}

static enum gz_err permission_to_use_court_website_json(const struct robot_task_context *o,
                                                        const struct flow *f, json_t **out)
{
    struct robot_website_permission p;
    const enum gz_err               e = robot_website_permission_get(o->db, f->system, &p);
    *out = json_null();
    if (f->purpose == FLOW_COLLECT || e == GZ_MISSING) return GZ_OK;
    TRY(e);
    *out = json_pack("{s:s, s:o, s:o, s:I, s:s, s:o}", "document", p.permit_reference, "opens",
                     time_of_day_json(p.from_minute), "closes", time_of_day_json(p.until_minute),
                     "per_hour", (json_int_t)p.visits_per_hour, "by", p.entered_by, "at",
                     json_of_epoch_ms_or_null(p.at_ms));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

static const char *script_file_name(const struct flow *f)
{
    const char *slash = strrchr(f->path, '/');
    return slash == NULL ? f->path : slash + 1;
}

static enum gz_err add_script_statistics_to_json(struct robot_page_request *v, const char *flow_id,
                                                 json_t *flow)
{
    const int64_t                now_ms = time_to_ms(v->call->now);
    struct script_run_statistics r = {
        .view = v, .flow = bytes_str(flow_id), .since_ms = now_ms - WEEK_MS};
    json_t *last = NULL, *failure = NULL;
    TRY(robot_task_metadata_list(v->task_context.db, r.since_ms, count_task_in_statistics, &r));
    TRY(ended_task_json(&r, &r.last_ended, &last));
    json_object_set_new(flow, "last", last);
    TRY(ended_task_json(&r, &r.last_failed, &failure));
    json_object_set_new(flow, "failure", failure);
    json_t *week = json_pack("{s:I, s:I, s:I, s:I}", "done", (json_int_t)r.done, "stopped",
                             (json_int_t)r.stopped, "open", (json_int_t)r.open, "mean_ms",
                             (json_int_t)(r.done == 0 ? 0 : r.robot_ms / r.done));
    return json_put(flow, "week", week);
}

static enum gz_err robot_script_details_json(struct robot_page_request *v, const char *flow_id,
                                             const struct flow *f, json_t **out)
{
    const struct robot_task_context  *o = &v->task_context;
    DEFER(json_unref) json_t         *accounts = json_array();
    DEFER(buf_fini) struct buf        held = {0};
    struct robot_account_list_builder listing = {f->system, time_to_ms(v->call->now), accounts};
    json_t                           *permission = NULL;
    TRY(robot_explain_task_wait(o, f, BYTES_LIT(""), v->call->now, &held));
    TRY(robot_account_list(o->db, add_robot_account_to_list, &listing));
    TRY(permission_to_use_court_website_json(o, f, &permission));
    DEFER(json_unref) json_t *flow =
        JSON_OBJECT_OF(PUT("id", flow_id), PUT("name", f->name), PUT("about", f->description),
                       PUT("system", f->system), PUT("purpose", flow_purpose_name(f->purpose)),
                       PUT("needs_permission", (bool)(f->purpose != FLOW_COLLECT)),
                       PUT("minutes", json_integer((int)f->manual_work_minutes)),
                       PUT("file", script_file_name(f)), PUT("accounts", json_incref(accounts)),
                       PUT("permission", permission), PUT("held", buf_bytes(&held)));
    if (flow == NULL) return GZ_MEMORY;
    TRY(add_script_statistics_to_json(v, flow_id, flow));
    *out = json_incref(flow);
    return GZ_OK;
}

enum gz_err robot_script_list_json(struct robot_page_request *v, json_t **out)
{
    const struct flow_library *library = v->task_context.scripts;
    DEFER(json_unref) json_t  *flows = json_array();
    for (size_t i = 0; i < flow_library_count(library); i++) {
        const char        *id;
        const struct flow *f = flow_library_at(library, i, &id);
        json_t            *one = NULL;
        TRY(robot_script_details_json(v, id, f, &one));
        json_array_append_new(flows, one);
    }
    return json_assign_or_fail_if_null(out, json_pack("{s:O}", "flows", flows));
}

enum gz_err robot_script_with_source_json(struct robot_page_request *v, struct bytes id,
                                          json_t **out)
{
    const struct flow_library *library = v->task_context.scripts;
    for (size_t i = 0; i < flow_library_count(library); i++) {
        const char        *own;
        const struct flow *f = flow_library_at(library, i, &own);
        if (!bytes_eq(bytes_str(own), id)) continue;
        TRY(robot_script_details_json(v, own, f, out));
        return json_put(*out, "text", json_stringn((const char *)f->source.p, f->source.n));
    }
    return GZ_MISSING;
}
