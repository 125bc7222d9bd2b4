/* What the tests of the kinds of motion share. */
#pragma once
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/judged/enter_judgment_details.h"
#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/plan_fixture.h"
#include "app/litigation/settings/change_suit_settings.h"
#include "app/litigation/settings_shelf.h"
#include "document/court_document_pdf.h"
#include "host/json_type_conversions.h"

#define LETTER "papers/0/rows/0/1"
#define PAID   "{'reason':'被告已经还清欠款'}"
#define APPEAL "{'request':'撤销原判第二项。','reason':'罚息有约定。\\n原判认定有误。'}"

static inline void judge_case(struct sued *x)
{
    court_enters(x, "decision", "2025-04-01", ",'result':'judgment','days':10");
    for (int party = 1; party <= 3; party++) {
        char more[32];
        (void)snprintf(more, sizeof more, ",'party':%d", party);
        court_enters(x, "decision_served", "2025-04-03", more);
    }
    x->today = "2025-04-10";
}

#define ACCOUNT "户名云汀分行清收专户，账号6200000000000001，开户行云汀分行营业部"
static inline void set_account(struct sued *x)
{
    json_object_set_new(
        json_path_get(x->settings, "branches/0"), "account",
        json_of_quoted(
            "{'name':'云汀分行清收专户','number':'6200000000000001','bank':'云汀分行营业部'}"));
}
