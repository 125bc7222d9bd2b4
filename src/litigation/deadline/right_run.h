/* A period that events renew, counted twice: carefully, by what every court accepts, and
 * generously, by what some court has accepted. For this folder alone. Pure. */
#pragma once
#include "litigation/deadline/course.h"

struct run_start {
    enum deadline_code code; /* limitation, guarantor_limitation or enforce */
    int32_t            careful, generous;
    uint32_t           note, guarantor; /* of a limitation; no guarantor: against the borrowers */
    uint32_t           suit;            /* of enforce */
};
/* The row with its days. It is held, with that suit, if one holds at the end. */
struct counted_row right_run_count(const struct course *c, struct run_start start);
