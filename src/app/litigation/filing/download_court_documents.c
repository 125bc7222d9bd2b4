#include "app/litigation/filing/download_court_documents.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/filing_encryption.h"
#include "app/operative_part_json.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/loan_change_feed.h"

static const char certificate_slot[] = "receipt_certificate";

/* The court documents that have yet to be downloaded. */
struct court_download_queue {
    struct db *db;
    size_t     n;
    struct court_document_to_download {
        int64_t               filing_id;
        /* The document to download. If it is the certificate of a filing receipt, its digest
         * (`sm3`) is still zero, because that is unknown before the download. */
        struct court_document document;
    } list[COURT_PAPERS_TOGETHER];
};

/* --- finding the court documents that the bank lacks ------------------------------------------ */

static enum gz_err detect_if_document_already_stored(void *ctx, const struct court_document *stored)
{
    struct court_document *wanted = ctx;
    const bool             is_certificate = strcmp(wanted->slot, certificate_slot) == 0;
    const bool             is_here = is_certificate ? strcmp(stored->slot, certificate_slot) == 0
                                                    : hash_eq(stored->sm3, wanted->sm3);
    if (is_here) wanted->filing_id = stored->filing_id;
    return GZ_OK;
}

static enum gz_err queue_document_if_missing(struct court_download_queue *w, int64_t filing_id,
                                             const struct court_document *p)
{
    struct court_document found = *p;
    if (w->n == COUNT_OF(w->list)) return GZ_OK;
    for (size_t i = 0; i < w->n; i++) /* Two docket entries may name the same file. */
        if (w->list[i].filing_id == filing_id && hash_eq(w->list[i].document.sm3, p->sm3))
            return GZ_OK;
    TRY(court_document_list_metadata(w->db, filing_id, detect_if_document_already_stored, &found));
    if (found.filing_id == 0) w->list[w->n++] = (struct court_document_to_download){filing_id, *p};
    return GZ_OK;
}

/* Copies a court document's name and category (`slot`). The name will be used as a local file name,
 * so an unsafe one is replaced. */
static void copy_safe_name_and_category(const json_t *file, struct court_document *p)
{
    const char *name = json_string_value(json_object_get(file, "name"));
    const char *slot = json_string_value(json_object_get(file, "slot"));
    const bool  is_safe = name != NULL && name[0] != 0 && name[0] != '.' &&
                          strlen(name) <= COURT_PAPER_NAME_MAX && strpbrk(name, "/\\\n\r") == NULL;
    (void)snprintf(p->name, sizeof p->name, "%s", is_safe ? name : "paper.pdf");
    (void)snprintf(p->slot, sizeof p->slot, "%s", slot == NULL ? "" : slot);
}

static enum gz_err queue_missing_court_documents(void *ctx, const struct filing *f)
{
    DEFER(json_unref) json_t *status = json_parse(buf_bytes(&f->status));
    const json_t             *docket = json_object_get(status, "docket");
    struct court_document     certificate = {.name = "receipt.gzcert"};
    (void)snprintf(certificate.slot, sizeof certificate.slot, "%s", certificate_slot);
    JSON_EACH(item, docket) {
        JSON_EACH(file, json_object_get(item, "files")) {
            const char           *digest = json_string_value(json_object_get(file, "sm3"));
            struct court_document p = {0};
            copy_safe_name_and_category(file, &p);
            if (digest != NULL && text_from_hex(bytes_str(digest), p.sm3.b, HASH_SIZE) == GZ_OK)
                TRY(queue_document_if_missing(ctx, f->id, &p));
        }
    }
    if (f->receipt.n == 0) return GZ_OK; /* Staff or a robot filed it, so the platform has none. */
    /* Certificates of filing receipts are often not available yet. Let them fill only half of the
     * download queue, so that they do not crowd out rulings. */
    const struct court_download_queue *w = ctx;
    return w->n < COUNT_OF(w->list) / 2 ? queue_document_if_missing(ctx, f->id, &certificate)
                                        : GZ_OK;
}

/* --- downloading court documents -------------------------------------------------------------- */

static enum gz_err store_court_document(struct filing_sender *s, const struct filing *f,
                                        struct bytes content, struct court_document *p)
{
    TRY(court_issued_document_encrypt(s->bank, s->db, f, content, p));
    DB_BEGIN(s->db);
    TRY(court_document_add(s->db, p));
    if (strcmp(p->slot, OPERATIVE_SLOT) == 0) TRY(loan_mark_changed(s->db, f->matter_id));
    return db_commit(s->db);
}

static enum gz_err download_court_document(struct filing_sender                    *s,
                                           const struct court_document_to_download *w)
{
    DEFER(court_document_fini) struct court_document p = w->document;
    DEFER(filing_fini) struct filing                 f = {0};
    DEFER(buf_fini) struct buf                       content = {0};
    const bool is_certificate = strcmp(p.slot, certificate_slot) == 0;
    char       target[160], hex[2 * HASH_SIZE + 1];
    TRY(filing_get_by_id(s->db, w->filing_id, &f));
    text_to_hex(BYTES_OF(p.sm3.b), hex);
    if (is_certificate)
        (void)snprintf(target, sizeof target, "/v1/filings/%s/certificate", f.reference);
    else (void)snprintf(target, sizeof target, "/v1/files/%s", hex);
    const enum gz_err e = court_download_file(&s->client, target, &content);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    const struct hash came = hash_of(SUITE_GM, buf_bytes(&content));
    /* The download does not match its digest, so it is not stored. */
    if (!is_certificate && !hash_eq(came, p.sm3)) return GZ_OK;
    return store_court_document(s, &f, buf_bytes(&content), &p);
}

enum gz_err court_documents_download_missing(struct filing_sender *s)
{
    struct court_download_queue *w = calloc(1, sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    w->db = s->db;
    enum gz_err e = filing_list_in_state(s->db, FILING_FILED, queue_missing_court_documents, w);
    for (size_t i = 0; e == GZ_OK && i < w->n && !filing_sender_is_paused(s); i++)
        e = download_court_document(s, &w->list[i]);
    free(w);
    return e;
}
