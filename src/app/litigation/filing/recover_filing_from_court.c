#include "app/litigation/filing/recover_filing_from_court.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/litigation/suit/rebuild_suit_from_filing.h"
#include "app/loan/verify_evidence.h"
#include "app/record/lookup_hash.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/hold.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/found_filing.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"

static const char taken_note[] = "依法院清单接管：原稿已随数据库丢失，内容以法院所收的申请为准";

void filing_being_recovered_fini(struct filing_being_recovered *l)
{
    filing_fini(&l->filing_row);
    court_status_fini(&l->status);
    filing_package_fini(&l->package);
    wiped_buf_fini(&l->json_text);
    for (size_t i = 0; i < l->documents_n; i++) court_document_fini(&l->documents[i]);
    free(l->documents);
}

/* --- downloading a lost filing from the court ------------------------------------------------- */

static enum gz_err download_file_by_digest(struct filing_sender *s, struct hash digest,
                                           struct buf *out)
{
    DEFER(court_answer_fini) struct court_answer a = {0};
    char                                         target[160], hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(digest.b), hex);
    (void)snprintf(target, sizeof target, "/v1/files/%s", hex);
    TRY(court_api_send_request(&s->client, target, NULL, (struct bytes){0}, &a));
    if (a.status == 404) return GZ_MISSING;
    if (a.status != 200) {
        filing_sender_update_backoff(s, &a);
        return GZ_BUSY;
    }
    TRY(buf_add(out, buf_bytes(&a.raw)));
    return hash_eq(hash_of(SUITE_GM, buf_bytes(out)), digest) ? GZ_OK : GZ_MISMATCH;
}

enum gz_err lost_filing_download_and_verify(struct filing_sender *s, struct bytes status_json,
                                            struct filing_being_recovered *out, const char **why)
{
    TRY(court_status_parse(status_json, NULL, &out->status));
    const json_t  *status = out->status.stored;
    struct filing *f = &out->filing_row;
    const int      n =
        snprintf(f->reference, sizeof f->reference, "%s", json_member_str(status, "reference"));
    *why = "the status has not its form";

    if (n <= 0 || n >= (int)sizeof f->reference ||
        text_from_hex(bytes_str(json_member_str(status, "sm3")), f->line.b, HASH_SIZE) != GZ_OK ||
        out->status.received_at.s == 0)
        return GZ_MISMATCH;
    f->context =
        (struct filing_delivery_state){.state = FILING_READY, .sent_s = out->status.received_at.s};
    TRY(filing_verify_status_receipt(s->client.court, f, status, why));
    *why = "the line is not what the receipt is for";
    TRY(download_file_by_digest(s, f->line, &out->json_text));
    out->package.filing =
        json_loadb((const char *)out->json_text.p, out->json_text.n, JSON_REJECT_DUPLICATES, NULL);
    const json_t *line = out->package.filing;
    (void)snprintf(f->kind, sizeof f->kind, "%s", json_member_str(line, "kind"));
    (void)snprintf(f->batch, sizeof f->batch, "%s", json_member_str(line, "batch"));
    return strcmp(json_member_str(line, "reference"), f->reference) == 0 && f->kind[0] != 0
               ? GZ_OK
               : GZ_MISMATCH;
}

/* --- recovering the files that a lost filing refers to ---------------------------------------- */

struct search_for_record_containing_file {
    int64_t matter_id;
    char    found_record_id[ENTRY_ID_SIZE + 1];
};

static enum gz_err remember_record_if_of_wanted_loan(void *ctx, const struct record *r)
{
    struct search_for_record_containing_file *x = ctx;
    if (r->matter_id == x->matter_id)
        (void)snprintf(x->found_record_id, sizeof x->found_record_id, "%s", r->uuid);
    return GZ_OK;
}

/* Adds one file to the recovered filing's package: a reference to the bank's own original if there
 * is one, and otherwise a download from the court. A file that the court does not provide now is
 * left out; the filing's JSON still has its digest. */
