/* Explains an order to destroy a loan's data to the person who is to sign it. */
#pragma once
#include "app/evidence/destroy_order.h"

/* Prints an order to destroy a loan's data: the loan, its records, the reason and the consequences.
 * The records are fetched from the bank's control `socket`. If the bank does not answer, a remark
 * is printed instead of them. */
enum gz_err order_words_print(const struct destroy_order *order, const struct note *note,
                              const char *socket);
