#include "app/operation/service_shutdown_export.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "app/litigation/suit/loan_parties.h"
#include "app/loan/verify_evidence.h"
#include "app/operation/record_operations_report.h"
#include "app/record/intake_closed.h"
#include "app/record/issue_certificate.h"
#include "app/record/lookup_hash.h"
#include "app/record/retention.h"
#include "base/beijing.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/people/exit_customer.h"

/* The prefix of export report numbers: "export-1", "export-2" and so on. */
#define EXPORT_NUMBER "export-"

enum { EXPORT_NUMBER_SIZE = 32 };

struct shutdown_export_state {
    const struct shutdown_package_inputs *inputs;
    const char                           *folder;
    struct shutdown_export_totals         totals;
    /* The contents of kept.txt, which lists the data that the bank retains, of unreached.txt, and
     * of problems.txt. */
    struct buf                            retained_list, unreached, problems;
    /* For each customer's evidence package, keyed by file name: a remark on the outcome of writing
     * it. */
    json_t                               *remarks;
    int                                   fd;
    char                  temporary_path[PATH_MAX]; /* the encrypted file's temporary path */
    struct backup_writer *writer;
};

static void shutdown_export_state_fini(struct shutdown_export_state *x)
{
    backup_writer_close(&x->writer);
    file_close(&x->fd);
    if (x->temporary_path[0] != 0) (void)unlink(x->temporary_path);
    wiped_buf_fini(&x->retained_list);
    wiped_buf_fini(&x->unreached);
    buf_fini(&x->problems);
    json_unref(&x->remarks);
}

/* Whether the error aborts the export. Other errors concern one record or loan, and are only
 * counted. */
static bool is_fatal_export_error(enum gz_err error)
{
    return error == GZ_IO || error == GZ_MEMORY;
}

/* Adds a file to the encrypted export. Any failure becomes GZ_IO, because it leaves the export file
 * unusable. */
static enum gz_err add_file_to_encrypted_export(const struct shutdown_export_state *x,
                                                const char *name, const struct buf *b)
{
    return backup_add_bytes(x->writer, name, buf_bytes(b)) == GZ_OK ? GZ_OK : GZ_IO;
}

/* Writes an unencrypted file. The operator reads it, so it must hold no personal data. */
static enum gz_err write_unencrypted_export_file(const struct shutdown_export_state *x,
                                                 const char *name, const struct buf *b)
{
    char path[PATH_MAX];
    TRY(path_join(x->folder, name, path, sizeof path));
    return file_replace(path, buf_bytes(b), 0600);
}

/* --- exporting records and their original files ----------------------------------------------- */

struct original_file_stream {
    struct blob_reader *reader;
    struct bytes        unread; /* the unread part of the last block read from the file */
};

static enum gz_err read_original_file_bytes(void *original, uint8_t *out, size_t n)
{
    struct original_file_stream *o = original;
    for (size_t at = 0; at < n;) {
        while (o->unread.n == 0) TRY(blob_reader_next(o->reader, &o->unread));
        const size_t taken = n - at < o->unread.n ? n - at : o->unread.n;
        memcpy(out + at, o->unread.p, taken);
        o->unread = bytes_slice(o->unread, taken, o->unread.n);
        at += taken;
    }
    return GZ_OK;
}

/* Adds one original evidence file to the export. The folder layout matches that of the bulk
 * certificate export (`guzheng certificate --every`), which can therefore add to the export
 * later. */
static enum gz_err export_original_file(const struct shutdown_export_state *x, const char *id,
                                        const struct certificate_file *file)
{
    DEFER(buf_fini) struct buf  place = {0};
    struct original_file_stream o = {0};
    uint64_t                    size;
    if (strchr(file->name, '/') != NULL) return GZ_MALFORMED;
    TRY(buf_addf(&place, "certificates/files/%s/%u-%s%c", id, file->n, file->name, 0));
    if (strlen(strrchr((const char *)place.p, '/') + 1) > NAME_MAX) return GZ_LIMIT;
    TRY(issue_original(x->inputs->bank, x->inputs->db, bytes_str(id), file->n, &o.reader, &size));
    const enum gz_err e =
        backup_add_stream(x->writer, (const char *)place.p, size, read_original_file_bytes, &o);
    blob_reader_close(&o.reader);
    key_gate_return(x->inputs->bank->gate);
    return e == GZ_OK ? GZ_OK : GZ_IO;
}

