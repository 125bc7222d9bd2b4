/* Flows as transcripts: given what the page answers, these are the acts in their order. */
#include "base/buf.h"
#include "flow_fixture.h"
#include "host/json_ref.h"
#include "robot/flow_interpreter.h"

enum { ACTS_MAX = 60 };

struct play {
    struct flow             *f;
    struct flow_interpreter *run;
    json_t                  *vars;
    struct buf               said; /* a line an act */
};

static struct play begin(const char *text, const char *vars, const json_t *saved)
{
    struct play p = {.f = flow_of(text), .vars = json_of(vars)};
    assert_ok(flow_interpreter_new(p.f, p.f->steps, p.vars, saved, &p.run));
    return p;
}

static void end(struct play *p)
{
    flow_interpreter_free(&p->run);
    flow_free(&p->f);
    json_decref(p->vars);
    buf_fini(&p->said);
}

static void write_act(struct play *p, const struct flow_action *act, enum flow_run_status move)
{
    static const char *const moves[] = {"", "（做完）", "（停下）", "（稍后）"};
    char                    *argument = json_dumps(act->argument, JSON_ENCODE_ANY | JSON_COMPACT);
    if (act->verb == VERB_END && act->argument == NULL)
        assert_ok(buf_addf(&p->said, "%s\n", moves[move]));
    else
        assert_ok(buf_addf(&p->said, "%u %s %s%s\n", act->line,
                           flow_verb_definition(act->verb)->keyword,
                           argument == NULL ? "" : argument, moves[move]));
    free(argument);
}

/* Goes on with the answers, a JSON list whose members are used one an act, until they are used up
 * or the flow ends. */
static enum gz_err go_on(struct play *p, const char *answers)
{
    DEFER(json_unref) json_t *list = json_of(answers);
    json_t                   *given = NULL;
    for (size_t i = 0; i < ACTS_MAX; i++) {
        DEFER(flow_action_fini) struct flow_action act = {.verb = VERB_END};
        DEFER(buf_fini) struct buf                 why = {0};
        enum flow_run_status                       move;
        const enum gz_err e = flow_interpreter_next_action(p->run, given, &act, &move, &why);
        if (why.n > 0) assert_ok(buf_addf(&p->said, "%.*s ", (int)why.n, (const char *)why.p));
        if (e != GZ_OK) return e;
        if (act.argument == NULL) act.verb = VERB_END;
        write_act(p, &act, move);
        if (move != FLOW_ACTION_DUE || i >= json_array_size(list)) return GZ_OK;
        given = json_incref(json_array_get(list, i));
    }
    fail_msg("it never ends");
    return GZ_OK;
}

static void check_said(struct play *p, const char *wanted)
{
    assert_ok(buf_add_byte(&p->said, 0));
    assert_string_equal((const char *)p->said.p, wanted);
    p->said.n = 0;
}

static void plays(const char *text, const char *vars, const char *answers, const char *wanted)
{
    DEFER(end) struct play p = begin(text, vars, NULL);
    assert_ok(go_on(&p, answers));
    check_said(&p, wanted);
}

static void steps_come_in_order_with_their_values(void **)
{
    plays(FLOW_HEAD "参数: [号]\n步骤:\n- 点击: 查询\n  在: '${号}'\n- 读取: [甲]\n  存为: 值\n"
                    "- 填写: {乙: '前${值.甲}后'}\n",
          "{\"号\":\"7\"}", "[null,{\"甲\":\"x\"},null]",
          "5 点击 \"查询\"\n7 读取 [\"甲\"]\n9 填写 {\"乙\":\"前x后\"}\n（做完）\n");
}

static void conditions_ask_the_page_only_as_far_as_they_must(void **)
{
    static const char text[] =
        FLOW_HEAD "参数: [号]\n步骤:\n- 如果: {有: '${号}', 看到: 甲, 没看到: 乙}\n  那么:\n"
                  "  - 点击: 是\n  否则:\n  - 点击: 否\n";
    plays(text, "{\"号\":\"7\"}", "[true,true,null]",
          "5 如果 {\"看到\":\"甲\"}\n5 如果 {\"没看到\":\"乙\"}\n7 点击 \"是\"\n（做完）\n");
    plays(text, "{\"号\":\"7\"}", "[false,null]",
          "5 如果 {\"看到\":\"甲\"}\n9 点击 \"否\"\n（做完）\n");
    plays(text, "{\"号\":\"\"}", "[null]", "9 点击 \"否\"\n（做完）\n");
}

