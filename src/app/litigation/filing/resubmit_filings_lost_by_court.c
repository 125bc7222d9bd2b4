#include "app/litigation/filing/resubmit_filings_lost_by_court.h"

#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "host/host.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/kept_status.h"

/* --- queueing lost filings to be sent again --------------------------------------------------- */

static enum gz_err audit_resubmission(struct db *db, const struct account *by,
                                      const struct filing *f)
{
    struct matter m;
    TRY(matter_get_id(db, f->matter_id, &m));
    const struct audit a = {.at_ms = time_to_ms(clock_now()),
                            .action = BYTES_LIT("suit_filed_again"),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(by->name),
                            .detail = bytes_str(f->reference)};
    return audit_add(db, &a);
}

/* Queues a filing that the court has lost for sending again. The staff task about the loss stays
 * open until the court answers the resubmission, so that a status fetched before the sending cannot
 * end the task. */
static enum gz_err requeue_filing(struct db *db, const struct account *by, struct filing *f)
{
    enum filing_action_kind act;
    TRY(filing_apply_event(db, f, (struct filing_event){.kind = FILING_RESEND}, NULL, &act, NULL));
    TRY(filing_file_mark_all_not_uploaded(db, f->id));
    return audit_resubmission(db, by, f);
}

enum gz_err suit_resubmit_lost_filings(const struct litigation_context *l, const struct account *by,
                                       int64_t suit_id, bool *has_resubmitted)
{
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    DB_BEGIN(l->db);
    TRY(suit_filings_load_without_statuses(l->db, suit_id, &filings));
    *has_resubmitted = false;
    POOL_EACH(f, filings) {
        bool is_lost = false;
        if (f->row.context.state != FILING_FILED) continue;
        TRY(filing_is_marked_lost(l->db, f->row.id, &is_lost));
        if (is_lost) TRY(requeue_filing(l->db, by, &f->row));
        *has_resubmitted |= is_lost;
    }
    return *has_resubmitted ? db_commit(l->db) : GZ_OK;
}

enum gz_err filing_close_task_about_lost_filing(struct db *db, int64_t id)
{
    bool has_task = false;
    TRY(filing_is_marked_lost(db, id, &has_task));
    if (!has_task) return GZ_OK;
    DB_BEGIN(db);
    const enum gz_err e = filing_todo_mark_done(db, id, FILING_TASK_VANISHED);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return db_commit(db);
}

/* --- uploading the saved status and documents ------------------------------------------------- */

/* A search for the nth of the documents that the court has issued for a filing. It lets the
 * documents be read and sent one at a time. */
struct court_document_search_by_index {
    size_t                index, wanted_index;
    struct court_document found; /* its filing_id is 0 if there is no document at that index */
};

static enum gz_err keep_nth_court_document(void *ctx, const struct court_document *p)
{
    struct court_document_search_by_index *x = ctx;
    if (x->index++ != x->wanted_index) return GZ_OK;
    x->found = *p;
    x->found.encrypted_content = (struct buf){0};
    return buf_add(&x->found.encrypted_content, buf_bytes(&p->encrypted_content));
}

static void court_document_search_by_index_fini(struct court_document_search_by_index *x)
{
    court_document_fini(&x->found);
}

static enum gz_err upload_stored_court_documents(struct court_client *c, const struct bank *bank,
                                                 struct db *db, const struct filing *f,
                                                 size_t chunk_max, struct court_answer *answer,
                                                 bool *is_all_uploaded)
{
    for (size_t i = 0; *is_all_uploaded; i++) {
        DEFER(court_document_search_by_index_fini) struct court_document_search_by_index x = {
            .wanted_index = i};
        DEFER(buf_fini) struct buf content = {0};
        TRY(court_document_list(db, f->id, keep_nth_court_document, &x));
        if (x.found.filing_id == 0) return GZ_OK;
        TRY(court_issued_document_decrypt(bank, db, f, &x.found, &content));
        TRY(upload_file_in_chunks(c, x.found.sm3, buf_bytes(&content), chunk_max, answer,
                                  is_all_uploaded));
    }
    return GZ_OK;
}

enum gz_err reupload_saved_status_of_lost_filing(struct court_client *c, const struct bank *bank,
                                                 struct db *db, const struct filing *f,
                                                 size_t chunk_max, struct court_answer *answer,
                                                 bool *is_all_uploaded)
{
    DEFER(kept_status_fini) struct kept_status k = {0};
    const enum gz_err                          e = kept_status_get(db, f->id, &k);
    *is_all_uploaded = true;
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    const struct bytes status = buf_bytes(&k.status);
    TRY(upload_file_in_chunks(c, hash_of(SUITE_GM, status), status, chunk_max, answer,
                              is_all_uploaded));
    return upload_stored_court_documents(c, bank, db, f, chunk_max, answer, is_all_uploaded);
}
