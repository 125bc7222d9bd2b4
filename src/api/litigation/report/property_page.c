#include "api/litigation/report/property_page.h"

#include <string.h>

#include "api/litigation/property_json.h"
#include "api/litigation/report/suit_report_json.h"
#include "api/litigation/suit_list_page.h"
#include "api/table_export.h"
#include "app/docket_decoding.h"
#include "app/litigation/report/property_report.h"
#include "app/loan/loan_memo_masking.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/json.h"
#include "host/json_ref.h"
#include "host/json_text.h"

static const char *const selection_codes[PROPERTY_SELECTIONS] = {"all", "frozen", "lapsed",
                                                                 "unfrozen", "auction"};

static enum gz_err read_page(struct page_call *call, struct property_page *out)
{
    enum { PAGES_MAX = 100000 };
    const char *show = http_query(call->request, "show"), *page = http_query(call->request, "page");
    uint64_t    number = 1;
    *out = (struct property_page){.rows_max = list_row_limit(call, PROPERTY_PAGE_ROWS)};
    while (show != NULL && strcmp(show, selection_codes[out->selection]) != 0)
        if (++out->selection == PROPERTY_SELECTIONS)
            return refuse(&call->why, GZ_MALFORMED,
                          "show 请写 all、frozen、lapsed、unfrozen 或 auction");
    if (page != NULL && (text_to_u64(bytes_str(page), PAGES_MAX, &number) != GZ_OK || number == 0))
        return refuse(&call->why, GZ_MALFORMED, "page 请写从 1 起的页码");
    out->skipped_n = (size_t)(number - 1) * PROPERTY_PAGE_ROWS;
    return GZ_OK;
}

static enum gz_err add_thing(const struct page_call *call, const struct listed_property *row,
                             struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf masked = {0};
    struct shown_property            copy = row->shown;
    const bool is_export = list_row_limit(call, PROPERTY_PAGE_ROWS) != PROPERTY_PAGE_ROWS;
    if (is_export || loan_memos_are_masked_for(&call->who)) {
        TRY(loan_memo_mask_text(&(struct loan_facts){0}, bytes_str(copy.thing.name), &masked));
        TRY(buf_add_byte(&masked, 0));
        copy.thing.name = (const char *)masked.p;
    }
    DEFER(json_unref) json_t *shown = property_json(&copy, date_in_beijing(call->now));
    return shown == NULL ? GZ_MEMORY : json_add_text(shown, out);
}

static enum gz_err add_row(const struct page_call *call, const struct listed_property *row,
                           struct buf *out)
{
    const struct suit_report_entry *s = row->suit;
    DEFER(json_unref) json_t       *progress = suit_stage_json(s->figures.stage, s->figures.detail);
    TRY(buf_add_str(out, "{\"suit\":"));
    TRY(suit_report_append_row_json(s, out));
    TRY(buf_add_str(out, ",\"officer\":"));
    TRY(json_add_string(bytes_str(s->groups[REPORT_OFFICER].name), out));
    TRY(buf_add_str(out, ",\"progress\":"));
    TRY(progress == NULL ? GZ_MEMORY : json_add_text(progress, out));
    TRY(buf_add_str(out, ",\"thing\":"));
    TRY(add_thing(call, row, out));
    return buf_add_byte(out, '}');
}

static enum gz_err get_property(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context             *p = ctx;
    DEFER(property_report_fini) struct property_report list = {0};
    struct buf                                        *body = &call->reply->body;
    struct property_page                               page;
    size_t                                             shown_n = 0;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(read_page(call, &page));
    TRY(property_report_read((struct suit_report_query){p->board, p->days, &call->permit,
                                                        .today = date_in_beijing(call->now)},
                             page, &list));
    TRY(buf_addf(body, "{\"page_rows\":%d,\"counts\":{", PROPERTY_PAGE_ROWS));
    for (size_t s = 0; s < PROPERTY_SELECTIONS; s++)
        TRY(buf_addf(body, "%s\"%s\":%zu", s > 0 ? "," : "", selection_codes[s], list.counts[s]));
    TRY(buf_add_str(body, "},\"rows\":["));
    for (size_t i = 0; i < list.n; i++) {
        if (list.all[i]->suit == NULL) continue;
        if (shown_n++ > 0) TRY(buf_add_byte(body, ','));
        TRY(add_row(call, list.all[i], body));
    }
    call->reply->content_type = "application/json";
    call->reply->status = 200;
    return buf_add_str(body, "]}");
}

const struct page_route property_page_route = {"GET /api/property", get_property};
