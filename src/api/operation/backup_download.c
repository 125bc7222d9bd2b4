#include "api/operation/backup_download.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "api/content_disposition.h"
#include "app/operation/backup_status_file.h"
#include "base/refusal.h"
#include "host/file.h"
#include "host/host.h"

struct download {
    int                 fd;
    uint64_t            size, sent;
    const char         *data_folder;
    struct backup_label label;
    uint8_t             piece[HTTP_PIECE_SIZE];
};

static void download_free(struct download **d)
{
    if (*d != NULL) file_close(&(*d)->fd);
    free(*d);
}

static enum gz_err read_next_piece(void *ctx, struct bytes *piece)
{
    struct download *d = ctx;
    const size_t     n = d->size - d->sent < sizeof d->piece ? d->size - d->sent : sizeof d->piece;
    TRY(file_read_all(d->fd, d->piece, n, d->sent));
    d->sent += n;
    *piece = (struct bytes){d->piece, n};
    return GZ_OK;
}

static void end_download(void *ctx)
{
    DEFER(download_free) struct download *d = ctx;
    const struct backup_copy              copy = {backup_made_at(&d->label).s, d->label.generation};
    if (d->sent == d->size && backup_copy_write(d->data_folder, &copy) != GZ_OK)
        log_line(LOG_WARNING, "backup", "a download cannot be noted");
}

enum gz_err backup_download_reply(struct page_call *call, const char *path, const char *data_folder)
{
    DEFER(download_free) struct download *d = calloc(1, sizeof *d);
    struct stat                           st;
    if (d == NULL) return GZ_MEMORY;
    d->fd = -1;
    if (file_open(path, O_RDONLY | O_NONBLOCK, 0, &d->fd) != GZ_OK || fstat(d->fd, &st) != 0 ||
        backup_label_read(d->fd, &d->label) != GZ_OK)
        return refuse(&call->why, GZ_CONFLICT, "最近的备份无法读取：请重新备份");
    d->size = (uint64_t)st.st_size;
    d->data_folder = data_folder;
    TRY(content_disposition_add_header(bytes_str(strrchr(path, '/') + 1), &call->reply->fields));
    call->reply->status = 200;
    call->reply->content_type = "application/octet-stream";
    call->reply->source = (struct http_source){d, d->size, read_next_piece, end_download};
    d = NULL;
    return GZ_OK;
}