static void values_are_compared_as_texts(void **)
{
    static const struct {
        const char *condition;
        bool        holds;
    } all[] = {
        {"相同: ['${号}', '7']", true},
        {"不同: ['${号}', '7']", false},
        {"包含: ['${名}', 乙]", true},
        {"包含: ['${名}', '']", false},
        {"不包含: ['${名}', 乙]", false},
        {"不包含: ['${名}', 丁]", true},
        {"属于: ['${号}', '6', '7']", true},
        {"属于: ['${号}', '6']", false},
        {"不属于: ['${号}', '6', '8']", true},
        {"不属于: ['${号}', '6', '7']", false},
        {"属于: ['${号}', '${表}']", true},
        {"不属于: ['${名}', '${表}', '${无?}']", true},
        {"没有: '${无?}'", true},
        {"有: '${无?}'", false},
        {"没有: '${空}'", true},
        {"相同: ['${无?}', '']", true},
    };
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        char text[512];
        (void)snprintf(
            text, sizeof text,
            FLOW_HEAD
            "参数: [号, 名, 空, 表]\n步骤:\n- 如果: {%s}\n  那么:\n  - 完成:\n- 停止: 否\n",
            all[i].condition);
        plays(text, "{\"号\":\"7\",\"名\":\"甲乙丙\",\"空\":[],\"表\":[\"6\",\"7\"]}", "[]",
              all[i].holds ? "7 完成 10（做完）\n" : "否 8 停止 10（停下）\n");
    }
}

static void loops_end_by_their_items_or_their_condition(void **)
{
    plays(FLOW_HEAD "参数: [表]\n步骤:\n- 逐个: ${表}\n  叫: 行\n  步骤:\n  - 点击: ${行.号}\n"
                    "  - 记入: {全部: '${行.号}'}\n- 点击: ${全部.1}\n",
          "{\"表\":[{\"号\":\"a\"},{\"号\":\"b\"}]}", "[null,null,null]",
          "8 点击 \"a\"\n8 点击 \"b\"\n10 点击 \"b\"\n（做完）\n");
    static const char until[] =
        FLOW_HEAD "步骤:\n- 重复: 2\n  直到: {看到: 甲}\n  步骤:\n  - 点击: 乙\n";
    plays(until, "{}", "[false,null,true]",
          "5 如果 {\"看到\":\"甲\"}\n7 点击 \"乙\"\n5 如果 {\"看到\":\"甲\"}\n（做完）\n");
    DEFER(end) struct play p = begin(until, "{}", NULL);
    assert_err(go_on(&p, "[false,null,false,null,false]"), GZ_MISSING);
    plays(FLOW_HEAD "步骤:\n- 重复: 1\n  直到: {看到: 甲}\n  步骤:\n  - 点击: 乙\n  不成:\n"
                    "  - 点击: 丙\n- 点击: 丁\n",
          "{}", "[false,null,false,null,null]",
          "5 如果 {\"看到\":\"甲\"}\n7 点击 \"乙\"\n5 如果 {\"看到\":\"甲\"}\n9 点击 \"丙\"\n"
          "10 点击 \"丁\"\n（做完）\n");
}

static void a_variable_without_value_stops_by_name(void **)
{
    DEFER(end) struct play p =
        begin(FLOW_HEAD "参数: [号]\n步骤:\n- 点击: ${号.内}\n", "{\"号\":{}}", NULL);
    assert_err(go_on(&p, "[]"), GZ_MISSING);
    check_said(&p, "变量“号.内”没有值 ");
}

static const char safe_points[] = FLOW_HEAD "步骤:\n- 记下: {甲: '1'}\n- 点击: 一\n- 安全点: 中间\n"
                                            "- 记下: {甲: '2'}\n- 点击: '二${甲}'\n- 点击: 三\n";

static void it_begins_again_at_the_last_safe_point(void **)
{
    DEFER(end) struct play p = begin(safe_points, "{}", NULL);
    assert_ok(go_on(&p, "[null,null]"));
    check_said(&p, "5 点击 \"一\"\n6 安全点 \"中间\"\n8 点击 \"二2\"\n");
    flow_rewind_to_checkpoint(p.run);
    assert_string_equal(json_string_value(json_object_get(p.vars, "甲")), "1");
    assert_ok(go_on(&p, "[null,null]"));
    check_said(&p, "8 点击 \"二2\"\n9 点击 \"三\"\n（做完）\n");
}

