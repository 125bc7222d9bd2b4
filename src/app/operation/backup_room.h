/* Lets the oldest backups make room for a new one. The newest backup and the one that last passed
 * a test are never removed. */
#pragma once
#include "app/operation/backup_labels_and_file_names.h"

/* Returns false if no backup may go, or if a new one would not fit even after all have gone. */
bool backup_room_remove_oldest(const struct backup_shelf *shelf);
/* For backups on the data's disk. Removes old ones until one more copy, for the next backup or for
 * a test, would not stop the intake of records. */
void backup_room_keep_for_data(const struct backup_shelf *shelf);
