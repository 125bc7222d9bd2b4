/* Builds names for a case's files and folders that are valid on Windows. Does no I/O. */
#pragma once
#include "base/bytes.h"

enum {
    FILE_NAME_CHARACTERS = 100,
    FILE_NAME_SIZE = 4 * FILE_NAME_CHARACTERS + 1,
};

/* Writes a numbered file name, such as `001_民事起诉状.pdf`. `title` is UTF-8, and `number`
 * replaces any two-digit prefix of it. The media type's extension is added if missing; with an
 * unknown type ("") the title keeps its own. Forbidden and invisible characters become '_', and an
 * overlong name is cut before its extension. */
void safe_numbered_file_name(int number, struct bytes title, const char *media_type,
                             char out[FILE_NAME_SIZE]);
/* Writes a folder's name: the title, cut to fit, with forbidden and invisible characters replaced
 * by '_'. */
void safe_folder_name_from_title(struct bytes title, char out[FILE_NAME_SIZE]);
