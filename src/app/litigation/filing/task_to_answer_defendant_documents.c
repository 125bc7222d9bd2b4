#include "app/litigation/filing/task_to_answer_defendant_documents.h"

#include "app/decoded_filing_status.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/litigation/filing_todo.h"

struct plaintiff_response_task {
    /* The defendants' documents that await a response; NULL: the filing has no such task. */
    json_t *pending_documents;
    int64_t raised_ms;
};
static void plaintiff_response_task_fini(struct plaintiff_response_task *t)
{
    json_decref(t->pending_documents);
}

static enum gz_err load_if_plaintiff_response_task(void *ctx, const struct filing_todo *todo)
{
    struct plaintiff_response_task *t = ctx;
    if (todo->task != FILING_TASK_RESPONSE_DUE) return GZ_OK;
    t->pending_documents = json_loadb((const char *)todo->detail.p, todo->detail.n, 0, NULL);
    t->raised_ms = todo->raised_ms;
    return GZ_OK;
}

static enum gz_err store_plaintiff_response_task(struct db *db, int64_t filing_id,
                                                 const struct plaintiff_response_task *before,
                                                 const json_t *document_keys)
{
    DEFER(buf_fini) struct buf detail = {0};
    if (json_array_size(document_keys) == 0)
        return before->pending_documents == NULL
                   ? GZ_OK
                   : filing_todo_mark_done(db, filing_id, FILING_TASK_RESPONSE_DUE);
    if (json_equal(document_keys, before->pending_documents)) return GZ_OK;
    TRY(json_add_text(document_keys, &detail));
    const int64_t first_raised_ms =
        before->pending_documents != NULL ? before->raised_ms : time_to_ms(clock_now());
    return filing_todo_put(db, &(struct filing_todo){filing_id, FILING_TASK_RESPONSE_DUE,
                                                     first_raised_ms, buf_bytes(&detail)});
}

static json_t *documents_awaiting_response_json(const json_t *status, const struct docket *docket)
{
    json_t *keys = json_array();
    DOCKET_EACH(e, docket) {
        const struct defendant_document_docket_entry f = {status, docket, e};
        if (forwarded_document_awaits_response(f))
            json_array_append_new(
                keys, defendant_document_ref_json(defendant_document_ref_from_docket(f)));
    }
    return keys;
}

/* Removes from `document_keys` the defendants' documents that staff have already dealt with: those
 * that awaited a response earlier, but are no longer on the staff's task (`task_documents`). */
static enum gz_err drop_documents_handled_by_staff(const struct filing *f,
                                                   const json_t        *task_documents,
                                                   json_t              *document_keys)
{
    DEFER(court_status_fini) struct court_status status = {0};
    if (json_array_size(document_keys) == 0 || f->status.n == 0) return GZ_OK;
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &status));
    DEFER(json_unref) json_t *before =
        documents_awaiting_response_json(status.stored, &status.progress.docket);
    for (size_t i = json_array_size(document_keys); i-- > 0;) {
        const struct defendant_document_ref key =
            defendant_document_ref_decode(json_array_get(document_keys, i));
        if (defendant_document_ref_find(before, key) != NULL &&
            defendant_document_ref_find(task_documents, key) == NULL)
            json_array_remove(document_keys, i);
    }
    return GZ_OK;
}

enum gz_err plaintiff_response_task_update(struct db *db, const struct filing *f,
                                           const json_t *status, const struct docket *docket)
{
    DEFER(plaintiff_response_task_fini) struct plaintiff_response_task task = {0};
    DEFER(json_unref) json_t *keys = documents_awaiting_response_json(status, docket);
    TRY(filing_todo_list(db, f->id, load_if_plaintiff_response_task, &task));
    TRY(drop_documents_handled_by_staff(f, task.pending_documents, keys));
    return store_plaintiff_response_task(db, f->id, &task, keys);
}

enum gz_err plaintiff_response_task_drop_answered(struct db *db, struct bytes suit,
                                                  const json_t *responses)
{
    DEFER(plaintiff_response_task_fini) struct plaintiff_response_task task = {0};
    DEFER(filing_fini) struct filing                                   f = {0};
    DEFER(json_unref) json_t                                          *left = json_array();
    if (responses == NULL) return GZ_OK;
    TRY(filing_get(db, suit, &f));
    TRY(filing_todo_list(db, f.id, load_if_plaintiff_response_task, &task));
    JSON_EACH(key, task.pending_documents)
        if (defendant_document_ref_find(responses, defendant_document_ref_decode(key)) == NULL)
            json_array_append(left, key);
    return store_plaintiff_response_task(db, f.id, &task, left);
}
