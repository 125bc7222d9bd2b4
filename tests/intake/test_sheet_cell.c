/* However a spreadsheet writes an amount or a rate, it is read as the same one. */
#include "intake/sheet_cell.h"

#include <stdio.h>

#include "base/money.h"
#include "check.h"

enum { ROUNDS = 20000 };

static uint64_t seed = 20261221;

static uint64_t random_below(uint64_t limit)
{
    seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (seed >> 11) % limit;
}

typedef enum gz_err reader(struct bytes *text, struct arena *arena);

static enum gz_err read_percent(struct bytes *text, struct arena *arena)
{
    return sheet_read_rate(RATE_PERCENT, text, arena);
}

static enum gz_err read_fraction(struct bytes *text, struct arena *arena)
{
    return sheet_read_rate(RATE_FRACTION, text, arena);
}

static void expect(reader *read, const char *cell, const char *want)
{
    uint8_t      room[80];
    struct arena arena = {room, 0, sizeof room};
    struct bytes text = bytes_str(cell);
    assert_ok(read(&text, &arena));
    if (!bytes_eq(text, bytes_str(want)))
        fail_msg("seed %llu: %s gave %.*s instead of %s", (unsigned long long)seed, cell,
                 (int)text.n, (const char *)text.p, want);
}

/* With 15 digits, as it is shown, and with the 17 that a workbook keeps of its binary value. */
static void every_amount_reads_as_the_same_fen(void **)
{
    for (int i = 0; i < ROUNDS; i++) {
        const uint64_t limit = (uint64_t[]){1000, 1000000, 10000000000, 999999999999999}[i % 4];
        const uint64_t fen = random_below(limit);
        const unsigned places = fen % 100 == 0 ? 0 : fen % 10 == 0 ? 1 : 2;
        const uint64_t part = places == 1 ? fen % 100 / 10 : fen % 100;
        char           want[MONEY_TEXT_SIZE], cell[40];
        (void)money_encode(money_of_fen((int64_t)fen), want);
        if (places == 0) (void)snprintf(cell, sizeof cell, "%llu", (unsigned long long)fen / 100);
        else
            (void)snprintf(cell, sizeof cell, "%llu.%0*llu", (unsigned long long)fen / 100,
                           (int)places, (unsigned long long)part);
        expect(sheet_read_money, cell, want);
        expect(sheet_read_money, want, want);
        (void)snprintf(cell, sizeof cell, "%.17g", (double)fen / 100);
        if (fen >= 100) expect(sheet_read_money, cell, want); /* smaller ones get an exponent */
    }
}

static void numbers_of_a_workbook(void **)
{
    expect(sheet_read_money, "1234.5599999999999", "1234.56");
    expect(sheet_read_money, "0.30000000000000004", "0.30");
    expect(sheet_read_money, "1000.125", "1000.125"); /* more than fen: its field refuses it */
    expect(sheet_read_money, "12345678901234567", "12345678901234567");
    expect(sheet_read_money, "01000", "01000");
    expect(sheet_read_money, "10.", "10.");
    expect(sheet_read_money, "1.2E+05", "1.2E+05");
    expect(read_percent, "4.3499999999999996", "4.35");
    expect(read_fraction, "4.3499999999999997E-2", "4.35");
    expect(read_fraction, "0.04", "4.00");
    expect(read_percent, "4.35 %", "4.35");
    expect(read_percent, "5.2255%", "5.2255");
    expect(read_percent, "%", "%");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_amount_reads_as_the_same_fen),
        cmocka_unit_test(numbers_of_a_workbook),
    };
    RUN_TESTS(tests);
}
