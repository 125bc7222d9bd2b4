#include "app/court/desk/clerk_file_import_reminder.h"

#include "app/court/desk/case_next_steps.h"
#include "app/court/desk/suit_list_row.h"
#include "app/court/filing_text_cache.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/working_day_calendar.h"
#include "store/court/case_file_documents.h"

struct date case_file_import_deadline(int64_t since_ms)
{
    return period_end_moved_to_working_day(date_in_beijing((struct time){since_ms / 1000, 0}), 1)
        .date;
}

enum gz_err case_file_import_deadline_of_suit(struct db *db, int64_t suit_id, struct date *out)
{
    struct suit_awaiting_manual_import due;
    const enum gz_err                  e = get_suit_awaiting_manual_import(db, suit_id, &due);
    *out = e == GZ_OK ? case_file_import_deadline(due.since_ms) : (struct date){0};
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err build_import_task_row(struct court_staff_context                d,
                                         const struct suit_awaiting_manual_import *due,
                                         struct buf                               *out)
{
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(court_filer_fini) struct court_filer   filer = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};

    const struct next_step step = {NEXT_CLERK, "导入办案系统",
                                   .on = case_file_import_deadline(due->since_ms)};

    DEFER(json_unref) json_t *head = NULL, *row = next_step_json(&step);
    TRY(filing_row_get_by_id(d.db, due->filed_id, &suit));
    TRY(court_filer_load_by_id(d.court, d.db, suit.filer_id, &filer));
    d.filer = &filer;
    TRY(decoded_suit_init(&c, &d, &suit));
    TRY(decoded_suit_summary_json(&c, &head));
    TRY(json_put(row, "files", json_integer(due->document_count)));
    return case_task_serialise_for_cache(head, row, out);
}

static enum gz_err write_cached_import_task_row(const struct court_staff_context         *d,
                                                const struct suit_awaiting_manual_import *due,
                                                uint64_t change_number, struct buf *out)
{
    const size_t          at = out->n;
    struct text_cache_key key = {.filed_id = due->filed_id, .kind = CACHED_IMPORT_TASK};
    const int64_t         basis[] = {(int64_t)change_number, due->document_count,
                                     date_to_days(case_file_import_deadline(due->since_ms))};
    memcpy(key.inputs_hash.b, basis, sizeof basis);
    const enum gz_err e = filing_text_cache_get(d->court->kept, &key, out);
    if (e != GZ_MISSING) return e;
    TRY(build_import_task_row(*d, due, out));
    return filing_text_cache_put(d->court->kept, &key, bytes_slice(buf_bytes(out), at, out->n));
}

struct file_import_task_list_builder {
    const struct court_staff_context *desk;
    struct buf                       *out;
};

static enum gz_err write_import_task_of_own_court(void                                     *ctx,
                                                  const struct suit_awaiting_manual_import *due)
{
    const struct file_import_task_list_builder *w = ctx;
    struct filing_list_index_entry              suit;
    if (!filing_list_index_find(w->desk->court->index, due->filed_id, &suit) ||
        !bytes_eq(permission_requester_unit(&w->desk->permit), bytes_str(suit.court)))
        return GZ_OK;
    return write_cached_import_task_row(w->desk, due, suit.row.change_number, w->out);
}

enum gz_err case_file_import_tasks_write_rows(const struct court_staff_context *d, struct buf *out)
{
    TRY(filing_list_index_update(d->court->index, d->db));
    return list_suits_awaiting_manual_import(d->db, write_import_task_of_own_court,
                                             &(struct file_import_task_list_builder){d, out});
}

enum gz_err case_file_import_task_precache(const struct court_staff_context *d, int64_t suit_id)
{
    DEFER(wiped_buf_fini) struct buf   unused = {0};
    struct suit_awaiting_manual_import due;
    struct filing_list_row             suit;
    const enum gz_err                  e = get_suit_awaiting_manual_import(d->db, suit_id, &due);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(filing_list_row_get(d->db, suit_id, &suit));
    return write_cached_import_task_row(d, &due, suit.change_number, &unused);
}
