/* A defendant's view of a status, in a suit against two. */
#pragma once
#include "app/docket_decoding.h"
#include "check.h"

/* The entries in *out stay valid until the next call. */
static inline enum gz_err read_party(const json_t *status, uint64_t his, struct date today,
                                     struct defendant_case_status *out,
                                     const struct docket         **docket)
{
    static struct court_case_progress                 course;
    const struct participant_numbers_of_one_defendant places = {his, 2};
    struct case_status                                standing;
    *out = (struct defendant_case_status){0};
    court_progress_fini(&course);
    assert_ok(court_progress_decode(status, NULL, &course));
    if (docket != NULL) *docket = &course.docket;
    TRY(case_status_compute_for_day(
        &(struct case_status_input){.court_record = &course, .defendant = &places}, today,
        &standing));
    *out = standing.party;
    return GZ_OK;
}
