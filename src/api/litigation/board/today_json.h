/* What the page of today says to one person: his duties, the dates of two weeks, what the program
 * does and what has happened. data/api/pages/bank/today.json has the members. */
#pragma once
#include "api/litigation/board/today_duties.h"
#include "api/litigation/suits_page.h"
#include "api/robot_waiting.h"

/* What the answer is built from, besides the list of duties. */
struct today_sources {
    const struct suits_page *page;
    const struct permit     *permit;
    struct duty_view         view;
    struct robot_waiting     robots;
};
/* Builds all but the progress. l is a list as it was read; the function adds the work that belongs
 * to no suit, and narrows the list to the view. */
enum gz_err today_json(const struct today_sources *from, struct duty_list *l, json_t **out);

/* These figures change many times a second while a file comes in. They are added to a finished
 * answer, so that they never cause a build. */
struct today_progress {
    struct record_figures records;
    size_t                unseen; /* loans that are still to be screened */
};
void    today_set_progress(const struct today_progress *p, json_t *answer);
/* Moves the members that today_set_progress changes into a new object. NULL without memory. */
json_t *today_take_progress_members(json_t *answer);
/* Yesterday 0:00 in Beijing, from which the page counts what has happened. */
int64_t today_news_since_s(struct date today);
