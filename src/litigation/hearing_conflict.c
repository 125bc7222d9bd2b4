#include "litigation/hearing_conflict.h"

#include <stdlib.h>

#include "base/err.h"

static bool is_online_courtroom(struct bytes room)
{
    static const struct bytes signs[] = {BYTES_LIT("网上"), BYTES_LIT("在线"), BYTES_LIT("线上"),
                                         BYTES_LIT("互联网")};
    for (size_t at = 0; at < room.n; at++)
        for (size_t i = 0; i < COUNT_OF(signs); i++)
            if (bytes_starts(bytes_slice(room, at, room.n), signs[i])) return true;
    return false;
}

static bool are_same_nonempty_text(struct bytes a, struct bytes b)
{
    return a.n > 0 && bytes_eq(a, b);
}

enum hearing_conflict_kind hearing_find_conflict(const struct hearing_slot *a,
                                                 const struct hearing_slot *b)
{
    const bool is_one_court = are_same_nonempty_text(a->court, b->court);
    const bool has_on_line = is_online_courtroom(a->room) || is_online_courtroom(b->room);
    if (date_to_days(a->on) != date_to_days(b->on)) return CLASH_NONE;
    /* Hearings in one physical courtroom are held in turn, so they never clash. Hearings in one
     * online courtroom can clash, because several judges can sit in it at once. */
    if (is_one_court && are_same_nonempty_text(a->room, b->room) && !has_on_line) return CLASH_NONE;
    if (a->start_minute == HEARING_NO_HOUR || b->start_minute == HEARING_NO_HOUR)
        return CLASH_UNSURE;
    const int apart = abs(a->start_minute - b->start_minute);
    if (apart < HEARING_MINUTES) return CLASH_SAME_TIME;
    if (is_one_court || has_on_line) return CLASH_NONE;
    return apart < HEARING_MINUTES + HEARING_TRAVEL_MINUTES ? CLASH_NO_TIME_TO_TRAVEL : CLASH_NONE;
}
