#include "host/json_path.h"

#include <stdlib.h>
#include <string.h>

#include "host/json_ref.h"

static json_t *child_by_key_or_index(const json_t *parent, const char *path_segment,
                                     size_t segment_length)
{
    return json_is_array(parent) ? json_array_get(parent, strtoul(path_segment, NULL, 10))
                                 : json_object_getn(parent, path_segment, segment_length);
}

json_t *json_path_get(const json_t *root, const char *path)
{
    for (;;) {
        const size_t n = strcspn(path, "/");
        json_t      *child = child_by_key_or_index(root, path, n);
        if (path[n] == 0 || child == NULL) return child;
        root = child;
        path += n + 1;
    }
}

enum gz_err json_path_set(json_t *root, const char *path, json_t *value)
{
    DEFER(json_unref) json_t *owned = value;
    for (size_t n; path[n = strcspn(path, "/")] != 0; path += n + 1) {
        if (json_is_object(root) && child_by_key_or_index(root, path, n) == NULL)
            (void)json_object_setn_new(root, path, n, json_object());
        root = child_by_key_or_index(root, path, n);
    }
    if (!json_is_object(root)) return GZ_MALFORMED;
    return json_object_set(root, path, owned) == 0 ? GZ_OK : GZ_MEMORY;
}
