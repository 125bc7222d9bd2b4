#include "app/evidence/printed_certificate.h"

#include "app/verify/bank_directory.h"
#include "app/verify/render.h"
#include "base/wiped_buf.h"
#include "core/self_signed.h"
#include "host/json_ref.h"

enum gz_err printed_certificate_write(struct db *db, struct fonts *fonts,
                                      const struct issued_certificate *c,
                                      const struct verify_file *files, struct buf *out)
{
    const struct policy_version      version = {.version = 1, .policy = c->policy};
    const struct policy_history      history = {.n = 1, .versions = &version};
    const size_t                     room = verify_arena_size(c->gzcert.n);
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct verify_report             report;
    TRY(buf_reserve(&memory, room));
    struct arena arena = {.p = memory.p, .cap = room};
    TRY(verify_certificate(buf_bytes(&c->gzcert), &history, files, c->files_n, &arena, &report));
    if (report.result != VERIFY_VALID && !verify_lacks_only_witness(&report)) return GZ_CORRUPT;
    DEFER(json_unref) json_t *directory = NULL;
    TRY(bank_directory_read(db, &directory));
    return render_certificate(fonts, &report, buf_bytes(&c->gzcert), NULL,
                              bytes_str(c->corrected_by), directory, out);
}
