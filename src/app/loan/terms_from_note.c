#include "app/loan/terms_from_note.h"

#include <string.h>

#include "base/words.h"
#include "document/imported_record.h"

const struct term_from_note terms_from_note[TERMS_FROM_NOTE] = {
    {"amount", "合同金额", true},
    {"term.start", "合同起始日", true},
    {"term.end", "合同到期日", true},
    {"rate", "年利率", false},
    {"repayment_method", "还款方式", false}};

bool terms_from_note_lists(const struct loan_facts *f, const struct voucher_record *contract,
                           const char *field)
{
    if (!voucher_is_imported(contract)) return false;
    const struct bytes listed = loan_field_value(f, contract, TERMS_FROM_NOTE_FIELD);
    for (size_t i = 0; listed.n > 0 && i < TERMS_FROM_NOTE; i++)
        if (strcmp(terms_from_note[i].field, field) == 0)
            return words_any_in(listed, WORDS(terms_from_note[i].label));
    return false;
}

bool terms_from_note_is_unconfirmed(const struct loan_facts     *f,
                                    const struct voucher_record *contract, const char *field)
{
    if (!terms_from_note_lists(f, contract, field)) return false;
    const struct voucher_record *by = loan_field_value_and_its_correction(f, contract, field).by;
    return by == NULL || voucher_is_imported(by);
}
