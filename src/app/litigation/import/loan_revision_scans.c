/* Finds whose paper each scan of an imported loan is, and records those that are new. */
#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/loan_revision.h"
#include "app/litigation/suit/stated_security.h"
#include "app/loan/loan_paper.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "litigation/lenient_text_compare.h"

#define FORMAT(...) imported_entry_format(r->item, __VA_ARGS__)
/* A scan outlives the item of its loan. */
#define KEPT(...) pool_copy_string(scan->pool, bytes_str(FORMAT(__VA_ARGS__)))

/* Somebody who can have a paper. A firm's head is one beside his firm. */
struct paper_holder {
    const char *name, *number, *role, *thing, *signed_on;
    bool        is_firm, is_head;
};
struct paper_holders {
    struct paper_holder *all;
    size_t               n;
};
/* A scan with what its name, or else a person, says of it. */
struct scanned_paper {
    struct import_scan       *file;
    struct bytes              person; /* the number in its name */
    enum loan_paper           paper;
    const char               *party; /* a role, a chosen name, or "" */
    const char               *stored_name;
    bool                      is_chosen;
    bool                      is_party_shared; /* chosen once for all files of this name */
    const struct import_scan *twin;            /* of this upload, with another extension; or NULL */
    const struct import_scan *rival; /* of this upload, with this name but other content; or NULL */
};
struct scanned_papers {
    struct scanned_paper *all;
    size_t                n;
};

/* Reads a field of a party, which is either an entry or a stored record. */
static const char *text_of_party(const struct loan_revision *r, const struct imported_entry *e,
                                 const struct voucher_record *s, const char *field)
{
    return e != NULL ? imported_entry_text(e, field) : loan_revision_text(r, s, field);
}

static void add_holders(const struct loan_revision *r, const struct imported_entry *e,
                        const struct voucher_record *s, struct paper_holders *list)
{
#define OF(field) text_of_party(r, e, s, field)
    const bool          is_guarantor = strcmp(OF("role"), "保证人") == 0;
    struct paper_holder h = {OF("name"),
                             OF("credit_code"),
                             OF("role"),
                             OF("security.object"),
                             OF(is_guarantor ? "guarantee.signed_on" : "security.signed_on"),
                             .is_firm = true};
    if (h.number[0] != 0) POOL_APPEND(&r->item->pool, *list, &h);
    if (h.number[0] != 0 && OF("person.name")[0] != 0) h.name = OF("person.name");
    h.is_head = h.number[0] != 0;
    h.number = OF("id_number");
    h.is_firm = false;
    if (h.number[0] != 0) POOL_APPEND(&r->item->pool, *list, &h);
#undef OF
}

static bool file_says(const struct scanned_paper *scan, const char *word)
{
    return strstr(scan->file->name, word) != NULL;
}

/* A firm's role is its head's too, but only for his identity card. */
static bool is_party(const struct paper_holder *h, const struct scanned_paper *scan)
{
    if (strcmp(scan->party, h->name) == 0) return true;
    if (strcmp(scan->party, PAPER_OF_HEAD) == 0) return h->is_head;
    if (h->is_head && !file_says(scan, "身份证")) return false;
    if (strcmp(scan->party, PAPER_OF_BORROWER) == 0)
        return imported_loan_is_main_role(bytes_str(h->role));
    return strcmp(scan->party, h->role) == 0;
}

static bool can_hold(const struct paper_holder *h, const struct scanned_paper *scan)
{
    if (scan->paper == LOAN_PAPER_GUARANTEE) return strcmp(h->role, "保证人") == 0;
    if (scan->paper == LOAN_PAPER_SECURITY)
        return strcmp(h->role, "抵押人") == 0 || strcmp(h->role, "出质人") == 0;
    if (scan->party[0] != 0 && !is_party(h, scan)) return false;
    if (scan->person.n > 0 || strcmp(scan->party, h->name) == 0) return true;
    if (file_says(scan, "身份证")) return !h->is_firm;
    return h->is_firm || !file_says(scan, "执照");
}

