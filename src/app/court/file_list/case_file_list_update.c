#include "app/court/file_list/case_file_list_update.h"

#include <stdio.h>

#include "app/court/filing_file_storage.h"
#include "app/court/file_list/case_file_documents.h"
#include "app/court/file_list/streaming_zip.h"
#include "app/court/file_list/case_file_list.h"
#include "app/court/filing/filing_receipt_pdf.h"
#include "app/court/party/verification_report_pdf.h"
#include "app/outage.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_type_conversions.h"

enum { AGAIN_MS = 60 * 1000 };

struct new_file_list_item {
    struct case_file_item item;
    /* The bytes of a document that the platform has just generated; else empty. */
    struct buf            content;
    struct court_file     generated_file;
};

struct file_list_update_context {
    struct case_with_defendants         party_case;
    /* Change counters that show whether the file list is up to date. They are read before the case
     * is loaded, so that a concurrent change of the case is noticed. */
    struct case_file_list_change_counts list;
    struct case_file_documents          papers;
    struct case_file_items              items;
    struct staged_files                 staged;
    struct new_file_list_item          *all;
    size_t                              n;
    struct memory_pool                  pool;
};

static void file_list_update_context_fini(struct file_list_update_context *u)
{
    POOL_EACH(one, *u) wiped_buf_fini(&one->content);
    pool_fini(&u->pool);
    staged_files_fini(&u->staged);
    case_file_items_fini(&u->items);
    case_file_documents_fini(&u->papers);
    case_with_defendants_fini(&u->party_case);
}

/* --- generating the receipts, reports and certificate ZIP for a case file --------------------- */

/* Adds one certificate to the ZIP: that of the item of evidence if the record number is 0, else
 * that of the cited record with this number, counted from 1. */
static enum gz_err add_certificate_to_zip(const struct case_with_defendants *c,
                                          const struct filed_evidence_item  *item,
                                          size_t cited_record_number, struct streaming_zip *zip)
{
    DEFER(buf_fini) struct buf path = {0};
    struct upload              file;
    const char                *sm3 = item->certificate;
    if (cited_record_number != 0)
        sm3 = json_string_value(json_array_get(item->records, cited_record_number - 1));
    if (sm3 == NULL || sm3[0] == 0) return GZ_OK;
    TRY(case_file_find_upload_by_sm3(c, sm3, &file));
    TRY(buf_addf(&path, "证据%lld", (long long)item->number));
    if (cited_record_number != 0) TRY(buf_addf(&path, "引用的记录/%04zu", cited_record_number));
    TRY(buf_add_str(&path, ".gzcert"));
    return streaming_zip_add_upload(zip, buf_bytes(&path), &c->filer, &file);
}

/* Builds the ZIP of all certificates. Its files are dated with the filing's time of receipt, so
 * that rebuilding it after a restore gives the same bytes. */
static enum gz_err build_certificates_zip(const struct file_list_update_context *u, struct buf *out)
{
    DEFER(streaming_zip_free) struct streaming_zip *zip = NULL;
    struct bytes                                    piece;
    TRY(streaming_zip_new(u->party_case.desk.court, u->party_case.decoded.status.received_at,
                          &zip));
    POOL_EACH(p, u->papers) {
        if (p->received_ms != 0 || p->evidence == NULL) continue;
        for (size_t i = 0; i <= json_array_size(p->evidence->records); i++)
            TRY(add_certificate_to_zip(&u->party_case, p->evidence, i, zip));
    }
    do {
        TRY(streaming_zip_next_chunk(zip, &piece));
        TRY(buf_add(out, piece));
    } while (piece.n > 0);
    return GZ_OK;
}

/* Generates a receipt, a verification report or the ZIP of certificates. The report omits all
 * defendants' exhibits, because it may be served on any defendant. */
static enum gz_err generate_case_file_document(const struct file_list_update_context *u,
                                               const struct case_file_document *p, struct buf *out)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants later = {0};
    if (p->kind == CASE_DOCUMENT_CERTIFICATES) return build_certificates_zip(u, out);
    if (p->filing_id != u->party_case.suit.id)
        TRY(case_with_defendants_load(&later, &u->party_case.desk, p->filing_id));
    const struct case_with_defendants *c =
        p->filing_id == u->party_case.suit.id ? &u->party_case : &later;
    if (p->kind == CASE_DOCUMENT_RECEIPT) return filing_receipt_pdf(&c->desk, &c->suit, out);
    return verification_report_pdf(c, (struct document_requester){READER_DEFENDANT, 0}, out);
}

/* --- preparing new items of the case's file list before the transaction ----------------------- */

