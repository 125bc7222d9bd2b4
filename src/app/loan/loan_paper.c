#include "app/loan/loan_paper.h"

#include "document/imported_record.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/suit_json_reader.h"

const char *const loan_paper_labels[LOAN_PAPERS] = {
    [LOAN_PAPER_CONTRACT] = "借款合同",      [LOAN_PAPER_NOTE] = "借据",
    [LOAN_PAPER_REPAYMENTS] = "还款明细",    [LOAN_PAPER_OTHER] = "其他材料",
    [LOAN_PAPER_IDENTITY] = "身份证件",      [LOAN_PAPER_GUARANTEE] = "保证合同",
    [LOAN_PAPER_SECURITY] = "抵押或质押材料"};

enum { NAMES_MAX = 64 };

enum loan_paper loan_paper_of_label(struct bytes label)
{
    enum loan_paper paper = 0;
    while (paper < LOAN_PAPERS && !bytes_eq(label, bytes_str(loan_paper_labels[paper]))) paper++;
    return paper;
}

static struct bytes name_of_scan(const struct voucher_record *r)
{
    return voucher_recorded(r, BYTES_LIT("upload_name"));
}

static bool agree_in(const struct voucher_record *a, const struct voucher_record *b,
                     const char *field)
{
    return bytes_eq(voucher_recorded(a, bytes_str(field)), voucher_recorded(b, bytes_str(field)));
}

bool loan_paper_is_assigned(const struct voucher_record *r)
{
    return bytes_eq(voucher_recorded(r, BYTES_LIT("known_by")), BYTES_LIT(PAPER_KNOWN_BY_LOOK));
}

/* An import stores all records of a loan at one time. */
static bool are_of_one_upload(const struct voucher_record *a, const struct voucher_record *b)
{
    return a->is_planned || b->is_planned ? a->is_planned && b->is_planned
                                          : a->received_ms == b->received_ms;
}

/* A person assigns a file because its name says nothing, as a scanner's IMG_1 does. Another file of
 * that name replaces it only as the same paper, in a later upload. The same file takes its new use
 * under any name, except that several persons may have signed one contract of security. */
static bool replaces_assigned_scan(const struct voucher_record *later,
                                   const struct voucher_record *r)
{
    const bool is_same_paper = agree_in(later, r, "paper"),
               is_same_file = agree_in(later, r, "file_sm3");
    const bool is_later_upload = !are_of_one_upload(later, r);
    if (is_same_paper && agree_in(later, r, "subject.number"))
        return paper_name_ends_alike(name_of_scan(later), name_of_scan(r)) &&
               (is_same_file || is_later_upload);
    const enum loan_paper paper = loan_paper_of_label(voucher_recorded(r, BYTES_LIT("paper")));
    return is_same_file && is_later_upload && (!is_same_paper || paper == LOAN_PAPER_IDENTITY);
}

/* The same paper may come again with fewer or more of its folders, or in another format. But two
 * formats in one upload are two pages. */
static bool replaces_scan(const struct voucher_record *later, const struct voucher_record *r)
{
    if (!bytes_eq(later->kind, r->kind)) return false;
    const struct bytes a = name_of_scan(later), b = name_of_scan(r);
    if (are_of_one_upload(later, r) && paper_name_differs_in_extension(a, b)) return false;
    if (loan_paper_is_assigned(r)) return replaces_assigned_scan(later, r);
    return paper_name_ends_alike(a, b) && agree_in(later, r, "subject.number") &&
           (bytes_eq(a, b) || agree_in(later, r, "paper"));
}

static bool is_uploaded_again(const struct loan_facts *f, const struct voucher_record *r)
{
    if (name_of_scan(r).n == 0) return false;
    for (const struct voucher_record *later = r + 1; later < f->rows.records + f->rows.records_n;
         later++)
        if (replaces_scan(later, r)) return true;
    return false;
}

static enum loan_paper read_stored_name(const struct loan_facts *f, const struct voucher_record *r)
{
    struct bytes      names[NAMES_MAX];
    struct paper_path path = {name_of_scan(r), voucher_recorded(r, BYTES_LIT("contract_no")),
                              voucher_recorded(r, BYTES_LIT("subject.number")),
                              loan_field_value(f, loan_first_contract(f), "borrower.name"),
                              .parties = names};
    for (const struct voucher_record *party = f->rows.records;
         party < f->rows.records + f->rows.records_n && path.parties_n + 2 <= NAMES_MAX; party++) {
        if (!bytes_eq(party->kind, BYTES_LIT("loan.party"))) continue;
        names[path.parties_n++] = loan_field_value(f, party, "name");
        names[path.parties_n++] = loan_field_value(f, party, "person.name");
    }
    return paper_name_read(&path).paper;
}

static bool is_known_as(const struct loan_facts *f, const struct voucher_record *r,
                        enum loan_paper paper)
{
    if (name_of_scan(r).n == 0 || loan_field_value(f, r, "known_by").n > 0) return true;
    if (loan_field_value_and_its_correction(f, r, "paper").by != NULL) return true;
    return read_stored_name(f, r) == paper;
}

static enum loan_paper stated_paper(const struct loan_facts *f, const struct voucher_record *r)
{
    if (!record_is_current_and_of_kind(f, r, LOAN_PAPER_KIND)) return LOAN_PAPERS;
    return loan_paper_of_label(loan_field_value(f, r, "paper"));
}

