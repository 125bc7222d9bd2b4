#include "app/evidence/printed_certificate.h"

#include "app/verify/bank_directory.h"
#include "app/verify/render.h"
#include "base/wiped_buf.h"
#include "core/self_signed.h"
#include "host/json_ref.h"

/* The report points into the rest, so it must not move. */
struct checked_certificate {
    struct policy_version version;
    struct policy_history history;
    struct buf            memory;
    struct verify_report  report;
};

static void checked_certificate_fini(struct checked_certificate *x)
{
    wiped_buf_fini(&x->memory);
}

static enum gz_err check_certificate(const struct issued_certificate *c,
                                     const struct verify_file *files, struct checked_certificate *x)
{
    const size_t room = verify_arena_size(c->gzcert.n);
    x->version = (struct policy_version){.version = 1, .policy = c->policy};
    x->history = (struct policy_history){.n = 1, .versions = &x->version};
    TRY(buf_reserve(&x->memory, room));
    struct arena arena = {.p = x->memory.p, .cap = room};
    TRY(verify_certificate(buf_bytes(&c->gzcert), &x->history, files, c->files_n, &arena,
                           &x->report));
    const bool holds = x->report.result == VERIFY_VALID || verify_lacks_only_witness(&x->report);
    return holds ? GZ_OK : GZ_CORRUPT;
}

enum gz_err printed_certificate_write(struct db *db, struct fonts *fonts,
                                      const struct issued_certificate *c,
                                      const struct verify_file *files, struct buf *out)
{
    DEFER(checked_certificate_fini) struct checked_certificate x = {0};
    DEFER(json_unref) json_t                                  *directory = NULL;
    TRY(check_certificate(c, files, &x));
    TRY(bank_directory_read(db, &directory));
    return render_certificate(fonts, &x.report, buf_bytes(&c->gzcert), NULL,
                              bytes_str(c->corrected_by), directory, out);
}

enum gz_err printed_certificate_list(const struct issued_certificate *c,
                                     const struct verify_file *file, const char *pages,
                                     const json_t *directory, struct certificate_list *list)
{
    DEFER(checked_certificate_fini) struct checked_certificate x = {0};
    TRY(check_certificate(c, file, &x));
    return certificate_list_add_file(list, &(struct listed_certificate){pages, &x.report, file->sm3,
                                                                        bytes_str(c->corrected_by),
                                                                        directory});
}
