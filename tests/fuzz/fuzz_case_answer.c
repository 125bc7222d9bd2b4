/* An answer of the courts' case system. Each failure has a readable reason, a repeated page adds no
 * row, and only rows that name our receipt are kept. Its rows are also read as events. */
#include <strings.h>

#include "app/court/case_system/case_system_protocol.h"
#include "app/court/case_system/ruling_events.h"
#include "base/beijing.h"
#include "base/text.h"
#include "fuzz.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static struct case_system_config config;

/* The row's extra member "status" is the suit that the event meets. */
static void read_as_event(const json_t *row)
{
    DEFER(decoded_suit_fini) struct decoded_suit suit = {.today = {2026, 12, 1}};
    DEFER(json_unref) json_t                    *fields = json_object();
    char                                         when[TIME_TEXT_SIZE];
    struct time                                  time;

    struct docket_entry_draft entry = {
        .code = json_member_str(case_system_event_rule(&config, row), "code"),
        .at = beijing_midnight(suit.today),
        .when = case_system_time_to_rfc3339(json_object_get(row, "nodeTime"), when)};
    require(entry.when == NULL || time_decode(bytes_str(entry.when), &time) == GZ_OK);
    require(case_system_answer_number(json_object_get(row, "offset")) <= INT64_MAX);
    (void)case_system_answer_case_number(case_system_get_event_detail(&config, row, "number"));
    if (court_status_decode(json_object_get(row, "status"), NULL, &suit.status) != GZ_OK) return;
    /* Naming the appeal court would need a platform with its rules. */
    if (strcmp(entry.code, "appeal_decision") == 0) suit.status.progress.decision = NULL;
    require(ruling_events_complete(&config, row, &suit, &entry, fields) == GZ_OK);
}

static enum gz_err read_answer(const struct http_answer *answer, struct buf *why)
{
    DEFER(case_system_rows_fini) struct case_system_rows rows = {0};
    DEFER(json_unref) json_t                            *body = NULL;
    TRY(case_system_answer_read(&config, answer, &body, why));
    require(answer->status == 200);
    TRY(case_system_answer_add_rows(&config, body, "ref", &rows, why));
    const size_t n = json_array_size(rows.all);
    require(case_system_answer_add_rows(&config, body, "ref", &rows, why) == GZ_OK);
    require(json_array_size(rows.all) == n && (rows.is_partial || rows.total <= n));
    JSON_EACH(row, rows.all) read_as_event(row);
    case_system_answer_keep_own(&config, "ref", "r1", &rows);
    JSON_EACH(row, rows.all) require(strcasecmp(json_member_str(row, "outerCaseId"), "r1") == 0);
    return GZ_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(http_answer_fini) struct http_answer answer = {0};
    log_set_level(LOG_ALARM);
    if (config.mapping == NULL)
        config.mapping = json_load_file("data/court/case-system-2020.json", 0, NULL);
    require(config.mapping != NULL && buf_add(&answer.body, (struct bytes){data, size}) == GZ_OK);
    for (answer.status = 200; answer.status <= 400; answer.status += 200) {
        DEFER(buf_fini) struct buf why = {0};
        const enum gz_err          e = read_answer(&answer, &why);
        require(e == GZ_OK || e == GZ_DENIED || e == GZ_MALFORMED);
        require((e == GZ_OK) == (why.n == 0) && text_is_utf8(buf_bytes(&why)));
    }
    return 0;
}
