#include "api/operation/about_and_compliance_pages.h"

#include "app/loan/verify_evidence.h"
#include "app/operation/declaration_to_regulator.h"
#include "app/operation/public_statistics.h"
#include "app/procedure/complaint_channels.h"
#include "app/record/intake_closed.h"
#include "app/record/issue_certificate.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"

/* The public statistics stay cached for 50 times as long as they took to compute, so that visitors
 * cannot overload the server. */
enum { REST_FACTOR = 50 };

enum gz_err about_page_open(struct about_page *page, struct buf *why)
{
    (void)pthread_mutex_init(&page->lock, NULL);
    return regulatory_declaration_read(page->config, &page->declaration, why);
}

void about_page_close(struct about_page *page)
{
    json_unref(&page->declaration);
    buf_fini(&page->cached_response);
}

static enum gz_err refresh_cached_about_response(struct about_page *page, struct time now)
{
    const int64_t begun_ms = clock_monotonic_ms();
    json_t       *figures = NULL;
    if (begun_ms < page->fresh_until_ms) return GZ_OK;
    DB_SESSION(db, page->bank->pool);
    TRY(public_statistics_encode(page->bank, db, now, &figures));
    DEFER(json_unref) json_t *about =
        json_pack("{sO* so so}", "declaration", page->declaration, "figures", figures, "channels",
                  complaint_channels_json());
    if (intake_is_closed()) TRY(json_put(about, "ended_on", json_of_date(intake_closed_on())));
    page->cached_response.n = 0;
    TRY(json_add_text(about, &page->cached_response));
    page->fresh_until_ms = begun_ms + REST_FACTOR * (clock_monotonic_ms() - begun_ms + 1);
    return GZ_OK;
}

static enum gz_err reply_with_content(struct page_call *call, const char *content_type,
                                      const struct buf *content)
{
    call->reply->status = 200;
    call->reply->content_type = content_type;
    return buf_add(&call->reply->body, buf_bytes(content));
}

static enum gz_err get_about_page(void *ctx, struct page_call *call, json_t **)
{
    struct about_page *page = ctx;
    TURN_TAKE(page->lock);
    TRY(refresh_cached_about_response(page, call->now));
    return reply_with_content(call, "application/json", &page->cached_response);
}

static enum gz_err get_monthly_report_file(void *ctx, struct page_call *call, json_t **)
{
    const struct about_page   *page = ctx;
    DEFER(buf_fini) struct buf report = {0};
    char                       uuid[ENTRY_ID_SIZE + 1];
    DB_SESSION(db, page->bank->pool);
    TRY(monthly_report_find_evidence_number(db, call->path_values[0], uuid));
    TRY(evidence_read_first_file(page->bank, db, bytes_str(uuid), &report));
    return reply_with_content(call, "application/octet-stream", &report);
}

static enum gz_err get_monthly_report_certificate(void *ctx, struct page_call *call, json_t **)
{
    const struct about_page                                 *page = ctx;
    DEFER(issued_certificate_fini) struct issued_certificate issued = {0};
    char                                                     uuid[ENTRY_ID_SIZE + 1];
    const char                                              *why = NULL;
    DB_SESSION(db, page->bank->pool);
    TRY(monthly_report_find_evidence_number(db, call->path_values[0], uuid));
    TRY(issue_certificate(page->bank, db, bytes_str(uuid),
                          &(struct certificate_choice){.all = true}, &issued, &why));
    return reply_with_content(call, "application/octet-stream", &issued.gzcert);
}

static enum gz_err get_compliance_status(void *ctx, struct page_call *call, json_t **answer)
{
    const struct about_page *page = ctx;
    char                     at[TIME_TEXT_SIZE];
    DB_SESSION(db, page->bank->pool);
    const struct commitment_check_context sources = {
        page->bank, page->config, db, audit_monitor_latest_integrity(page->audit), call->now};
    *answer = json_pack("{ss s[]}", "at", time_encode(call->now, BEIJING_MINUTES, at), "promises");
    return regulatory_commitments_to_json(&sources, json_object_get(*answer, "promises"));
}

const struct page_route about_page_routes[] = {
    {"GET /api/about", get_about_page},
    {"GET /api/about/{month}/report", get_monthly_report_file},
    {"GET /api/about/{month}/certificate", get_monthly_report_certificate},
    {"GET /api/compliance", get_compliance_status},
};
const size_t about_page_routes_n = COUNT_OF(about_page_routes);
