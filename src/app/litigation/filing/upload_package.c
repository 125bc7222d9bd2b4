#include "app/litigation/filing/upload_package.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include "app/evidence/export_loan_records.h"
#include "app/litigation/draft/scan_binding.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/upload_checklist.h"
#include "app/litigation/filing/upload_slot.h"
#include "app/litigation/settings/bank_licence.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/loan_paper.h"
#include "app/loan/verify_evidence.h"
#include "app/evidence/printed_certificate.h"
#include "app/verify/bank_directory.h"
#include "base/content_type.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/court_document_pdf.h"
#include "document/file_name.h"
#include "document/pdf_join_and_split.h"
#include "document/pdf_page_count.h"
#include "document/pdf_watermark.h"
#include "document/signature/pdf_signature_find.h"
#include "document/zip_writer.h"
#include "host/json_ref.h"
#include "host/memory.h"
#include "intake/original.h"

enum { MB = 1024 * 1024, TITLE_BYTES_MAX = 90, NAME_SIZE = 200 };
/* Packing takes about six times the evidence's size in memory, so large packages take turns. The
 * pages have 16 threads. */
enum { LARGE_EVIDENCE_BYTES = 8 * MB, TURN_TAKERS_MAX = 8 };
static pthread_mutex_t  turn = PTHREAD_MUTEX_INITIALIZER;
static _Atomic unsigned turn_takers;

/* The slots' names on 人民法院在线服务. */
static const char *const slot_names[UPLOAD_SLOTS_N] = {
    [UPLOAD_COMPLAINT] = "01_起诉状",
    [UPLOAD_IDENTITY] = "02_当事人身份证明",
    [UPLOAD_POWER_OF_ATTORNEY] = "03_委托代理人委托手续和身份材料",
    [UPLOAD_EVIDENCE] = "04_证据目录及证据材料",
    [UPLOAD_SERVICE_ADDRESS] = "05_送达地址确认书",
};

/* The parts of the evidence slot, in their order. */
enum evidence_part { PART_LIST, PART_EXHIBITS, PART_CERTIFICATES, PART_TABLES, PARTS_N };
struct labelled_pdfs {
    struct pdf_join_list pdfs;
    struct buf           labels; /* one line for each page */
};
struct package {
    const struct litigation_context     *l;
    const struct upload_package_request *request;
    struct buf                          *out, *why;
    uint64_t                             file_max;
    struct suit_seal_checklist           documents;
    struct upload_checklist              checklist;
    struct zip_writer                    zip;
    struct buf                           folder;
    struct pdf_join_list                 slots[UPLOAD_SLOTS_N];
    struct labelled_pdfs                 evidence[PARTS_N];
    struct buf                           sealed_table; /* shown in place of its exhibit; or empty */
    struct certificate_list              certificates;
    json_t                              *directory;
    bool                                 has_turn;
};

static void package_fini(struct package *p)
{
    suit_seal_checklist_fini(&p->documents);
    upload_checklist_fini(&p->checklist);
    zip_writer_fini(&p->zip);
    buf_fini(&p->folder);
    for (size_t i = 0; i < UPLOAD_SLOTS_N; i++) pdf_join_list_fini(&p->slots[i]);
    for (size_t i = 0; i < PARTS_N; i++) {
        pdf_join_list_fini(&p->evidence[i].pdfs);
        buf_fini(&p->evidence[i].labels);
    }
    wiped_buf_fini(&p->sealed_table);
    certificate_list_fini(&p->certificates);
    json_decref(p->directory);
    /* Each request has another thread, whose heap would keep what one package has freed. */
    memory_give_back();
    if (!p->has_turn) return;
    pthread_mutex_unlock(&turn);
    turn_takers--;
}

static enum gz_err add_file(struct package *p, const char *stem, const char *suffix,
                            struct bytes content)
{
    DEFER(buf_fini) struct buf path = {0};
    if (p->zip.offset + content.n > 2 * (uint64_t)PRINT_SIZE_MAX)
        return refuse(p->why, GZ_CONFLICT, "本案立案材料超过 512 MiB：请在案件页逐份下载");
    TRY(buf_add(&path, buf_bytes(&p->folder)));
    TRY(buf_add_all(&path, "/", stem, suffix));
    TRY(zip_writer_begin_file(&p->zip, buf_bytes(&path), content.n, p->out));
    return zip_writer_add_file_data(&p->zip, content, p->out);
}

