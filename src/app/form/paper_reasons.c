#include "app/form/paper_reasons.h"

#include <stdio.h>

#include "app/form/input_form.h"
#include "host/json_type_conversions.h"

enum gz_err paper_reasons_decode(const json_t *request, struct paper_reasons *out, struct buf *why)
{
    static const struct form_field fields[] = {
        {PAPER_REASON_KEY, PAPER_REASON_LABEL, TYPED_TEXT, true, .max = PAPER_REASON_MAX},
        {RESULT_REASON_KEY, RESULT_REASON_LABEL, TYPED_TEXT, true, .max = PAPER_REASON_MAX},
        {0}};
    DEFER(form_fini) struct form form = {.body = request};
    TRY(form_read(&form, fields, why));
    (void)snprintf(out->for_paper, sizeof out->for_paper, "%s",
                   json_member_str(form.values, PAPER_REASON_KEY));
    (void)snprintf(out->for_result, sizeof out->for_result, "%s",
                   json_member_str(form.values, RESULT_REASON_KEY));
    return GZ_OK;
}
