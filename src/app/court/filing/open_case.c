#include "app/court/filing/open_case.h"

#include "app/court/filer_key.h"
#include "app/court/filing/supplemented.h"
#include "app/court/filing_status.h"
#include "base/beijing.h"
#include "host/json_value.h"

enum gz_err open_case_init(struct open_case *c, const struct court_desk *d,
                           const struct filing_row *suit)
{
    *c = (struct open_case){.desk = d,
                            .suit = suit,
                            .status = filing_status_load(suit),
                            .today = date_in_beijing(d->now)};
    TRY(supplemented_line(d, suit, &c->line));
    c->roll = json_object_get(c->line, "participants");
    TRY(filing_status_course(c->status, c->roll, &c->course));
    return case_standing_on(&(struct case_facts){.course = &c->course}, c->today, &c->standing);
}

void open_case_fini(struct open_case *c)
{
    json_decref(c->status);
    json_decref(c->line);
    case_course_fini(&c->course);
}

const char *open_case_name(const struct open_case *c, json_int_t place)
{
    return json_member_str(json_array_get(c->roll, (size_t)place - 1), "name");
}

const char *open_case_decision_word(const struct open_case *c)
{
    if (!docket_is(c->course.decision, DOCKET_BIT(DECISION))) return "裁定";
    return c->course.decision->result == RESULT_MEDIATION ? "调解书" : "判决";
}

enum gz_err open_case_head(const struct open_case *c, json_t **out)
{
    const struct docket_entry *assigned = docket_last(&c->course.docket, DOCKET_BIT(ASSIGNED), 0);
    json_t                    *defendants = json_array();
    JSON_EACH(one, c->roll)
        if (json_member_is(one, "role", "defendant") && json_object_get(one, "is_dropped") == NULL)
            (void)json_array_append(defendants, json_object_get(one, "name"));
    *out = json_pack("{s:s, s:s, s:O*, s:o, s:O*, s:O*}", "organisation", c->desk->filer->name,
                     "reference", c->suit->reference, "case_number",
                     json_object_get(c->status, "case_number"), "defendants", defendants, "amount",
                     json_object_get(c->line, "amount"), "judge",
                     json_object_get(docket_stored(c->status, assigned), "judge"));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
