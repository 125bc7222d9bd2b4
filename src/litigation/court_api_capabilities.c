#include "litigation/court_api_capabilities.h"

#include <assert.h>

#include "base/err.h"

static const struct {
    const char *name, *warning;
} capabilities[] = {
    [COURT_CAN_READ_DAY_FIELDS] =
        {"day_fields",
         "法院受理平台版本较旧，不能识别只有日期的记录（如页面补录的还款）：此类证据即使延迟存证，"
         "法院的核验报告也显示为一致。仍可提交；有此类证据的，请向法院说明存证时间。"},
    [COURT_CAN_TAKE_RESPONSES] = {"responses", NULL},
    [COURT_CAN_TAKE_PLANS] = {"settlement_plans", NULL},
    [COURT_CAN_TAKE_SMALL_FILES] = {"small_files", NULL},
    [COURT_CAN_TAKE_AWARD_ELEMENTS] = {"award_elements", NULL},
    [COURT_CAN_READ_DUE_BY_COMPLAINT] = {"due_by_complaint", NULL},
    [COURT_CAN_READ_BOOKS] = {"books", NULL},
};
static_assert(COUNT_OF(capabilities) == COURT_CAPABILITIES, "each capability has a row");
static_assert(COURT_CAPABILITIES <= 32, "a set has a bit for each capability");

const char *court_capability_api_name(enum court_capability c)
{
    return capabilities[c].name;
}

const char *court_capability_missing_warning(enum court_capability c)
{
    return capabilities[c].warning;
}

bool court_capabilities_have(struct court_capabilities set, enum court_capability c)
{
    return (set.bits & 1U << c) != 0;
}

void court_capabilities_add(struct court_capabilities *set, enum court_capability c)
{
    set->bits |= 1U << c;
}

void court_capabilities_add_named(struct court_capabilities *set, struct bytes name)
{
    for (enum court_capability c = 0; c < COURT_CAPABILITIES; c++)
        if (bytes_eq(name, bytes_str(capabilities[c].name))) court_capabilities_add(set, c);
}
