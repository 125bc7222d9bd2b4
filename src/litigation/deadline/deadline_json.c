#include "litigation/deadline/deadline_json.h"

#include "base/text.h"
#include "core/json.h"
#include "litigation/json_calculation_in_growing_arena.h"

static enum gz_err add_json_text_member(const char *name, struct bytes text, struct buf *out)
{
    TRY(buf_add_all(out, ",\"", name, "\":"));
    return text.p == NULL ? buf_add_str(out, "null") : json_add_string(text, out);
}

static enum gz_err add_json_c_string_member(const char *name, const char *value, struct buf *out)
{
    return add_json_text_member(name, value == NULL ? (struct bytes){0} : bytes_str(value), out);
}

static enum gz_err add_json_date_member(const char *name, struct date d, struct buf *out)
{
    char text[DATE_TEXT_SIZE];
    return add_json_c_string_member(name, d.year == 0 ? NULL : date_encode(d, text), out);
}

static enum gz_err add_deadline_row_json(const struct deadline_row *row, struct buf *out)
{
    char digits[TEXT_U64_SIZE];
    TRY(buf_add_all(out, "{\"code\":\"", deadline_wording(row->code)->api_name, "\""));
    TRY(add_json_c_string_member("who", deadline_owner_name(row->owner), out));
    TRY(add_json_text_member("note", row->note, out));
    TRY(add_json_text_member("party", row->party, out));
    TRY(add_json_text_member("suit", row->suit, out));
    TRY(add_json_text_member("thing", row->asset, out));
    TRY(add_json_date_member("from", row->from, out));
    TRY(add_json_date_member("last", row->safe_end, out));
    TRY(add_json_date_member("latest", row->latest_end, out));
    TRY(add_json_c_string_member("state", deadline_state_name(row->state), out));
    TRY(add_json_text_member("time", row->hearing_time, out));
    TRY(buf_add_all(out, ",\"at_stake\":", text_of_u64(row->rights_lost_if_missed, digits)));
    TRY(add_json_c_string_member("level", deadline_warning_level_name(row->level), out));
    return buf_add_all(out, ",\"provisional\":", row->is_provisional ? "true}" : "false}");
}

enum gz_err deadline_calculate_json(struct bytes request_json, struct buf *memory, struct buf *out)
{
    struct json_input_errors refusals;
    struct deadline_list     list;

    const enum gz_err e = json_calculation_run_in_arena(deadline_list_calculate_from_json,
                                                        request_json, memory, &refusals, &list);
    if (e == GZ_MALFORMED) TRY(json_input_errors_encode(&refusals, out));
    TRY(e);
    TRY(buf_add_str(out, "{\"rows\":["));
    for (size_t i = 0; i < list.n; i++) {
        if (i > 0) TRY(buf_add_byte(out, ','));
        TRY(add_deadline_row_json(&list.rows[i], out));
    }
    return buf_add_str(out, "]}");
}
