/* Claims as JSON: what is refused says where and how to mend it, what is calculated adds up, and
 * its answer is JSON. The same text is asked as a court fee too. */
#include "base/text.h"
#include "core/json.h"
#include "fuzz.h"
#include "litigation/claim_result_json.h"
#include "litigation/court_fee.h"

enum { DOCUMENT_MAX = 1024 * 1024 }; /* of an answer that is read again whole */

static void check_refusals(const struct json_input_errors *r)
{
    DEFER(buf_fini) struct buf out = {0};
    size_t                     n = 0;
    for (const struct json_input_error *x = r->first; x != NULL; x = x->next, n++)
        require(x->detail[0] != 0 && (x->pointer.n == 0 || x->pointer.p[0] == '/'));
    require(n == r->n && n > 0);
    require(json_input_errors_encode(r, &out) == GZ_OK && text_is_utf8(buf_bytes(&out)));
}

static void check_sum(const struct claim_result *r)
{
    struct claim_table_row step;
    fen                    sum = 0;
    for (struct claim_table_row_iterator s = {.result = r}; claim_table_next_row(&s, &step);)
        sum += step.amount;
    require(sum == r->total && r->total >= 0);
    require(r->cap_24_percent.cut >= 0 && r->cap_24_percent.supportable >= 0 &&
            r->cap_24_percent.by_average >= 0);
}

static void check_answer(const struct claim_result *r)
{
    DEFER(buf_fini) struct buf out = {0}, memory = {0};
    struct claim_json_writer   writer = {.steps = {.result = r}};
    struct json                j;
    struct bytes               raw;
    bool                       more = true;
    while (more && out.n < DOCUMENT_MAX)
        require(claim_json_write_next_chunk(&writer, &out, &more) == GZ_OK);
    if (more) return;
    require(buf_reserve(&memory, out.n + DOCUMENT_MAX) == GZ_OK);
    struct arena arena = {memory.p, 0, memory.cap};
    require(json_init(&j, buf_bytes(&out)) == GZ_OK);
    require(json_value(&j, &arena, NULL, &raw) == GZ_OK && json_end(&j) == GZ_OK);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct buf        memory; /* kept, as who asks often does */
    struct json_input_errors refusals;
    struct claim_result      result;
    struct court_fee         fee;
    const struct bytes       question = {data, size};
    enum gz_err              e = claim_calculate_from_json(question, &memory, &refusals, &result);
    require(e == GZ_OK || e == GZ_MALFORMED);
    if (e == GZ_MALFORMED) check_refusals(&refusals);
    else {
        check_sum(&result);
        check_answer(&result);
    }
    e = court_fee_calculate_from_json(question, &memory, &refusals, &fee);
    require(e == GZ_OK || e == GZ_MALFORMED);
    if (e == GZ_MALFORMED) check_refusals(&refusals);
    else require(fee.halved_fee > 0 && fee.halved_fee <= fee.full_fee);
    return 0;
}
