/* The bank's page on which staff hand in batch files and see what became of them:
 * data/api/pages/bank/intake.json. */
#pragma once
#include <pthread.h>

#include "api/page_upload.h"
#include "app/evidence/hand_in.h"

enum { INTAKE_PAGE_ROWS = 200 }; /* refused rows of an answer */

struct intake_page {
    const struct bank *bank;
    const char        *root; /* as the job's that reads them */
    void              *ctx;
    void (*handed_in)(void *ctx); /* something waits to be read */
    pthread_mutex_t turn; /* to hand in: a folder that is handed in twice at once counts once */
};
void intake_page_init(struct intake_page *p); /* with all but the turn set */

/* ctx = struct intake_page *. */
extern const struct page_route  intake_page_routes[];
extern const size_t             intake_page_routes_n;
extern const struct page_upload intake_page_upload;
