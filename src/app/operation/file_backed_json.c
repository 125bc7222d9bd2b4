#include "app/operation/file_backed_json.h"

#include "host/file.h"
#include "host/host.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

enum { KEPT_MODE = 0600 };

enum gz_err file_backed_json_open(const char *folder, const char *name,
                                  struct file_backed_json *out)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(path_join(folder, name, out->path, sizeof out->path));
    const enum gz_err e = file_read(out->path, KEPT_JSON_MAX, &text);
    out->object = e == GZ_OK ? json_parse(buf_bytes(&text)) : NULL;
    if (!json_is_object(out->object)) {
        if (e != GZ_MISSING)
            log_line(LOG_WARNING, "alarms", "unreadable, begun anew file=%s", name);
        json_decref(out->object);
        out->object = json_object();
    }
    return json_assign_or_fail_if_null(&out->last_saved, json_deep_copy(out->object));
}

void file_backed_json_close(struct file_backed_json *k)
{
    json_decref(k->object);
    json_decref(k->last_saved);
    k->object = k->last_saved = NULL;
}

enum gz_err file_backed_json_save(struct file_backed_json *k)
{
    DEFER(buf_fini) struct buf text = {0};
    if (json_equal(k->object, k->last_saved)) return GZ_OK;
    TRY(json_add_text(k->object, &text));
    TRY(file_replace(k->path, buf_bytes(&text), KEPT_MODE));
    json_decref(k->last_saved);
    k->last_saved = json_deep_copy(k->object);
    return GZ_OK;
}

json_t *json_ensure_object_member(json_t *object, const char *name)
{
    if (!json_is_object(json_object_get(object, name)))
        (void)json_object_set_new(object, name, json_object());
    return json_object_get(object, name);
}
