/* Reads a number as court papers write it. Pure.
 *
 *   plain     30, 三十, 2026, 二〇二六, 1.5
 *   amounts   300,000.00元, 30万元, 三十万元, 叁仟陆佰玖拾柒元伍角整
 *   rates     6.525%, 16.1‰, 万分之五, 百分之六点五二五
 *
 * A spelling that can be read in two ways, such as 三万五 or 10,00, is not one number. */
#pragma once
#include <stddef.h>
#include <stdint.h>

#include "litigation/fen_amounts_and_rates.h"

struct written_number {
    enum { NUMBER_PLAIN, NUMBER_AMOUNT, NUMBER_RATE } unit;
    exact  value;  /* In units of 10⁻¹². */
    size_t length; /* The characters that it takes; 0 if the text begins with no number. */
};
/* `text` has half-width characters and no white space, and ends with 0. */
struct written_number written_number_read(const uint32_t *text);
