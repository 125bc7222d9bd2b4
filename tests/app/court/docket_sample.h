/* Dockets for tests, written with ' for ". The plaintiff has place 1, and the defendants 3 and 4.
 */
#pragma once
#include "app/court/filing_status.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define AT(day)               "2026-" day "T09:00:00.000+08:00"
#define STEP(day, code, more) "{'at':'" AT(day) "','code':'" code "'" more "},"
#define TO(party)             ",'party':" #party
#define BEGUN                 STEP("01-05", "received", "") STEP("01-06", "accepted", "")

static const char participants[] =
    "[{'role':'plaintiff','id_number':'1'},{'role':'agent','id_number':'2'},"
    "{'role':'defendant','id_number':'3','name':'甲'},"
    "{'role':'defendant','id_number':'4','name':'乙'}]";

struct sample {
    json_t                    *status, *roll;
    struct court_case_progress course;
};
static inline void sample_fini(struct sample *s)
{
    json_decref(s->status);
    json_decref(s->roll);
    court_progress_fini(&s->course);
}

static inline struct sample sample_in(const char *state, const char *steps)
{
    DEFER(json_unref) json_t *text =
        json_sprintf("{'state':'%s','docket':[%.*s]}", state, (int)strlen(steps) - 1, steps);
    struct sample s = {.status = read_quoted(json_string_value(text)),
                       .roll = read_quoted(participants)};
    assert_int_equal(filing_status_decode_case_progress(s.status, s.roll, &s.course), GZ_OK);
    return s;
}

static inline struct time time_at(const char *text)
{
    struct time t;
    assert_int_equal(time_decode(bytes_str(text), &t), GZ_OK);
    return t;
}
