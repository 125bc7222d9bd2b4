#include "app/litigation/suit/stated_security.h"

#include "app/loan/loan_claim_calculation.h"
#include "app/loan/loan_paper.h"
#include "app/loan/party_classification.h"
#include "base/words.h"
#include "document/imported_record.h"

/* The names under which records and scans have one kind of security. */
struct security_kind {
    const char     *role, *maximum_word;
    enum loan_paper paper;
    const char     *in_contract, *is_max, *max, *signed_on;
};
#define FIELDS(prefix) prefix "in_contract", prefix "is_max", prefix "max", prefix "signed_on"
static const struct security_kind kinds[] = {
    {"抵押人", SECURITY_MAXIMUM_WORD "抵押", LOAN_PAPER_SECURITY, FIELDS("security.")},
    {"出质人", SECURITY_MAXIMUM_WORD "质押", LOAN_PAPER_SECURITY, FIELDS("security.")},
    {"保证人", SECURITY_MAXIMUM_WORD "保证", LOAN_PAPER_GUARANTEE, FIELDS("guarantee.")}};

static bool is_record_of_kind(const struct loan_facts *f, const struct voucher_record *r,
                              const struct security_kind *k)
{
    return bytes_eq(loan_field_value(f, r, "role"), bytes_str(k->role));
}

static const struct security_kind *kind_of(const struct loan_facts     *f,
                                           const struct voucher_record *r)
{
    const struct security_kind *k = kinds;
    while (k + 1 < kinds + COUNT_OF(kinds) && !is_record_of_kind(f, r, k)) k++;
    return k;
}

static enum stated_answer answer_in(struct bytes field)
{
    return field.n == 0                       ? STATED_NOTHING
           : bytes_eq(field, BYTES_LIT("是")) ? STATED_YES
                                              : STATED_NO;
}

bool stated_security_is_denial(struct bytes text)
{
    for (const char *const *start =
             WORDS("未约定", "无约定", "没有约定", "未签", "尚未签", "没签", "没有签", "未订立");
         *start != NULL; start++)
        if (bytes_starts(text, bytes_str(*start))) return true;
    return bytes_eq(text, BYTES_LIT("否"));
}

struct bytes stated_security_text(const struct loan_facts *f, const struct voucher_record *r,
                                  const char *field)
{
    const struct bytes text = loan_field_value(f, r, field);
    return stated_security_is_denial(text) ? (struct bytes){0} : text;
}

static struct bytes name_of_scan(const struct voucher_record *scan)
{
    return voucher_recorded(scan, BYTES_LIT("upload_name"));
}

/* --- scans ------------------------------------------------------------------------------------ */

static struct security_scans read_words(struct bytes name)
{
    struct security_scans said = {words_any_in(name, WORDS("押合同", "押担保合同", "押协议")),
                                  words_any_in(name, WORDS("他项", "登记证")),
                                  .has_title_deed =
                                      words_any_in(name, WORDS("不动产权证", "房产证"))};
    said.has_unnamed = !said.has_contract && !said.has_registration && !said.has_title_deed;
    return said;
}

/* The folders count only if the file's own name tells nothing. */
struct security_scans stated_security_read_name(struct bytes path)
{
    const struct security_scans own = read_words(paper_name_without_folders(path));
    return own.has_unnamed ? read_words(path) : own;
}

struct security_scans stated_security_scans(const struct loan_facts *f, struct bytes number)
{
    struct security_scans all = {0};
    LOAN_PAPER_EACH(scan, f, LOAN_PAPER_SECURITY, number) {
        const struct security_scans one = stated_security_read_name(name_of_scan(scan));
        all.has_contract |= one.has_contract;
        all.has_registration |= one.has_registration;
        all.has_title_deed |= one.has_title_deed;
        all.has_unnamed |= one.has_unnamed;
    }
    return all;
}

/* --- where it was agreed ---------------------------------------------------------------------- */

static bool has_own_paper(const struct loan_facts *f, const struct voucher_record *r)
{
    const struct bytes number = party_id_or_credit_code(f, r);
    if (kind_of(f, r)->paper == LOAN_PAPER_SECURITY)
        return stated_security_scans(f, number).has_contract;
    return stated_security_text(f, r, "guarantee.title").n > 0 ||
           loan_paper_next(f, LOAN_PAPER_GUARANTEE, number, NULL) != NULL;
}

static bool was_signed_on_other_day(const struct loan_facts *f, const struct voucher_record *r)
{
    const struct bytes contracts = loan_field_value(f, loan_first_contract(f), "occurred_at");
    struct date        own, of_contract;
    return loan_parse_beijing_date(loan_field_value(f, r, kind_of(f, r)->signed_on), &own) ==
               GZ_OK &&
           loan_parse_beijing_date(contracts, &of_contract) == GZ_OK &&
           !date_is_same(own, of_contract);
}

/* One answer may have been given for a whole sheet, so whatever speaks of this security wins. */
enum stated_answer stated_security_in_contract(const struct loan_facts     *f,
                                               const struct voucher_record *r)
{
    if (has_own_paper(f, r)) return STATED_NO;
    if (voucher_is_imported(r) && was_signed_on_other_day(f, r)) return STATED_NO;
    return answer_in(loan_field_value(f, r, kind_of(f, r)->in_contract));
}

/* --- its maximum ------------------------------------------------------------------------------ */

/* Whether a security of this kind has its amount. An empty `number` stands for any person. */
static bool is_any_amount_recorded(const struct loan_facts *f, const struct security_kind *k,
                                   struct bytes number)
{
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, "loan.party") && is_record_of_kind(f, r, k) &&
            loan_field_value(f, r, k->max).n > 0 &&
            (number.n == 0 || bytes_eq(party_id_or_credit_code(f, r), number)))
            return true;
    return false;
}

static bool names_maximum(struct bytes name, const struct security_kind *k)
{
    return words_any_in(
        name, WORDS(k->maximum_word, SECURITY_MAXIMUM_WORD "担保", SECURITY_MAXIMUM_WORD "连带"));
}

/* The word in a contract's summary or a scan's name may mean another security, if one has its
 * amount. */
static bool is_called_maximum(const struct loan_facts *f, const struct voucher_record *r)
{
    const struct security_kind *k = kind_of(f, r);
    const struct bytes          number = party_id_or_credit_code(f, r);
    const struct bytes          summary =
        loan_field_value(f, loan_newest_record_of_kind(f, "loan.contract", 0), "guarantee");
    if (words_any_in(summary, WORDS(k->maximum_word)) &&
        !is_any_amount_recorded(f, k, (struct bytes){0}))
        return true;
    LOAN_PAPER_EACH(scan, f, k->paper, number)
        if (names_maximum(name_of_scan(scan), k)) return !is_any_amount_recorded(f, k, number);
    return names_maximum(loan_field_value(f, r, "guarantee.title"), k);
}

enum stated_answer stated_security_has_maximum(const struct loan_facts     *f,
                                               const struct voucher_record *r)
{
    const struct security_kind *k = kind_of(f, r);
    if (loan_field_value(f, r, k->max).n > 0 || is_called_maximum(f, r)) return STATED_YES;
    return answer_in(loan_field_value(f, r, k->is_max));
}
