#include "app/evidence/unmatched_records_csv.h"

#include <limits.h>
#include <unistd.h>

#include "app/evidence/result_file.h"
#include "app/loan/find_unmatched_loan_records.h"
#include "host/file.h"

static enum gz_err add_unmatched_csv_row(const struct unmatched_loan_record *s, struct buf *text)
{
    const struct unmatched_record_message *message = unmatched_record_message_of(s->reason);
    const char *const cells[] = {s->origin.source, s->origin.batch, s->origin.number, message->code,
                                 message->explanation};
    if (text->n == 0) TRY(buf_add_str(text, "\xef\xbb\xbf来源,文件,事件编号,代码,说明,办法\r\n"));
    for (size_t i = 0; i < COUNT_OF(cells); i++)
        TRY(result_file_add_cell(text, bytes_str(cells[i]), ","));
    return result_file_add_cell(text, bytes_str(message->remedy), "\r\n");
}

static enum gz_err add_unmatched_csv_rows(struct db *db, int64_t until_ms, struct buf *text)
{
    struct unmatched_record_filter q = {.until_ms = until_ms};
    struct unmatched_loan_record   s;
    for (size_t n = 0; n < UNMATCHED_FILE_ROWS_MAX; q.after_id = s.record_id) {
        const enum gz_err e = unmatched_record_next(db, &q, &s);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        if (s.origin.batch[0] == 0) continue;
        TRY(add_unmatched_csv_row(&s, text));
        n++;
    }
    return GZ_OK;
}

enum gz_err unmatched_records_csv_write(struct db *db, const char *folder, int64_t until_ms)
{
    DEFER(buf_fini) struct buf text = {0}, before = {0};
    char                       path[PATH_MAX];
    TRY(path_join(folder, "strays.csv", path, sizeof path));
    TRY(add_unmatched_csv_rows(db, until_ms, &text));
    if (text.n == 0) return access(path, F_OK) != 0 || unlink(path) == 0 ? GZ_OK : GZ_IO;
    if (file_read(path, text.n, &before) == GZ_OK && bytes_eq(buf_bytes(&before), buf_bytes(&text)))
        return GZ_OK;
    return file_replace(path, buf_bytes(&text), RESULT_MODE);
}