static struct case_file_item *find_file_list_item_of_document(
    const struct file_list_update_context *u, const struct case_file_document *p)
{
    POOL_EACH(item, u->items)
        if (strcmp(item->row.origin, p->unique_key) == 0) return item;
    return NULL;
}

/* A bank files a defendant's identity paper both as a document and as evidence. Given either, this
 * returns the evidence, and otherwise NULL. */
static const struct filed_evidence_item *find_identity_evidence(
    const struct case_file_documents *papers, const struct case_file_document *p)
{
    const struct filed_evidence_item *evidence = p->evidence;
    bool                              is_identity = false;
    if (p->evidence == NULL && strcmp(p->document_type, "identity") != 0) return NULL;
    POOL_EACH(same, *papers) {
        if (same->kind != CASE_DOCUMENT_STORED || same->filing_id != p->filing_id ||
            strcmp(same->sm3, p->sm3) != 0)
            continue;
        is_identity |= strcmp(same->document_type, "identity") == 0;
        if (evidence == NULL) evidence = same->evidence;
    }
    return is_identity ? evidence : NULL;
}

/* An identity paper is named with its holder, as in 居民身份证（张三）. */
static enum gz_err write_item_title(const struct filed_evidence_item *identity, const char *title,
                                    struct buf *out)
{
    const char *end = identity == NULL ? NULL : strstr(identity->proves, "的主体身份");
    if (end == NULL) return buf_add_str(out, title);
    return buf_addf(out, "%s（%.*s）", identity->name, (int)(end - identity->proves),
                    identity->proves);
}

/* Prepares the document's item for the file list. Skips a missing file: after a restore, a docket
 * may name a file that the filer has not uploaded again. */
static enum gz_err prepare_file_list_item(struct file_list_update_context *u,
                                          const struct case_file_document *p)
{
    const struct case_with_defendants *c = &u->party_case;
    const struct court                *court = c->desk.court;
    struct new_file_list_item          one = {0};
    struct case_file_item_row         *r = &one.item.row;
    DEFER(wiped_buf_fini) struct buf   title = {0};
    const struct filed_evidence_item  *identity = find_identity_evidence(&u->papers, p);
    /* A case system's interface wants the paper in both slots, but a clerk imports it once. */
    if (identity != NULL && p->evidence == NULL && !court->sends_files) return GZ_OK;
    TRY(write_item_title(identity, p->title, &title));
    *r = (struct case_file_item_row){
        .filed_id = c->suit.id,
        .number = (int)(u->items.n + u->n) + 1,
        .submitter_position = p->submitter,
        .evidence_number = p->evidence == NULL ? 0 : p->evidence->number,
        .is_restricted = case_file_document_is_hidden_from_defendants(c, p),
        .state = court->sends_files ? FILE_WAITING : FILE_MANUAL,
        .added_ms = time_to_ms(c->desk.now)};
    const bool        is_stored = p->kind == CASE_DOCUMENT_STORED;
    const enum gz_err found = is_stored ? case_file_find_upload_by_sm3(c, p->sm3, &r->file) : GZ_OK;
    if (found != GZ_OK) return found == GZ_MISSING ? GZ_OK : found;
    const char *type = p->kind == CASE_DOCUMENT_CERTIFICATES ? "" : "application/pdf";
    memcpy(r->origin, p->unique_key, sizeof r->origin);
    (void)snprintf(r->slot, sizeof r->slot, "%s", p->document_type);
    safe_numbered_file_name(r->number, buf_bytes(&title), is_stored ? r->file.media_type : type,
                            one.item.name);
    POOL_APPEND(&u->pool, *u, &one);
    TRY(pool_check_for_failed_allocation(&u->pool));
    if (is_stored) return GZ_OK;
    struct new_file_list_item *added = &u->all[u->n - 1];
    TRY(generate_case_file_document(u, p, &added->content));
    added->generated_file = court_file_from_content(buf_bytes(&added->content));
    return court_file_stage_encrypted(court, c->desk.db, &c->filer, &u->staged,
                                      &added->generated_file);
}

static enum gz_err prepare_file_list_update(struct file_list_update_context  *u,
                                            const struct court_staff_context *d, int64_t suit_id)
{
    TRY(case_with_defendants_load(&u->party_case, d, suit_id));
    TRY(case_file_items_read(d->db, &u->party_case.filer, suit_id, &u->items));
    TRY(case_file_documents_read(&u->party_case, &u->papers));
    POOL_EACH(p, u->papers)
        if (p->kind != CASE_DOCUMENT_FROM_CASE_SYSTEM && !p->is_struck &&
            find_file_list_item_of_document(u, p) == NULL)
            TRY(prepare_file_list_item(u, p));
    return GZ_OK;
}