/* 张三 is not named by a file of 张三丰, nor by the folder of a file that names somebody else. */
static bool is_in_path(struct paper_holders all, const struct paper_holder *h,
                       const struct scanned_paper *scan)
{
    if (scan->person.n > 0) return id_numbers_match(scan->person, bytes_str(h->number));
    const char *own = (const char *)paper_name_without_folders(bytes_str(scan->file->name)).p;
    const char *text = scan->file->name;
    POOL_EACH(other, all)
        if (strstr(own, other->name) != NULL) text = own;
    POOL_EACH(other, all)
        if (strlen(other->name) > strlen(h->name) && strstr(other->name, h->name) != NULL &&
            strstr(text, other->name) != NULL)
            return false;
    return strstr(text, h->name) != NULL;
}

/* The borrower may also have given a security, and is then listed twice. */
static bool is_borrower(struct paper_holders all, const struct paper_holder *h)
{
    POOL_EACH(other, all)
        if (imported_loan_is_main_role(bytes_str(other->role)) &&
            strcmp(other->number, h->number) == 0)
            return true;
    return false;
}

/* The borrower's name may only label the loan, except in the name of an identity document. */
static bool path_names_holder(struct paper_holders all, const struct scanned_paper *scan)
{
    const char *own = (const char *)paper_name_without_folders(bytes_str(scan->file->name)).p;
    POOL_EACH(h, all) {
        if (!is_in_path(all, h, scan)) continue;
        if (!is_borrower(all, h)) return true;
        if (scan->paper == LOAN_PAPER_IDENTITY && strstr(own, h->name) != NULL) return true;
    }
    return scan->person.n > 0 && scan->paper == LOAN_PAPER_IDENTITY;
}

/* A person has seen only one of the files that share a choice, so it overrules no other's name. */
static bool is_named(struct paper_holders all, const struct paper_holder *h,
                     const struct scanned_paper *scan)
{
    if (!scan->is_chosen || scan->party[0] == 0) return is_in_path(all, h, scan);
    if (scan->is_party_shared && path_names_holder(all, scan) && !is_in_path(all, h, scan))
        return false;
    return is_party(h, scan);
}

static void add_once(struct loan_revision *r, struct paper_holders *list,
                     const struct paper_holder *h)
{
    POOL_EACH(known, *list)
        if (strcmp(known->number, h->number) == 0) return;
    POOL_APPEND(&r->item->pool, *list, h);
}

/* A file that names nobody belongs to the only one who can hold it, unless it is an identity
 * document with a strange name, such as a spouse's. The owners of one thing count as one. Only a
 * contract of security can be several persons'. */
static struct paper_holders find_holders(struct loan_revision *r, struct paper_holders all,
                                         const struct scanned_paper *scan)
{
    struct paper_holders named = {0}, possible = {0};
    bool                 must_be_named = scan->person.n > 0, is_one_thing = true;
    must_be_named |= scan->is_chosen && (scan->paper == LOAN_PAPER_IDENTITY || scan->party[0] != 0);
    POOL_EACH(h, all) {
        must_be_named |= is_named(all, h, scan) && !is_borrower(all, h);
        if (!can_hold(h, scan)) continue;
        if (is_named(all, h, scan)) add_once(r, &named, h);
        add_once(r, &possible, h);
        is_one_thing &=
            possible.n > 0 && h->thing[0] != 0 && strcmp(h->thing, possible.all->thing) == 0;
    }
    if (scan->paper == LOAN_PAPER_IDENTITY && named.n > 1) return (struct paper_holders){0};
    if (named.n > 0 || must_be_named) return named;
    if (scan->paper == LOAN_PAPER_SECURITY && is_one_thing && possible.n > 1) possible.n = 1;
    return possible.n == 1 ? possible : named;
}

static const char *day_of_paper(const struct loan_revision *r, enum loan_paper paper,
                                const char *name, const struct paper_holder *h)
{
    /* A certificate was not issued on the day of the contract. */
    if (paper == LOAN_PAPER_SECURITY && !stated_security_read_name(bytes_str(name)).has_contract)
        return "";
    if (paper == LOAN_PAPER_GUARANTEE || paper == LOAN_PAPER_SECURITY) return h->signed_on;
    if (paper != LOAN_PAPER_CONTRACT) return "";
    const char *stated =
        r->loan->contract == NULL ? "" : imported_entry_text(r->loan->contract, "occurred_on");
    return stated[0] != 0 ? stated
                          : loan_revision_text(r, loan_first_contract(r->stored), "occurred_on");
}

