#include "app/litigation/import/import_preview.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/lacking_preview.h"
#include "app/litigation/import/reading_digest.h"
#include "app/litigation/import/sheet_export.h"
#include "app/litigation/import/sheet_survey.h"
#include "app/loan/paper_name.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { VERDICTS = IMPORT_WRONG + 1, ROW_KEY_SIZE = 32, FAULTS_OF_ITEM_MAX = 20 };
static const char *const verdict_names[VERDICTS] = {"new", "equal", "changed", "conflict", "wrong"};

void import_preview_fini(struct import_preview *p)
{
    json_decref(p->answer);
    routine_list_release(&p->routine);
    json_decref(p->choices);
    buf_fini(&p->fingerprints);
    buf_fini(&p->is_left_out);
    wiped_buf_fini(&p->rest);
    *p = (struct import_preview){0};
}

/* One item's stop or notice. */
struct remark {
    const char *text;
    bool        is_stop, is_routine;
};
struct preview_writer {
    struct import_reading *r;
    struct import_preview *out;
    size_t                 counts[VERDICTS];
    json_t                *items;
    json_t                *faults_by_row; /* the list of faults of each wrong row's item */
    json_t                *latest_faults; /* borrowed from the last of the items */
    struct {
        struct import_place *all;
        size_t               n;
    } companions; /* right rows of wrong items */
    struct {
        struct remark *all;
        size_t         n;
    } remarks;
};

static void preview_writer_fini(struct preview_writer *w)
{
    json_decref(w->items);
    json_decref(w->faults_by_row);
}

static void count_item(struct preview_writer *w, const struct import_item *item)
{
    struct loan_branch *scope = &w->out->scope;
    size_t              right_n = 0;
    for (size_t i = 0; i < IMPORT_WRONG; i++) right_n += w->counts[i];
    w->counts[item->verdict]++;
    w->out->asks.zero |= item->balances.is_zero_unanswered;
    if (item->verdict == IMPORT_WRONG) return;
    if (right_n == 0) *scope = item->lent_by;
    if (strcmp(scope->sub_branch, item->lent_by.sub_branch) != 0) scope->sub_branch[0] = 0;
}

static void decide_whether_it_goes_ahead(const struct preview_writer *w)
{
    const struct import_reading *r = w->r;
    struct import_preview       *out = w->out;
    out->kind = r->kind;
    out->items_n = r->items_n;
    out->wrong_n = w->counts[IMPORT_WRONG];
    out->asks.confirmation = r->file.awaits_confirmation;
    out->asks.debt = r->file.awaits_typed_debt;
    out->asks.total = r->file.differs_from_total;
    out->is_held_back = r->file.is_blocked || out->asks.zero;
    out->can_go_ahead = !out->is_held_back && w->counts[IMPORT_NEW] + w->counts[IMPORT_CHANGED] > 0;
}

/* --- the items -------------------------------------------------------------------------------- */

static const char *text_or_empty(const char *text)
{
    return text == NULL ? "" : text;
}

static json_t *encode_sentences(struct import_sentences sentences)
{
    json_t *list = json_array();
    POOL_EACH(sentence, sentences) json_array_append_new(list, json_string(*sentence));
    return list;
}

static json_t *encode_item(const struct import_item *item, json_t *faults)
{
    const struct import_place *first = item->rows.n == 0 ? NULL : item->rows.all;
    json_t                    *facts = json_array(), *changes = json_array();
    POOL_EACH(fact, item->facts)
        json_array_append_new(facts,
                              JSON_OBJECT_OF(PUT("label", fact->label), PUT("value", fact->value)));
    POOL_EACH(change, item->changes)
        json_array_append_new(changes, JSON_OBJECT_OF(PUT("label", change->label),
                                                      PUT("before", text_or_empty(change->before)),
                                                      PUT("after", text_or_empty(change->after)),
                                                      PUT_IF_ANY("conflict", change->conflict)));
#define PUT_SUM(name, sum) PUT_IF((sum).is_known, name, (sum).amount)
    return JSON_OBJECT_OF(
        PUT("verdict", verdict_names[item->verdict]),
        PUT_IF(import_comparison_is_routine(item), "is_routine", (bool)true),
        PUT_IF(first != NULL, "sheet", first->sheet->name),
        PUT_IF(first != NULL, "line", first->row->line),
        PUT("contract_no", text_or_empty(item->contract_no)),
        PUT("borrower", text_or_empty(item->borrower)), PUT("facts", facts),
        PUT("changes", changes), PUT("balances", import_balances_encode(&item->balances)),
        PUT_IF(item->balances.asks_zero, "asks_zero", (bool)true),
        PUT_SUM("debt_today", item->debt_today),
        PUT_SUM("debt_on_balance_day", item->debt_on_balance_day),
        PUT_SUM("bank_balance", item->bank_balance),
        PUT_IF_ANY("balance_on", json_of_date_unless_unset(item->balance_on)),
        PUT_IF_ANY("deadline_on", json_of_date_unless_unset(item->deadline_on)),
        PUT_IF_ANY("deadline_label", item->deadline_label),
        PUT("stops", encode_sentences(item->stops)),
        PUT("notices", encode_sentences(item->notices)), PUT("faults", json_incref(faults)));
}