static void another_run_goes_on_where_one_was_killed(void **)
{
    DEFER(end) struct play p = begin(safe_points, "{\"账号\":{\"密码\":\"x\"},\"会话\":{}}", NULL);
    assert_ok(go_on(&p, "[null,null]"));
    DEFER(json_unref) json_t *saved = flow_interpreter_resume_state(p.run);
    char                     *text = json_dumps(saved, 0);
    assert_null(strstr(text, "密码")); /* what is kept has no secret */
    free(text);
    DEFER(end) struct play next = begin(safe_points, "{}", saved);
    assert_ok(go_on(&next, "[null]"));
    check_said(&next, "8 点击 \"二2\"\n9 点击 \"三\"\n");
}

/* Papers to hand in lie elsewhere in each robot. */
static void a_run_that_goes_on_has_its_own_parameters(void **)
{
    static const char upload[] =
        FLOW_HEAD "参数: [材料]\n步骤:\n- 记下: {甲: '1'}\n- 安全点: 中间\n"
                  "- 上传: ${材料}\n- 点击: '${甲}'\n";
    DEFER(end) struct play p = begin(upload, "{\"材料\":{\"诉状\":[\"/1/a.pdf\"]}}", NULL);
    assert_ok(go_on(&p, "[null]"));
    DEFER(json_unref) json_t *saved = flow_interpreter_resume_state(p.run);
    DEFER(end) struct play    next = begin(upload, "{\"材料\":{\"诉状\":[\"/2/b.pdf\"]}}", saved);
    assert_ok(go_on(&next, "[null]"));
    check_said(&next, "7 上传 {\"诉状\":[\"/2/b.pdf\"]}\n8 点击 \"1\"\n");
}

static const char once[] = FLOW_HEAD
    "用途: 立案\n步骤:\n- 只做一次: 提交\n  凭: 号\n  先查:\n  - 读取: [号]\n    存为: 查到\n"
    "  - 如果: {有: '${查到.号?}'}\n    那么:\n    - 记下: {号: '${查到.号}'}\n"
    "  准备:\n  - 点击: 新建\n  步骤:\n  - 读取: [号]\n    存为: 回执\n"
    "  - 如果: {有: '${回执.号?}'}\n    那么:\n    - 记下: {号: '${回执.号}'}\n";

static void what_is_done_already_is_not_done_again(void **)
{
    plays(once, "{}", "[{\"号\":\"9\"}]", "8 读取 [\"号\"]\n（做完）\n");
}

static void it_is_noted_before_it_is_done(void **)
{
    plays(once, "{}", "[{},null,null,{\"号\":\"9\"}]",
          "8 读取 [\"号\"]\n14 点击 \"新建\"\n5 只做一次 \"提交\"\n16 读取 [\"号\"]\n（做完）\n");
}

static void what_was_not_admitted_was_not_begun(void **)
{
    DEFER(end) struct play                     p = begin(once, "{}", NULL);
    DEFER(flow_action_fini) struct flow_action act = {.verb = VERB_ONCE,
                                                      .argument = json_string("提交")};
    assert_ok(go_on(&p, "[{},null]"));
    DEFER(json_unref) json_t *before = flow_interpreter_resume_state(p.run);
    assert_int_equal(json_object_size(json_object_get(before, "begun")), 1);
    flow_mark_once_only_step_not_begun(p.run, &act);
    DEFER(json_unref) json_t *after = flow_interpreter_resume_state(p.run);
    assert_int_equal(json_object_size(json_object_get(after, "begun")), 0);
}

/* The site may show late what an earlier run has begun: six looks, ten seconds apart. */
static void what_was_begun_is_looked_for_with_patience(void **)
{
    DEFER(end) struct play p = begin(once, "{}", NULL);
    assert_ok(go_on(&p, "[{},null,null]"));
    check_said(&p, "8 读取 [\"号\"]\n14 点击 \"新建\"\n5 只做一次 \"提交\"\n16 读取 [\"号\"]\n");
    DEFER(json_unref) json_t *saved = flow_interpreter_resume_state(p.run); /* killed here */
    DEFER(end) struct play    next = begin(once, "{}", saved);
    assert_ok(go_on(&next, "[{},null,{},null,{\"号\":\"9\"}]"));
    check_said(
        &next,
        "8 读取 [\"号\"]\n5 停顿 10\n8 读取 [\"号\"]\n5 停顿 10\n8 读取 [\"号\"]\n（做完）\n");
    DEFER(end) struct play last = begin(once, "{}", saved);
    assert_ok(go_on(&last, "[{},null,{},null,{},null,{},null,{},null,{},null]"));
    assert_non_null(
        memmem(last.said.p, last.said.n, "14 点击 \"新建\"", strlen("14 点击 \"新建\"")));
}

