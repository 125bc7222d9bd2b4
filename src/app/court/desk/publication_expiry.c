#include "app/court/desk/publication_expiry.h"

#include "app/court/filing_status.h"
#include "app/docket_decoding.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/service.h"
#include "store/court/published_suit.h"
#include "store/court/status_webhook_queue.h"

enum { RETRY_MS = 10 * 60 * 1000 };

static bool has_expired(const struct docket *d, const struct docket_entry *e, struct time now)
{
    if (e->published_on.year == 0 || !service_is_open_publication(d, e)) return false;
    const struct date end = service_end_of_publication(d, e);
    return end.year != 0 && date_to_days(end) <= date_to_days(date_in_beijing(now));
}

/* The service is the act of whoever entered the publication, so the same people may strike it. */
static enum gz_err add_service(struct filing_row *suit, json_t *status,
                               const struct docket_entry *service, struct time now)
{
    DEFER(json_unref) json_t *fields = JSON_OBJECT_OF(
        PUT("when", beijing_midnight(service->on)), PUT("published_on", service->published_on),
        PUT("way", service_method_name(SERVICE_PUBLICATION)), PUT("entered", json_true()),
        PUT_IF(service->party > 0, "party", json_integer(service->party)),
        PUT_IF(service->names_paper, "serves", service->served_paper));
    if (fields == NULL) return GZ_MEMORY;
    return filing_status_apply_change(
        suit, status,
        &(struct docket_entry_draft){.by =
                                         service->actor == COURT_ACTORS ? BY_CLERK : service->actor,
                                     .code = docket_code_name(service->code),
                                     .at = now,
                                     .extra_fields = fields});
}

/* A complaint is no longer served once its suit has ended or the party was dropped. The service of
 * a procedural ruling would be taken for that of a decision which has been made since. */
static bool is_moot(const struct filing_row *suit, const struct docket *d,
                    const struct docket_entry *e)
{
    const struct docket_entry *change =
        docket_find_last_entry(d, DOCKET_BIT(JOINED) | DOCKET_BIT(DROPPED), e->party);
    const struct docket_entry *paper = service_paper(d, e);
    if (e->published_service == DOCKET_DECISION_SERVED && paper != NULL)
        return paper->result == RESULT_RULING && case_decisions_read(d).first.newest_entry != NULL;
    return e->published_service == DOCKET_SERVED &&
           (suit->state > COURT_CONCLUDED ||
            (e->party > 0 && docket_entry_has_code(change, DOCKET_BIT(DROPPED))));
}

static enum gz_err serve_expired(const struct court *c, struct db *db, int64_t suit_id)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    DEFER(docket_fini) struct docket         d = {0};
    const struct time                        now = clock_now();
    DB_BEGIN(db);
    TRY(filing_row_get_by_id(db, suit_id, &suit));
    const uint64_t            version = suit.version;
    DEFER(json_unref) json_t *status = filing_status_load(&suit);
    TRY(docket_decode(status, &d));
    DOCKET_EACH(e, &d) {
        if (!has_expired(&d, e, now) || is_moot(&suit, &d, e)) continue;
        const struct docket_entry service = service_expected(&d, e);
        TRY(add_service(&suit, status, &service, now));
    }
    if (suit.version == version) return GZ_OK;
    TRY(filing_row_update(db, &suit));
    TRY(status_webhook_enqueue_for_filing(db, &suit, now));
    TRY(db_commit(db));
    c->changed(c->ctx);
    return GZ_OK;
}

enum gz_err publication_expiry_step(struct publication_expiry *x, const struct court *c,
                                    struct db *db)
{
    const int64_t today = date_to_days(date_in_beijing(clock_now()));
    if (x->day != today || (x->retry_ms != 0 && clock_monotonic_ms() >= x->retry_ms))
        *x = (struct publication_expiry){.day = today};
    uint64_t    next = x->change_number;
    int64_t     suit_id = 0;
    enum gz_err e = published_suit_next(db, &next, &suit_id);
    if (e == GZ_OK || e == GZ_MISSING) x->change_number = next;
    TRY(e);
    e = serve_expired(c, db, suit_id);
    if (e == GZ_OK) return GZ_OK;
    log_line(LOG_WARNING, "court", "a publication's service was not entered filing=%lld: %s",
             (long long)suit_id, err_name(e));
    if (x->retry_ms == 0) x->retry_ms = clock_monotonic_ms() + RETRY_MS;
    return GZ_OK;
}
