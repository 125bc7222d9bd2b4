#include "robot/browser_folders.h"

#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "host/file.h"
#include "host/folder_list.h"
#include "host/path_text.h"

enum { FOLDER_MODE = 0700, REMOVE_TRIES = 40, MB = 1024 * 1024, FREE_SPACE_MB = 50 };

static enum gz_err recreate_empty_folder(const char *folder, const char *name, char *out)
{
    char path[PATH_MAX], *whole;
    TRY(path_join(folder, name, path, sizeof path));
    TRY(folder_remove(path));
    TRY(folder_make(path, FOLDER_MODE));
    whole = realpath(path, NULL);
    if (whole == NULL) return GZ_IO;
    const int n = snprintf(out, BROWSER_PATH_MAX, "%s", whole);
    free(whole);
    return n < BROWSER_PATH_MAX ? GZ_OK : GZ_LIMIT;
}

enum gz_err browser_folders_make(const char *folder, char *profile, char *downloads)
{
    TRY(recreate_empty_folder(folder, "profile", profile));
    return recreate_empty_folder(folder, "downloads", downloads);
}

/* Removes the profile and download folders. Retries, because a killed browser may still write files
 * while it exits. */
void browser_folders_remove(const char *folder)
{
    static const char *const names[] = {"profile", "downloads"};
    char                     path[PATH_MAX];
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        if (path_join(folder, names[i], path, sizeof path) != GZ_OK) continue;
        for (int tries = 0; tries < REMOVE_TRIES && access(path, F_OK) == 0; tries++) {
            const struct timespec pause = {0, tries == 0 ? 0 : 50 * 1000 * 1000};
            (void)nanosleep(&pause, NULL);
            (void)!folder_remove(path);
        }
    }
}

bool browser_has_disk_space(const char *folder, struct buf *why)
{
    struct statvfs s;
    if (statvfs(folder, &s) != 0) return true; /* A later write will report the real error. */
    const uint64_t left_mb = (uint64_t)s.f_bavail * s.f_frsize / MB;
    if (left_mb >= FREE_SPACE_MB) return true;
    (void)buf_addf(why, "磁盘空间不足：%s 所在的磁盘仅剩 %llu MB，机器人至少需要 %d MB。请释放空间",
                   folder, (unsigned long long)left_mb, FREE_SPACE_MB);
    return false;
}

enum gz_err browser_downloads_clear(const char *downloads, struct timespec *cleared_at)
{
    struct stat s;
    TRY(folder_remove(downloads));
    TRY(folder_make(downloads, FOLDER_MODE));
    if (stat(downloads, &s) != 0) return GZ_IO;
    *cleared_at = s.st_mtim;
    return GZ_OK;
}

/* Chromium downloads into a .crdownload file and renames it when it is complete. */
static int is_finished_download_entry(const struct dirent *entry)
{
    const char *dot = strrchr(entry->d_name, '.');
    if (entry->d_name[0] == '.') return 0;
    return dot == NULL || strcmp(dot, ".crdownload") != 0;
}

static int is_not_dot_entry(const struct dirent *entry)
{
    return strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
}

bool browser_find_finished_download(const char *downloads, struct buf *path, struct buf *name)
{
    DEFER(folder_list_fini) struct folder_list whole = {0};
    DEFER(folder_list_fini) struct folder_list all = {0};
    char                                       text[PATH_TEXT_NAME_SIZE], full[PATH_MAX];
    struct stat                                s;
    if (folder_list_read(downloads, is_finished_download_entry, &whole) != GZ_OK || whole.n == 0)
        return false;
    /* Chromium creates an empty file with the final name before the download ends, so the download
     * is complete only when no partial file is left. */
    if (folder_list_read(downloads, is_not_dot_entry, &all) != GZ_OK || all.n != whole.n)
        return false;
    if (path_join(downloads, whole.entries[0]->d_name, full, sizeof full) != GZ_OK) return false;
    if (stat(full, &s) != 0 || s.st_size == 0) return false;
    path->n = name->n = 0;
    return buf_add(path, (struct bytes){(uint8_t *)full, strlen(full) + 1}) == GZ_OK &&
           buf_add_str(name, path_text(whole.entries[0]->d_name, text, sizeof text)) == GZ_OK &&
           buf_add_byte(name, 0) == GZ_OK;
}

uint64_t browser_download_size(const char *downloads)
{
    DEFER(folder_list_fini) struct folder_list all = {0};
    char                                       path[PATH_MAX];
    struct stat                                s;
    uint64_t                                   size = 0;
    if (folder_list_read(downloads, is_not_dot_entry, &all) != GZ_OK) return 0;
    for (int i = 0; i < all.n; i++)
        if (path_join(downloads, all.entries[i]->d_name, path, sizeof path) == GZ_OK &&
            stat(path, &s) == 0)
            size += (uint64_t)s.st_size;
    return size;
}

bool browser_download_was_dropped(const char *downloads, struct timespec cleared_at)
{
    DEFER(folder_list_fini) struct folder_list all = {0};
    struct stat                                s;
    if (stat(downloads, &s) != 0 ||
        (s.st_mtim.tv_sec == cleared_at.tv_sec && s.st_mtim.tv_nsec == cleared_at.tv_nsec))
        return false;
    return folder_list_read(downloads, is_not_dot_entry, &all) == GZ_OK && all.n == 0;
}

bool browser_runs_as_root(void)
{
    return geteuid() == 0;
}

bool browser_find_headless_shell(const char *program, char *out)
{
    const int n = snprintf(out, BROWSER_PATH_MAX, "%s-headless-shell", program);
    return n < BROWSER_PATH_MAX && access(out, X_OK) == 0;
}
