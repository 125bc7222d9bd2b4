/* A hearing as pages show it: Hearing of data/api/pages/bank/course.json. Each gives a new
 * reference; NULL: no memory. */
#pragma once
#include "app/litigation/board/choose_goer.h"

/* Whether its goer was chosen for another day. */
bool    hearing_is_moved(const struct hearing *h);
/* Its facts, `goer`, and `clash` where he cannot reach it. */
json_t *hearing_json(const struct hearing_list *all, const struct hearing *h);
/* 定谁去, which says beforehand who of the choices is busy then. */
json_t *hearing_act_json(const struct hearing_list *all, const struct hearing *h,
                         const struct buf *choices);
/* What the goer has to bring. suit: its text, or NULL. */
json_t *hearing_bring_json(const struct hearing *h, const json_t *suit);