/* A site that finds a fault then has nothing: the suit can be corrected, or given up. */
static void what_came_to_nothing_is_not_begun_any_more(void **)
{
    DEFER(json_unref) json_t *before = json_of("{\"begun\":{\"提交\":true}}");
    DEFER(end) struct play    p = begin(once, "{}", before);
    assert_ok(go_on(&p, "[{},null,{},null,{},null,{},null,{},null]"));
    DEFER(json_unref) json_t *looks = flow_interpreter_resume_state(p.run);
    assert_int_equal(json_object_size(json_object_get(looks, "begun")), 1);
    assert_ok(go_on(&p, "[]")); /* prepares it anew */
    DEFER(json_unref) json_t *saved = flow_interpreter_resume_state(p.run);
    assert_int_equal(json_object_size(json_object_get(saved, "begun")), 0);
}

static void what_left_no_proof_is_no_success(void **)
{
    DEFER(end) struct play p = begin(once, "{}", NULL);
    assert_err(go_on(&p, "[{},null,null,{}]"), GZ_MISSING);
}

/* As `once`, but the look knows others by their numbers: it finds those in ${表} that are none. */
static const char told_apart[] = FLOW_HEAD
    "用途: 立案\n结果: [号]\n步骤:\n- 只做一次: 提交\n  凭: 号\n  先查:\n  - 读表: [号]\n    存为: 表\n"
    "  - 逐个: ${表}\n    叫: 行\n    步骤:\n"
    "    - 如果: {没有: '${号?}', 不属于: ['${行.号}', '${别件编号?}']}\n      那么:\n"
    "      - 如果: {相同: ['${行.号}', 待定]}\n        那么:\n        - 稍后: 没有编号\n"
    "      - 记下: {号: '${行.号}'}\n"
    "  步骤:\n  - 读取: [号]\n    存为: 回执\n  - 记下: {号: '${回执.号}'}\n- 点击: 完毕\n";

static void check_once(const struct flow_interpreter *run, const char *wanted)
{
    DEFER(json_unref) json_t *told = flow_interpreter_list_submissions(run);
    DEFER(json_unref) json_t *all = json_of(wanted);
    char                     *text = json_dumps(told, JSON_COMPACT | JSON_SORT_KEYS);
    if (!json_equal(told, all)) fail_msg("%s", text);
    free(text);
}

#define HANDED_IN                                                                                  \
    "9 读表 [\"号\"]\n6 只做一次 \"提交\"\n21 读取 [\"号\"]\n6 安全点 \"提交\"\n9 读表 [\"号\"]\n"
#define LEFT "24 点击 \"完毕\"\n（做完）\n"

/* After it was handed in as 9: what the look finds each time. */
static void compares(const char *looks, const char *acts, const char *told)
{
    DEFER(buf_fini) struct buf answers = {0}, wanted = {0};
    DEFER(end) struct play     p = begin(told_apart, "{\"别件编号\":[\"5\"]}", NULL);
    assert_ok(
        buf_addf(&answers, "[[{\"号\":\"5\"}],null,{\"号\":\"9\"},null,%s,null]%c", looks, 0));
    assert_ok(buf_addf(&wanted, HANDED_IN "%s" LEFT "%c", acts, 0));
    assert_ok(go_on(&p, (const char *)answers.p));
    check_said(&p, (const char *)wanted.p);
    check_once(p.run, told);
    DEFER(json_unref) json_t *result = flow_interpreter_output_values(p.run);
    assert_string_equal(json_string_value(json_object_get(result, "号")), "9");
}

static void what_is_done_is_compared_with_what_is_there(void **)
{
    compares("[{\"号\":\"5\"},{\"号\":\"9\"}]", "",
             "[{\"proof\":\"号\",\"number\":\"9\",\"others\":[]}]");
    compares("[{\"号\":\"9\"},{\"号\":\"7\"}],[{\"号\":\"9\"},{\"号\":\"7\"}]", "9 读表 [\"号\"]\n",
             "[{\"proof\":\"号\",\"number\":\"9\",\"others\":[\"7\"]}]");
}

