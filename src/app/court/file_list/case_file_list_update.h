/* Brings each suit's list of case file documents up to date. A change of the suit only marks its
 * list as outdated, so that registering a suit never waits for PDFs to be generated. */
#pragma once
#include "app/court/court_platform_context.h"

/* Appends the documents that the suit's file list lacks, and updates which items are struck or
 * restricted. Creates the list if there is none. The suit must have a case number. Call outside a
 * transaction. */
enum gz_err case_file_list_update(const struct court *c, struct db *db, int64_t suit_id);
/* Updates the first outdated file list, and names its suit. A list whose update fails is tried
 * again a minute later, and delays no other. GZ_MISSING: all lists are up to date. */
enum gz_err case_file_list_update_next_outdated(const struct court *c, struct db *db,
                                                int64_t *suit_id);
