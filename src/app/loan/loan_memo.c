#include "app/loan/loan_memo.h"

#include <stdio.h>
#include <string.h>

#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"
#include "store/litigation/loan_memo_table.h"

enum { SEAL_NAME_SIZE = 48 };
#define DAMAGED_TEXT "（本条备注已损坏，无法读取）"

void loan_memos_fini(struct loan_memos *memos)
{
    pool_fini(&memos->pool);
}

const struct loan_memo *loan_memos_find_value(const struct loan_memos *memos, const char *label,
                                              const struct loan_memo *after)
{
    POOL_EACH(memo, *memos)
        if (label[0] != 0 && (after == NULL || memo > after) && strcmp(memo->label, label) == 0)
            return memo;
    return NULL;
}

/* The author and the time are authenticated with the text, so the row needs no checksum. */
static struct bytes seal_name_of_memo(const struct loan_memo_row *row, char out[SEAL_NAME_SIZE])
{
    (void)snprintf(out, SEAL_NAME_SIZE, "memo %lld %lld", (long long)row->author_id,
                   (long long)row->at_ms);
    return bytes_str(out);
}

/* The plain text is the label, a zero byte, and the text. An edit ends with another zero byte. */
enum gz_err loan_memo_add(const struct bank *bank, struct db *db, int64_t loan_id,
                          const struct loan_memo *memo)
{
    DEFER(wiped_buf_fini) struct buf plain = {0}, sealed = {0};
    struct loan_memo_row row = {0, loan_id, memo->author_id, .at_ms = memo->at_ms,
                                .due_day =
                                    date_is_known(memo->due_on) ? date_to_days(memo->due_on) : 0};
    char                 name[SEAL_NAME_SIZE];
    TRY(buf_add_str(&plain, memo->label));
    TRY(buf_add_byte(&plain, 0));
    TRY(buf_add_str(&plain, memo->text));
    if (memo->is_edit) TRY(buf_add_byte(&plain, 0));
    TRY(loan_text_encrypt(bank, db, loan_id, seal_name_of_memo(&row, name), buf_bytes(&plain),
                          &sealed));
    row.sealed = buf_bytes(&sealed);
    return loan_memo_row_add(db, &row);
}

struct memo_reader {
    const struct bank *bank;
    struct db         *db;
    struct loan_memos *out;
};

static enum gz_err decrypt_memo(void *ctx, const struct loan_memo_row *row)
{
    const struct memo_reader        *x = ctx;
    DEFER(wiped_buf_fini) struct buf plain = {0};
    struct memory_pool              *pool = &x->out->pool;
    struct loan_memo                 memo = {row->id, row->author_id, row->at_ms,
                                             "",      DAMAGED_TEXT,   .is_done = row->is_done};
    char                             name[SEAL_NAME_SIZE];
    const struct bytes               about = seal_name_of_memo(row, name);

    const enum gz_err e =
        loan_text_decrypt(x->bank, x->db, row->matter_id, about, row->sealed, &plain);
    if (e != GZ_CORRUPT) TRY(e);
    const size_t end = bytes_find(buf_bytes(&plain), 0);
    if (e == GZ_OK && end < plain.n) {
        memo.is_edit = end + 1 < plain.n && plain.p[plain.n - 1] == 0;
        memo.label = pool_copy_string(pool, bytes_slice(buf_bytes(&plain), 0, end));
        memo.text =
            pool_copy_string(pool, bytes_slice(buf_bytes(&plain), end + 1, plain.n - memo.is_edit));
    }
    if (row->due_day != 0) memo.due_on = date_of_days(row->due_day);
    memo.is_superseded = loan_memos_find_value(x->out, memo.label, NULL) != NULL;
    POOL_APPEND(pool, *x->out, &memo);
    return pool_check_for_failed_allocation(pool);
}

enum gz_err loan_memos_read(const struct bank *bank, struct db *db, int64_t loan_id,
                            struct loan_memos *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    return loan_memo_row_list(db, loan_id, decrypt_memo, &(struct memo_reader){bank, db, out});
}