static enum gz_err recover_file_by_digest(struct filing_sender *s, struct filing_being_recovered *l,
                                          const char *digest)
{
    DEFER(wiped_buf_fini) struct buf         content = {0};
    struct search_for_record_containing_file x = {.matter_id = l->filing_row.matter_id};
    struct hash                              sm3;
    uint8_t                                  keyed[HASH_SIZE];
    if (text_from_hex(bytes_str(digest), sm3.b, HASH_SIZE) != GZ_OK) return GZ_OK;
    lookup_hash_file(s->bank, sm3, keyed);
    TRY(search_by_file(s->db, keyed, 0, remember_record_if_of_wanted_loan, &x));
    if (x.found_record_id[0] != 0 &&
        evidence_read_first_file(s->bank, s->db, bytes_str(x.found_record_id), &content) == GZ_OK &&
        hash_eq(hash_of(SUITE_GM, buf_bytes(&content)), sm3))
        return filing_package_add_file(&l->package, bytes_str(x.found_record_id),
                                       buf_bytes(&content));
    content.n = 0;
    const enum gz_err e = download_file_by_digest(s, sm3, &content);
    if (e == GZ_MISSING || e == GZ_MISMATCH || content.n == 0) {
        log_line(LOG_WARNING, "filing", "the court does not give out a paper reference=%s sm3=%s",
                 l->filing_row.reference, digest);
        return GZ_OK;
    }
    TRY(e);
    return filing_package_add_file(&l->package, (struct bytes){0}, buf_bytes(&content));
}

/* Recovers the files of a document, an item of evidence, or one of its scans. */
static enum gz_err recover_files_of_item(struct filing_sender *s, struct filing_being_recovered *l,
                                         const json_t *item)
{
    TRY(recover_file_by_digest(s, l, json_member_str(item, "sm3")));
    TRY(recover_file_by_digest(s, l, json_member_str(item, "certificate")));
    JSON_EACH(record, json_object_get(item, "records")) {
        const char *digest = json_string_value(record);
        if (digest != NULL) TRY(recover_file_by_digest(s, l, digest));
    }
    JSON_EACH(scan, json_object_get(item, "scans")) TRY(recover_files_of_item(s, l, scan));
    return GZ_OK;
}

static enum gz_err recover_filing_files(struct filing_sender *s, struct filing_being_recovered *l)
{
    static const char *const lists[] = {"documents", "evidence"};
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        JSON_EACH(item, json_object_get(l->package.filing, lists[i]))
            TRY(recover_files_of_item(s, l, item));
    return GZ_OK;
}

static const struct filing_file *find_package_file_by_digest(const struct filing_package *p,
                                                             const char                  *digest)
{
    struct hash sm3;
    if (text_from_hex(bytes_str(digest), sm3.b, HASH_SIZE) != GZ_OK) return NULL;
    for (size_t i = 0; i < p->files_n; i++)
        if (p->files[i].evidence_number[0] == 0 && hash_eq(p->files[i].sm3, sm3))
            return &p->files[i];
    return NULL;
}

/* Encrypts the documents of a filing recovered from the court. The bank cannot generate them again,
 * so they are stored in the same way as documents that the court has issued. */
static enum gz_err encrypt_recovered_documents(struct filing_sender          *s,
                                               struct filing_being_recovered *l)
{
    const json_t *list = json_object_get(l->package.filing, "documents");
    const size_t  n = json_array_size(list);
    l->documents = calloc(n + 1, sizeof *l->documents);
    if (l->documents == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        const json_t             *one = json_array_get(list, i);
        const struct filing_file *file =
            find_package_file_by_digest(&l->package, json_member_str(one, "sm3"));
        struct court_document *p = &l->documents[l->documents_n];
        if (file == NULL) continue;
        (void)snprintf(p->slot, sizeof p->slot, "%s", json_member_str(one, "slot"));
        (void)snprintf(p->name, sizeof p->name, "%s", json_member_str(one, "name"));
        l->documents_n++;
        TRY(court_issued_document_encrypt(s->bank, s->db, &l->filing_row,
                                          buf_bytes(&file->encrypted_content), p));
    }
    return GZ_OK;
}

static enum gz_err store_recovered_documents(struct db *db, struct filing_being_recovered *l)
{
    for (size_t i = 0; i < l->documents_n; i++) {
        l->documents[i].filing_id = l->filing_row.id;
        const enum gz_err e = court_document_add(db, &l->documents[i]);
        /* Ignore GZ_CONFLICT: it only means that the filing lists the same document under two
         * names. */
        if (e != GZ_CONFLICT) TRY(e);
    }
    return GZ_OK;
}

