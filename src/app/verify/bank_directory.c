#include "app/verify/bank_directory.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "store/people/bank_identity.h"

enum gz_err bank_directory_read(struct db *db, json_t **out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    DEFER(json_unref) json_t  *rules = json_parse(buf_bytes(&feed.court_rules));
    const struct bank_identity own = bank_identity_now();
    *out = json_pack("{s:O*, s:O*, s:s*}", "verify_page", json_object_get(rules, "verify_page"),
                     "member_names", json_object_get(rules, "member_names"), "own_name",
                     own.name[0] != 0 ? own.name : NULL);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
