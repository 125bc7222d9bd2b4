#include "api/litigation/report/suit_report_json.h"

#include <stdio.h>
#include <stdlib.h>

#include "core/json.h"
#include "host/json_type_conversions.h"

enum gz_err suit_report_append_row_json(const struct suit_report_entry *s, struct buf *out)
{
    const char *const texts[][2] = {{"reference", s->reference},
                                    {"loan", s->loan},
                                    {"borrower", s->borrower},
                                    {"contract_no", s->contract_no},
                                    {"case_number", s->case_number},
                                    {"court", s->groups[REPORT_COURT].name},
                                    {"sub_branch", s->groups[REPORT_BRANCH].name}};
    TRY(buf_add_all(out, "{\"is_entered\":", s->is_manually_entered ? "true" : "false"));
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        TRY(buf_add_all(out, ",\"", texts[i][0], "\":"));
        TRY(json_add_string(bytes_str(texts[i][1]), out));
    }
    return buf_add_byte(out, '}');
}

json_t *suit_report_row_json(const struct suit_report_entry *s)
{
    DEFER(buf_fini) struct buf text = {0};
    if (suit_report_append_row_json(s, &text) != GZ_OK) return NULL;
    return json_parse(buf_bytes(&text));
}

struct yuan_text format_fen_as_yuan(int64_t amount_fen)
{
    struct yuan_text t;
    (void)snprintf(t.text, sizeof t.text, "%s%lld.%02lld", amount_fen < 0 ? "-" : "",
                   llabs(amount_fen / 100), llabs(amount_fen % 100));
    return t;
}
