/* Moves the process's clock, so that records are received on the days of a test's story. */
#pragma once
#include "bank_fixture.h"
#include "base/beijing.h"
#include "witness/unchecked_clock.h"

/* The clock then runs on from noon in Beijing. The bank stops comparing it with its peer's, because
 * it would refuse entries for seconds after each jump. */
static inline void fixture_set_day(struct bank_fixture *f, struct date day)
{
    clock_shift_s(0);
    clock_shift_s(beijing_midnight(day).s + 12 * 3600 - clock_now().s);
    witness_clock_close(&f->clock);
    assert_ok(unchecked_clock_open(&f->clock));
    f->bank.clock = f->clock;
}
