#include "app/court/evidence/validate_submitted_filing.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/check_upload_can_be_opened.h"
#include "app/court/evidence/evidence_verification_report.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/filing_status.h"
#include "app/court/receive_plaintiff_responses.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "vault/vault.h"

enum { MARK_TEXT_MAX = 512 };

void filing_validation_results_fini(struct filing_with_validation_results *f)
{
    buf_fini(&f->memory);
    buf_fini(&f->report);
    filing_row_fini(&f->related_suit);
    free(f->uploads);
    json_decref(f->evidence);
    *f = (struct filing_with_validation_results){0};
}

bool filing_is_suit(struct bytes kind)
{
    return bytes_eq(kind, BYTES_LIT("first_instance"));
}

enum gz_err filing_parse_submitted_json(struct bytes                           json,
                                        struct filing_with_validation_results *out)
{
    const size_t room = filing_decode_arena_size(json.n);
    out->json = json;
    out->sm3 = hash_of(SUITE_GM, json);
    TRY(buf_reserve(&out->memory, room));
    out->arena = (struct arena){.p = out->memory.p, .cap = room};
    out->defects = (struct filing_validation_errors){.arena = &out->arena};
    return filing_decode_json(json, &out->defects, &out->filing);
}

/* --- checking the filing's files -------------------------------------------------------------- */

struct filing_file_check_context {
    const struct filing_check_context     *batch;
    const struct court_filing_rules       *policy;
    struct filing_rules_court              court;
    struct filing_with_validation_results *filing;
    uint64_t                               total_bytes;
};

static enum gz_err add_file_validation_error(struct filing_file_check_context *c,
                                             const struct json_location *at, const char *code,
                                             const char *detail)
{
    return filing_errors_add(&c->filing->defects, at, code, detail, BLOCKS_RECEIPT);
}

/* Checks one file that the filing names, and sets *is_uploaded if the file is fully uploaded.
 * `is_document` is false for a certificate, to which the court's rules on file formats do not
 * apply. */
static enum gz_err check_uploaded_file(struct filing_file_check_context      *c,
                                       const struct filing_optional_sm3_hash *d,
                                       const struct json_location *at, bool is_document,
                                       struct upload *out, bool *is_uploaded)
{
    *is_uploaded = false;
    if (!d->is_given) return GZ_OK;
    const enum gz_err e = upload_get(c->batch->db, c->batch->filer->id, &d->sm3, out);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_MISSING || !upload_is_complete(out))
        return add_file_validation_error(c, at, "file_missing",
                                         "该文件尚未上传完毕：请先完成上传再提交");
    *is_uploaded = true;
    c->filing->uploads[c->filing->uploads_n++] = out->id;
    c->total_bytes += out->size;
    if (c->court.code.n == 0) return GZ_OK;
    if (out->size > c->court.max_file_bytes)
        TRY(add_file_validation_error(c, at, "too_large", "文件超过该法院的上限：请压缩或拆分"));
    if (is_document && !filing_rules_accept_media_type(c->policy, c->court.code, out->media_type))
        TRY(add_file_validation_error(
            c, at, "file_format",
            "该法院不接收此格式的文件：请改交 PDF，或受理规则所列的其他格式"));
    return GZ_OK;
}

static enum gz_err check_filing_document_files(struct filing_file_check_context *c)
{
    const struct json_location list = {.name = BYTES_LIT("documents")};
    for (size_t i = 0; i < c->filing->filing.documents_n; i++) {
        const struct json_location entry = {.parent = &list, .index = i};
        const struct json_location at = {.parent = &entry, .name = BYTES_LIT("sm3")};
        struct upload              u;
        bool                       is_whole;
        TRY(check_uploaded_file(c, &c->filing->filing.documents[i].file_hash, &at, true, &u,
                                &is_whole));
    }
    return GZ_OK;
}

/* Checks the certificate files of the records that an item of evidence cites. `out` has space for
 * all of them. Sets *are_uploaded if all are fully uploaded. */
static enum gz_err check_cited_record_uploads(struct filing_file_check_context *c,
                                              const struct filing_evidence     *e,
                                              const struct json_location *entry, struct upload *out,
                                              bool *are_uploaded)
{
    const struct json_location list = {.parent = entry, .name = BYTES_LIT("records")};
    *are_uploaded = true;
    for (size_t i = 0; i < e->records_n; i++) {
        const struct json_location at = {.parent = &list, .index = i};
        bool                       is_whole;
        TRY(check_uploaded_file(c, &e->records[i].certificate, &at, false, &out[i], &is_whole));
        *are_uploaded = *are_uploaded && is_whole;
    }
    return GZ_OK;
}