/* --- recreating the suit of a recovered filing ------------------------------------------------ */

/* Finds or creates the disabled placeholder account that stands in for the unknown drafter of a
 * recovered suit. */
static enum gz_err get_or_create_placeholder_account(struct db *db, int64_t *id)
{
    struct account    a = {.name = "taken-over",
                           .person = "由法院清单接管",
                           .branch = "-",
                           .password = "-",
                           .role = ROLE_OFFICER,
                           .is_disabled = true};
    const enum gz_err e = account_get(db, bytes_str(a.name), &a);
    if (e == GZ_MISSING) TRY(account_add(db, &a));
    else TRY(e);
    *id = a.id;
    return GZ_OK;
}

static enum gz_err encrypt_recovered_suit(struct filing_sender                *s,
                                          const struct filing_being_recovered *l, struct suit *out)
{
    DEFER(key_gate_leave) struct key_gate               *gate = key_gate_enter(s->bank->gate);
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    char                                                 court[COURT_NAME_MAX + 1];
    TRY(court_sync_state_get(s->db, &feed));
    court_name_from_code(&feed, bytes_str(json_member_str(l->package.filing, "court")), court);
    DEFER(json_unref) json_t *text = suit_rebuild_from_filing(l->package.filing, court);
    if (text == NULL) return GZ_MEMORY;
    out->matter_id = l->filing_row.matter_id;
    memcpy(out->reference, l->filing_row.reference, sizeof out->reference);
    return suit_content_encrypt(s->bank, s->db, &(struct suit_stored_content){.suit = text}, out);
}

/* Ensures that recovering a suit does not leave its loan with two active suits. If the recovered
 * suit was rejected or withdrawn, it is marked as dropped. Otherwise any draft for that loan that
 * was never filed is dropped. */
static enum gz_err ensure_one_active_suit_per_loan(struct db                           *db,
                                                   const struct filing_being_recovered *l,
                                                   struct suit                         *recovered)
{
    DEFER(suit_fini) struct suit                 other = {0};
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    const enum gz_err e = suit_get_newest_of_loan(db, l->filing_row.matter_id, &other);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    TRY(suit_filings_load_without_statuses(db, other.id, &filings));
    if (court_status_is_rejected_or_withdrawn(&l->status)) recovered->state = SUIT_DROPPED;
    if (filings.n > 0 || court_status_is_rejected_or_withdrawn(&l->status)) return GZ_OK;
    other.state = SUIT_DROPPED;
    other.approved_by = other.approved_ms = 0;
    (void)snprintf(other.note, sizeof other.note, "法院已有该笔贷款的诉讼 %s",
                   recovered->reference);
    return suit_update(db, &other);
}

/* Stores a suit that was recovered from the court. If the restored database already holds the
 * suit's finished draft, that draft is kept instead. */
static enum gz_err store_recovered_suit(struct db *db, struct filing_being_recovered *l,
                                        struct suit *recovered)
{
    DEFER(suit_fini) struct suit known = {0};
    const enum gz_err            e = suit_get(db, bytes_str(l->filing_row.reference), &known);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK && known.matter_id != l->filing_row.matter_id) return GZ_CONFLICT;
    l->filing_row.suit_id = known.id;
    l->filing_row.approved = known.content_hash;
    /* The bank had dropped this suit, but the court has it. Mark the filing as dropped too, so that
     * staff get a task about the conflict when the court's status is applied. */
    if (known.state == SUIT_DROPPED) l->filing_row.context.state = FILING_DROPPED;
    if (e == GZ_OK && known.state != SUIT_DRAFTING) return GZ_OK;
    recovered->state = SUIT_APPROVED;
    recovered->version = 1;
    recovered->drafted_ms = l->filing_row.context.sent_s * 1000;
    (void)snprintf(recovered->note, sizeof recovered->note, "%s", taken_note);
    TRY(get_or_create_placeholder_account(db, &recovered->drafted_by));
    l->filing_row.approved = recovered->content_hash;
    recovered->id = known.id;
    if (e == GZ_OK) return suit_update(db, recovered);
    TRY(ensure_one_active_suit_per_loan(db, l, recovered));
    TRY(suit_add(db, recovered));
    l->filing_row.suit_id = recovered->id;
    return GZ_OK;
}

