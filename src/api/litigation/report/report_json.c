#include "api/litigation/report/report_json.h"

json_t *reported_suit_json(const struct reported_suit *s)
{
    return json_pack("{s:s, s:s, s:b, s:s, s:s, s:s, s:s, s:s}", "reference", s->reference, "loan",
                     s->loan, "is_entered", s->is_entered, "borrower", s->borrower, "contract_no",
                     s->contract_no, "case_number", s->case_number, "court",
                     s->groups[REPORT_COURT].name, "sub_branch", s->groups[REPORT_BRANCH].name);
}

json_t *report_sum_json(int64_t sum)
{
    return sum < 0 ? NULL : json_sprintf("%lld.%02d", (long long)(sum / 100), (int)(sum % 100));
}
