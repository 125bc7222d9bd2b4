#include "api/litigation/report/enforcement_cases_page.h"

#include "api/litigation/report/suit_report_json.h"
#include "api/litigation/suit_list_page.h"
#include "app/docket_decoding.h"
#include "app/litigation/lists/enforcement_list_row.h"
#include "base/beijing.h"
#include "core/json.h"
#include "host/json_ref.h"
#include "host/json_text.h"

static bool is_suit_in_enforcement(const void *, const struct suit_figures *f)
{
    return is_enforcement_stage(f->stage);
}

static enum gz_err add_enforcement_row(const struct suit_report_entry *s, struct buf *out)
{
    DEFER(json_unref) json_t *progress = suit_stage_json(s->figures.stage, s->figures.detail);
    TRY(buf_add_str(out, "{\"suit\":"));
    TRY(suit_report_append_row_json(s, out));
    TRY(buf_add_str(out, ",\"officer\":"));
    TRY(json_add_string(bytes_str(s->groups[REPORT_OFFICER].name), out));
    TRY(buf_add_str(out, ",\"progress\":"));
    TRY(progress == NULL ? GZ_MEMORY : json_add_text(progress, out));
    if (s->figures.open_debt == 0) TRY(buf_add_str(out, ",\"is_debt_repeated\":true"));
    return buf_add_all(out, ",\"enforcement\":", s->enforcement, "}");
}

static enum gz_err get_enforcement_report(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(suit_report_snapshot_fini) struct suit_report_snapshot suits = {0};
    struct buf                                                  *body = &call->reply->body;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(suit_report_snapshot_read(&(struct suit_report_query){p->board, p->days, &call->permit,
                                                              date_in_beijing(call->now),
                                                              .is_wanted = is_suit_in_enforcement},
                                  &suits));
    TRY(buf_add_str(body, "{\"rows\":["));
    for (size_t i = 0; i < suits.n; i++) {
        if (i > 0) TRY(buf_add_byte(body, ','));
        TRY(add_enforcement_row(suits.all[i], body));
    }
    call->reply->content_type = "application/json";
    call->reply->status = 200;
    return buf_add_str(body, "]}");
}

const struct page_route enforcement_page_route = {"GET /api/enforcement", get_enforcement_report};
