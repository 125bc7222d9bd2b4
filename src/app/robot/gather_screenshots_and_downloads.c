#include "app/robot/gather_screenshots_and_downloads.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/lookup_hash.h"
#include "app/robot/downloaded_document_ocr.h"
#include "app/robot/robot_worker_api.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/evidence/search.h"

void gathered_files_fini(struct gathered_files *f)
{
    collected_files_free(f->files, f->n);
    json_decref(f->ocr_results);
    *f = (struct gathered_files){0};
}

/* Size limits for the screenshots and downloads of one loan. They are all attached to one evidence
 * record, which may hold at most 64 MiB. If a file does not fit, only its hash is recorded
 * there. */
enum { FILES_SIZE_MAX = 40 * 1024 * 1024, ALL_SIZE_MAX = 56 * 1024 * 1024 };

/* Adds a file to the gathered files if it fits the size limit, and then takes ownership of `name`
 * and `content`. screenshot_id is 0 for a downloaded file. */
static enum gz_err add_gathered_file_if_fits(struct gathered_files *f, int64_t screenshot_id,
                                             struct buf *name, struct buf *content)
{
    if (f->total_bytes + content->n > (screenshot_id == 0 ? FILES_SIZE_MAX : ALL_SIZE_MAX))
        return GZ_OK;
    f->total_bytes += content->n;
    if (f->n == f->capacity) {
        const size_t           room = f->capacity == 0 ? 32 : 2 * f->capacity;
        struct collected_file *list = realloc(f->files, room * sizeof *list);
        if (list == NULL) return GZ_MEMORY;
        f->files = list;
        f->capacity = room;
    }
    TRY(buf_add_byte(name, 0));
    f->files[f->n++] = (struct collected_file){*name, *content, screenshot_id};
    *name = *content = (struct buf){0};
    return GZ_OK;
}

/* --- gathering the screenshots that robots took ----------------------------------------------- */

static bool has_screenshot(const struct gathered_files *f, int64_t screenshot_id)
{
    for (size_t i = 0; i < f->n; i++)
        if (f->files[i].screenshot_id == screenshot_id) return true;
    return false;
}

static enum gz_err collect_screenshots(const struct robot_result_gathering_context *g,
                                       const json_t *collected_items, struct gathered_files *out)
{
    JSON_EACH(card, collected_items) {
        DEFER(wiped_buf_fini) struct buf name = {0}, content = {0};
        const int64_t                    number = json_member_int(card, "picture");
        if (number == 0 || has_screenshot(out, number)) continue;
        const enum gz_err e = robot_file_decrypt(&g->task_context, number, &name, &content);
        if (e == GZ_MISSING) continue;
        TRY(e);
        TRY(add_gathered_file_if_fits(out, number, &name, &content));
    }
    return GZ_OK;
}

/* --- gathering the files that robots downloaded ----------------------------------------------- */

struct search_for_loans_holding_file {
    int64_t matter_id;
    char    record_in_this_loan[ENTRY_ID_SIZE +
                                1]; /* The ID of this loan's record that has the file, or "". */
    int64_t other_loan_id;          /* Another loan that also has this file as evidence, or 0. */
    /* Several other loans have the same file, as happens with a blank form or a general notice. */
    bool    is_in_many_loans;
};

static enum gz_err note_loan_that_holds_same_file(void *ctx, const struct record *r)
{
    struct search_for_loans_holding_file *x = ctx;
    if (r->matter_id == x->matter_id) memcpy(x->record_in_this_loan, r->uuid, sizeof r->uuid);
    else if (x->other_loan_id != 0 && x->other_loan_id != r->matter_id) x->is_in_many_loans = true;
    else x->other_loan_id = r->matter_id;
    return GZ_OK;
}

static enum gz_err append_number_to_json_array(void *ctx, int64_t number)
{
    return json_append(ctx, json_integer(number));
}

/* Reads a downloaded document by OCR, and adds its content to the collected data like the content
 * of a web page. */
static enum gz_err ocr_downloaded_file(const struct robot_result_gathering_context *g,
                                       const struct merged_task_results *r, const json_t *file,
                                       struct bytes content, json_t *ocr_results)
{
    const struct values_read_from_pages_and_scans c = {
        flow_library_suit_term_translations(g->task_context.scripts),
        json_object_get(r->collected_data, "cards"), json_object_get(r->collected_data, "unknown")};
    const struct ocr_context_for_loan_documents papers = {g->ocr_reader, &g->task_context,
                                                          r->contract_no, &c, ocr_results};
    return ocr_file_into_collected_data(&papers, file, content);
}

/* Adds one downloaded file to the collected data. task_run describes the robot task that downloaded
 * it. */
static enum gz_err gather_downloaded_file(const struct robot_result_gathering_context *g,
                                          const struct merged_task_results            *r,
                                          const json_t *task_run, int64_t file_id,
                                          struct gathered_files *out)
{
    const json_t                        *collected = r->collected_data;
    DEFER(wiped_buf_fini) struct buf     name = {0}, content = {0};
    struct search_for_loans_holding_file x = {.matter_id = r->matter_id};
    uint8_t                              digest[HASH_SIZE];
    char                                 sm3[2 * HASH_SIZE + 1];
    TRY(robot_file_decrypt(&g->task_context, file_id, &name, &content));
    const struct hash h = hash_of(SUITE_GM, buf_bytes(&content));
    text_to_hex(BYTES_OF(h.b), sm3);
    lookup_hash_file(g->task_context.bank, h, digest);
    TRY(search_by_file(g->task_context.db, digest, 0, note_loan_that_holds_same_file, &x));
    json_t *row = JSON_OBJECT_OF(
        PUT("name", buf_bytes(&name)), PUT("sm3", sm3), PUT("size", content.n),
        PUT("known", x.record_in_this_loan),
        PUT("elsewhere",
            (bool)(x.record_in_this_loan[0] == 0 && x.other_loan_id != 0 && !x.is_in_many_loans)),
        PUT("system", json_member_as_const(task_run, "system")), PUT("page", buf_bytes(&name)),
        PUT("at", json_member_as_const(collected, "at")), PUT("picture", json_integer(0)));
    TRY(json_append(json_object_get(collected, "files"), row));
    TRY(ocr_downloaded_file(g, r, row, buf_bytes(&content), out->ocr_results));
    return x.record_in_this_loan[0] != 0 ? GZ_OK
                                         : add_gathered_file_if_fits(out, 0, &name, &content);
}

enum gz_err gather_screenshots_and_downloads(const struct robot_result_gathering_context *g,
                                             const struct merged_task_results            *r,
                                             struct gathered_files                       *out)
{
    const json_t *runs = json_object_get(r->collected_data, "runs");
    out->ocr_results = json_object();
    if (out->ocr_results == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < json_array_size(runs); i++) {
        DEFER(json_unref) json_t *numbers = json_array();
        const json_t             *run = json_array_get(runs, i);
        const int64_t             task = json_member_int(run, "task");
        TRY(robot_file_list_ids(g->task_context.db, task, ROBOT_DOWNLOAD,
                                append_number_to_json_array, numbers));
        JSON_EACH(number, numbers)
            TRY(gather_downloaded_file(g, r, run, json_integer_value(number), out));
    }
    return collect_screenshots(g, json_object_get(r->collected_data, "cards"), out);
}
