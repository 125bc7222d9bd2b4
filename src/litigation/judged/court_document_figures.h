/* Finds the amounts, rates and dates in the text of a court document, in Arabic or Chinese
 * numerals. Pure.
 *
 *   amounts 300,000.00元, 300000, 30万元, 三十万元, 叁仟陆佰玖拾柒元伍角
 *   rates 6.525%, 16.1‰, 万分之五, 百分之六点五二五; for the loan prime rate 1.5倍, 50个基点
 *   dates 2026年9月30日, 二〇二六年九月三十日, 2026-09-30
 *
 * A date without a year, such as 9月30日, takes the last year named before it. */
#pragma once
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/memory_pool.h"

enum figure_kind { FIGURE_SUM, FIGURE_RATE, FIGURE_MULTIPLE, FIGURE_DAY, FIGURE_LPR };
struct document_figure {
    enum figure_kind kind;
    /* The unit depends on the kind: an amount is in fen, a rate or multiple in 10⁻¹², and a date in
     * days since 1970. A mention of the loan prime rate (LPR) has the value 0. */
    exact            value;
};
struct document_figures {
    struct document_figure *all;
    size_t                  n;
};

/* Lists the amounts, rates and dates in a text that pdf_pages_to_continuous_text has normalised.
 * The caller must call pool_check_for_failed_allocation to detect a failed allocation. */
struct document_figures document_figures_in_text(struct bytes text, struct memory_pool *pool);
bool document_figures_contain(struct document_figures list, struct document_figure sought);
