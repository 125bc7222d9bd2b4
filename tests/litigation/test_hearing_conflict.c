#include "litigation/hearing_conflict.h"

#include "check.h"

static struct hearing_slot slot_at(int day, int minute, const char *court, const char *room)
{
    return (struct hearing_slot){{2027, 1, day}, minute, bytes_str(court), bytes_str(room)};
}

static void check_clash(struct hearing_slot a, struct hearing_slot b,
                        enum hearing_conflict_kind wanted)
{
    assert_int_equal(hearing_find_conflict(&a, &b), wanted);
    assert_int_equal(hearing_find_conflict(&b, &a), wanted);
}

static void another_court_needs_time_to_get_there(void **)
{
    const struct hearing_slot nine = slot_at(21, 540, "青棠", "一庭");
    check_clash(nine, slot_at(21, 540, "白鹭", "一庭"), CLASH_SAME_TIME);
    check_clash(nine, slot_at(21, 600, "白鹭", "一庭"), CLASH_NO_TIME_TO_TRAVEL);
    check_clash(nine, slot_at(21, 719, "白鹭", "一庭"), CLASH_NO_TIME_TO_TRAVEL);
    check_clash(nine, slot_at(21, 720, "白鹭", "一庭"), CLASH_NONE);
    check_clash(nine, slot_at(22, 540, "白鹭", "一庭"), CLASH_NONE);
    check_clash(nine, slot_at(21, 600, "白鹭", "网上开庭"), CLASH_NONE);
}

static void one_room_is_one_place_and_two_rooms_are_two(void **)
{
    const struct hearing_slot nine = slot_at(21, 540, "青棠", "一庭");
    const struct hearing_slot on_line = slot_at(21, 540, "青棠", "互联网法庭");
    check_clash(nine, nine, CLASH_NONE);
    check_clash(nine, slot_at(21, 599, "青棠", "二庭"), CLASH_SAME_TIME);
    check_clash(nine, slot_at(21, 600, "青棠", "二庭"), CLASH_NONE);
    check_clash(on_line, on_line, CLASH_SAME_TIME);
}

static void what_is_not_known_is_not_taken_for_safe(void **)
{
    check_clash(slot_at(21, 540, "", ""), slot_at(21, 630, "", ""), CLASH_NO_TIME_TO_TRAVEL);
    check_clash(slot_at(21, 540, "青棠", ""), slot_at(21, 540, "青棠", ""), CLASH_SAME_TIME);
    check_clash(slot_at(21, HEARING_NO_HOUR, "青棠", ""), slot_at(21, 900, "白鹭", ""),
                CLASH_UNSURE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(another_court_needs_time_to_get_there),
        cmocka_unit_test(one_room_is_one_place_and_two_rooms_are_two),
        cmocka_unit_test(what_is_not_known_is_not_taken_for_safe),
    };
    RUN_TESTS(tests);
}
