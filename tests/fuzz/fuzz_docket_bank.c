/* A status with its docket, as the bank receives it from a court, through the readers that need no
 * database. No docket may be refused, the deadline calculator must accept the events that come of
 * it, and every entry that stands must appear on the page. */
#include "api/litigation/progress/suit_progress_steps.h"
#include "app/decoded_filing_status.h"
#include "app/docket_decoding.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/defendant_deadlines.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/gather/docket_to_history_events.h"
#include "fuzz.h"
#include "held_fixture.h"
#include "host/json_member.h"
#include "host/json_ref.h"

enum { FIRST_DEFENDANT = 3, DEFENDANTS = 2 };

static const struct date today = {2026, 6, 1};

/* The participants are the bank's own data, so they are fixed. */
static json_t *hold_suit(json_t *status)
{
    return json_pack("{s:s, s:s, s:O, s:[{s:s, s:[{s:s}, {s:s}, {s:s, s:s, s:s, s:s},"
                     " {s:s, s:s, s:s, s:s}]}]}",
                     "reference", "S", "received_at", json_member_str(status, "received_at"),
                     "status", status, "rolls", "at", "2026-03-02T09:00:00+08:00", "participants",
                     "role", "plaintiff", "role", "agent", "role", "defendant", "key", "A", "name",
                     "甲", "id_number", "1", "role", "defendant", "key", "B", "name", "乙",
                     "id_number", "2");
}

static void read_for_staff(const struct suit_as_filed *held, const struct docket *docket)
{
    DEFER(loan_history_free) struct loan_history  *course = loan_history_new();
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    require(course != NULL && docket_events_add_for_suit(held, VIEWPOINT_OF_BANK, course) == GZ_OK);
    require(deadline_rows_calculate(course, today, NULL, &rows) == GZ_OK);

    const struct loan_deadlines       loan = {.today = today, .history = course};
    const struct suit_progress_inputs in = {.action_context = {.loan = &loan},
                                            .reference = "S",
                                            .court_record = held,
                                            .docket = *docket};
    size_t                            shown = 0;
    DOCKET_EACH(e, docket) {
        DEFER(json_unref) json_t *step = suit_progress_step_json(&in, e);
        shown += step != NULL && suit_progress_stage_of(&in, e) != NULL;
    }
    require(shown == json_array_size(json_object_get(held->status.stored, "docket")));
}

static void read_for_defendant(struct suit_as_filed *held, const struct court_case_progress *course,
                               unsigned place)
{
    struct defendant_deadlines                        days;
    const struct participant_numbers_of_one_defendant places = {UINT64_C(1) << place, DEFENDANTS};
    struct case_status                                all;
    if (case_status_compute_for_day(
            &(struct case_status_input){.court_record = course, .defendant = &places}, today,
            &all) != GZ_OK)
        return;
    const struct defendant_case_status standing = all.party;
    require(date_is_real(standing.served_on) && date_is_real(standing.answer_by.date));
    require(date_to_days(standing.served_on) < date_to_days(standing.answer_by.date));
    require(standing.stage != PARTY_MAY_APPEAL || date_is_real(standing.appeal_by));
    require(defendant_deadlines_calculate(held, places.party_mask, &standing, today, &days) ==
            GZ_OK);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(json_unref) json_t *status = json_loadb((const char *)data, size, 0, NULL);
    if (!json_is_object(status)) return 0;
    struct court_status told;
    require(court_status_decode(status, NULL, &told) == GZ_OK);
    require(money_fen(court_status_unpaid_fee(&told)) == 0 || !court_status_is_dismissed(&told));
    (void)docket_has_lost_entries(status, status);
    require(court_status_clerk_remark(&told) != NULL);
    court_status_fini(&told);

    require(docket_remove_cancelled(status) == GZ_OK);
    DEFER(json_unref) json_t                      *json = hold_suit(status);
    DEFER(suit_as_filed_fini) struct suit_as_filed held = {0};
    require(json != NULL && held_of_json(json, &held) == GZ_OK);
    const struct court_case_progress course = held.status.progress;
    require(course.docket.n == course.docket.stored_entries_n);
    const struct date hearing = court_case_hearing_date(&course);
    require(hearing.year == 0 || date_is_real(hearing));
    read_for_staff(&held, &course.docket);
    for (unsigned i = 0; i < DEFENDANTS; i++)
        read_for_defendant(&held, &course, FIRST_DEFENDANT + i);
    return 0;
}
