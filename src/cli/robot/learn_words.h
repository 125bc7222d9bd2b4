/* guzheng robot learn: who sits at the terminal says by a number what the page calls each thing,
 * and the dictionary's file gains that word at once. */
#pragma once
#include "robot/flow_player.h"

struct learning {
    struct words *words;    /* of the run; borrowed, and changed as its file is */
    json_t       *declined; /* {name or word: {choice: true}}: what is not asked a second time */
    unsigned      taught;
};
void        learning_fini(struct learning *l); /* for DEFER */
/* flow_teacher.choose, with a struct learning. */
enum gz_err learning_choose(void *ctx, unsigned line, const json_t *lack, enum flow_lesson *out);
/* What was learnt, at the end. */
void        learning_tell(const struct learning *l);
