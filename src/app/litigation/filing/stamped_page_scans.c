#include "app/litigation/filing/stamped_page_scans.h"

#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/pdf_join_and_split.h"
#include "document/pdf_page_count.h"
#include "document/recognition/read_scan_of_stamped_page.h"
#include "host/host.h"

/* --- reading the stored scans of a document --------------------------------------------------- */

static enum gz_err add_page_to_scan_status(void *ctx, const struct stamped_document_or_page *p)
{
    struct document_scan_status *s = ctx;
    if (p->page == 0) return GZ_OK;
    if (p->page_count > PAPER_SHEETS_MAX || p->page > p->page_count) return GZ_CORRUPT;
    s->page_count = p->page_count;
    s->page_states[p->page] = p->state;
    if (s->scanned_count++ == 0 || p->position_in_scan < s->first_upload_position)
        s->first_upload_position = p->position_in_scan;
    if (p->stamped_ms > s->last_scan_ms) s->last_scan_ms = p->stamped_ms;
    return GZ_OK;
}

enum gz_err document_scan_status_read(struct db *db, int64_t suit_id, struct hash text_digest,
                                      struct document_scan_status *out)
{
    *out = (struct document_scan_status){0};
    return stamped_pages_list(db, suit_id, text_digest, add_page_to_scan_status, out);
}

/* A scanned sheet, decrypted. A sheet is stored as one line that describes any difference from the
 * printed page, followed by the JPEG. */
struct decrypted_page_scan {
    struct buf   content;
    struct bytes text_difference, jpeg;
};
static void decrypted_page_scan_fini(struct decrypted_page_scan *s)
{
    wiped_buf_fini(&s->content);
}

static enum gz_err decrypt_scanned_sheet(const struct litigation_context *l, const struct suit *s,
                                         struct hash text_digest, unsigned page,
                                         struct decrypted_page_scan *out)
{
    struct stamped_document_or_page part = {
        .suit_id = s->id, .text_hash = text_digest, .page = page};
    TRY(stamped_pages_decrypt(l, s, &part, &out->content));
    out->jpeg = buf_bytes(&out->content);
    return bytes_take_line(&out->jpeg, &out->text_difference) ? GZ_OK : GZ_CORRUPT;
}

/* Appends the numbers of the pages whose scans are in this state, followed by the text `problem`.
 * An example is "第 2、3 页未检出印章" (no seal found on pages 2 and 3). Appends nothing if no page
 * is in this state. */
static enum gz_err describe_pages_in_state(const struct document_scan_status *s,
                                           enum official_seal_check_state     state,
                                           const char *problem, size_t list_start, struct buf *out)
{
    const char *before = "第 ";
    unsigned    n = 0;
    for (unsigned page = 1; page <= s->page_count; page++) n += s->page_states[page] == state;
    if (n == 0) return GZ_OK;
    if (n == s->page_count) return buf_add_str(out, problem);
    if (out->n > list_start) TRY(buf_add_str(out, "，"));
    for (unsigned page = 1; page <= s->page_count; page++) {
        if (s->page_states[page] != state) continue;
        TRY(buf_addf(out, "%s%u", before, page));
        before = "、";
    }
    return buf_add_all(out, " 页", problem);
}

enum gz_err document_scan_describe_problems(const struct litigation_context   *l,
                                            const struct suit                 *s,
                                            const struct document_seal_status *p,
                                            const struct document_scan_status *sheets,
                                            struct buf                        *out)
{
    DEFER(decrypted_page_scan_fini) struct decrypted_page_scan differing = {0};
    TRY(buf_add_str(out, p->title));
    const size_t begin = out->n;
    TRY(describe_pages_in_state(sheets, SEAL_NONE, "不在扫描件中", begin, out));
    TRY(describe_pages_in_state(sheets, SHEET_NO_SEAL, "未检出印章", begin, out));
    TRY(describe_pages_in_state(sheets, SHEET_UNCHECKED, "未经系统核对，需人工审查", begin, out));
    TRY(describe_pages_in_state(sheets, SHEET_DIFFERS, "的文字与批准的版本不一致", begin, out));
    for (unsigned page = 1; page <= sheets->page_count; page++) {
        if (sheets->page_states[page] != SHEET_DIFFERS) continue;
        TRY(decrypt_scanned_sheet(l, s, p->text_hash, page, &differing));
        TRY(buf_add_str(out, "："));
        return buf_add(out, differing.text_difference);
    }
    return GZ_OK;
}

