/* The JSON in which a court sends a judgment's orders. Accepted orders survive encoding and
 * decoding unchanged. */
#include "app/operative_part_json.h"
#include "fuzz.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static void check_round_trip(const struct operative_part *orders, struct memory_pool *pool)
{
    DEFER(json_unref) json_t *encoded = operative_part_to_json(orders);
    struct operative_part     decoded;
    require(operative_part_from_json(encoded, pool, &decoded) == GZ_OK);
    DEFER(json_unref) json_t *encoded_again = operative_part_to_json(&decoded);
    require(json_equal(encoded, encoded_again));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(json_unref) json_t           *json = json_parse((struct bytes){data, size});
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct operative_part               orders;
    const enum gz_err                   e = operative_part_from_json(json, &pool, &orders);
    require(e == GZ_OK || e == GZ_MALFORMED || e == GZ_MISMATCH);
    if (e != GZ_OK) return 0;
    check_round_trip(&orders, &pool);
    return 0;
}
