/* The expected transcript: what is seen, and what becomes of it. */
#include "consortium/consensus_stall_detector.h"

#include "check.h"

enum { S = 1000 };

struct moment {
    int      at_s;
    unsigned steps;
    bool     is_at_work, is_connected;
    size_t   ahead;
    bool     ends, is_still; /* expected */
};

static void play(const struct moment *list, size_t n, size_t members)
{
    struct engine_stall_detector s = {0};
    for (size_t i = 0; i < n; i++) {
        const struct moment                  *m = &list[i];
        const struct engine_stall_observation v = {.now_ms = 1000 * S + m->at_s * S,
                                                   .progress_count = m->steps,
                                                   .is_executing = m->is_at_work,
                                                   .is_connected = m->is_connected,
                                                   .members_ahead = m->ahead,
                                                   .members = members};
        if (engine_stall_should_restart(&s, &v) != m->ends || s.is_stalled != m->is_still)
            fail_msg("moment %zu, at %d s", i, m->at_s);
    }
}

static void an_engine_that_stands_still_starts_again(void **)
{
    static const struct moment list[] = {
        {0, 7, false, true, 0, false, false},   /* all of one height */
        {500, 7, false, true, 0, false, false}, /* nothing is submitted */
        {505, 7, false, true, 2, false, false}, /* the others go on */
        {529, 7, false, true, 3, false, false}, {530, 7, false, true, 3, true, true},
        {535, 7, false, false, 3, false, true}, /* it starts */
        {540, 7, false, true, 3, false, true},  {594, 7, false, true, 3, false, true},
        {595, 7, false, true, 3, true, true}, /* a minute later, in vain */
        {714, 7, false, true, 3, false, true},  {715, 7, false, true, 3, true, true},
        {720, 9, false, true, 3, false, false}, /* now it follows */
        {749, 9, false, true, 3, false, false}, {750, 9, false, true, 3, true, true},
        {755, 9, false, true, 0, false, false},
    };
    play(list, COUNT_OF(list), 4);
}

static void one_that_works_or_is_alone_does_not(void **)
{
    static const struct moment list[] = {
        {0, 7, false, true, 0, false, false},
        {100, 7, false, true, 1, false, false}, /* one member may lie */
        {200, 7, true, true, 3, false, false},  /* a block that takes long */
        {300, 7, true, true, 3, false, false},
        {310, 8, false, true, 3, false, false},
        {339, 9, false, true, 3, false, false}, /* slow, and yet it goes on */
        {368, 10, false, true, 3, false, false},
        {390, 10, false, false, 3, false, false},
        {900, 10, false, false, 3, false, false}, /* not there */
        {929, 10, false, true, 3, false, false},
    };
    play(list, COUNT_OF(list), 4);
}

static void in_vain_it_is_tried_once_an_hour(void **)
{
    struct engine_stall_detector    s = {0};
    struct engine_stall_observation v = {.is_connected = true, .members_ahead = 3, .members = 4};
    unsigned                        starts = 0;
    for (v.now_ms = 0; v.now_ms < 24 * 3600 * S; v.now_ms += 5 * S)
        starts += engine_stall_should_restart(&s, &v);
    assert_in_range(starts, 24, 31);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_engine_that_stands_still_starts_again),
        cmocka_unit_test(one_that_works_or_is_alone_does_not),
        cmocka_unit_test(in_vain_it_is_tried_once_an_hour),
    };
    RUN_TESTS(tests);
}
