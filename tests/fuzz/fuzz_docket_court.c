/* A status with its docket, through the court's readers that need no database. The extra member
 * "said" is a new entry, read both as a clerk's form and as an event of the case system. Every
 * computed day must be a real date, and a new entry must be found again and be removed by its
 * strike. */
#include "app/court/case_event_to_docket.h"
#include "app/court/desk/filing_history.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/desk/docket_entry_form.h"
#include "app/court/filing/docket_recovery_after_restore.h"
#include "app/docket_decoding.h"
#include "base/beijing.h"
#include "fuzz.h"
#include "host/json_member.h"
#include "host/json_ref.h"

static const struct date today = {2026, 12, 1};

static const char participants[] =
    "[{\"role\":\"plaintiff\",\"name\":\"银行\"}, {\"role\":\"agent\",\"name\":\"丙\"},"
    " {\"role\":\"defendant\",\"name\":\"甲\"}, {\"role\":\"defendant\",\"name\":\"乙\"}]";
static const char case_system[] =
    "{\"roles\":{\"plaintiff\":1, \"defendant\":2}, \"results\":{\"judgment\":\"judgment\"},"
    " \"code\":\"decision\", \"members\":{\"party\":\"who\", \"thing\":\"thing\","
    " \"until\":\"until\", \"result\":\"result\", \"days\":\"days\", \"room\":\"room\","
    " \"judge\":\"judge\"}}";

static void check_days(const struct court_case_progress *course)
{
    const struct decision_finality force = court_case_decision_finality(course);
    if (force.stage >= FINALITY_COMPUTED)
        require(date_is_real(force.effective_on) &&
                (force.pay_by.year == 0 || date_is_real(force.pay_by)));
    for (int party = 1; party <= course->participants_n; party++) {
        struct date last;
        if (court_case_find_appeal_deadline(course, party, &last)) require(date_is_real(last));
    }
    DOCKET_EACH(e, &course->docket) {
        require(date_is_real(docket_entry_event_date(e)));
        (void)permission_to_reenter_docket_entry(e);
    }
}

static void enter_and_strike(const json_t *before, const struct docket_entry_draft *e)
{
    DEFER(json_unref) json_t        *status = json_deep_copy(before), *entry = docket_entry_json(e);
    DEFER(json_unref) json_t        *strike = docket_fields_to_cancel_entry(entry), *kept = NULL;
    DEFER(docket_fini) struct docket docket = {0};
    json_t                          *list = json_object_get(status, "docket");
    if (!json_is_array(list)) return;
    require(docket_remove_cancelled(status) == GZ_OK);
    kept = json_copy(list);
    require(json_array_append(list, entry) == 0 && docket_decode(status, &docket) == GZ_OK);
    require(docket_entry_stored_json(status, docket_find_duplicate_entry(&docket, e)) == entry);

    require(json_object_set_new(strike, "code", json_string("struck")) == 0);
    require(json_array_append(list, strike) == 0 && docket_remove_cancelled(status) == GZ_OK);
    require(json_equal(list, kept));
}

static void read_as_form(const struct docket_form_case_context *c, const json_t *status)
{
    const json_t             *said = json_object_get(status, "said");
    DEFER(json_unref) json_t *members = NULL,
                             *offered = docket_available_forms_json(c, 0, DOCKET_ANY_CODE);
    DEFER(buf_fini) struct buf      why = {0};
    const struct docket_entry_form *form = docket_form_for_code(json_member_str(said, "code"));
    require(offered != NULL);
    if (form == NULL || docket_form_blocking_reason(form, c->progress) != NULL) return;
    const enum gz_err e = docket_form_parse_input(form, c, said, &members, &why);
    require(e == GZ_OK || (e == GZ_MALFORMED && why.n > 0));
    if (e != GZ_OK) return;
    enter_and_strike(status, &(struct docket_entry_draft){.code = form->code,
                                                          .at = beijing_midnight(today),
                                                          .extra_fields = members});
}

static void read_as_event(const json_t *status, const json_t *roll, const json_t *said)
{
    DEFER(json_unref) json_t *mapping = json_loads(case_system, 0, NULL);
    DEFER(json_unref) json_t *members = case_event_to_docket_fields(mapping, mapping, said, roll);
    require(mapping != NULL && members != NULL);
    const json_int_t party = json_integer_value(json_object_get(members, "party"));
    require(party >= 0 && (size_t)party <= json_array_size(roll));
    DEFER(docket_fini) struct docket docket = {0};
    require(docket_decode(status, &docket) == GZ_OK);
    (void)docket_find_duplicate_manual_entry(
        &docket, &(struct docket_entry_draft){.code = json_member_str(said, "code"),
                                              .at = beijing_midnight(today),
                                              .extra_fields = members});
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const  kinds[] = {"amendment", "evidence",    "preservation",
                                         "appeal",    "enforcement", "withdrawal"};
    DEFER(json_unref) json_t *status = json_loadb((const char *)data, size, 0, NULL);
    DEFER(court_status_fini) struct court_status decoded = {0};
    const struct court_case_progress            *course = &decoded.progress;
    DEFER(json_unref) json_t                    *roll = json_loads(participants, 0, NULL);
    if (court_status_decode(status, roll, &decoded) != GZ_OK || course->state == 0) return 0;
    DEFER(json_unref) json_t *trail = filing_history_labelled_docket(&decoded, NULL, roll);
    require(json_array_size(trail) == json_array_size(json_object_get(status, "docket")));
    for (size_t i = 0; i < COUNT_OF(kinds); i++)
        (void)court_case_explain_why_filing_is_barred(course, kinds[i]);
    check_days(course);
    read_as_form(&(struct docket_form_case_context){course, roll, today}, status);
    read_as_event(status, roll, json_object_get(status, "said"));
    return 0;
}
