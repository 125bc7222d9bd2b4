#include "app/operation/backup_reader.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>

#include "app/operation/backup_file_plan.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/error_text.h"
#include "host/file.h"

void backup_reader_fini(struct backup_reader *o)
{
    envelope_free(&o->envelope);
    json_decref(o->manifest);
    file_close(&o->fd);
}

static enum gz_err report_unusable_backup(const struct backup_reader *o, enum gz_err e,
                                          const char *reason, struct buf *why)
{
    return refusef(why, e, "%s：%s", o->path, reason);
}

enum gz_err backup_reader_read_label(struct backup_reader *o, const char *path, struct buf *why)
{
    o->path = path;
    o->fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (o->fd < 0)
        return report_unusable_backup(o, GZ_MISSING,
                                      errno == ENOENT ? "文件不存在" : "无权读取或读取失败", why);
    const enum gz_err e = backup_label_read(o->fd, &o->label);
    if (e == GZ_OK) return GZ_OK;
    return report_unusable_backup(
        o, e, e == GZ_MALFORMED ? "不是 guzheng backup 写出的备份，或其开头已损坏" : error_text(e),
        why);
}

static enum gz_err report_wrong_backup_key(const struct backup_reader *o, struct buf *why)
{
    struct envelope_header head;
    char                   id[2 * KEY_ID_SIZE + 1];
    TRY(envelope_read_header(o->fd, BACKUP_KIND, &head));
    TRY(buf_addf(why, "%s：该私钥无法解密此备份。可解密的是", o->path));
    for (size_t i = 0; i < head.keys_n; i++) {
        text_to_hex(BYTES_OF(head.keys[i].id), id);
        TRY(buf_addf(why, " %s+%s", head.keys[i].name, id));
    }
    return GZ_DENIED;
}

static const char altered[] = "内容已损坏或被改动：请用另一份副本，或前一个备份";

enum gz_err backup_reader_unlock(struct backup_reader *o, const struct envelope_decryption_key *by,
                                 struct buf *why)
{
    const enum gz_err e = envelope_open_for_decryption(o->fd, BACKUP_KIND, by, &o->envelope);
    if (e == GZ_OK) return GZ_OK;
    if (e == GZ_DENIED && by->key != NULL) return report_wrong_backup_key(o, why);
    if (e == GZ_DENIED)
        return report_unusable_backup(
            o, e, "本进程的主密钥无法解密该备份：不是本进程的备份，或已被改动", why);
    return report_unusable_backup(o, e, e == GZ_MISMATCH ? altered : error_text(e), why);
}

static enum gz_err check_unpack_space(const struct backup_reader *o, const char *folder)
{
    DEFER(file_close) int fd = -1;
    struct stat           st;
    if (fstat(o->fd, &st) != 0 || file_open(folder, O_RDONLY | O_DIRECTORY, 0, &fd) != GZ_OK)
        return GZ_IO;
    return backup_check_free_space(fd, (uint64_t)st.st_size);
}

enum gz_err backup_reader_unpack(struct backup_reader *o, const char *folder,
                                 const _Atomic bool *is_stopping, struct buf *why)
{
    enum gz_err e = check_unpack_space(o, folder);
    if (e == GZ_OK) e = backup_unpack(o->envelope, &o->label, folder, is_stopping, &o->content);
    if (e == GZ_OK) e = backup_manifest_read(folder, &o->manifest);
    switch (e) {
    case GZ_OK: return GZ_OK;
    case GZ_MISSING: return report_unusable_backup(o, e, "文件不完整，末尾缺失：请重新复制", why);
    case GZ_MISMATCH: return report_unusable_backup(o, e, altered, why);
    case GZ_LIMIT: TRY(buf_addf(why, "%s 的磁盘无法容纳该备份：请释放空间", folder)); return e;
    case GZ_IO: TRY(buf_addf(why, "读取备份或写入 %s 时出错：请检查磁盘", folder)); return e;
    default: return report_unusable_backup(o, e, error_text(e), why);
    }
}
