/* Prints the summary of a backup for the operator. */
#pragma once
#include <jansson.h>

/* Prints a backup's JSON description (from backup_summary_json) as indented lines on standard
 * output. */
void backup_print_summary(const json_t *backup);
