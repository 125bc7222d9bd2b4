#include "app/operation/backup_journal_file.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/wiped_buf.h"
#include "host/file.h"

#define SUFFIX ".journal"

enum {
    FILE_MODE = 0600,
    DIGITS = 12,
    LINK_SIZE = 8 + JOURNAL_ID_SIZE,
    HEAD_SIZE = 1 + 2 * LINK_SIZE + 8,
    ENTRY_PREFIX_SIZE = 1 + 1 + 8, /* the type, index and number that start each entry */
    WRITE_EVERY = 512 * 1024,
    SYNC_EVERY = 16 * 1024 * 1024,
};

enum gz_err backup_journal_file_path(const char *folder, uint64_t number, char out[PATH_MAX])
{
    const int n = snprintf(out, PATH_MAX, "%s/%0*" PRIu64 SUFFIX, folder, DIGITS, number);
    return n < PATH_MAX ? GZ_OK : GZ_LIMIT;
}

static int is_journal_file(const struct dirent *e)
{
    return strspn(e->d_name, "0123456789") == DIGITS && strcmp(e->d_name + DIGITS, SUFFIX) == 0;
}

enum gz_err backup_journal_list_files(const char *folder, struct folder_list *out)
{
    return folder_list_read(folder, is_journal_file, out);
}

uint64_t backup_journal_file_parse_number(const struct dirent *e)
{
    return strtoull(e->d_name, NULL, 10);
}

void backup_journal_file_close(struct backup_journal_file *f)
{
    file_close(&f->fd);
    envelope_free(&f->envelope);
    wiped_buf_fini(&f->plain);
    buf_fini(&f->sealed);
    *f = (struct backup_journal_file){.fd = -1};
}

static bool entry_type_has_path(enum backup_journal_entry_type type)
{
    return type == JOURNAL_FILE || type == JOURNAL_FOLDER || type == JOURNAL_REMOVED;
}

/* --- writing a journal file ------------------------------------------------------------------- */

static void encode_journal_file_identity(const struct incremental_backup_file_identity *l,
                                         uint8_t out[LINK_SIZE])
{
    write_be64(out, l->number);
    memcpy(out + 8, l->secret_id, JOURNAL_ID_SIZE);
}

enum gz_err backup_journal_file_create(struct backup_journal_file *f, const char *folder,
                                       const char *owner, const struct envelope_recipients *readers)
{
    char    path[PATH_MAX];
    uint8_t head[HEAD_SIZE] = {'H'};
    encode_journal_file_identity(&f->head.identity, head + 1);
    encode_journal_file_identity(&f->head.previous, head + 1 + LINK_SIZE);
    write_be64(head + HEAD_SIZE - 8, f->head.previous_length);
    TRY(envelope_begin_encryption(readers, JOURNAL_KIND, owner, &f->envelope, &f->sealed));
    TRY(envelope_encrypt_piece(f->envelope, BYTES_OF(head), ENVELOPE_NOT_LAST, &f->sealed));
    TRY(backup_journal_file_path(folder, f->head.identity.number, path));
    TRY(file_open(path, O_WRONLY | O_CREAT | O_EXCL, FILE_MODE, &f->fd));
    copy_file_owner_if_root(f->fd, folder);
    return folder_sync(folder);
}

static enum gz_err write_encrypted_entries(struct backup_journal_file *f)
{
    TRY(file_write_all(f->fd, f->sealed.p, f->sealed.n, f->written));
    f->written += f->sealed.n;
    f->sealed.n = 0;
    return GZ_OK;
}

enum gz_err backup_journal_file_sync(struct backup_journal_file *f)
{
    TRY(write_encrypted_entries(f));
    TRY(file_sync(f->fd));
    f->synced = f->written;
    return GZ_OK;
}