static enum gz_err hash_exported_original(const struct shutdown_export_state *x, const char *id,
                                          const struct certificate_file *file,
                                          struct verify_file            *out)
{
    struct blob_reader *reader = NULL;
    struct hasher       sm3, sha256;
    struct bytes        piece;
    enum gz_err         e;
    hasher_init(&sm3, SUITE_GM);
    hasher_init(&sha256, SUITE_INTL);
    TRY(issue_original(x->inputs->bank, x->inputs->db, bytes_str(id), file->n, &reader,
                       &out->size));
    while ((e = blob_reader_next(reader, &piece)) == GZ_OK) {
        hasher_add(&sm3, piece);
        hasher_add(&sha256, piece);
    }
    blob_reader_close(&reader);
    key_gate_return(x->inputs->bank->gate);
    out->sm3 = hasher_end(&sm3);
    out->sha256 = hasher_end(&sha256);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Exports a record's certificate and original files. The certificate is issued twice: first to list
 * the files, and then to verify the files' hashes. */
static enum gz_err export_record(const struct shutdown_export_state *x, const char *id)
{
    DEFER(issued_certificate_fini) struct issued_certificate alone = {0}, whole = {0};
    DEFER(buf_fini) struct buf                               path = {0};
    struct verify_file                                       files[CERTIFICATE_FILES_MAX];
    struct certificate_choice                                choice = {.all = true, .files = files};
    const char                                              *why;
    TRY(issue_certificate(x->inputs->bank, x->inputs->db, bytes_str(id), &choice, &alone, &why));
    for (size_t i = 0; i < alone.files_n; i++)
        TRY(hash_exported_original(x, id, &alone.files[i], &files[i]));
    choice.files_n = alone.files_n;
    if (choice.files_n > 0)
        TRY(issue_certificate(x->inputs->bank, x->inputs->db, bytes_str(id), &choice, &whole,
                              &why));
    for (size_t i = 0; i < alone.files_n; i++) TRY(export_original_file(x, id, &alone.files[i]));
    TRY(buf_addf(&path, "certificates/%s.gzcert%c", id, 0));
    return add_file_to_encrypted_export(x, (const char *)path.p, &alone.gzcert);
}

static enum gz_err export_records(struct shutdown_export_state *x, int64_t last_id)
{
    for (int64_t id = 1; id <= last_id; id++) {
        DEFER(record_fini) struct record r = {0};
        enum gz_err                      e = record_get_head(x->inputs->db, id, &r);
        if (e == GZ_MISSING) continue;
        if (e == GZ_OK) e = export_record(x, r.uuid);
        if (is_fatal_export_error(e)) return e;
        progress_note();
        x->totals.records += e != GZ_ERASED;
        if (e == GZ_OK || e == GZ_ERASED) continue;
        x->totals.unverified++;
        TRY(buf_addf(&x->problems, "记录 %s %s\n", r.uuid,
                     e == GZ_BUSY ? "尚未固证" : "未通过核验"));
    }
    return GZ_OK;
}

/* --- exporting each loan and its customers' packages ------------------------------------------ */

static enum gz_err export_customer_package(struct shutdown_export_state *x, const uint8_t *person,
                                           const char *name)
{
    DEFER(buf_fini) struct buf page = {0};
    bool                       is_partial = false;
    const enum gz_err          e =
        service_shutdown_write_customer_package(x->inputs, person, &page, &is_partial);
    if (is_fatal_export_error(e)) return e;
    if (e == GZ_OK) TRY(add_file_to_encrypted_export(x, name, &page));
    x->totals.packages += e == GZ_OK;
    x->totals.failed_packages += e != GZ_OK;
    x->totals.partial_packages += is_partial;
    const char *remark = is_partial ? "  ! 部分资料须人工交付" : "";
    return json_put(x->remarks, name, json_string(e == GZ_OK ? remark : " ! 未能生成"));
}

/* Appends each text that is not empty, after two spaces. */
static enum gz_err add_cells(struct buf *list, const struct bytes *cells, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (cells[i].n == 0) continue;
        TRY(buf_add_str(list, "  "));
        TRY(buf_add(list, cells[i]));
    }
    return GZ_OK;
}

