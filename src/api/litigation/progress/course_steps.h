/* What has happened in a suit, step by step and sorted into stages: from the court's docket and
 * from what staff have entered. No clock, no store. */
#pragma once
#include "api/litigation/progress/course_call.h"
#include "api/litigation/progress/deadline_acts.h"
#include "app/litigation/suit/held_suit.h"
#include "store/litigation/hearing_goer.h"

/* All is borrowed, and what is JSON may be NULL. */
struct course_source {
    struct deadline_offer      offer;
    const char                *reference;
    const struct held_suit    *held;   /* NULL: no court has the suit */
    struct docket              docket; /* that of held */
    const json_t              *labels; /* of the courts' rules of receiving */
    const json_t              *papers; /* {SM3: its number} of the court's papers that are here */
    const struct course_call  *coming; /* has the coming hearing; NULL: there is none */
    const struct hearing_goer *goer;   /* also of one that is past */
};

/* {stage's key: [CourseStep of data/api/pages/bank/course.json]}, the newest step first. A new
 * reference. */
json_t     *course_steps_json(const struct course_source *s);
/* One entry of the docket as a CourseStep. A new reference. */
json_t     *course_step_json(const struct course_source *s, const struct docket_entry *entry);
/* The key in the loan's history of whom a docket's entry names; "": nobody. Borrowed. */
const char *course_entry_party(const struct course_source *s, const struct docket_entry *entry);
