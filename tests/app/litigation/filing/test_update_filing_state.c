/* What the bank reads in a court's status. */
#include "app/litigation/filing/update_filing_state.h"

#include "app/decoded_filing_status.h"
#include "check.h"
#include "never_says.h"
#include "host/json_ref.h"
#include "litigation/case/filed_suit_progress.h"
#include "quoted_json.h"

static enum suit_stage_shown_in_api stage_of(const char *status_text)
{
    DEFER(json_unref) json_t                    *stored = json_quoted(status_text);
    DEFER(court_status_fini) struct court_status status = {0};
    assert_ok(court_status_decode(stored, NULL, &status));
    const struct filed_suit_stage_input f = {.filing = FILING_FILED,
                                             .court_state = COURT_ACCEPTED,
                                             .is_fee_unpaid =
                                                 money_fen(court_status_unpaid_fee(&status)) > 0,
                                             .is_dismissed = court_status_is_dismissed(&status)};
    return filed_suit_stage_as_shown_in_api(filed_suit_progress_of(&f));
}

static void a_dismissed_case_is_stopped(void **)
{
    assert_int_equal(stage_of("{'fee':{'amount':'50.00'},'docket':[{'code':'corrected'}]}"),
                     CASE_FEE);
    /* A case that the judge has dismissed, whose state is still accepted. */
    NEVER_SAYS("已立案", assert_int_equal(
                             stage_of("{'fee':{'amount':'50.00'},'docket':[{'code':'dismissed'}]}"),
                             CASE_STOPPED));
}

static void a_late_certificate_is_no_paper_of_a_defendant(void **)
{
    DEFER(json_unref) json_t *stored = json_quoted(
        "{'docket':[{'code':'party_evidence','by':'clerk','files':[{'slot':'party_paper'}]},"
        "{'code':'party_evidence','by':'platform','files':[{'slot':'party_certificate'}]}]}");
    DEFER(court_status_fini) struct court_status status = {0};
    assert_ok(court_status_decode(stored, NULL, &status));
    assert_true(
        docket_entry_is_defendant_document(stored, &status.progress.docket.stored_entries[0]));
    assert_false(
        docket_entry_is_defendant_document(stored, &status.progress.docket.stored_entries[1]));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dismissed_case_is_stopped),
        cmocka_unit_test(a_late_certificate_is_no_paper_of_a_defendant)};
    RUN_TESTS(tests);
}