/* Writes "PREFIXNN_title" as the stem of a file's name. */
static const char *numbered_stem(const char *prefix, uint64_t number, struct bytes title,
                                 char out[NAME_SIZE])
{
    uint8_t      clean[TITLE_BYTES_MAX];
    const size_t n = file_name_clean(title, sizeof clean, clean);
    (void)snprintf(out, NAME_SIZE, "%s%02llu_%.*s", prefix, (unsigned long long)number, (int)n,
                   (const char *)clean);
    return out;
}

/* Adds a PDF whose pages get no label to the evidence slot. */
static enum gz_err add_to_evidence(struct labelled_pdfs *part, struct bytes pdf)
{
    size_t pages;
    TRY(pdf_count_pages(pdf, &pages));
    for (size_t i = 0; i < pages; i++) TRY(buf_add_str(&part->labels, "\n"));
    return pdf_join_list_add_copy(&part->pdfs, pdf);
}

/* A signature can be verified only in its own file, so that is uploaded too. */
static enum gz_err list_signed_original(struct package *p, const char *stem, struct bytes pdf)
{
    if (pdf.n > p->file_max)
        return buf_add_all(&p->checklist.signed_files, stem,
                           ".pdf（带电子签名，过大：以光盘提交）\n");
    return buf_add_all(&p->checklist.signed_files, stem, ".pdf（带电子签名）\n");
}

/* --- the files to upload ---------------------------------------------------------------------- */

static enum gz_err keep_part(void *parts, struct bytes pdf)
{
    return pdf_join_list_add_copy(parts, pdf);
}

/* Adds the PDF, in parts if it exceeds the limit, and lists it on the first page. */
static enum gz_err add_upload(struct package *p, const char *name, struct bytes pdf)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list parts = {0};
    const unsigned long long                       limit_mb = p->file_max / MB;
    const enum gz_err e = pdf_split(pdf, p->file_max, keep_part, &parts);
    if (e == GZ_LIMIT)
        return refusef(
            p->why, GZ_CONFLICT,
            "“%s”中有一页超过 %llu MB，无法拆分：请调高单个文件的上限，或更换较小的扫描件", name,
            limit_mb);
    TRY(e);
    for (size_t i = 0; i < parts.n; i++) {
        char suffix[32] = ".pdf";
        if (parts.n > 1) (void)snprintf(suffix, sizeof suffix, "_%02zu.pdf", i + 1);
        TRY(add_file(p, name, suffix, buf_bytes(&parts.pdfs[i])));
    }
    if (parts.n == 1) return buf_add_all(&p->checklist.files, name, "\n");
    return buf_addf(&p->checklist.files, "%s（超过%lluMB，分为%zu个文件）\n", name, limit_mb,
                    parts.n);
}

static enum gz_err add_slot(struct package *p, enum upload_slot slot)
{
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    if (p->slots[slot].n == 0)
        return buf_add_all(&p->checklist.files, slot_names[slot], "：本案无此文件\n");
    TRY(pdf_join_list_merge(&p->slots[slot], &pdf));
    pdf_join_list_fini(&p->slots[slot]);
    return add_upload(p, slot_names[slot], buf_bytes(&pdf));
}

/* --- the bank's own documents ----------------------------------------------------------------- */

static enum gz_err add_licence(struct package *p)
{
    const size_t version =
        bank_licence_version(suit_settings_for_branch(p->l->settings, p->request->facts));
    struct buf *pdf;
    p->checklist.has_licence = version > 0;
    if (version == 0) return GZ_OK;
    TRY(pdf_join_list_add_empty_buffer(&p->slots[UPLOAD_IDENTITY], &pdf));
    return bank_licence_read(p->l->settings_store, version, pdf);
}

/* A request to the court would be overlooked behind the exhibits. The evidence is also served on
 * the defendants, who must not learn of a freeze before it is made. */
static bool is_request_to_court(const struct upload_slot_document *d)
{
    return strcmp(d->file, "preservation") == 0 || strcmp(d->file, "supplement") == 0;
}

static bool is_uploaded_alone(const struct upload_slot_document *d)
{
    return is_request_to_court(d) || d->slot == UPLOAD_COMPLAINT ||
           d->slot == UPLOAD_SERVICE_ADDRESS;
}