/* Whether staff have said that this file is another paper, or none. */
static bool is_reassigned(const struct loan_revision *r, const char *sm3,
                          const struct paper_holder *h)
{
    UNMATCHED_EACH(s, r, LOAN_PAPER_KIND)
        if (loan_field_value_and_its_correction(r->stored, s, "paper").by != NULL &&
            loan_revision_has_or_had(r, s, "file_sm3", sm3) &&
            strcmp(loan_revision_text(r, s, "subject.number"), h->number) == 0)
            return true;
    return false;
}

static void write_digest(const struct import_scan *file, char out[2 * HASH_SIZE + 1])
{
    const struct hash digest = hash_of(SUITE_GM, file->content);
    text_to_hex(BYTES_OF(digest.b), out);
}

static bool is_in_force(const struct loan_revision *r, const char *sm3, enum loan_paper paper,
                        const struct paper_holder *h)
{
    LOAN_PAPER_EACH(s, r->stored, paper, bytes_str(h->number))
        if (loan_revision_has_or_had(r, s, "file_sm3", sm3)) return true;
    return false;
}

/* A new twin replaces the stored file, which must therefore be stored again beside it. */
static bool has_new_twin(const struct loan_revision *r, const struct scanned_paper *scan,
                         const struct paper_holder *h)
{
    char sm3[2 * HASH_SIZE + 1];
    if (scan->twin == NULL) return false;
    write_digest(scan->twin, sm3);
    return !is_in_force(r, sm3, scan->paper, h) && !is_reassigned(r, sm3, h);
}

/* Describes the earlier choice for this very file that the new one ends (loan_paper.c), or "". */
static const char *describe_ended_use(const struct loan_revision *r,
                                      const struct scanned_paper *scan, const char *sm3)
{
    UNMATCHED_EACH(s, r, LOAN_PAPER_KIND) {
        if (!loan_paper_is_assigned(s) || !loan_revision_has_or_had(r, s, "file_sm3", sm3))
            continue;
        const enum loan_paper paper = loan_paper_in_force(r->stored, s);
        if (paper == LOAN_PAPERS || (paper == scan->paper && paper != LOAN_PAPER_IDENTITY))
            continue;
        return FORMAT("原用作%s%s", paper == scan->paper ? "他人的" : "", loan_paper_labels[paper]);
    }
    return "";
}

static enum gz_err add_paper(struct loan_revision *r, const struct scanned_paper *scan,
                             const struct paper_holder *h)
{
    const enum loan_paper paper = scan->paper;
    const char           *name = scan->stored_name;
    char                  sm3[2 * HASH_SIZE + 1];
    write_digest(scan->file, sm3);
    scan->file->is_used = true;
    if (is_in_force(r, sm3, paper, h) && !has_new_twin(r, scan, h)) return GZ_OK;
    const char *before = describe_ended_use(r, scan, sm3);
    LOAN_PAPER_EACH(s, r->stored, paper, bytes_str(h->number))
        if (paper_name_ends_alike(loan_field_value(r->stored, s, "upload_name"), bytes_str(name)))
            before = "同名的另一文件";
    const char *label =
        FORMAT("%s%s%s", h->name, h->name[0] != 0 ? "的" : "", loan_paper_labels[paper]);
    if (is_reassigned(r, sm3, h)) {
        const struct import_value in_force = {"已改作他用或不使用", SET_BY_STAFF};
        (void)import_comparison_note(r->item, label, name, in_force);
        return GZ_OK;
    }
    if (r->stored->rows.records_n > 0)
        POOL_APPEND(&r->item->pool, r->item->changes,
                    (&(struct import_change){label, before, name, NULL}));
    else POOL_APPEND(&r->item->pool, r->item->facts, (&(struct import_fact){label, name}));
    return import_records_add(
        r->records, &(struct import_record){
                        LOAN_PAPER_KIND,
                        IMPORT_FIELDS("paper", loan_paper_labels[paper], "subject.number",
                                      h->number, "upload_name", name, "file_sm3", sm3, "known_by",
                                      scan->is_chosen ? PAPER_KNOWN_BY_LOOK : PAPER_KNOWN_BY_NAME,
                                      "occurred_on", day_of_paper(r, paper, name, h)),
                        .files = {scan->file->content}});
}

