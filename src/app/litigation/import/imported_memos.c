#include "app/litigation/import/imported_memos.h"

#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/sheet_cells.h"
#include "app/loan/loan_memo.h"
#include "base/wiped_buf.h"
#include "compliance/personal_numbers.h"
#include "store/litigation/loan_memo_table.h"

static bool has_whole_lines(const char *text, const char *lines)
{
    const size_t n = strlen(lines);
    for (const char *at = strstr(text, lines); at != NULL; at = strstr(at + 1, lines))
        if ((at == text || at[-1] == '\n') && (at[n] == 0 || at[n] == '\n')) return true;
    return false;
}

void imported_memos_add(struct imported_memos *memos, struct import_item *item, const char *label,
                        const char *text)
{
    DEFER(wiped_buf_fini) struct buf joined = {0};
    struct memory_pool              *pool = &item->pool;
    if (text[0] == 0) return;
    /* A memo without a label is a typed one, which an import must never replace. */
    if (label[0] == 0) label = "无列名";
    POOL_EACH(memo, *memos) {
        if (strcmp(memo->label, label) != 0) continue;
        if (has_whole_lines(memo->text, text)) return;
        pool->has_failed |= buf_add_all(&joined, memo->text, "\n", text) != GZ_OK;
        memo->text = pool_copy_string(pool, buf_bytes(&joined));
        return;
    }
    const struct imported_memo memo = {pool_copy_string(pool, bytes_str(label)),
                                       .text = pool_copy_string(pool, bytes_str(text))};
    POOL_APPEND(pool, *memos, &memo);
}

/* An export has masks in place of personal numbers, and importing it must not destroy those. */
static enum gz_err restore_masked_numbers(struct imported_memo *memo, const char *stored,
                                          struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (strchr(memo->text, '*') == NULL) return GZ_OK;
    TRY(personal_numbers_restore(bytes_str(memo->text), bytes_str(stored), &text));
    memo->text = pool_copy_string(pool, buf_bytes(&text));
    return GZ_OK;
}

static struct import_change conflict_of_shared_mask(struct memory_pool         *pool,
                                                    const struct imported_memo *memo,
                                                    const char                 *stored)
{
    return (struct import_change){.label = memo->label,
                                  .before = pool_copy_string(pool, bytes_str(stored)),
                                  .after = memo->text,
                                  .conflict = "有几个号码脱敏后相同，无法区分：请填写完整的号码"};
}

/* A ledger or an export that does not know of an edit yet has one of the values from the last
 * import on. */
static bool is_value_before_edit(const struct loan_memos *stored, const struct loan_memo *newest,
                                 const char *given)
{
    for (const struct loan_memo *old = newest; old != NULL && old->is_edit;) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        old = loan_memos_find_value(stored, old->label, old);
        if (old == NULL) return false;
        const bool is_restored =
            personal_numbers_restore(bytes_str(given), bytes_str(old->text), &text) == GZ_OK &&
            buf_add_byte(&text, 0) == GZ_OK;
        if (sheet_cells_are_alike(is_restored ? (const char *)text.p : given, old->text))
            return true;
    }
    return false;
}

/* With this mark the value differs even from a cell that repeats it, so that cell is stored. */
static const char *mark_as_typed(const char *text, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf marked = {0};
    pool->has_failed |= buf_add_all(&marked, text, text[0] == 0 ? "" : "（手工修改）") != GZ_OK;
    return pool_copy_string(pool, buf_bytes(&marked));
}

enum gz_err imported_memos_compare(struct imported_memos *memos, struct import_item *item,
                                   const struct litigation_context *l, int64_t loan_id)
{
    DEFER(loan_memos_fini) struct loan_memos stored = {0};
    size_t                                   kept_n = 0;
    struct {
        struct import_change *all;
        size_t                n;
    } conflicts = {0};
    if (memos->n == 0) return GZ_OK;
    TRY(loan_memos_read(l->bank, l->db, loan_id, &stored));
    POOL_EACH(memo, *memos) {
        const struct loan_memo *old = loan_memos_find_value(&stored, memo->label, NULL);
        struct import_value     in_force = {0};
        enum gz_err             restored = GZ_OK;
        if (is_value_before_edit(&stored, old, memo->text)) continue;
        if (old != NULL) {
            memo->follows_edit = old->is_edit;
            in_force = (struct import_value){old->text, SET_BY_IMPORT};
            memo->replaced_id = old->id;
            restored = restore_masked_numbers(memo, old->text, &item->pool);
        }
        if (restored == GZ_CONFLICT) {
            const struct import_change conflict =
                conflict_of_shared_mask(&item->pool, memo, in_force.text);
            POOL_APPEND(&item->pool, conflicts, &conflict);
            continue;
        }
        TRY(restored);
        if (old != NULL && old->is_edit && !memos->is_from_export)
            in_force.text = mark_as_typed(old->text, &item->pool);
        if (import_comparison_note(item, memo->label, memo->text, in_force) == VALUE_EQUAL)
            continue;
        const bool undoes_edit =
            old != NULL && old->is_edit && !sheet_cells_are_alike(memo->text, old->text);
        item->routine_changes_n += !undoes_edit;
        memos->all[kept_n++] = *memo;
    }
    /* These come last, because callers pair the kept memos with the first changes. */
    POOL_EACH(conflict, conflicts) POOL_APPEND(&item->pool, item->changes, conflict);
    memos->n = kept_n;
    return pool_check_for_failed_allocation(&item->pool);
}

enum gz_err imported_memos_write(const struct imported_memos *memos, const struct import_writing *w,
                                 int64_t loan_id)
{
    POOL_EACH(memo, *memos) {
        const enum gz_err e = memo->replaced_id == 0 || memo->follows_edit
                                  ? GZ_OK
                                  : loan_memo_row_delete(w->db, memo->replaced_id);
        if (e != GZ_MISSING) TRY(e);
        TRY(loan_memo_add(w->bank, w->db, loan_id,
                          &(struct loan_memo){0, w->author->id, time_to_ms(w->now), memo->label,
                                              .text = memo->text}));
    }
    return GZ_OK;
}
