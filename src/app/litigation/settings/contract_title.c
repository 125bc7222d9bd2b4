#include "app/litigation/settings/contract_title.h"

#include "app/litigation/settings/suit_settings.h"
#include "base/words.h"
#include "host/json_member.h"

/* One text serves all contracts that name none. A company has not signed the one for persons. */
static bool is_title_of_other_borrowers(const struct loan_facts *f, struct bytes title)
{
    const struct voucher_record *contract = loan_first_contract(f);
    return loan_field_value(f, contract, "template_id").n == 0 &&
           bytes_ends(loan_field_value(f, contract, "borrower.kind"), BYTES_LIT("企业")) &&
           words_any_in(title, WORDS("个人", "自然人", "农户"));
}

struct bytes contract_title_find(const json_t *settings, const struct loan_facts *f)
{
    const struct bytes title =
        json_member_bytes(suit_settings_contract_template(settings, f), "title");
    return is_title_of_other_borrowers(f, title) ? BYTES_LIT("借款合同") : title;
}
