/* 上传: files into the places that a page has for them. None is left out in silence. */
#pragma once
#include "robot/flow_player_inside.h"

/* As player_act. GZ_CONFLICT: the site takes fewer files, or not these. */
enum gz_err flow_upload(struct player *p, const struct flow_act *a, json_t **answer,
                        struct buf *why);
