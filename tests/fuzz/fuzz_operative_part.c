/* The JSON in which a court sends a judgment's orders. Accepted orders survive encoding and
 * decoding unchanged, and can be compared with the text of a PDF. */
#include "app/operative_part_json.h"
#include "fuzz.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/operative_part_pdf_check.h"

static void check_round_trip(const struct operative_part *orders, struct memory_pool *pool)
{
    DEFER(json_unref) json_t *encoded = operative_part_to_json(orders);
    struct operative_part     decoded;
    require(operative_part_from_json(encoded, pool, &decoded) == GZ_OK);
    DEFER(json_unref) json_t *encoded_again = operative_part_to_json(&decoded);
    require(json_equal(encoded, encoded_again));
}

/* The text introduces the orders of both a judgment and a settlement, but has no figures. */
static void check_against_empty_orders(const struct operative_part *orders,
                                       struct memory_pool          *pool)
{
    const struct bytes              text = BYTES_LIT("判决如下：\n协议如下：\n\f");
    struct operative_part_pdf_check check;
    require(operative_part_check_against_pdf(orders, text, pool, &check) == GZ_OK);
    require(orders->sums.principal == 0 || check.match == ORDERS_DIFFER_FROM_PDF);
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
    check_against_empty_orders(&orders, &pool);
    return 0;
}
