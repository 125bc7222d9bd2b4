/* The terms of a remainder, as a court reads them from an interest calculation. What was read
 * can be written and read again. */
#include "fuzz.h"
#include "litigation/loan/loan_remainder.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf once = {0}, twice = {0};
    struct loan_remainder      terms;
    if (loan_remainder_decode((struct bytes){data, size}, &terms) != GZ_OK) return 0;
    require(loan_remainder_encode(&terms, &once) == GZ_OK);
    require(loan_remainder_decode(buf_bytes(&once), &terms) == GZ_OK);
    require(loan_remainder_encode(&terms, &twice) == GZ_OK);
    require(bytes_eq(buf_bytes(&once), buf_bytes(&twice)));
    return 0;
}