/* --- joining a document's scanned pages into one PDF ------------------------------------------ */

static enum gz_err join_scanned_sheets_to_pdf(const struct litigation_context *l,
                                              const struct suit *s, struct hash text_digest,
                                              const struct document_scan_status *sheets,
                                              struct buf                        *out)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list pages = {0};
    for (unsigned page = 1; page <= sheets->page_count; page++) {
        DEFER(decrypted_page_scan_fini) struct decrypted_page_scan sheet = {0};
        struct buf                                                *pdf;
        if (sheets->page_states[page] == SEAL_NONE) continue;
        TRY(decrypt_scanned_sheet(l, s, text_digest, page, &sheet));
        TRY(pdf_join_list_add_empty_buffer(&pages, &pdf));
        TRY(pdf_from_full_page_scan(sheet.jpeg, pdf));
    }
    return pages.n == 0 ? GZ_MISSING : pdf_join_list_merge(&pages, out);
}

enum gz_err document_scan_to_pdf(const struct litigation_context *l, const struct suit *s,
                                 struct hash text_digest, struct buf *out)
{
    struct document_scan_status sheets;
    TRY(document_scan_status_read(l->db, s->id, text_digest, &sheets));
    return join_scanned_sheets_to_pdf(l, s, text_digest, &sheets, out);
}

/* Joins a document's scanned sheets into one PDF and stores that as the sealed document. `document`
 * supplies the document's text digest and state. */
static enum gz_err store_scans_as_sealed_document(const struct litigation_context *l,
                                                  const struct account *by, const struct suit *s,
                                                  const struct document_scan_status *sheets,
                                                  struct stamped_document_or_page    document)
{
    DEFER(wiped_buf_fini) struct buf                          pdf = {0};
    DEFER(stamped_pages_fini) struct stamped_document_or_page p = document;
    p.suit_id = s->id;
    p.page_count = sheets->page_count;
    p.position_in_scan = sheets->first_upload_position;
    TRY(join_scanned_sheets_to_pdf(l, s, p.text_hash, sheets, &pdf));
    TRY(stamped_pages_encrypt(l, s, buf_bytes(&pdf), &p));
    return sealed_documents_store(l, by, s, &p, 1);
}

/* --- storing scanned pages and confirming that they bear the bank's seal ---------------------- */

static enum gz_err encrypt_and_store_sheet(const struct litigation_context *l,
                                           const struct account *by, const struct suit *s,
                                           const struct scanned_sheet *sheet)
{
    DEFER(wiped_buf_fini) struct buf                          content = {0};
    DEFER(stamped_pages_fini) struct stamped_document_or_page p = sheet->page;
    if (p.page_count > PAPER_SHEETS_MAX) return GZ_LIMIT;
    p.stamped_by = by->id;
    p.stamped_ms = time_to_ms(clock_now());
    TRY(buf_add(&content, sheet->text_difference));
    TRY(buf_add_byte(&content, '\n'));
    TRY(buf_add(&content, sheet->jpeg));
    TRY(stamped_pages_encrypt(l, s, buf_bytes(&content), &p));
    DB_BEGIN(l->db);
    TRY(stamped_pages_put(l->db, &p));
    return db_commit(l->db);
}

enum gz_err scanned_sheet_store(const struct litigation_context *l, const struct account *by,
                                const struct scanned_sheet *sheet)
{
    DEFER(suit_fini) struct suit s = {0};
    struct document_scan_status  sheets;
    TRY(suit_get_by_id(l->db, sheet->page.suit_id, &s));
    TRY(encrypt_and_store_sheet(l, by, &s, sheet));
    TRY(document_scan_status_read(l->db, s.id, sheet->page.text_hash, &sheets));
    for (unsigned page = 1; page <= sheet->page.page_count; page++)
        if (sheets.page_states[page] != SHEET_GOOD) return GZ_OK;
    return store_scans_as_sealed_document(
        l, by, &s, &sheets,
        (struct stamped_document_or_page){.text_hash = sheet->page.text_hash,
                                          .state = SEAL_STAMPED,
                                          .belongs_to_motion = sheet->page.belongs_to_motion});
}