/* It may still become a number, and what is done stays done. */
static void what_is_unfinished_beside_it_is_waited_for(void **state)
{
    (void)state;
#define UNFINISHED "[{\"号\":\"待定\"}]"
#define AGAIN      "6 停顿 10\n9 读表 [\"号\"]\n"
    compares(UNFINISHED ",null,[{\"号\":\"9\"}]", AGAIN,
             "[{\"proof\":\"号\",\"number\":\"9\",\"others\":[]}]");
    compares(UNFINISHED ",null," UNFINISHED ",null," UNFINISHED ",null," UNFINISHED
                        ",null," UNFINISHED ",null," UNFINISHED,
             AGAIN AGAIN AGAIN AGAIN AGAIN,
             "[{\"proof\":\"号\",\"number\":\"9\",\"others\":[],\"unchecked\":\"没有编号\"}]");
}

static void a_run_that_was_killed_only_compares(void **)
{
    DEFER(end) struct play p = begin(told_apart, "{}", NULL);
    assert_ok(go_on(&p, "[[],null,{\"号\":\"9\"},null]"));
    check_said(&p, HANDED_IN);
    check_once(p.run, "[{\"proof\":\"号\",\"number\":\"9\",\"others\":[],\"unchecked\":\"\"}]");
    DEFER(json_unref) json_t *saved = flow_interpreter_resume_state(p.run);
    DEFER(end) struct play    next = begin(told_apart, "{}", saved);
    assert_ok(go_on(&next, "[[{\"号\":\"9\"}],null]"));
    check_said(&next, "9 读表 [\"号\"]\n" LEFT);
}

static void where_nothing_can_be_compared_the_run_goes_on(void **)
{
    DEFER(end) struct play p = begin(told_apart, "{}", NULL);
    assert_false(
        flow_interpreter_skip_duplicate_check(p.run, BYTES_LIT("坏了"))); /* nothing is done yet */
    assert_ok(go_on(&p, "[[],null,{\"号\":\"9\"},null]"));
    assert_true(flow_interpreter_skip_duplicate_check(p.run, BYTES_LIT("坏了")));
    check_said(&p, HANDED_IN);
    assert_ok(go_on(&p, "[null]"));
    check_said(&p, LEFT);
    check_once(p.run, "[{\"proof\":\"号\",\"number\":\"9\",\"others\":[],\"unchecked\":\"坏了\"}]");
    assert_string_equal(json_string_value(json_object_get(p.vars, "号")), "9");
}

static void only_named_results_are_given_out(void **)
{
    DEFER(end) struct play p =
        begin(FLOW_HEAD "结果: [甲]\n步骤:\n- 记下: {甲: '1', 乙: '2'}\n", "{}", NULL);
    assert_ok(go_on(&p, "[]"));
    DEFER(json_unref) json_t *result = flow_interpreter_output_values(p.run);
    DEFER(json_unref) json_t *wanted = json_of("{\"甲\":\"1\"}");
    assert_true(json_equal(result, wanted));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(steps_come_in_order_with_their_values),
        cmocka_unit_test(conditions_ask_the_page_only_as_far_as_they_must),
        cmocka_unit_test(values_are_compared_as_texts),
        cmocka_unit_test(loops_end_by_their_items_or_their_condition),
        cmocka_unit_test(a_variable_without_value_stops_by_name),
        cmocka_unit_test(it_begins_again_at_the_last_safe_point),
        cmocka_unit_test(another_run_goes_on_where_one_was_killed),
        cmocka_unit_test(a_run_that_goes_on_has_its_own_parameters),
        cmocka_unit_test(what_is_done_already_is_not_done_again),
        cmocka_unit_test(it_is_noted_before_it_is_done),
        cmocka_unit_test(what_was_not_admitted_was_not_begun),
        cmocka_unit_test(what_was_begun_is_looked_for_with_patience),
        cmocka_unit_test(what_came_to_nothing_is_not_begun_any_more),
        cmocka_unit_test(what_left_no_proof_is_no_success),
        cmocka_unit_test(what_is_done_is_compared_with_what_is_there),
        cmocka_unit_test(what_is_unfinished_beside_it_is_waited_for),
        cmocka_unit_test(a_run_that_was_killed_only_compares),
        cmocka_unit_test(where_nothing_can_be_compared_the_run_goes_on),
        cmocka_unit_test(only_named_results_are_given_out),
    };
    RUN_TESTS(tests);
}
