#include "app/operation/backup_config_hash.h"

#include <sys/stat.h>

#include "app/operation/backup_file_plan.h"
#include "base/text.h"
#include "host/file.h"
#include "host/folder_list.h"

enum { DEPTH_MAX = 8 };

static int is_not_hidden(const struct dirent *d)
{
    return d->d_name[0] != '.';
}

static void hash_file_tree_metadata(struct hasher *h, const char *path, const char *name,
                                    unsigned depth)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    char                                       below[BACKUP_PATH_SIZE];
    struct stat                                st;
    if (stat(path, &st) != 0) return;
    hasher_add(h, (struct bytes){(const uint8_t *)name, strlen(name) + 1});
    if (S_ISREG(st.st_mode)) {
        const int64_t facts[] = {st.st_size, st.st_mtim.tv_sec, st.st_mtim.tv_nsec};
        hasher_add(h, (struct bytes){(const uint8_t *)facts, sizeof facts});
    }
    if (!S_ISDIR(st.st_mode) || depth == DEPTH_MAX) return;
    (void)!folder_list_read(path, is_not_hidden, &list);
    for (int i = 0; i < list.n; i++)
        if (path_join(path, list.entries[i]->d_name, below, sizeof below) == GZ_OK)
            hash_file_tree_metadata(h, below, list.entries[i]->d_name, depth + 1);
}

void backup_config_hash_compute(const struct config *c, char out[BACKUP_CONFIG_HASH_SIZE])
{
    const struct config_source source = config_source(c);
    struct hasher              h;
    hasher_init(&h, SUITE_GM);
    hasher_add(&h, source.text);
    for (const struct config_row *r = source.rows; r < source.rows + source.rows_n; r++)
        if (r->type == CONFIG_PATH && backup_plan_is_config_file_setting(r->name))
            hash_file_tree_metadata(&h, config_text(c, r->name), r->name, 0);
    const struct hash stamp = hasher_end(&h);
    text_to_hex(BYTES_OF(stamp.b), out);
}
