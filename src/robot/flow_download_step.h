/* The flow step 下载 (download). */
#pragma once
#include "robot/flow_runner_internal.h"

/* Downloads the file of one link, or of each row of a list on all its pages. `click_options` say
 * what to click on. *answer receives the files as download_move_or_unzip lists them. After a
 * failure, none of them is kept. */
enum gz_err flow_download_files(struct flow_runner *p, const struct flow_action *a,
                                const json_t *click_options, json_t **answer, struct buf *why);
