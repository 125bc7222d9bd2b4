/* Finds whose paper each scan of an imported loan is, and records those that are new. */
#include <string.h>

#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/loan_revision.h"
#include "base/text.h"
#include "litigation/lenient_text_compare.h"

#define FORMAT(...) imported_entry_format(r->item, __VA_ARGS__)

/* Somebody who can have a paper. A firm's head is one beside his firm. */
struct paper_holder {
    const char *name, *number, *role, *thing, *signed_on;
    bool        is_firm;
};
struct paper_holders {
    struct paper_holder *all;
    size_t               n;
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
                             true};
    if (h.number[0] != 0) POOL_APPEND(&r->item->pool, *list, &h);
    if (h.number[0] != 0 && OF("person.name")[0] != 0) h.name = OF("person.name");
    h.number = OF("id_number");
    h.is_firm = false;
    if (h.number[0] != 0) POOL_APPEND(&r->item->pool, *list, &h);
#undef OF
}

static bool can_hold(const struct paper_holder *h, const struct loan_scan *scan)
{
    if (scan->name.paper == LOAN_PAPER_GUARANTEE) return strcmp(h->role, "保证人") == 0;
    if (scan->name.paper == LOAN_PAPER_SECURITY)
        return strcmp(h->role, "抵押人") == 0 || strcmp(h->role, "出质人") == 0;
    if (strstr(scan->file->name, "身份证") != NULL && scan->name.person.n == 0) return !h->is_firm;
    return h->is_firm || strstr(scan->file->name, "执照") == NULL || scan->name.person.n > 0;
}

/* 张三 is not named by a file of 张三丰. */
static bool is_named(struct paper_holders all, const struct paper_holder *h,
                     const struct loan_scan *scan)
{
    if (scan->name.person.n > 0) return id_numbers_match(scan->name.person, bytes_str(h->number));
    POOL_EACH(other, all)
        if (strlen(other->name) > strlen(h->name) && strstr(other->name, h->name) != NULL &&
            strstr(scan->file->name, other->name) != NULL)
            return false;
    return strstr(scan->file->name, h->name) != NULL;
}

static void add_once(struct loan_revision *r, struct paper_holders *list,
                     const struct paper_holder *h)
{
    POOL_EACH(known, *list)
        if (strcmp(known->number, h->number) == 0) return;
    POOL_APPEND(&r->item->pool, *list, h);
}

/* A file that names nobody belongs to the only one who can hold it. The owners of one thing count
 * as one. Only a contract of security can be several persons'. */
static struct paper_holders find_holders(struct loan_revision *r, struct paper_holders all,
                                         const struct loan_scan *scan)
{
    struct paper_holders named = {0}, possible = {0};
    bool                 names_anybody = scan->name.person.n > 0, is_one_thing = true;
    POOL_EACH(h, all) {
        names_anybody |= is_named(all, h, scan) && !imported_loan_is_main_role(bytes_str(h->role));
        if (!can_hold(h, scan)) continue;
        if (is_named(all, h, scan)) add_once(r, &named, h);
        add_once(r, &possible, h);
        is_one_thing &=
            possible.n > 0 && h->thing[0] != 0 && strcmp(h->thing, possible.all->thing) == 0;
    }
    if (scan->name.paper == LOAN_PAPER_IDENTITY && named.n > 1) return (struct paper_holders){0};
    if (named.n > 0 || names_anybody) return named;
    if (scan->name.paper == LOAN_PAPER_SECURITY && is_one_thing && possible.n > 1) possible.n = 1;
    return possible.n == 1 ? possible : named;
}

static const char *day_of_paper(const struct loan_revision *r, enum loan_paper paper,
                                const struct paper_holder *h)
{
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

static enum gz_err add_paper(struct loan_revision *r, const struct loan_scan *scan,
                             const struct paper_holder *h)
{
    const enum loan_paper paper = scan->name.paper;
    const char           *name = scan->file->name, *before = "";
    const struct hash     digest = hash_of(SUITE_GM, scan->file->content);
    char                  sm3[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(digest.b), sm3);
    LOAN_PAPER_EACH(s, r->stored, paper, bytes_str(h->number)) {
        if (loan_revision_has_or_had(r, s, "file_sm3", sm3)) return GZ_OK;
        if (strcmp(loan_revision_text(r, s, "upload_name"), name) == 0) before = "同名的另一文件";
    }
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
        r->records,
        &(struct import_record){LOAN_PAPER_KIND,
                                IMPORT_FIELDS("paper", loan_paper_labels[paper], "subject.number",
                                              h->number, "upload_name", name, "file_sm3", sm3,
                                              "occurred_on", day_of_paper(r, paper, h)),
                                .files = {scan->file->content}});
}

static enum gz_err add_scan(struct loan_revision *r, struct paper_holders all,
                            const struct loan_scan *scan)
{
    static const char cause[] = "无法确定属于该贷款的哪位当事人：请在文件名中写明其姓名或证件号码";
    if (scan->name.paper < LOAN_PAPER_IDENTITY)
        return add_paper(r, scan, &(struct paper_holder){.name = "", .number = ""});
    const struct paper_holders holders = find_holders(r, all, scan);
    POOL_EACH(h, holders) TRY(add_paper(r, scan, h));
    if (holders.n > 0) return GZ_OK;
    scan->file->unused_because = cause;
    imported_entry_notice(r->item, FORMAT("未使用 %s，%s", scan->file->name, cause));
    return GZ_OK;
}

enum gz_err loan_revision_of_scans(struct loan_revision *r, const struct loan_group *group)
{
    struct paper_holders all = {0};
    if (group->scans.n == 0) return GZ_OK;
    POOL_EACH(e, r->loan->parties) add_holders(r, *e, NULL, &all);
    UNMATCHED_EACH(s, r, "loan.party") add_holders(r, NULL, s, &all);
    POOL_EACH(scan, group->scans) TRY(add_scan(r, all, scan));
    return GZ_OK;
}
