/* Warns if a robot script (flow) lacks safeguards or omits outputs that the bank needs. Such a
 * script still runs, but may read the wrong page or return too little. No I/O. */
#pragma once
#include "robot/flow_definition.h"

/* Messages that websites commonly show for an expired session. Recorded flows include them, and
 * flow_append_lint_warnings suggests them for other flows. */
#define FLOW_USUAL_LOST "会话已超时", "会话失效", "登录超时", "登录已失效", "登录已过期"

/* Appends one line per warning, which starts with "path:line:" and ends with the text to add to the
 * flow. */
enum gz_err flow_append_lint_warnings(const struct flow *f, struct buf *out);