/* --- what a scan is --------------------------------------------------------------------------- */

/* Lists the file for a person, and applies what he has chosen. */
static enum gz_err apply_choice(const struct loan_scan *scan, const struct paper_path *path,
                                struct scanned_paper *paper)
{
    DEFER(wiped_buf_fini) struct buf common = {0}, parties = {0};
    TRY(paper_name_add_common(path, &common));
    for (size_t i = 0; i < path->parties_n; i++)
        TRY(buf_addf(&parties, "%.*s\n", (int)path->parties[i].n,
                     (const char *)path->parties[i].p));
    scan->file->common_name = pool_copy_string(scan->pool, buf_bytes(&common));
    scan->file->parties = pool_copy_string(scan->pool, buf_bytes(&parties));
    const struct scan_choice c =
        scan_choice_find(scan->choices, scan->file->name, scan->file->common_name);
    paper->is_chosen = c.paper[0] != 0 || c.party[0] != 0;
    if (c.paper[0] != 0) paper->paper = loan_paper_of_label(bytes_str(c.paper));
    if (c.party[0] != 0) paper->party = c.party;
    paper->is_party_shared = scan_choice_find(scan->choices, scan->file->name, "").party[0] == 0;
    return pool_check_for_failed_allocation(scan->pool);
}

static bool is_stored_as_assigned(const struct loan_revision *r, const struct scanned_paper *paper)
{
    char sm3[2 * HASH_SIZE + 1];
    write_digest(paper->file, sm3);
    return describe_ended_use(r, paper, sm3)[0] != 0;
}

/* Returns cause and remedy, or NULL. */
static const char *why_unusable(struct loan_revision *r, struct paper_holders all,
                                const struct loan_scan *scan, const struct scanned_paper *paper)
{
    const char *folder = paper->file->folder;
    if (paper->paper == LOAN_PAPERS && paper->is_chosen && is_stored_as_assigned(r, paper))
        return "此前已导入，仍会列为证据：请在贷款详情页把其“材料种类”更正为“不使用”";
    if (paper->paper == LOAN_PAPERS && paper->is_chosen) return "未选作起诉材料";
    if (paper->paper == LOAN_PAPERS && folder != NULL)
        return KEPT("“%.*s”不是常见的文件夹名称：请确认其中是起诉材料", (int)strlen(folder) - 1,
                    folder);
    if (paper->paper == LOAN_PAPERS)
        return "文件名或所在文件夹不能说明它是起诉材料：确需使用的，请选择种类";
    if (paper->rival != NULL && !paper->is_chosen)
        return KEPT("与“%s”同名而内容不同：请为要用的一份选择种类；都要用的，请按页序改名后再传",
                    paper->rival->name);
    if (scan->is_of_several && paper->paper != LOAN_PAPER_IDENTITY)
        return "此人有多笔贷款：请填写合同编号";
    if (paper->paper >= LOAN_PAPER_IDENTITY && find_holders(r, all, paper).n == 0)
        return "无法确定属于该贷款的哪位当事人：请选择，或在文件名中写明其姓名";
    return scan->file->content.n == 0 ? "该文件没有保存：请再次上传" : NULL;
}

static const struct import_scan *find_twin(const struct loan_group  *group,
                                           const struct import_scan *file)
{
    POOL_EACH(other, group->scans)
        if (other->file->content.n > 0 &&
            paper_name_differs_in_extension(bytes_str(other->file->name), bytes_str(file->name)))
            return other->file;
    return NULL;
}

/* Stored under one name, the later file would replace the earlier without a word. */
static const struct import_scan *find_rival(struct scanned_papers       papers,
                                            const struct scanned_paper *paper)
{
    const struct bytes name = bytes_str(paper->stored_name);
    POOL_EACH(other, papers) {
        const struct bytes other_name = bytes_str(other->stored_name);
        if (other->paper == paper->paper && paper_name_ends_alike(name, other_name) &&
            !paper_name_differs_in_extension(name, other_name) &&
            !bytes_eq(other->file->content, paper->file->content))
            return other->file;
    }
    return NULL;
}

