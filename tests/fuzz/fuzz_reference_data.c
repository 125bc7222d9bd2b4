/* An operator's holidays and LPR quotes. A refusal names its line, and no accepted quote reaches
 * beyond the next announcement. */
#include "fuzz.h"
#include "litigation/reference_data.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf why = {0};
    struct reference_data      read;
    if (reference_data_decode((struct bytes){data, size}, (struct date){2027, 2, 1}, &read, &why) !=
        GZ_OK)
        require(bytes_starts(buf_bytes(&why), BYTES_LIT("第 ")));
    else require(date_to_days(read.last_lpr_day) < date_to_days((struct date){2027, 2, 20}));
    return 0;
}
