/* A backup, as the commands print it. */
#pragma once
#include <jansson.h>

/* Indented lines on standard output, of what backup_encode has made. */
void backup_print(const json_t *backup);
