/* A bank's ledger of cases, and after a zero byte its mapping. A refusal gives its reason, a wrong
 * row has a fault to show, and an accepted row has a party and only real days and amounts. */
#include "app/litigation/import/imported_case.h"
#include "base/beijing.h"
#include "base/text.h"
#include "fuzz.h"

static void check_accepted_case(const struct imported_case *c)
{
    struct date  day;
    struct money amount;
    require(c->parties.n > 0);
    for (enum case_column column = 0; column < CASE_COLUMNS; column++)
        POOL_EACH(value, c->row->cells[column]) {
            const struct bytes text = bytes_str(*value);
            require(text_is_utf8(text));
            if (text.n > 0 && column >= COL_FILED && column <= COL_PAY_BY)
                require(date_decode(text, &day) == GZ_OK);
            if (text.n > 0 && column >= COL_PRINCIPAL && column <= COL_COSTS)
                require(money_decode(text, &amount) == GZ_OK && money_fen(amount) >= 0);
        }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(case_sheet_fini) struct case_sheet sheet = {0};
    DEFER(buf_fini) struct buf               why = {0};
    const struct date                        today = {2026, 12, 1};
    const struct bytes                       input = {data, size};
    const size_t                             end = bytes_find(input, 0);
    const struct case_sheet_file file = {{data, end}, bytes_slice(input, end + (end < size), size)};
    if (case_sheet_read(file, beijing_midnight(today), &sheet, &why) != GZ_OK) {
        require(why.n > 0 && text_is_utf8(buf_bytes(&why)));
        return 0;
    }
    POOL_EACH(row, sheet.rows) {
        const struct imported_case c = imported_case_read(&sheet, row, today);
        if (row->is_wrong) require(json_array_size(sheet.faults) > 0);
        else check_accepted_case(&c);
    }
    require(!sheet.pool.has_failed);
    return 0;
}
