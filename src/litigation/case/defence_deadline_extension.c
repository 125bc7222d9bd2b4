#include "litigation/case/defence_deadline_extension.h"

#include "base/bytes.h"
#include "litigation/case/party_domicile.h"

struct working_day_date defence_deadline_of_party(const struct docket *d, int party_number,
                                                  struct date served_on)
{
    struct working_day_date last =
        deadline_adjusted_for_domicile(d, party_number, LAST_DAY_ANSWER, served_on);
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_NOTICE && e->party == party_number && e->until.year != 0 &&
            bytes_eq(bytes_str(e->result_name), BYTES_LIT(ANSWER_EXTENDED)) &&
            date_to_days(e->until) > date_to_days(last.date))
            last = (struct working_day_date){.date = e->until};
    return last;
}
