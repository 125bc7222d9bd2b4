/* Recordings out of texts, for tests. Acts are JSON, in which ` may stand for ". */
#pragma once
#include "check.h"
#include "host/json_ref.h"
#include "robot/flow_recorder.h"

static inline json_t *load_acts(const char *text)
{
    DEFER(buf_fini) struct buf json = {0};
    json_error_t               at;
    for (; *text != 0; text++) assert_ok(buf_add_byte(&json, *text == '`' ? '"' : (uint8_t)*text));
    json_t *acts = json_loadb((const char *)json.p, json.n, 0, &at);
    if (acts == NULL) fail_msg("%s at %d", at.text, at.position);
    return acts;
}

/* The flow, which is read back and checked as any is, and what the recorder says of it. Both end
 * with a NUL. */
static inline void record_acts(enum flow_purpose purpose, const char *values, const char *acts,
                               struct buf *text, struct buf *report)
{
    DEFER(json_unref) json_t                       *given = load_acts(values);
    DEFER(json_unref) json_t                       *all = load_acts(acts);
    DEFER(json_unref) json_t                       *end = json_pack("{s:s}", "act", "end");
    DEFER(flow_recorder_free) struct flow_recorder *r = NULL;
    DEFER(flow_free) struct flow                   *flow = NULL;
    const struct recorded_flow_header               head = {
        .name = "新流程", .system = "新系统", .manual_work_minutes = 3};
    const json_t *act;
    size_t        i;
    assert_ok(flow_recorder_new(given, purpose, &r));
    json_array_foreach(all, i, act) assert_ok(flow_recorder_add_user_action(r, act));
    assert_ok(flow_recorder_add_user_action(r, end));
    assert_ok(recorder_write_flow_yaml(r, &head, text));
    if (flow_parse_yaml("flow", buf_bytes(text), &flow, report) != GZ_OK)
        fail_msg("%.*s\n%.*s", (int)report->n, (const char *)report->p, (int)text->n,
                 (const char *)text->p);
    assert_ok(recorder_write_review_report(r, flow, report));
    assert_ok(buf_add_byte(text, 0));
    assert_ok(buf_add_byte(report, 0));
}

/* expected: the flow without its head. */
static inline void assert_flow(enum flow_purpose purpose, const char *values, const char *acts,
                               const char *expected)
{
    DEFER(buf_fini) struct buf text = {0}, report = {0};
    record_acts(purpose, values, acts, &text, &report);
    const char *body = strstr((const char *)text.p, "\n\n");
    assert_non_null(body);
    assert_string_equal(body + 2, expected);
}
