#include "app/loan/loan_paper.h"

#include "document/imported_record.h"
#include "litigation/lenient_text_compare.h"

const char *const loan_paper_labels[LOAN_PAPERS] = {"借款合同", "借据",     "还款明细",
                                                    "身份证件", "保证合同", "抵押或质押材料"};

static bool agree_in(const struct voucher_record *a, const struct voucher_record *b,
                     const char *field)
{
    return bytes_eq(voucher_recorded(a, bytes_str(field)), voucher_recorded(b, bytes_str(field)));
}

static bool is_uploaded_again(const struct loan_facts *f, const struct voucher_record *r)
{
    if (voucher_recorded(r, BYTES_LIT("upload_name")).n == 0) return false;
    for (const struct voucher_record *later = r + 1; later < f->rows.records + f->rows.records_n;
         later++)
        if (bytes_eq(later->kind, r->kind) && agree_in(later, r, "upload_name") &&
            agree_in(later, r, "subject.number"))
            return true;
    return false;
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
        if (!record_is_current_and_of_kind(f, r, LOAN_PAPER_KIND)) continue;
        if (!bytes_eq(loan_field_value(f, r, "paper"), bytes_str(loan_paper_labels[paper])))
            continue;
        if (is_of_party && !id_numbers_match(loan_field_value(f, r, "subject.number"), number))
            continue;
        if (!is_uploaded_again(f, r)) return r;
    }
    return NULL;
}

const struct voucher_record *loan_paper_of_contract(const struct loan_facts *f)
{
    const struct voucher_record *contract = loan_first_contract(f);
    if (!voucher_is_imported(contract)) return contract;
    const struct voucher_record *scan =
        loan_paper_next(f, LOAN_PAPER_CONTRACT, (struct bytes){0}, NULL);
    return scan != NULL ? scan : contract;
}
