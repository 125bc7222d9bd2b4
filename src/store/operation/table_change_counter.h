/* Counts the writes to groups of tables. A reader that finds a group's count unchanged need not
 * read those tables again. The counting triggers are in store/db/schema_change_counters.c. */
#pragma once
#include "store/db/db.h"

/* The groups of tables whose writes are counted. These numbers are stored in the database. */
enum table_group_with_change_counter {
    /* Counts the writes that affect to-do items: those to accounts, to-do assignments, hearing
     * attendees, filings discovered at a court, settlements, staff absences and memos' days. */
    CHANGES_OF_TODOS = 1,
    /* Counts the writes to robot tasks, robots' questions, scanned documents and merged loans. */
    CHANGES_OF_ROBOTS = 2,
};
enum gz_err table_change_count_get(struct db *db, enum table_group_with_change_counter tables,
                                   uint64_t *out);
