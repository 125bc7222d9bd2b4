/* Finds and masks identity, telephone and bank card numbers in free text, such as a sheet's further
 * columns. They are recognised by their form and check digit. Pure. */
#pragma once
#include "base/buf.h"

enum { PERSONAL_NUMBER_SIZE = 20 };
struct personal_number {
    size_t from, to; /* Where it is written, including any separators between its digits. */
    char   masked[PERSONAL_NUMBER_SIZE];
};
/* Finds the next number that begins at or after n->to. Start with {0}. Only UTF-8 has any. */
bool personal_number_next(struct bytes text, struct personal_number *n);

/* Returns true for a number that must stay whole. */
typedef bool (*personal_number_exemption)(const void *ctx, struct bytes text,
                                          const struct personal_number *n);
/* Appends the text with its numbers masked. `is_exempt` may be NULL. */
enum gz_err personal_numbers_mask(struct bytes text, personal_number_exemption is_exempt,
                                  const void *ctx, struct buf *out);
/* Appends `edited`, in which the mask of each number of `original` is that number again. It is
 * GZ_CONFLICT if the text was changed and keeps a mask that stands for several numbers. */
enum gz_err personal_numbers_restore(struct bytes edited, struct bytes original, struct buf *out);
