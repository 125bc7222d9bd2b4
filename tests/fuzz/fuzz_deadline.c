/* Questions for last days: each gets an answer or its refusals, in JSON; rows stand in their order.
 */
#include "base/text.h"
#include "fuzz.h"
#include "litigation/deadline/deadline_json.h"
#include "litigation/json_calculation_in_growing_arena.h"

static int64_t day_of_end(struct date d)
{
    return d.year == 0 ? INT64_MAX : date_to_days(d);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct buf          memory; /* kept, as who asks often does */
    DEFER(buf_fini) struct buf out = {0};
    const struct bytes         text = {data, size};
    struct json_input_errors   refusals;
    struct deadline_list       list;
    const enum gz_err          e = deadline_calculate_json(text, &memory, &out);
    require((e == GZ_OK || e == GZ_MALFORMED) && text_is_utf8(buf_bytes(&out)));
    if (e != GZ_OK) return 0;
    require(json_calculation_run_in_arena(deadline_list_calculate_from_json, text, &memory,
                                          &refusals, &list) == GZ_OK);
    for (const struct deadline_row *row = list.rows; row < list.rows + list.n; row++) {
        require(date_is_real(row->from) &&
                day_of_end(row->safe_end) <= day_of_end(row->latest_end));
        require(row == list.rows || day_of_end(row[-1].safe_end) <= day_of_end(row->safe_end));
        require(row->state != DEADLINE_SUSPENDED_BY_SUIT ||
                (row->suit.p != NULL && row->latest_end.year == 0));
        require(row->level == DEADLINE_QUIET || row->owner == DEADLINE_OF_BANK);
    }
    return 0;
}