/* A scan makes its binding timely only because a judge can compare the two, so it has to open. */
static enum gz_err check_scan_opens(struct filing_file_check_context *c, const struct upload *scan,
                                    const struct json_location *at)
{
    DEFER(wiped_buf_fini) struct buf content = {0}, why = {0};
    enum gz_err                      e = GZ_MALFORMED;
    if (scan->media_type[0] != 0 && scan->size <= VAULT_PLAIN_MAX) {
        TRY(court_file_read(c->batch->court, c->batch->filer, scan, scan->size, &content));
        e = uploaded_file_check_can_be_opened(buf_bytes(&content), &why);
    }
    if (e != GZ_MALFORMED) return e;
    return add_file_validation_error(
        c, at, "file_format",
        "该扫描件无法打开：请提交完整的 PDF、JPEG 或 PNG 文件，或不列该扫描件");
}

/* Checks the scans that are bound into an item of evidence. `out` has space for all of them, and
 * gets the *n that are fully uploaded. */
static enum gz_err check_scan_uploads(struct filing_file_check_context *c,
                                      const struct filing_evidence     *e,
                                      const struct json_location *entry, struct submitted_scan *out,
                                      size_t *n)
{
    const struct json_location list = {.parent = entry, .name = BYTES_LIT("scans")};
    *n = 0;
    for (const struct filing_scan *s = e->scans; s < e->scans + e->scans_n; s++) {
        const struct json_location one = {.parent = &list, .index = s->list_index};
        const struct json_location at = {.parent = &one, .name = BYTES_LIT("sm3")};
        const struct json_location at_certificate = {.parent = &one,
                                                     .name = BYTES_LIT("certificate")};
        bool                       has_file, has_certificate;
        TRY(check_uploaded_file(c, &s->file_hash, &at, false, &out[*n].file, &has_file));
        TRY(check_uploaded_file(c, &s->certificate_hash, &at_certificate, false,
                                &out[*n].certificate, &has_certificate));
        if (has_file) TRY(check_scan_opens(c, &out[*n].file, &at));
        *n += has_file && has_certificate;
    }
    return GZ_OK;
}

/* Checks one item of evidence. If its verification fails, the filing still gets a receipt but
 * cannot be accepted. If its file is missing, the filing gets no receipt. */
static enum gz_err check_evidence_item(struct filing_file_check_context *c,
                                       const struct filing_evidence     *e,
                                       const struct json_location       *entry)
{
    const struct json_location at = {.parent = entry, .name = BYTES_LIT("sm3")};
    const struct json_location at_certificate = {.parent = entry, .name = BYTES_LIT("certificate")};
    DEFER(verified_item_fini) struct verified_evidence_item item = {0};
    DEFER(free_pointer_at) struct upload *records = calloc(e->records_n + 1, sizeof *records);
    DEFER(free_pointer_at) struct submitted_scan *scans = calloc(e->scans_n + 1, sizeof *scans);
    struct upload                                 file, certificate;
    size_t                                        scans_n;
    bool                                          has_file, has_certificate, has_records;
    if (records == NULL || scans == NULL) return GZ_MEMORY;
    TRY(check_uploaded_file(c, &e->file_hash, &at, true, &file, &has_file));
    TRY(check_uploaded_file(c, &e->certificate_hash, &at_certificate, false, &certificate,
                            &has_certificate));
    TRY(check_cited_record_uploads(c, e, entry, records, &has_records));
    TRY(check_scan_uploads(c, e, entry, scans, &scans_n));
    if (!has_file || e->number == 0 || (e->certificate_hash.is_given && !has_certificate))
        return GZ_OK;
    const struct submitted_evidence_item handed = {&file,
                                                   has_certificate ? &certificate : NULL,
                                                   has_records ? e->records_n : 0,
                                                   records,
                                                   scans_n,
                                                   scans};
    TRY(evidence_item_verify(c->batch->verifier, c->batch->filer, &handed, &item));
    TRY(evidence_report_add_item(e, &file, &item, &c->filing->report));
    TRY(json_append(c->filing->evidence, verified_item_status_json(&item, e->number)));
    if (!evidence_result_blocks_filing(item.result)) return GZ_OK;
    const bool  is_own = item.result == item.certificate.result;
    const char *advice = is_own ? evidence_result_advice(item.result)
                                : "所依据的部分记录未通过核验：请重新取得这些记录的存证证书";
    return filing_errors_add(&c->filing->defects, entry, "evidence", advice, BLOCKS_ACCEPTANCE);
}

