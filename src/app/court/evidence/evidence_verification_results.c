#include "app/court/evidence/evidence_verification_results.h"

#include <stdlib.h>

#include "app/verify/report_fixing.h"
#include "host/json_type_conversions.h"

struct evidence_result evidence_result_decode(const json_t *stored)
{
    const json_t          *recording_delay = json_object_get(stored, "fixing");
    const char            *tone = json_member_str(recording_delay, "tone");
    struct evidence_result r = {.number = json_member_int(stored, "number"),
                                .result = GATE_PENDING,
                                .code = json_member_str(stored, "result"),
                                .id = json_object_get(stored, "id"),
                                .recording_delay = recording_delay,
                                .recording_delay_text = json_member_str(recording_delay, "short"),
                                .is_late = json_member_bool(recording_delay, "is_late"),
                                .is_imported =
                                    recording_delay_from_json(recording_delay).is_imported,
                                .is_timely = strcmp(tone, "ok") == 0,
                                .is_doubtful = strcmp(tone, "warn") == 0};
    r.is_known = evidence_result_parse(r.code, &r.result) == GZ_OK;
    return r;
}

enum gz_err evidence_results_decode(const json_t *status, struct evidence_results *out)
{
    const json_t           *stored = json_object_get(status, "evidence");
    struct evidence_result *all = calloc(json_array_size(stored) + 1, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    *out = (struct evidence_results){stored, all, 0};
    JSON_EACH(one, stored) all[out->n++] = evidence_result_decode(one);
    return GZ_OK;
}

void evidence_results_fini(struct evidence_results *r)
{
    free(r->all);
    *r = (struct evidence_results){0};
}

struct evidence_result evidence_result_of(const struct evidence_results *r, int64_t number)
{
    for (size_t i = 0; i < r->n; i++)
        if (r->all[i].number == number) return r->all[i];
    return evidence_result_decode(NULL);
}
