/* The court's fee for accepting a property case (案件受理费). The bands and their legal source are
 * in data/legal/court-fees.tbl. Pure. */
#pragma once
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_input_error.h"

struct court_fee {
    fen full_fee;
    /* Half the fee, halved before rounding. It applies in summary procedure, and after a mediated
     * settlement or a withdrawal. The fee is never halved twice. */
    fen halved_fee;
};
/* Returns the full and the halved court fee for an amount in dispute, 0 < amount < 10³⁰ fen. Both
 * are rounded half up. LAW 诉讼费用交纳办法#13 */
struct court_fee court_fee_for_claim_amount(fen amount);

enum { COURT_FEE_PRESERVATION_MAX_FEN = 500000 }; /* LAW 诉讼费用交纳办法#14 */

/* The legal source of the court fee schedule, and the date from which the schedule applies. */
extern const char *const court_fee_source, *const court_fee_in_force_from;

/* Calculates the court fee for a JSON request such as {"amount":"530978.61"}. `work_buffer` is
 * working space that the caller may reuse. GZ_MALFORMED: *errors lists the request's errors. */
enum gz_err court_fee_calculate_from_json(struct bytes request_json, struct buf *work_buffer,
                                          struct json_input_errors *errors, struct court_fee *out);
/* Appends the fee as JSON, such as {"full":"9109.79","half":"4554.89"}. */
enum gz_err court_fee_encode(const struct court_fee *fee, struct buf *out);