static bool is_debt_table(const struct suit_exhibit *e)
{
    return bytes_eq(e->kind, BYTES_LIT("calculation"));
}

/* The table of the debt is both a document and an exhibit, and is shown once. A sealed one takes
 * the exhibit's place, unless the list of evidence would then give wrong pages. */
static enum gz_err add_debt_table(struct package *p, const struct document_seal_status *document,
                                  struct bytes pdf)
{
    const struct suit_facts   *f = parsed_suit_get_facts(p->documents.parsed);
    const struct suit_exhibit *e = f->evidence.first;
    size_t                     pages;
    TRY(pdf_count_pages(pdf, &pages));
    for (size_t i = 0; i < f->evidence.n; i++) {
        if (!is_debt_table(&e[i])) continue;
        if (document->sealed_version.state == SEAL_NONE) return GZ_OK;
        if (e[i].pages == pages) return buf_add(&p->sealed_table, pdf);
    }
    return add_to_evidence(&p->evidence[PART_TABLES], pdf);
}

static enum gz_err add_document(struct package *p, struct document_seal_status *document,
                                struct bytes pdf)
{
    const struct upload_slot_document *d = upload_slot_find_document(document->name);
    char                               stem[NAME_SIZE];
    if (document->sealed_version.state == SEAL_SIGNED) {
        (void)snprintf(stem, sizeof stem, "原件/%s", document->title);
        TRY(add_file(p, stem, ".pdf", pdf));
        if (!is_uploaded_alone(d)) TRY(list_signed_original(p, stem, pdf));
    }
    if (is_request_to_court(d)) {
        (void)snprintf(stem, sizeof stem, "另行提交_%s", d->title);
        return add_upload(p, stem, pdf);
    }
    if (d->slot != UPLOAD_EVIDENCE) return pdf_join_list_add_copy(&p->slots[d->slot], pdf);
    if (document->unrendered_document.kind == PAPER_INTEREST)
        return add_debt_table(p, document, pdf);
    const bool is_list = document->unrendered_document.kind == PAPER_EVIDENCE;
    return add_to_evidence(&p->evidence[is_list ? PART_LIST : PART_TABLES], pdf);
}

static enum gz_err add_documents(struct package *p)
{
    for (size_t i = 0; i < p->documents.n; i++) {
        DEFER(wiped_buf_fini) struct buf pdf = {0};
        struct document_seal_status     *d = &p->documents.documents[i];
        TRY(d->sealed_version.state != SEAL_NONE
                ? stamped_pages_decrypt(p->l, p->request->suit, &d->sealed_version, &pdf)
                : document_render_for_sealing(p->l->fonts, d, &pdf));
        TRY(add_document(p, d, buf_bytes(&pdf)));
    }
    return GZ_OK;
}

/* --- the exhibits ----------------------------------------------------------------------------- */

static struct evidence_file file_of_exhibit(const struct suit_exhibit *e)
{
    return (struct evidence_file){e->id, e->file > 1 ? (unsigned)e->file : 1};
}

/* Stands in for an exhibit that cannot be merged, such as an OFD file or a locked PDF, so that the
 * later exhibits keep their page numbers. */
static enum gz_err add_stand_in(struct package *p, const struct suit_exhibit *e)
{
    DEFER(buf_fini) struct buf      pdf = {0};
    const struct court_document_row page = {
        .cells_n = 2,
        .cells = {BYTES_LIT("另附"), BYTES_LIT("本项证据的文件无法合并，另行提交。")}};
    TRY(court_document_render_pdf(
        p->l->fonts, &(struct paper){.kind = PAPER_LETTER, .rows_n = 1, .rows = &page}, &pdf));
    for (uint64_t i = 0; i < e->pages; i++)
        TRY(pdf_join_list_add_copy(&p->evidence[PART_EXHIBITS].pdfs, buf_bytes(&pdf)));
    return buf_addf(&p->checklist.remarks,
                    "□ 证据%llu的文件无法合并：请从“原件”文件夹打印或另行上传\n",
                    (unsigned long long)e->number);
}