static enum gz_err check_filing_evidence_items(struct filing_file_check_context *c)
{
    const struct json_location list = {.name = BYTES_LIT("evidence")};
    for (size_t i = 0; i < c->filing->filing.evidence_n; i++) {
        const struct json_location entry = {.parent = &list, .index = i};
        TRY(check_evidence_item(c, &c->filing->filing.evidence[i], &entry));
    }
    return GZ_OK;
}

static enum gz_err check_all_filing_files(const struct filing_check_context     *b,
                                          const struct court_filing_rules       *policy,
                                          struct filing_with_validation_results *f)
{
    struct filing_file_check_context c = {.batch = b, .policy = policy, .filing = f};
    const struct json_location       at = {.name = BYTES_LIT("documents")};
    size_t                           files_n = f->filing.documents_n;
    for (size_t i = 0; i < f->filing.evidence_n; i++)
        files_n += 2 + f->filing.evidence[i].records_n + 2 * f->filing.evidence[i].scans_n;
    f->uploads = calloc(files_n + 1, sizeof *f->uploads);
    f->evidence = json_array();
    if (f->uploads == NULL || f->evidence == NULL) return GZ_MEMORY;
    const bool has_court = filing_rules_find_court(policy, f->filing.court, &c.court);
    TRY(check_filing_document_files(&c));
    TRY(check_filing_evidence_items(&c));
    if (!has_court || c.total_bytes <= c.court.max_filing_bytes) return GZ_OK;
    return add_file_validation_error(&c, &at, "too_large", "全部文件合计超过该法院的上限：请压缩");
}

/* --- checking a filing against its parent suit ------------------------------------------------ */

static bool was_reference_seen_earlier_in_dry_run(const struct filing_check_context *b,
                                                  struct bytes                       reference)
{
    struct bytes rest = buf_bytes(&b->valid_references), line;
    while (bytes_take_line(&rest, &line))
        if (bytes_eq(line, reference)) return true;
    return false;
}

static enum gz_err add_error_about_parent_suit(struct filing_with_validation_results *f,
                                               const char *code, const char *detail)
{
    const struct json_location at = {.name = BYTES_LIT("about")};
    return filing_errors_add(&f->defects, &at, code, detail, BLOCKS_RECEIPT);
}

/* A supplement is allowed only while the court is asking for one. */
static enum gz_err check_court_asked_for_supplement(enum court_filing_state                s,
                                                    struct filing_with_validation_results *f)
{
    if (s == COURT_SUPPLEMENT_DUE) return GZ_OK;
    if (s == COURT_RECEIVED)
        return add_error_about_parent_suit(f, "not_asked", "所指案件并未要求补正");
    return add_error_about_parent_suit(f, "too_late",
                                       "所指案件的当前状态不允许此操作：请先查询案件状态");
}

/* New evidence must use new numbers. Evidence on file may already have been argued about, so it is
 * replaced only when the court asks for a supplement. */
static enum gz_err check_evidence_numbers_unused(const json_t                          *status,
                                                 struct filing_with_validation_results *f)
{
    const struct json_location list = {.name = BYTES_LIT("evidence")};
    for (size_t i = 0; i < f->filing.evidence_n; i++) {
        const struct json_location entry = {.parent = &list, .index = i};
        const struct json_location at = {.parent = &entry, .name = BYTES_LIT("number")};
        DEFER(json_unref) json_t  *item =
            json_pack("{s:I}", "number", (json_int_t)f->filing.evidence[i].number);
        if (find_evidence_with_same_number(json_object_get(status, "evidence"), item) == NULL)
            continue;
        TRY(filing_errors_add(&f->defects, &at, "number_twice",
                              "本案已有该序号的证据：请接续已有序号编号", BLOCKS_RECEIPT));
    }
    return GZ_OK;
}

/* Checks that the suit's state allows this kind of filing. In a dry run the suit may be an earlier
 * filing in the same request, and then has no status yet. */
