/* A browser's two folders: its profile and its downloads. */
#pragma once
#include <time.h>

#include "base/buf.h"

enum { BROWSER_PATH_MAX = 4096 };

/* Creates empty folders for the browser's profile and downloads under `folder`, and writes their
 * absolute paths to buffers of BROWSER_PATH_MAX bytes. */
enum gz_err browser_folders_make(const char *folder, char *profile, char *downloads);
/* Removes the browser's profile and download folders with all their contents. */
void        browser_folders_remove(const char *folder);
/* Returns false, with the reason in *why, if the disk is so full that a browser would fail
 * unpredictably. */
bool        browser_has_disk_space(const char *folder, struct buf *why);
enum gz_err browser_downloads_clear(const char *downloads, struct timespec *cleared_at);
/* Returns true once a download is complete. *path receives its path and *name its name as UTF-8,
 * both NUL-terminated. */
bool     browser_find_finished_download(const char *downloads, struct buf *path, struct buf *name);
/* Returns the number of bytes downloaded so far. */
uint64_t browser_download_size(const char *downloads);
/* Returns true if a file has come and gone since the folder was cleared, however briefly. */
bool     browser_download_was_dropped(const char *downloads, struct timespec cleared_at);
bool     browser_runs_as_root(void);
/* Looks for Chromium's headless shell, a separate Debian package with the same engine that uses
 * half the processor time. If it is installed, returns true and writes its path to `out`
 * (BROWSER_PATH_MAX bytes). */
bool     browser_find_headless_shell(const char *program, char *out);