/* One original of an exhibit. Only bound scans are several. */
struct exhibit_file {
    const struct suit_exhibit *exhibit;
    struct evidence_file       file;
    bool                       is_bound;
    char                       stem[NAME_SIZE];
    uint64_t                   first_page;
    size_t                     pages;
};

static enum gz_err add_pages_of_file(struct package *p, struct exhibit_file *f,
                                     struct bytes original)
{
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    const struct suit_exhibit       *e = f->exhibit;
    if (is_debt_table(e) && p->sealed_table.n > 0) {
        f->pages = e->pages;
        return pdf_join_list_add_copy(&p->evidence[PART_EXHIBITS].pdfs,
                                      buf_bytes(&p->sealed_table));
    }
    const enum gz_err read = scan_binding_make_pages(original, &pdf, &f->pages);
    if (read == GZ_MEMORY || read == GZ_BUSY || (read != GZ_OK && f->is_bound)) return read;
    if (!f->is_bound && (read != GZ_OK || f->pages != e->pages)) {
        f->pages = e->pages;
        return add_stand_in(p, e);
    }
    if (bytes_eq(e->kind, BYTES_LIT("identity")))
        TRY(pdf_join_list_add_copy(&p->slots[UPLOAD_IDENTITY], buf_bytes(&pdf)));
    return pdf_join_list_add_copy(&p->evidence[PART_EXHIBITS].pdfs, buf_bytes(&pdf));
}

static enum gz_err add_certificate(struct package *p, const struct exhibit_file *f,
                                   struct bytes original)
{
    DEFER(issued_certificate_fini) struct issued_certificate c = {0};
    const struct verify_file digests = evidence_file_digests(original);
    const unsigned long long first = f->first_page, last = first + f->pages - 1;
    char                     pages[48];
    const enum gz_err        issued = evidence_certify_for_defendants(
        p->l->bank, p->l->db, p->request->facts, f->file, &digests, &c);
    if (issued == GZ_MEMORY || issued == GZ_IO) return issued;
    if (issued != GZ_OK)
        return buf_addf(&p->checklist.remarks,
                        "□ 证据%llu未能出具存证证书：请在案件页核验证据后重新下载\n",
                        (unsigned long long)f->exhibit->number);
    TRY(add_file(p, f->stem, ".gzcert", buf_bytes(&c.gzcert)));
    if (first == last) (void)snprintf(pages, sizeof pages, "%llu", first);
    else (void)snprintf(pages, sizeof pages, "%llu-%llu", first, last);
    return printed_certificate_list(&c, &digests, pages, p->directory, &p->certificates);
}

static enum gz_err add_exhibit_file(struct package *p, struct exhibit_file *f)
{
    DEFER(wiped_buf_fini) struct buf original = {0};
    const enum gz_err                read =
        evidence_read_file(p->l->bank, p->l->db, f->file.record_id, f->file.file_number, &original);
    if (read == GZ_CORRUPT || read == GZ_MISMATCH || read == GZ_MISSING)
        return refusef(p->why, GZ_CONFLICT, "证据 %llu 的原件已损坏或丢失：请联系管理员从备份恢复",
                       (unsigned long long)f->exhibit->number);
    TRY(read);
    const struct bytes          content = buf_bytes(&original);
    struct pdf_signature_search search = {.pdf = content};
    struct pdf_signature_place  place;
    TRY(add_file(p, f->stem, original_suffix(content), content));
    if (content_is_pdf(content) && pdf_signature_next(&search, &place) == GZ_OK)
        TRY(list_signed_original(p, f->stem, content));
    TRY(add_pages_of_file(p, f, content));
    return add_certificate(p, f, content);
}

/* The court gets the scans themselves. The certificate of their binding, whose number the evidence
 * list gives, names them. */
