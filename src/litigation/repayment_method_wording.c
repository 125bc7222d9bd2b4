#include "litigation/repayment_method_wording.h"

#include "base/err.h"

static const struct {
    const char *recorded, *form;
} methods[] = {
#define REPAYMENT_METHOD(recorded, form) {recorded, form},
#include "../../data/legal/repayment-methods.tbl"
#undef REPAYMENT_METHOD
};

static bool texts_match_ignoring_commas(struct bytes text, struct bytes expected)
{
    const struct bytes wide = BYTES_LIT("，");
    while (text.n > 0) {
        size_t taken = bytes_starts(text, wide) ? wide.n : text.p[0] == ',';
        if (taken == 0) {
            if (expected.n == 0 || text.p[0] != expected.p[0]) return false;
            expected = bytes_slice(expected, 1, expected.n);
            taken = 1;
        }
        text = bytes_slice(text, taken, text.n);
    }
    return expected.n == 0;
}

struct repayment_method_as_shown_in_complaint repayment_method_from_bank_text(struct bytes recorded)
{
    for (size_t i = 0; i < COUNT_OF(methods); i++)
        if (texts_match_ignoring_commas(recorded, bytes_str(methods[i].recorded)))
            return (struct repayment_method_as_shown_in_complaint){bytes_str(methods[i].form),
                                                                   true};
    return (struct repayment_method_as_shown_in_complaint){recorded, false};
}
