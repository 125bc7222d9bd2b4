#include "api/litigation/loan_records_sent_to_court_json.h"

#include "app/litigation/filing/send_loan_records_to_court.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "host/json_object_builder.h"
#include "store/litigation/progress_of_sending_records_to_court.h"

static const char notice[] = "法院收件后，系统自动向法院提交该笔贷款的全部记录，"
                             "并在裁判前持续更新。法院将看到每笔还款，"
                             "包括起诉状未计入的和起诉后的；与欠款无关的记录不披露内容。";

enum gz_err add_status_of_sending_records_to_court(const struct litigation_context *l,
                                                   struct loaded_suit *s, json_t *answer)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    const struct suit_filings                           *filings;
    struct progress_of_sending_records_to_court          d;
    char                                                 code[COURT_CODE_MAX + 1];
    TRY(loaded_suit_get_filings_of_kinds(s, 1U << FILING_OF_SUIT, &filings));
    TRY(court_sync_state_get(l->db, &feed));
    const struct loaded_filing *suit = filings->first_instance;
    const bool is_on = l->has_court && l->delivers_records && record_delivery_is_enabled(&feed);
    if (suit->status.stored == NULL) {
        const bool is_announced =
            is_on && s->row->state != SUIT_DROPPED &&
            !suit_route_is_told_by_staff(suit_at_court_route(s->row->state, filings)) &&
            court_find_code_by_name(&feed, json_member_bytes(answer, "court"), code) == GZ_OK;
        return is_announced ? json_put(answer, "delivery_notice", json_string(notice)) : GZ_OK;
    }
    json_t *records = json_object_get(suit->status.stored, "records");
    if (records != NULL) TRY(json_put(answer, "records", json_incref(records)));
    TRY(get_progress_of_sending_records_to_court(l->db, suit->row.id, &d));
    const bool goes_on = is_on && d.due_s > 0;
    if (d.delivered_s == 0 && !goes_on) return GZ_OK;
    return json_put(
        answer, "delivery",
        JSON_OBJECT_OF(
            PUT_IF(d.delivered_s != 0, "delivered_at", (struct time){.s = d.delivered_s}),
            PUT_IF(goes_on, "next_at", (struct time){.s = d.due_s}),
            PUT_IF(goes_on && d.failing_since_s != 0, "fault", d.last_error)));
}
