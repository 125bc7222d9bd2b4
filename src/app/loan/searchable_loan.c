#include "app/loan/searchable_loan.h"

#include "app/loan/conflicting_borrowers.h"
#include "app/loan/loan_access_scope.h"
#include "base/folded_number.h"
#include "base/wiped_buf.h"
#include "store/evidence/matter.h"

enum gz_err searchable_loan_read(const struct bank *bank, struct db *db, int64_t loan_id,
                                 struct loan_facts *out)
{
    struct matter m;
    enum gz_err   e = matter_get_id(db, loan_id, &m);
    if (e == GZ_OK) e = loan_facts_read_searchable_records(bank, db, bytes_str(m.handle), out);
    if (e == GZ_LIMIT) e = loan_facts_read_contract(bank, db, false, bytes_str(m.handle), out);
    return e == GZ_OK || e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_MISSING;
}

struct loan_lender_and_template loan_branch_and_template_of(const struct loan_facts *f)
{
    const struct voucher_record *first = loan_first_contract(f);
    return (struct loan_lender_and_template){
        first != NULL, loan_lender_or_sub_branch_name(f, "lender"),
        loan_lender_or_sub_branch_name(f, "sub_branch"), loan_field_value(f, first, "template_id"),
        loan_field_value(f, first, "template_version")};
}

enum gz_err searchable_loan_recorded_number(const struct bank *bank, struct db *db, int64_t loan_id,
                                            struct bytes typed, struct buf *out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(wiped_buf_fini) struct buf         sought = {0};
    struct bytes                             found = {0};
    const enum gz_err                        e = searchable_loan_read(bank, db, loan_id, &f);
    if (e == GZ_MISSING) return buf_add(out, typed);
    TRY(e);
    TRY(folded_number_add(typed, &sought));
    const struct voucher_record *contract = loan_contract_or_ledger(&f);
    LOAN_RECORD_EACH(r, &f) {
        DEFER(wiped_buf_fini) struct buf folded = {0};
        const struct bytes               number = voucher_recorded(r, BYTES_LIT("contract_no"));
        TRY(folded_number_add(number, &folded));
        if (bytes_eq(buf_bytes(&folded), buf_bytes(&sought)) && (found.n == 0 || r == contract))
            found = number;
    }
    return buf_add(out, found.n > 0 ? found : typed);
}