enum gz_err scan_file_count_pages(struct bytes file, unsigned *n, struct buf *why)
{
    const enum gz_err e = stamped_scan_count_pages(file, n);
    if (e == GZ_MALFORMED)
        return refuse(why, e, "文件不是扫描件，或已损坏、已加密：请使用 PDF、JPEG 或 PNG");
    if (e == GZ_LIMIT) return refuse(why, e, "扫描件过大：请以 200 至 300 dpi 重新扫描");
    if (e == GZ_IO || e == GZ_BUSY) return refuse(why, e, "暂时无法读取 PDF：请稍后重新上传");
    return e;
}

static enum gz_err store_uploaded_document_scan(
    const struct litigation_context *l, const struct account *by,
    const struct suit_seal_checklist                *seals,
    const struct staff_confirmation_of_stamped_scan *confirmation, struct buf *why)
{
    const struct document_seal_status *p =
        suit_seal_checklist_find_document(seals, confirmation->document);
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    size_t                           pages = 0;
    unsigned                         n = 0;
    TRY(scan_file_count_pages(confirmation->replacement_scan, &n, why));
    TRY(document_render_for_sealing(l->fonts, p, &pdf));
    TRY(pdf_count_pages(buf_bytes(&pdf), &pages));
    if (n != pages)
        return refusef(why, GZ_CONFLICT, "%s共 %zu 页，扫描件为 %u 页：请单独扫描该文书，不得缺页",
                       p->title, pages, n);
    for (unsigned i = 0; i < n; i++) {
        DEFER(stamped_page_scan_fini) struct stamped_page_scan read = {0};
        TRY(read_text_and_seal_from_scanned_page(NULL, confirmation->replacement_scan, i, &read));
        const struct scanned_sheet sheet = {.page = {seals->suit->id, p->text_hash, i + 1, n,
                                                     SHEET_UNCHECKED, .position_in_scan = i + 1},
                                            .jpeg = buf_bytes(&read.jpeg)};
        TRY(encrypt_and_store_sheet(l, by, seals->suit, &sheet));
    }
    return GZ_OK;
}

enum gz_err accept_scan_that_staff_confirm_is_stamped(
    const struct litigation_context *l, const struct account *by, const struct suit *s,
    const struct staff_confirmation_of_stamped_scan *confirmation, struct buf *why)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(suit_check_documents_may_be_sealed(l, by, s, why));
    TRY(suit_seal_checklist_read(l, s, &seals));
    return accept_stamped_scan_without_suit_check(l, by, &seals, confirmation, why);
}

enum gz_err accept_stamped_scan_without_suit_check(
    const struct litigation_context *l, const struct account *by,
    const struct suit_seal_checklist                *seals,
    const struct staff_confirmation_of_stamped_scan *confirmation, struct buf *why)
{
    const struct suit                 *s = seals->suit;
    const struct document_seal_status *p =
        suit_seal_checklist_find_document(seals, confirmation->document);
    struct document_scan_status sheets;
    if (p == NULL) return refuse(why, GZ_MISSING, "本案需盖章的文书中无此文书");
    if (confirmation->replacement_scan.n > 0)
        TRY(store_uploaded_document_scan(l, by, seals, confirmation, why));
    TRY(document_scan_status_read(l->db, s->id, p->text_hash, &sheets));
    if (confirmation->replacement_scan.n == 0 &&
        (sheets.scanned_count == 0 || sheets.last_scan_ms != confirmation->viewed_scan_ms))
        return refuse(why, GZ_CONFLICT, "该扫描件已被替换或已处理完毕：请刷新页面后查看");
    if (sheets.scanned_count < sheets.page_count)
        return refuse(why, GZ_CONFLICT, "该文书仍有缺页：请先补扫所列页面");
    return store_scans_as_sealed_document(
        l, by, s, &sheets,
        (struct stamped_document_or_page){.text_hash = p->text_hash,
                                          .state = SEAL_STAFF_VERIFIED,
                                          .belongs_to_motion = seals->motion_reference != NULL});
}