enum gz_err backup_journal_file_append_entry(struct backup_journal_file        *f,
                                             const struct backup_journal_entry *e)
{
    uint8_t prefix[ENTRY_PREFIX_SIZE] = {(uint8_t)e->type, (uint8_t)e->source_index}, mode[2];
    write_be64(prefix + 2, e->offset_size_or_time);
    write_be16(mode, (uint16_t)e->mode);
    f->plain.n = 0;
    TRY(buf_add(&f->plain, BYTES_OF(prefix)));
    if (entry_type_has_path(e->type)) {
        TRY(buf_add(&f->plain, BYTES_OF(mode)));
        TRY(buf_add_str(&f->plain, e->name));
        TRY(buf_add_byte(&f->plain, 0));
    }
    TRY(buf_add(&f->plain, e->content));
    TRY(envelope_encrypt_piece(f->envelope, buf_bytes(&f->plain), ENVELOPE_NOT_LAST, &f->sealed));
    if (f->sealed.n < WRITE_EVERY) return GZ_OK;
    return f->written - f->synced < SYNC_EVERY ? write_encrypted_entries(f)
                                               : backup_journal_file_sync(f);
}

/* --- reading a journal file ------------------------------------------------------------------- */

static void decode_journal_file_identity(const uint8_t                            wire[LINK_SIZE],
                                         struct incremental_backup_file_identity *out)
{
    out->number = read_be64(wire);
    memcpy(out->secret_id, wire + 8, JOURNAL_ID_SIZE);
}

/* Whether the file was cut off inside its encryption header, which ends with an empty line. */
static bool is_truncated_in_header(int fd)
{
    uint8_t     text[ENVELOPE_HEAD_MAX];
    struct stat s;
    if (fstat(fd, &s) != 0 || s.st_size >= (off_t)sizeof text) return false;
    const size_t n = (size_t)s.st_size;
    return file_read_all(fd, text, n, 0) == GZ_OK && memmem(text, n, "\n\n", 2) == NULL;
}

enum gz_err backup_journal_file_open(struct backup_journal_file *f, const char *path,
                                     const struct unwrap_key *key)
{
    struct bytes head;
    if (file_open(path, O_RDONLY | O_NONBLOCK, 0, &f->fd) != GZ_OK) return GZ_IO;
    if (is_truncated_in_header(f->fd)) return GZ_MISSING;
    TRY(envelope_open_for_decryption(f->fd, JOURNAL_KIND,
                                     &(struct envelope_decryption_key){.key = key}, &f->envelope));
    TRY(envelope_read_next_piece(f->envelope, &head));
    if (head.n != HEAD_SIZE || head.p[0] != 'H') return GZ_MALFORMED;
    decode_journal_file_identity(head.p + 1, &f->head.identity);
    decode_journal_file_identity(head.p + 1 + LINK_SIZE, &f->head.previous);
    f->head.previous_length = read_be64(head.p + HEAD_SIZE - 8);
    return GZ_OK;
}

static enum gz_err decode_entry_path_and_mode(struct backup_journal_entry *e)
{
    if (e->content.n < 2) return GZ_MALFORMED;
    const struct bytes rest = bytes_slice(e->content, 2, e->content.n);
    const size_t       n = bytes_find(rest, 0);
    if (n == 0 || n == rest.n || e->source_index >= JOURNAL_ROOTS) return GZ_MALFORMED;
    e->mode = read_be16(e->content.p) & 0700;
    e->name = (const char *)rest.p;
    e->content = bytes_slice(rest, n + 1, rest.n);
    const bool leads_out = e->name[0] == '/' || e->name[0] == '.' || strstr(e->name, "/.") != NULL;
    return leads_out ? GZ_MALFORMED : GZ_OK;
}

enum gz_err backup_journal_file_read_next_entry(struct backup_journal_file  *f,
                                                struct backup_journal_entry *out)
{
    struct bytes piece;
    TRY(envelope_read_next_piece(f->envelope, &piece));
    if (piece.n < ENTRY_PREFIX_SIZE) return GZ_MALFORMED;
    *out = (struct backup_journal_entry){.type = (enum backup_journal_entry_type)piece.p[0],
                                         .source_index = piece.p[1],
                                         .offset_size_or_time = read_be64(piece.p + 2),
                                         .content = bytes_slice(piece, ENTRY_PREFIX_SIZE, piece.n)};
    if (entry_type_has_path(out->type)) return decode_entry_path_and_mode(out);
    const bool is_known =
        out->type == JOURNAL_PAGE || out->type == JOURNAL_SIZE || out->type == JOURNAL_END;
    return is_known && out->source_index < WAL_TAIL_FILES ? GZ_OK : GZ_MALFORMED;
}
