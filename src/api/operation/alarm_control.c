#include "api/operation/alarm_control.h"

#include "api/route.h"
#include "app/operation/pair_report.h"
#include "host/alarm_json.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "host/metric_registry.h"
#include "host/version.h"

/* Sends the list of alarms, and takes ownership of it. */
static enum gz_err reply_with_alarms(json_t *alarms, struct http_reply *reply)
{
    DEFER(json_unref) json_t *answer = json_pack("{so}", "alarms", alarms);
    reply->status = 200;
    reply->content_type = "application/json";
    return json_add_text(answer, &reply->body);
}

static const char *why_alarm_note_refused(enum gz_err e)
{
    if (e == GZ_MISSING) return "当前无此告警：代码与对象见 guzheng alarm list";
    if (e == GZ_MALFORMED) return "处理人与处理情况均须填写，不能过长，也不能含密码等内容";
    return "处理记录写入磁盘失败，告警未结束：请检查数据目录的空间与权限后重新登记";
}

static enum gz_err reply_with_alarm_note_error(enum gz_err e, struct http_reply *reply)
{
    DEFER(json_unref) json_t *problem =
        json_pack("{si ss ss ss}", "status", err_status(e), "code", err_name(e), "title",
                  err_sentence(e), "detail", why_alarm_note_refused(e));
    reply->status = err_status(e);
    reply->content_type = "application/problem+json";
    return json_add_text(problem, &reply->body);
}

enum gz_err alarm_note_decode(const json_t *request, struct alarm_operator_note *out)
{
    struct alarm_operator_note note = {.subject =
                                           json_string_value(json_object_get(request, "subject")),
                                       .operator_name = json_member_str(request, "by"),
                                       .text = json_member_str(request, "text")};
    TRY(alarm_code_decode(json_member_bytes(request, "code"), &note.code));
    *out = note;
    return GZ_OK;
}

enum gz_err alarm_handle_control_request(void *, const struct http_request *r,
                                         struct http_reply *reply)
{
    struct routed              found;
    struct alarm_operator_note note;
    /* The bank's route table is also used on a court's server, because both have the same alarm
     * routes. */
    TRY(route_enter(AT_BANK_SOCKET, r, ROLE_NOBODY, &found));
    if (route_is(found.route, "GET /control/alarms"))
        return reply_with_alarms(alarm_encode_standing(), reply);
    DEFER(json_unref) json_t *request = json_parse(r->body);
    enum gz_err               e = alarm_note_decode(request, &note);
    if (e == GZ_OK) e = alarm_acknowledge_with_note(&note);
    return e == GZ_OK ? reply_with_alarms(alarm_encode_standing(), reply)
                      : reply_with_alarm_note_error(e, reply);
}

enum gz_err alarm_handle_status_request(void *, const struct http_request *,
                                        struct http_reply *reply)
{
    DEFER(json_unref) json_t *status = JSON_OBJECT_OF(
        PUT("version", version_own()->number), PUT("alarms", alarm_encode_standing()),
        PUT_IF_ANY("pair", pair_report_encode_published()));
    reply->status = 200;
    reply->content_type = "application/json";
    return json_add_text(status, &reply->body);
}

enum gz_err alarm_handle_public(void *, const struct http_request *, struct http_reply *reply)
{
    json_t *alarms = alarm_encode_standing();
    JSON_EACH(alarm, alarms) (void)json_object_del(alarm, "noted_by");
    return reply_with_alarms(alarms, reply);
}

enum gz_err alarm_handle_metrics_request(void *, const struct http_request *,
                                         struct http_reply *reply)
{
    reply->status = 200;
    reply->content_type = "text/plain; version=0.0.4; charset=utf-8";
    TRY(buf_add_all(&reply->body, "# HELP guzheng_build_info 运行中的版本\n",
                    "# TYPE guzheng_build_info gauge\n", "guzheng_build_info{version=\"",
                    version_own()->number, "\"} 1\n"));
    return metric_write_all_prometheus(&reply->body);
}