static const char *key_of_row(const struct preview_writer *w, const struct import_sheet *sheet,
                              unsigned line, char out[ROW_KEY_SIZE])
{
    (void)snprintf(out, ROW_KEY_SIZE, "%td:%u", sheet - w->r->file.sheets.all, line);
    return out;
}

static void note_remarks(struct preview_writer *w, struct import_sentences texts, struct remark as)
{
    POOL_EACH(text, texts) {
        as.text = as.is_routine ? *text : pool_copy_string(&w->r->pool, bytes_str(*text));
        POOL_APPEND(&w->r->pool, w->remarks, &as);
    }
}

static enum gz_err add_item(struct preview_writer *w, const struct import_item *item)
{
    DEFER(json_unref) json_t *faults = json_array();
    char                      key[ROW_KEY_SIZE];
    count_item(w, item);
    note_remarks(w, item->stops, (struct remark){.is_stop = true});
    note_remarks(w, item->notices, (struct remark){0});
    TRY(json_append(w->items, encode_item(item, faults)));
    w->latest_faults = faults;
    if (item->verdict != IMPORT_WRONG) return GZ_OK;
    POOL_EACH(place, item->rows) {
        if (!place->row->is_wrong) POOL_APPEND(&w->r->pool, w->companions, place);
        TRY(json_put(w->faults_by_row, key_of_row(w, place->sheet, place->row->line, key),
                     json_incref(faults)));
    }
    return pool_check_for_failed_allocation(&w->r->pool);
}

static enum gz_err add_routine_row(struct preview_writer *w, struct routine_row *row)
{
    count_item(
        w, &(struct import_item){.verdict = IMPORT_CHANGED, .lent_by = routine_row_branch(row)});
    note_remarks(w, row->stops, (struct remark){.is_stop = true, .is_routine = true});
    note_remarks(w, row->notices, (struct remark){.is_routine = true});
    TRY(buf_add(&w->out->fingerprints, BYTES_OF(row->fingerprint)));
    return routine_list_add(w->out->routine, row);
}

static enum gz_err check_and_add_item(struct preview_writer *w, size_t index)
{
    DEFER(checked_item_fini) struct checked_item   c = {0};
    DEFER(routine_row_release) struct routine_row *row = NULL;
    TRY(import_reading_check(w->r, index, IMPORT_TO_PREVIEW, &c));
    if (!import_comparison_is_routine(&c.item) || c.item.balances.asks_zero) {
        TRY(buf_add(&w->out->fingerprints, BYTES_OF(c.fingerprint)));
        return add_item(w, &c.item);
    }
    DEFER(json_unref) json_t *no_faults = json_array(), *encoded = encode_item(&c.item, no_faults);
    TRY(encoded == NULL ? GZ_MEMORY : routine_row_new(&c, index, encoded, &row));
    return add_routine_row(w, row);
}

/* --- what the routine rows have in common ----------------------------------------------------- */

static int compare_remarks(const void *a, const void *b)
{
    return strcmp(((const struct remark *)a)->text, ((const struct remark *)b)->text);
}

/* The page says a sentence once if so many items have it, routine ones or others. */
enum { COMMON_FROM = 3 };

static enum gz_err list_routine_remarks(struct preview_writer *w, json_t *out)
{
    struct remark *all = w->remarks.all;
    TRY(pool_check_for_failed_allocation(&w->r->pool));
    if (w->remarks.n > 0) qsort(all, w->remarks.n, sizeof *all, compare_remarks);
    for (size_t first = 0, end = 0; first < w->remarks.n; first = end) {
        size_t routine_n = 0;
        while (end < w->remarks.n && compare_remarks(&all[first], &all[end]) == 0)
            routine_n += all[end++].is_routine;
        if (routine_n == 0 || end - first < COMMON_FROM) continue;
        TRY(json_append(out,
                        JSON_OBJECT_OF(PUT("text", all[first].text),
                                       PUT("is_stop", all[first].is_stop), PUT("n", routine_n))));
    }
    return GZ_OK;
}