static enum gz_err add_bound_scans(struct package *p, struct exhibit_file f,
                                   const struct voucher_record *binding)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    DEFER(wiped_buf_fini) struct buf               certificate = {0};
    const size_t                                   stem_n = strlen(f.stem);
    size_t                                         n = 0;
    char                                           stem[NAME_SIZE];
    TRY(cited_records_find(p->request->facts, binding, &cited));
    for (size_t i = 0; i < cited.n; i++)
        if (bytes_eq(cited.rows[i]->kind, BYTES_LIT(LOAN_PAPER_KIND)))
            cited.rows[n++] = cited.rows[i];
    loan_paper_sort(cited.rows, n);
    for (size_t i = 0; i < n; i++, f.first_page += f.pages) {
        f.file = (struct evidence_file){cited.rows[i]->id, 1};
        (void)snprintf(f.stem + stem_n, sizeof f.stem - stem_n, "_%02zu", i + 1);
        TRY(add_exhibit_file(p, &f));
    }
    TRY(evidence_issue_certificate_without_files(p->l->bank, p->l->db, binding->id, &certificate));
    return add_file(p,
                    numbered_stem("原件/所依据的记录/证据", f.exhibit->number,
                                  BYTES_LIT(LOAN_PAPER_BINDING), stem),
                    ".gzcert", buf_bytes(&certificate));
}

/* An exhibit that was made for the suit proves nothing without the records that it cites.
 * `is_added` has a flag for each of the loan's records, since exhibits cite the same ones. */
static enum gz_err add_cited_records(struct package *p, const struct suit_exhibit *e,
                                     bool *is_added)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    const struct loan_facts                       *f = p->request->facts;
    const struct voucher_record *exhibit = loan_record_by_evidence_number(f, e->id);
    if (exhibit != NULL) TRY(cited_records_find(f, exhibit, &cited));
    for (size_t i = 0; i < cited.n; i++) {
        DEFER(wiped_buf_fini) struct buf certificate = {0};
        const struct voucher_record     *r = cited.rows[i];
        const size_t                     at = (size_t)(r - f->rows.records);
        char                             stem[NAME_SIZE];
        if (is_added[at]) continue;
        is_added[at] = true;
        TRY(evidence_issue_certificate_without_files(p->l->bank, p->l->db, r->id, &certificate));
        TRY(add_file(p, numbered_stem("原件/所依据的记录/", at + 1, r->kind_label, stem), ".gzcert",
                     buf_bytes(&certificate)));
    }
    return GZ_OK;
}

static enum gz_err add_exhibit(struct package *p, const struct suit_exhibit *e, struct bytes title,
                               bool *is_added)
{
    DEFER(buf_fini) struct buf   heading = {0};
    const unsigned long long     number = e->number;
    const struct voucher_record *r = loan_record_by_evidence_number(p->request->facts, e->id);
    struct exhibit_file          f = {e, file_of_exhibit(e), loan_paper_is_binding(r),
                                      .first_page = e->first_page};
    numbered_stem("原件/证据", number, title, f.stem);
    for (unsigned long long page = e->first_page; page <= e->last_page; page++)
        TRY(buf_addf(&p->evidence[PART_EXHIBITS].labels, "副本　证据%llu　第%llu页\n", number,
                     page));
    TRY(buf_addf(&heading, "证据%llu　%.*s", number, (int)title.n, (const char *)title.p));
    if (f.is_bound) TRY(buf_addf(&heading, "，合订本 %.*s", (int)e->id.n, (const char *)e->id.p));
    TRY(certificate_list_add_exhibit(&p->certificates, buf_bytes(&heading)));
    if (f.is_bound) return add_bound_scans(p, f, r);
    TRY(add_exhibit_file(p, &f));
    return add_cited_records(p, e, is_added);
}

static enum gz_err add_exhibits(struct package *p)
{
    const struct suit_facts     *f = parsed_suit_get_facts(p->documents.parsed);
    const struct suit_exhibit   *e = f->evidence.first;
    struct paper                 list;
    DEFER(buf_fini) struct buf   printed = {0};
    DEFER(free_pointer_at) bool *is_added = calloc(p->request->facts->rows.records_n + 1, 1);
    if (is_added == NULL) return GZ_MEMORY;
    TRY(suit_build_document_content(p->documents.parsed, PAPER_EVIDENCE, &list));
    TRY(bank_directory_read(p->l->db, &p->directory));
    for (size_t i = 0; i < f->evidence.n && i < list.rows_n; i++)
        TRY(add_exhibit(p, &e[i], list.rows[i].cells[1], is_added));
    if (p->certificates.policy == NULL) return GZ_OK;
    TRY(certificate_list_write(&p->certificates, p->l->fonts, p->directory, &printed));
    return add_to_evidence(&p->evidence[PART_CERTIFICATES], buf_bytes(&printed));
}

