#include "app/litigation/correction/evidence_changes.h"

#include <string.h>

#include "app/litigation/correction/suit_correction_forms.h"
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/loan_paper.h"
#include "app/verify/report_fixing.h"
#include "base/words.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Takes over `what`. */
static enum gz_err add_row_once(json_t *rows, json_t *what, const char *before, const char *after)
{
    DEFER(json_unref) json_t *row = JSON_OBJECT_OF(PUT("what", what), PUT("topic", "evidence"),
                                                   PUT("before", before), PUT("after", after));
    JSON_EACH(listed, rows)
        if (json_equal(listed, row)) return GZ_OK;
    return json_append(rows, json_incref(row));
}

/* What is printed from records changes with them, and what staff have added is a correction. */
static enum gz_err select_files(const struct litigation_context *l, const struct loan_snapshot *at,
                                enum evidence_changes_wanted wanted,
                                struct suit_evidence_list  **out)
{
    struct litigation_context undrawn = *l;
    size_t                    kept = 0;
    undrawn.fonts = NULL;
    TRY(evidence_select_for_suit(&undrawn, &at->facts, &at->claim, at->suit, out));
    for (size_t i = 0; i < (*out)->n; i++) {
        const struct suit_evidence_item item = (*out)->list[i];
        const struct voucher_record    *r = loan_record_by_evidence_number(&at->facts, item.id);
        bool                            has_file;
        if (r == NULL || is_record_kind_suit_exhibit(r->kind)) continue;
        if (wanted != EVIDENCE_ANY_CHANGE && !bytes_eq(r->kind, BYTES_LIT(LOAN_PAPER_KIND)))
            continue;
        TRY(evidence_record_has_file(l->db, r, item.file_number, &has_file));
        if (has_file) (*out)->list[kept++] = item;
    }
    (*out)->n = kept;
    return GZ_OK;
}

static bool lacks_file(const struct suit_evidence_list *list, const struct suit_evidence_item *item)
{
    for (const struct suit_evidence_item *one = list->list; one < list->list + list->n; one++)
        if (bytes_eq(one->id, item->id) && one->file_number == item->file_number) return false;
    return true;
}

/* Whether `from` has a file of this kind of evidence that `in` lacks. */
static bool lacks_file_of_kind(const struct suit_evidence_list *in,
                               const struct suit_evidence_list *from, const char *kind)
{
    for (const struct suit_evidence_item *one = from->list; one < from->list + from->n; one++)
        if (strcmp(one->kind, kind) == 0 && lacks_file(in, one)) return true;
    return false;
}

static json_t *name_kind(const char *kind)
{
    DEFER(json_unref) json_t *name = evidence_display_name(kind, "");
    return name == NULL ? NULL : json_sprintf("证据“%s”", json_string_value(name));
}

/* Most news are payments and balances, which select no file. */
static bool may_have_other_files(const struct loan_facts *then, const struct loan_facts *now)
{
    for (size_t i = then->rows.records_n; i < now->rows.records_n; i++)
        if (!words_any_in(now->rows.records[i].kind,
                          WORDS("loan.repayment", "loan.balance", "case.exhibit")))
            return true;
    return false;
}

static bool has_imported_scans(const struct loan_facts *f)
{
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (bytes_eq(f->rows.records[i].kind, BYTES_LIT(LOAN_PAPER_KIND))) return true;
    return false;
}

enum gz_err evidence_changes_find(const struct litigation_context *l,
                                  const struct loan_snapshot *then, const struct loan_snapshot *now,
                                  enum evidence_changes_wanted wanted, json_t *rows)
{
    DEFER(suit_evidence_list_free) struct suit_evidence_list *before = NULL, *after = NULL;
    if (then->suit == NULL || now->suit == NULL) return GZ_OK;
    if (!may_have_other_files(&then->facts, &now->facts)) return GZ_OK;
    if (wanted == EVIDENCE_WITHDRAWN_SCANS && !has_imported_scans(&then->facts)) return GZ_OK;
    TRY(select_files(l, then, wanted, &before));
    TRY(select_files(l, now, wanted, &after));
    for (size_t i = 0; i < before->n; i++) {
        const char *kind = before->list[i].kind;
        if (!lacks_file(after, &before->list[i])) continue;
        const bool is_replaced = lacks_file_of_kind(before, after, kind);
        TRY(add_row_once(rows, name_kind(kind), "原文件", is_replaced ? "新文件" : "不再使用"));
    }
    for (size_t i = 0; wanted == EVIDENCE_ANY_CHANGE && i < after->n; i++) {
        const char *kind = after->list[i].kind;
        if (lacks_file(before, &after->list[i]) && !lacks_file_of_kind(after, before, kind))
            TRY(add_row_once(rows, name_kind(kind), "（无）", "新增文件"));
    }
    return GZ_OK;
}

enum gz_err evidence_changes_find_unchecked(const struct loan_facts *f, const json_t *draft,
                                            json_t *rows)
{
    DEFER(json_unref) json_t *items = suit_evidence_list_items(draft);
    JSON_EACH(item, items) {
        const struct voucher_record *r =
            loan_record_by_evidence_number(f, suit_evidence_item_file(item).record_id);
        if (r != NULL && loan_paper_needs_look(f, r))
            TRY(add_row_once(rows, json_string("导入的扫描件"), "按文件名采用", "须人工核对"));
    }
    return GZ_OK;
}
