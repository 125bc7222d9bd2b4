#include "api/business_state.h"

#include "app/procedure/compliance_case.h"
#include "app/record/intake_closed.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum gz_err business_state_json(struct db *db, json_t **out)
{
    char    since[TIME_TEXT_SIZE];
    int64_t since_s;
    TRY(new_business_stopped_since(db, &since_s));
    *out = json_pack("{ss ss*}", "new_business", since_s == 0 ? "open" : "stopped", "since",
                     since_s == 0 ? NULL : format_beijing_rfc3339(since_s, since));
    if (*out == NULL) return GZ_MEMORY;
    return intake_is_closed() ? json_put(*out, "ended_on", json_of_date(intake_closed_on()))
                              : GZ_OK;
}
