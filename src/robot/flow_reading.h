/* Values that were read, in their standard form, with the place where each stood (flow_player.h).
 */
#pragma once
#include "robot/flow_player_inside.h"

/* found: what `fields` of web/robot/read.js answers → {name: value}, a new reference. GZ_CONFLICT:
 * a value would pass for what it is not (standard.h); *why says which. */
enum gz_err reading_fields(struct player *p, const struct flow_act *a, const json_t *found,
                           json_t **values, struct buf *why);
/* The same of the answers of `table`, one for each page → rows of values. */
enum gz_err reading_rows(struct player *p, const struct flow_act *a, const json_t *pages,
                         json_t **values, struct buf *why);
/* People in what is typed, to be covered in pictures: text, list or map, and what it is called. */
void        reading_note_people(struct player *p, struct bytes name, const json_t *value);
