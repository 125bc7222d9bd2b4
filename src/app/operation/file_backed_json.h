/* A JSON object that a job holds in memory, with a copy in a file for the next start. The job keeps
 * working if the disk fails. */
#pragma once
#include <jansson.h>
#include <limits.h>

#include "base/err.h"

enum { KEPT_JSON_MAX = 16 * 1024 * 1024 };

struct file_backed_json {
    json_t *object;
    json_t *last_saved; /* the content last written to the file */
    char    path[PATH_MAX];
};
/* Loads the JSON object from the file folder/name. A missing or unreadable file gives an empty
 * object. GZ_LIMIT: the path is too long. */
enum gz_err file_backed_json_open(const char *folder, const char *name,
                                  struct file_backed_json *out);
void        file_backed_json_close(struct file_backed_json *k);
/* Writes the object if it has changed. After GZ_IO, the next call tries again. */
enum gz_err file_backed_json_save(struct file_backed_json *k);
/* Returns the field `name`, after replacing it with an empty object if it is not an object. NULL:
 * out of memory. */
json_t     *json_ensure_object_member(json_t *object, const char *name);
