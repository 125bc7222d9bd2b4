#include "app/litigation/import/routine_row.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/loan/loan_access_scope.h"
#include "base/wiped_buf.h"
#include "host/json_text.h"

void routine_row_release(struct routine_row **row)
{
    if (*row != NULL && --(*row)->holders == 0) {
        pool_fini(&(*row)->pool);
        free(*row);
    }
    *row = NULL;
}

static const char *keep_text(struct routine_row *row, const char *text)
{
    return text == NULL ? "" : pool_copy_string(&row->pool, bytes_str(text));
}

static struct import_sentences keep_sentences(struct routine_row *row, struct import_sentences all)
{
    struct import_sentences kept = {0};
    POOL_EACH(sentence, all) {
        const char *text = keep_text(row, *sentence);
        POOL_APPEND(&row->pool, kept, &text);
    }
    return kept;
}

/* Only the check takes such an amount out of the sheet's sums. */
static bool has_amount_set_aside(const struct import_item *item)
{
    POOL_EACH(at, item->rows)
        for (size_t i = 0; i < at->sheet->kind->columns_n; i++)
            if (at->row->cells[i].set_aside != NULL &&
                at->sheet->kind->columns[i].type == FIELD_MONEY)
                return true;
    return false;
}

static void keep_writes(struct routine_row *row, const struct import_item *item)
{
    if (item->records == NULL || has_amount_set_aside(item) ||
        !import_records_copy(item->records, &row->pool, &row->records))
        return;
    row->version = item->version;
    POOL_EACH(memo, *item->memos) {
        struct imported_memo kept = *memo;
        kept.label = keep_text(row, memo->label);
        kept.text = keep_text(row, memo->text);
        POOL_APPEND(&row->pool, row->memos, &kept);
    }
}

enum gz_err routine_row_new(const struct checked_item *c, size_t index, const json_t *encoded,
                            struct routine_row **out)
{
    DEFER(routine_row_release) struct routine_row *row = calloc(1, sizeof *row);
    DEFER(wiped_buf_fini) struct buf               json = {0};
    if (row == NULL) return GZ_MEMORY;
    row->holders = 1;
    row->index = index;
    memcpy(row->fingerprint, c->fingerprint, sizeof row->fingerprint);
    TRY(json_add_text(encoded, &json));
    row->json = pool_copy_string(&row->pool, buf_bytes(&json));
    row->contract_no = keep_text(row, c->item.contract_no);
    row->borrower = keep_text(row, c->item.borrower);
    row->lender = keep_text(row, c->item.lent_by.lender);
    row->sub_branch = keep_text(row, c->item.lent_by.sub_branch);
    row->stops = keep_sentences(row, c->item.stops);
    row->notices = keep_sentences(row, c->item.notices);
    keep_writes(row, &c->item);
    TRY(pool_check_for_failed_allocation(&row->pool));
    *out = row;
    row = NULL;
    return GZ_OK;
}

struct loan_branch routine_row_branch(const struct routine_row *row)
{
    struct loan_branch branch;
    (void)snprintf(branch.lender, sizeof branch.lender, "%s", row->lender);
    (void)snprintf(branch.sub_branch, sizeof branch.sub_branch, "%s", row->sub_branch);
    return branch;
}

enum gz_err routine_row_is_current(const struct routine_row *row, const struct import_reading *r,
                                   bool *out)
{
    const struct loan_branch lent_by = routine_row_branch(row);
    *out = loan_branch_is_in_user_scope(&r->source.permit, &lent_by);
    return *out ? loan_version_is_current(r->l->db, row->version, out) : GZ_OK;
}

enum gz_err routine_row_write(const struct routine_row *row, const struct import_writing *w)
{
    struct import_records records = row->records;
    int64_t               loan_id;
    records.author = w->author->name;
    records.reviewer = w->reviewer->name;
    TRY(import_records_write(&records, w->db, w->now, &loan_id));
    return imported_memos_write(&row->memos, w, row->version.loan_id);
}
