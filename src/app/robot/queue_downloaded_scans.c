#include "app/robot/queue_downloaded_scans.h"

#include <string.h>

#include "app/loan/scanned_document_upload.h"
#include "app/robot/borrower_search.h"
#include "app/robot/robot_worker_api.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/crypto/hash.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The files that need no OCR: those that are already recorded, and so were read before, and those
 * that an earlier run of the robots has queued. */
struct files_needing_no_ocr {
    const struct robot_result_gathering_context *g;
    json_t       *sm3_digests; /* A set of the files' SM3 hashes, stored as JSON keys. */
    const json_t *ocr_results;
};

static enum gz_err mark_scan_as_already_queued(void *ctx, const struct scanned_document_row *p)
{
    const struct files_needing_no_ocr *known = ctx;
    DEFER(json_unref) json_t          *about = NULL;
    TRY(scan_decrypt_metadata(known->g->task_context.bank, known->g->task_context.db, p, &about));
    const char *sm3 = json_string_value(json_object_get(about, "sm3"));
    return sm3 == NULL || json_object_set_new(known->sm3_digests, sm3, json_true()) == 0
               ? GZ_OK
               : GZ_MEMORY;
}

static enum gz_err find_files_needing_no_ocr(struct files_needing_no_ocr *known, int64_t matter_id,
                                             const json_t *collected)
{
    JSON_EACH(f, json_object_get(collected, "files")) {
        if (json_string_length(json_object_get(f, "known")) > 0)
            json_object_set_new(known->sm3_digests, json_string_value(json_object_get(f, "sm3")),
                                json_true());
    }
    return scanned_document_list_of_loan(known->g->task_context.db, matter_id,
                                         mark_scan_as_already_queued, known);
}

static enum gz_err append_number_to_json_array(void *ctx, int64_t number)
{
    return json_append(ctx, json_integer(number));
}

static enum gz_err queue_downloaded_scan_for_ocr(const struct files_needing_no_ocr *known,
                                                 struct scan_submission *o, int64_t number,
                                                 struct time now)
{
    DEFER(wiped_buf_fini) struct buf name = {0}, content = {0};
    const struct robot_task_context *office = &known->g->task_context;
    TRY(robot_file_decrypt(office, number, &name, &content));
    o->name = buf_bytes(&name);
    if (!scan_has_known_image_format(buf_bytes(&content))) return GZ_OK;
    const struct hash h = hash_of(SUITE_GM, buf_bytes(&content));
    char              sm3[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(h.b), sm3);
    if (json_object_get(known->sm3_digests, sm3) != NULL) return GZ_OK;
    o->ocr_result = json_object_get(known->ocr_results, sm3);
    return scan_store_and_queue_for_ocr(office->bank, office->db, o, buf_bytes(&content), now);
}

enum gz_err queue_downloaded_scans(const struct robot_result_gathering_context *g,
                                   const struct merged_task_results *r, struct time now)
{
    DEFER(json_unref) json_t   *sm3 = json_object();
    struct files_needing_no_ocr known = {g, sm3, r->ocr_results};
    const json_t               *runs = json_object_get(r->collected_data, "runs");
    TRY(find_files_needing_no_ocr(&known, r->matter_id, r->collected_data));
    JSON_EACH(run, runs) {
        DEFER(json_unref) json_t *numbers = json_array();
        const char               *system = json_string_value(json_object_get(run, "system"));
        const struct flow        *flow =
            flow_library_find(g->task_context.scripts, json_member_str(run, "flow"));
        struct scan_submission o = {
            .matter_id = r->matter_id,
            .contract_no = r->contract_no,
            .source = bytes_str(system),
            .is_found_by_borrower = flow != NULL && borrower_search_is_used_by(flow),
        };
        TRY(robot_file_list_ids(g->task_context.db, json_member_int(run, "task"), ROBOT_DOWNLOAD,
                                append_number_to_json_array, numbers));
        JSON_EACH(number, numbers)
            TRY(queue_downloaded_scan_for_ocr(&known, &o, json_integer_value(number), now));
    }
    return GZ_OK;
}