enum loan_paper loan_paper_in_force(const struct loan_facts *f, const struct voucher_record *r)
{
    const enum loan_paper paper = stated_paper(f, r);
    if (paper == LOAN_PAPERS || is_uploaded_again(f, r)) return LOAN_PAPERS;
    return is_known_as(f, r, paper) ? paper : LOAN_PAPERS;
}

bool loan_paper_needs_look(const struct loan_facts *f, const struct voucher_record *r)
{
    const enum loan_paper paper = stated_paper(f, r);
    return paper != LOAN_PAPERS && !is_known_as(f, r, paper) && !is_uploaded_again(f, r);
}

struct bytes loan_paper_title(const struct loan_facts *f, const struct voucher_record *r)
{
    const struct bytes title = paper_name_title(
        &(struct paper_path){.text = loan_field_value(f, r, "upload_name"),
                             .contract_no = voucher_recorded(r, BYTES_LIT("contract_no"))});
    return suit_text_is_printable(title) ? title : (struct bytes){0};
}

bool loan_paper_is_binding(const struct voucher_record *r)
{
    return bytes_eq(voucher_recorded(r, BYTES_LIT("title")), BYTES_LIT(LOAN_PAPER_BINDING)) &&
           voucher_recorded(r, BYTES_LIT("records")).n > 0;
}

/* Paths of different depths have no total order, which qsort would need. */
void loan_paper_sort(const struct voucher_record **scans, size_t n)
{
    for (size_t i = 1; i < n; i++) {
        const struct voucher_record *scan = scans[i];
        size_t                       at = i;
        for (; at > 0 && paper_name_compare(name_of_scan(scans[at - 1]), name_of_scan(scan)) > 0;
             at--)
            scans[at] = scans[at - 1];
        scans[at] = scan;
    }
}

const struct voucher_record *loan_paper_next(const struct loan_facts *f, enum loan_paper paper,
                                             struct bytes                 number,
                                             const struct voucher_record *after)
{
    const bool is_of_party = paper >= LOAN_PAPER_IDENTITY;
    if (is_of_party && number.n == 0) return NULL;
    for (size_t i = after == NULL ? 0 : (size_t)(after - f->rows.records) + 1;
         i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (stated_paper(f, r) != paper) continue;
        if (is_of_party && !id_numbers_match(loan_field_value(f, r, "subject.number"), number))
            continue;
        if (loan_paper_in_force(f, r) == paper) return r;
    }
    return NULL;
}

enum gz_err loan_paper_list(const struct loan_facts *f, enum loan_paper paper, struct bytes number,
                            const struct voucher_record *scans[LOAN_PAPER_SCANS_MAX], size_t *n)
{
    *n = 0;
    LOAN_PAPER_EACH(r, f, paper, number) {
        if (*n == LOAN_PAPER_SCANS_MAX) return GZ_LIMIT;
        scans[(*n)++] = r;
    }
    loan_paper_sort(scans, *n);
    return GZ_OK;
}

/* A printed note adds nothing to the signed one if it only repeats one row of a sheet. But nobody
 * has said which of several notes a scan shows, and a plan or a source's record is evidence too. */
bool loan_paper_replaces_printed_note(const struct loan_facts *f)
{
    size_t notes_n = 0;
    LOAN_RECORD_EACH(r, f) {
        if (record_is_current_and_of_kind(f, r, "loan.repayment_plan")) return false;
        if (!record_is_current_and_of_kind(f, r, "loan.drawdown")) continue;
        if (!voucher_is_imported(r)) return false;
        notes_n++;
    }
    return notes_n == 1;
}

/* A scan's record is outdated once a later record corrects it, even if the later record is of a
 * different kind. The kinds differ if the customer's consent ended before the correction. */
bool loan_paper_is_current_scan(const struct loan_facts *f, const struct voucher_record *r,
                                const char *kind)
{
    if (!record_is_current_and_of_kind(f, r, kind)) return false;
    for (size_t i = 0; r->corrected_by.n > 0 && i < f->rows.records_n; i++) {
        const struct voucher_record *later = &f->rows.records[i];
        if (bytes_eq(later->corrects, r->id) && loan_field_value(f, later, "image_kind").n > 0)
            return false;
    }
    return true;
}

/* A scan passes (通过) if it has the loan's number and names no other borrower. */
static bool is_recognised_contract(const struct loan_facts *f, const struct voucher_record *r)
{
    const bool is_scan = loan_paper_is_current_scan(f, r, "image.recognition") ||
                         loan_paper_is_current_scan(f, r, "case.scan");
    return is_scan && bytes_eq(loan_field_value(f, r, "image_kind"), BYTES_LIT("借款合同")) &&
           bytes_eq(loan_field_value(f, r, "result"), BYTES_LIT("通过")) &&
           loan_field_value(f, r, "read.name").n > 0;
}

const struct voucher_record *loan_paper_of_contract(const struct loan_facts *f)
{
    const struct voucher_record *contract = loan_first_contract(f), *first = NULL;
    if (!voucher_is_imported(contract)) return contract;
    LOAN_PAPER_EACH(scan, f, LOAN_PAPER_CONTRACT, (struct bytes){0})
        if (first == NULL || paper_name_compare(name_of_scan(scan), name_of_scan(first)) < 0)
            first = scan;
    if (first != NULL) return first;
    const struct voucher_record *newest = contract;
    LOAN_RECORD_EACH(r, f)
        if (is_recognised_contract(f, r)) newest = r;
    return newest;
}