/* `path` has what all scans of the loan share. */
static struct paper_path path_of_scan(const struct loan_scan *scan, struct paper_path path,
                                      size_t shared_n)
{
    path.text = bytes_str(scan->file->name);
    path.contract_no = scan->name.contract_no;
    path.person = scan->name.person;
    path.own_n = path.text.n - shared_n;
    return path;
}

static enum gz_err read_scan(struct loan_revision *r, struct paper_holders all,
                             const struct loan_scan *scan, struct paper_path path,
                             struct scanned_paper *out)
{
    DEFER(wiped_buf_fini) struct buf stored = {0};
    const struct paper_name          name = paper_name_read(&path);
    TRY(paper_name_add_stored(&path, &stored));
    *out =
        (struct scanned_paper){scan->file, path.person, name.paper, name.role,
                               .stored_name = pool_copy_string(&r->item->pool, buf_bytes(&stored))};
    if (name.folder.n > 0) {
        scan->file->folder = pool_copy_string(scan->pool, name.folder);
        if (scan_choice_accepts_folder(scan->choices, scan->file->folder))
            out->paper = name.paper_in_folder;
    }
    const bool needs_person =
        scan->file->lacks_loan || name.folder.n > 0 || why_unusable(r, all, scan, out) != NULL;
    return needs_person ? apply_choice(scan, &path, out) : GZ_OK;
}

static enum gz_err add_scan(struct loan_revision *r, struct paper_holders all,
                            const struct loan_scan *scan, struct paper_path path,
                            struct scanned_paper paper)
{
    if (paper.rival != NULL) TRY(apply_choice(scan, &path, &paper));
    const char *cause = why_unusable(r, all, scan, &paper);
    if (cause != NULL) {
        scan->file->unused_because = cause;
        scan->file->lacks_loan |= scan->is_of_several;
        return GZ_OK;
    }
    if (paper.paper < LOAN_PAPER_IDENTITY)
        return add_paper(r, &paper, &(struct paper_holder){.name = "", .number = ""});
    const struct paper_holders holders = find_holders(r, all, &paper);
    POOL_EACH(h, holders) TRY(add_paper(r, &paper, h));
    return GZ_OK;
}

/* Returns the length of the path of the innermost folder that holds all scans of the loan. */
static size_t measure_shared_folder(const struct loan_group *group)
{
    const char *first = group->scans.all[0].file->name;
    size_t      n = strlen(first);
    POOL_EACH(scan, group->scans)
        while (n > 0 && (first[n - 1] != '/' || strncmp(first, scan->file->name, n) != 0)) n--;
    return n;
}

enum gz_err loan_revision_of_scans(struct loan_revision *r, const struct loan_group *group)
{
    struct paper_holders all = {0};
    if (group->scans.n == 0) return GZ_OK;
    POOL_EACH(e, r->loan->parties) add_holders(r, *e, NULL, &all);
    UNMATCHED_EACH(s, r, "loan.party") add_holders(r, NULL, s, &all);
    struct bytes *names = pool_alloc(&r->item->pool, (all.n + 1) * sizeof *names);
    if (names == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < all.n; i++) names[i] = bytes_str(all.all[i].name);
    const char             *borrower = r->item->borrower == NULL ? "" : r->item->borrower;
    const size_t            shared_n = measure_shared_folder(group);
    const struct paper_path path = {
        .borrower = bytes_str(borrower), .parties = names, .parties_n = all.n};

    const struct scanned_papers papers = {
        pool_alloc(&r->item->pool, group->scans.n * sizeof *papers.all), group->scans.n};
    const struct loan_scan *scans = group->scans.all;
    if (papers.all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < papers.n; i++)
        TRY(read_scan(r, all, &scans[i], path_of_scan(&scans[i], path, shared_n), &papers.all[i]));
    for (size_t i = 0; i < papers.n; i++) {
        struct scanned_paper paper = papers.all[i];
        paper.twin = find_twin(group, paper.file);
        paper.rival = find_rival(papers, &paper);
        TRY(add_scan(r, all, &scans[i], path_of_scan(&scans[i], path, shared_n), paper));
    }
    return GZ_OK;
}