/* Merges the parts of the evidence slot into its one PDF, and labels the pages. */
static enum gz_err complete_evidence_slot(struct package *p)
{
    DEFER(pdf_join_list_fini) struct pdf_join_list all = {0};
    DEFER(wiped_buf_fini) struct buf               merged = {0}, labels = {0};
    struct buf                                    *labelled;
    for (struct labelled_pdfs *part = p->evidence; part < p->evidence + PARTS_N; part++) {
        for (struct buf *pdf = part->pdfs.pdfs; pdf < part->pdfs.pdfs + part->pdfs.n; pdf++) {
            struct buf *moved;
            TRY(pdf_join_list_add_empty_buffer(&all, &moved));
            *moved = *pdf;
            *pdf = (struct buf){0};
        }
        TRY(buf_add(&labels, buf_bytes(&part->labels)));
    }
    TRY(pdf_join_list_merge(&all, &merged));
    pdf_join_list_fini(&all);
    TRY(pdf_join_list_add_empty_buffer(&p->slots[UPLOAD_EVIDENCE], &labelled));
    return pdf_watermark_label_pages(p->l->fonts, buf_bytes(&merged), buf_bytes(&labels), labelled);
}

/* --- the whole package ------------------------------------------------------------------------ */

/* A court that has published no limit gets the usual one. */
static enum gz_err choose_file_limit(struct package *p, struct bytes court)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    p->file_max = p->request->file_mb * MB;
    if (p->file_max > 0) return GZ_OK;
    TRY(court_sync_state_get(p->l->db, &feed));
    const uint64_t published = court_file_size_limit(&feed, "name", court);
    p->file_max = published == UINT64_MAX ? ORIGINAL_COURT_MAX : published;
    return GZ_OK;
}

static enum gz_err open_package(struct package *p)
{
    const enum gz_err e = suit_seal_checklist_read(p->l, p->request->suit, &p->documents);
    if (e == GZ_MALFORMED) return refuse(p->why, GZ_CONFLICT, "本案不是在本系统起草的，无立案材料");
    TRY(e);
    const struct suit_facts *f = parsed_suit_get_facts(p->documents.parsed);
    const struct suit_party *first = f->defendants.first;
    TRY(buf_add_all(&p->folder, p->request->suit->reference, "_"));
    TRY(file_name_append(first->label, TITLE_BYTES_MAX, &p->folder));
    return choose_file_limit(p, f->court);
}

static enum gz_err take_turn_if_large(struct package *p)
{
    const struct suit_facts   *f = parsed_suit_get_facts(p->documents.parsed);
    const struct suit_exhibit *e = f->evidence.first;
    uint64_t                   total = 0;
    for (size_t i = 0; i < f->evidence.n; i++) {
        uint64_t          size = 0;
        const enum gz_err found = evidence_file_size(p->l->db, file_of_exhibit(&e[i]), &size);
        if (found != GZ_MISSING) TRY(found);
        total += size;
    }
    if (total < LARGE_EVIDENCE_BYTES) return GZ_OK;
    if (++turn_takers > TURN_TAKERS_MAX) {
        turn_takers--;
        return refuse(p->why, GZ_BUSY, "正在为其他人打包较大的材料：请过一两分钟再下载");
    }
    pthread_mutex_lock(&turn);
    p->has_turn = true;
    return GZ_OK;
}

enum gz_err upload_package_write(const struct litigation_context     *l,
                                 const struct upload_package_request *r, struct buf *out,
                                 struct buf *why)
{
    DEFER(package_fini) struct package p = {
        .l = l, .request = r, .out = out, .why = why, .zip.at = r->now};
    DEFER(wiped_buf_fini) struct buf checklist = {0};
    TRY(open_package(&p));
    TRY(take_turn_if_large(&p));
    TRY(add_licence(&p));
    TRY(add_documents(&p));
    TRY(add_exhibits(&p));
    TRY(complete_evidence_slot(&p));
    for (enum upload_slot slot = 0; slot < UPLOAD_SLOTS_N; slot++) TRY(add_slot(&p, slot));
    TRY(upload_checklist_write(&p.checklist, l->fonts, &p.documents, &checklist));
    TRY(add_file(&p, "00_提交前核对清单", ".pdf", buf_bytes(&checklist)));
    return zip_writer_finish(&p.zip, out);
}
