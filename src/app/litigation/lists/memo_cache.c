#include "app/litigation/lists/memo_cache.h"

#include <stdlib.h>
#include <string.h>

#include "app/loan/loan_memo_masking.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "store/evidence/matter.h"
#include "store/litigation/suit_table.h"

void memo_cache_fini(struct memo_cache *c)
{
    POOL_EACH(one, *c) pool_fini(&one->pool);
    free(c->all);
    *c = (struct memo_cache){0};
}

/* Returns the loan's index, or the index at which to insert it. */
static size_t index_of_memos(const struct memo_cache *c, int64_t loan_id)
{
    size_t at = 0;
    for (size_t end = c->n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (c->all[middle].loan_id < loan_id) at = middle + 1;
        else end = middle;
    }
    return at;
}

void memo_cache_forget(struct memo_cache *c, int64_t loan_id)
{
    const size_t at = index_of_memos(c, loan_id);
    if (at == c->n || c->all[at].loan_id != loan_id || c->all[at].is_stale) return;
    pool_fini(&c->all[at].pool);
    c->all[at] = (struct cached_memos){loan_id, .is_stale = true};
    c->stale_n++;
}

static enum gz_err note_changed_loan(struct memo_cache *c, int64_t loan_id)
{
    const size_t at = index_of_memos(c, loan_id);
    if (at == c->n || c->all[at].loan_id != loan_id) {
        if (c->n == c->cap) {
            const size_t         cap = c->cap == 0 ? 1024 : 2 * c->cap;
            struct cached_memos *all = reallocarray(c->all, cap, sizeof *all);
            if (all == NULL) return GZ_MEMORY;
            c->all = all;
            c->cap = cap;
        }
        memmove(&c->all[at + 1], &c->all[at], (c->n++ - at) * sizeof *c->all);
        c->all[at] = (struct cached_memos){.loan_id = loan_id};
    }
    memo_cache_forget(c, loan_id);
    return GZ_OK;
}

static enum gz_err note_changed_loans(struct memo_cache *c, struct db *db)
{
    DEFER(buf_fini) struct buf ids = {0};
    struct memo_changes        seen = c->seen;
    TRY(loan_memo_row_list_changed_loans(db, &seen, &ids));
    const int64_t *all = (const void *)ids.p;
    for (size_t i = 0; i < ids.n / sizeof *all; i++) TRY(note_changed_loan(c, all[i]));
    c->seen = seen;
    return GZ_OK;
}

static void add_memo_text(struct memory_pool *pool, struct memo_texts *list, const char *text)
{
    const char *copy = pool_copy_string(pool, bytes_str(text));
    POOL_APPEND(pool, *list, &copy);
}

static enum gz_err add_key_of_suit(void *memos, const struct suit *s)
{
    struct cached_memos *to = memos;
    add_memo_text(&to->pool, &to->keys, s->reference);
    return GZ_OK;
}

static enum gz_err join_current_memos(const struct loan_memos *memos, struct buf *out)
{
    POOL_EACH(memo, *memos)
        if (loan_memo_is_current(memo)) TRY(buf_add_all(out, out->n > 0 ? "，" : "", memo->text));
    return GZ_OK;
}

/* Leaves *out empty if the loan has no memo in force. */
static enum gz_err read_memos_of_loan(const struct bank *bank, struct db *db,
                                      struct cached_memos *out)
{
    DEFER(loan_memos_fini) struct loan_memos memos = {0};
    DEFER(wiped_buf_fini) struct buf         text = {0}, masked = {0};
    struct matter                            loan;
    TRY(loan_memos_read(bank, db, out->loan_id, &memos));
    TRY(join_current_memos(&memos, &text));
    if (text.n == 0) return GZ_OK;
    TRY(loan_memos_mask(bank, db, out->loan_id, &memos));
    TRY(join_current_memos(&memos, &masked));
    TRY(matter_get_id(db, out->loan_id, &loan));
    add_memo_text(&out->pool, &out->keys, loan.handle);
    TRY(suit_list_of_loan(db, out->loan_id, add_key_of_suit, out));
    POOL_EACH(memo, memos)
        if (loan_memo_is_current(memo) && memo->label[0] != 0)
            add_memo_text(&out->pool, &out->labels, memo->label);
    out->text = pool_copy_string(&out->pool, buf_bytes(&text));
    out->masked_text = bytes_eq(buf_bytes(&masked), buf_bytes(&text))
                           ? out->text
                           : pool_copy_string(&out->pool, buf_bytes(&masked));
    return pool_check_for_failed_allocation(&out->pool);
}

/* A destroyed or damaged loan is left empty, so that it does not hide the others. */
static enum gz_err refresh_memos_of_loan(const struct bank *bank, struct db *db,
                                         struct cached_memos *one)
{
    struct cached_memos made = {.loan_id = one->loan_id};
    const enum gz_err   e = read_memos_of_loan(bank, db, &made);
    if (e != GZ_OK) pool_fini(&made.pool);
    if (e != GZ_OK && e != GZ_ERASED && e != GZ_CORRUPT && e != GZ_MISSING) return e;
    *one = e == GZ_OK ? made : (struct cached_memos){.loan_id = one->loan_id};
    return GZ_OK;
}

enum gz_err memo_cache_refresh(struct memo_cache *c, const struct bank *bank, struct db *db,
                               int64_t until_ms, bool *has_more)
{
    TRY(note_changed_loans(c, db));
    for (size_t i = 0; i < c->n && c->stale_n > 0; i++) {
        if (!c->all[i].is_stale) continue;
        TRY(refresh_memos_of_loan(bank, db, &c->all[i]));
        c->stale_n--;
        if (clock_monotonic_ms() >= until_ms) break;
    }
    *has_more = c->stale_n > 0;
    return GZ_OK;
}
