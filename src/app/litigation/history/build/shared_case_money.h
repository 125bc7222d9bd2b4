/* Divides the money of a case among its loans (litigation/judged/payment_division.h). A transfer
 * that staff have entered belongs to the case, on whichever loan it was entered. A repayment in the
 * bank's books was made for its loan, and only its surplus goes to the others. */
#pragma once
#include "app/litigation/history/state/case_loans.h"

/* Sets each loan's payments and stops. Every loan lists every transfer, if only with a share of 0,
 * so that the transfer's bookings are not counted again. */
enum gz_err shared_case_money_divide(struct shared_case *c, struct memory_pool *pool);
