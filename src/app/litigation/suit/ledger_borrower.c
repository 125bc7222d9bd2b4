#include "app/litigation/suit/ledger_borrower.h"

#include <string.h>

#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_parties_from_records.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct bytes ledger_borrower_name(const struct loan_facts *f, const struct voucher_record *ledger,
                                  const struct loan_obligations *o)
{
    const struct bytes        recorded = loan_field_value(f, ledger, "borrower.name");
    DEFER(json_unref) json_t *parties = json_parse(loan_field_value(f, ledger, "parties"));
    JSON_EACH(party, parties) {
        if (!bytes_equal_c_string(recorded, defendant_name(party))) continue;
        POOL_EACH(p, o->persons)
            if (p->name[0] != 0 && strcmp(p->ledger_key, suit_parties_ledger_key(party)) == 0)
                return bytes_str(p->name);
        break;
    }
    return recorded;
}

bool ledger_borrower_names_loan(const struct loan_facts *f)
{
    return loan_newest_record_of_kind(f, "loan.contract", 0) == NULL &&
           loan_contract_or_ledger(f) != NULL;
}
