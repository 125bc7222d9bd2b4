/* Claims by the line, for a second calculation to be compared with: `claim_lines` reads one input a
 * line (JSON, as `guzheng calc claim --json` takes it) and writes one answer a line. */
#include <stdio.h>
#include <stdlib.h>

#include "litigation/claim_result_json.h"

enum { STATUS_FAILED = 1 };

static enum gz_err write_answer(struct bytes question, struct buf *memory, struct buf *out)
{
    struct json_input_errors refusals;
    struct claim_result      result;
    const enum gz_err        e = claim_calculate_from_json(question, memory, &refusals, &result);
    struct claim_json_writer writer = {.steps = {.result = &result}};
    if (e == GZ_MALFORMED) return json_input_errors_encode(&refusals, out);
    TRY(e);
    for (bool more = true; more;) {
        TRY(claim_json_write_next_chunk(&writer, out, &more));
        (void)fwrite(out->p, 1, out->n, stdout);
        out->n = 0;
    }
    return GZ_OK;
}

int main(void)
{
    DEFER(buf_fini) struct buf memory = {0}, out = {0};
    char                      *line = NULL;
    size_t                     cap = 0;
    for (ssize_t n; (n = getline(&line, &cap, stdin)) > 0; out.n = 0) {
        const struct bytes question = {(const uint8_t *)line, (size_t)n - (line[n - 1] == '\n')};
        if (write_answer(question, &memory, &out) != GZ_OK) return STATUS_FAILED;
        (void)fwrite(out.p, 1, out.n, stdout);
        (void)putchar('\n');
    }
    free(line);
    return fflush(stdout) == 0 && !ferror(stdout) ? EXIT_SUCCESS : STATUS_FAILED;
}