/* --- storing the recovered filing in the database --------------------------------------------- */

static enum gz_err audit_filing_recovered(struct db *db, const struct filing_being_recovered *l)
{
    struct matter m;
    TRY(matter_get_id(db, l->filing_row.matter_id, &m));
    const struct audit a = {.at_ms = time_to_ms(clock_now()),
                            .action = BYTES_LIT("suit_taken_over"),
                            .matter = bytes_str(m.handle),
                            .who = BYTES_LIT("guzheng"),
                            .detail = bytes_str(l->filing_row.reference)};
    return audit_add(db, &a);
}

/* Puts the loan under a legal hold, as filing the suit did. */
static enum gz_err restore_legal_hold_of_loan(struct db *db, const struct filing *f)
{
    struct hold h = {.matter_id = f->matter_id, .added_ms = time_to_ms(clock_now()), .by = "固证"};
    if (filing_kind_of(f) != FILING_OF_SUIT) return GZ_OK;
    (void)snprintf(h.reason, sizeof h.reason, "诉讼 %s 已向法院提交", f->reference);
    return hold_add(db, &h);
}

/* Stores a filing that was recovered from the court, overwriting any earlier version in the
 * restored database. If there is no earlier version, the loan is also put under a legal hold. */
static enum gz_err store_recovered_filing(struct db *db, struct filing *f)
{
    DEFER(filing_fini) struct filing old = {0};
    const enum gz_err                e = filing_get(db, bytes_str(f->reference), &old);
    if (e == GZ_MISSING) {
        TRY(filing_add(db, f));
        return restore_legal_hold_of_loan(db, f);
    }
    TRY(e);
    if (old.context.state == FILING_FILED || old.matter_id != f->matter_id) return GZ_CONFLICT;
    f->id = old.id;
    f->suit_id = old.suit_id;
    TRY(filing_update(db, f));
    const enum gz_err mark_result = filing_todo_mark_done(db, f->id, FILING_TASK_CONFLICT);
    return mark_result == GZ_MISSING ? GZ_OK : mark_result;
}

static enum gz_err commit_recovered_filing_and_suit(struct filing_sender          *s,
                                                    struct filing_being_recovered *l,
                                                    struct suit                   *recovered_suit)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court found = {0};
    bool                                                                     is_wrong = false;
    DB_BEGIN(s->db);
    TRY(get_or_create_placeholder_account(s->db, &l->filing_row.filed_by));
    if (l->filing_row.suit_id == 0) TRY(store_recovered_suit(s->db, l, recovered_suit));
    TRY(store_recovered_filing(s->db, &l->filing_row));
    TRY(filing_replace_files(s->db, &l->filing_row, &l->package));
    for (size_t i = 0; i < l->package.files_n; i++)
        TRY(filing_file_set_uploaded(s->db, l->package.files[i].id,
                                     l->filing_row.context.sent_s * 1000));
    TRY(store_recovered_documents(s->db, l));
    TRY(audit_filing_recovered(s->db, l));
    TRY(filing_apply_court_status(s->client.court, s->db, l->status.stored, &is_wrong));
    if (is_wrong) return GZ_MISMATCH;
    TRY(filing_known_only_to_court_get(s->db, bytes_str(l->filing_row.reference), &found));
    found.state = FOUND_TAKEN;
    TRY(filing_known_only_to_court_put(s->db, &found));
    return db_commit(s->db);
}

enum gz_err lost_filing_recover(struct filing_sender *s, struct filing_being_recovered *l)
{
    DEFER(suit_fini) struct suit taken = {0};
    TRY(recover_filing_files(s, l));
    TRY(encrypt_recovered_documents(s, l));
    TRY(filing_encrypt_serialised(s->bank, s->db, &l->filing_row, buf_bytes(&l->json_text),
                                  &l->package));
    if (l->filing_row.suit_id == 0) TRY(encrypt_recovered_suit(s, l, &taken));
    TRY(commit_recovered_filing_and_suit(s, l, &taken));
    log_line(LOG_WARNING, "filing", "taken over from the court reference=%s",
             l->filing_row.reference);
    return GZ_OK;
}
