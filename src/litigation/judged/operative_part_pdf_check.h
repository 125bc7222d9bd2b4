/* Checks that the recorded orders (operative part) of a decision match its sealed PDF, which the
 * judge may have edited. The PDF must contain every non-zero sum, rate and instalment date and, if
 * a debt is awarded, the last day of counted interest. Only the text between the last phrase like
 * 判决如下 (it is ordered as follows) and any calculation sheet is searched. The check does not
 * tell whether a figure is in the correct clause. Pure. */
#pragma once
#include "litigation/judged/operative_part.h"

enum operative_part_pdf_match {
    ORDERS_MATCH_PDF,
    ORDERS_DIFFER_FROM_PDF,
    ORDERS_HEADING_NOT_IN_PDF,
    ORDERS_PDF_HAS_NO_TEXT, /* the decision's PDF is a scan without text, or is missing */
};
struct operative_part_pdf_check {
    enum operative_part_pdf_match match;
    /* The figures that were not found in the PDF, as display texts such as “本金”300,000.00元
     * ("principal" 300,000.00 yuan). */
    struct {
        const char **all;
        size_t       n;
    } missing;
};

/* Checks the orders `p` against `pdf_text`, a PDF's text with a form feed after each page. The
 * result's texts are allocated in the pool. The only error is GZ_MEMORY. */
enum gz_err operative_part_check_against_pdf(const struct operative_part *p, struct bytes pdf_text,
                                             struct memory_pool              *pool,
                                             struct operative_part_pdf_check *out);
