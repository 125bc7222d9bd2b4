#include "app/operation/backup_status_file.h"

#include <stdio.h>
#include <stdlib.h>

#include "host/file.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define STATE_FILE "backup-state.json"
#define COPY_FILE  "backup-copy.json"
enum { STATE_MAX = 4096, FILE_MODE = 0600 };

static void copy_json_string_member(const json_t *state, const char *name, char *out, size_t size)
{
    const char *text = json_string_value(json_object_get(state, name));
    (void)snprintf(out, size, "%s", text == NULL ? "" : text);
}

static json_t *read_json_file(const char *folder, const char *name)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[BACKUP_PATH_SIZE];
    if (path_join(folder, name, path, sizeof path) != GZ_OK ||
        file_read(path, STATE_MAX, &text) != GZ_OK)
        return NULL;
    return json_parse(buf_bytes(&text));
}

static enum gz_err write_json_file(const char *folder, const char *name, const json_t *j)
{
    char path[BACKUP_PATH_SIZE];
    TRY(path_join(folder, name, path, sizeof path));
    char *text = json_dumps(j, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = file_replace(path, bytes_str(text), FILE_MODE);
    free(text);
    return e;
}

void backup_state_read(const char *folder, struct backup_state *out)
{
    DEFER(json_unref) json_t *j = read_json_file(folder, STATE_FILE);
    *out = (struct backup_state){.first_start_s = json_member_int(j, "first"),
                                 .made_s = json_member_int(j, "made"),
                                 .generation = (uint64_t)json_member_int(j, "generation"),
                                 .folder_backup_s = json_member_int(j, "shelved"),
                                 .folder_backup_generation =
                                     (uint64_t)json_member_int(j, "shelved_generation"),
                                 .tested_s = json_member_int(j, "tested"),
                                 .tested_backup_made_ms = json_member_int(j, "proved_ms")};
    copy_json_string_member(j, "name", out->name, sizeof out->name);
    copy_json_string_member(j, "sum", out->checksum, sizeof out->checksum);
    copy_json_string_member(j, "settings", out->config_hash, sizeof out->config_hash);
    copy_json_string_member(j, "shelf", out->backup_folder_id, sizeof out->backup_folder_id);
    out->is_backup_folder_gone = json_member_bool(j, "shelf_is_gone");
    out->is_on_data_disk = json_member_bool(j, "shelf_is_on_data_disk");
    out->has_master_keys = json_member_bool(j, "shelf_has_master_keys");
    out->is_damaged = json_member_bool(j, "shelf_is_damaged");
}

enum gz_err backup_state_write(const char *folder, const struct backup_state *s)
{
    DEFER(json_unref) json_t *j = JSON_OBJECT_OF(
        PUT("first", s->first_start_s), PUT("made", s->made_s), PUT("generation", s->generation),
        PUT("name", s->name), PUT("sum", s->checksum), PUT("shelved", s->folder_backup_s),
        PUT("shelved_generation", s->folder_backup_generation), PUT("tested", s->tested_s),
        PUT("proved_ms", s->tested_backup_made_ms), PUT("settings", s->config_hash),
        PUT("shelf", s->backup_folder_id), PUT("shelf_is_on_data_disk", s->is_on_data_disk),
        PUT("shelf_is_gone", (bool)((int)s->is_backup_folder_gone)),
        PUT("shelf_has_master_keys", s->has_master_keys), PUT("shelf_is_damaged", s->is_damaged));
    return write_json_file(folder, STATE_FILE, j);
}

struct backup_copy backup_copy_read(const char *folder)
{
    DEFER(json_unref) json_t *j = read_json_file(folder, COPY_FILE);
    return (struct backup_copy){json_member_int(j, "made"),
                                (uint64_t)json_member_int(j, "generation")};
}

enum gz_err backup_copy_write(const char *folder, const struct backup_copy *copy)
{
    DEFER(json_unref) json_t *j =
        JSON_OBJECT_OF(PUT("made", copy->made_s), PUT("generation", copy->generation));
    return write_json_file(folder, COPY_FILE, j);
}