static enum gz_err check_suit_allows_filing_kind(struct filing_with_validation_results *f)
{
    DEFER(json_unref) json_t *status =
        f->related_suit.id == 0 ? NULL : filing_status_load(&f->related_suit);
    DEFER(court_progress_fini) struct court_case_progress progress = {.state = COURT_RECEIVED};
    char                                                  kind[FILING_CODE_MAX + 1];
    (void)snprintf(kind, sizeof kind, "%.*s", (int)f->filing.kind.n,
                   f->filing.kind.n == 0 ? "" : (const char *)f->filing.kind.p);
    if (f->related_suit.id != 0) TRY(filing_status_decode_case_progress(status, NULL, &progress));
    if (strcmp(kind, "supplement") == 0) return check_court_asked_for_supplement(progress.state, f);
    if (strcmp(kind, "evidence") == 0) TRY(check_evidence_numbers_unused(status, f));
    TRY(plaintiff_responses_check_forwarded(&f->filing, status, &f->defects));
    const char *obstacle = court_case_explain_why_filing_is_barred(&progress, kind);
    return obstacle == NULL ? GZ_OK : add_error_about_parent_suit(f, "too_late", obstacle);
}

static enum gz_err check_referenced_suit(const struct filing_check_context     *b,
                                         struct filing_with_validation_results *f)
{
    const struct bytes about = f->filing.about;
    if (about.n == 0) return GZ_OK;
    const enum gz_err e = filing_row_get_by_reference(b->db, b->filer->id, about, &f->related_suit);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if ((e == GZ_MISSING && !was_reference_seen_earlier_in_dry_run(b, about)) ||
        f->related_suit.parent_filing_id != 0)
        return add_error_about_parent_suit(f, "about_unknown", "未收到该编号的起诉：请核对");
    return check_suit_allows_filing_kind(f);
}

/* A lower-case x in the text is hashed as X, because an identity number's check digit may be
 * written either way. */
struct duplicate_suit_hash hash_for_detecting_duplicate_suits(const struct court           *c,
                                                              enum duplicate_suit_hash_role role,
                                                              struct bytes                  text)
{
    struct duplicate_suit_hash mark = {.role = role};
    uint8_t                    folded[MARK_TEXT_MAX] = {(uint8_t)('0' + role)};
    size_t                     n = 1;
    assert(text.n < MARK_TEXT_MAX);
    for (size_t i = 0; i < text.n; i++) folded[n++] = (uint8_t)(text.p[i] == 'x' ? 'X' : text.p[i]);
    vault_keyed_hash(c->records->identity, "suit", (struct bytes){folded, n}, mark.hash);
    return mark;
}

static void add_hash_for_detecting_duplicate_suits(const struct filing_check_context     *b,
                                                   enum duplicate_suit_hash_role          role,
                                                   struct bytes                           text,
                                                   struct filing_with_validation_results *f)
{
    assert(f->identity_hashes_n < COUNT_OF(f->identity_hashes));
    f->identity_hashes[f->identity_hashes_n++] =
        hash_for_detecting_duplicate_suits(b->court, role, text);
}

static void compute_duplicate_suit_hashes(const struct filing_check_context     *b,
                                          struct filing_with_validation_results *f)
{
    f->identity_hashes_n = 0;
    for (size_t i = 0; i < f->filing.parties_n; i++) {
        const struct filing_party *p = &f->filing.parties[i];
        if (p->id_number.n == 0) continue;
        if (p->role == ROLE_PLAINTIFF)
            add_hash_for_detecting_duplicate_suits(b, HASH_ROLE_PLAINTIFF, p->id_number, f);
        if (p->role == ROLE_DEFENDANT)
            add_hash_for_detecting_duplicate_suits(b, HASH_ROLE_DEFENDANT, p->id_number, f);
    }
    for (size_t i = 0; i < f->filing.subjects_n; i++)
        if (f->filing.subjects[i].text.n > 0)
            add_hash_for_detecting_duplicate_suits(b, HASH_ROLE_DISPUTE_SUBJECT,
                                                   f->filing.subjects[i].text, f);
}

enum gz_err filing_recheck_parent_suit(const struct filing_check_context     *b,
                                       struct filing_with_validation_results *f)
{
    filing_row_fini(&f->related_suit);
    f->related_suit = (struct filing_row){0};
    return check_referenced_suit(b, f);
}

enum gz_err filing_validate_submission(const struct filing_check_context     *b,
                                       struct filing_with_validation_results *f)
{
    const struct court_filing_rules *policy =
        court_rules_in_force_on(b->court->rules, date_in_beijing(b->now));
    if (f->filing.root == NULL) return GZ_OK; /* the filing's JSON could not be parsed */
    TRY(filing_rules_check_filing(policy, &f->filing, &f->defects));
    TRY(plaintiff_responses_validate(&f->filing, &f->defects));
    TRY(check_all_filing_files(b, policy, f));
    compute_duplicate_suit_hashes(b, f);
    return filing_recheck_parent_suit(b, f);
}
