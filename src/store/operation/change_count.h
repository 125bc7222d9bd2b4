/* How often the tables of a topic have been written. A reader that finds the count unchanged need
 * not read those tables again. The triggers that count are in store/db/schema_change.c. */
#pragma once
#include "store/db/db.h"

/* The numbers are stored. */
enum change_topic {
    CHANGES_OF_DUTIES = 1, /* account, duty_handover, hearing_goer, found_filing, settlement */
    CHANGES_OF_ROBOTS = 2, /* robot_task, robot_question, scanned_paper, joined_matter */
};
enum gz_err change_count_get(struct db *db, enum change_topic topic, uint64_t *out);
