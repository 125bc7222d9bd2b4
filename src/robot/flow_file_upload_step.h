/* The step 上传 (upload): puts files into the page's upload fields. No file is skipped silently. */
#pragma once
#include "robot/flow_runner_internal.h"

/* Carries out an upload step in the browser. Returns GZ_CONFLICT if the site rejects the files or
 * their number. */
enum gz_err flow_run_file_upload_step(struct flow_runner *p, const struct flow_action *a,
                                      json_t **answer, struct buf *why);