/* Adds a line with what staff need to deliver the notice, and to enter that they have. */
static enum gz_err list_as_unreached(struct shutdown_export_state *x, const struct loan_facts *f,
                                     const struct person_role_in_loan *p, const char *state)
{
    const struct voucher_record *loan = p->has_no_record ? p->party : loan_contract_or_ledger(f);
    const struct bytes           cells[] = {p->id_number.n > 0 ? p->own_name : p->name,
                                            p->id_number.n > 0 ? p->id_number : p->firm_code,
                                            p->role_label,
                                            loan_field_value(f, p->party, "contract_no"),
                                            loan_field_value(f, loan, "sub_branch"),
                                            loan_field_value(f, p->party, "phone")};
    TRY(buf_add_str(&x->unreached, state));
    TRY(add_cells(&x->unreached, cells, COUNT_OF(cells)));
    return buf_add_str(&x->unreached, "\n");
}

static enum gz_err export_customer_and_add_to_list(struct shutdown_export_state     *x,
                                                   const struct loan_facts          *f,
                                                   const struct person_role_in_loan *customer)
{
    uint8_t person[PERSON_HASH_SIZE];
    char    hex[2 * PERSON_HASH_SIZE + 1], file[sizeof hex + sizeof "customers/.html"];
    struct shutdown_notice_counts notice;
    lookup_hash_person(x->inputs->bank, customer->id_number, person);
    text_to_hex(BYTES_OF(person), hex);
    (void)snprintf(file, sizeof file, "customers/%s.html", hex);
    if (json_object_get(x->remarks, file) == NULL) {
        TRY(export_customer_package(x, person, file));
        TRY(count_customers_by_shutdown_notice_state(x->inputs->db, person, &notice));
        if (notice.unreceived > 0)
            TRY(list_as_unreached(x, f, customer, notice.unsent > 0 ? "未通知" : "未送达"));
    }
    const struct bytes cells[] = {bytes_str(file), customer->role_label, customer->name};
    TRY(add_cells(&x->retained_list, cells, COUNT_OF(cells)));
    return buf_add_all(&x->retained_list, json_member_str(x->remarks, file), "\n");
}

static enum gz_err export_customers_of_loan(struct shutdown_export_state *x,
                                            const struct loan_facts      *f)
{
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    const struct bytes number = loan_field_value(f, loan_contract_or_ledger(f), "contract_no");
    TRY(loan_customers_read(x->inputs->bank, x->inputs->db, f, &customers));
    if (number.n > 0)
        TRY(buf_addf(&x->retained_list, "  合同编号 %.*s\n", (int)number.n, number.p));
    POOL_EACH(customer, customers) TRY(export_customer_and_add_to_list(x, f, customer));
    POOL_EACH(party, customers.unnumbered) TRY(list_as_unreached(x, f, party, "须另行通知"));
    if (customers.n > 0 || number.n == 0) return GZ_OK;
    x->totals.loans_without_customer++;
    if (customers.unnumbered.n == 0)
        TRY(buf_addf(&x->unreached, "须另行通知  没有当事人记录  %.*s\n", (int)number.n, number.p));
    return buf_add_str(&x->retained_list, "  ! 没有带证件号码的当事人记录，须人工交付\n");
}

