#include "litigation/court_fee.h"

#include "litigation/json_to_struct_reader.h"
#include "litigation/json_calculation_in_growing_arena.h"

enum { FEN_A_YUAN = 100 };
constexpr int64_t COURT_FEE_NO_END = INT64_MAX / FEN_A_YUAN;

/* The bands of the court fee by amount in dispute. The first band has a flat fee in yuan. Each
 * other band charges its rate, in parts per million, on the part of the amount within the band. */
static const struct court_fee_bracket {
    int64_t up_to_yuan, flat_yuan, rate_ppm;
} bands[] = {
#define COURT_FEE_SOURCE(from, source)
#define COURT_FEE_FIRST(up_to, yuan) {up_to, yuan, 0},
#define COURT_FEE_BAND(up_to, ppm)   {up_to, 0, ppm},
#include "../../data/legal/court-fees.tbl"
#undef COURT_FEE_SOURCE
#undef COURT_FEE_FIRST
#undef COURT_FEE_BAND
};

#define COURT_FEE_SOURCE(from, source)                                                             \
    const char *const court_fee_source = (source), *const court_fee_in_force_from = (from);
#define COURT_FEE_FIRST(up_to, yuan)
#define COURT_FEE_BAND(up_to, ppm)
#include "../../data/legal/court-fees.tbl"

struct court_fee court_fee_for_claim_amount(fen amount)
{
    exact sum = 0; /* the fee so far, in millionths of a fen */
    fen   below = 0;
    assert(amount > 0);
    for (size_t i = 0; i < COUNT_OF(bands) && amount > below; i++) {
        const fen up_to = (fen)bands[i].up_to_yuan * FEN_A_YUAN;
        const fen part = (amount < up_to ? amount : up_to) - below;
        sum += part * bands[i].rate_ppm + (exact)bands[i].flat_yuan * FEN_A_YUAN * PPM;
        below = up_to;
    }
    return (struct court_fee){divide_round_half_up(sum, PPM), divide_round_half_up(sum, 2 * PPM)};
}

static enum gz_err decode_and_calculate_fee(struct bytes              request_json,
                                            struct json_input_errors *errors, void *out)
{
    static const struct json_field_schema member = {
        .name = "amount", .type = FORM_MONEY, .required = true};
    static const struct json_struct_schema form = {&member, 1, sizeof(struct money), NULL};
    const struct json_node                *root;
    struct money                           amount;
    TRY(json_input_parse_tree(request_json, errors, &root));
    TRY(json_schema_read_struct(&form, root, NULL, errors, &amount));
    if (errors->n > 0) return GZ_MALFORMED;
    *(struct court_fee *)out = court_fee_for_claim_amount(money_fen(amount));
    return GZ_OK;
}

enum gz_err court_fee_calculate_from_json(struct bytes request_json, struct buf *work_buffer,
                                          struct json_input_errors *errors, struct court_fee *out)
{
    return json_calculation_run_in_arena(decode_and_calculate_fee, request_json, work_buffer,
                                         errors, out);
}

enum gz_err court_fee_encode(const struct court_fee *fee, struct buf *out)
{
    char full[FEN_TEXT_SIZE], half[FEN_TEXT_SIZE];
    return buf_add_all(out, "{\"full\":\"", fen_format_as_yuan(fee->full_fee, full),
                       "\",\"half\":\"", fen_format_as_yuan(fee->halved_fee, half), "\"}");
}
