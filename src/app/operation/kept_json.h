/* A JSON object that a job holds in memory, with a copy in a file for the next start. The job goes
 * on where the disk fails. */
#pragma once
#include <jansson.h>
#include <limits.h>

#include "base/err.h"

enum { KEPT_JSON_MAX = 16 * 1024 * 1024 };

struct kept_json {
    json_t *object;
    json_t *saved; /* what the file has */
    char    path[PATH_MAX];
};
/* A file that is missing, or cannot be read, gives an empty object. GZ_LIMIT: the path's length. */
enum gz_err kept_json_open(const char *folder, const char *name, struct kept_json *out);
void        kept_json_close(struct kept_json *k);
/* Writes it if it has changed. GZ_IO: the next call tries again. */
enum gz_err kept_json_save(struct kept_json *k);
/* The member of this name, made an empty object first if it is no object. NULL without memory. */
json_t     *kept_json_member(json_t *object, const char *name);
