#include "app/litigation/filing/detect_filing_lost_by_court.h"

#include <stdio.h>

#include "app/litigation/filing/resubmit_filings_lost_by_court.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "store/litigation/website_filing.h"
#include "store/litigation/suit_table.h"

/* The most filings of one suit that the court is asked about. The daily reading of the court's full
 * list of filings detects the loss of any others. */
enum { ASKED_MAX = 64 };

static bool answer_shows_filing_lost(const struct court_answer *a, const struct filing *f)
{
    const json_t *version = json_object_get(a->body, "version");
    if (a->outcome == COURT_ABSENT) return true;
    return a->outcome == COURT_DONE && json_is_integer(version) &&
           (uint64_t)json_integer_value(version) < f->context.version;
}

enum gz_err filing_ask_court_if_lost(struct court_client *c, struct db *db, const struct filing *f,
                                     struct court_answer *answer)
{
    char target[128];
    (void)snprintf(target, sizeof target, "/v1/filings/%s", f->reference);
    TRY(court_api_send_request(c, target, NULL, (struct bytes){0}, answer));
    if (!answer_shows_filing_lost(answer, f)) return GZ_OK;
    DB_BEGIN(db);
    TRY(filing_mark_lost_by_court(db, f));
    return db_commit(db);
}

/* Queries the court about one filing, if it was filed through the API. GZ_BUSY: the court gave no
 * definite answer. */
static enum gz_err ask_court_about_filing(struct court_client *c, struct db *db, int64_t id)
{
    DEFER(filing_fini) struct filing             f = {0};
    DEFER(court_answer_fini) struct court_answer a = {0};
    struct website_filing_row                    on_site;
    TRY(filing_get_by_id(db, id, &f));
    const enum gz_err e = website_filing_get(db, id, &on_site);
    if (e != GZ_MISSING) return e;
    if (f.context.state != FILING_FILED) return GZ_OK;
    TRY(filing_ask_court_if_lost(c, db, &f, &a));
    return a.outcome == COURT_DONE || a.outcome == COURT_ABSENT ? GZ_OK : GZ_BUSY;
}

enum gz_err suit_refile_if_court_lost_it(const struct litigation_context *l,
                                         const struct court *court, const struct account *by,
                                         struct bytes reference, struct buf *why)
{
    DEFER(suit_fini) struct suit                  s = {0};
    DEFER(court_client_close) struct court_client c = {0};
    DEFER(suit_filings_fini) struct suit_filings  filings = {0};
    enum gz_err                                   asked = GZ_OK;
    bool                                          is_again = false;
    TRY(suit_get(l->db, reference, &s));
    TRY(suit_filings_load_without_statuses(l->db, s.id, &filings));
    TRY(court_client_open(court, &c));
    for (size_t i = 0; i < filings.n && i < ASKED_MAX && asked == GZ_OK; i++)
        asked = ask_court_about_filing(&c, l->db, filings.all[i].row.id);
    if (asked != GZ_BUSY) TRY(asked);
    TRY(suit_resubmit_lost_filings(l, by, s.id, &is_again));
    if (is_again) {
        why->n = 0;
        return GZ_OK;
    }
    if (asked == GZ_BUSY) TRY(buf_add_str(why, "（法院平台未答复，未能核实其是否仍有本案）"));
    return GZ_CONFLICT;
}
