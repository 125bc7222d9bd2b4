#include "app/litigation/settings/contract_title.h"

#include "app/litigation/settings/suit_settings.h"
#include "base/words.h"
#include "document/imported_record.h"
#include "litigation/lenient_text_compare.h"

/* A sheet may identify a text by its title. */
static struct bytes recorded_title(const struct loan_facts *f)
{
    const struct voucher_record *contract = loan_first_contract(f);
    const struct bytes           id = loan_field_value(f, contract, "template_id");
    const bool is_title = bytes_ends(id, BYTES_LIT("合同")) || bytes_ends(id, BYTES_LIT("协议"));
    return is_title && voucher_is_imported(contract) ? id : (struct bytes){0};
}

/* One text serves all contracts that have none of their own. A company has not signed the one for
 * persons. */
bool contract_title_is_of_other_text(const json_t *settings, const struct loan_facts *f)
{
    const struct bytes title = suit_settings_contract_title(settings, f),
                       recorded = recorded_title(f);
    if (title.n == 0 || suit_settings_have_own_text(settings, f)) return false;
    if (recorded.n > 0) return texts_compare_leniently(recorded, title) == TEXTS_DIFFER;
    return bytes_ends(loan_field_value(f, loan_first_contract(f), "borrower.kind"),
                      BYTES_LIT("企业")) &&
           words_any_in(title, WORDS("个人", "自然人", "农户"));
}

struct bytes contract_title_find(const json_t *settings, const struct loan_facts *f)
{
    if (!contract_title_is_of_other_text(settings, f))
        return suit_settings_contract_title(settings, f);
    return recorded_title(f).n > 0 ? recorded_title(f) : BYTES_LIT("借款合同");
}