static enum gz_err export_loan_retention_and_packages(struct shutdown_export_state *x,
                                                      const struct matter          *m)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct retention                         r;
    int64_t                                  loan_id;
    char                                     day[DATE_TEXT_SIZE];
    TRY(joined_matter_loan(x->inputs->db, m->id, &loan_id));
    if (loan_id != m->id || m->last_seq == 0 || matter_is_erased(m)) return GZ_OK;
    TRY(retention_of_loan(x->inputs->bank, x->inputs->db, m->id, &r));
    x->totals.loans_retention_known += !r.is_unknown;
    x->totals.loans_retention_unknown += r.is_unknown;
    TRY(buf_addf(&x->retained_list, "事项 %s  记录 %zu 条  保存至 %s\n", m->handle, r.records,
                 r.is_unknown ? "! 记录类别已不在目录中" : date_encode(r.last_day, day)));
    const enum gz_err e =
        loan_facts_read_party_records(x->inputs->bank, x->inputs->db, bytes_str(m->handle), &f);
    if (e == GZ_OK) return export_customers_of_loan(x, &f);
    x->totals.failed_packages++;
    return is_fatal_export_error(e) ? e
                                    : buf_add_str(&x->retained_list, "  ! 当事人记录无法读取\n");
}

static enum gz_err export_all_loans(struct shutdown_export_state *x)
{
    struct matter m = {0};
    enum gz_err   e;
    while ((e = matter_next(x->inputs->db, m.id, &m)) == GZ_OK) {
        const struct shutdown_export_totals before = x->totals;
        TRY(export_loan_retention_and_packages(x, &m));
        if (x->totals.failed_packages > before.failed_packages)
            TRY(buf_addf(&x->problems, "事项 %s 证据包未能生成\n", m.handle));
        if (x->totals.loans_retention_unknown > before.loans_retention_unknown)
            TRY(buf_addf(&x->problems, "事项 %s 记录类别已不在目录中\n", m.handle));
        progress_note();
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- finding and recording the report on the export ------------------------------------------- */

static enum gz_err copy_id_if_export_report(void *id, const struct record *r)
{
    if (strcmp(r->kind, "operation.report") == 0) memcpy(id, r->uuid, sizeof r->uuid);
    return GZ_OK;
}

/* Finds the report of an earlier export by its number (export-1, export-2, ...), and writes its
 * record ID to report_id. If wanted_number is empty, finds the newest report and sets `number` to
 * the next unused number. */
static enum gz_err find_export_report_by_number(struct db *db, struct bytes wanted_number,
                                                char number[EXPORT_NUMBER_SIZE],
                                                char report_id[ENTRY_ID_SIZE + 1])
{
    for (unsigned n = 1;; n++) {
        char found[ENTRY_ID_SIZE + 1] = "";
        (void)snprintf(number, EXPORT_NUMBER_SIZE, EXPORT_NUMBER "%u", n);
        TRY(search_by_event(db, BYTES_LIT("guzheng"), bytes_str(number), copy_id_if_export_report,
                            found));
        if (found[0] == 0) return wanted_number.n == 0 ? GZ_OK : GZ_MISSING;
        memcpy(report_id, found, sizeof found);
        if (bytes_eq(wanted_number, bytes_str(number))) return GZ_OK;
    }
}

static enum gz_err record_export_report_as_evidence(const struct shutdown_export_state *x,
                                                    json_t                            **report)
{
    DEFER(buf_fini) struct buf           text = {0};
    const struct shutdown_export_totals *s = &x->totals;
    const bool passed = s->unverified + s->failed_packages + s->loans_retention_unknown == 0;
    char       number[EXPORT_NUMBER_SIZE], id[ENTRY_ID_SIZE + 1], at[TIME_TEXT_SIZE];
    TRY(find_export_report_by_number(x->inputs->db, (struct bytes){0}, number, id));
    *report = json_pack("{ss ss ss sb sb sI sI sI sI sI sI sI sI}", "type",
                        "guzheng/exit-export/v1", "number", number, "at",
                        time_encode(s->at, BEIJING_MINUTES, at), "passed", passed, "is_final",
                        s->is_final, "records", s->records, "unverified", s->unverified, "packages",
                        s->packages, "failed_packages", s->failed_packages, "partial_packages",
                        s->partial_packages, "kept", s->loans_retention_known, "unlisted",
                        s->loans_retention_unknown, "without_customer", s->loans_without_customer);
    if (*report == NULL) return GZ_MEMORY;
    TRY(json_add_text(*report, &text));
    TRY(write_unencrypted_export_file(x, "report.json", &text));
    const struct operation_report r = {number, "退出", passed ? "通过" : "未通过",
                                       "导出", s->at,  buf_bytes(&text)};
    return operation_report_record_on_chain(x->inputs->bank, x->inputs->db, &r);
}

static enum gz_err write_encrypted_export(struct shutdown_export_state    *x,
                                          const struct process_to_back_up *s, int64_t last_id)
{
    struct backup_label label = s->label;
    /* Shorter than PATH_MAX, so that a suffix for the temporary file still fits. */
    char                path[PATH_MAX - EXPORT_NUMBER_SIZE];
    label.made_ms = time_to_ms(x->totals.at);
    TRY(path_join(x->folder, EXIT_EXPORT_FILE, path, sizeof path));
    TRY(file_beside(path, x->temporary_path, sizeof x->temporary_path));
    TRY(file_open(x->temporary_path, O_WRONLY | O_CREAT | O_EXCL, 0600, &x->fd));
    TRY(backup_writer_open(x->fd, &s->readers, &label, s->is_stopping, &x->writer));
    TRY(buf_add_str(&x->retained_list, "留存与交付清单\n\n"));
    TRY(buf_add_str(&x->unreached,
                    "未送达清单：状态、姓名、证件号码、身份、合同编号、支行、电话\n\n"));
    TRY(export_all_loans(x));
    TRY(export_records(x, last_id));
    TRY(buf_add(&x->retained_list, buf_bytes(&x->problems)));
    TRY(add_file_to_encrypted_export(x, "kept.txt", &x->retained_list));
    TRY(add_file_to_encrypted_export(x, "unreached.txt", &x->unreached));
    TRY(add_file_to_encrypted_export(x, "policy.txt", &x->inputs->trust_policy));
    TRY(backup_writer_end(x->writer, s->signer, &(struct backup_content_summary){0}));
    return file_rename(x->temporary_path, path);
}

enum gz_err service_shutdown_write_export(const struct shutdown_package_inputs *p,
                                          const struct process_to_back_up      *encryption,
                                          const char *folder, json_t **report)
{
    DEFER(shutdown_export_state_fini) struct shutdown_export_state x = {
        p, folder, .totals = {.at = clock_now(), .is_final = intake_is_closed()},
        .remarks = json_object(), .fd = -1};
    int64_t           last_id;
    const enum gz_err waiting = person_index_next_change(p->db, &(struct party_change){0});
    if (waiting != GZ_MISSING) return waiting == GZ_OK ? GZ_BUSY : waiting;
    TRY(record_last_id(p->db, &last_id));
    TRY(write_encrypted_export(&x, encryption, last_id));
    TRY(write_unencrypted_export_file(&x, "problems.txt", &x.problems));
    return record_export_report_as_evidence(&x, report);
}

enum gz_err service_shutdown_read_export_totals(const struct bank *bank, struct db *db,
                                                struct bytes                   number,
                                                struct shutdown_export_totals *out)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       last[EXPORT_NUMBER_SIZE], id[ENTRY_ID_SIZE + 1] = "";
    TRY(find_export_report_by_number(db, number, last, id));
    if (id[0] == 0) return GZ_MISSING;
    TRY(evidence_read_first_file(bank, db, bytes_str(id), &text));
    DEFER(json_unref) json_t *report = json_parse(buf_bytes(&text));
    if (json_unpack(report, "{sI sI sI sI sI sI sI sI}", "records", &out->records, "unverified",
                    &out->unverified, "packages", &out->packages, "failed_packages",
                    &out->failed_packages, "partial_packages", &out->partial_packages, "kept",
                    &out->loans_retention_known, "unlisted", &out->loans_retention_unknown,
                    "without_customer", &out->loans_without_customer) != 0)
        return GZ_CORRUPT;
    out->is_final = json_member_bool(report, "is_final");
    return time_decode(json_member_bytes(report, "at"), &out->at);
}
