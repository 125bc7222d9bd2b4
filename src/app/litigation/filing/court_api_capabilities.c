#include "app/litigation/filing/court_api_capabilities.h"

#include "app/litigation/filing/court_filing_rules.h"
#include "app/loan/books_claim.h"
#include "app/plaintiff_response_to_defendant.h"
#include "host/alarm.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct court_capabilities court_api_capabilities_decode(const json_t *rules)
{
    struct court_capabilities set = {0};
    JSON_EACH(name, json_object_get(rules, "capabilities"))
        if (json_is_string(name))
            court_capabilities_add_named(&set, bytes_str(json_string_value(name)));
    return set;
}

/* Decodes the capabilities of the court's API from the stored copy of the court's filing rules.
 * GZ_MISSING: the rules were never fetched. */
static enum gz_err load_court_api_capabilities(struct db *db, struct court_capabilities *out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(&feed);
    if (rules == NULL) return GZ_MISSING;
    *out = court_api_capabilities_decode(rules);
    return GZ_OK;
}

enum gz_err court_api_has_capability(struct db *db, enum court_capability c, bool *out)
{
    struct court_capabilities known = {0};
    const enum gz_err         e = load_court_api_capabilities(db, &known);
    *out = court_capabilities_have(known, c);
    return e == GZ_MISSING ? GZ_OK : e;
}

bool court_api_accepts_filing_kind(const json_t *rules, const char *filing_kind)
{
    if (!court_accepts_filing_kind(rules, filing_kind)) return false;
    return plaintiff_response_kind_from_code(bytes_str(filing_kind)) == RESPONSE_KINDS ||
           court_capabilities_have(court_api_capabilities_decode(rules), COURT_CAN_TAKE_RESPONSES);
}

static bool lacks_capability_needing_warning(struct court_capabilities known,
                                             enum court_capability     c)
{
    return !court_capabilities_have(known, c) && court_capability_missing_warning(c) != NULL;
}

bool alarm_on_missing_court_capabilities(struct court_capabilities known)
{
    const char *lacking[COURT_CAPABILITIES] = {0};
    size_t      n = 0;
    for (enum court_capability c = 0; c < COURT_CAPABILITIES; c++)
        if (lacks_capability_needing_warning(known, c)) lacking[n++] = court_capability_api_name(c);
    alarm_raise_only_for_subjects(ALARM_COURT_OUTDATED, lacking, n);
    return n > 0;
}

static const char books_warning[] =
    "法院受理平台版本较旧，不能从账面余额起算：法院的核对结果可能显示金额不符或未重算。"
    "仍可提交；请向法院说明本案按账面余额起诉，金额以《欠款明细》为准。";

enum gz_err add_court_capability_warnings(struct db *db, const json_t *suit, json_t *response_json)
{
    DEFER(json_unref) json_t *warnings = json_array();
    struct court_capabilities known;
    const enum gz_err         e = load_court_api_capabilities(db, &known);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    for (enum court_capability c = 0; c < COURT_CAPABILITIES; c++)
        if (lacks_capability_needing_warning(known, c) &&
            json_array_append_new(warnings, json_string(court_capability_missing_warning(c))) != 0)
            return GZ_MEMORY;
    const bool is_on_books = books_claim_all_due_day(suit) != 0;
    if (is_on_books && !court_capabilities_have(known, COURT_CAN_READ_BOOKS))
        TRY(json_append(warnings, json_string(books_warning)));
    if (json_array_size(warnings) == 0) return GZ_OK;
    return json_object_set(response_json, "court_warnings", warnings) == 0 ? GZ_OK : GZ_MEMORY;
}
