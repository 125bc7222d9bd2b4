/* Handles GET /v1/strays, which lists one source system's records that match no loan. A missing
 * loan cannot be reported when a record is uploaded, because the loan's contract may still arrive
 * with the nightly batch files. */
#include "api/evidence/evidence_site.h"
#include "api/page_site.h"
#include "api/problem.h"
#include "app/loan/find_unmatched_loan_records.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { UNMATCHED_ROWS_MAX = 1000 };

static enum gz_err add_unmatched_record_to_list(const struct unmatched_loan_record *s, json_t *rows)
{
    const struct unmatched_record_message *message = unmatched_record_message_of(s->reason);
    json_t *row = json_pack("{s:s, s:s, s:s, s:s, s:s++}", "id", s->uuid, "source",
                            s->origin.source, "event_number", s->origin.number, "code",
                            message->code, "hint", message->explanation, "：", message->remedy);
    return json_append(rows, row);
}

enum gz_err evidence_get_strays(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const struct evidence_site  *site = ctx;
    const char                  *source = http_query(r, "source"), *after = http_query(r, "after");
    DEFER(json_unref) json_t    *rows = json_array();
    uint64_t                     after_id = 0;
    struct unmatched_loan_record s;
    enum gz_err                  e;
    if (after != NULL && text_to_u64(bytes_str(after), INT64_MAX, &after_id) != GZ_OK)
        return problem_reply(&(struct problem){.kind = PROBLEM_PARAMETER, .request_id = r->id},
                             reply);
    struct unmatched_record_filter q = {.after_id = (int64_t)after_id,
                                        .source = bytes_str(source == NULL ? "" : source)};
    const struct problem foreign = {PROBLEM_PARAMETER, .detail = "source 须为本接入方的来源",
                                    .request_id = r->id};
    if (!evidence_may_use_source(r, q.source)) return problem_reply(&foreign, reply);
    DB_SESSION(db, site->o.bank->pool);
    TRY(cutoff_ms_for_reporting_unmatched_records(db, site->o.files_in_minute, clock_now(),
                                                  &q.until_ms));
    while ((e = unmatched_record_next(db, &q, &s)) == GZ_OK &&
           json_array_size(rows) < UNMATCHED_ROWS_MAX) {
        TRY(add_unmatched_record_to_list(&s, rows));
        q.after_id = s.record_id;
    }
    if (e != GZ_OK && e != GZ_MISSING) return e;
    DEFER(json_unref) json_t *answer = json_pack(
        "{s:O, s:o}", "strays", rows, "next", e == GZ_OK ? json_integer(q.after_id) : json_null());
    return answer == NULL ? GZ_MEMORY : page_write_json(reply, 200, answer);
}
