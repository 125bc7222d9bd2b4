#include "app/placements_json.h"

#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/operative_part_choices.h"
#include "litigation/loan_event.h"

/* Records store these codes. */
static const char *const answer_codes[] = {[ANSWER_NOT_DEDUCTED] = "not_deducted",
                                           [ANSWER_DEDUCTED] = "deducted",
                                           [ANSWER_IS_LINE] = "line",
                                           NULL};

static json_t *encode_keys(struct line_keys keys)
{
    json_t *list = json_array();
    POOL_EACH(key, keys) json_array_append_new(list, json_string(*key));
    return list;
}

static json_t *encode_booking(const char *record, int32_t day, int64_t amount)
{
    return JSON_OBJECT_OF(PUT("record", record), PUT("on", date_of_days(day)),
                          PUT("amount", money_of_fen(amount)));
}

/* All placements of one answer have seen the same open lines, so those are stored once. */
json_t *placements_encode(const struct debt_start *said)
{
    json_t          *lines = json_array(), *bookings = json_array();
    struct line_keys seen = {0};
    POOL_EACH(line, said->lines)
        json_array_append_new(lines, encode_booking(line->key, line->day, line->fen));
    POOL_EACH(p, said->placements) {
        json_t *row = encode_booking(p->booking.record, p->booking.day, p->booking.fen);
        json_object_set_new(row, "answer", json_string(answer_codes[p->answer]));
        if (p->answer == ANSWER_IS_LINE) json_object_set_new(row, "lines", encode_keys(p->lines));
        if (p->answer == ANSWER_NOT_DEDUCTED) seen = p->lines;
        json_array_append_new(bookings, row);
    }
    return JSON_OBJECT_OF(PUT("lines", lines), PUT("bookings", bookings),
                          PUT("seen", encode_keys(seen)), PUT("closed", encode_keys(said->closed)));
}

static struct line_keys decode_keys(const json_t *list, struct line_keys keys,
                                    struct memory_pool *pool)
{
    JSON_EACH(item, list) {
        const char *key = json_string_value(item);
        if (key != NULL) POOL_APPEND(pool, keys, &key);
    }
    return keys;
}

static struct booking decode_booking(const json_t *row)
{
    return (struct booking){json_member_str(row, "record"),
                            days_since_1970_or_zero(json_member_date(row, "on")),
                            .fen = money_fen(json_member_money(row, "amount"))};
}

void placements_decode(const json_t *stored, enum line_source source, struct memory_pool *pool,
                       struct debt_start *start)
{
    const struct line_keys none = {0};
    const struct line_keys seen = decode_keys(json_object_get(stored, "seen"), none, pool);
    JSON_EACH(row, json_object_get(stored, "lines")) {
        const struct booking       paid = decode_booking(row);
        const struct deducted_line line = {paid.record, paid.day, paid.fen, .source = source};
        POOL_APPEND(pool, start->lines, &line);
    }
    JSON_EACH(row, json_object_get(stored, "bookings")) {
        struct placement p = {decode_booking(row),
                              index_in_string_list(answer_codes, json_member_str(row, "answer")),
                              source, .lines = seen};
        if (p.answer == ANSWER_IS_LINE)
            p.lines = decode_keys(json_object_get(row, "lines"), none, pool);
        POOL_APPEND(pool, start->placements, &p);
    }
    start->closed = decode_keys(json_object_get(stored, "closed"), start->closed, pool);
}
