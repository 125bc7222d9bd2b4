/* Loans as JSON: each gets an answer or its refusals, in JSON; a claim is one that the calculation
 * takes, with the same total; one in order names the day on which to look again; each has a course.
 */
#include "base/text.h"
#include "fuzz.h"
#include "litigation/claim_input_json.h"
#include "litigation/claim_result_json.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan/loan_events_from_records.h"
#include "litigation/loan/loan_calculation_json.h"
#include "litigation/json_calculation_in_growing_arena.h"

static void check_claim(const struct loan_calc_result *a)
{
    DEFER(buf_fini) struct buf question = {0}, memory = {0};
    struct json_input_errors   refusals;
    struct claim_result        result;
    require((a->claim.notes_n > 0) <= (a->default_status == LOAN_IN_DEFAULT));
    if (a->claim.notes_n == 0) return;
    require(claim_input_encode(&a->claim, &question) == GZ_OK);
    require(claim_calculate_from_json(buf_bytes(&question), &memory, &refusals, &result) == GZ_OK);
    require(result.total == loan_sums_total(a->claimed));
}

/* Where nothing is recorded, a loan that is in order stays so until the day that its answer names.
 */
static void check_next_look(struct loan_calc_input q, const struct loan_calc_result *a)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct loan_calc_result    later;
    const char                *why = NULL;
    if (a->default_status != LOAN_IN_ORDER) return;
    const bool is_never = a->recheck_on.year == 0;
    require(is_never || date_to_days(a->recheck_on) > date_to_days(a->day));
    q.day = date_of_days(is_never ? date_to_days(a->day) + 400 : date_to_days(a->recheck_on) - 1);
    require(loan_calculate_claim(&q, &memory, &later, &why) == GZ_OK &&
            later.default_status == LOAN_IN_ORDER);
}

static void check_course(const struct loan_calc_input *q)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct derived_loan_events course;
    require(loan_derive_events_from_records(q, BYTES_LIT("HT"), &memory, &course) == GZ_OK);
    if (course.n == 0) return;
    for (const struct derived_loan_event *t = course.events; t < course.events + course.n; t++)
        require(t->until == 0 || input_date_is_in_accepted_years(date_of_days(t->until)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct loan_calculation_buffers memory; /* kept, as who asks often does */
    DEFER(buf_fini) struct buf             out = {0};
    const struct bytes                     text = {data, size};
    struct json_input_errors               refusals;
    struct loan_calculation_request        in;
    struct loan_calc_result                answer;
    const char                            *why = NULL;
    const enum gz_err                      e = loan_calculate_json(text, &memory, &out);
    require((e == GZ_OK || e == GZ_MALFORMED) && text_is_utf8(buf_bytes(&out)));
    if (e != GZ_OK) return 0;
    require(json_calculation_run_in_arena(loan_input_decode, text, &memory.input, &refusals, &in) ==
            GZ_OK);
    require(loan_calculate_claim(&in.input, &memory.result, &answer, &why) == GZ_OK);
    require(answer.notes != NULL); /* Callers add notes_n to it, also where that is 0. */
    check_claim(&answer);
    check_course(&in.input);
    check_next_look(in.input, &answer);
    return 0;
}