/* --- the faults ------------------------------------------------------------------------------- */

/* A wrong row that belongs to no item is shown like one. */
static enum gz_err add_fault_to_its_item(struct preview_writer *w, const struct import_fault *fault)
{
    char    key[ROW_KEY_SIZE];
    json_t *faults =
        json_object_get(w->faults_by_row, key_of_row(w, fault->sheet, fault->line, key));
    if (faults == NULL) {
        struct import_sheet *sheets = w->r->file.sheets.all;
        struct import_row    row = {.line = fault->line, .is_wrong = true};
        struct import_place  place = {sheets + (fault->sheet - sheets), &row};
        TRY(add_item(w, &(struct import_item){.verdict = IMPORT_WRONG, .rows = {&place, 1}}));
        faults = w->latest_faults;
    }
    if (json_array_size(faults) == FAULTS_OF_ITEM_MAX) return GZ_OK;
    return json_append(faults, sheet_survey_encode_fault(fault));
}

static enum gz_err sort_faults(struct preview_writer *w, json_t *blocking)
{
    POOL_EACH(fault, w->r->file.faults)
        TRY(fault->blocks ? json_append(blocking, sheet_survey_encode_fault(fault))
                          : add_fault_to_its_item(w, fault));
    return GZ_OK;
}

static enum gz_err write_refused_rows(struct preview_writer *w)
{
    if (w->counts[IMPORT_WRONG] == 0) return GZ_OK;
    POOL_EACH(place, w->companions)
        import_sheet_fault(place->sheet, place->row, IMPORT_WHOLE_ROW,
                           "同一合同的其他行有误，请改正后一并上传");
    const enum gz_err e = sheet_export_refused_rows(&w->r->file, &w->out->rest);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- the whole -------------------------------------------------------------------------------- */

static const char *why_scan_is_unused(const struct import_scan *scan)
{
    if (scan->is_used) return NULL;
    return scan->unused_because != NULL ? scan->unused_because : "所属的贷款有误：请更正后一并上传";
}

static json_t *encode_unused_scan(const char *path, const char *cause)
{
    return JSON_OBJECT_OF(PUT("name", paper_name_without_zip(bytes_str(path))),
                          PUT("cause", cause));
}

static json_t *list_unused_scans(const struct import_reading *r)
{
    json_t *list = json_array();
    POOL_EACH(file, r->bundle->files)
        if (file->fault[0] != 0)
            json_array_append_new(list, encode_unused_scan(file->name, file->fault));
    for (size_t i = 0; i < r->source.scans_n; i++) {
        const struct import_scan *scan = &r->source.scans[i];
        if (scan->is_used) continue;
        json_t *row = encode_unused_scan(scan->name, why_scan_is_unused(scan));
        if (scan->common_name != NULL) json_object_set_new(row, "is_doubtful", json_true());
        json_array_append_new(list, row);
    }
    return list;
}

static json_t *list_doubtful_scans(const struct import_source *source)
{
    json_t *list = json_array();
    for (size_t i = 0; i < source->scans_n; i++) {
        const struct import_scan *scan = &source->scans[i];
        if (scan->common_name == NULL) continue;
        json_t      *parties = json_array();
        struct bytes rest = bytes_str(text_or_empty(scan->parties)), name;
        while (bytes_take_line(&rest, &name)) json_array_append_new(parties, JSON_OF(name));
        json_array_append_new(
            list,
            JSON_OBJECT_OF(PUT("index", scan->index), PUT("name", scan->name),
                           PUT("common_name", scan->common_name),
                           PUT_IF_ANY("folder", scan->folder), PUT("lacks_loan", scan->lacks_loan),
                           PUT("parties", parties), PUT_IF_ANY("cause", why_scan_is_unused(scan))));
    }
    return list;
}

static enum gz_err mark_unused_scans(const struct import_reading *r, struct buf *is_left_out)
{
    for (size_t i = 0; i < r->bundle->files.n; i++) TRY(buf_add_byte(is_left_out, 0));
    for (size_t i = 0; i < r->source.scans_n; i++)
        is_left_out->p[r->source.scans[i].index] = !r->source.scans[i].is_used;
    return GZ_OK;
}

/* The reviewer also sees wrong rows, unused scans and the values of sheets that are left out. If
 * the uploader has wide access, those may be of any sub-branch. */
static void widen_scope_to_all_that_is_shown(const struct preview_writer *w, size_t unused_scans_n)
{
    bool shows_more = w->counts[IMPORT_WRONG] > 0 || unused_scans_n > 0;
    POOL_EACH(sheet, w->r->file.sheets) shows_more |= sheet->kind == NULL;
    const struct permission_target whole_branch = {.head_branch = bytes_str(w->out->scope.lender)};
    if (shows_more && permission_target_is_in_scope(&w->r->source.permit, &whole_branch))
        w->out->scope.sub_branch[0] = 0;
}

static enum gz_err encode_preview(struct preview_writer *w)
{
    DEFER(json_unref) json_t *blocking = json_array(), *counts = json_object(),
                             *unused = list_unused_scans(w->r);
    struct import_preview *out = w->out;
    TRY(sort_faults(w, blocking));
    decide_whether_it_goes_ahead(w);
    widen_scope_to_all_that_is_shown(w, json_array_size(unused));
    for (size_t i = 0; i < VERDICTS; i++)
        TRY(json_put(counts, verdict_names[i], JSON_OF(w->counts[i])));
    DEFER(json_unref) json_t *reading = json_object();
    const bool                has_sheets = w->r->file.sheets.n > 0;
    if (has_sheets) TRY(sheet_survey_add_reading(&w->r->file, reading));
    DEFER(json_unref) json_t *lacking = json_array(), *remarks = json_array();
    TRY(list_routine_remarks(w, remarks));
    TRY(lacking_preview_list(w->r, lacking));
    TRY(write_refused_rows(w));
    TRY(mark_unused_scans(w->r, &out->is_left_out));
    out->items = w->items;
    return json_assign_or_fail_if_null(
        &out->answer,
        JSON_OBJECT_OF(PUT("kind", out->kind->name), PUT("label", out->kind->label),
                       PUT("can_go_ahead", out->can_go_ahead), PUT("counts", json_incref(counts)),
                       PUT("blocking", json_incref(blocking)), PUT("items", json_incref(w->items)),
                       PUT("routine", JSON_OBJECT_OF(PUT("n", out->routine->rows.n),
                                                     PUT("remarks", json_incref(remarks)))),
                       PUT("scans", import_bundle_count(w->r->bundle, BUNDLED_SCAN)),
                       PUT("unused_scans", json_incref(unused)),
                       PUT("doubtful_scans", list_doubtful_scans(&w->r->source)),
                       PUT("scan_choices", scan_choice_encode_all(w->r->source.scan_choices)),
                       PUT("lacking", json_incref(lacking)),
                       PUT("zeros", zero_choice_encode_all(&w->r->source.zero_choices)),
                       PUT("has_rest", (bool)(out->rest.n > 0)),
                       PUT_IF(has_sheets, "reading", json_incref(reading))));
}

static enum gz_err add_all_items(struct preview_writer *w, struct routine_shelf *shelf,
                                 struct import_progress *progress)
{
    struct hash digest;
    TRY(reading_digest_take(w->r, &digest));
    TRY(routine_list_new(digest, &w->out->routine));
    DEFER(routine_list_release) struct routine_list *earlier = routine_shelf_hold(shelf, digest);
    progress->done = 0;
    for (progress->total = w->r->items_n; progress->done < w->r->items_n; progress->done++) {
        struct routine_row *row;
        if (progress->is_cancelled) return GZ_BUSY;
        TRY(routine_list_find_current(earlier, w->r, progress->done, &row));
        TRY(row != NULL ? add_routine_row(w, row) : check_and_add_item(w, progress->done));
        progress_note();
    }
    return routine_shelf_put(shelf, w->out->routine);
}

enum gz_err import_preview_make(struct import_reading *r, struct routine_shelf *shelf,
                                struct import_progress *progress, struct import_preview *out,
                                struct buf *why)
{
    DEFER(preview_writer_fini) struct preview_writer w = {r, out, .items = json_array(),
                                                          .faults_by_row = json_object()};
    TRY(sheet_choices_encode(&r->file.choices, &out->choices));
    if (r->source.scan_choices.n > 0)
        TRY(json_put(out->choices, "scans", scan_choice_encode_all(r->source.scan_choices)));
    TRY(json_put(out->choices, "zeros", zero_choice_encode_all(&r->source.zero_choices)));
    TRY(import_reading_open_items(r, why));
    TRY(add_all_items(&w, shelf, progress));
    return encode_preview(&w);
}

enum gz_err import_preview_unfold(struct import_preview *p)
{
    p->items = routine_list_unfold(p->routine, p->items);
    (void)json_object_del(p->answer, "routine");
    return json_put(p->answer, "items", p->items);
}
