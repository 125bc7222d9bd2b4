/* The first steps on the page 待办事项 (data/api/pages/bank/first_steps.json). */
#pragma once
#include "api/page_site.h"
#include "app/litigation/settings_shelf.h"
#include "app/operation/backup_runner.h"

struct api_admission_control;
struct first_steps_page {
    const struct bank            *bank;
    struct settings_shelf        *settings;
    struct backup_runner         *backups;
    struct api_admission_control *callers;
    const char                   *backup_folder; /* "": none is configured. */
    /* Officers look after the bank themselves (store/people/stand_in.h). Any other bank has
     * operators, and shows the steps only while it has no loan. */
    bool                          has_stand_ins;
};
/* The handlers of these routes take a struct first_steps_page * as ctx. */
extern const struct page_route first_steps_page_routes[];
extern const size_t            first_steps_page_routes_n;