/* --- storing the changes to the case's file list in one transaction --------------------------- */

/* Updates, for each file in the case's file list, whether its docket entry is struck out and
 * whether it is withheld from defendants. Items of evidence are skipped, because who may see them
 * never changes. */
static enum gz_err update_struck_and_restricted_flags(const struct file_list_update_context *u)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    bool                                     has_changed = false;
    POOL_EACH(p, u->papers) {
        struct case_file_item *item =
            p->evidence != NULL ? NULL : find_file_list_item_of_document(u, p);
        if (item == NULL || (item->row.is_restricted == p->is_restricted &&
                             item->row.is_struck_out == p->is_struck))
            continue;
        has_changed |= item->row.is_restricted != p->is_restricted;
        item->row.is_restricted = p->is_restricted;
        item->row.is_struck_out = p->is_struck;
        TRY(case_file_item_set_restricted_and_struck(u->party_case.desk.db, &item->row));
    }
    if (!has_changed) return GZ_OK;
    /* Saving the suit's row makes the staff's cached task lists rebuild this suit's tasks. */
    TRY(filing_row_get_by_id(u->party_case.desk.db, u->party_case.suit.id, &suit));
    return filing_row_update(u->party_case.desk.db, &suit);
}

static enum gz_err store_file_list_item(const struct case_with_defendants *c,
                                        struct new_file_list_item         *item)
{
    if (item->content.n > 0) {
        TRY(court_file_add_to_filer_uploads(c->desk.court, c->desk.db, &c->filer,
                                            &item->generated_file, &item->item.row.file));
        TRY(upload_link_to_filing(c->desk.db, item->item.row.file.id, c->suit.id));
    }
    return case_file_item_add(c->desk.db, &c->filer, &item->item);
}

/* Stores the update, unless another thread has updated the file list meanwhile. An update without
 * new items is not synced to disk; if a crash undoes it, it is simply repeated. */
static enum gz_err store_file_list_update(struct file_list_update_context *u)
{
    struct db                          *db = u->party_case.desk.db;
    struct case_file_list_change_counts now;
    TRY(u->n == 0 ? db_begin_early(db) : db_begin(db));
    DEFER(db_rollback) struct db *open = db;
    TRY(case_file_list_get_change_counts(db, u->party_case.suit.id, &now));
    if (now.listed_change_count != u->list.listed_change_count) return GZ_OK;
    TRY(update_struck_and_restricted_flags(u));
    POOL_EACH(one, *u) TRY(store_file_list_item(&u->party_case, one));
    TRY(case_file_list_mark_up_to_date(db, u->party_case.suit.id, u->list.change_count));
    return staged_files_commit(&u->staged, db);
}

static enum gz_err read_or_create_file_list(struct db *db, int64_t suit_id,
                                            struct case_file_list_change_counts *out)
{
    const enum gz_err e = case_file_list_get_change_counts(db, suit_id, out);
    if (e != GZ_MISSING) return e;
    DB_BEGIN(db);
    TRY(case_file_list_create_for_suit(db, suit_id));
    TRY(case_file_list_get_change_counts(db, suit_id, out));
    return db_commit(db);
}

enum gz_err case_file_list_update(const struct court *c, struct db *db, int64_t suit_id)
{
    for (;;) {
        DEFER(file_list_update_context_fini) struct file_list_update_context u = {0};
        TRY(read_or_create_file_list(db, suit_id, &u.list));
        if (u.list.listed_change_count == u.list.change_count) return GZ_OK;
        const enum gz_err e = prepare_file_list_update(
            &u, &(struct court_staff_context){c, db, .now = clock_now()}, suit_id);
        TRY(e == GZ_MISSING ? GZ_CORRUPT : e);
        TRY(store_file_list_update(&u));
    }
}

enum gz_err case_file_list_update_next_outdated(const struct court *c, struct db *db,
                                                int64_t *suit_id)
{
    const int64_t now_ms = time_to_ms(clock_now());
    TRY(case_file_list_find_suit_needing_update(db, now_ms, suit_id));
    const enum gz_err e = case_file_list_update(c, db, *suit_id);
    if (e == GZ_OK || outage_explains(e)) return e;
    log_line(LOG_ERROR, "court", "a file list was not updated filing=%lld: %s; tried again",
             (long long)*suit_id, err_name(e));
    DB_BEGIN(db);
    TRY(case_file_list_postpone_update(db, *suit_id, now_ms, now_ms + AGAIN_MS));
    return db_commit(db);
}
