/* Flow files: one that is accepted can be run to an end whatever the pages answer, and its steps
 * have their lines; one that is refused says why. */
#include "fuzz.h"
#include "host/json_ref.h"
#include "robot/flow_interpreter.h"

enum { ACTS_MAX = 300 };

/* An answer as a page might give it; chosen by the number of the act. */
static json_t *answer_of(unsigned at)
{
    switch (at % 4) {
    case 0: return json_true();
    case 1: return json_pack("[{s:s}, {s:s}]", "收件编号", "1", "被告", "甲");
    case 2: return json_pack("{s:s}", "收件编号", "1");
    default: return NULL;
    }
}

static void run_steps(const struct flow *f, const struct yaml_node *steps)
{
    DEFER(json_unref) json_t *vars = json_pack("{s:{s:s}, s:{}}", "账号", "用户", "u", "会话");
    DEFER(flow_interpreter_free) struct flow_interpreter *run = NULL;
    json_t                                               *answer = NULL;
    require(flow_interpreter_new(f, steps, vars, NULL, &run) == GZ_OK);
    for (unsigned i = 0; i < ACTS_MAX; i++) {
        DEFER(flow_action_fini) struct flow_action act = {0};
        DEFER(buf_fini) struct buf                 why = {0};
        enum flow_run_status                       move;
        if (flow_interpreter_next_action(run, answer, &act, &move, &why) != GZ_OK) break;
        require(move != FLOW_ACTION_DUE || (act.line > 0 && act.argument != NULL));
        if (move != FLOW_ACTION_DUE) break;
        answer = answer_of(i);
        if (i % 50 == 49) flow_rewind_to_checkpoint(run);
    }
    DEFER(json_unref) json_t *saved = flow_interpreter_resume_state(run);
    DEFER(json_unref) json_t *result = flow_interpreter_output_values(run);
    require(json_is_object(saved) && json_is_object(result));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(flow_free) struct flow *f = NULL;
    DEFER(buf_fini) struct buf    why = {0};
    const struct bytes            text = {size == 0 ? NULL : data, size};
    if (flow_parse_yaml("f.yaml", text, &f, &why) != GZ_OK) {
        require(f == NULL && why.n > 0);
        return 0;
    }
    require(why.n == 0);
    run_steps(f, f->steps);
    if (f->login != NULL) run_steps(f, f->login);
    return 0;
}
